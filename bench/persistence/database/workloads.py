"""The workloads, and the loop that runs them for every side. Standard library only."""

from __future__ import annotations

import asyncio
import itertools
import os
from collections import Counter, defaultdict
from collections.abc import Awaitable, Callable, Mapping
from time import perf_counter
from typing import Any, NamedTuple

from bench.harness.session import requests, say
from bench.persistence.database.orders import MAP_ITEMS
from bench.persistence.timing import rate_of, require

ACCOUNTS = 1024
ALL_ACCOUNTS = 8 * ACCOUNTS  # for their memory
MAPS = 256  # fewer than the accounts, because filling them takes time
SHARDS = 32
JOB_STEPS = 3
PRODUCTION_MEMBERS = 3
TELLS = 500
RECOMMENDED: dict[str, Any] = {"host": "127.0.0.1", "cluster_name": "tenure"}
"""With a store and a cluster key, these are the settings of `docs/production.md`."""

Calls = Mapping[str, Callable[[int], Awaitable[int]]]
"""A side's call for each kind of workload. It takes the number of an account."""
FILLS = {"state": "fill_state", "map": "fill_map"}
"""By kind, the call that creates an account's data."""
TOTALS = {"write": "read", "state": "state_total", "map": "map_total"}
"""By kind, the call that returns how many writes have changed an account."""


class Workload(NamedTuple):
    kind: str
    callers: int
    accounts: int
    text: str
    size: int = 1  # the requests that one call counts as


WORKLOADS = {
    "write_one": Workload("write", 1, 1, "keyed writes, one caller"),
    "write_hot": Workload("write", 64, 1, "keyed writes, 64 callers on one id"),
    "write_many": Workload("write", 64, ACCOUNTS, "keyed writes, 64 callers on 1,024 ids"),
    "state_one": Workload("state", 1, 1, "a state of 5 kB, one caller"),
    "state_hot": Workload("state", 64, 1, "a state of 5 kB, 64 callers on one id"),
    "state_many": Workload("state", 64, ACCOUNTS, "a state of 5 kB, 64 callers on 1,024 ids"),
    "map_one": Workload("map", 1, 1, f"a map of {MAP_ITEMS} entries, one caller"),
    "map_hot": Workload("map", 64, 1, f"a map of {MAP_ITEMS} entries, 64 callers on one id"),
    "map_many": Workload(
        "map", 64, MAPS, f"a map of {MAP_ITEMS} entries, 64 callers on {MAPS} ids"
    ),
    "read_one": Workload("read", 1, 1, "linearizable reads, one caller"),
    "read_many": Workload("read", 64, ACCOUNTS, "linearizable reads, 64 callers"),
    "memory_one": Workload("memory", 1, 1, "reads from memory, one caller"),
    "memory_many": Workload("memory", 64, ACCOUNTS, "reads from memory, 64 callers"),
    "records_many": Workload("records", 64, ACCOUNTS, "writes to ten records, 64 callers"),
    "cold_many": Workload("cold", 64, ACCOUNTS, "writes to passivated entities, 64 callers"),
    "cold_write_one": Workload("cold_write", 1, 1, "cold writes, one caller"),
    "cold_write_many": Workload("cold_write", 64, ACCOUNTS, "cold writes, 64 callers"),
    "cold_read_one": Workload("cold_read", 1, 1, "cold queries, one caller"),
    "cold_read_many": Workload("cold_read", 64, ACCOUNTS, "cold queries, 64 callers"),
    "write_all": Workload("write", 64, ALL_ACCOUNTS, "an integer as the state"),
    "records_all": Workload("records", 64, ALL_ACCOUNTS, "ten records as the state"),
    "tell_one": Workload("tell", 1, 1, f"bursts of {TELLS} plain tells, one caller"),
    "ask_hot": Workload("ask", 64, 1, "plain asks, 64 callers on one id"),
    "job_one": Workload("job", 1, 1, "a new entity for each job, one caller"),
    "job_many": Workload("job", 64, 1, "a new entity for each job, 64 callers"),
    "warm_one": Workload("warm", 1, 1, "jobs on a running entity, one caller"),
    "warm_many": Workload("warm", 64, 64, "jobs on 64 running entities, 64 callers"),
    "backlog_one": Workload("long_backlog", 1, 1, "500 blocking jobs on one entity", 500),
    "backlog_many": Workload("backlog", 64, 1, "20 blocking jobs on each of 64 entities", 20),
}
FEWER_CALLERS = (4, 16)
"""SQL also runs with these, as behind a smaller pool, because waiting for a row lock costs CPU."""
NARROWED = {
    f"{name}_{callers}": workload._replace(callers=callers)
    for name, workload in WORKLOADS.items()
    for callers in FEWER_CALLERS
    if callers < workload.callers
}


