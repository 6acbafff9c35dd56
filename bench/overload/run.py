"""Run the cluster, its load and its restarts, and account for every job."""

from __future__ import annotations

import asyncio
import itertools
import logging
import os
import signal
import statistics
import threading
import time
from array import array
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

import uvloop

from bench.harness import stalls
from bench.harness.ports import free_ports
from bench.harness.processes import Member, Members
from bench.overload import member
from bench.overload.load import FACTOR, Load
from node import ActorSystem

START_WITHIN_S = DRAIN_WITHIN_S = 120.0
SAMPLE_S = 0.5
FILES = ("handled", "refused", "dead")


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """`calm_s` is the time between one member's return and the next one's leave."""

    for_s: float
    peak_s: float
    calm_s: float
    tolerates_stalls: bool = False


@dataclass(slots=True)
class Outcome:
    """`useful` has the fraction of the peak by way of sending, and `memory_mb` the samples."""

    peak_per_s: float = 0.0
    offered_per_s: float = 0.0
    useful: dict[str, float] = field(default_factory=dict)
    counts: Counter[str] = field(default_factory=Counter)
    memory_mb: dict[str, list[float]] = field(default_factory=dict)
    exit_codes: list[int] = field(default_factory=list)

    def growth(self, name: str) -> float:
        """Return the median memory of the last quarter, relative to that of the second."""
        samples = self.memory_mb[name]
        quarter = max(1, len(samples) // 4)
        return statistics.median(samples[-quarter:]) / statistics.median(
            samples[quarter:][:quarter]
        )


class Hosts(Members):
    """Two members that restart in turn, and one that stays, so that a leak has time to show."""

    poll_s = 0.05

    def __init__(self, directory: Path, flags: Sequence[str]) -> None:
        super().__init__(directory)
        self._flags = flags
        self.ports = dict(zip(("steady", "a", "b"), free_ports(3), strict=True))
        self.current: dict[str, Member] = {}
        self.exit_codes: list[int] = []

    def launch(self, slot: str) -> None:
        flags = ["--role", member.HOST, *self._flags]
        if slot != "steady":
            flags += ["--role", member.ROLLING]
        started = self.current[slot] = self.start(
            f"{slot}-{len(self.members)}",
            port=self.ports[slot],
            seeds=[self.ports["steady"]],
            app=f"{member.__name__}:setup",
            arguments=flags,
        )
        self.wait(f"{slot} is up", lambda: started.address in started.up_members(), START_WITHIN_S)

    def roll(self, calm_s: float, is_over: threading.Event) -> None:
        for slot in itertools.cycle("ab"):
            if is_over.wait(calm_s):
                return
            self.current[slot].signal(signal.SIGTERM)
            self.exit_codes.append(self.wait_end(self.current[slot], START_WITHIN_S))
            self.launch(slot)


def run(plan: Plan, directory: Path) -> Outcome:
    with Hosts(directory, stalls.FLAGS if plan.tolerates_stalls else ()) as hosts:
        for slot in hosts.ports:
            hosts.launch(slot)
        logging.disable(logging.WARNING)  # dead letters are expected
        try:
            with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
                return runner.run(_drive(plan, hosts))
        finally:
            logging.disable(logging.NOTSET)


async def _drive(plan: Plan, hosts: Hosts) -> Outcome:
    outcome, is_over = Outcome(exit_codes=hosts.exit_codes), threading.Event()
    seed = hosts.current["steady"].address
    timings = stalls.SETTINGS if plan.tolerates_stalls else {}
    async with ActorSystem(port=0, seeds=[seed], **timings) as system:
        async with asyncio.timeout(START_WITHIN_S):
            await system.cluster.up(4)
        load = Load(system, hosts.directory)
        each_per_s = await load.peak_per_s(plan.peak_s)
        outcome.peak_per_s = each_per_s * len(load.streams)
        rolling = asyncio.ensure_future(asyncio.to_thread(hosts.roll, plan.calm_s, is_over))
        began_s = time.monotonic()
        offering = asyncio.ensure_future(load.offer(FACTOR * each_per_s, plan.for_s))
        try:
            while not offering.done() and not rolling.done():
                await asyncio.wait([offering], timeout=SAMPLE_S)
                _sample(outcome, hosts, load)
        finally:
            is_over.set()
        took_s, answered = time.monotonic() - began_s, load.answered
        handled = await asyncio.to_thread(_read, hosts.directory, "handled")
        await rolling
        await offering
        outcome.offered_per_s = sum(load.offered) / took_s
        useful = Counter(load.streams[number % len(load.streams)][0] for number in handled)
        useful["asked"] = answered  # a reply after the timeout is of no use
        recipients = Counter(how for how, _ in load.streams)
        outcome.useful = {
            how: useful[how] / took_s / each_per_s / n for how, n in recipients.items()
        }
        outcome.useful["all"] = useful.total() / took_s / outcome.peak_per_s
        await _drain(load, hosts.directory)
    outcome.counts = account(load, hosts.directory)
    return outcome


def _sample(outcome: Outcome, hosts: Hosts, load: Load) -> None:
    load.refused.flush()
    load.dead.flush()
    sizes = {slot: _rss_mb(each.process.pid) for slot, each in hosts.current.items()}
    for name, size in (
        ("sender", _rss_mb(os.getpid())),
        ("steady_host", sizes.pop("steady")),
        ("restarted_hosts", max(sizes.values())),
    ):
        outcome.memory_mb.setdefault(name, []).append(size)


def _rss_mb(pid: int) -> float:
    try:
        pages = int(Path(f"/proc/{pid}/statm").read_text().split()[1])
    except OSError:
        return 0.0  # it has just exited
    return pages * os.sysconf("SC_PAGESIZE") / 1e6


async def _drain(load: Load, directory: Path) -> None:
    """Wait until there are as many outcomes as jobs."""
    end_s = time.monotonic() + DRAIN_WITHIN_S
    while time.monotonic() < end_s:
        await asyncio.sleep(2 * member.FLUSH_S)
        load.refused.flush()
        load.dead.flush()
        if _outcome_count(directory) >= sum(load.offered):
            return


def _outcome_count(directory: Path) -> int:
    size = sum(path.stat().st_size for kind in FILES for path in directory.glob(f"*.{kind}"))
    return size // array("I").itemsize


def _read(directory: Path, kind: str) -> array[int]:
    numbers = array("I")
    for path in sorted(directory.glob(f"*.{kind}")):
        data = path.read_bytes()
        numbers.frombytes(data[: len(data) - len(data) % numbers.itemsize])
    return numbers


def account(load: Load, directory: Path) -> Counter[str]:
    """Count the outcomes, and the jobs that do not have exactly one."""
    step = len(load.streams)
    outcomes = bytearray((max(load.offered) + 1) * step)
    counts = Counter(offered=sum(load.offered))
    for kind in FILES:
        for number in _read(directory, kind):
            outcomes[number] = min(2, outcomes[number] + 1)
            counts[kind] += 1
            counts["sends_dropped"] += kind == "dead" and load.streams[number % step][0] == "sent"
    seen = Counter(outcomes[number] for number in load.numbers())
    counts["unaccounted"], counts["duplicated"] = seen[0], seen[2]
    return counts
