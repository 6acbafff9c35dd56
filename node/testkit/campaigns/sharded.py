"""A seeded simulation of a cluster with one sharded type, and the checks on its outcome.

It extends `PartitionWorld` and checks these properties:

- An entity never acts in two places. At level none, overlaps are only counted.
- After the heal, every entity replies to every node and runs where the common shard map says.
- Without faults, every message is handled once and in order, and every ask gets a reply.
"""

import asyncio
import functools
from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Any

from gossip.membership import MembershipView, NodeId
from node.errors import TenureError
from node.placement.entities.handle import Entities
from node.settings.model import Settings
from node.system.actor_system import ActorSystem
from node.testkit.campaigns import operations, probes
from node.testkit.campaigns.outcome import Run
from node.testkit.campaigns.partition import PartitionWorld
from node.testkit.campaigns.sharded_scenarios import SCENARIOS
from node.testkit.campaigns.workloads import COORDINATOR, IDS, TYPE, Book, Buy, Buyer, Cart
from node.testkit.checkers import Step, overlaps, view_differences
from node.testkit.sim_node import SimNode
from sharding.events import ShardsMoved, TermBegan
from sharding.settings import shard_of

LOOK_S = 0.25
SETTLED_WITHIN_S = 45.0  # the shard map is resent every 30 s
ANSWERED_WITHIN_S = 20.0
ASK_S = 4.0
RETURNS_MAX = 3

GRACEFUL = ("rolling restart", "shuffle", "coordinator moves", "retire")
"""The scenarios without faults."""

KINDS = (
    *GRACEFUL,
    "clean", "lone host", "staggered", "one-way", "deaf host", "mute host", "link", "double",
    "heal near", "joins", "leaves", "pause", "pause and split", "order", "crash", "crashes",
    "lossy", "coordinator pause", "pauses", "move and crash", "move and cut", "rebalance and crash",
    "lossy shuffle", "lossy retire",
)  # fmt: skip

COVERED = (
    "moved by leave", "moved by rebalance", "moved by crash", "coordinator takeover",
    "coordinator move", "term refused", "suspension", "coordinator suspended", "passivation",
    "heal near a decision", "restart", "one-way", "pause", "leave", "join", "one host",
    "members replaced", "new address", "healthy majority", operations.DEPLOY, operations.KILLED,
)  # fmt: skip
COVERED_AT_NONE = ("claimed twice", "overlap")
NOT_AT_NONE = (
    "suspension", "coordinator suspended", "heal near a decision", "restart", "healthy majority",
)  # fmt: skip
_COUNTED = {
    "sharding: earlier terms refused": "term refused",
    "sharding: claimed twice": "claimed twice",
    "sharding: suspended": "coordinator suspended",
}


