"""A seeded simulation of durable feeds, with the faults of `PersistentWorld`.

Members and a client write to a singleton and to entities, and subscribe to their feeds.
`feeds_checker` applies at every protection level. After the heal, every open subscription must
catch up, and each actor must list and have been told of exactly the subscribers that are left.
"""

import asyncio
import random
from collections.abc import Callable, Coroutine
from typing import Any

from node.actors.actor import Actor
from node.actors.ref import ActorRef
from node.client.api import Client
from node.errors import TenureError
from node.journal.store import Journal, Loaded, Name, Span
from node.settings.model import Settings
from node.storage.formats import records
from node.system.actor_system import ActorSystem
from node.testkit.campaigns import feeds_checker as checker
from node.testkit.campaigns import operations, probes
from node.testkit.campaigns.feeds_workload import (
    KEEP,
    Emit,
    Emitter,
    Record,
    Who,
    listen,
    visit,
    write,
)
from node.testkit.campaigns.outcome import Run
from node.testkit.campaigns.persistence import JOURNAL_FAULTS, PROGRESS_WITHIN_S, PersistentWorld
from node.testkit.campaigns.persistence_witness import read_now
from node.testkit.campaigns.persistence_workload import RESUME, SINGLETON
from node.testkit.campaigns.workloads import IDS, TYPE
from node.testkit.sim_node import SimNode
from sharding.events import ShardsMoved

ENTITIES = IDS[:3]
FEEDS = (*(f"{TYPE}/{each}" for each in ENTITIES), f"{SINGLETON}/")
CLIENT = "web"
VISITORS = 2  # per process
CAUGHT_UP_WITHIN_S = 50.0
_COUNTED = {
    "journal: fenced": "fenced",
    "sharding: passivations": "passivation",
    "feeds: resumptions": "resumption",
    "feeds: pages read": "page read",
    "feeds: subscribers expired": "subscriber expired",
}
COVERED = (
    *JOURNAL_FAULTS, *_COUNTED.values(), "gap", "moved by leave", "moved by rebalance",
    "moved by crash", "one-way", "pause", "leave", "join", "reset", *operations.KINDS,
)  # fmt: skip

Refs = dict[str, ActorRef[Any]]  # by feed
EntityRefs = Callable[[str], ActorRef[Any]]


class _Participant(Actor):
    """Runs a member's writer and subscribers, which end with it."""

    def __init__(self, world: FeedsWorld, name: str, refs: Refs, entity: EntityRefs) -> None:
        for work in world.participate(name, refs, entity):
            self.context.create_task(work)


