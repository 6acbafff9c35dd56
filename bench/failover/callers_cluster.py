"""A cluster on emulated hosts with a PostgreSQL journal and a client. Requires root."""

from __future__ import annotations

import json
import sys
from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from bench.failover import callers_app
from bench.failover.hosts import Site
from bench.failover.hosts_cluster import START_TIMEOUT_S, HostedCluster
from bench.harness.child import Child, NotMeasuredError

VICTIM = "m0"


class Seen(NamedTuple):
    """What callers saw: when each ask was due and how long it took, and the errors by class."""

    waits: list[tuple[float, float]]
    errors: Counter[str]

    def between(self, from_s: float, to_s: float) -> list[float]:
        """Return the sorted waits of the asks that were pending at some time in this span."""
        found = sorted(s for due_s, s in self.waits if due_s < to_s and due_s + s >= from_s)
        if not found:
            raise NotMeasuredError("failed: no ask was made")
        return found


class CalledCluster:
    """Starts the members of `hosted`, and a client whose only seed is the member to be lost.

    Each is a `callers_app.Caller`, and `hosted` ends all of them.
    """

    def __init__(
        self, site: Site, hosted: HostedCluster, level: str, url: str, downing: str | None
    ) -> None:
        self.hosted = hosted
        self.level = level
        flags = [*site.flags("lan", level, lease=url, downing=downing), "--journal", url]
        commands = hosted.commands(callers_app.__name__, flags)
        victim = self._start(VICTIM, commands.pop(VICTIM))
        victim.reply(START_TIMEOUT_S)
        # Otherwise the first member that opens its journal would become the host.
        for kind in (callers_app.COVERED, callers_app.PLAIN):
            victim.ask("locate", kind=kind, numbers=[callers_app.SINGLETON])
        self.members = [victim, *(self._start(*each) for each in commands.items())]
        settings = {
            "seeds": [hosted.seed],
            "cluster_name": hosted.directory.name,
            "cluster_key": str(site.key),
        }
        program = (sys.executable, "-m", callers_app.__name__, json.dumps(settings))
        self.client = self._start("client", (*site.hosts.prefix(0), *program))
        self.survivors = [*self.members[1:], self.client]
        for child in self.survivors:
            child.reply(START_TIMEOUT_S)

    def _start(self, name: str, command: Sequence[str]) -> Child:
        child = Child(command, self.hosted.directory / f"{name}.log")
        self.hosted.processes.append(child)
        return child

    def placed(self, kind: str, numbers: Sequence[int]) -> dict[str, list[int]]:
        """Start these actors, and return them by the name of their member."""
        members = self.members[1].ask("locate", kind=kind, numbers=list(numbers))["members"]
        found: dict[str, list[int]] = {}
        for number, member in zip(numbers, members, strict=True):
            found.setdefault(member, []).append(number)
        if len(found) < len(self.members):
            raise NotMeasuredError(f"failed: only {sorted(found)} host the {kind} actors")
        return found

    def on_victim(self, kind: str) -> list[int]:
        """Return the singleton and one entity, which both run on the member to be lost."""
        numbers = self.placed(kind, range(callers_app.SINGLETON, 4 * len(self.members)))[VICTIM]
        if numbers[0] != callers_app.SINGLETON or len(numbers) < 2:
            raise NotMeasuredError(f"failed: {VICTIM} hosts only the {kind} actors {numbers}")
        return numbers[:2]

    def offer(self, numbers: list[int], rate: float, sampled: int = 1) -> None:
        """Share `rate` among the survivors until `stop`. They time one ask in `sampled`."""
        for caller in self.survivors:
            caller.ask("start", numbers=numbers, rate=rate / len(self.survivors), sampled=sampled)

    def stand_ins(self) -> int:
        """Count the stand-ins that the running members have started."""
        running = (member for member in self.members if member.running)
        return sum(member.ask("counters").get("stand-ins: started", 0) for member in running)


def stop(*callers: Child) -> Seen:
    """End the load of these callers, and return what they saw."""
    for caller in callers:
        caller.send("stop")
    for caller in callers:
        caller.reply(2 * callers_app.TIMEOUT_S)
    # A long reply fills the pipe and blocks its member's event loop, so it must be read at once.
    seen = Seen([], Counter())
    for caller in callers:
        reply = caller.ask("seen")
        seen.waits.extend(reply["waits"])
        seen.errors.update(reply["errors"])
    return seen