class ShardedWorld(PartitionWorld):
    """One seeded run, with the arguments of `PartitionWorld`. `downing="none"` is level none."""

    kinds: tuple[str, ...] = KINDS
    scenarios = SCENARIOS

    def __init__(
        self, seed: int, settings: Settings, nodes: int | None = None, *, leased: bool = False
    ) -> None:
        super().__init__(seed, settings, nodes, leased=leased)
        dice = self.dice
        self.shard_count = dice.choice([8, 11, 16])
        self.idle_s = dice.choice([None, 0.5, 2.0])
        self.allocation = dice.choice(["least-shard", "rendezvous"])
        self.tick_s = dice.choice([0.0, 0.1, 0.1]) if self.idle_s else 0.1
        self.every_s = dice.choice([0.02, 0.1])
        self.book = Book(self.log, self.told.covered)
        self.book.graceful = self.is_graceful
        self._homes: dict[int, tuple[NodeId, SimNode, int]] = {}
        self._coordinator: tuple[str, int] | None = None
        self._leavers: set[tuple[str, int]] = set()
        self._sampled_at = -1.0
        self._was_recovered = False
        self._seen_at = self._acting_at = -1.0
        self._where: list[str] = []

    @property
    def is_graceful(self) -> bool:
        """Whether the run has no faults, including store faults."""
        return self.told.kind in GRACEFUL and self._faulty_store is None

    @property
    def is_workload_over(self) -> bool:
        """Whether the buyers have stopped."""
        return self.book.closed

    @property
    def is_at_none(self) -> bool:
        """Whether downing is off."""
        return self._strategy is None

    # setup

    def _set_up(self, system: ActorSystem) -> None:
        node = self.here()
        entities = self.start_entities(system)
        system.events.subscribe(ShardsMoved, self._on_moved)
        system.events.subscribe(TermBegan, lambda term: self._on_term(node, term))
        for asks in (False, True):
            name = f"{node.name}{node.starts}-{'asks' if asks else 'tells'}-{self.seed}"
            system.spawn(Buyer, entities, self.book, name, self.every_s, asks, name=name)

    def start_entities(self, system: ActorSystem) -> Entities[Any]:
        """Start hosting the sharded type."""
        return system.cluster.sharding.start(
            type_name=TYPE,
            shard_count=self.shard_count,
            allocation=self.allocation,
            idle_s=self.idle_s,
            role=self._operations.role,
            lease=self._lease(system, COORDINATOR),
            **self._entity_options(),
        )

    def _entity_options(self) -> dict[str, Any]:
        return {"actor": Cart, "args": (self.book, self.tick_s)}

    # coverage

    def _on_moved(self, moved: ShardsMoved) -> None:
        """Record why shards moved."""
        (to,) = [node for node in self.nodes if node.address == moved.node.address]
        for shard in moved.shards:
            before = self._homes.get(shard)
            self._homes[shard] = (moved.node, to, to.starts)
            if before is None or before[0] == moved.node:
                continue
            _, node, starts = before
            if (node.name, starts) in self._leavers:
                how = "leave"
            elif node.running and node.starts == starts:
                how = "rebalance"
            else:
                how = "crash"
            self.told.covered.add(f"moved by {how}")

    def _on_term(self, node: SimNode, term: TermBegan) -> None:
        here = (node.name, node.starts)
        if self._coordinator not in (None, here):
            self.told.covered.add("coordinator takeover")
            if self._first_fault_at:
                self.told.takeovers_s.append(self.now - self._first_fault_at)
        self._coordinator = here

    def _watch_gates(self) -> None:
        """Sample the gates and counters; checking at every step would be slow."""
        if self.now < self._sampled_at + LOOK_S:
            return
        self._sampled_at = self.now
        for node in self.nodes:
            if not node.running or node.paused or not node.opened:
                continue
            if not node.system.runtime.gate.is_open_now:
                self.told.covered.add("suspension")
            counters = node.system.counters()
            for name, what in _COUNTED.items():
                if counters.get(name):
                    self.told.covered.add(what)

    # checks

    def _may_restart_first(self) -> bool:
        return not self.is_graceful and super()._may_restart_first()

    def acting(self) -> list[str]:
        """Return the nodes that run entities, once the shard map has settled."""
        if self.now >= self._acting_at + LOOK_S:
            self._acting_at = self.now
            self._where = [] if self._unsettled() else sorted({i.node for i in self.log.running()})
        return self._where

    def _probes_of(self, node: SimNode) -> Mapping[str, probes.Probe]:
        async def buy(entity: str) -> object:
            buyer = f"{node.name}{node.starts}-probe"
            ref = node.system.cluster.sharding.get(TYPE)[entity]
            return await ref.ask(Buy(buyer, self.book.next(buyer, entity)), probes.ASK_S)

        return {entity: functools.partial(buy, entity) for entity in IDS}

    def _is_recovered(self) -> bool:
        if self.now >= self._seen_at + LOOK_S:
            self._seen_at = self.now
            views = self.views()
            is_due = any(node.is_due for node in self.nodes)
            self._was_recovered = not is_due and bool(views) and not view_differences(views)
        return self._was_recovered

    def _expected_instances(self, view: MembershipView) -> int:
        return len(self.acting())  # any number of entities may run

    def _check_recovery(self) -> None:
        """Check that views converge, every entity replies and the shard map settles."""
        run = self.told
        for turn in range(1, RETURNS_MAX + 1):
            count, before = len(run.violations), self._processes()
            self._check_recovery_once()
            if self._processes() == before or turn == RETURNS_MAX:
                break
            # A decision from before the heal downed a member; check again after its restart.
            run.is_empty = False
            del run.violations[count:]
        if self.is_graceful:
            self._check_messages()

    def _processes(self) -> list[tuple[int, bool]]:
        return [(node.starts, node.running) for node in self.nodes]

    def _check_recovery_once(self) -> None:
        run = self.told
        is_well = self._wait_for(self._is_recovered, self._healed_within_s + self.store_delay_s)
        run.well_s = self.now - self._last_fault_at()
        self._seen_at = -1.0
        if not is_well:
            self._check_unrecovered()
            return
        self._until_settled("after the heal")
        self._ask_everything()
        if self.is_graceful:
            self.book.closed = True
            self.run_for(s=5.0)
        self._until_settled("after asking every entity")

    def _states(self) -> dict[str, dict[str, Any]]:
        """Return each running node's `/shards` entry."""
        shown = {}
        for node in self.running:
            if node.opened:
                shown[node.name] = node.call(node.system.cluster.sharding.state)[0]
        return shown

    def _unsettled(self) -> list[str]:
        """Describe why the shards have not settled on one map."""
        states = self._states()
        if not states:
            return ["no node is running"]
        by_address = {node.address: node.name for node in self.nodes}
        problems = []
        first = next(iter(states.values()))
        for name, state in states.items():
            if state["homes"] != first["homes"]:
                problems.append(f"{name} shows the map {state['homes']}, not {first['homes']}")
            if state["moves"] or state["stopping_here"]:
                problems.append(
                    f"{name}: moves {state['moves']}, stopping {state['stopping_here']}"
                )
            if state["held"]:
                problems.append(f"{name} buffers {state['held']} messages: {state['explain']}")
            at_home = state["homes"].get(self[name].address, [])
            if sorted(at_home) != sorted(state["here"]):
                problems.append(f"{name} has {state['here']}, and the map says {at_home}")
        if len({state["coordinator"] for state in states.values()}) > 1:
            problems.append("the nodes name several coordinators")
        homes = {
            shard: by_address.get(address, address)
            for address, shards in first["homes"].items()
            for shard in shards
        }
        running: dict[str, str] = {}
        for instance in self.log.running():
            home = homes.get(shard_of(instance.subject, self.shard_count))
            if instance.subject in running or home != instance.node:
                problems.append(f"{instance} runs, and the map says {home}")
            running[instance.subject] = instance.node
        return problems

    def _until_settled(self, when: str) -> None:
        at = self.now + SETTLED_WITHIN_S + self.store_delay_s
        problems = self._unsettled()
        while problems and self.now < at:
            self.run_for(s=LOOK_S)
            problems = self._unsettled()
        if problems:
            self.told.violations.append(f"not settled {when}: " + "; ".join(problems[:3]))

    def _ask_everything(self) -> None:
        silent: list[str] = []

        async def ask(node: SimNode, entity: str) -> None:
            ref = node.system.cluster.sharding.get(TYPE)[entity]
            buyer = f"{node.name}{node.starts}-last"
            until = self.now + ANSWERED_WITHIN_S
            while True:
                try:
                    await ref.ask(Buy(buyer, self.book.next(buyer, entity)), ASK_S)
                    return
                except (TimeoutError, TenureError) as error:
                    # A link that broke before the heal may lose one more message.
                    if self.is_graceful or self.now >= until:
                        silent.append(f"{entity} from {node.name}: {type(error).__name__}")
                        return
                    await asyncio.sleep(0.5)

        tasks = [
            node.call(node.loop.create_task, ask(node, entity))
            for node in self.running
            for entity in IDS
        ]
        done = self.timeline.run(
            self.now + ANSWERED_WITHIN_S + 2 * ASK_S, lambda: all(task.done() for task in tasks)
        )
        if silent or not done:
            problems = "; ".join(silent[:4]) or "the asks did not finish"
            self.told.violations.append(f"{len(silent)} final asks got no reply: {problems}")

    def _check_messages(self) -> None:
        """Check that all of a running sender's messages were handled, and a prefix otherwise."""
        run = self.told
        stay = {f"{node.name}{node.starts}" for node in self.running}
        for (buyer, entity), sent in self.book.sent.items():
            taken = self.book.taken[buyer, entity]
            complete = buyer.partition("-")[0] in stay
            if taken != list(range(len(taken))) or (complete and len(taken) != sent):
                odd = next((at for at, number in enumerate(taken) if number != at), len(taken))
                run.violations.append(
                    f"{buyer} sent {sent} messages to {entity}, and {len(taken)} were handled; "
                    f"from number {odd}: {taken[odd : odd + 5]}"
                )
                break
        for buyer, outcomes in self.book.asks.items():
            bad = [outcome for outcome in outcomes if outcome != "answered"]
            if bad and buyer.partition("-")[0] in stay:
                run.violations.append(f"{len(bad)} asks of {buyer} were not answered: {bad[:3]}")
                break

    def _note_takeovers(self) -> None:
        """`_on_term` records takeovers instead."""

    def _check_log(self) -> None:
        run = self.told
        by_subject: dict[str, list[Step]] = defaultdict(list)
        for step in self.log.steps:
            by_subject[step.subject].append(step)
        found = [overlap for steps in by_subject.values() for overlap in overlaps(steps)]
        if found:
            run.covered.add("overlap")
        if found and not self.is_at_none:
            overlap = min(found, key=lambda overlap: overlap.from_s)
            run.violations.append(
                f"two {overlap.subject} overlapped for {overlap.duration_s:.3f} s from "
                f"{overlap.from_s:.3f} s: instances {overlap.instances} on {overlap.nodes}"
            )

    # operations for scenarios

    def start_hosting(self, system: ActorSystem) -> None:
        self.start_entities(system)

    def begin_leave(self, name: str) -> None:
        """Start a graceful leave and record it for coverage."""
        self._leavers.add((name, self[name].starts))
        super().begin_leave(name)

    @property
    def host(self) -> str:
        """The node that runs the coordinator."""
        by_address = {node.address: node.name for node in self.nodes}
        for node in self.running:
            if node.opened and not node.paused:
                address = node.call(node.system.cluster.sharding.state)[0]["coordinator"]
                if address is not None:
                    return by_address[address]
        return self.core[0]


def run_sharded(
    seed: int, settings: Settings, nodes: int | None = None, *, leased: bool = False
) -> Run:
    """Run the sharding simulation for one seed."""
    with ShardedWorld(seed, settings, nodes, leased=leased) as world:
        return world.run_scenario()


def covered(level: str) -> Sequence[str]:
    """Return the situations that a campaign should cover at a protection level."""
    if level != "none":
        return COVERED
    return [*(what for what in COVERED if what not in NOT_AT_NONE), *COVERED_AT_NONE]
