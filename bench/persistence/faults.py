"""Run three members at level none through faults, and judge what their callers saw."""

from __future__ import annotations

import asyncio
import itertools
import random
import signal
from collections import Counter
from collections.abc import Awaitable, Callable, Mapping
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

from bench.harness.cluster import Cluster, Life, Network, links_between
from bench.harness.databases import Store
from bench.harness.facts import boottime_s
from bench.harness.processes import NotSeenError, Tail
from bench.harness.proxies import open_network
from bench.persistence import failovers, member
from node.errors import TenureError
from node.journal.store import Journal
from node.journal.urls import journal_from_url
from node.testkit.campaigns import persistence_checker as checker
from node.testkit.campaigns.persistence_transfer_checker import check_transfers
from node.testkit.campaigns.persistence_transfers import stored_steps
from node.testkit.campaigns.persistence_workload import stored_events

HOSTS = range(3)
READERS = ("h0.pages", "h1.pages")  # by host
PROGRESS_WITHIN_S = 60.0
DRAINED_WITHIN_S = 150.0  # a reminder that has lost two members is postponed by 120 s
CALM_COMMANDS = 1 / 40  # of the plan's commands, between two faults
PAUSES_S = (6.0, 0.5, 2.0)
HAND_OVER_TIMEOUT_S = 1.0  # short, so that a pause or partition soon causes a second writer
SPLIT_WITHIN_S, SPLIT_FOR_S = 20.0, 2.0
FALSE_ALARM_S = 1.5
PAYERS = 32  # per member
COUNT_SHARE = 0.1  # of the time, at most, is spent on counting the stored transfers


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """Faults follow each other until `commands` are acknowledged, `transfers` have moved money and
    each kind has occurred `cycles` times, but no new one starts after `within_s`."""

    commands: int
    transfers: int
    cycles: int
    within_s: float
    seed: int
    sabotage: str | None
    stand_ins: bool = False


@dataclass(frozen=True, slots=True)
class Outcome:
    """`problem` says why the run ended early, and is empty if it did not. `lost` has the number of
    acknowledged commands that each failover lost, if it was allowed to."""

    verdict: checker.Verdict
    faults: Counter[str]
    problem: str
    lost: list[int] = field(default_factory=list)
    unreported: int = 0  # failovers that lost commands without a report
    reports: int = 0  # that the journal went back
    stand_ins: int | None = None  # those that started, if the plan has them and silences a member


