"""Jobs that race their waits, and the outcomes of each of their runs."""

import asyncio

from tests.scenarios.jobs.waits.rig import desks


async def winners(**racers):
    tasks = {name: asyncio.ensure_future(each) for name, each in racers.items()}
    done, _ = await asyncio.wait(tasks.values(), return_when=asyncio.FIRST_COMPLETED)
    return [name for name, task in tasks.items() if task in done]


def runs_of(part, *, within_s=0.5, between=lambda: None):
    """Return what `part` returns in the first run, and in two prompt replays."""

    async def script(desk, run):
        seen.append(await part(desk, run))
        await run.wait("end", lambda: len(desk.state) == 2)

    seen = []
    with desks(script) as rig:
        rig.begin()
        rig.world.skip(s=200)
        del seen[1:]
        between()
        for text in "ab":
            rig.leave_memory()
            rig.call(rig.of().add(text))
            rig.world.run_for(s=within_s)
            assert len(seen) == 2 + "ab".index(text)
        assert (rig.result(), rig.warned()) == (None, 0)
    return seen
