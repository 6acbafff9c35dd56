"""The stand-in mode of the persistence and feed simulations: short runs full of false alarms.

It has the workloads and checkers of those simulations, with classes that have opted in. Most faults
are too short to make a member unreachable, and some runs also lose one, let it leave or play one of
the `operations`. After a loss, the other members must get replies before any successor can start.

Tells are checked too. None may be stored twice. Unless a member was lost, each that has reached its
handler must be stored, and one sender's in the order in which they first reached it. That may
differ from the order of sending, if a shard moves while a link is cut.
"""

import asyncio
import dataclasses
import functools
import itertools
import random
from collections.abc import Callable, Coroutine
from typing import Any

from gossip.events import ReachabilityChanged
from node.actors.actor import Actor, on
from node.actors.ref import ActorRef
from node.errors import TenureError
from node.jobs import api as runs
from node.journal.store import Name
from node.serialization.messages import message
from node.settings.model import LEASED_LEVEL, Settings
from node.system.actor_system import ActorSystem
from node.testkit.campaigns import (
    feeds_checker,
    feeds_workload,
    operations,
    persistence_checker,
    probes,
)
from node.testkit.campaigns import persistence_transfers as transfers
from node.testkit.campaigns import persistence_workload as workload
from node.testkit.campaigns.feeds import committed_items
from node.testkit.campaigns.outcome import Run
from node.testkit.campaigns.partition import ERROR_CHARS_MAX, RESTARTED, RUNS_AGAIN_WITHIN_S
from node.testkit.campaigns.persistence_repeats import (
    SHOP,
    Counters,
    Shop,
    check_repeats,
    start_shops,
)
from node.testkit.campaigns.persistence_streams import stored_streams
from node.testkit.campaigns.persistence_transfer_checker import check_transfers
from node.testkit.campaigns.persistence_witness import read_now
from node.testkit.campaigns.signals import Signals
from node.testkit.campaigns.urls import STORE_URL
from node.testkit.campaigns.workloads import IDS, TYPE
from node.testkit.checkers import StepLog
from node.testkit.sim_node import SimNode, Where
from node.testkit.timeline import WorldError
from node.testkit.world import World

SHARDS, PURSES = 3, 3
FAULTS_PER_RUN = 3
FAULT_S = (0.6, 1.8)
DRAINED_WITHIN_S, DRAINED_AFTER_LOSS_S = 20.0, 60.0
STOOD_IN_WITHIN_S = 3.0
AUDIT_STEPS, AUDIT_STEP_S = 10, 0.2  # an audit outlasts a fault
FAULTS = ("pause", "pause", "isolation", "isolation", "inbound cut", "outbound cut", "split")
KINDS = (*["false alarms"] * 6, "lost machine", "leave", *operations.KINDS)
_COUNTED = {
    "stand-ins: started": "stand-in",
    "stand-ins: promoted": "promotion",
    "stand-ins: false alarms": "false alarm",
    "stand-ins: messages repeated": "repeated message",
    "journal: fenced": "fenced",
}
COVERED = (*dict.fromkeys(FAULTS), *KINDS[6:], "journal cut", *_COUNTED.values())

Refs = dict[str, ActorRef[Any]]  # by stream


@message("tenure.testkit.ledger.note")
class Note:
    """A tell that persists `command`."""

    command: str


class _Ledger(workload.Ledger):
    stand_in = True

    def __init__(self, *args: Any) -> None:
        super().__init__()
        self._handled: dict[str, int] = args[-1]

    @on(Note)
    def note(self, note: Note) -> None:
        self._handled.setdefault(note.command, len(self._handled))
        self.persist(workload.Recorded(note.command, ""))


class _Purse(transfers.Purse):
    """Its sagas have opted in. Its audits have not, and record their steps."""

    stand_in = True

    def __init__(self, entity_id: str, peers: Callable[[], Any], log: StepLog) -> None:
        super().__init__(entity_id, peers, None)
        self._log = log

    @runs.job(transfers.Move, attempts=None, drain_s=1.0, stand_in=True)
    async def move(self, move: transfers.Move, run: runs.Run) -> None:
        await super().move(move, run)

    @runs.job(transfers.Audit, attempts=None, drain_s=0.0)
    async def audit(self, audit: transfers.Audit, run: runs.Run) -> None:
        attempt = self._log.begin(audit.transfer)
        for _ in range(AUDIT_STEPS):
            attempt.step("audit")
            await asyncio.sleep(AUDIT_STEP_S)
        await super().audit(audit, run)


