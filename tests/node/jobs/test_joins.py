"""Joined and plain tasks on real event loops, with a real HTTP client and compiled code."""

import asyncio
import importlib
import os
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

import httpx
import pytest

from node import ActorSystem, Entity, Run, command, job
from node.journal.memory import MemoryJournal
from tests.processes.agents import joined_tasks
from tests.support.waiting import PATIENCE_S, until

pytestmark = pytest.mark.asyncio_versions


@pytest.mark.parametrize("protection", ["none", "downing"])
async def test_exactly_the_steps_of_plain_tasks_are_refused(protection):
    await joined_tasks.check(is_eager=False, protection=protection, cluster_name="joins")


@pytest.mark.parametrize("protection", ["none", "downing"])
def test_eager_tasks_follow_the_same_rule(protection):
    asyncio.run(joined_tasks.check(is_eager=True, protection=protection, cluster_name="joins"))


class Crawl(Entity[None], name="joins.crawl"):
    def __init__(self, _, body):
        self.body = body

    @command
    def begin(self) -> None:
        self.work.start("work")

    @job(backoff_s=0.01)
    async def work(self, run: Run):
        return await self.body(run)


async def outcome_of(body, caplog):
    """Return the job's result, or "refused"."""

    def is_refused():
        return any("run.gather(...)" in getattr(each, "error", "") for each in caplog.records)

    settings = {"port": 0, "found": True, "protection": "none", "journal": MemoryJournal()}
    async with ActorSystem(**settings) as system:
        crawl = system.host(Crawl, body)["x"]
        await crawl.begin()
        result = asyncio.ensure_future(crawl.work.result("work", timeout_s=PATIENCE_S))
        await until(lambda: result.done() or is_refused(), "the job's end")
        return "refused" if result.cancel() else result.result()


@pytest.mark.parametrize(("gather", "expected"), [("run", ["ok"] * 5), ("asyncio", "refused")])
async def test_no_page_is_lost_to_an_http_client_that_a_failure_closes(gather, expected, caplog):
    async def serve(reader, writer):
        requests.append(await reader.readuntil(b"\r\n\r\n"))
        status = 500 if len(requests) == 5 else 200  # the other four are then under way
        await until(lambda: len(requests) >= 5, "all requests")
        await asyncio.sleep(0 if status == 500 else 0.1)
        writer.write(b"HTTP/1.1 %d X\r\ncontent-length: 2\r\n\r\nok" % status)
        writer.close()

    async def fetch(client) -> str | None:
        try:
            return (await client.get(url)).raise_for_status().text
        except httpx.TransportError:
            return None

    async def body(run):
        async with httpx.AsyncClient(trust_env=False, verify=False, timeout=PATIENCE_S) as client:
            steps = (run.step(str(number), fetch, client) for number in range(5))
            return await (run if gather == "run" else asyncio).gather(*steps)

    requests = []
    async with await asyncio.start_server(serve, "127.0.0.1", 0) as server:
        url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
        assert await outcome_of(body, caplog) == expected
    assert len(requests) == (6 if gather == "run" else 0)


COMPILED = """
import asyncio, contextlib
from typing import Any

async def gathered(client: Any, gather: Any, steps: Any) -> Any:
    with contextlib.closing(client):
        return await gather(*steps)

async def grouped(client: Any, steps: Any) -> Any:
    with contextlib.closing(client):
        async with asyncio.TaskGroup() as group:
            tasks = [group.create_task(each) for each in steps]
    return [each.result() for each in tasks]
"""


@pytest.mark.core
@pytest.mark.dev_extra
@pytest.mark.skipif(
    not (shutil.which("cc") and Path(sysconfig.get_path("include"), "Python.h").exists()),
    reason="mypyc needs a C compiler and Python's headers",
)
async def test_compiled_code_follows_the_same_rule(tmp_path, monkeypatch, caplog):
    """Its calls have no frames, so the caller of `asyncio.gather` seems to be `wait_for`."""

    class Client:
        is_open = True

        def close(self):
            self.is_open = False

        async def size(self, fails):
            await asyncio.sleep(0 if fails else 0.1)
            if fails:
                raise ConnectionError
            return 10 if self.is_open else 0

    def measuring(measure):
        async def body(run):
            client = Client()
            steps = [run.step(str(n), client.size, (n, run.attempt) == (0, 1)) for n in range(4)]
            return await asyncio.wait_for(measure(run, client, steps), PATIENCE_S)

        return body

    source = tmp_path / "joins_compiled.py"
    source.write_text(COMPILED)
    await asyncio.to_thread(
        subprocess.run,
        [sys.executable, "-m", "mypyc", source.name],
        cwd=tmp_path,
        env=os.environ | {"MYPYC_OPT_LEVEL": "0", "MYPYC_DEBUG_LEVEL": "0"},
        check=True,
        timeout=300,
    )
    source.unlink()
    monkeypatch.syspath_prepend(tmp_path)
    compiled = importlib.import_module(source.stem)
    for measure, expected in [
        (lambda run, client, steps: compiled.gathered(client, run.gather, steps), [10] * 4),
        (lambda _, client, steps: compiled.grouped(client, steps), [10] * 4),
        (lambda _, client, steps: compiled.gathered(client, asyncio.gather, steps), "refused"),
    ]:
        assert await outcome_of(measuring(measure), caplog) == expected
