"""The time for a page of ended jobs on PostgreSQL, with few and with ten times as many jobs."""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import json
import statistics
import tempfile
import time
from pathlib import Path

from bench.harness import flags
from bench.harness.databases import open_store
from bench.reporting.report import Metric, draw, publish
from node import ActorSystem, Entity, Run, job
from node.actors.calls.execution import hash_of
from node.journal.outcomes import OUTCOME_PREFIX
from node.journal.store import Commit, Name, Receipt
from node.journal.urls import journal_from_url
from node.management.messages import Request
from node.management.routes import Routes
from node.storage.work.payloads import encode_result

SIZES = {
    "jobs": (100_000, 2_000, "ended jobs in the large journal; the small one has a tenth"),
    "rounds": (5, 1, "rounds"),
}
FEW_ENTITIES = 2
PAGES = 20  # per round, journal and query
LIMIT = 100
BATCH = 500  # outcomes per transaction
RATIO_MAX = 1.5

Query = dict[str, str]


class Hook(Entity[None], name="bench-hook"):
    @job
    async def post(self, run: Run) -> None:
        pass


class Invoice(Entity[None], name="bench-invoice"):
    @job
    async def send(self, run: Run) -> None:
        pass


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    jobs, rounds, rows = sizes["jobs"], sizes["rounds"], []
    with (
        tempfile.TemporaryDirectory() as directory,
        open_store("postgresql", Path(directory)) as store,
    ):
        for spread, entities in (("many entities", jobs), ("few entities", FEW_ENTITIES)):
            urls = {count: store.new_url() for count in (jobs // 10, jobs)}
            for query, (few, many) in asyncio.run(_measure(urls, entities, rounds)).items():
                name = f"{spread}, {query}"
                ratios = [large / small for small, large in zip(few, many, strict=True)]
                rows.append(Metric(name, "ms", f"with {jobs:,} jobs").row(many, rounds))
                rows.append(
                    Metric(f"{name}: large / small", "×", target=RATIO_MAX).row(ratios, rounds)
                )
    draw("bench ended-jobs", rows, with_p95=False)
    return publish(arguments.json, "ended-jobs", sizes, rows)


async def store_outcomes(url: str, jobs: int, entities: int) -> None:
    """Store the outcome of one invoice, and then those of many hooks."""
    journal, done = journal_from_url(url), encode_result(None)
    try:
        for type_name, method, count in (
            ("bench-invoice", "send", 1),
            ("bench-hook", "post", jobs),
        ):
            receipt = Receipt(hash_of(f"{type_name}.{method}".encode()), done)
            for start in range(0, count, BATCH):
                receipts: dict[Name, dict[bytes, Receipt]] = {}
                for number in range(start, min(start + BATCH, count)):
                    name = Name("tenure", type_name, b"%d" % (number % entities))
                    key = OUTCOME_PREFIX + hash_of(b"%d" % number)
                    receipts.setdefault(name, {})[key] = receipt
                heads = filter(None, await journal.claim([*receipts]))
                await journal.append(
                    [Commit(h.id, h.epoch, h.version, receipts=receipts[h.name]) for h in heads]
                )
    finally:
        await journal.close()


async def _measure(
    urls: dict[int, str], entities: int, rounds: int
) -> dict[str, list[list[float]]]:
    """Return each journal's median per round, by query. They take turns, to share stalls."""
    members: list[tuple[Routes, dict[str, Query]]] = []
    async with contextlib.AsyncExitStack() as stack:
        for jobs, url in urls.items():
            await store_outcomes(url, jobs, entities)
            system = await stack.enter_async_context(ActorSystem(port=0, found=True, journal=url))
            system.host(Hook)
            system.host(Invoice)
            routes = Routes(system, None)
            members.append((routes, await _queries(routes, jobs)))
        medians: dict[str, list[list[float]]] = {name: [[], []] for name in members[0][1]}
        for name in [*medians] * rounds:
            pages = [[await _page_ms(r, its[name]) for r, its in members] for _ in range(PAGES)]
            for found, times in zip(medians[name], zip(*pages, strict=True), strict=True):
                found.append(statistics.median(times))
    return medians


async def _queries(routes: Routes, jobs: int) -> dict[str, Query]:
    hooks, middle = {"type": "bench-hook"}, ""
    for _ in range(jobs // 2 // LIMIT):
        middle = (await _page(routes, hooks | {"after": middle}))[1]
    return {
        "first page": hooks,
        "middle page": hooks | {"after": middle},
        "one entity": hooks | {"id": "0"},
        "a rare type": {"type": "bench-invoice"},
    }


async def _page(routes: Routes, query: Query) -> tuple[int, str]:
    request = Request("GET", "/work/ended", "127.0.0.1", {}, b"", query | {"limit": str(LIMIT)})
    found = json.loads((await routes.answer(request)).body)
    return len(found["items"]), found["next"]


async def _page_ms(routes: Routes, query: Query) -> float:
    began_at = time.perf_counter()
    count, _ = await _page(routes, query)
    assert count, query
    return 1000 * (time.perf_counter() - began_at)
