"""An in-process lease store, for tests, simulations and systems that share a process.

It provides no protection between processes. It uses no threads and runs on any event loop.
"""

import asyncio
import contextlib
import secrets
from collections.abc import Callable
from dataclasses import replace

from lease.errors import WriteConflict
from lease.record import LeaseRecord, store_remaining_s
from lease.store import LeaseStore


class MemoryStore(LeaseStore):
    """Records in a dict. Pass the same object to all contenders; their loops may differ.

    `clock` is a clock that they all share. Without it, contenders learn a record's age by watching
    it. `wall_clock` is for display. Not thread-safe.
    """

    def __init__(
        self,
        clock: Callable[[], float] | None = None,
        wall_clock: Callable[[], float] | None = None,
    ) -> None:
        self._identity = f"memory:{secrets.token_hex(8)}"
        self._clock = clock
        self._wall_clock = wall_clock
        self._records: dict[str, LeaseRecord] = {}
        self._sequence = 0
        # The inner dict is an ordered set, which keeps simulations deterministic.
        self._watches: dict[str, dict[asyncio.Future[None], None]] = {}

    @property
    def identity(self) -> str:
        """Unique to this object."""
        return self._identity

    async def read(self, name: str) -> LeaseRecord | None:
        return self._records.get(name)

    async def write(self, record: LeaseRecord, *, if_version: str | None) -> LeaseRecord:
        current = self._records.get(record.name)
        if (None if current is None else current.version) != if_version:
            raise WriteConflict(current)
        self._sequence += 1
        acquired = record.token is None
        since = self._wall_clock() if acquired and self._wall_clock is not None else None
        if not acquired and current is not None:
            since = current.acquired_at_wall_s
        stored = replace(
            record,
            token=self._sequence if record.token is None else record.token,
            version=str(self._sequence),
            clock="" if self._clock is None else self._identity,
            written_at=0.0 if self._clock is None else self._clock(),
            acquired_at_wall_s=since,
        )
        self._records[record.name] = stored
        self._notify(record.name)
        return stored

    async def changed(self, name: str, version: str) -> LeaseRecord | None:
        """See `LeaseStore`. Does not poll."""
        current = self._records.get(name)
        if current is None or current.version != version:
            return current
        watch = asyncio.get_running_loop().create_future()
        self._watches.setdefault(name, {})[watch] = None
        try:
            await watch
        finally:
            watches = self._watches.get(name, {})
            watches.pop(watch, None)
            if not watches:
                self._watches.pop(name, None)
        return self._records.get(name)

    def remaining_s(self, record: LeaseRecord) -> float | None:
        """See `LeaseStore`. None without a `clock`."""
        if self._clock is None:
            return None
        return store_remaining_s(record, self._identity, self._clock())

    def peek(self, name: str) -> LeaseRecord | None:
        """Return the record without awaiting, for tests."""
        return self._records.get(name)

    def delete(self, name: str) -> None:
        """Delete the record, as an operator might."""
        if self._records.pop(name, None) is not None:
            self._notify(name)

    def _notify(self, name: str) -> None:
        # Each watch is woken on its own loop, unless that loop is closed.
        for watch in self._watches.pop(name, {}):
            with contextlib.suppress(RuntimeError):
                watch.get_loop().call_soon_threadsafe(_finish, watch)


def _finish(watch: asyncio.Future[None]) -> None:
    if not watch.done():
        watch.set_result(None)