class _Shop(Shop):
    stand_in = True


class _Emitter(feeds_workload.Emitter):
    stand_in = True


class _Task(Actor):
    """Runs a coroutine that ends with its member."""

    def __init__(self, work: Callable[..., Coroutine[Any, Any, None]], *args: Any) -> None:
        self.context.create_task(work(*args))


class StandInWorld(World):
    """One seeded run; call `run_scenario`. A subclass has the workload and its checks."""

    def __init__(
        self, seed: int, settings: Settings, nodes: int | None = None, *, leased: bool = False
    ) -> None:
        dice = self._dice = random.Random(f"stand-ins {seed}")
        count = nodes or dice.choice([*[3] * 9, 4, 4, 5])
        self._tolerates_restarts = operations.tolerates_restarts(settings)
        kinds = [each for each in KINDS if self._tolerates_restarts or each not in operations.KINDS]
        self.told = Run(seed, dice.choice(kinds), count)
        self.has_lost_member = False
        self._counters: list[Counters] = []
        self._idle_s = dice.choice([None, None, 1.0])
        if leased:
            store = settings.lease or STORE_URL
            settings = dataclasses.replace(settings, protection=LEASED_LEVEL, lease=store)
        super().__init__(seed, nodes=count, settings=settings, setup=self._set_up)
        self._store = self.journal
        self._signals = Signals(self, is_exclusive=False)
        self._numbers = itertools.count()
        self._refs: dict[str, Refs] = {}  # by node
        self._probes = probes.Probes(self, self._probes_of)
        self._operations = operations.Operations(self, self._expect_replies)

    def settings_of(self, where: Where) -> Settings:
        """Return a node's settings, which a deploy may have changed."""
        return self._operations.vary(super().settings_of(where), self[where].name)

    def _set_up(self, system: ActorSystem) -> None:
        def changed(_event: ReachabilityChanged) -> None:
            self.has_lost_member = True

        self._signals.follow(system)
        system.events.subscribe(ReachabilityChanged, changed)
        self.participate(system, f"{self.here().name}{self.here().starts}-{self.seed}")

    def host(self, system: ActorSystem, actor: type[Actor], *args: object) -> Refs:
        """Start a class as a singleton and as a sharded type."""
        options: dict[str, Any] = {"actor": actor, "args": args, "supervision": workload.RESUME}
        options["role"] = self._operations.role
        entities = system.cluster.sharding.start(
            type_name=TYPE, shard_count=SHARDS, idle_s=self._idle_s, **options
        )
        singleton = system.cluster.singleton.start(type_name=workload.SINGLETON, **options)
        refs: Refs = {f"{TYPE}/{each}": entities[each] for each in IDS[:2]}
        refs[f"{workload.SINGLETON}/"] = singleton
        self._refs[self.here().name] = refs
        return refs

    def _probes_of(self, node: SimNode) -> dict[str, probes.Probe]:
        refs = self._refs[node.name].items()
        return {stream: functools.partial(self.write, stream, ref) for stream, ref in refs}

    def _expect_replies(self, names: list[str], kind: str) -> None:
        within_s = STOOD_IN_WITHIN_S
        if kind in (operations.DEPLOY, operations.NO_JOURNAL):  # no member is silent
            within_s = RUNS_AGAIN_WITHIN_S + self.settings.lease_ttl_s
        self.told.violations += self._probes.expect(names, within_s, f"({kind})")

    async def write(self, stream: str, ref: ActorRef[Any]) -> object:
        """Make a call that commits, as a `Probe`."""
        raise NotImplementedError

    def participate(self, system: ActorSystem, name: str) -> None:
        """Start the types and the callers of one process, whose `name` is unique."""
        raise NotImplementedError

    def provoke(self, victim: SimNode, other: SimNode) -> None:
        """Send the messages that a fault of `victim`, which is about to begin, could harm."""

    def end_workload(self) -> None:
        """Make the callers stop."""
        raise NotImplementedError

    def violations(self, *, is_drained: bool) -> list[str]:
        """Judge the run so far. With `is_drained`, unfinished work counts too."""
        raise NotImplementedError

    def run_scenario(self) -> Run:
        """Play the run and return its outcome. Violations are reported, not raised."""
        try:
            self._play()
            self.told.violations += self._drain()
        except (WorldError, TenureError) as error:
            self.told.violations.append(f"{type(error).__name__}: {str(error)[:ERROR_CHARS_MAX]}")
        self.told.violations += self._signals.violations
        for node in self.running:
            counters = node.system.runtime.counters if node.opened else {}
            self.told.covered.update(_COUNTED[name] for name in _COUNTED if counters.get(name))
        return self.told

    def _play(self) -> None:
        dice = self._dice
        self.shape(delay_s=dice.choice([(0.0002, 0.001), (0.0005, 0.01)]))
        latency_s = dice.choice([0.0, 0.002, 0.03])
        for node in self.nodes:
            faults = self.journal_faults(node)
            faults.delay_s = faults.reply_delay_s = latency_s
        self.until_all_up().run_for(s=dice.uniform(0.5, 1.0))
        self.every(1.0, self._restart_downed)
        if self.told.kind in operations.KINDS:
            self._operate()
        else:
            self._raise_false_alarms()
        self.end_workload()

    def _operate(self) -> None:
        self.told.covered.add(self.told.kind)
        self.has_lost_member = True
        self._expect_replies([node.name for node in self.running], "start")  # allocates the shards
        self._operations.play(self.told.kind, self.lease_store if self.settings.lease else None)

    def _raise_false_alarms(self) -> None:
        dice = self._dice
        for number in range(FAULTS_PER_RUN):
            self._disturb(dice.choice(FAULTS), dice.uniform(*FAULT_S))
            if number == FAULTS_PER_RUN - 1 and self.told.kind != KINDS[0]:
                self._lose_member()
            elif number < FAULTS_PER_RUN - 1 or dice.random() < 0.5:  # or the host stays idle
                self.run_for(s=dice.uniform(0.2, 1.0))

    def _disturb(self, fault: str, for_s: float) -> None:
        dice, nodes = self._dice, self.running
        victim = dice.choice([nodes[0], nodes[0], *nodes])  # the first one hosts the singleton
        others = [node for node in nodes if node is not victim]
        self.told.covered.add(fault)
        self.provoke(victim, dice.choice(others))
        match fault:
            case "pause":
                self.pause(victim, s=for_s)
            case "isolation":
                self.cut(victim)
            case "inbound cut":
                self.cut(others, to=victim)
            case "outbound cut":
                self.cut(victim, to=others)
            case _:  # the callers may disagree on the stand-in
                self.cut(victim)
                self.cut(others[:1], to=others[-1:])
        faults = self.journal_faults(victim)
        if dice.random() < 0.4:  # its commits in flight get no outcome
            self.told.covered.add("journal cut")
            faults.lost_replies, faults.only = dice.choice([(0, None), (100, "append")])
            faults.unavailable = not faults.lost_replies
        self.run_for(s=for_s + 0.001)
        faults.lost_replies = 0
        faults.unavailable = False
        self.heal_all()

    def _lose_member(self) -> None:
        """It may be a host that has just been fenced, or have stand-ins that owe their notices."""
        node = self._dice.choice(self.running)
        self.told.covered.add(self.told.kind)
        is_only_loss = not self.has_lost_member
        self.has_lost_member = True
        if self.told.kind == "leave":
            self.leave(node)
        else:
            self.crash(node, silent=True)
            if is_only_loss and self._tolerates_restarts:
                self._expect_replies([each.name for each in self.running], self.told.kind)
            self.run_for(s=1.0)
        self.restart(node, after_s=1.0)

    def _restart_downed(self) -> None:
        for node in self.nodes:
            if (
                node.ended
                and node.ended.exit_code in RESTARTED
                and not (node.running or node.is_due)
            ):
                self.restart(node)

    def _drain(self) -> list[str]:
        """It sends no message, which would make a fenced host recover."""
        began_at, step_s = self.now, 1.5
        while True:
            self.run_for(s=step_s)
            step_s *= 1.2
            found = self.violations(is_drained=True)
            until = began_at + (DRAINED_AFTER_LOSS_S if self.has_lost_member else DRAINED_WITHIN_S)
            if not found or self.now >= until:
                return found
            if final := self.violations(is_drained=False):
                return final


