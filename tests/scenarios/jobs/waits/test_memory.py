"""An entity whose job rests is freed by reference counting. A member seldom collects cycles."""

import asyncio
import gc

import pytest

from node.persistence.instance.executor import PersistentExecutor
from tests.scenarios.jobs.waits.rig import desks


async def lone(desk, run):
    await run.wait("note", lambda: "go" in desk.state)


async def with_tasks_and_timers(desk, run):
    await run.step("slow", lambda: asyncio.wait_for(asyncio.sleep(0.1), 60))
    await run.gather(run.step("one", int), run.step("two", int))
    await lone(desk, run)


def instances():
    return [each for each in gc.get_objects() if issubclass(type(each), PersistentExecutor)]


@pytest.mark.parametrize("script", [lone, with_tasks_and_timers])
def test_leaving_memory_leaves_no_reference_cycle(script):
    async def call_each(method, *args):
        for number in range(10):
            await getattr(rig.of(str(number)), method)(*args)

    with desks(script) as rig:
        gc.collect()
        _earlier = instances()  # what other tests left behind must not be freed meanwhile
        gc.disable()
        try:
            for call in (("begin",), ("add", "not yet"), ("add", "go")):
                rig.world.run(call_each(*call), node="web")
                rig.leave_memory()
                left = len(instances())
                gc.collect()
                assert len(instances()) == left, call
        finally:
            gc.enable()
        assert len(rig.ends) == 10
