"""Stands in for a payment service."""

import sqlite3
from contextlib import closing

TABLE = "CREATE TABLE IF NOT EXISTS payments (key TEXT UNIQUE, customer TEXT, cents INTEGER)"


class Gateway:
    """Keeps one payment per key in an SQLite file, however often it is called."""

    def __init__(self, path: str) -> None:
        self._path = path

    def charge(self, customer: str, cents: int, *, key: str) -> int:
        """Return the number of the payment for `key`, and make it if it is new. This blocks."""
        with closing(sqlite3.connect(self._path)) as db, db:
            db.execute(TABLE)
            db.execute("INSERT OR IGNORE INTO payments VALUES (?, ?, ?)", (key, customer, cents))
            return int(db.execute("SELECT rowid FROM payments WHERE key = ?", (key,)).fetchone()[0])
