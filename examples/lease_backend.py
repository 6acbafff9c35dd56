"""A custom lease backend: an expiring lock in an SQL table.

Pass an instance as `lease=` to `system.cluster.singleton.start` or `sharding.start`. The table is
in SQLite so that the example runs anywhere. The same structure fits Redis, Consul or another
database: only `_claim` and `_delete` talk to the server.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import math
import secrets
import sqlite3
import time
from collections.abc import Callable

from lease.host_clock import boot_time_s  # unlike time.monotonic, it counts a suspended machine

CREATE = "CREATE TABLE IF NOT EXISTS locks (name TEXT PRIMARY KEY, owner TEXT, expires REAL)"
CLAIM = """
INSERT INTO locks VALUES (:name, :owner, :now + :ttl)
ON CONFLICT (name) DO UPDATE SET owner = :owner, expires = :now + :ttl
WHERE owner = :owner OR expires < :now
"""
DELETE = "DELETE FROM locks WHERE name = :name AND owner = :owner"


class TableLock:
    """One contender for the lock `name`. It implements `lease.LeaseBackend`."""

    def __init__(self, path: str, name: str, ttl_s: float = 15.0) -> None:
        self.path, self.name, self.ttl_s = path, name, ttl_s
        self._owner = secrets.token_hex(8)
        self._valid_until = -math.inf
        self._renewals: asyncio.Task[None] | None = None
        self._handlers: list[Callable[[str], object]] = []

    async def acquire(self) -> bool:
        """Claim the lock and start renewing it. A database error means "unknown"."""
        if not await self._claim():
            return False
        if self._renewals is None:
            self._renewals = asyncio.create_task(self._renew())
        return True

    async def release(self) -> None:
        """Stop acting first, then free the lock if it is ours."""
        self._valid_until = -math.inf
        renewals, self._renewals = self._renewals, None
        if renewals is not None:
            renewals.cancel()
        await self._delete()

    def check_alive(self) -> bool:
        """Compare a clock with the expiry, so that the answer is also right after a pause."""
        return boot_time_s() < self._valid_until

    def on_lost(self, handler: Callable[[str], object]) -> Callable[[], None]:
        """Subscribe to losses."""
        self._handlers.append(handler)
        return lambda: self._handlers.remove(handler)

    async def _renew(self) -> None:
        while True:
            await asyncio.sleep(self.ttl_s / 5)
            if not self.check_alive():
                break
            with contextlib.suppress(sqlite3.Error, TimeoutError):
                async with asyncio.timeout(self._valid_until - boot_time_s()):
                    await self._claim()
        self._renewals = None
        for handler in list(self._handlers):
            try:
                handler("the lock expired or was taken")
            except Exception:
                logging.getLogger(__name__).exception("an on_lost handler failed")

    async def _claim(self) -> bool:
        # Count from before the request, and stop early to allow for clock drift.
        valid_until = boot_time_s() + self.ttl_s * 0.8
        is_ours = await asyncio.to_thread(self._execute, CLAIM) == 1
        self._valid_until = valid_until if is_ours else -math.inf
        return is_ours

    async def _delete(self) -> None:
        await asyncio.to_thread(self._execute, DELETE)

    def _execute(self, statement: str) -> int:
        values = {"name": self.name, "owner": self._owner, "ttl": self.ttl_s, "now": time.time()}
        with contextlib.closing(sqlite3.connect(self.path, isolation_level=None)) as connection:
            connection.execute(CREATE)
            return connection.execute(statement, values).rowcount