class PersistentStandInWorld(StandInWorld):
    """Asks, tells and reminders of ledgers, the work of purses, and the orders of shops."""

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.history = workload.Observed(lambda: self.now)
        self._handled: dict[str, int] = {}  # the tells, numbered at their first run
        self._purses: dict[str, Any] = {}  # by node
        self._audits = StepLog(self)

    def participate(self, system: ActorSystem, name: str) -> None:
        """Start a caller, a sender of tells, a payer and a shopper."""
        refs, cluster = self.host(system, _Ledger, self._handled), system.cluster
        tally = cluster.singleton.start(type_name=transfers.TALLY, actor=transfers.Tally)
        purses: Any = cluster.sharding.start(
            type_name=transfers.PURSE,
            actor=_Purse,
            args=(lambda: (purses, tally), self._audits),
            shard_count=SHARDS,
            idle_s=self._idle_s,
        )
        self._purses[self.here().name] = purses
        pace = workload.Pace(
            0.4, 3.0, 0.03, 0.2, keyed_share=0.85, query_share=0.8, remind_max_s=3.0
        )
        system.spawn(workload.Caller, name, refs, self.history, pace)
        system.spawn(_Task, self._tell, name, refs)

        def is_closed() -> bool:
            return self.history.is_closed

        system.spawn(transfers.Payer, name, purses, PURSES, is_closed, 2.0, (0.0, 0.3), 2)
        shops = start_shops(system, name, is_closed, pause_s=3.0, idle_s=self._idle_s, actor=_Shop)
        self._counters.append(shops)

    async def write(self, stream: str, ref: ActorRef[Any]) -> object:
        """Write to a ledger."""
        return await self.history.probe(stream, ref)

    def provoke(self, victim: SimNode, other: SimNode) -> None:
        """Give each ledger a tell in flight, each purse a post, one an audit, and all stand-ins."""
        for ref in self._refs[victim.name].values():
            victim.call(ref.tell, Note(f"{victim.name}#{next(self._numbers)}"))
        audit = transfers.Audit(f"audit-{next(self._numbers)}", 0.0)
        victim.call(self._purses[victim.name][str(self._dice.randrange(PURSES))].tell, audit)
        other.call(other.loop.create_task, self._write_everywhere(other.name))

    async def _write_everywhere(self, name: str) -> None:
        refs, purses = self._refs[name], self._purses[name]
        await asyncio.sleep(0.05)
        key = f"fault-{next(self._numbers)}"
        asks = [self.history.ask(*each, workload.Write(key, key), 3.0) for each in refs.items()]
        for number in range(PURSES):
            pay = transfers.Pay(f"{key}-{number}", str((number + 1) % PURSES), 1)
            asks.append(purses[str(number)].ask(pay))
        await asyncio.gather(*asks, return_exceptions=True)

    async def _tell(self, name: str, refs: Refs) -> None:
        dice = random.Random(f"tells {name}")
        for number in itertools.count():
            await asyncio.sleep(dice.choice([0.0, 0.2, 0.8]))
            if self.history.is_closed:
                return
            dice.choice(list(refs.values())).tell(Note(f"{name}#{number}"))

    def end_workload(self) -> None:
        """Close the history."""
        self.history.is_closed = True

    def violations(self, *, is_drained: bool) -> list[str]:
        """Apply the checkers of ledgers, transfers, orders and tells."""
        stored = read_now(workload.stored_events(self._store))
        verdict = persistence_checker.check(self.history.calls, stored, is_drained=is_drained)
        steps = read_now(transfers.stored_steps(self._store))
        check_transfers(verdict, steps, is_drained=is_drained)
        orders = read_now(stored_streams(self._store, SHOP))
        check_repeats(verdict, orders, is_drained=is_drained, counters=self._counters)
        found = verdict.describe()
        if is_drained and steps.pending:
            found.append(f"{steps.pending} rows of work are unfinished")
        if self.settings.strategy() or not self.has_lost_member:
            audits = sorted({each.subject for each in self._audits.instances})
            found += [f"two attempts of {a} overlapped" for a in audits if self._audits.overlaps(a)]
        if self.has_lost_member:
            return found
        last: dict[tuple[str, str], int] = {}
        for event in (each for each in stored if each.command in self._handled):
            sender, number = event.command.partition("#")[0], self._handled[event.command]
            if number < last.get((event.stream, sender), 0):
                found.append(f"a tell was overtaken: {event}")
            last[event.stream, sender] = number
        if is_drained and (lost := self._handled.keys() - {each.command for each in stored}):
            found.append(f"{len(lost)} tells were handled and lost, such as {min(lost)}")
        return found


