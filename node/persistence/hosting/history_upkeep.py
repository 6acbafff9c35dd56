"""Delete the expired history of one member's streams, and mark where their history begins.

A state that was stored without history has no time. A mark shows that it has not changed since.
No actor is started. As in `unused_streams`, only a shard's host knows which entities are running.
"""

import asyncio
import contextlib
import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from node.journal.errors import JournalUnavailableError
from node.journal.store import PAGE_EVENTS, Head, Name, Range
from node.persistence.hosting.catalog import Catalog
from node.persistence.hosting.history_walks import Walk, due, walks_in, with_walks
from node.persistence.hosting.seals import HISTORY, Seals
from node.persistence.instance.executor import PersistentExecutor
from node.storage.commits.client import JournalClient
from node.storage.commits.queue import Extras
from node.storage.commits.transaction import Transaction
from node.storage.due.poller import PolledType
from node.storage.formats import history
from node.storage.formats.history import RECORDS, RECORDS_END, Record
from node.storage.state import rewriting
from node.storage.state.history import Recorder, kept_for, now_us
from node.storage.state.stored_states import STATES_TOGETHER
from sharding.settings import shard_of

CATALOG_KEY = "history"  # the seconds that each type keeps, which outlast its option
WALKS = 8  # per retention period
DAY_S = 86_400.0
GATHER_S = 0.5  # in which further shards open
CLOCK_SLACK_US = 86_400_000_000  # by which the journal's clock may go back, as in a failover
SAVE_EVERY_S = 2.0  # during a walk
LEFT_MAX = 1000  # stored ids to visit again; a new host leaves further ones to the next walk


@dataclass(slots=True)
class _Visits:
    """What this member knows of one type. `began_at` is for actors without a shard."""

    began_at: float = -math.inf
    shards: set[int] = field(default_factory=set)
    left: set[Name] = field(default_factory=set)  # to visit singly


