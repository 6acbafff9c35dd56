"""`tenure state repair` undoes a bad deploy on PostgreSQL, under load and through a crash."""

import asyncio
import json
import random
import signal
import sys
from collections import Counter
from datetime import UTC, datetime

import pytest

from bench.harness.processes import Members
from node import Client
from node.cli.migrate import PAUSE_MAX_S
from tests.processes import parcels_app
from tests.processes.parcel_members import start

pytestmark = [pytest.mark.postgresql, pytest.mark.real_loop, pytest.mark.alone]

ENTITIES, CALLERS, WAIT_S = 10_000, 64, 300.0


async def for_each(member, act):
    async def work():
        for number in numbers:
            await act(parcels[str(number)], number)

    numbers = iter(range(ENTITIES))
    async with Client(seeds=[member.address], connect_timeout_s=WAIT_S) as client:
        parcels = client.entities(parcels_app.Parcel)
        await asyncio.gather(*(work() for _ in range(CALLERS)))


async def repair_under_load(started, command):
    """Kill a member and the command after its first report, and run the command again."""

    async def load(rng):
        while not ended.is_set():
            number = rng.choice((0, rng.randrange(ENTITIES), rng.randrange(ENTITIES)))
            await parcels[str(number)].scan.options(timeout_s=WAIT_S)()
            scans[number] += 1

    def run():
        pipe = asyncio.subprocess.PIPE
        return asyncio.create_subprocess_exec(*command, stdout=pipe, stderr=pipe)

    scans, ended = Counter(), asyncio.Event()
    async with Client(seeds=[started[0].address], connect_timeout_s=WAIT_S) as client:
        parcels = client.entities(parcels_app.Parcel)
        callers = [asyncio.create_task(load(random.Random(seed))) for seed in range(8)]
        first = await run()
        await first.stderr.readuntil(b"--after=")
        started[2].signal(signal.SIGKILL)
        await first.stderr.readuntil(b"--after=")
        await asyncio.sleep(PAUSE_MAX_S + 0.2)  # into the next page
        first.kill()
        await first.communicate()
        second = await run()
        output, errors = await second.communicate()
        ended.set()
        await asyncio.gather(*callers)
    assert second.returncode == 0, (output, errors)
    return scans, json.loads(output)


@pytest.mark.parametrize("way", ["period", "function", "at"])
def test_a_bad_deploy_is_undone_and_no_later_change_is_lost(url, tmp_path, way):
    async def spoil(parcel, number):
        await parcel.scan.options(timeout_s=WAIT_S)()
        if way == "period":
            await parcel.reweigh.options(timeout_s=WAIT_S)(-1)

    async def check(parcel, number):
        assert await parcel.show.options(timeout_s=WAIT_S)() == (number + 1, 1 + scans[number])

    def stop():
        for member in reversed(started):
            members.end(member, signal.SIGTERM)
            assert members.wait_end(member) == 0

    with Members(tmp_path) as members:
        started, _ = start(members, url, "a")
        asyncio.run(for_each(started[0], lambda p, n: p.reweigh.options(timeout_s=WAIT_S)(n + 1)))
        stop()
        time = datetime.now(UTC).isoformat()
        started, _ = start(members, url, "b", {} if way == "period" else {"PARCELS": "bad"})
        asyncio.run(for_each(started[0], spoil))
        stop()
        started, flags = start(members, url, "cde")
        command = [sys.executable, "-m", "node", "state", "repair", "parcel"]
        period = ["--since", time, "--until", datetime.now(UTC).isoformat(), "--method"]
        ways = {
            "period": [*period, "reweigh"],
            "function": [f"{parcels_app.__name__}:correct", *period, "scan"],
            "at": [f"{parcels_app.__name__}:undo", "--at", time, "--include-changed"],
        }
        command += [*ways[way], "--json", *flags]
        scans, totals = asyncio.run(repair_under_load(started, command))
        assert 0 < totals["already"] == ENTITIES - totals["repaired"] < ENTITIES
        asyncio.run(for_each(started[0], check))
