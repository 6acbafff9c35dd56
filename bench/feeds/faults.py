"""Run three members at level none and two clients through faults, and check what they received.

All subscriptions of one subscriber count as one session from offset 0, so an item that is lost
between two of them counts too.
"""

from __future__ import annotations

import asyncio
import itertools
import json
import random
import signal
import sys
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack, closing
from dataclasses import dataclass, replace
from pathlib import Path

from bench.feeds import participant
from bench.feeds.participant import FEEDS, SUBSCRIBERS, Heads
from bench.harness.cluster import Cluster, Network, links_between
from bench.harness.facts import boottime_s
from bench.harness.processes import NotSeenError, Process, Tail
from bench.harness.proxies import open_network
from bench.reporting.report import Metric, Row
from node.journal.store import Loaded, Span
from node.journal.urls import journal_from_url
from node.services.feeds.feed import KEEP_MAX
from node.storage.formats import records
from node.testkit.campaigns.feeds_checker import Received, Session, check
from node.testkit.campaigns.feeds_workload import ASK_S

MEMBERS, CLIENTS = 3, 2
WRITERS = 8  # per process
PROGRESS_WITHIN_S = 90.0
CALM_S = 1.0
# Beyond 10 s the hosts expire a subscriber, and beyond about 5 s both sides host the same feeds.
PAUSES_S, CLIENT_PAUSES_S, PARTITIONS_S = (6.0, 0.5, 12.0), (12.0, 1.0, 4.0), (12.0, 2.0, 8.0)
QUICK_FAULT_S = 0.3
ANOMALIES = {
    "skipped": "offsets that a subscriber never got",
    "repeated": "offsets that it got again",
    "reordered": "offsets that it got after a later one",
    "not_durable": "items that it got before their commit",
    "diverged": "items that differ from the journal's",
    "false_gap": "FeedGapError, although the feeds keep every item",
    "behind": "items that a live subscriber lacks at the end",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """`command.SIZES` describes each size. `is_quick` has short faults."""

    items: int
    cycles: int
    within_s: float
    is_quick: bool
    seed: int
    sabotage: str | None


class Fleet(Cluster):
    """The members, which restart when they exit, the clients, and what they have recorded."""

    poll_s = 0.05

    def __init__(self, directory: Path, network: Network, plan: Plan) -> None:
        self.url = f"sqlite:{directory}/journal.db"
        flags = ["--app", "bench.feeds.participant:setup", "--journal", self.url]
        flags += ["--protection", "none", "--hand-over-timeout-s", "1"]
        variables = {
            participant.DIRECTORY: str(directory),
            participant.SABOTAGE: plan.sabotage or "",
            participant.WRITERS: str(1 if plan.is_quick else WRITERS),
        }
        super().__init__(directory, network, flags, environment=variables)
        self.sessions: dict[str, Session] = {}
        self.faults: Counter[str] = Counter()
        self.heads = Heads(directory)
        self._plan, self._variables = plan, variables
        self._dice = random.Random(plan.seed)
        self._clients: list[Process] = []
        self._tails: dict[int, Tail] = {}

    def poll(self) -> None:
        super().poll()
        for process in self.processes:
            pid = process.process.pid
            tail = self._tails.setdefault(pid, Tail(self.directory / f"{pid}.received"))
            for line in tail.read():
                for name, feed, received, gap_at in json.loads(line):
                    session = self.sessions.setdefault(name, Session(name, feed, 0))
                    session.received += itertools.starmap(Received, received)
                    session.gap_at = session.gap_at if gap_at is None else gap_at

    def live_sessions(self) -> list[Session]:
        """Close the sessions of the processes that have ended, and return the others."""
        pids = {str(each.process.pid) for each in self.processes if each.running}
        for name, session in self.sessions.items():
            session.is_open = name.partition("-")[0] in pids
        return [session for session in self.sessions.values() if session.is_open]

    def _stored(self) -> dict[str, int]:
        def read() -> dict[str, int | None] | None:
            counts = {feed: self.heads.stored(feed) for feed in FEEDS}
            return None if None in counts.values() else counts

        counts: dict[str, int] = self.wait("the journal is readable", read, PROGRESS_WITHIN_S)
        return counts

    def _catch_up(self, what: str, counts: dict[str, int]) -> None:
        def has_caught_up() -> bool:
            live = self.live_sessions()
            return len(live) == (MEMBERS + CLIENTS) * SUBSCRIBERS and all(
                (each.received[-1].offset if each.received else 0) >= counts[each.feed]
                for each in live
            )

        self.wait(what, has_caught_up, PROGRESS_WITHIN_S)

    def _recover(self) -> None:
        self.wait("the cluster is whole", self.is_converged, PROGRESS_WITHIN_S)
        counts = {feed: count + 1 for feed, count in self._stored().items()}
        self._catch_up("every subscriber gets a new item", counts)

    # Faults

    def _hold(self, kind: str, lengths_s: tuple[float, ...]) -> None:
        length_s = lengths_s[self.faults[kind] % len(lengths_s)]
        self.wait_until(boottime_s() + (QUICK_FAULT_S if self._plan.is_quick else length_s))

    def _kill(self) -> None:
        victim = self._dice.choice(self.running).member
        victim.signal(signal.SIGKILL)
        self.wait_end(victim)
        self.poll()

    def _pause(self, process: Process, kind: str, lengths_s: tuple[float, ...]) -> None:
        process.signal(signal.SIGSTOP)
        self._hold(kind, lengths_s)
        process.signal(signal.SIGCONT)

    def _partition(self) -> None:
        """Isolate a member from the others. The clients and the journal reach both sides."""
        host = self._dice.choice(self.hosts)
        links = links_between([host], [other for other in self.hosts if other != host])
        self.cut(links)
        self._hold("partitions", PARTITIONS_S)
        self.heal(links)

    def _roll(self) -> None:
        for life in self.running[: 1 if self._plan.is_quick else None]:
            life.member.signal(signal.SIGTERM)
            self.wait_end(life.member, PROGRESS_WITHIN_S)
            self.poll()
            self.wait("the cluster is whole", self.is_converged, PROGRESS_WITHIN_S)

    def endure(self) -> None:
        """Inject the faults in turn, and let the subscribers finish. Raises `NotSeenError`."""
        plan, choose = self._plan, self._dice.choice
        kinds: dict[str, Callable[[], None]] = {
            "kills": self._kill,
            "pauses": lambda: self._pause(choose(self.running).member, "pauses", PAUSES_S),
            "partitions": self._partition,
            "client_pauses": lambda: self._pause(
                choose(self._clients), "client_pauses", CLIENT_PAUSES_S
            ),
            "rolling_restarts": self._roll,
        }
        for host in self.hosts:
            self.start_one(host)
        command = [sys.executable, "-m", "bench.feeds.participant", *self.network.addresses]
        self._clients = [self.spawn(f"c{n}", command, **self._variables) for n in range(CLIENTS)]
        self._recover()
        end_s = boottime_s() + plan.within_s
        for name, inject in itertools.cycle(kinds.items()):
            if self.faults[name] >= plan.cycles and sum(self._stored().values()) >= plan.items:
                break
            if boottime_s() > end_s:
                raise NotSeenError(f"the plan was not complete after {plan.within_s:g} s")
            inject()
            self.faults[name] += 1
            self._recover()
            self.wait_until(boottime_s() + (0.0 if plan.is_quick else CALM_S))

    def drain(self) -> None:
        """Stop the writers, and wait until the subscribers have every item."""
        (self.directory / "stop").touch()
        for _ in range(int(PROGRESS_WITHIN_S / CALM_S)):
            counts = self._stored()
            self._catch_up("every subscriber has every item", counts)
            self.wait_until(boottime_s() + CALM_S)
            if counts == self._stored():
                return
        raise NotSeenError("the writers have not stopped")


async def _committed(url: str) -> dict[str, list[str]]:
    """Return the ids of each feed's items according to the events, which no feed code reads."""
    journal, committed = journal_from_url(url, read_only=True), dict[str, list[str]]()
    try:
        for head in await journal.streams():
            feed, ids = f"{head.name.type_name}/{head.name.entity_id.decode()}", list[str]()
            while feed in FEEDS and len(ids) < head.seq:
                (page,) = await journal.load([Span(head, len(ids), reminders=False)])
                if not isinstance(page, Loaded):
                    raise NotSeenError(f"the events of {feed} cannot be loaded: {page}")
                ids += (records.unpack(data)[0] for _, data in page.events)
            committed[feed] = ids
    finally:
        await journal.close()
    return committed


def run(directory: Path, plan: Plan) -> list[Row]:
    """Run the plan and check it."""
    problems = []
    with ExitStack() as stack:
        network = open_network(stack, "proxies", MEMBERS)
        fleet = stack.enter_context(Fleet(directory, network, plan))
        stack.enter_context(closing(fleet.heads))
        try:
            fleet.endure()
            fleet.drain()
        except NotSeenError as error:
            print(error, file=sys.stderr)
            problems.append(str(error).partition("\n")[0])
            (directory / "stop").touch()  # so that only the stuck subscribers count as behind
            fleet.wait_until(boottime_s() + ASK_S + CALM_S)
        live = len(fleet.live_sessions())
    committed = asyncio.run(_committed(fleet.url))
    sessions = fleet.sessions.values()
    verdict = check(sessions, committed, keep=KEEP_MAX)
    unknown = sum(each.stored is None for session in sessions for each in session.received)
    items = Metric("items", "", "committed", plan.items, at_least=True)
    counts = {
        "subscribers": (live, f"at a time; {len(sessions)} in all"),
        "deliveries": (verdict.delivered, f"{unknown} while the journal could not be read"),
        **{name: (count, "injected faults") for name, count in fleet.faults.items()},
    }
    rows = [items.row([sum(map(len, committed.values()))], 1, () if plan.sabotage else problems)]
    rows += [Metric(name, note=note).row([count], 1) for name, (count, note) in counts.items()]
    for name, text in ANOMALIES.items():
        row = Metric(name, "", text, None if plan.sabotage else 0).row([verdict.anomalies[name]], 1)
        examples = [each for each in verdict.examples if each.startswith(name)]
        rows.append(replace(row, error=examples[0]) if row.met is False else row)
    if plan.sabotage:
        found = Metric("anomalies", "", "caused by the injected bug", 1, at_least=True)
        row = found.row([verdict.anomalies.total()], 1)
        rows.append(row if row.met else replace(row, error="the injected bug was not detected"))
    return rows
