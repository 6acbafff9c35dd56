"""Find the stored work that is due, and pace its start.

Start at `poller.py`. `backlog.py` chooses the entities to start, and `turns.py` sets the pace of
those and of the rows of running actors. Due work needs no message, and leaves capacity for callers.
"""
