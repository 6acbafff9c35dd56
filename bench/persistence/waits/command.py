"""Jobs that wait, on PostgreSQL with fsync on. A ratio compares two measurements of one run."""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import signal
import sys
import tempfile
from collections import Counter, defaultdict
from collections.abc import Awaitable, Callable
from functools import partial
from pathlib import Path
from statistics import median

from bench.harness import flags
from bench.harness.databases import Store, open_store
from bench.harness.facts import boottime_s, cpu_s
from bench.harness.ports import free_port
from bench.harness.processes import Members
from bench.harness.session import resident_bytes
from bench.persistence.database.counting import GetRequests
from bench.persistence.timing import TIMEOUT_S, require
from bench.persistence.waits import app
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row
from node import Client

PAGE = Page("waits.md", "Waiting jobs", __doc__ or "")
TITLE = "Approvals, a loop and sleeps"
SIZES: flags.Sizes = {
    "jobs": (100_000, 500, "waiting jobs, which are compared with a hundredth of them"),
    "idle-s": (30.0, 2.0, "seconds for which an idle member's requests are counted"),
    "samples": (200, 5, "timed calls of each kind, at most half of the jobs"),
    "turns": (1_000, 10, "waits of a loop, which is also replayed at ten times as many"),
    "sleeps": (10_000, 500, "sleeps that end together"),
}
CALLERS = 64
BURST_MAX, LOOP_REPLAYS = 5_000, 5
PAUSE_S = 0.02  # lets the work that follows a timed call end before the next
RUN_MAX_S = 1_800.0
ROWS = "tenure_journal_reminders"
NOW_US = "(extract(epoch FROM now()) * 1e6)::bigint"
HOUR_US = 3_600_000_000


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    with tempfile.TemporaryDirectory() as folder, open_store("postgresql", Path(folder)) as store:
        rows = asyncio.run(asyncio.wait_for(_Run(store).measure(**sizes), RUN_MAX_S))
    report.draw(TITLE, rows, with_p95=False)
    if arguments.results is not None:
        words = flags.spelled(arguments, "quick", *SIZES)
        PAGE.write(arguments.results, TITLE, f"python -m bench waits{words}", rows)
    return report.publish(arguments.json, "waits", sizes, rows)


