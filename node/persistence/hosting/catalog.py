"""Small records about a cluster's use of its journal, kept in the journal itself.

Each record is a stream of the empty type name, which no actor can have, and its last event is its
value. So records need nothing beyond the `Journal` contract.
"""

import asyncio
import json
import random
from collections.abc import Callable
from typing import Any

from node.journal.errors import JournalUnavailableError
from node.journal.store import Commit, Head, Journal, Kind, Loaded, Name, Outcome, Span

TYPE_NAME = ""
ATTEMPTS = 10
PAUSE_S = 0.02

_KIND = Kind("tenure.catalog", b"json")

Record = dict[str, Any]


class Catalog:
    """The records of one cluster, by key. Both methods raise what the journal raises."""

    def __init__(self, journal: Journal, cluster: str, rng: random.Random) -> None:
        self.journal = journal
        self.cluster = cluster
        self._rng = rng

    async def read(self, key: str) -> Record:
        """Return a record. A missing or damaged one is empty, so the next update replaces it."""
        for _ in range(ATTEMPTS):
            record = await self._value(await self.journal.head(self._name(key)))
            if record is not None:
                return record
        raise JournalUnavailableError(f"other writers keep replacing {self._name(key)}; try again")

    async def update(
        self, key: str, change: Callable[[Record], Record], *, supersedes: bool = False
    ) -> Record:
        """Atomically replace a record with `change(record)` if that differs, and return it.

        `supersedes` deletes the earlier values.
        """
        for attempt in range(ATTEMPTS):
            record = await self.read(key)  # a claim would fence other writers needlessly
            if change(record) == record:
                return record
            (head,) = await self.journal.claim([self._name(key)])
            if head is not None:
                record = change(await self._value(head) or {})
                events = [(_KIND, json.dumps(record).encode())]
                commit = Commit(head.id, head.epoch, head.version, head.seq, events)
                commit.superseded = head.seq if supersedes else 0
                if await self.journal.append([commit]) == [Outcome.DONE]:
                    return record
            await asyncio.sleep(self._rng.uniform(0, PAUSE_S * (attempt + 1) ** 2))
        raise JournalUnavailableError(f"other writers keep {self._name(key)} locked; try again")

    def _name(self, key: str) -> Name:
        return Name(self.cluster, TYPE_NAME, key.encode())

    async def _value(self, head: Head | None) -> Record | None:
        """Return None if `head` is outdated."""
        if head is None or head.seq == head.erased:
            return {}
        (page,) = await self.journal.load([Span(head, head.seq - 1, reminders=False)])
        if page is None:
            return None
        record: Record = json.loads(page.events[0][1]) if isinstance(page, Loaded) else {}
        return record
