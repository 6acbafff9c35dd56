"""The application of `bench write-cost`, which counts the bytecodes of its own writes.

The counts must not depend on the machine's load. So the callers move in step, the runtime's time
limits are lifted, and periodic work is left out.
"""

from __future__ import annotations

import asyncio
import functools
import operator
import os
import sys
from collections import Counter
from types import FrameType
from typing import Any

from bench.harness.facts import exit_with_parent
from bench.harness.processes import ROOT
from bench.persistence.database.methods import Account
from bench.persistence.database.workloads import ACCOUNTS, WORKLOADS, Calls
from bench.persistence.timing import TIMEOUT_S
from node import Actor, ActorSystem, Ask, Client, message, on

PROBE = "bench-bytecodes"
CALLERS = WORKLOADS["write_many"].callers
COUNTED = tuple(f"{ROOT}/{folder}/" for folder in ("node", "lease", "singleton"))
PERIODIC = ("gossip", "downing", "sharding", "node/control", "node/storage/due")
LEFT_OUT = tuple(f"{ROOT}/{folder}/" for folder in ("bench", *PERIODIC))
# On a busy machine, these constants would end batches early and make callers repeat their calls.
TIME_LIMITS = {
    "PUMP_S", "ITERATION_S", "SLOW_S", "CHECK_S", "GROW_S", "SILENCE_S", "LATE_S", "FRESH_S",
    "OVERDUE_S",
}  # fmt: skip
LIFTED_S = 30.0


class BytecodeCounter:
    """Counts the bytecodes that this thread runs, by file."""

    def __init__(self) -> None:
        self._counts = Counter[str]()

    def switch(self, *, is_on: bool) -> dict[str, int]:
        """Start or stop counting, and return the counts since the last switch."""
        sys.settrace(self._enter if is_on else None)
        counts, self._counts = self._counts, Counter()
        return dict(counts)

    def _enter(self, frame: FrameType, _event: str, _argument: object) -> Any:
        frame.f_trace_opcodes = _is_counted(frame)
        frame.f_trace_lines = False
        return self._note

    def _note(self, frame: FrameType, event: str, _argument: object) -> None:
        self._counts[frame.f_code.co_filename] += event == "opcode"


def _is_counted(frame: FrameType | None) -> bool:
    """Return whether the frame works for a write. A library's frame belongs to its caller."""
    while frame is not None:
        if frame.f_code.co_filename.startswith(LEFT_OUT):
            return False
        if frame.f_code.co_filename.startswith(COUNTED):
            return True
        frame = frame.f_back
    return False


def _lift_time_limits() -> None:
    for module in [each for name, each in sys.modules.items() if name.startswith("node.")]:
        for name in TIME_LIMITS & vars(module).keys():
            setattr(module, name, LIFTED_S)


@message("bench.database.count_bytecodes")
class Switch(Ask[dict[str, int]]):
    is_on: bool


class Probe(Actor):
    """Counts for the member that hosts it."""

    def __init__(self, _entity_id: str) -> None:
        _lift_time_limits()
        self._counter = BytecodeCounter()

    @on(Switch)
    def switch(self, request: Switch) -> dict[str, int]:
        return self._counter.switch(is_on=request.is_on)


def setup(system: ActorSystem) -> None:
    system.host(Account)
    system.cluster.sharding.start(type_name=PROBE, actor=Probe, shard_count=1)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


def calls_of(client: Client) -> Calls:
    _lift_time_limits()
    accounts = client.entities(Account)
    return {
        "write": lambda number: accounts[str(number)].deposit(1),
        "read": lambda number: accounts[str(number)].balance(),
    }


async def count(client: Client, calls: Calls) -> dict[str, float]:
    """Write to each account once, and return the bytecodes per write in client and member."""
    probe, counter = client.entities(PROBE)["probe"], BytecodeCounter()

    async def step(numbers: range) -> dict[str, dict[str, int]]:
        await probe.ask(Switch(is_on=True), TIMEOUT_S)
        counter.switch(is_on=True)
        await asyncio.gather(*map(calls["write"], numbers))
        in_client = counter.switch(is_on=False)
        return {"client": in_client, "member": await probe.ask(Switch(is_on=False), TIMEOUT_S)}

    firsts = range(0, ACCOUNTS, CALLERS)
    empty = [await step(range(0)) for _ in firsts]  # the cost of asking the probe
    full = [await step(range(first, first + CALLERS)) for first in firsts]
    return {
        f"{part}_bytecodes": (_least(full, part) - _least(empty, part)) / CALLERS
        for part in ("client", "member")
    }


def _least(steps: list[dict[str, dict[str, int]]], part: str) -> int:
    """Sum each file's least count in any step, which leaves out the journal's polls."""
    least: Counter[str] = functools.reduce(operator.and_, (Counter(each[part]) for each in steps))
    return least.total()
