"""The time and memory in which `tenure check` replays waiting jobs, beside other entities."""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import itertools
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import cast

from bench.harness import flags
from bench.harness.databases import KINDS, open_store
from bench.harness.processes import ROOT
from bench.persistence import job_check_app
from bench.reporting.report import Metric, draw, publish
from node import ActorSystem
from node.jobs.entry import JobEntry
from node.journal.store import Commit, Loaded, Name, Span
from node.journal.urls import journal_from_url
from node.persistence.service import Persistence
from node.storage.formats.job_rows import JOB_PREFIX

SIZES = {
    "jobs": (10_000, 100, "waiting jobs, each in an entity of its own"),
    "others": (500_000, 1_000, "entities without a job, in the second half of the run"),
    "rounds": (3, 1, "rounds"),
}
TIME_MAX_S, MEMORY_MAX_MB = 60.0, 500.0
BATCH = 500
SAMPLE_S = 0.1
HANG_S = 1800.0
# `stored-data` reads other entities until its own time is up.
IGNORED = ("stored-data", "replication", "privileges", "connections")


def add_arguments(parser: argparse.ArgumentParser) -> None:
    text = "comma-separated databases (both)"
    parser.add_argument("--stores", type=flags.names(KINDS), default=KINDS, help=text)
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    jobs, rounds, rows = sizes["jobs"], sizes["rounds"], []
    for kind in arguments.stores:
        with tempfile.TemporaryDirectory() as directory, open_store(kind, Path(directory)) as store:
            url = store.new_url()
            asyncio.run(store_jobs(url, jobs))
            for others in (0, sizes["others"]):
                asyncio.run(_store_others(url, others))
                took_s, cpu_s, peak_mb = zip(
                    *(_check(url, jobs) for _ in range(rounds)), strict=True
                )
                name = f"{kind}, {jobs:,} jobs and {others:,} other entities"
                rows += [
                    Metric(f"{name}: time", "s", target=TIME_MAX_S).row(took_s, rounds),
                    Metric(f"{name}: CPU time", "s", "without the server").row(cpu_s, rounds),
                    Metric(f"{name}: memory", "MB", target=MEMORY_MAX_MB).row(peak_mb, rounds),
                ]
    draw("bench job-check", rows, with_p95=False)
    return publish(arguments.json, "job-check", sizes, rows)


async def store_jobs(url: str, jobs: int) -> None:
    """Let a member run the jobs up to their waits."""
    async with ActorSystem(port=0, found=True, journal=url) as system, asyncio.timeout(HANG_S):
        orders = system.host(job_check_app.Order, entities_max=4 * BATCH)
        working = cast("Persistence", system.runtime.persistence()).work_tables.working
        await orders["idle"].fill(1)
        for numbers in itertools.batched(range(jobs), BATCH, strict=False):
            await asyncio.gather(*(orders[f"{each}-job"].place(each) for each in numbers))
            while not all(  # noqa: ASYNC110 - nothing announces a rest
                cast("JobEntry", job).rest.waiting
                for work in working
                for job in work.rows(JOB_PREFIX).values()
            ):
                await asyncio.sleep(SAMPLE_S)


async def _store_others(url: str, count: int) -> None:
    """Copy the state of the idle entity to ids that lie between those of the jobs."""
    journal, idle = journal_from_url(url), Name("tenure", "bench-order", b"idle")
    try:
        head = await journal.head(idle)
        assert head is not None
        (page,) = await journal.load([Span(head)])
        assert isinstance(page, Loaded)
        for numbers in itertools.batched(range(count), BATCH, strict=False):
            heads = await journal.claim([idle._replace(entity_id=b"%d" % each) for each in numbers])
            await journal.append(
                [Commit(h.id, h.epoch, h.version, h.seq, page.events) for h in heads if h]
            )
    finally:
        await journal.close()


def _check(url: str, jobs: int) -> tuple[float, float, float]:
    """Return the elapsed time, and the CPU time and peak memory of the command's processes."""
    command = [sys.executable, "-m", "node", "check", "--json", "--found", "--journal", url]
    command += ["--app", job_check_app.__name__, *(f"--ignore={each}" for each in IGNORED)]
    before, peak_mb = os.times(), 0.0
    with subprocess.Popen(
        command, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
    ) as check:
        while check.poll() is None:
            peak_mb = max(peak_mb, _memory_mb(check.pid))
            time.sleep(SAMPLE_S)
            if os.times().elapsed > before.elapsed + HANG_S:
                check.kill()
        rows = json.loads(check.communicate()[0])
    after = os.times()
    (row,) = (each for each in rows if each["check"] == "jobs")
    assert row["explain"].startswith(f"{jobs} of {jobs} jobs"), row
    cpu_s = sum(after[2:4]) - sum(before[2:4])
    return after.elapsed - before.elapsed, cpu_s, peak_mb


def _memory_mb(pid: int) -> float:
    """Add up the peaks of a process and of its current children."""
    with contextlib.suppress(OSError):  # it has ended
        peak = re.search(r"VmHWM:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())
        children = Path(f"/proc/{pid}/task/{pid}/children").read_text().split()
        own_mb = int(peak[1]) * 1024 / 1e6 if peak else 0.0
        return own_mb + sum(_memory_mb(int(each)) for each in children)
    return 0.0
