"""What the stores of leases, journals and entities share to reach a database or an HTTP server.

Start at `postgresql_client.py`, `http_pool.py` or, for SQLite, `store_thread.py`. A URL passes
through `redaction.py` before it reaches a log or an error.
"""
