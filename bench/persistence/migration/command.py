"""Run `tenure migrate` on three members while callers pay, and kill the member that serves it.

The command is then repeated on another member. Each reply and each stored state is checked.
"""

from __future__ import annotations

import argparse
import asyncio
import random
import secrets
import signal
import sys
import tempfile
import time
from collections import Counter
from collections.abc import AsyncIterator
from pathlib import Path

from bench.harness import flags
from bench.harness.databases import KINDS, open_store
from bench.harness.facts import cpu_s
from bench.harness.processes import Member, Members, Process
from bench.persistence.migration.cents import Cents
from bench.persistence.migration.euros import Account, Euros
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric
from node import Client, TenureError
from node.journal.store import Commit, Event, Journal, Name
from node.journal.urls import journal_from_url
from node.persistence.formats.state_forms import form_of

PAGE = Page("migration.md", "Migrating entities", " ".join((__doc__ or "").split()))
TYPE = "bench-tenant"
BATCH = 1_000
CALLERS, PAUSE_S = 4, 0.05
WARM_UP_S = 5.0
RUN_MAX_S = 480.0
METRICS = (
    Metric("total_s", "s", "both commands, with their pauses"),
    Metric("per_entity_us", "µs", ""),
    Metric("cpu_per_entity_us", "µs", "of the two survivors, with the calls"),
    Metric("member_peak_mib", "MiB", "the larger resident peak of the two survivors"),
    Metric("calls", "", "during the migration"),
    Metric("p99_before_ms", "ms", "of calls before it"),
    Metric("p99_during_ms", "ms", "of calls during it, with the crash"),
    Metric("failed_calls", "", ""),
    Metric("wrong_values", "", "replies and stored states"),
)


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--entities", type=int, nargs="+", default=[10_000, 100_000])
    parser.add_argument("--store", choices=KINDS, default="postgresql")
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    rows = []
    for count in arguments.entities:
        with (
            tempfile.TemporaryDirectory() as directory,
            open_store(arguments.store, Path(directory)) as store,
            Members(Path(directory)) as group,
        ):
            found = asyncio.run(_Run(group, store.new_url(), count).measure())
        flaws = [name for name in ("failed_calls", "wrong_values") if found[name]]
        own = [metric.row([found[metric.name]], 1, flaws) for metric in METRICS]
        title = f"{count:,} entities on {arguments.store}"
        report.draw(f"bench migration: {title}", own, with_p95=False)
        if arguments.results is not None:
            command = f"python -m bench migration --entities {count} --store {arguments.store}"
            PAGE.write(arguments.results, title, command, own)
        rows += own
    return report.publish(arguments.json, "migration", {"entities": arguments.entities}, rows)


