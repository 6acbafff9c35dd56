"""`python -m bench lease`: lease latency, takeovers, pauses and store outages.

The holder and its successor are separate processes (`bench.lease.contender`) that are paused and
killed with real signals.
"""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import random
import secrets
import signal
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

from bench.harness import flags
from bench.harness.child import Child, NotMeasuredError
from bench.harness.namespaces import NotPossibleError
from bench.harness.processes import NotSeenError, ProcessGroup
from bench.lease import servers
from bench.lease.outages import Outage, outage_of
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, Samples
from lease import Lease, LeaseRecord, LeaseSettings, LeaseStore, from_url
from lease.host_clock import boot_time_s

PAGE = Page("lease.md", "Lease results", "Real processes and real stores run on one machine.")
TIMEOUT_S = 60.0
HELD_TTLS, QUICK_HELD_TTLS = 4, 1
AWAKE_S = 0.5  # How long to watch for handled messages after SIGCONT.
PAUSE_TTLS = 3  # A pause lasts until the takeover, but at most this many TTLs.
QUICK_ROUNDS = 1

ACQUIRE_MS = {"sqlite": 2.0, "postgresql": 5.0, "etcd": 5.0, "kubernetes": 12.0}
AFTER_EXPIRY_S = {"sqlite": 0.3, "postgresql": 0.3, "etcd": 0.7, "kubernetes": 0.3}
AFTER_RELEASE_MS = {"sqlite": 50.0, "etcd": 50.0}


class Counting(LeaseStore):
    """Counts requests to a store, using the store's own count if it has one."""

    def __init__(self, store: LeaseStore) -> None:
        self._store = store
        self._calls = 0

    @property
    def requests(self) -> int:
        own = getattr(self._store, "requests", None)
        return self._calls if own is None else int(own)

    async def read(self, name: str) -> LeaseRecord | None:
        self._calls += 1
        return await self._store.read(name)

    async def write(self, record: LeaseRecord, *, if_version: str | None) -> LeaseRecord:
        self._calls += 1
        return await self._store.write(record, if_version=if_version)

    def remaining_s(self, record: LeaseRecord) -> float | None:
        return self._store.remaining_s(record)


class Contender(Child):
    """A `bench.lease.contender` process in `group`."""

    def __init__(self, group: ProcessGroup, url: str, name: str, owner: str, ttl_s: float) -> None:
        self.file = group.directory / f"{owner}-{secrets.token_hex(4)}"
        command = [sys.executable, "-m", "bench.lease.contender", url, name, owner, str(ttl_s)]
        super().__init__([*command, str(self.file)], self.file.with_suffix(".log"))
        group.processes.append(self)
        self.valid_until = 0.0
        self.expect("ready")

    def expect(self, *events: str, within_s: float = TIMEOUT_S) -> dict[str, Any]:
        """Return the next of these events, tracking `valid_until` in all events on the way."""
        deadline = time.monotonic() + within_s
        while (event := self.receive(deadline - time.monotonic())) is not None:
            self.valid_until = event.get("valid_until", self.valid_until)
            if event["event"] in events:
                return event
        raise NotSeenError(f"timed out after {within_s:g} s: {' or '.join(events)}")

    def handled(self, since_s: float, until_s: float) -> int:
        return sum(since_s <= float(line) < until_s for line in self.file.read_text().split())


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--store", required=True, metavar="STORE", help=servers.STORE_HELP)
    parser.add_argument("--ttl-s", type=float, default=3.0, metavar="S", help="lease TTL (3)")
    parser.add_argument("--rounds", type=int, default=50, metavar="N", help="rounds per fault (50)")
    flags.add_quick(parser)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    try:
        if arguments.store not in servers.KINDS:
            from_url(arguments.store)
        LeaseSettings(name="bench", owner="bench", ttl_s=arguments.ttl_s)
    except ValueError as error:
        print(f"bench lease: {error}", file=sys.stderr)
        return 2
    kind = servers.kind_of(arguments.store)
    store_flag = kind if arguments.store in servers.KINDS else f"{kind}:…"
    with servers.store_url(arguments.store) as url:
        return _run(argparse.Namespace(**{**vars(arguments), "store": url}), kind, store_flag)


