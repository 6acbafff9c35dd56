"""The parts of generated jobs, in which something fails beside running steps.

Six steps read from a shared client, and return None once that is closed. A program is a *join* of
six *branches*, inside a *clean-up*, in a *place* of the job, with a *failure*.
"""

import asyncio
import contextlib
import itertools
from collections.abc import Callable
from typing import NamedTuple

from node import Limit
from tests.support.branches import caught

ITEMS = [*range(6)]


class Program(NamedTuple):
    join: Callable
    branch: Callable
    clean_up: Callable
    place: Callable
    failure: str
    takes_s: list[float]

    @property
    def reads(self):
        """Names the steps. Each run of `as_completed` fills a semaphore in another order."""
        is_shuffled = self.branch is bounded and "as_completed" in self.join.__name__
        return "optional" if is_shuffled else "read"

    def __repr__(self):
        return f"{' '.join(each.__name__ for each in self[:4])}, {self.failure}, {self.takes_s}"


FAILURES = ["one step", "at once", "two steps", "flaky", "beside a long step", "outside a step"]


class Client:
    """What one run of a program uses. `number` counts the runs from 1."""

    def __init__(self, program, run, number):
        self.program = program
        self.run = run
        self.number = number
        self.is_open = True
        self.slots = asyncio.Semaphore(4)

    def close(self):
        self.is_open = False

    async def aclose(self):
        self.close()
        await asyncio.sleep(2)

    async def step(self, item, run=None):
        found = await (run or self.run).step(f"{self.program.reads}/{item}", self._read, item)
        if (self.program.failure, item, self.number) == ("outside a step", 1, 1):
            raise OSError
        return found

    async def _read(self, item):
        failure = self.program.failure
        failing = {"flaky": [self.number], "outside a step": [], "two steps": [1, 2]}
        if item in failing.get(failure, [1]) and (self.number == 1 or failure == "flaky"):
            await asyncio.sleep(0 if failure == "at once" else 0.3 + 0.05 * item)
            raise ConnectionError
        takes_s = {("beside a long step", 2): 8, ("outside a step", 1): 0.4}
        await asyncio.sleep(takes_s.get((failure, item), self.program.takes_s[item]))
        return item if self.is_open else None


# Joins with `run.gather` or a `TaskGroup`. `one(item)` returns a branch's coroutine.


async def gathered(run, one):
    return await run.gather(*map(one, ITEMS))


async def nested_gathers(run, one):
    halves = (run.gather(*map(one, each)) for each in (ITEMS[:3], ITEMS[3:]))
    return [*itertools.chain(*await run.gather(*halves))]


async def batches(run, one):
    return [each for half in (ITEMS[:3], ITEMS[3:]) for each in await run.gather(*map(one, half))]


async def gathered_in_wait_for(run, one):
    return await asyncio.wait_for(gathered(run, one), 60)


async def grouped(run, one):
    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(one(each)) for each in ITEMS]
    return [each.result() for each in tasks]


async def group_beside_a_step(run, one):
    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(one(each)) for each in ITEMS if each != 1]
        found = await one(1)
    return [found, *(each.result() for each in tasks)]


async def race_in_a_group(run, one):
    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(one(each)) for each in ITEMS]
        await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    return [each.result() for each in tasks]


JOINED = [
    gathered,
    nested_gathers,
    batches,
    gathered_in_wait_for,
    grouped,
    group_beside_a_step,
    race_in_a_group,
]

# Joins of plain tasks


async def asyncio_gather(run, one):
    return await asyncio.gather(*map(one, ITEMS))


async def shielded(run, one):
    return await asyncio.shield(asyncio_gather(run, one))


async def tasks_beside_a_step(run, one):
    tasks = [asyncio.create_task(one(each)) for each in ITEMS if each != 1]
    return [await one(1), *await asyncio.gather(*tasks)]


async def tasks_in_turn(run, one):
    tasks = [asyncio.create_task(one(each)) for each in ITEMS]
    return [await each for each in tasks]


async def as_completed(run, one):
    return [await each for each in asyncio.as_completed([*map(one, ITEMS)])]


async def first_exception(run, one):
    tasks = [asyncio.create_task(one(each)) for each in ITEMS]
    done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_EXCEPTION)
    return [each.result() for each in tasks if each in done]


async def collected(run, one):
    found = await asyncio.gather(*map(one, ITEMS), return_exceptions=True)
    for error in (each for each in found if isinstance(each, Exception)):
        raise error
    return found


PLAIN = [
    asyncio_gather,
    shielded,
    tasks_beside_a_step,
    tasks_in_turn,
    as_completed,
    first_exception,
    collected,
]