class Fleet(Cluster):
    """The members, which restart when they exit, and the calls that they have recorded."""

    poll_s = 0.05

    def __init__(self, directory: Path, url: str, network: Network, plan: Plan) -> None:
        flags = ["--app", "bench.persistence.member:setup"]
        flags += ["--protection", "none", "--hand-over-timeout-s", str(HAND_OVER_TIMEOUT_S)]
        self.stand_ins = directory / "stand-ins"
        self.stand_ins.touch()
        variables = {
            "TENURE_JOURNAL": url,
            member.DIRECTORY: str(directory),
            member.SABOTAGE: plan.sabotage or "",
            member.STAND_INS: str(self.stand_ins) if plan.stand_ins else "",
            member.PAYERS: str(PAYERS if plan.transfers else 0),
        }
        super().__init__(directory, network, flags, environment=variables)
        self.url = url
        self.calls: list[checker.Call] = []
        self.acknowledged: set[str] = set()
        self._plan = plan
        self._dice = random.Random(plan.seed)
        self._tails: dict[Life, Tail] = {}
        self._written_s = dict.fromkeys(HOSTS, 0.0)  # when each host's last good write began
        self._pauses_s = itertools.cycle(PAUSES_S)
        self._transfers, self._count_at_s = 0, 0.0

    def variables(self, host: int, name: str) -> dict[str, str]:
        reader = READERS[host] if host < len(READERS) else ""
        return super().variables(host, name) | {member.NAME: name, member.READER: reader}

    def poll(self) -> None:
        super().poll()
        for life in self.lives:
            tail = self._tails.setdefault(life, Tail(self.directory / f"{life.member.name}.calls"))
            for record in member.parsed(tail.read()):
                call = checker.Call(*record)
                self.calls.append(call)
                if call.reply is not None:
                    call.reply = call.reply[0], call.reply[1]
                    if call.command:
                        self.acknowledged.add(call.command)
                        self._written_s[life.host] = call.began_s

    def _wait_for_progress(self) -> None:
        since_s = boottime_s()
        count = len(self.acknowledged) + CALM_COMMANDS * self._plan.commands

        def has_progressed() -> bool:
            is_writing = min(self._written_s.values()) > since_s
            return self.is_converged() and is_writing and len(self.acknowledged) >= count

        self.wait("the cluster is whole and all members write", has_progressed, PROGRESS_WITHIN_S)

    def _kill(self, host: int, /) -> None:
        killed = self.running[host].member
        killed.signal(signal.SIGKILL)
        killed.reap()

    def _false_alarms(self, _host: int, /) -> None:
        """Pause each member in turn, because one that has just restarted may host nothing."""
        for host in HOSTS:
            self._pause(host, FALSE_ALARM_S)
            self._wait_for_progress()

    def _pause(self, host: int, /, for_s: float | None = None) -> None:
        paused = self.running[host].member
        paused.signal(signal.SIGSTOP)
        self.wait_until(boottime_s() + (for_s or next(self._pauses_s)))
        paused.signal(signal.SIGCONT)

    def _partition(self, host: int, /) -> None:
        """Isolate a host until both sides have hosted the same streams for a while."""
        links = links_between([host], [other for other in HOSTS if other != host])
        since_s = self.cut(links)
        first = len(self.calls)

        def is_contested() -> bool:
            errors = (call for call in self.calls[first:] if call.began_s > since_s)
            return any(call.error == "AuthorityLostError" for call in errors)

        with suppress(NotSeenError):  # without a fence, no call fails this way
            self.wait("a writer is fenced", is_contested, SPLIT_WITHIN_S)
        self.wait_until(boottime_s() + SPLIT_FOR_S)
        self.heal(links)

    def faults_of(self, store: Store) -> dict[str, Callable[[int], None]]:
        """Return the faults that lose no confirmed write. Each takes the host that it hits."""
        kinds: dict[str, Callable[[int], None]]
        kinds = {"kills": self._kill, "partitions": self._partition, "pauses": self._pause}
        if self._plan.stand_ins:
            kinds["false_alarms"] = self._false_alarms
        server = store.server
        return kinds if server is None else kinds | {"server_crashes": lambda _: server.restart()}

    def fail_over(self, servers: failovers.Servers) -> None:
        """Replace the database server."""
        servers.fail_over(
            lambda what, condition: self.wait(what, condition, PROGRESS_WITHIN_S),
            self._wait_for_progress,
        )

    def disturb(self, kinds: Mapping[str, Callable[[int], None]], faults: Counter[str]) -> None:
        """Inject these faults in turn and count them. Raises `NotSeenError` if progress stops."""
        plan, end_s = self._plan, boottime_s() + self._plan.within_s
        for host in HOSTS:
            self.start_one(host)
        self._wait_for_progress()
        for name, inject in itertools.cycle(kinds.items()):
            is_enough = len(self.acknowledged) >= plan.commands and faults[name] >= plan.cycles
            if is_enough and self._count_transfers() >= plan.transfers:
                return
            if boottime_s() > end_s:
                raise NotSeenError(f"the plan was not complete after {plan.within_s:g} s")
            inject(self._dice.choice(HOSTS))
            faults[name] += 1
            self._wait_for_progress()

    def _count_transfers(self) -> int:
        """Return a recent count. It loads every transfer."""
        if (began_s := boottime_s()) >= self._count_at_s:
            with suppress(TenureError):  # a stream has changed meanwhile
                check_transfers(verdict := checker.Verdict(), self.load(stored_steps))
                self._transfers = verdict.transfers
            self._count_at_s = began_s + (boottime_s() - began_s) / COUNT_SHARE
        return self._transfers

    def drain(self) -> None:
        """Stop the callers, and give reminders, readers, jobs and outboxes time to catch up."""
        (self.directory / "stop").touch()
        end_s, before = boottime_s() + DRAINED_WITHIN_S, -1
        while boottime_s() < end_s:
            self.wait_until(boottime_s() + 1.0)
            stored = self.load(stored_events)
            is_still = before == len(stored) and not checker.pending_reminders(stored)
            if is_still and all(len(seen) >= len(stored) for seen in self.readers()):
                break
            before = len(stored)
        before = -1
        while boottime_s() < end_s:
            with suppress(TenureError):  # a stream has changed meanwhile
                steps, _, pending = self.load(stored_steps)
                if not pending and before == len(steps):
                    return
                before = -1 if pending else len(steps)
            self.wait_until(boottime_s() + 0.5)

    def judge(self, calls: list[checker.Call], stored: list[checker.Event]) -> checker.Verdict:
        """Check the ledgers and the transfers. The members must have stopped."""
        verdict = checker.check(calls, stored, self.readers())
        check_transfers(verdict, self.load(stored_steps))
        return verdict

    def load[T](self, read: Callable[[Journal], Awaitable[T]]) -> T:
        """Return what `read` finds in the journal."""

        async def load() -> T:
            journal = journal_from_url(self.url, read_only=True)
            try:
                return await read(journal)
            finally:
                await journal.close()

        return asyncio.run(load())

    def readers(self) -> list[list[checker.Event]]:
        """Return the events that each reader got, in order."""
        pages = (member.valid_pages(self.directory / name) for name in READERS)
        return [[checker.Event(*event) for page in each for event in page[2]] for each in pages]


