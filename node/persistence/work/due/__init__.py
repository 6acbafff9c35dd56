"""Find the stored work that is due, and pace its start.

Start at `poller.py`. `backlog.py` limits how many entities start at once, and `turns.py` how many
rows of running actors begin. Due work needs no message, and leaves capacity for callers.
"""
