"""A member is not ready while its peers refuse its key."""

from __future__ import annotations

from contextlib import AsyncExitStack

import pytest

from node import ActorSystem
from node.network.zeromq import security
from tests.node.network.zeromq.secure_stage import NEW, OLD, mount_secret
from tests.support.waiting import until

DIFFERS = "cluster key differs"


@pytest.mark.slow
async def test_only_the_refused_member_is_not_ready(tmp_path, monkeypatch):
    monkeypatch.setattr(security, "REREAD_S", 0.01)
    systems = []

    async def start(name, *secrets):
        system = ActorSystem(
            port=0,
            found=not systems,
            seeds=[each.cluster.self_id.address for each in systems[:1]],
            cluster_key=mount_secret(tmp_path / name, *secrets),
        )
        systems.append(await stack.enter_async_context(system))
        return system

    async with AsyncExitStack() as stack:
        a, b, c = await start("a", OLD, NEW), await start("b", OLD, NEW), await start("c", OLD)
        for system in systems:
            await system.cluster.up(3, timeout_s=60)
        for name in "ab":
            mount_secret(tmp_path / name, NEW)
        await until(lambda: not c.ready()[0])
        assert "2 of 2 peers refuse this member" in c.ready()[1]
        assert DIFFERS in c.ready()[1]
        await until(lambda: DIFFERS in a.cluster.state()["explain"])
        await until(lambda: a.ready()[0] and b.ready()[0])

        joiner = await start("d", OLD)
        await until(lambda: DIFFERS in joiner.ready()[1])
        assert not joiner.ready()[0]

        for name in "cd":
            mount_secret(tmp_path / name, NEW, OLD)
        for system in systems:
            await system.cluster.up(4, timeout_s=60)
        await until(lambda: all(system.ready()[0] for system in systems))