class FeedsWorld(PersistentWorld):
    """One seeded run, with the arguments of `ShardedWorld`. `feeds_verdict` is set at its end."""

    plays_deploys = False

    held_crash_share = 0.0  # it has no purses, and checks each delivery against the journal

    def __init__(
        self, seed: int, settings: Settings, nodes: int | None = None, *, leased: bool = False
    ) -> None:
        super().__init__(seed, settings, nodes, leased=leased)
        self._store = self.journal
        self.record = Record(self._stored_count)
        self.feeds_verdict = checker.Verdict()
        self._every_s = random.Random(f"feeds {seed}").choice([0.3, 1.5])
        self._processes_of: dict[str, tuple[SimNode, int]] = {}  # by subscriber
        self._client: asyncio.Task[None] | None = None
        self.after(0.5, self._start_client)

    def _set_up(self, system: ActorSystem) -> None:
        node, lease = self.here(), None
        if self.store is not None:
            lease = system.lease(SINGLETON, store=self.store.door(node.name))
        entities = self.start_entities(system)
        singleton = system.cluster.singleton.start(
            type_name=SINGLETON, actor=Emitter, lease=lease, role=self._operations.role
        )
        refs = [*(entities[each] for each in ENTITIES), singleton]
        self._refs[node.name] = dict(zip(FEEDS, refs, strict=True))
        system.events.subscribe(ShardsMoved, self._on_moved)
        name = f"{node.name}{node.starts}"
        system.spawn(_Participant, self, name, self._refs[node.name], entities.__getitem__)

    def _entity_options(self) -> dict[str, Any]:
        return {"actor": Emitter, "supervision": RESUME}

    def _start_client(self) -> None:
        async def run() -> None:
            client = Client(seeds=[f"{node.dns_name}:{node.port}" for node in self.nodes])
            await client.open(wait=False)
            refs = [
                *(client.entities(TYPE)[each] for each in ENTITIES),
                client.singleton(SINGLETON),
            ]
            by_feed, entity = dict(zip(FEEDS, refs, strict=True)), client.entities(TYPE).__getitem__
            await asyncio.gather(*self.participate(CLIENT, by_feed, entity))

        process = self.add_process(CLIENT)
        self._client = process.call(process.loop.create_task, run())

    def participate(
        self, name: str, refs: Refs, entity: EntityRefs
    ) -> list[Coroutine[Any, Any, None]]:
        """Return the work of one process: a writer, visitors and three subscribers."""
        rng, node = random.Random(f"{name} {self.seed}"), self.here()
        work = [write(name, list(refs.values()), self.record, rng, self._every_s)]
        feeds = rng.sample(FEEDS, 2)
        for number, feed in enumerate([*feeds, feeds[0]]):
            self._processes_of[f"{name}-{number}"] = node, node.starts
            work.append(listen(f"{name}-{number}", feed, refs[feed], self.record, rng))
        guests = (f"{name}-guest{number}" for number in range(VISITORS))
        work += [visit(guest, entity, self.record, rng) for guest in guests]
        return work

    def _write_everywhere(self, name: str) -> None:
        """The writers are enough."""

    def _sample_counters(self) -> None:
        for node in self.running:
            if node.opened:
                counters = node.system.counters()
                self.told.covered.update(_COUNTED[name] for name in _COUNTED if counters.get(name))

    # The journal, read outside virtual time

    def _name(self, feed: str) -> Name:
        type_name, _, entity_id = feed.partition("/")
        return Name(self.settings.cluster_name, type_name, entity_id.encode())

    def _stored_count(self, feed: str) -> int:
        head = read_now(self._store.head(self._name(feed)))
        return 0 if head is None else head.seq

    def _committed(self, feed: str) -> list[str]:
        return committed_items(self._store, self._name(feed))

    # checks

    def acting(self) -> list[str]:
        """Return the running nodes once an item has been delivered."""
        has_item = any(session.received for session in reversed(self.record.sessions))
        return [node.name for node in self.running] if has_item else []

    async def _probe(self, stream: str, ref: ActorRef[Any]) -> object:
        return await ref.ask(Emit(f"probe-{next(self._numbers)}"), probes.ASK_S)

    def _ask_everything(self) -> None:
        self.record.is_closed = True
        self._ask_feeds(Emit(f"last-{self.now}"))

    def _ask_feeds(self, request: Emit | Who) -> dict[str, Any]:
        """Return the reply of each feed's actor to one member."""

        async def ask(ref: ActorRef[Any]) -> Any:
            for _ in range(int(PROGRESS_WITHIN_S + self.store_delay_s) // 5):
                try:
                    return await ref.ask(request, 5.0)
                except TenureError:
                    await asyncio.sleep(0.5)
            return None

        node = self.running[0]
        refs = self._refs[node.name]
        tasks = {feed: node.call(node.loop.create_task, ask(ref)) for feed, ref in refs.items()}
        self.timeline.run(
            self.now + 2 * (PROGRESS_WITHIN_S + self.store_delay_s),
            lambda: all(task.done() for task in tasks.values()),
        )
        done = {feed: task for feed, task in tasks.items() if task.done() and not task.cancelled()}
        replies = {feed: task.result() for feed, task in done.items() if task.result() is not None}
        if len(replies) < len(refs):
            self.told.violations.append(f"only {sorted(replies)} replied to {request}")
        return replies

    def _open_sessions(self) -> list[checker.Session]:
        """Return the sessions that have not ended, and close those of crashed processes."""
        for session in self.record.sessions:
            node, starts = self._processes_of[session.subscriber]
            session.is_open &= node.running and node.starts == starts
        return [session for session in self.record.sessions if session.is_open]

    def _is_caught_up(self) -> bool:
        sessions = self._open_sessions()
        live = sum(node.running and node.starts == at for node, at in self._processes_of.values())
        is_read = all(each.offset >= self._stored_count(each.feed) for each in sessions)
        return len(sessions) == live and is_read

    def _drain(self) -> None:
        """Wait for the subscribers to catch up, and for the silent ones to expire."""
        self._is_drained = self.record.is_closed = True
        until = self.now + CAUGHT_UP_WITHIN_S + self.store_delay_s
        while (problems := self._unsettled_feeds()) and self.now < until:
            self.run_for(s=1.0)
        self.told.violations += problems

    def _unsettled_feeds(self) -> list[str]:
        if not self._is_caught_up():
            return ["not every subscriber has opened its feed and caught up"]
        problems = []
        for feed, names in self._ask_feeds(Who()).items():
            live = sorted(each.subscriber for each in self._open_sessions() if each.feed == feed)
            if names != live:
                problems.append(f"{feed} lists {names}, and {live} are subscribed")
        if not self._is_caught_up():
            return ["a subscriber is behind"]
        verdict = checker.Verdict()
        self._check_presence(verdict, is_settled=True)
        return problems + verdict.examples

    def _check_presence(self, verdict: checker.Verdict, *, is_settled: bool) -> None:
        """It reads only the journal, because a message would start a forgotten entity."""
        sessions = self._open_sessions()
        for feed in (*FEEDS, *(f"{TYPE}/{each}" for each in self.record.visited)):
            live = [each.subscriber for each in sessions if each.feed == feed]
            checker.check_presence(
                verdict, feed, self._committed(feed), live if is_settled else None
            )

    def _check_log(self) -> None:
        self._open_sessions()
        committed = {feed: self._committed(feed) for feed in FEEDS}
        self.feeds_verdict = checker.check(
            self.record.sessions, committed, keep=KEEP, is_drained=self._is_drained
        )
        self._check_presence(self.feeds_verdict, is_settled=self._is_drained)
        self.told.violations += self.feeds_verdict.examples
        self.told.covered |= self.record.errors


def committed_items(journal: Journal, name: Name) -> list[str]:
    """Return the ids of the items that an `Emitter` has stored."""
    head, ids = read_now(journal.head(name)), list[str]()
    while head is not None and len(ids) < head.seq:
        (page,) = read_now(journal.load([Span(head, len(ids), reminders=False)]))
        assert isinstance(page, Loaded)
        ids += (records.unpack(data)[0] for _, data in page.events)
    return ids


def run_feeds(
    seed: int, settings: Settings, nodes: int | None = None, *, leased: bool = False
) -> Run:
    """Run the feeds simulation for one seed."""
    with FeedsWorld(seed, settings, nodes, leased=leased) as world:
        return world.run_scenario()
