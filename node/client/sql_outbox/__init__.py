"""Calls that are part of the application's own SQL transactions.

Start at `reader.py`, whose singleton moves the calls that `node.client.sql_calls` has inserted into
its ordinary outbox. `intake.py` decides which of them have to wait, and `expiry.py` deletes the
rows of steps. `node.storage.sql` has the tables.
"""
