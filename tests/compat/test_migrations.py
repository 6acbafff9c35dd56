"""A migration is deployed over members of the latest release. The old code never reads it."""

import asyncio
import json
import signal
import subprocess
import sys
import urllib.error
import urllib.request

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from node import ActorFailedError, Client
from tests.compat import release
from tests.compat.euros import Euros


def readiness(member):
    try:
        with urllib.request.urlopen(f"http://{member.http}/health/ready", timeout=30) as reply:
            return json.load(reply)["reason"]
    except urllib.error.HTTPError as refusal:
        with refusal:
            return json.load(refusal)["reason"]
    except OSError:
        return ""


@pytest.mark.slow
async def test_rolling_deploy_from_the_latest_release(tmp_path, monkeypatch):
    async def start(name, app, seeds=(), *flags):
        with monkeypatch.context() as patch:
            for variable in release.environment(old if app == "euros" else release.ROOT).items():
                patch.setenv(*variable)
            arguments = [*journal, release.UNPROTECTED, *flags]
            options = {"app": f"tests.compat.{app}", "arguments": arguments}
            member = group.start(name, port=free_port(), seeds=seeds, http=True, **options)
        await asyncio.to_thread(group.wait, "up", lambda: readiness(member).endswith("up"))
        return member

    async def stop(member):
        member.signal(signal.SIGTERM)
        assert await asyncio.to_thread(group.wait_end, member) == 0

    async def dry_run():
        own = [
            "migrate",
            "compat-tenant",
            "--dry-run",
            "--app",
            "tests.compat.cents",
            "--json",
        ]
        command = [sys.executable, "-m", "node", *own, *journal]
        output = await asyncio.to_thread(subprocess.check_output, command, timeout=120)
        return json.loads(output)["versions"]

    async def pay(tenant):
        for count in range(2, 100_000):
            is_last = is_over
            assert await tenant.pay() == count
            if is_last:
                return
            await asyncio.sleep(0.05)

    old, journal = (
        release.extract(tmp_path, release.LATEST),
        ["--journal", f"sqlite://{tmp_path}/j.db"],
    )
    is_over = False
    with Members(tmp_path) as group:
        a = await start("a", "euros")
        b = await start("b", "cents", [a.port])
        async with Client(seeds=[a.address, b.address]) as client, asyncio.TaskGroup() as load:
            for name in "stuvwxyz":
                assert await client.entities(Euros)[name].pay() == 1
                load.create_task(pay(client.entities(Euros)[name]))
            assert await dry_run() == {"1": 8}
            await stop(a)
            is_over = True
        assert await dry_run() == {"2": 8}
        await stop(b)
        forced = await start("d", "euros", (), "--allow-unreadable-events")
        async with Client(seeds=[forced.address]) as client:
            with pytest.raises(ActorFailedError, match="this code only version 1"):
                await client.entities(Euros)["s"].pay()
