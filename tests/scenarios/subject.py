"""The singleton that the scenario tests observe. It records its steps in the world's log."""

from __future__ import annotations

import asyncio
from typing import Any

from node import Actor, ActorRef, ActorSystem, Ask, Settings, message, on
from node.actors.supervision import StopReason
from node.testkit import StepLog, TwoOnlyWhileViewsDiffer
from tests.support.sim_cluster import SimCluster

SUBJECT = "ledger"
STEP_S = 0.1


@message("story.entry")
class Entry(Ask[int]):
    """Record a number. The reply is the instance's entry count."""

    number: int = 0


@message("story.beat")
class Beat:
    """A timer message that keeps the singleton active between requests."""


@message("story.grind")
class Grind:
    """Keep an async handler running for `tenths` tenths of a second."""

    tenths: int = 30


class Ledger(Actor):
    """Records a step every 0.1 s and for each entry."""

    def __init__(self, log: StepLog, taken: list[int]) -> None:
        self.log = log
        self.taken = taken  # shared by all instances
        self.count = 0

    def pre_start(self) -> None:
        self.instance = self.log.begin(SUBJECT)
        self.instance.step("start")
        self.context.timers.every("beat", STEP_S, Beat())

    def post_stop(self, reason: StopReason) -> None:
        self.instance.end()

    @on(Beat)
    def beat(self, msg: Beat) -> None:
        self.instance.step("timer")

    @on(Entry)
    def entry(self, msg: Entry) -> int:
        self.instance.step("message")
        self.taken.append(msg.number)
        self.count += 1
        return self.count

    @on(Grind)
    async def grind(self, msg: Grind) -> None:
        for _ in range(msg.tenths):
            self.instance.step("resume")
            await asyncio.sleep(STEP_S)


class LedgerWorld(SimCluster):
    """A world in which every node hosts the ledger. Without `settings`, it is at level none."""

    def __init__(self, seed: int = 11, nodes: int | str = 5, *, watch: bool = True, **kw: Any):
        self.refs: dict[str, ActorRef[Any]] = {}
        self.taken: list[int] = []
        kw.setdefault("settings", Settings(protection="none"))
        super().__init__(seed, nodes, setup=self.host_ledger, **kw)
        self.log = StepLog(self)
        self.checker = TwoOnlyWhileViewsDiffer()
        if watch:
            self.checker.attach(self, self.log, SUBJECT)

    def host_ledger(self, system: ActorSystem) -> None:
        self.refs[self.here().name] = system.cluster.singleton.start(
            type_name=SUBJECT, actor=Ledger, args=(self.log, self.taken)
        )

    @property
    def hosts(self) -> list[str]:
        """The nodes that currently run an instance."""
        return [instance.node for instance in self.log.running(SUBJECT)]

    def until_hosted(self, *, within_s: float = 30.0, but: str = "") -> str:
        """Run until exactly one instance exists, not on `but`, and return its node."""

        def hosted() -> bool:
            return len(self.hosts) == 1 and self.hosts[0] != but

        self.run_until(hosted, within_s=within_s)
        return self.hosts[0]

    def ready(self) -> str:
        """Run until all members are up and the ledger is hosted. Return the host."""
        self.until_all_up()
        return self.until_hosted()

    def younger(self, host: str) -> list[str]:
        """The other running nodes, oldest first."""
        view = self[host].view
        assert view is not None
        ages = {member.id.address: member.up_number for member in view.members}
        names = [node.name for node in self.running if node.name != host]
        return sorted(names, key=lambda name: ages[self[name].address])