@dataclass(slots=True, eq=False, repr=False)
class HistoryUpkeep:
    """Visits each stream `WALKS` times per period, and after a host that may have left a gap."""

    _client: JournalClient
    _catalog: Catalog
    _seals: Seals
    _types: Mapping[str, PolledType]
    _executors: Mapping[Name, PersistentExecutor]
    _actor_of: Callable[[str], type | None]
    _visits: dict[str, _Visits] = field(default_factory=dict)
    _kept_s: dict[str, float] = field(default_factory=dict)  # as in the catalog
    _read_at: float = -math.inf
    _is_running: bool = False
    _is_due: bool = False

    def arrived(self, type_name: str, name: Name | None = None) -> None:
        """Note a new shard, or an actor that has none. Another release may have hosted it."""
        if kept_for(self._actor_of(type_name)) or type_name in self._kept_s:
            visits = self._visits.setdefault(type_name, _Visits())
            visits.left.update([name] if name else ())
            self._start()

    def sweep(self) -> None:
        """Start what is due, without waiting for it."""
        if self._types and (self._visits or self._must_read):
            self._start()

    @property
    def _must_read(self) -> bool:
        return self._client.runtime.clock() - self._read_at > DAY_S

    def _start(self) -> None:
        self._is_due = True
        if not self._is_running:
            self._is_running = True
            self._client.start(self._run)

    async def _run(self) -> None:
        while self._is_due:
            await asyncio.sleep(GATHER_S)
            self._is_due = False
            for type_name, polled in list(self._types.items()):
                # The requests of actors report an outage, and the next sweep goes on.
                with contextlib.suppress(Exception):
                    await self._tend_type(type_name, polled)
        self._is_running = False

    async def _period_s(self, type_name: str) -> float | None:
        if self._must_read:
            self._kept_s = await self._catalog.read(CATALOG_KEY)
            self._read_at = self._client.runtime.clock()
        kept = kept_for(self._actor_of(type_name))
        if kept and self._kept_s.get(type_name) != kept.total_seconds():
            own = {type_name: kept.total_seconds()}
            self._kept_s = await self._catalog.update(CATALOG_KEY, lambda stored: stored | own)
        return self._kept_s.get(type_name)

    async def _tend_type(self, type_name: str, polled: PolledType) -> None:
        is_used = _shards(polled) or polled.actors
        if not is_used or (kept_s := await self._period_s(type_name)) is None:
            return
        visits = self._visits.setdefault(type_name, _Visits())
        if polled.shards is not None:
            await self._tend_shards(type_name, polled, kept_s)
            return
        if (now := self._client.runtime.clock()) - visits.began_at > _every_s(kept_s):
            visits.began_at = now
            visits.left.update(name for name in self._executors if name.type_name == type_name)
        await self._visit_left(visits, kept_s)

    async def _visit_left(self, visits: _Visits, kept_s: float) -> None:
        for name in sorted(visits.left):
            head = await self._client.journal.head(name)
            visits.left.discard(name)
            await self._visit(visits, [head] if head else [], kept_s)

    async def _tend_shards(self, type_name: str, polled: PolledType, kept_s: float) -> None:
        visits = self._visits[type_name]
        here = _shards(polled)
        has_history = kept_for(self._actor_of(type_name)) is not None
        seal = await self._seals.current(type_name, HISTORY) if has_history else "only expiry"
        journal_us = await self._client.journal._clock_us()
        record = await self._catalog.read(_walks_key(type_name))
        stored = walks_in(record)
        if not seal:  # the previous host of a new shard may have left gaps
            stored = {shard: walk for shard, walk in stored.items() if shard in visits.shards}
        new = Walk(
            basis=f"{kept_s} {polled.shard_count} {seal}",
            began_us=journal_us or now_us(self._client),
            least_unsettled=journal_us - CLOCK_SLACK_US if journal_us else 0,
        )
        walks = due(stored, here, new, _every_s(kept_s) * 1e6)
        left = {name for name in self._left_in(record, type_name) if _shard(polled, name) in here}
        visits.left |= left
        await self._visit_left(visits, kept_s)
        if walks or left:
            walks = await self._walk(type_name, polled, walks, kept_s)
            await self._save(type_name, polled, walks, left)
        visits.shards = here

    async def _walk(
        self, type_name: str, polled: PolledType, walks: dict[int, Walk], kept_s: float
    ) -> dict[int, Walk]:
        """Take walks to their end, and return those whose shards are still here."""
        clock = self._client.runtime.clock
        saved_at = clock()
        while places := [walk.after for walk in walks.values() if walk.after is not None]:
            after = Name(self._catalog.cluster, type_name, bytes.fromhex(min(places)))
            heads = await self._client.journal.streams(*after[:2], after=after, limit=PAGE_EVENTS)
            own = [
                head
                for head in heads
                if (walk := walks.get(_shard(polled, head.name))) and walk.must_visit(head)
            ]
            unsettled: list[int] = []
            for first in range(0, len(own), STATES_TOGETHER):
                part = own[first : first + STATES_TOGETHER]
                unsettled += await self._visit(self._visits[type_name], part, kept_s)
            here = walks.keys() & _shards(polled)
            walks = {shard: walks[shard].after_page(heads, unsettled) for shard in here}
            if heads and clock() - saved_at >= SAVE_EVERY_S:
                with contextlib.suppress(JournalUnavailableError):  # the next save makes up for it
                    await self._save(type_name, polled, walks, set())
                saved_at = clock()
        return walks

    async def _save(
        self, type_name: str, polled: PolledType, walks: dict[int, Walk], retried: set[Name]
    ) -> None:
        """Store the progress of walks, and the streams that they have had to pass over."""
        done = {name for name in retried if _shard(polled, name) in _shards(polled)}

        def change(record: dict[str, Any]) -> dict[str, Any]:
            left = (self._left_in(record, type_name) - done) | self._visits[type_name].left
            ids = sorted(name.entity_id.hex() for name in left)
            return with_walks(record, walks) | {"left": ids[:LEFT_MAX]}

        await self._catalog.update(_walks_key(type_name), change, supersedes=True)

    def _left_in(self, record: dict[str, Any], type_name: str) -> set[Name]:
        ids = map(bytes.fromhex, record.get("left", ()))
        return {Name(self._catalog.cluster, type_name, each) for each in ids}

    async def _visit(self, visits: _Visits, heads: Sequence[Head], kept_s: float) -> list[int]:
        """Return the epochs of the streams that were not settled."""
        expired = history.key_at(now_us(self._client) - int(kept_s * 1e6))
        unsettled = [head.epoch for head in heads if head.name in self._executors]

        async def visit(head: Head) -> None:
            ranges = [Range(head, RECORDS, RECORDS_END, 1), Range(head, expired, RECORDS_END, 2)]
            newest, old = await self._client.values.submit_all(ranges)
            needs_commit = head.seq > head.erased and self._needs_commit(head, newest, old)
            if needs_commit or newest != old:
                unsettled.append(head.epoch)
            if needs_commit and not await self._tend(head, expired):
                visits.left.add(head.name)

        await asyncio.gather(*map(visit, heads))
        return unsettled

    def _records(self, name: Name) -> bool:
        return kept_for(self._actor_of(name.type_name)) is not None

    def _needs_commit(self, head: Head, newest: object, old: object) -> bool:
        if not (isinstance(newest, list) and isinstance(old, list)):
            return True
        if not self._records(head.name):
            return bool(old)
        has_gap = not newest or Record.decode(newest[0][1]).next_seq < head.seq
        return has_gap or len(old) > 1 or any(Record.decode(data).cause for _, data in old)

    async def _tend(self, head: Head, expired: bytes) -> bool:
        """Return False if the stream must be visited again."""
        is_done = False
        while not is_done:
            extras, is_done = await self._expiry(head, expired)
            if not self._is_here(head.name):
                break
            if not await self._commit(head, extras):
                return False
        return True

    def _is_here(self, name: Name) -> bool:
        polled = self._types.get(name.type_name)
        has_shard = polled and polled.shards and _shard(polled, name) in polled.shards()
        return bool(has_shard) or name in self._executors

    async def _expiry(self, head: Head, expired: bytes) -> tuple[Extras, bool]:
        """Plan to delete one page, and say if it is the last. A mark takes the newest's place."""
        ranges = [Range(head, expired, RECORDS_END, PAGE_EVENTS), Range(head, RECORDS, expired, 1)]
        (old, recent), extras = await self._client.values.submit_all(ranges), Extras()
        if not isinstance(old, list):
            extras.clear(expired, RECORDS_END)
            return extras, True
        (rest,) = await self._client.values.submit_all(
            [Range(head, old[-1][0] + b"\0" if old else expired, RECORDS_END, 1)]
        )
        if old:
            # A page may be the mark alone, or one large record. The next must make progress.
            last = rest[0][0] if isinstance(rest, list) and rest else old[-1][0]
            extras.clear(expired, last + b"\0")
        if old and self._records(head.name):
            extras.values[old[0][0]] = history.mark(Record.decode(old[0][1]).after)
        elif not (recent or rest or self._records(head.name)):
            extras.clear(history.KINDS, history.KINDS_END)
        return extras, not rest

    async def _commit(self, head: Head, extras: Extras) -> bool:
        """An instance that starts here meanwhile claims later, so it is never the one fenced."""
        client, name = self._client, head.name
        if executor := self._executors.get(name):
            if not (executor.is_reliable and executor.writer.claim and executor.life.exists):
                return False
            if executor.history is not None:
                executor.history.close_gap(extras)
            transaction = Transaction(executor.cell, extras=extras, size=1)
            return await asyncio.shield(executor.writer.confirm(transaction))
        (claimed,) = await client.try_claim([name])
        if claimed is None or claimed.erased != head.erased:
            return False
        if self._records(name):
            (await Recorder.open(client, claimed)).close_gap(extras)
        return (
            await rewriting.submit(client, claimed, rewriting.Rewrite([], extras, 1, 0)) is not None
        )


def _walks_key(type_name: str) -> str:
    return f"history-walks/{type_name}"


def _every_s(kept_s: float) -> float:
    return min(kept_s / WALKS, DAY_S)


def _shards(polled: PolledType) -> set[int]:
    return set(polled.shards() if polled.shards else ())


def _shard(polled: PolledType, name: Name) -> int:
    assert polled.shard_count is not None
    return shard_of(name.entity_id.decode(errors="replace"), polled.shard_count)
