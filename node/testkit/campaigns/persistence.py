"""A seeded simulation of a persistent singleton and persistent entities, with a faulty journal.

It plays the scenarios of `ShardedWorld` and applies `persistence_checker` at every protection
level. After the heal, every stream must accept a write from every node, every reminder must commit,
every transfer, order and queued job must finish, and the reader and the projection must catch up.

Nothing may happen before its commit is durable. So a purse whose effect has just been seen is
sometimes held: its commits wait, while those of all other streams proceed. Most runs end with a
crash of a held purse's host, which loses those commits.

A third of the seeds play the scenario of `persistence_deploys` instead, with its own application.
"""

import contextlib
import dataclasses
import functools
import itertools
import random
import sqlite3
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, get_args

from node.actors.ref import ActorRef
from node.errors import MemberEndedError, TenureError
from node.journal.memory import Faults
from node.journal.store import Name
from node.settings.model import Settings
from node.system.actor_system import ActorSystem
from node.testkit.campaigns import operations
from node.testkit.campaigns import persistence_checker as checker
from node.testkit.campaigns import persistence_deploys as deploys
from node.testkit.campaigns.outcome import Run
from node.testkit.campaigns.persistence_queues import COURIER, check_queues, start_queues
from node.testkit.campaigns.persistence_repeats import SHOP, Counters, check_repeats, start_shops
from node.testkit.campaigns.persistence_streams import stored_streams
from node.testkit.campaigns.persistence_transfer_checker import check_transfers
from node.testkit.campaigns.persistence_transfers import (
    PAUSES_S,
    PURSE,
    Effect,
    Payer,
    start_transfers,
    stored_steps,
)
from node.testkit.campaigns.persistence_witness import STORE, Witness, read_now
from node.testkit.campaigns.persistence_workload import (
    RESUME,
    SINGLETON,
    Caller,
    Follower,
    Ledger,
    Observed,
    Pace,
    Write,
    stored_events,
)
from node.testkit.campaigns.probes import Probe
from node.testkit.campaigns.sharded import ShardedWorld
from node.testkit.campaigns.workloads import IDS, TYPE
from node.testkit.sim_node import SimNode, Where
from sharding.events import ShardsMoved

ENTITIES = IDS[:6]
CALLERS = 2  # per node
PURSES, PURSE_SHARDS, PAYER_PAUSE_S = 5, 4, 1.0
BURST_MAX = 4
SHOPPER_PAUSE_S = 2.0  # at most, for each member
HELD_SHARE, HELD_S = 0.05, (0.3, 0.3, 1.0, 3.0)  # of the effects
ALL_HELD_S = 0.15
HELD_CRASH_SHARE, EFFECT_WITHIN_S = 0.7, 10.0  # of the runs
READ_EVERY_S = 2.0
DEPLOY_EVERY = 3  # seeds
PROGRESS_WITHIN_S = 30.0
RESUMED_WITHIN_S = 15.0  # after a fault of the journal, in which a request may time out
DRAINED_WITHIN_S = 270.0  # a reminder that has lost three members is postponed by 240 s
JOURNAL_FAULTS = (
    "journal outage", "journal full", "journal busy", "journal slow", "lost requests",
    "lost replies",
)  # fmt: skip
_COUNTED = {
    "journal: fenced": "fenced",
    "journal: repeated keys": "repeated key",
    "journal: snapshots": "snapshot",
    "journal: events replayed": "replay",
    "journal: work parked": "parked",
    "jobs: throttled": "throttled job",
    "jobs: steps replayed": "replayed step",
    "outbox: repeats": "outbox repeat",
    "sharding: passivations": "passivation",
}
_ERRORS = {
    "ActorFailedError": "failed handler",
    "RefusedError": "refusal",
    "TimeoutError": "cancelled",
}
COVERED = (
    *JOURNAL_FAULTS, *_COUNTED.values(), "reminder", "failed handler", "refusal", "cancelled",
    "moved by leave", "moved by rebalance", "moved by crash", "one-way", "pause", "leave", "join",
    "reset", "returned", "refund", "outbox repeat", "held stream", "crash while held",
    "queued job", "undone call", "wait", *deploys.COVERED, *operations.KINDS,
)  # fmt: skip


