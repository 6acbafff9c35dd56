"""The same entity, with real workers and in the simulator."""

import os

import pytest

from node import ActorSystem
from node.testkit import World
from tests.node.services.workers.reports import WORKERS, Office, OutOfPaperError


async def use(office):
    pid = await office.begin()
    assert await office.replayed.result("job") == [1, 2, 3]
    with pytest.raises(OutOfPaperError, match="missing=3"):
        await office.refused()
    with pytest.raises(TypeError, match="lambda"):
        await WORKERS.run(lambda: 0)
    return pid


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.linux("workers need Linux")
async def test_results_and_refusals_reach_handlers_and_replayed_steps():
    async with ActorSystem(port=0, found=True, journal="memory:") as system:
        assert await use(system.host(Office)["a"]) != os.getpid()


def test_the_simulator_runs_the_function_inline():
    with World(seed=1, nodes="a", setup=[Office]) as world:
        office = world.until_all_up().client("web").entities(Office)["a"]
        assert world.run(use(office), node="web") == os.getpid()