def _run(arguments: argparse.Namespace, kind: str, store_flag: str) -> int:
    rounds = QUICK_ROUNDS if arguments.quick else arguments.rounds
    samples = Samples()
    name = f"bench-{secrets.token_hex(4)}"
    notes: list[str] = []
    with tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory:
        folder = Path(directory)
        ttls = QUICK_HELD_TTLS if arguments.quick else HELD_TTLS
        asyncio.run(_cost(arguments.store, name, arguments.ttl_s, rounds, ttls, samples))
        _rounds(_release, "takeover_after_release_ms", arguments, name, rounds, samples, folder)
        _rounds(_crash, "takeover_after_expiry_s", arguments, name, rounds, samples, folder)
        _rounds(_pause, "handled_after_pause", arguments, name, rounds, samples, folder)
        if count := samples.outcomes["paused in a commit"]:
            notes.append(
                f"{count} x paused inside a SQLite commit: the file stayed locked until the holder "
                "resumed, and the lease had no owner."
            )
        try:
            outage = outage_of(arguments.store)
        except NotPossibleError as error:
            notes.append(f"No outages: {error}.")
        else:
            notes.append(_outages(outage, arguments, name, min(rounds, 50), samples, folder))
    rows = _rows(samples, kind, arguments.ttl_s)
    report.draw(f"bench lease, {kind}, ttl {arguments.ttl_s:g} s", rows)
    print("\n".join(notes))
    settings = {"store": kind, "ttl_s": arguments.ttl_s, "rounds": rounds}
    if arguments.results is not None:
        quick = " --quick" if arguments.quick else ""
        command = (
            f"python -m bench lease --store {store_flag} --ttl-s {arguments.ttl_s:g} --rounds "
            f"{rounds}{quick}"
        )
        cell = f"{kind}, ttl {arguments.ttl_s:g} s"
        PAGE.write(arguments.results, cell, command, rows, notes)
    return report.publish(arguments.json, "lease", settings, rows)


async def _cost(
    url: str, name: str, ttl_s: float, rounds: int, ttls: int, samples: Samples
) -> None:
    samples.expect("acquire_ms", "renew_ms", count=rounds)
    samples.expect("requests_per_ttl")
    store = from_url(url)
    counting = Counting(store)
    lease = Lease(counting, LeaseSettings(name=name, owner="cost", ttl_s=ttl_s))
    try:
        for _ in range(rounds):
            begun_s = time.perf_counter()
            assert await lease.acquire()
            won_s = time.perf_counter()
            assert await lease.acquire()
            proven_s = time.perf_counter()
            samples.add("acquire_ms", (won_s - begun_s) * 1e3)
            samples.add("renew_ms", (proven_s - won_s) * 1e3)
            await lease.release()
        assert await lease.acquire()
        before = counting.requests
        await asyncio.sleep(ttls * ttl_s)
        assert lease.check_alive()
        samples.add("requests_per_ttl", (counting.requests - before) / ttls)
        await lease.release()
    except Exception as error:  # noqa: BLE001 - reported in the rows
        reason = f"{type(error).__name__}: {error}"
        samples.fail(reason, "acquire_ms", "renew_ms", "requests_per_ttl")
    finally:
        await lease.close()
        await store.close()


Round = Callable[["Pair", random.Random, Samples, float], None]


class Pair:
    """A lease holder and a successor that waits for the lease."""

    def __init__(self, start: Callable[[str], Contender]) -> None:
        self._start = start
        self.holder, self.successor = start("holder"), start("successor")

    def replace_holder(self) -> None:
        self.holder.reap()
        self.holder = self._start("holder")

    def settle(self) -> None:
        self.holder.send("want")
        self.holder.expect("granted")
        self.successor.send("want")

    def release_successor(self) -> None:
        self.successor.send("release")
        self.successor.expect("released")


def _rounds(
    one: Round,
    metric: str,
    arguments: argparse.Namespace,
    name: str,
    rounds: int,
    samples: Samples,
    folder: Path,
) -> None:
    """Run the rounds of one fault, each at a random phase of the renewals."""
    samples.expect(metric, count=rounds)
    rng = random.Random(f"{metric} of a lease")
    with ProcessGroup(folder) as group:
        pair = Pair(lambda owner: Contender(group, arguments.store, name, owner, arguments.ttl_s))
        try:
            for _ in range(rounds):
                one(pair, rng, samples, arguments.ttl_s)
        except (NotSeenError, NotMeasuredError, OSError) as error:
            samples.fail(error, metric)


def _release(pair: Pair, rng: random.Random, samples: Samples, ttl_s: float) -> None:
    pair.settle()
    time.sleep(0.2 + rng.uniform(0.0, ttl_s / 6))
    before_s = boot_time_s()
    pair.holder.send("release")
    granted = pair.successor.expect("granted")
    pair.holder.expect("released")
    samples.add("takeover_after_release_ms", (granted["at_s"] - before_s) * 1e3)
    pair.release_successor()


