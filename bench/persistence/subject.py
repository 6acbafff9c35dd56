"""Measure sharded persistent entities on one member, which is also their caller.

Usage: `python -m bench.persistence.subject PART URL SECONDS COUNT`, where PART is `writes`,
`ratios`, `recovery`, `memory` or `retention`. It prints its figures as one JSON object.
"""

from __future__ import annotations

import asyncio
import contextlib
import gc
import sqlite3
import statistics
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from time import perf_counter
from typing import Any

import uvloop

from bench.harness.ports import free_ports
from bench.harness.session import resident_bytes, say
from bench.persistence.timing import ENTITIES, KEYS, NOTE, TIMEOUT_S, rate_of, require
from node import ActorRef, ActorSystem, Ask, DurableActor, PersistentActor, message, on
from node.entities.handle import Entities
from node.journal.urls import journal_from_url

SHORT_EVENTS = 1000
RECOVERIES = 21
LONG_NOTE = "n" * 196  # makes an event or a state of about 200 bytes
LOADS = {"one": (1, 1), "many": (ENTITIES, ENTITIES), "shared": (64, 1)}  # callers and entities
SIZES_TAKEN = 10
COMPACTED_MAX = 10_000


@message("bench.persistence.deposited")
class Deposited:
    cents: int
    note: str


@message("bench.persistence.deposit")
class Deposit(Ask[int]):
    cents: int
    note: str


@message("bench.persistence.pay", idempotency_key="key")
class Pay(Deposit):
    key: str | None


@message("bench.persistence.fill")
class Fill(Ask[int]):
    """Persists `count` events, to prepare a stream."""

    count: int


@message("bench.persistence.balance")
class Balance(Ask[int]):
    pass


@message("bench.persistence.passivate")
class Passivate(Ask[None]):
    pass


@dataclass(slots=True)
class State:
    total: int = 0


class Account(PersistentActor[State]):
    """Takes snapshots at the default interval."""

    def __init__(self, _entity_id: str) -> None:
        self.state = State()

    def apply(self, event: Deposited) -> None:
        self.state.total += event.cents

    @on(Deposit)
    def deposit(self, deposit: Deposit) -> int:
        self.persist(Deposited(deposit.cents, deposit.note))
        return self.state.total

    @on(Fill)
    def fill(self, fill: Fill) -> int:
        self.persist(*[Deposited(1, NOTE)] * fill.count)
        return self.state.total

    @on(Balance)
    def balance(self, _balance: Balance) -> int:
        return self.state.total

    @on(Passivate)
    def passivate(self, _passivate: Passivate) -> None:
        self.context.passivate()


class Unsnapshotted(Account):
    """Replays its whole stream at every start."""

    snapshot_every = None


class Trimmed(Account):
    """Keeps the events of one snapshot interval."""

    retain_events = SHORT_EVENTS


@dataclass
class Noted:
    total: int = 0
    note: str = ""


class Wallet(DurableActor[Noted]):
    """Stores its whole state where `Account` stores an event."""

    @on(Deposit)
    def deposit(self, deposit: Deposit) -> int:
        self.state.total += deposit.cents
        self.state.note = deposit.note
        return self.state.total

    @on(Balance)
    def balance(self, _balance: Balance) -> int:
        return self.state.total

    @on(Passivate)
    def passivate(self, _passivate: Passivate) -> None:
        self.context.passivate()


def _start(system: ActorSystem, actor: type[Account | Wallet]) -> Entities[Any]:
    return system.cluster.sharding.start(type_name=actor.__name__, actor=actor, shard_count=16)


async def _balances(refs: Sequence[ActorRef[Any]]) -> list[int]:
    return await asyncio.gather(*(ref.ask(Balance(), TIMEOUT_S) for ref in refs))


async def _fill(ref: ActorRef[Any], count: int) -> None:
    for done in range(0, count, SHORT_EVENTS):
        await ref.ask(Fill(min(SHORT_EVENTS, count - done)), TIMEOUT_S)


async def _recovery_s(system: ActorSystem, ref: ActorRef[Any], total: int) -> float:
    """Passivate an entity, and time the read that starts it again."""
    await ref.ask(Passivate(), TIMEOUT_S)
    await asyncio.sleep(0.02)
    before, begun_at = system.counters()["journal: recoveries"], perf_counter()
    found = await ref.ask(Balance(), TIMEOUT_S)
    took_s = perf_counter() - begun_at
    require("the recovered balance", found, total)
    require("recoveries", system.counters()["journal: recoveries"], before + 1)
    return took_s


async def writes(system: ActorSystem, for_s: float, events: int) -> dict[str, float]:
    """Measure keyed and unkeyed writes per second, and the replay of `events`."""
    accounts = _start(system, Account)
    refs = [accounts[str(number)] for number in range(ENTITIES)]
    totals = await _balances(refs)
    latest: dict[int, Pay] = {}

    async def pay(number: int) -> None:
        latest[number] = Pay(1, NOTE, next(KEYS))
        await refs[number].ask(latest[number], TIMEOUT_S)
        totals[number] += 1

    async def deposit(number: int) -> None:
        await refs[number].ask(Deposit(1, NOTE), TIMEOUT_S)
        totals[number] += 1

    await rate_of(ENTITIES, pay, 0.0)
    figures = {"one": await rate_of(1, pay, for_s), "many": await rate_of(ENTITIES, pay, for_s)}
    replies = list(totals)
    figures["unkeyed"] = await rate_of(ENTITIES, deposit, for_s)
    await asyncio.gather(*(ref.ask(Passivate(), TIMEOUT_S) for ref in refs))
    repeated = await asyncio.gather(*(refs[n].ask(latest[n], TIMEOUT_S) for n in range(ENTITIES)))
    require("the replies to repeated keys", repeated, replies)
    require("the recovered balances", await _balances(refs), totals)
    long = _start(system, Unsnapshotted)["long"]
    await _fill(long, events)
    return figures | {"replay": events / await _recovery_s(system, long, events)}