class _Run:
    """Entity n starts with a price of n + 1 euros."""

    def __init__(self, group: Members, url: str, count: int) -> None:
        self._group = group
        self._url = url
        self._count = count
        self._journal = journal_from_url(url)
        self._token = group.directory / "token"
        self._payments = Counter[int]()
        self._latencies_s: list[float] = []
        self._found = dict.fromkeys(("failed_calls", "wrong_values"), 0.0)
        self._is_over = False

    async def measure(self) -> dict[str, float]:
        try:
            async with asyncio.timeout(RUN_MAX_S):
                await self._fill()
                await self._under_load(self._start())
                await self._check()
        finally:
            await self._journal.close()
        return self._found

    async def _fill(self) -> None:
        form = form_of(Euros)
        for start in range(0, self._count, BATCH):
            numbers = range(start, min(start + BATCH, self._count))
            heads = await self._journal.claim([_name(number) for number in numbers])
            events = ([(form.kind, form.dump(Account(number + 1)))] for number in numbers)
            pairs = zip(heads, events, strict=True)
            await self._journal.append([Commit(h.id, h.epoch, 0, 0, e) for h, e in pairs if h])

    def _start(self) -> list[Member]:
        self._token.touch(0o600)
        self._token.write_text(secrets.token_hex(32))
        own = ["--journal", self._url, "--http-token-file", str(self._token)]
        members = self._group.start_three(
            http=True, app="bench.persistence.migration.cents", arguments=own
        )
        self._group.wait_all_up(members)
        return members

    async def _under_load(self, members: list[Member]) -> None:
        found, seeds = self._found, [member.address for member in members]
        async with Client(seeds=seeds) as client, asyncio.TaskGroup() as callers:
            await anext(aiter(client.entities(Euros).ids()))  # the members have checked the journal
            for index in range(CALLERS):
                callers.create_task(self._call(client, index))
            for _ in range(2):  # the first round allocates the shards
                await asyncio.sleep(WARM_UP_S)
                found["p99_before_ms"] = self._take_p99_ms()
            began_at = time.monotonic()
            used_s = _cpu_s(members[1:])
            await self._migrate(members)
            found["cpu_per_entity_us"] = 1e6 * (_cpu_s(members[1:]) - used_s) / self._count
            found["total_s"] = time.monotonic() - began_at
            self._is_over = True
        found["per_entity_us"] = 1e6 * found["total_s"] / self._count
        found["calls"] = len(self._latencies_s)
        found["p99_during_ms"] = self._take_p99_ms()
        found["member_peak_mib"] = max(map(_peak_mib, members[1:]))

    async def _call(self, client: Client, index: int) -> None:
        """Call odd entities, each from one caller, so that every reply is known."""
        rng, tenants = random.Random(index), client.entities(Euros)
        while not self._is_over:
            number = rng.randrange(2 * index + 1, self._count, 2 * CALLERS)
            began_at = time.monotonic()
            self._payments[number] += 1
            try:
                euros = await tenants[_name(number).entity_id.decode()].pay()
            except TenureError:
                self._found["failed_calls"] += 1
            else:
                self._found["wrong_values"] += euros != number + 1 + self._payments[number]
            self._latencies_s.append(time.monotonic() - began_at)
            await asyncio.sleep(PAUSE_S)

    def _take_p99_ms(self) -> float:
        taken, self._latencies_s = sorted(self._latencies_s), []
        return 1000 * taken[len(taken) * 99 // 100] if taken else float("nan")

    async def _migrate(self, members: list[Member]) -> None:
        first, middle = self._command(members[0]), _name(self._count // 4 * 2)
        while (head := await self._journal.head(middle)) and head.seq == 1:
            if not first.running:
                break
            await asyncio.sleep(0.01)
        if not first.running:
            raise RuntimeError(f"the command has ended before the crash:\n{first.log()}")
        members[0].signal(signal.SIGKILL)
        second = self._command(members[1])
        if await asyncio.to_thread(second.process.wait, RUN_MAX_S):
            raise RuntimeError(f"the repeated command has failed:\n{second.log()}")

    def _command(self, member: Member) -> Process:
        own = ["migrate", TYPE, "--http", str(member.http), "--token-file", str(self._token)]
        return self._group.spawn(f"migrate-{member.name}", [sys.executable, "-m", "node", *own])

    async def _check(self) -> None:
        form, right = form_of(Cents), set()
        async for number, event in _states(self._journal):
            paid = self._payments[number]
            if event == (form.kind, form.dump(Account(100 * (number + 1 + paid), paid))):
                right.add(number)
        self._found["wrong_values"] += self._count - len(right)


async def _states(journal: Journal) -> AsyncIterator[tuple[int, Event]]:
    position = 0
    while (page := await journal.read("tenure", TYPE, position)).entries:
        position = page.position
        for entry in page.entries:
            yield int(entry.entity_id), (entry.kind, entry.data)


def _name(number: int) -> Name:
    return Name("tenure", TYPE, b"%09d" % number)


def _cpu_s(members: list[Member]) -> float:
    return sum(cpu_s(member.process.pid) for member in members)


def _peak_mib(member: Member) -> float:
    status = Path(f"/proc/{member.process.pid}/status").read_text()
    return int(status.partition("VmHWM:")[2].split()[0]) / 1024
