"""The report of lasting problems does not break the status of unusual set-ups."""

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
from node.monitoring.overview import Overview
from tests.node.cli.test_mounted_journal import Notes
from tests.support.waiting import PATIENCE_S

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
        await system.host(Notes)["a"].add.options(timeout_s=PATIENCE_S)()
        overview = await Overview(system.reporter).read()
    assert [each["report"] for each in overview["members"]] == ["fresh"]
