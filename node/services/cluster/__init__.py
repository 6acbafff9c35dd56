"""`system.cluster`: membership and administration.

Start at `api.py`. It decides nothing: it reads the state machines, and sends them events.
"""