def in_a_block(join):
    async def enclosed(run, one):
        async with run.parallel():
            return await join(run, one)

    enclosed.__name__ = f"{join.__name__}_in_a_block"
    return enclosed


# Branches


async def one_step(client, item):
    return await client.step(item)


async def two_steps(client, item):
    await client.run.step(f"first/{item}", asyncio.sleep, 0.01 + 0.13 * item)
    return await client.step(item)


async def inner_step(client, item):
    return await client.run.step(f"outer/{item}", client.step, item)


async def limited(client, item):
    limit = Limit("generated-programs", running=1000)
    return await client.step(item, client.run.limited(limit))


async def bounded(client, item):
    async with client.slots:
        return await client.step(item)


async def with_timeout(client, item):
    async with asyncio.timeout(10):
        return await client.step(item)


async def with_wait_for(client, item):
    return await asyncio.wait_for(client.step(item), 10)


async def retried(client, item):
    with contextlib.suppress(ConnectionError):
        return await client.step(item)
    return await client.step(item)


async def with_fallback(client, item):
    with contextlib.suppress(ConnectionError):
        return await client.step(item)
    return await client.run.step(f"spare/{item}", int, item)


async def wrapping_errors(client, item):
    try:
        return await client.step(item)
    except ConnectionError as error:
        raise RuntimeError from error


BRANCHES = [
    one_step,
    two_steps,
    inner_step,
    limited,
    bounded,
    with_timeout,
    with_wait_for,
    retried,
    with_fallback,
    wrapping_errors,
]

# Clean-ups. `work()` returns the join's coroutine.


async def no_clean_up(client, work):
    return await work()


async def closed_by_with(client, work):
    with contextlib.closing(client):
        return await work()


async def closed_by_async_with(client, work):
    async with contextlib.aclosing(client):
        return await work()


async def closed_by_except(client, work):
    try:
        return await work()
    except Exception as error:
        client.close()
        raise RuntimeError from error


async def closed_by_a_generator(client, work):
    def opened():
        with contextlib.closing(client):
            yield

    for _ in opened():
        found = await work()
    return found


async def closed_by_an_async_generator(client, work):
    async def opened():
        with contextlib.closing(client):
            yield

    async for _ in opened():
        found = await work()
    return found


async def closed_by_a_finalizer(client, work):
    class Cursor(itertools.repeat):
        def __del__(self):
            client.close()

    for _ in Cursor(None, 1):
        found = await work()
    return found


async def closed_before_an_alert(client, work):
    try:
        return await work()
    except Exception:
        client.close()
        await client.run.step(f"alert/{client.number}", asyncio.sleep, 2)
        raise


async def closed_before_a_later_raise(client, work):
    found = await caught(closed_by_with(client, work))
    await client.run.step("next batch", asyncio.sleep, 2)
    if isinstance(found, Exception):
        raise found
    return found


async def closed_before_a_fallback(client, work):
    with contextlib.suppress(Exception):
        return await closed_by_with(client, work)
    return await client.run.step("spare", lambda: ITEMS)


CLEAN_UPS = [
    no_clean_up,
    closed_by_with,
    closed_by_async_with,
    closed_by_except,
    closed_by_a_generator,
    closed_by_an_async_generator,
    closed_by_a_finalizer,
    closed_before_an_alert,
    closed_before_a_later_raise,
    closed_before_a_fallback,
]

# Places. `part()` returns the clean-up's coroutine.


async def in_the_method(client, part):
    return await part()


async def in_a_step(client, part):
    return await client.run.step("whole", part)


async def beside_a_step(client, part):
    return (await client.run.gather(part(), client.run.step("side", asyncio.sleep, 4)))[0]


async def in_a_step_beside_another_failure(client, part):
    early = client.run.step("early", divmod, 1, client.number - 1)
    return (await client.run.gather(in_a_step(client, part), early))[0]


PLACES = [in_the_method, in_a_step, beside_a_step, in_a_step_beside_another_failure]


async def play(program, run, number):
    """Run a program as the run of its job with that number."""

    def work():
        return program.join(run, lambda item: program.branch(client, item))

    client = Client(program, run, number)
    return await program.place(client, lambda: program.clean_up(client, work))


def all_programs(joins, rng):
    """Return each combination of a join, a branch and a clean-up, shuffled. The rest is drawn."""

    def draw(*parts):
        takes_s = [round(rng.uniform(1.2, 3.5), 2) for _ in ITEMS]
        return Program(*parts, rng.choice(PLACES), rng.choice(FAILURES), takes_s)

    programs = [*itertools.starmap(draw, itertools.product(joins, BRANCHES, CLEAN_UPS))]
    return rng.sample(programs, len(programs))
