"""`send` and `ask` work in both directions with a real member of release 0.1."""

import asyncio
import os
from unittest import mock

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from node import ActorSystem
from tests.compat import flow_app, release
from tests.compat.test_rolling_upgrade import TIMEOUT_S, old_source

__all__ = ["old_source"]


async def exchange(address):
    async with ActorSystem(port=0, seeds=[address]) as system, asyncio.timeout(200):
        cluster = system.cluster
        await cluster.up(2)
        plain, here = system.resolve(f"{address}/user/plain"), system.spawn(flow_app.Counter)
        one = cluster.singleton.start_proxy(type_name="one")
        many = cluster.sharding.start_proxy(type_name="many", shard_count=4)
        for ref in (plain, one, many["x"]):
            await flow_app.produce(ref)
        await plain.ask(flow_app.Produce(here), TIMEOUT_S)
        counts = [
            await ref.ask(flow_app.Count(), TIMEOUT_S) for ref in (plain, one, many["x"], here)
        ]
        return counts, system.counters()


@pytest.mark.slow
def test_old_member_gets_and_sends_more_than_a_window(old_source, tmp_path):
    with Members(tmp_path) as members:
        with mock.patch.dict(os.environ, release.environment(old_source)):
            old = members.start("old", port=free_port(), app=f"{flow_app.__name__}:setup")
        members.wait("the old member is up", old.up_members, TIMEOUT_S)
        counts, counters = asyncio.run(exchange(old.address))
    assert counts == [flow_app.COUNT] * 4
    assert not [key for key, count in counters.items() if count and "unconfirmed" in key]
    assert "refused" not in old.log()
