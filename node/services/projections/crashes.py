"""Notice a page that ends the members that handle it, and postpone it.

An instance names its member in a record of the journal's catalog before it first runs application
code, and withdraws that when it stops. A record that names a member that is gone is thus a lost
host. That costs no write per page, but blames the projection for any crash. So the successor of a
lost host records the end of its first page, and the count is reset once that page is handled.
"""

from __future__ import annotations

import dataclasses
from dataclasses import dataclass
from typing import TYPE_CHECKING

from lease.backoff import doubled_s
from node.persistence.hosting.catalog import Catalog
from node.storage.work.life_cycle import POSTPONED_MAX_S, POSTPONED_S, Rules

if TYPE_CHECKING:
    from node.persistence.service import Persistence

HOSTS_LOST_MAX = Rules().lost_max  # as for a reminder


@dataclass(frozen=True)
class Record:
    """The stored form, as a JSON object. It is part of the journal's format."""

    uid: int = 0  # of the member that may be handling a page
    lost: int = 0  # hosts, since the last progress beyond `until`
    until: int = 0  # the end of the page under suspicion; 0 if that is not known yet
    retry_at: float = 0.0  # on the wall clock, so that the wait survives a restart


class Crashes:
    """The record of one projection, as one instance sees it. Methods raise the journal's errors."""

    def __init__(self, persistence: Persistence, name: str) -> None:
        client = persistence.client
        self._catalog = Catalog(client.journal, persistence.cluster, client.runtime.rng)
        self._persistence = persistence
        self._key = f"projection/{name}"
        self._wall_clock = client.runtime.wall_clock
        self._record = Record()
        self._is_loaded = False  # also false while the outcome of a write is unknown

    @property
    def lost(self) -> int:
        """The number of hosts that were lost in a row."""
        return self._record.lost

    @property
    def is_suspect(self) -> bool:
        """Whether entries must come one at a time, so that a further loss identifies one."""
        return self.lost >= HOSTS_LOST_MAX

    @property
    def wait_s(self) -> float:
        """How long the next attempt is still postponed."""
        return max(0.0, self._record.retry_at - self._wall_clock())

    def blames(self, position: int) -> bool:
        """Return whether the last host was lost with only the next item, at `position`."""
        return self.lost > HOSTS_LOST_MAX or self._record.until == position

    async def load(self) -> None:
        """Read the record unless it is known, and count the loss of the previous host."""
        if self._is_loaded:
            return
        stored = await self._catalog.read(self._key)
        known = {field.name for field in dataclasses.fields(Record)}
        self._record = Record(**{name: stored[name] for name in known & stored.keys()})
        if self._record.uid and self._persistence.is_lost(self._record.uid):
            lost = self.lost + 1
            retry_at = 0.0
            if lost >= HOSTS_LOST_MAX:
                delay_s = doubled_s(POSTPONED_S, lost - HOSTS_LOST_MAX, POSTPONED_MAX_S)
                retry_at = self._wall_clock() + delay_s
            await self._store(Record(0, lost, self._record.until, retry_at))
        self._is_loaded = True

    async def begin(self, end: int) -> None:
        """Prepare to run application code for the items up to the position `end`."""
        until = (self._record.until or end) if self.lost else 0
        await self._store(Record(self._persistence.uid, self.lost, until))

    async def reached(self, position: int, *, is_end: bool) -> None:
        """Reset the count if the stored `position` is beyond the suspicion."""
        if self.lost and (is_end or 0 < self._record.until <= position):
            await self.reset()

    async def reset(self) -> None:
        """Forget the lost hosts."""
        await self._store(Record(self._record.uid))

    async def resume(self) -> None:
        """End the postponement. The count remains."""
        await self._store(dataclasses.replace(self._record, retry_at=0.0))

    async def end(self) -> None:
        """Record that this member has survived its instance."""
        uid = self._persistence.uid
        if self._record.uid == uid:
            await self._catalog.update(
                self._key,
                lambda stored: stored | {"uid": 0} if stored.get("uid") == uid else stored,
            )

    async def remove(self) -> None:
        """Empty the record of a projection that runs nowhere."""
        await self._catalog.update(self._key, lambda _: {})

    async def _store(self, record: Record) -> None:
        if record != self._record:
            self._is_loaded = False
            self._record = record
            await self._catalog.update(self._key, lambda _: dataclasses.asdict(record))
            self._is_loaded = True