class _Run:
    def __init__(self, store: Store) -> None:
        self._store = store
        self._rows: list[Row] = []

    async def measure(
        self, jobs: int, idle_s: float, samples: int, turns: int, sleeps: int
    ) -> list[Row]:
        own = ["--journal", self._store.new_url()]
        with Members(self._store.directory) as group:
            member = group.start("only", port=free_port(), app=app.__name__, arguments=own)
            group.wait_all_up([member])
            async with Client(seeds=[member.address]) as client:
                single = _OneMember(self, client, member.process.pid)
                start_s = await single.at_rest(jobs, idle_s)
                await single.daily_replays("burst_replay", min(jobs, BURST_MAX), 0.0)
                await single.daily_replays("spread_replay", round(2 * idle_s) or 1, 1.0)
                await single.cold_calls(min(samples, jobs // 2))
                await single.loop(turns, samples)
        own = ["--journal", self._store.new_url()]
        with Members(self._store.directory) as group:
            members = group.start_three(app=app.__name__, arguments=own)
            group.wait_all_up(members)
            async with Client(seeds=[member.address for member in members]) as client:
                await self._sleeps(group, client, sleeps, 10.0 + 2 * sleeps * start_s)
        return self._rows

    def add(self, metric: Metric, *values: float) -> float:
        """Add a row, and return its median."""
        self._rows.append(metric.row(values, len(values)))
        print(f"{metric.name}: {median(values):.4g} {metric.unit}", file=sys.stderr)
        return median(values)

    async def sql(self, query: str) -> list[str]:
        assert self._store.server is not None
        text = f"\\connect {self._store.latest}\n{query};"
        return await asyncio.to_thread(self._store.server.ask, text)

    async def count_rows(self, where: str = "true") -> int:
        """Count the stored jobs."""
        (line,) = await self.sql(f"SELECT count(*) FROM {ROWS} WHERE {where}")
        return int(line)

    async def _sleeps(self, group: Members, client: Client, count: int, lead_s: float) -> None:
        """Kill a member once a quarter of the jobs have made the call that follows their sleep."""

        async def rung() -> Counter[int]:
            calls = (bells[str(n)].rung.options(timeout_s=TIMEOUT_S)() for n in range(app.BELLS))
            return Counter(number for each in await asyncio.gather(*calls) for number in each)

        async def missing_before_kill() -> int:
            return max(0, count // 4 - len(await rung()))

        alarms, bells = client.entities(app.Alarm), client.entities(app.Bell)
        end_at = boottime_s() + lead_s
        await _each(range(count), lambda n: alarms[str(n)].begin(end_at - boottime_s()))
        await asyncio.sleep(end_at - 1.0 - boottime_s())
        require("sleeps that have ended early, or begun too late", len(await rung()), 0)
        await _until_none(missing_before_kill, 0.05)
        before = len(await rung())
        group.members[0].signal(signal.SIGKILL)
        with contextlib.suppress(TimeoutError):  # the remaining jobs count as lost
            await _until_none(self.count_rows, 0.5)
        total_s, found = boottime_s() - end_at, await rung()
        self.add(Metric("sleeps_before_kill", "", f"of {count:,}, on three members"), before)
        self.add(Metric("sleeps_total_s", "s", "from their deadline until all jobs end"), total_s)
        for name, wrong in (("lost", count - len(found)), ("doubled", found.total() - len(found))):
            flaws = [f"{wrong} were {name}"] if wrong else []
            self._rows.append(Metric(f"sleeps_{name}", target=0).row([wrong], 1, flaws))


class _OneMember:
    def __init__(self, run: _Run, client: Client, pid: int) -> None:
        self._run = run
        self._add = run.add
        self._requests = client.entities(app.Request)
        self._probe = client.entities(app.PROBE)["probe"]
        self._pid = pid
        self._idle = 0.0, 0.0  # its requests and CPU seconds, per second

    async def at_rest(self, jobs: int, idle_s: float) -> float:
        """Return the seconds that it took to start a job."""
        few, memory, rates = jobs // 100, [], []
        for name, numbers in (("few", range(few)), ("many", range(few, jobs))):
            began_at = boottime_s()
            await _each(numbers, lambda number: self._requests[str(number)].begin())
            start_s = (boottime_s() - began_at) / len(numbers)
            await self._until_empty()
            require("waiting jobs", await self._run.count_rows(f"due_us > {NOW_US}"), numbers.stop)
            requests, used_s = await self._journal_requests(), cpu_s(self._pid)
            await asyncio.sleep(idle_s)
            rate = (await self._journal_requests() - requests) / idle_s
            self._idle = rate, (cpu_s(self._pid) - used_s) / idle_s
            note = f"with {numbers.stop:,} waiting jobs"
            rates.append(self._add(Metric(f"idle_requests_{name}", "/s", note), rate))
            mib = resident_bytes(self._pid) / 2**20
            memory.append(self._add(Metric(f"memory_{name}", "MiB", note), mib))
        self._add(Metric("idle_requests_ratio", "×", "many / few", 1.2), rates[1] / rates[0])
        self._add(Metric("memory_ratio", "×", "many / few", 1.2), memory[1] / memory[0])
        self._add(Metric("starts", "/s", f"of jobs, by {CALLERS} callers"), 1 / start_s)
        return start_s

    async def daily_replays(self, name: str, count: int, apart_s: float) -> None:
        """Make rows due, as the passing of a day does. What an idle member uses is left out."""
        began_at, requests, used_s = boottime_s(), await self._journal_requests(), cpu_s(self._pid)
        first = f"SELECT stream, row_number() OVER () AS place FROM {ROWS} LIMIT {count}"
        await self._run.sql(
            f"UPDATE {ROWS} AS job SET due_us = {NOW_US} + place * {int(apart_s * 1e6)} "
            f"FROM ({first}) AS chosen WHERE job.stream = chosen.stream"
        )
        await asyncio.sleep(count * apart_s)
        await _until_none(lambda: self._run.count_rows(f"due_us < {NOW_US} + {HOUR_US}"), 1.0)
        await self._until_empty()
        idle_requests, idle_s = (rate * (boottime_s() - began_at) for rate in self._idle)
        requests = await self._journal_requests() - requests - round(idle_requests)
        used_s = cpu_s(self._pid) - used_s - idle_s
        note = f"per job, of {count:,} that are due {apart_s:g} s apart"
        self._add(Metric(f"{name}_cpu", "µs", f"of the member {note}"), 1e6 * used_s / count)
        self._add(Metric(f"{name}_requests", "", f"to the database {note}"), requests / count)

    async def cold_calls(self, count: int) -> None:
        """Alternate three calls, each to an entity that has left memory."""
        await _each(range(count), lambda number: self._requests[f"plain-{number}"].write())
        await self._until_empty()
        found = defaultdict[str, list[float]](list)
        for number in range(count):
            for name, entity_id in (("write", f"plain-{number}"), ("command", str(count + number))):
                before = await self._journal_requests()
                found[name].append(await _timed_ms(self._requests[entity_id].write))
                found[f"{name}_requests"].append(await self._journal_requests() - before)
            began_at = boottime_s()
            await self._requests[str(number)].approve()
            replied_at, paid_at = boottime_s(), await self._marked_at(str(number))
            found["wake"].append(1000 * (paid_at - replied_at))
            found["approval"].append(1000 * (paid_at - began_at))
            await asyncio.sleep(PAUSE_S)
        write_ms = self._add(Metric("cold_write", "ms", "without a job"), *found["write"])
        for name, note, target in (
            ("command", "the same write, with a resting job", None),
            ("wake", "from the approval's reply to the job's next step", 4.0),
            ("approval", "from the approval's call to that step", None),
        ):
            ms = self._add(Metric(f"cold_{name}", "ms", note), *found[name])
            self._add(Metric(f"cold_{name}_ratio", "×", "/ cold_write", target), ms / write_ms)
        for name in ("write_requests", "command_requests"):
            self._add(Metric(f"cold_{name}", "", "to the database"), *found[name])

    async def loop(self, turns: int, samples: int) -> None:
        """Time a long loop beside a new one, and its replay beside a cold write."""
        done = Counter[str]()

        async def turn(name: str) -> None:
            await self._requests[name].approve()
            done[name] += 1
            await self._marked_at(f"{name}/{done[name]}")

        await self._requests["long"].begin_loop()
        for name, length in (("loop", turns), ("long_loop", 10 * turns)):
            while done["long"] < length:
                await turn("long")
            cold, note = [], f"after {length:,} waits"
            for _ in range(LOOP_REPLAYS):
                await self._until_empty()
                plain = [await _timed_ms(self._requests[f"plain-{n}"].write) for n in range(5)]
                cold.append((await _timed_ms(self._requests["long"].write), median(plain)))
            replay = Metric(f"{name}_replay", "ms", f"a cold write {note}")
            self._add(replay, *(ms for ms, _ in cold))
            ratio = Metric(f"{name}_replay_ratio", "×", "/ one without a job")
            self._add(ratio, *(ms / plain_ms for ms, plain_ms in cold))
            await self._requests[name].begin_loop()
            old, new = partial(turn, "long"), partial(turn, name)
            ratios = [await _timed_ms(old) / await _timed_ms(new) for _ in range(samples // 4)]
            text = f"a turn in memory {note} / one of a new loop"
            self._add(Metric(f"{name}_turn_ratio", "×", text), *ratios)

    async def _until_empty(self) -> None:
        await _until_none(lambda: self._probe.ask(app.CountRunning(), TIMEOUT_S), 0.2)

    async def _journal_requests(self) -> int:
        return await self._probe.ask(GetRequests(), TIMEOUT_S)

    async def _marked_at(self, name: str) -> float:
        return await self._probe.ask(app.GetMark(name), TIMEOUT_S)


async def _each(numbers: range, call: Callable[[int], Awaitable[object]]) -> None:
    async def caller(first: int) -> None:
        for number in numbers[first::CALLERS]:
            await call(number)

    await asyncio.gather(*map(caller, range(CALLERS)))


async def _until_none(count: Callable[[], Awaitable[int]], pause_s: float) -> None:
    async with asyncio.timeout(TIMEOUT_S):
        while await count():  # noqa: ASYNC110 - another process has the answer
            await asyncio.sleep(pause_s)


async def _timed_ms(call: Callable[[], Awaitable[object]]) -> float:
    began_at = boottime_s()
    await call()
    taken_s = boottime_s() - began_at
    await asyncio.sleep(PAUSE_S)
    return 1000 * taken_s
