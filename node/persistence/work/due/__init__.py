"""Find the stored work that is due, and pace its start.

Start at `poller.py`, then `backlog.py`. Due work starts its actor without a message, and leaves
capacity for callers.
"""
