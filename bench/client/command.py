"""Time sequential asks to actors on another process, from a member and from clients.

This process is a member that hosts nothing, and it is the clients' only seed, so they have to find
the host themselves. The callers take turns, and each ratio compares the medians of one round.
"""

from __future__ import annotations

import argparse
import asyncio
import itertools
import statistics
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import uvloop

from bench.harness.flags import above, add_outputs, add_quick
from bench.harness.ports import free_port
from bench.harness.processes import Members
from bench.reporting.pages import Page
from bench.reporting.report import Metric, draw, publish
from examples.counter import Add, Counter
from node import ActorSystem, BlockingClient, Client

PAGE = Page("client.md", "Clients", "Median latency of sequential asks to another process.")
SHARDS, ENTITIES = 16, 64
TIMEOUT_S = 30.0
TARGET = 2.0
CALLERS = ("member", "client", "blocking client")


class Tally(Counter):
    """A counter as an entity."""

    def __init__(self, _entity_id: str) -> None:
        super().__init__()


def setup(system: ActorSystem) -> None:
    """The application of the host."""
    system.cluster.singleton.start(type_name="counter", actor=Counter)
    system.cluster.sharding.start(type_name="tally", actor=Tally, shard_count=SHARDS)


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--rounds", type=above(0), default=15, metavar="N", help="default 15")
    add_quick(parser)
    add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    rounds, asks = (1, 100) if arguments.quick else (arguments.rounds, 3000)
    with tempfile.TemporaryDirectory() as directory, Members(Path(directory)) as members:
        host = members.start("host", port=free_port(), app=f"{__name__}:setup")
        members.wait("the host is up", host.up_members, TIMEOUT_S)
        medians = uvloop.run(_measure(host.address, rounds, asks))
    rows = []
    for subject in ("singleton", "entity"):
        base = medians[subject, "member"]
        for caller in CALLERS:
            values = medians[subject, caller]
            rows.append(Metric(f"{subject} ask, {caller}", "µs").row(values, rounds))
            if caller != "member":
                ratios = [value / own for value, own in zip(values, base, strict=True)]
                target = TARGET if caller == "client" else None
                metric = Metric(f"{subject} ask, {caller} / member", "×", target=target)
                rows.append(metric.row(ratios, rounds))
    draw("bench client", rows, with_p95=False)
    if arguments.results is not None:
        command = f"python -m bench client --rounds {rounds}"
        if arguments.quick:
            command += " --quick"
        PAGE.write(arguments.results, "Results", command, rows)
    return publish(arguments.json, "client", {"rounds": rounds, "asks": asks}, rows)


async def _measure(host: str, rounds: int, asks: int) -> dict[tuple[str, str], list[float]]:
    medians: dict[tuple[str, str], list[float]] = {}
    async with ActorSystem(port=0, seeds=[host]) as system:
        cluster = system.cluster
        counter = cluster.singleton.start_proxy(type_name="counter")
        tallies = cluster.sharding.start_proxy(type_name="tally", shard_count=SHARDS)
        await cluster.up(2)
        seeds = [cluster.self_id.address]
        blocking = BlockingClient(seeds=seeds)
        async with Client(seeds=seeds) as client:
            handles: dict[str, tuple[Any, Any]] = {
                "member": (counter, tallies),
                "client": (client.singleton("counter"), client.entities("tally")),
                "blocking client": (blocking.singleton("counter"), blocking.entities("tally")),
            }
            for number in range(rounds + 1):
                for caller, (singleton, entities) in handles.items():
                    each = [entities[str(index)] for index in range(ENTITIES)]
                    for subject, refs in (("singleton", [singleton]), ("entity", each)):
                        if caller == "blocking client":
                            median = await asyncio.to_thread(_time_blocking, refs, asks)
                        else:
                            median = await _time(refs, asks)
                        if number:  # the first round starts the entities and finds the routes
                            medians.setdefault((subject, caller), []).append(median)
        await asyncio.to_thread(blocking.close)
    return medians


async def _time(refs: Sequence[Any], asks: int) -> float:
    stamps = [time.perf_counter()]
    for number in range(asks):
        await refs[number % len(refs)].ask(Add(1), TIMEOUT_S)
        stamps.append(time.perf_counter())
    return _median_us(stamps)


def _time_blocking(refs: Sequence[Any], asks: int) -> float:
    stamps = [time.perf_counter()]
    for number in range(asks):
        refs[number % len(refs)].ask(Add(1), TIMEOUT_S)
        stamps.append(time.perf_counter())
    return _median_us(stamps)


def _median_us(stamps: Sequence[float]) -> float:
    return 1e6 * statistics.median(end - start for start, end in itertools.pairwise(stamps))
