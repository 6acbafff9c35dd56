"""Random planned changes under load, with slow handlers and hooks and without any fault.

Leaves, joins, moves, stops and starts follow each other within milliseconds.
"""

from __future__ import annotations

import asyncio
import contextlib
import random
from collections import Counter, defaultdict
from collections.abc import Callable
from typing import Any

import pytest

from lease import Lease
from node import Actor, ActorRef, ActorSystem, message, on
from node.actors.supervision import StopReason
from node.settings.model import Settings
from node.testkit import World
from node.testkit.stores import SimStore
from tests.conftest import HowMany

NAME = "clerk"
HOSTS, PROXY_ONLY = "abcd", "e"
LEVELS = ("none", "downing", "downing+lease")
CHANGES, IDS, SHARDS = 7, 6, 8


@message("planned-run.entry")
class Entry:
    sender: str
    number: int


class Clerk(Actor):
    """Records its lifetime and the entries that it handles."""

    def __init__(self, entity_id: str, office: Office) -> None:
        self.id, self.office = entity_id, office

    async def pre_start(self) -> None:
        if self.id in self.office.alive:
            self.office.violations.append(f"two of {self.id} at {self.office.now:.3f}")
        self.office.alive.add(self.id)
        await asyncio.sleep(self.office.hook_s)

    async def post_stop(self, reason: StopReason) -> None:
        await asyncio.sleep(self.office.hook_s)
        self.office.alive.discard(self.id)

    @on(Entry)
    async def enter(self, entry: Entry) -> None:
        await asyncio.sleep(self.office.work_s)
        self.office.handled[entry.sender, self.id].append(entry.number)


class Office(World):
    """Four members host and one only sends. The seed selects the level and the delays."""

    def __init__(self, seed: int, *, is_sharded: bool) -> None:
        self.choose = random.Random(seed).choice
        self.is_sharded = is_sharded
        self.level = LEVELS[seed % len(LEVELS)]
        self.work_s = self.choose([0.0, 0.002, 0.005])  # the last one lets a mailbox grow
        self.hook_s = self.choose([0.0, 0.05, 0.3])
        self.alive: set[str] = set()
        self.sent: Counter[tuple[str, str]] = Counter()
        self.handled: dict[tuple[str, str], list[int]] = defaultdict(list)
        self.violations: list[str] = []
        self.changes: list[str] = []
        self.senders: dict[str, Callable[[str], ActorRef[Any]]] = {}
        self.not_hosting: set[str] = set()
        self.leases: dict[ActorSystem, Lease] = {}
        self.store = SimStore(self, seed)
        settings = Settings(protection=self.level.removesuffix("+lease"))
        super().__init__(
            seed, " ".join(HOSTS + PROXY_ONLY), setup=self.start_type, settings=settings
        )

    def start_type(self, system: ActorSystem) -> None:
        name, cluster = self.here().name, system.cluster
        self.not_hosting.discard(name)
        if self.level.endswith("lease") and system not in self.leases:
            self.leases[system] = system.lease(NAME, store=self.store.door(name))
        hosted: dict[str, Any] = {"actor": Clerk, "lease": self.leases.get(system)}
        if self.is_sharded:
            entities = (
                cluster.sharding.start_proxy(type_name=NAME, shard_count=SHARDS)
                if name == PROXY_ONLY
                else cluster.sharding.start(
                    type_name=NAME, shard_count=SHARDS, args=(self,), **hosted
                )
            )
            self.senders[name] = entities.__getitem__
        else:
            ref = (
                cluster.singleton.start_proxy(type_name=NAME)
                if name == PROXY_ONLY
                else cluster.singleton.start(type_name=NAME, args=(NAME, self), **hosted)
            )
            self.senders[name] = lambda _: ref

    def send(self) -> None:
        for name, ref_of in self.senders.items():
            sender = f"{name}{self[name].starts}"
            to = str(self.choose(range(IDS))) if self.is_sharded else NAME
            self[name].call(ref_of(to).tell, Entry(sender, self.sent[sender, to]))
            self.sent[sender, to] += 1

    def change(self) -> None:
        """Make one random change, always leaving at least two hosts."""
        node, what = self[self.choose(HOSTS)], self.choose(["leave", "stop", "move"])
        if not node.running:
            what = "join"
            self.start(node)
        elif node.name not in self.senders or node.view is None:
            return
        elif node.name in self.not_hosting:
            what = "start"
            node.call(self.start_type, node.system)
        elif what == "move":
            node.call(asyncio.create_task, self.move(node.system))
        elif len(self.not_hosting) >= 2:
            return
        elif what == "stop":
            self.not_hosting.add(node.name)
            cluster = node.system.cluster
            types = cluster.sharding if self.is_sharded else cluster.singleton
            node.call(types.stop, type_name=NAME)
        else:
            self.not_hosting.add(node.name)
            del self.senders[node.name]
            node.call(asyncio.create_task, node.system.leave())
        self.changes.append(f"{self.now:.2f} {what} {node.name}")

    async def move(self, system: ActorSystem) -> None:
        """Request a move, which may be refused but must not time out."""
        type_name = f"sharding.{NAME}" if self.is_sharded else NAME
        try:
            with contextlib.suppress(LookupError):
                await system.cluster.singleton.move(type_name=type_name, timeout_s=12.0)
        except TimeoutError as error:
            self.violations.append(str(error))

    def play(self) -> list[str]:
        """Run the scenario and return the violations."""
        self.until_all_up()
        self.run_for(s=2.0)
        delay_s = self.choose([0.001, 0.005, 0.04])
        self.shape(delay_s=(delay_s / 10, delay_s))
        self.every(0.02, self.send)
        for _ in range(CHANGES):
            self.run_for(s=self.choose([0.0, 0.01, 0.1, 1.0]))
            self.change()
        self.run_for(s=2.0)
        self.senders.clear()
        self.run_for(s=15.0)
        for pair, count in self.sent.items():
            handled = self.handled[pair]
            if sorted(handled) != list(range(count)):
                self.violations.append(f"{pair}: {len(handled)} handled of {count}")
            elif handled != sorted(handled):
                self.violations.append(f"{pair}: out of order")
        return self.violations


@pytest.mark.slow
@pytest.mark.parametrize("is_sharded", [False, True], ids=["singleton", "sharding"])
def test_one_instance_handles_each_message_once_and_in_order(
    is_sharded: bool, how_many: HowMany
) -> None:
    for seed in range(how_many(short=6, long=1_000)):
        with Office(seed, is_sharded=is_sharded) as office:
            assert office.play() == [], office.changes
