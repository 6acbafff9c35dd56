"""The tables that tenure has in the application's own SQL database, and the ways to reach them.

Start at `tables.py`. `drivers.py` runs a statement in a transaction of the application, and
`postgresql.py` and `sqlite.py` are a member's own connections. `node.client.sql_outbox` delivers
the calls, and `node.jobs.steps.transactions` commits a job's SQL once.
"""
