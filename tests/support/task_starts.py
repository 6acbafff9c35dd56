"""The ways in which a job can run a step in another task. `step()` returns the step's coroutine."""

import asyncio
import contextlib

import anyio


async def in_run_gather(run, step):
    await run.gather(run.gather(step()))


async def in_a_task_passed_to_run_gather(run, step):
    await run.gather(asyncio.create_task(step()))


async def in_a_constructed_task_passed_to_run_gather(run, step):
    await run.gather(asyncio.Task(step()))


async def in_wait_for(run, step):
    await asyncio.wait_for(step(), 3600)


async def in_a_group(run, step):
    async with asyncio.TaskGroup() as group:
        group.create_task(step())


async def in_a_chain_of_joins(run, step):
    async with asyncio.TaskGroup() as group:
        group.create_task(asyncio.wait_for(run.gather(in_an_anyio_group(run, step)), 3600))


async def in_a_group_that_a_plain_task_fills(run, step):
    async def fill():
        group.create_task(step())

    async with asyncio.TaskGroup() as group:
        await asyncio.create_task(fill())


async def in_a_group_beyond_the_step_that_fills_it(run, step):
    async def later():
        await is_stored.wait()
        await step()

    is_stored = asyncio.Event()
    async with asyncio.TaskGroup() as group:
        await run.step("fill", lambda: bool(group.create_task(later())))
        is_stored.set()


async def in_a_steps_own_group(run, step):
    await run.step("outer", in_a_group, run, step)


async def in_an_anyio_group(run, step):
    async with anyio.create_task_group() as group:
        group.start_soon(step)


async def in_the_start_of_an_anyio_group(run, step):
    async def serve(task_status):
        await step()
        task_status.started()

    async with anyio.create_task_group() as group:
        await group.start(serve)


async def in_an_anyio_group_that_a_plain_task_fills(run, step):
    async def fill():
        group.start_soon(step)

    async with anyio.create_task_group() as group:
        await asyncio.create_task(fill())


JOINED = [
    in_run_gather,
    in_a_task_passed_to_run_gather,
    in_a_constructed_task_passed_to_run_gather,
    in_wait_for,
    in_a_group,
    in_a_chain_of_joins,
    in_a_group_that_a_plain_task_fills,
    in_a_group_beyond_the_step_that_fills_it,
    in_a_steps_own_group,
    in_an_anyio_group,
    in_the_start_of_an_anyio_group,
    in_an_anyio_group_that_a_plain_task_fills,
]


async def in_asyncio_gather(run, step):
    await asyncio.gather(step())


async def in_a_task(run, step):
    await asyncio.create_task(step())


async def in_a_task_of_the_loop(run, step):
    await asyncio.get_running_loop().create_task(step())


async def in_a_constructed_task(run, step):
    await asyncio.Task(step())


async def in_as_completed(run, step):
    for each in asyncio.as_completed([step()]):
        await each


async def in_a_shield(run, step):
    await run.gather(asyncio.shield(step()))


async def in_a_task_under_wait_for(run, step):
    await asyncio.wait_for(in_a_task(run, step), 3600)


async def in_a_task_under_a_group(run, step):
    await in_a_group(run, lambda: in_a_task_of_the_loop(run, step))


async def in_run_gather_under_a_task(run, step):
    await asyncio.create_task(run.gather(step()))


async def in_a_steps_own_task(run, step):
    await run.step("outer", in_asyncio_gather, run, step)


@contextlib.asynccontextmanager
async def _group_of_a_plain_task(new_group):
    """As a library's background task would, this one outlives the code that uses its group."""

    async def host():
        async with new_group() as group:
            entered.set_result(group)
            await may_end.wait()

    entered, may_end = asyncio.Future(), asyncio.Event()
    task = asyncio.create_task(host())
    yield await entered
    may_end.set()
    await task


async def in_the_group_of_a_plain_task(run, step):
    async with _group_of_a_plain_task(asyncio.TaskGroup) as group:
        group.create_task(step())


async def in_the_anyio_group_of_a_plain_task(run, step):
    async with _group_of_a_plain_task(anyio.create_task_group) as group:
        group.start_soon(step)


PLAIN = [
    in_asyncio_gather,
    in_a_task,
    in_a_task_of_the_loop,
    in_a_constructed_task,
    in_as_completed,
    in_a_shield,
    in_a_task_under_wait_for,
    in_a_task_under_a_group,
    in_run_gather_under_a_task,
    in_a_steps_own_task,
    in_the_group_of_a_plain_task,
    in_the_anyio_group_of_a_plain_task,
]
