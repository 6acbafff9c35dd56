"""Page through many running and many stored entities, and time the member's longest pause.

The pause is the CPU time of the event loop's thread between two of its iterations, so other load
on the machine does not count.
"""

from __future__ import annotations

import argparse
import asyncio
import json
import tempfile
import time

from bench.harness import flags
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric
from node import Actor, ActorSystem, Ask, DurableActor, message, on
from node.journal.store import Commit, Name
from node.journal.urls import journal_from_url
from node.management.messages import Request
from node.management.routes import PAGE_MAX, Routes
from node.persistence.formats.state_forms import form_of
from node.tuning import limit_collection_pauses, tune_process

PAGE = Page("inspection.md", "Listing entities", "One member pages through `GET /entities`.")
BATCH = 1_000


@message("bench.inspection.ping")
class Ping(Ask[None]):
    pass


class Running(Actor):
    def __init__(self, entity_id: str) -> None:
        pass

    @on(Ping)
    def ping(self, msg: Ping) -> None:
        pass


class Stored(DurableActor[int]):
    pass


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--entities", type=int, default=1_000_000, help="of each kind")
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    with tempfile.TemporaryDirectory() as directory:
        results = asyncio.run(_measure(f"sqlite://{directory}/journal.db", arguments.entities))
    rows = []
    for name, found in results.items():
        wrong = [] if found["listed"] == arguments.entities else [f"listed {found['listed']:.0f}"]
        pause = Metric(f"{name}_pause_ms", "ms", "longest pause of the event loop, in CPU time")
        rows.append(Metric(f"{name}_s", "s", "all pages").row([found["took_s"]], 1, wrong))
        rows.append(pause.row([1000 * found["pause_s"]], 1, wrong))
    title = f"{arguments.entities:,} entities"
    report.draw(f"bench inspection: {title}", rows, with_p95=False)
    if arguments.results is not None:
        command = f"python -m bench inspection --entities {arguments.entities}"
        PAGE.write(arguments.results, title, command, rows)
    return report.publish(arguments.json, "inspection", {"entities": arguments.entities}, rows)


async def _measure(url: str, count: int) -> dict[str, dict[str, float]]:
    batches = [range(start, min(start + BATCH, count)) for start in range(0, count, BATCH)]
    journal, form = journal_from_url(url), form_of(Stored)
    events = [(form.kind, form.dump(0))]
    for batch in batches:
        heads = await journal.claim([Name("tenure", "stored", b"%d" % each) for each in batch])
        await journal.append([Commit(h.id, h.epoch, 0, 0, events) for h in heads if h])
    await journal.close()
    async with ActorSystem(port=0, found=True, journal=url, shutdown_timeout_s=600) as system:
        tune_process()
        limit_collection_pauses(system.runtime)
        sharding = system.cluster.sharding
        sharding.start(type_name="stored", actor=Stored)
        running = sharding.start(type_name="running", actor=Running, idle_s=None)
        for batch in batches:
            await asyncio.gather(*(running[str(each)].ask(Ping(), 60) for each in batch))
        routes = Routes(system, None)
        return {name: await _list(routes, name) for name in ("running", "stored")}


async def _list(routes: Routes, type_name: str) -> dict[str, float]:
    async def page(after: str) -> tuple[int, str | None]:
        query = {"type": type_name, "after": after, "limit": str(PAGE_MAX)}
        answer = await routes.answer(Request("GET", "/entities", "", {}, b"", query))
        found = json.loads(answer.body)
        return len(found["entities"]), found["next"]

    async def watch() -> None:
        while True:
            before = time.thread_time()
            await asyncio.sleep(0)
            result["pause_s"] = max(result["pause_s"], time.thread_time() - before)

    await routes.answer(Request("GET", "/entities/find", "", {}, b"", {"id": "-"}))  # imports
    result, began = {"listed": 0.0, "pause_s": 0.0}, time.monotonic()
    watching = asyncio.create_task(watch())
    after: str | None = ""
    while after is not None:
        listed, after = await page(after)
        result["listed"] += listed
    watching.cancel()
    return result | {"took_s": time.monotonic() - began}
