"""Find the stored work that is due, and pace its start.

A running actor has timers for its rows, but a passivated or moved entity has none. So `poller.py`
(start there) lists the due rows in the journal, and puts their entities into one `DueQueue` per
kind of work. `backlog.py` starts those entities, which then load and arm their own rows.

Due work needs no message, and leaves capacity for callers: `turns.py` begins starts and attempts
only as fast as earlier ones finish, and `slots.py` enforces a job's `running_max`.
"""
