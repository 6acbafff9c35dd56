"""The workloads, and the loop that runs them for every side. Standard library only."""

from __future__ import annotations

import asyncio
import itertools
import os
from collections.abc import Awaitable, Callable, Mapping
from typing import NamedTuple

from bench.harness.session import requests, say
from bench.persistence.timing import rate_of, require

ACCOUNTS = 1024
SHARDS = 32
JOB_STEPS = 3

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
    "job_one": Workload("job", 1, 1, f"jobs of {JOB_STEPS} stored steps, one caller"),
    "job_many": Workload("job", 64, 1, f"jobs of {JOB_STEPS} stored steps, 64 callers"),
}


def new_key() -> str:
    return os.urandom(16).hex()


async def serve(calls: Calls) -> None:
    """Run the requested workloads. `verify` checks that each write took effect once."""
    written = 0
    if "write" in calls:
        await rate_of(ACCOUNTS, calls["write"], 0.0)
        written = ACCOUNTS
    if "memory" in calls:
        await rate_of(ACCOUNTS, calls["memory"], 0.0)  # starts its entities
    say(ready=True)
    async for request in requests():
        if request["row"] != "verify":
            workload = WORKLOADS[request["row"]]
            rate, count = await _measure(calls, workload, request["for_s"])
            written += count if workload.kind == "write" else 0
            say(rate=rate, count=count)
            continue
        if written:
            balances = await asyncio.gather(*map(calls["read"], range(ACCOUNTS)))
            require("the sum of the balances", sum(balances), written)
        say(verified=True)


async def _measure(calls: Calls, workload: Workload, for_s: float) -> tuple[float, int]:
    call, accounts, numbers = calls[workload.kind], workload.accounts, itertools.count()
    rate = await rate_of(workload.callers, lambda _: call(next(numbers) * 7 % accounts), for_s)
    return rate, next(numbers)
