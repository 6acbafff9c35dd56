"""A rolling update of real members repeats no step, although jobs arrive all the time."""

import asyncio
import json

import pytest

from tests.postgresql import renders_app
from tests.postgresql.production_site import HOSTS, ProductionSite, shell
from tests.postgresql.renders_app import CALLS, STEPS, Film
from tests.support.waiting import block_until, until

__all__ = ["shell"]

pytestmark = [pytest.mark.postgresql, pytest.mark.linux("binds a second loopback address")]
JOBS_MAX = 1000
JOB_EVERY_S = 0.4


@pytest.mark.parametrize("is_paused", [pytest.param(False, marks=pytest.mark.core), True])
async def test_a_rolling_update_repeats_no_step(shell, url, capsys, is_paused):
    site = ProductionSite(shell, url, capsys)
    lines = site.shown("pause", page="docs/production.md").splitlines()
    http = f"--http {site.http(HOSTS[0])}"
    pause, show, resume = (f"{line} {http}" for line in lines if not line.startswith("#"))

    def is_idle():
        return json.loads(site.run(f"{show} --json"))["running"] == 0

    def update():
        if is_paused:
            site.run(pause)
            block_until(is_idle, "no step runs", pause_min_s=0.1)
        before = CALLS.read_text()
        for host in HOSTS:
            site.restart(host)
        assert (CALLS.read_text() == before) == is_paused
        if is_paused:
            site.run(resume)

    site.install(renders_app)
    await asyncio.to_thread(site.start)
    async with site.client() as client:
        films = client.entities(Film)
        await films["0"].begin()
        await until(CALLS.exists, "the first step")
        updated = asyncio.create_task(asyncio.to_thread(update))
        for last in range(1, JOBS_MAX):
            await films[str(last)].begin()
            if (await asyncio.wait([updated], timeout=JOB_EVERY_S))[0]:
                break
        await updated
        for number in range(last + 1):
            await films[str(number)].render.result("render")
    expected = [f"{film}/{step}" for film in range(last + 1) for step in range(STEPS)]
    assert sorted(CALLS.read_text().split()) == sorted(expected)
