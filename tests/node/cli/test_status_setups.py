"""`tenure status` and `tenure check` on unusual set-ups."""

import asyncio
import json
from pathlib import Path

import aiohttp
import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from node import ActorSystem
from node.cli import main
from node.journal.memory import MemoryJournal
from node.management.server import reserve, start_management
from node.operations.reports.overview import Overview
from tests.node.journal.starts import Page
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.slow, pytest.mark.core]


async def test_a_proxy_may_block_the_route_of_problems(capsys):
    async def forward(request):
        if request.path == "/problems":
            return web.Response(status=403, text="<h1>Forbidden</h1>")
        async with aiohttp.request("GET", f"http://{server.address}{request.path}") as reply:
            return web.Response(status=reply.status, body=await reply.read())

    async with ActorSystem(port=0, found=True) as system, RawTestServer(forward) as proxy:
        server = await start_management(system, reserve("127.0.0.1", 0))
        flags = ["--json", f"--http=127.0.0.1:{proxy.port}", f"--timeout-s={PATIENCE_S}"]
        try:
            assert await asyncio.to_thread(main, ["status", *flags]) == 0
        finally:
            await server.close()
    assert json.loads(capsys.readouterr().out)["problems"] is None


async def test_the_location_of_a_custom_journal_may_be_a_path():
    class Custom(MemoryJournal):
        location = Path("journal")

    async with ActorSystem(port=0, found=True, journal=Custom()) as system:
        await system.host(Page)["a"].visit.options(timeout_s=PATIENCE_S)()
        overview = await Overview(system.reporter).read()
    assert [each["report"] for each in overview["members"]] == ["fresh"]


@pytest.mark.parametrize(("word", "status"), [("on", "ok"), ("off", "skipped")])
async def test_status_and_check_say_whether_self_fencing_is_on(word, status, tmp_path, capsys):
    async def output(*words):
        await asyncio.to_thread(main, words)
        return capsys.readouterr().out

    store, is_on = f"sqlite:{tmp_path}/store.db", word == "on"
    settings = {"store": store, "protection": "downing+lease", "self_fencing": is_on}
    planned = [f"--store={store}", "--protection=downing+lease", *["--self-fencing"] * is_on]
    async with ActorSystem(port=0, **settings) as system:
        await until(lambda: system.ready()[0])
        server = await start_management(system, reserve("127.0.0.1", 0))
        running = [f"--http={server.address}", f"--timeout-s={PATIENCE_S}"]
        try:
            text = await output("status", *running)
            cluster = json.loads(await output("status", "--json", *running))
            checks = [await output("check", "--json", *flags) for flags in (planned, running)]
        finally:
            await server.close()
    assert f"self-fencing of this member: {word}\n" in text
    for rows in map(json.loads, checks):
        [row] = (row for row in rows if row["check"] == "self-fencing")
        assert (row["status"], row["explain"].partition(":")[0]) == (status, word)
    assert cluster["self_fencing"] is is_on
