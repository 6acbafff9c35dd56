"""A wait that has lost a race does not win it in a replay."""

import asyncio

import pytest

from tests.scenarios.jobs.waits.rig import desks


async def first_of(**waits):
    tasks = {name: asyncio.ensure_future(wait) for name, wait in waits.items()}
    done, pending = await asyncio.wait(tasks.values(), return_when=asyncio.FIRST_COMPLETED)
    for task in pending:
        task.cancel()
    return next(name for name, task in tasks.items() if task in done)


async def child(desk, run):
    await run.sleep("work", 15)
    return "video", 1


async def against_a_sleep(desk, run):
    return await first_of(loser=run.sleep("loser", 15), winner=run.sleep("winner", 10))


async def against_a_condition(desk, run):
    loser = run.wait("loser", lambda: len(desk.state))
    return await first_of(loser=loser, winner=run.sleep("winner", 10))


async def against_a_result(desk, run):
    await run.step("start", desk.other().begin, "child")
    loser = run.result("loser", desk.other().child, "child")
    return await first_of(loser=loser, winner=run.sleep("winner", 10))


async def against_plain_code(desk, run):
    loser = asyncio.ensure_future(run.wait("loser", lambda: len(desk.state)))
    await asyncio.sleep(0.5)  # too short to be stored, so the order of outcomes cannot decide
    return "winner" if loser.cancel() else "loser"


async def in_a_timeout(desk, run):
    try:
        await asyncio.wait_for(run.wait("loser", lambda: len(desk.state)), 10)
    except TimeoutError:
        return "winner"
    return "loser"


@pytest.mark.parametrize(
    "race",
    [against_a_sleep, against_a_condition, against_a_result, against_plain_code, in_a_timeout],
)
def test_leaving_memory_does_not_change_the_winner(race):
    async def script(desk, run):
        winner = await race(desk, run)
        await run.sleep("later", 100)
        return winner

    with desks(script, child=child) as rig:
        rig.begin()
        for text in "abc":
            rig.world.skip(s=25)
            rig.call(rig.of().add(text))
        assert rig.result() == "winner"


@pytest.mark.parametrize("how", ["again", "after a deploy"])
def test_a_wait_that_has_lost_can_still_end(how):
    async def script(desk, run):
        if not is_deployed:
            await against_a_condition(desk, run)
        await run.sleep("later", 20)
        return await run.wait("loser", lambda: len(desk.state))

    is_deployed = False
    with desks(script) as rig:
        rig.begin()
        rig.world.skip(s=20)
        is_deployed = how == "after a deploy"
        rig.world.skip(s=20)
        assert rig.in_memory == []
        rig.call(rig.of().add("a"))
        assert rig.result() == 1
