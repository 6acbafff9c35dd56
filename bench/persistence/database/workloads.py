"""The workloads, and the loop that runs them for every side. Standard library only."""

from __future__ import annotations

import asyncio
import itertools
import os
from collections.abc import Awaitable, Callable, Mapping
from time import perf_counter
from typing import NamedTuple

from bench.harness.session import requests, say
from bench.persistence.timing import rate_of, require

ACCOUNTS = 1024
ALL_ACCOUNTS = 8 * ACCOUNTS  # for their memory
SHARDS = 32
JOB_STEPS = 3
PRODUCTION_MEMBERS = 3
TELLS = 500

Calls = Mapping[str, Callable[[int], Awaitable[int]]]
"""A side's call for each kind of workload. It takes the number of an account."""


class Workload(NamedTuple):
    kind: str
    callers: int
    accounts: int
    text: str


WORKLOADS = {
    "write_one": Workload("write", 1, 1, "keyed writes, one caller"),
    "write_hot": Workload("write", 64, 1, "keyed writes, 64 callers on one id"),
    "write_many": Workload("write", 64, ACCOUNTS, "keyed writes, 64 callers on 1,024 ids"),
    "read_one": Workload("read", 1, 1, "linearizable reads, one caller"),
    "read_many": Workload("read", 64, ACCOUNTS, "linearizable reads, 64 callers"),
    "memory_one": Workload("memory", 1, 1, "reads from memory, one caller"),
    "memory_many": Workload("memory", 64, ACCOUNTS, "reads from memory, 64 callers"),
    "records_many": Workload("records", 64, ACCOUNTS, "writes to ten records, 64 callers"),
    "cold_many": Workload("cold", 64, ACCOUNTS, "writes to passivated entities, 64 callers"),
    "write_all": Workload("write", 64, ALL_ACCOUNTS, "an integer as the state"),
    "records_all": Workload("records", 64, ALL_ACCOUNTS, "ten records as the state"),
    "tell_one": Workload("tell", 1, 1, f"bursts of {TELLS} plain tells, one caller"),
    "ask_hot": Workload("ask", 64, 1, "plain asks, 64 callers on one id"),
    "job_one": Workload("job", 1, 1, f"jobs of {JOB_STEPS} stored steps, one caller"),
    "job_many": Workload("job", 64, 1, f"jobs of {JOB_STEPS} stored steps, 64 callers"),
}


def new_key() -> str:
    return os.urandom(16).hex()


async def serve(
    calls: Calls, count: Callable[[], Awaitable[dict[str, float]]] | None = None
) -> None:
    """Run the requested workloads. `verify` checks that each write took effect once."""
    written, accounts = 0, ACCOUNTS
    if "write" in calls:
        await call_each(calls["write"], WORKLOADS["write_many"])
        written = ACCOUNTS
    say(ready=True)
    async for request in requests():
        if request["row"] == "prepare":
            workload = WORKLOADS[request["workload"]]
            if workload.accounts > 1:  # starts the entities, which may have been idle for long
                await call_each(calls[workload.kind], workload)
                written += workload.accounts if workload.kind == "write" else 0
                accounts = max(accounts, workload.accounts)
            if workload.kind == "cold":
                await call_each(calls["passivate"], workload)
            say(prepared=True)
        elif request["row"] == "count":
            assert count is not None
            say(**await count())
            written += ACCOUNTS
        elif request["row"] == "verify":
            if written:
                balances = await asyncio.gather(*map(calls["read"], range(accounts)))
                require("the sum of the balances", sum(balances), written)
            say(verified=True)
        else:
            workload = WORKLOADS[request["row"]]
            rate, done = await _measure(calls, workload, request["for_s"])
            written += done if workload.kind == "write" else 0
            say(rate=rate, count=done)


async def call_each(call: Callable[[int], Awaitable[int]], workload: Workload) -> float:
    """Call each of a workload's accounts once, and return the rate."""
    numbers, begun_at = iter(range(workload.accounts)), perf_counter()

    async def work() -> None:
        for number in numbers:
            await call(number)

    await asyncio.gather(*(work() for _ in range(workload.callers)))
    return workload.accounts / (perf_counter() - begun_at)


async def _measure(calls: Calls, workload: Workload, for_s: float) -> tuple[float, int]:
    call, accounts, numbers = calls[workload.kind], workload.accounts, itertools.count()
    if workload.kind == "cold":  # only an account's first call is
        return await call_each(call, workload), accounts
    rate = await rate_of(workload.callers, lambda _: call(next(numbers) * 7 % accounts), for_s)
    return rate, next(numbers)