def _crash(pair: Pair, rng: random.Random, samples: Samples, ttl_s: float) -> None:
    pair.settle()
    time.sleep(rng.uniform(0.1, ttl_s * 0.8))
    pair.holder.signal(signal.SIGKILL)
    granted = pair.successor.expect("granted")
    with contextlib.suppress(NotMeasuredError):  # Read the killed holder's remaining events.
        pair.holder.expect()
    settings = LeaseSettings(name="x", owner="x", ttl_s=ttl_s)
    expires_at_s = pair.holder.valid_until + settings.margin_s
    samples.add("takeover_after_expiry_s", granted["at_s"] - expires_at_s)
    pair.release_successor()
    pair.replace_holder()


def _pause(pair: Pair, rng: random.Random, samples: Samples, ttl_s: float) -> None:
    pair.settle()
    time.sleep(rng.uniform(0.1, ttl_s / 2))
    pair.holder.signal(signal.SIGSTOP)
    taken = True
    try:
        pair.successor.expect("granted", within_s=PAUSE_TTLS * ttl_s)
    except NotSeenError:
        # Paused inside a commit, the holder keeps the SQLite file locked.
        taken = False
        samples.outcomes["paused in a commit"] += 1
    time.sleep(rng.uniform(0.0, 0.2))
    awake_s = boot_time_s()
    pair.holder.signal(signal.SIGCONT)
    pair.holder.expect("lost")
    time.sleep(AWAKE_S)
    samples.add("handled_after_pause", pair.holder.handled(awake_s, boot_time_s()))
    if not taken:
        pair.successor.expect("granted")
    pair.release_successor()


def _outages(
    outage: Outage,
    arguments: argparse.Namespace,
    name: str,
    rounds: int,
    samples: Samples,
    folder: Path,
) -> str:
    """Inject the longest outages that a holder should survive. Return a note for the results."""
    settings = LeaseSettings(name=name, owner="x", ttl_s=arguments.ttl_s)
    outage_s = settings.ttl_s - settings.margin_s - settings.renewal_s - 1.0
    metric = "outages_survived"
    if outage_s <= 0:
        outage.close()
        return f"No outages: a TTL of {settings.ttl_s:g} s is too short to survive one."
    samples.expect(metric, count=rounds)
    rng = random.Random("outages of a lease")
    group = ProcessGroup(folder)
    try:
        holder = Contender(group, outage.url, name, "holder", settings.ttl_s)
        holder.send("want")
        token = holder.expect("granted")["token"]
        for _ in range(rounds):
            time.sleep(rng.uniform(0.0, settings.renewal_s))
            outage.begin()
            time.sleep(outage_s)
            outage.end()
            back_s = boot_time_s()
            event = holder.expect("renewed", "lost")
            while event["event"] == "renewed" and event["at_s"] < back_s:
                event = holder.expect("renewed", "lost")
            survived = event["event"] == "renewed" and event["token"] == token
            samples.add(metric, 1.0 if survived else 0.0)
            if not survived:
                holder.send("want")
                token = holder.expect("granted")["token"]
        holder.send("release")
        holder.expect("released")
    except (NotSeenError, NotMeasuredError, OSError) as error:
        samples.fail(error, metric)
    finally:
        group.close()
        outage.close()
    return f"An outage lasts {outage_s:.2f} s: ttl − margin − one renewal − 1 s."


def _rows(samples: Samples, kind: str, ttl_s: float) -> list[Row]:
    metrics = (
        Metric("acquire_ms", "ms", "free → held", ACQUIRE_MS.get(kind)),
        Metric("renew_ms", "ms", "one round trip"),
        Metric("requests_per_ttl", "", "while held", 4.0),
        Metric("takeover_after_release_ms", "ms", "release → takeover", AFTER_RELEASE_MS.get(kind)),
        Metric("takeover_after_expiry_s", "s", "TTL expiry → takeover", AFTER_EXPIRY_S.get(kind)),
        Metric(
            "handled_after_pause",
            "",
            f"within {AWAKE_S:g} s of SIGCONT",
            0.0,
            by_worst=True,
            is_guard=True,
        ),
        Metric("outages_survived", "", "1 if survived", 1.0, at_least=True, by_worst=True),
    )
    setup = f"{kind}, ttl {ttl_s:g} s"
    return samples.rows([replace(one, note=f"{one.note}; {setup}") for one in metrics])