class FeedStandInWorld(StandInWorld):
    """Writers and named subscribers of durable feeds."""

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.record = feeds_workload.Record(self._stored_count, slow_s=(1.0,))
        self._subscribers: dict[str, list[str]] = {}  # of each node's latest process

    def participate(self, system: ActorSystem, name: str) -> None:
        """Start a writer and two subscribers."""
        refs, dice = self.host(system, _Emitter), random.Random(name)
        system.spawn(_Task, feeds_workload.write, name, [*refs.values()], self.record, dice, 0.2)
        names = self._subscribers[self.here().name] = [f"{name}-0", f"{name}-1"]
        for each, feed in zip(names, dice.sample(list(refs), 2), strict=True):
            system.spawn(_Task, feeds_workload.listen, each, feed, refs[feed], self.record, dice)

    async def write(self, stream: str, ref: ActorRef[Any]) -> object:
        """Emit an item."""
        return await ref.ask(feeds_workload.Emit(f"probe-{next(self._numbers)}"), probes.ASK_S)

    def _name(self, feed: str) -> Name:
        type_name, _, entity_id = feed.partition("/")
        return Name(self.settings.cluster_name, type_name, entity_id.encode())

    def _stored_count(self, feed: str) -> int:
        head = read_now(self._store.head(self._name(feed)))
        return 0 if head is None else head.seq

    def end_workload(self) -> None:
        """Stop the writers."""
        self.record.is_closed = True

    def violations(self, *, is_drained: bool) -> list[str]:
        """Apply the checkers of items and of presence."""
        sessions = self.record.sessions
        live = {name for node in self.running for name in self._subscribers[node.name]}
        for session in sessions:
            session.is_open &= session.subscriber in live
        feeds = sorted({each.feed for each in sessions})
        items = {feed: committed_items(self._store, self._name(feed)) for feed in feeds}
        verdict = feeds_checker.check(
            sessions, items, keep=feeds_workload.KEEP, is_drained=is_drained
        )
        for feed in feeds:
            names = [each.subscriber for each in sessions if each.is_open and each.feed == feed]
            feeds_checker.check_presence(verdict, feed, items[feed], names if is_drained else None)
            emitted = [each for each in items[feed] if each[0] not in "+-"]
            if len(set(emitted)) < len(emitted):
                verdict.examples.append(f"an item of {feed} is stored twice")
        if is_drained and sum(each.is_open for each in sessions) < len(live):
            return [*verdict.examples, "not every subscriber has opened its feed"]
        return verdict.examples


WORLDS: dict[str, type[StandInWorld]] = {
    "persistence": PersistentStandInWorld,
    "feeds": FeedStandInWorld,
}


def run_stand_ins(
    subject: str, seed: int, settings: Settings, nodes: int | None = None, *, leased: bool = False
) -> Run:
    """Run the stand-in mode of one of `WORLDS` for one seed."""
    with WORLDS[subject](seed, settings, nodes, leased=leased) as world:
        return world.run_scenario()