async def ratios(system: ActorSystem, for_s: float, _count: int) -> dict[str, float]:
    """Compare keyed with unkeyed writes, and those of a state with those of events."""
    types = {cls: _start(system, cls) for cls in (Account, Wallet)}
    refs = {cls: [each[str(n)] for n in range(ENTITIES)] for cls, each in types.items()}
    totals = {cls: await _balances(refs[cls]) for cls in refs}

    async def rate(load: str, cls: type[Account | Wallet], note: str, is_keyed: bool) -> float:
        callers, count = LOADS[load]
        its_refs, its_totals = refs[cls], totals[cls]

        async def deposit(caller: int) -> None:
            number = caller % count
            its_totals[number] += 1
            key = next(KEYS)
            await its_refs[number].ask(Pay(1, note, key if is_keyed else None), TIMEOUT_S)

        return await rate_of(callers, deposit, for_s)

    figures = {}
    for load in LOADS:
        unkeyed = await rate(load, Account, NOTE, False)
        figures[f"keyed_{load}"] = await rate(load, Account, NOTE, True) / unkeyed
    for load in ("one", "many"):
        events = await rate(load, Account, LONG_NOTE, False)
        figures[f"durable_{load}"] = await rate(load, Wallet, LONG_NOTE, False) / events
    for cls, each in refs.items():
        await asyncio.gather(*(ref.ask(Passivate(), TIMEOUT_S) for ref in each))
        require("the recovered balances", await _balances(each), totals[cls])
    return figures


async def retention(system: ActorSystem, _for_s: float, events: int) -> dict[str, float]:
    """Measure the journal after each tenth of `events` and the cleaning that members do anyway."""
    ref, url = _start(system, Trimmed)["long"], system.settings.journal
    sizes = []
    for _ in range(SIZES_TAKEN):
        await _fill(ref, events // SIZES_TAKEN)
        await _compact(url)
        sizes.append(await _journal_bytes(url))
    await _recovery_s(system, ref, events // SIZES_TAKEN * SIZES_TAKEN)
    early, late = max(sizes[: SIZES_TAKEN // 2]), max(sizes[SIZES_TAKEN // 2 :])
    return {"retained_kb": late / 1000, "retained_growth": late / early}


async def _compact(url: str) -> None:
    journal = journal_from_url(url)
    try:
        while await journal.compact(COMPACTED_MAX) >= COMPACTED_MAX:
            pass
    finally:
        await journal.close()


async def _journal_bytes(url: str) -> int:
    """Return the size of the tables and indexes. PostgreSQL is vacuumed, as it is in time."""
    if url.startswith("sqlite"):
        with contextlib.closing(sqlite3.connect(url.removeprefix("sqlite://"))) as database:
            query = "SELECT page_count * page_size FROM pragma_page_count(), pragma_page_size()"
            return int(database.execute(query).fetchone()[0])
    import asyncpg  # type: ignore[import-untyped]

    connection = await asyncpg.connect(url)
    try:
        await connection.execute("VACUUM")
        query = "SELECT sum(pg_total_relation_size(relid)) FROM pg_stat_user_tables"
        return int(await connection.fetchval(query))
    finally:
        await connection.close()


async def recovery(system: ActorSystem, _for_s: float, events: int) -> dict[str, float]:
    """Time recoveries from a snapshot, of a short stream and one of `events` in turn."""
    accounts = _start(system, Account)
    lengths = {"short": SHORT_EVENTS, "long": events}
    times: dict[str, list[float]] = {name: [] for name in lengths}
    for name, length in lengths.items():
        await _fill(accounts[name], length)
    for _ in range(RECOVERIES):
        for name, length in lengths.items():
            times[name].append(await _recovery_s(system, accounts[name], length))
    return {name: 1000 * statistics.median(each) for name, each in times.items()}


async def memory(system: ActorSystem, _for_s: float, count: int) -> dict[str, float]:
    """Measure the resident memory that each of `count` more entities adds after one write."""
    accounts = _start(system, Account)

    async def grow(first: int, last: int) -> int:
        for start in range(first, last, ENTITIES):
            ids = map(str, range(start, min(start + ENTITIES, last)))
            await asyncio.gather(*(accounts[one].ask(Deposit(1, NOTE), TIMEOUT_S) for one in ids))
        gc.collect()
        return resident_bytes()

    warm = 4 * ENTITIES
    before = await grow(0, warm)
    after = await grow(warm, warm + count)
    require("running entities", system.cluster.sharding.state()[0]["entities_here"], warm + count)
    return {"kb": (after - before) / count / 1000}


async def main(part: str, url: str, for_s: str, count: str) -> None:
    measure = {each.__name__: each for each in (writes, ratios, recovery, memory, retention)}[part]
    port, data_port = free_ports(2)
    seeds = [f"127.0.0.1:{port}"]
    async with ActorSystem(port=port, data_port=data_port, seeds=seeds, journal=url) as system:
        say(**await measure(system, float(for_s), int(count)))


if __name__ == "__main__":
    uvloop.run(main(*sys.argv[1:]))