def run(store: Store, plan: Plan) -> Outcome:
    """Run the plan on one store."""
    faults: Counter[str] = Counter()
    with ExitStack() as stack:
        network = open_network(stack, "proxies", len(HOSTS))
        fleet = stack.enter_context(Fleet(store.directory, store.new_url(), network, plan))
        problem = _endure(fleet, fleet.faults_of(store), faults)
    verdict = fleet.judge(fleet.calls, fleet.load(stored_events))
    started = len(list(member.records(fleet.stand_ins))) if plan.stand_ins else None
    return Outcome(verdict, faults, problem, stand_ins=started)


def run_failovers(kind: str, directory: Path, plan: Plan) -> Outcome:
    """Run the plan with one of `failovers.KINDS` as its only fault."""
    if kind != failovers.SYNCHRONOUS:
        plan = replace(plan, transfers=0)  # a credit in flight can outlive its lost debit
    faults: Counter[str] = Counter()
    (losses := directory / member.LOSSES).touch()
    with failovers.Servers(kind) as servers:
        with ExitStack() as stack:
            network = open_network(stack, "proxies", len(HOSTS))
            fleet = stack.enter_context(Fleet(directory, servers.url, network, plan))
            problem = _endure(fleet, {"failovers": lambda _: fleet.fail_over(servers)}, faults)
        stored = fleet.load(stored_events)
        calls, lost = failovers.excuse(fleet.calls, stored, servers.gaps)
        verdict = fleet.judge(calls, stored)
    reports_s = list(member.records(losses))
    return Outcome(
        verdict,
        faults,
        problem,
        lost=[len(commands) for commands in lost],
        unreported=failovers.unreported(servers.gaps, lost, reports_s),
        reports=len(reports_s),
    )


def _endure(fleet: Fleet, kinds: Mapping[str, Callable[[int], None]], faults: Counter[str]) -> str:
    """Inject the faults and drain the fleet. Returns why that ended early, if it did."""
    problem = ""
    try:
        fleet.disturb(kinds, faults)
    except NotSeenError as error:
        problem = str(error)
    fleet.drain()
    fleet.poll()
    return problem
