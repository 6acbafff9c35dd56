"""The counters, figures, spans and log lines of the actor runtime.

Start at `diagnostics.py`. Nothing here changes what an actor does.
"""