def new_key() -> str:
    return os.urandom(16).hex()


async def serve(
    calls: Calls, count: Callable[[], Awaitable[dict[str, float]]] | None = None
) -> None:
    """Run the requested workloads. `verify` checks that each write took effect once."""
    made: defaultdict[str, Counter[int]] = defaultdict(Counter)  # calls by kind and account

    async def start_accounts(workload: Workload) -> None:
        await call_each(calls[workload.kind], workload)
        made[workload.kind].update(range(workload.accounts))

    for kind in calls.keys() & {"write", "cold_write"}:
        await start_accounts(WORKLOADS[f"{kind}_many"])
    say(ready=True)
    async for request in requests():
        if request["row"] == "prepare":
            workload = WORKLOADS[request["workload"]]
            if workload.kind in FILLS and workload.kind not in made:
                widest = WORKLOADS[f"{workload.kind}_many"]
                await call_each(calls[FILLS[workload.kind]], widest)
                made[workload.kind] = Counter(dict.fromkeys(range(widest.accounts), 0))
            if workload.accounts > 1:  # the entities may have been idle for long
                await start_accounts(workload)
            if workload.kind == "cold":
                await call_each(calls["passivate"], workload)
            say(prepared=True)
        elif request["row"] == "count":
            assert count is not None
            say(**await count())
            made["write"].update(range(ACCOUNTS))
        elif request["row"] == "verify":
            for kind in sorted(made.keys() & TOTALS):
                await _verify(calls[TOTALS[kind]], kind, made[kind])
            say(verified=True)
        else:
            workload = (WORKLOADS | NARROWED)[request["row"]]
            rate, done = await _measure(calls, workload, request["for_s"])
            made[workload.kind].update(_account(turn, workload) for turn in range(done))
            say(rate=rate * workload.size, count=done * workload.size)


async def _verify(total: Callable[[int], Awaitable[int]], kind: str, made: Counter[int]) -> None:
    found = await asyncio.gather(*map(total, made))
    for (number, expected), stored in zip(made.items(), found, strict=True):
        require(f"the writes of kind {kind!r} to account {number}", stored, expected)


def _account(turn: int, workload: Workload) -> int:
    return turn * 7 % workload.accounts


async def call_each(call: Callable[[int], Awaitable[int]], workload: Workload) -> float:
    """Call each of a workload's accounts once, and return the rate."""
    numbers, begun_at = iter(range(workload.accounts)), perf_counter()

    async def work() -> None:
        for number in numbers:
            await call(number)

    await asyncio.gather(*(work() for _ in range(workload.callers)))
    return workload.accounts / (perf_counter() - begun_at)


async def _measure(calls: Calls, workload: Workload, for_s: float) -> tuple[float, int]:
    call, turns = calls[workload.kind], itertools.count()
    if workload.kind == "cold":  # only an account's first call is
        return await call_each(call, workload), workload.accounts
    rate = await rate_of(workload.callers, lambda _: call(_account(next(turns), workload)), for_s)
    return rate, next(turns)
