"""The local actor runtime: references, mailboxes, scheduling and supervision.

Start at `ref.py`, then `cell.py` and `turns.py`. An actor handles one message at a time, on the
thread of its event loop. Higher layers attach only through interfaces, such as `routing.py`.
"""