class PersistentWorld(ShardedWorld):
    """One seeded run, with the arguments of `ShardedWorld`. `verdict` is set at its end."""

    operation_seeds: Mapping[int, str] = {
        **ShardedWorld.operation_seeds,
        6: operations.NO_JOURNAL,
        13: operations.NO_JOURNAL,
    }
    guarded_seeds = ()
    held_crash_share = HELD_CRASH_SHARE
    plays_deploys = True  # False in a subclass with another application

    def __init__(
        self, seed: int, settings: Settings, nodes: int | None = None, *, leased: bool = False
    ) -> None:
        super().__init__(seed, settings, nodes, leased=leased)
        self.history = Observed(lambda: self.now)
        self.verdict = checker.Verdict()
        self._journal_dice = dice = random.Random(f"journal {seed}")
        self._pace = Pace(
            dice.choice([0.4, 1.5]),
            dice.choice([2.0, 8.0]),
            failing_share=0.03,
            declined_share=0.3,
            slow_share=0.04,
            cancelled_share=0.05,
        )
        self._latency_s = dice.choice([0.0, 0.002, 0.03])
        self._refs: dict[str, dict[str, ActorRef[Any]]] = {}  # by node and stream
        self._is_drained = False
        self._numbers = itertools.count()
        self._hold_dice = random.Random(f"holds {seed}")
        self._counters: list[Counters] = []
        self._witness = Witness(self.journal, settings.cluster_name, self._on_effect)
        self._holds = Counter[str]()  # by purse
        self._awaited: Effect | None = None  # the next one of these has its purse held for a crash
        self._doomed: str | None = None  # that purse
        self._deploys: deploys.Deploys | None = None
        # The other kinds have changed the settings, or test the store.
        is_deploy = self.plays_deploys and seed % DEPLOY_EVERY == DEPLOY_EVERY - 1
        if is_deploy and self.told.kind in self.kinds:
            own = self._deploys = deploys.Deploys(self)
            self.told.kind = deploys.KIND
            self.scenarios = {deploys.KIND: lambda _: own.play()}
        self._heal_journal(self.core + self.spare)
        self.every(1.0, self._disturb_journal)
        self.every(1.0, self._reset_connections)

    def _play(self) -> None:
        with self._deploys.hiding_new_classes() if self._deploys else contextlib.nullcontext():
            super()._play()

    @property
    def is_graceful(self) -> bool:
        """False, because every run has journal faults."""
        return False

    def _set_up(self, system: ActorSystem) -> None:
        node, lease = self.here(), None
        if self.store is not None:
            lease = system.lease(SINGLETON, store=self.store.door(node.name))
        entities = self.start_entities(system)
        refs = self._refs[node.name] = {f"{TYPE}/{each}": entities[each] for each in ENTITIES}
        refs[f"{SINGLETON}/"] = system.cluster.singleton.start(
            type_name=SINGLETON, actor=Ledger, lease=lease, role=self._operations.role
        )
        system.events.subscribe(ShardsMoved, self._on_moved)
        purses = start_transfers(
            system, self._witness.saw, shard_count=PURSE_SHARDS, idle_s=self.idle_s
        )
        self._witness.start_projection(system)
        payer = f"{node.name}{node.starts}-{self.seed}"
        pace = PAYER_PAUSE_S, PAUSES_S, BURST_MAX
        system.spawn(Payer, payer, purses, PURSES, lambda: self.history.is_closed, *pace)
        is_new = self._deploys is not None and self._deploys.release.is_new
        start_queues(
            system, payer, lambda: self.history.is_closed, is_new=is_new, idle_s=self.idle_s
        )
        pause_s = SHOPPER_PAUSE_S * len(self.core)
        counters = start_shops(
            system, payer, lambda: self.history.is_closed, pause_s=pause_s, idle_s=self.idle_s
        )
        self._counters.append(counters)
        for number in range(CALLERS):
            name = f"{node.name}{node.starts}-{number}-{self.seed}"
            system.spawn(Caller, name, refs, self.history, self._pace)
        for type_name in (TYPE, SINGLETON):
            system.spawn(Follower, system.journal, type_name, self.history, READ_EVERY_S)
        if self._deploys is not None:
            self._deploys.set_up(system)

    def _on_moved(self, moved: ShardsMoved) -> None:
        if moved.type_name == TYPE:
            super()._on_moved(moved)

    def _entity_options(self) -> dict[str, Any]:
        return {"actor": Ledger, "supervision": RESUME}

    def _reset_connections(self) -> None:
        """Sometimes reset the data links, so that asks queue up for a member that is gone."""
        if self._first_fault_at and not self.healed and self._journal_dice.random() < 0.2:
            self.told.covered.add("reset")
            for node in self.running:
                if node.transport is not None:
                    node.transport.interrupt(node.transport.reset_data_links)

    def crash(self, where: Where | Iterable[Where], *, silent: bool = False) -> None:
        """Crash nodes. The others write to every stream before they can know of it."""
        super().crash(where, silent=silent)
        for node in self.running:
            if node.transport is not None and not self.history.is_closed:
                node.transport.interrupt(node.transport.reset_data_links)
                node.transport.interrupt(self._write_everywhere, node.name)

    def _write_everywhere(self, name: str) -> None:
        for stream, ref in self._refs.get(name, {}).items():
            write = Write(f"{name}-crash-{next(self._numbers)}", None)
            self[name].loop.create_task(self.history.ask(stream, ref, write, PROGRESS_WITHIN_S))

    # journal faults

    def _disturb_journal(self) -> None:
        """Sample the counters, and sometimes start a fault on one node or on all."""
        self._sample_counters()
        dice = self._journal_dice
        if any(self.journal_faults(name).unavailable for name in self.liveness.healthy):
            self.liveness.excuse(RESUMED_WITHIN_S)  # also in a partition that includes the journal
        is_calm = self.healed or self.liveness.awaits_replies or self.told.kind in operations.KINDS
        if is_calm or not self._first_fault_at or dice.random() > 0.25:
            return
        fault = dice.choice(JOURNAL_FAULTS)
        self.told.covered.add(fault)
        names = self.core + self.spare if dice.random() < 0.4 else [dice.choice(self.core)]
        for name in names:
            self._inject(fault, self.journal_faults(name))
        for_s = dice.choice([0.2, 1.0, 3.0, 12.0])
        self.liveness.excuse(for_s + RESUMED_WITHIN_S)
        self.after(for_s, self._heal_journal, names)

    def _inject(self, fault: str, faults: Faults) -> None:
        dice = self._journal_dice
        match fault:
            case "journal outage":
                faults.unavailable = True
            case "journal full":
                faults.full = True
            case "journal busy":
                cluster = self.settings.cluster_name
                names = [Name(cluster, TYPE, each.encode()) for each in ENTITIES]
                faults.busy = set(dice.sample([*names, Name(cluster, SINGLETON, b"")], 3))
            case "journal slow":
                faults.delay_s, faults.reply_delay_s = dice.choices([0.0, 0.3, 2.0], k=2)
            case "lost requests":
                faults.lost_requests = dice.randint(1, 5)
                faults.only = dice.choice([None, "append", "claim"])
            case _:
                faults.lost_replies = dice.randint(1, 5)
                faults.only = dice.choice([None, "append", "claim"])

    def _heal_journal(self, names: Sequence[str]) -> None:
        for name in names:
            healthy = Faults(delay_s=self._latency_s, reply_delay_s=self._latency_s)
            for each in dataclasses.fields(Faults):
                setattr(self.journal_faults(name), each.name, getattr(healthy, each.name))

    # held streams

    def _on_effect(self, effect: Effect, purse: str) -> None:
        dice = self._hold_dice
        if effect == self._awaited:
            self._awaited = None
            self._doomed = purse
            self._hold(purse)
        elif self._first_fault_at and not self.healed and dice.random() < HELD_SHARE:
            # The others wait briefly too, so that this one has work in flight when they go on.
            for each in map(str, range(PURSES)):
                held_s = dice.choice(HELD_S) if each == purse else ALL_HELD_S
                self._hold(each)
                self.after(held_s, self._release, each)

    def _hold(self, purse: str) -> None:
        self.told.covered.add("held stream")
        self._holds[purse] += 1
        for node in self.nodes:
            self.journal_faults(node).busy.add(self._witness.stream_of(purse))

    def _release(self, purse: str) -> None:
        self._holds[purse] -= 1
        for node in () if self._holds[purse] else self.nodes:
            self.journal_faults(node).busy.discard(self._witness.stream_of(purse))

    def _crash_while_held(self) -> None:
        """Hold a purse right after one of its effects, and then crash its host."""
        dice = self._hold_dice
        # A refusal has the longest chain of commits that depend on each other.
        self._awaited = "refused post" if dice.random() < 0.6 else dice.choice(get_args(Effect))
        self.timeline.run(self.now + EFFECT_WITHIN_S, lambda: self._awaited is None)
        self._awaited = None
        if self._doomed is None:
            return
        self.run_for(s=dice.uniform(0.2, 1.5))
        path = f"/sharding/{PURSE}/{self._doomed}"
        for node in self.running:
            if node.opened and node.system.runtime.cell_at(path, 0) is not None:
                self.told.covered.add("crash while held")
                self.survivors.clear()  # the scenario's promise does not cover this crash
                self.restart(node)
        self._release(self._doomed)
        self.run_for(s=1.0)
        super()._check_recovery()

    def _watch_gates(self) -> None:
        """`_sample_counters` records the coverage instead."""

    def _sample_counters(self) -> None:
        for node in self.running:
            if node.opened:
                counters = node.system.counters()
                self.told.covered.update(_COUNTED[name] for name in _COUNTED if counters.get(name))

    # checks

    def acting(self) -> list[str]:
        """Return the running nodes once a call has had a reply."""
        has_reply = any(call.reply for call in reversed(self.history.calls))
        return [node.name for node in self.running] if has_reply else []

    @property
    def is_workload_over(self) -> bool:
        """Whether the callers have stopped."""
        return self.history.is_closed

    def _probes_of(self, node: SimNode) -> Mapping[str, Probe]:
        refs = self._refs[node.name].items()
        return {stream: functools.partial(self._probe, stream, ref) for stream, ref in refs}

    async def _probe(self, stream: str, ref: ActorRef[Any]) -> object:
        return await self.history.probe(stream, ref)

    def _check_recovery(self) -> None:
        self._heal_journal(self.core + self.spare)
        if self.is_at_none:
            self.every(2.0, self._down_vanished)
        super()._check_recovery()
        is_well = not (self.told.is_empty or self.told.violations)
        if is_well and self._hold_dice.random() < self.held_crash_share and self._may_crash():
            self._crash_while_held()
        self.history.is_closed = True
        if not self.told.is_empty:
            if self._deploys is not None:
                self._deploys.close()
            self._drain()

    def _may_crash(self) -> bool:
        """A restart would cure a member that routes by an old shard count, and so hide that."""
        own = self._deploys
        if own is None or "new shard count" not in self.told.covered:
            return True
        return own.drains_within(DRAINED_WITHIN_S + self.store_delay_s)

    def _down_vanished(self) -> None:
        """Act as the operator: without downing, nothing else removes a member that crashed and
        did not come back at its address."""
        addresses = {node.address for node in self.nodes if node.running or node.is_due}
        for name, view in self.views().items():
            for member in () if view is None else view.members:
                if member.id.address not in addresses:
                    self.try_call(name, functools.partial(_down, member.id.address))

    def _ask_everything(self) -> None:
        """Demand a keyed write to every stream from every node. Its ask retries by itself."""
        within_s, tasks = PROGRESS_WITHIN_S + self.store_delay_s, []
        for node in self.running:
            for stream, ref in self._refs.get(node.name, {}).items():
                command = f"{node.name}-last-{self.now}"
                ask = self.history.ask(stream, ref, Write(command, command), within_s)
                tasks.append(node.call(node.loop.create_task, ask))
        self.timeline.run(self.now + within_s + 1.0, lambda: all(task.done() for task in tasks))
        calls = [task.result() for task in tasks if task.done() and not task.cancelled()]
        failed = [call for call in calls if call.reply is None]
        if missing := len(tasks) - len(calls) + len(failed):
            self.told.violations.append(f"{missing} final writes got no reply: {failed[:2]}")

    def _drain(self) -> None:
        """Wait until the last calls have ended, and stored work and the reader have caught up."""
        self._is_drained = True
        until, before = self.now + DRAINED_WITHIN_S + self.store_delay_s, -1
        while self.now < until:
            stored = read_now(stored_events(self.journal))
            is_read = before == len(stored) <= len(self.history.seen)
            is_done = is_read and not checker.pending_reminders(stored)
            if is_done and (self._deploys is None or self._deploys.is_drained()):
                steps = read_now(stored_steps(self.journal))
                others = (read_now(stored_streams(self.journal, each)) for each in (COURIER, SHOP))
                pending = steps.pending or any(each.pending for each in others)
                if not pending and len(self._projected()) >= len(steps.steps):
                    return
            before = len(stored)
            self.run_for(s=READ_EVERY_S)

    def _projected(self) -> list[Any]:
        try:
            return self.database(STORE).execute("SELECT * FROM steps").fetchall()
        except sqlite3.OperationalError:  # the projection has not begun
            return []

    def _check_log(self) -> None:
        run, history = self.told, self.history
        try:
            stored = read_now(stored_events(self.journal))
            steps = read_now(stored_steps(self.journal))
            parcels = read_now(stored_streams(self.journal, COURIER))
            orders = read_now(stored_streams(self.journal, SHOP))
        except TenureError as error:
            run.violations.append(f"the journal cannot be read: {error}")
            return
        self.verdict = checker.check(
            history.calls, stored, [history.seen], is_drained=self._is_drained
        )
        check_transfers(self.verdict, steps, is_drained=self._is_drained)
        check_queues(self.verdict, parcels, is_drained=self._is_drained)
        check_repeats(self.verdict, orders, is_drained=self._is_drained, counters=self._counters)
        self._witness.check(self.verdict, steps, self._projected(), is_drained=self._is_drained)
        if self._deploys is not None:
            self._deploys.check(self.verdict, is_drained=self._is_drained)
        run.violations += self.verdict.describe()
        run.covered.update(self.verdict.compensated)
        if self.verdict.reminders:
            run.covered.add("reminder")
        if self.verdict.queued:
            run.covered.add("queued job")
        run.covered.update(_ERRORS[name] for name in self.verdict.errors if name in _ERRORS)


async def _down(address: str, system: ActorSystem) -> None:
    with contextlib.suppress(TimeoutError, LookupError, MemberEndedError):
        await system.cluster.down(address, timeout_s=2.0)


def run_persistent(
    seed: int, settings: Settings, nodes: int | None = None, *, leased: bool = False
) -> Run:
    """Run the persistence simulation for one seed."""
    with PersistentWorld(seed, settings, nodes, leased=leased) as world:
        return world.run_scenario()
