"""A ledger's grant and its reply to a request can arrive in either order."""

import asyncio

from node.services.limits.requests import Request
from tests.scenarios.jobs.limits.scene import Scene


def test_grant_that_overtakes_the_reply_starts_the_step(monkeypatch):
    async def enter_slowly(request, *args, **options):
        may_start = await enter(request, *args, **options)
        await asyncio.sleep(0 if may_start else 1.5)  # the other step ends meanwhile
        return may_start

    enter = Request.enter
    monkeypatch.setattr(Request, "enter", enter_slowly)
    with Scene(running=1, work_s=1) as scene:
        scene.send("begin", "x", "y")
        scene.finish(2)
        first, second = scene.calls
        assert first.end <= second.start < first.end + 1
