"""Count the work per write, which depends less on the machine than its time does."""

from __future__ import annotations

import statistics
import sys
from collections.abc import Awaitable, Callable
from typing import Any

from bench.persistence.database.workloads import WORKLOADS, Calls, call_each
from bench.persistence.timing import TIMEOUT_S
from node import Actor, ActorSystem, Ask, Client, message, on

TYPE_NAME = "bench-probe"
COLD_WRITES = 21


class CallCounter:
    """Counts this thread's calls of Python functions, including each resumption of a coroutine."""

    def __init__(self) -> None:
        self._count = 0

    def switch(self, *, is_on: bool) -> int:
        """Return the count since the last switch."""
        sys.setprofile(self._note if is_on else None)
        count, self._count = self._count, 0
        return count

    def _note(self, _frame: object, event: str, _argument: object) -> None:
        self._count += event == "call"


@message("bench.database.count_calls")
class CountCalls(Ask[int]):
    is_on: bool


@message("bench.database.get_requests")
class GetRequests(Ask[int]):
    pass


class Probe(Actor):
    """Counts for the member that hosts it."""

    def __init__(self, _entity_id: str, system: ActorSystem) -> None:
        self._persistence: Any = system.runtime.persistence()
        self._counter = CallCounter()

    @on(CountCalls)
    def count_calls(self, request: CountCalls) -> int:
        return self._counter.switch(is_on=request.is_on)

    @on(GetRequests)
    def requests(self, _request: GetRequests) -> int:
        return int(self._persistence.client.journal.requests)


def host_probe(system: ActorSystem) -> None:
    system.cluster.sharding.start(type_name=TYPE_NAME, actor=Probe, args=(system,), shard_count=1)


async def count(client: Client, calls: Calls) -> dict[str, float]:
    """Return the counts of a client and its only member. It writes to each account once."""
    probe, counter = client.entities(TYPE_NAME)["probe"], CallCounter()
    workload = WORKLOADS["write_many"]
    await probe.ask(CountCalls(is_on=True), TIMEOUT_S)
    counter.switch(is_on=True)
    await call_each(calls["write"], workload)
    total = counter.switch(is_on=False) + await probe.ask(CountCalls(is_on=False), TIMEOUT_S)
    requests = await _cold_requests(calls, lambda: probe.ask(GetRequests(), TIMEOUT_S))
    return {"python_calls": total / workload.accounts, "cold_requests": requests}


async def _cold_requests(calls: Calls, so_far: Callable[[], Awaitable[int]]) -> float:
    """The median leaves out the member's polls."""
    counts = []
    for number in range(COLD_WRITES):
        await calls["cold"](number)
        await calls["passivate"](number)
        before = await so_far()
        await calls["cold"](number)
        counts.append(await so_far() - before)
    return statistics.median(counts)
