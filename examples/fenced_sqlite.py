"""A fenced write to an application's own SQLite database.

The database stores the highest fencing token it has seen, and each write checks it in the same
transaction. This rejects a holder that was paused between checking its lease and writing.
"""

from __future__ import annotations

import sqlite3

from lease import StaleTokenError

SCHEMA = """
CREATE TABLE IF NOT EXISTS payments (id TEXT PRIMARY KEY, cents INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS fences (name TEXT PRIMARY KEY, token INTEGER NOT NULL);
"""


def pay(connection: sqlite3.Connection, token: int, payment: str, cents: int) -> None:
    """Write a payment. Raises `StaleTokenError` if a later holder has already written.

    Open `connection` with `isolation_level=None`, so that this function controls the transaction.
    """
    connection.execute("BEGIN IMMEDIATE")
    try:
        row = connection.execute("SELECT token FROM fences WHERE name = 'payments'").fetchone()
        if row is not None and token < row[0]:
            raise StaleTokenError("payments", token, row[0])
        connection.execute("INSERT OR REPLACE INTO fences VALUES ('payments', ?)", (token,))
        connection.execute("INSERT OR IGNORE INTO payments VALUES (?, ?)", (payment, cents))
        connection.execute("COMMIT")
    except BaseException:
        connection.execute("ROLLBACK")
        raise
