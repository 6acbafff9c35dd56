"""Jobs that are drawn at random, to reach combinations that no written program has.

Each job calls a service with its own name, so a difference shows which job has changed.
`DRAW` seeds the jobs, whereas the command's seeds vary only the cluster.
"""

import asyncio
import contextlib
import functools
import itertools
import random
from typing import NamedTuple

from node import Entity, Run, command, job
from tests.compare import outside
from tests.compare.catalog import program
from tests.compare.programs import IDS, outcome_of

DRAW = 1


# How a job awaits its steps. Releases before 0.10 have no `run.gather`.


async def gathered(run, steps):
    return await getattr(run, "gather", asyncio.gather)(*(step() for step in steps))


async def bounded(run, steps):
    async def with_slot(step):
        async with slots:
            return await step()

    slots = asyncio.Semaphore(len(steps))
    return await gathered(run, [functools.partial(with_slot, step) for step in steps])


async def grouped(run, steps):
    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(step()) for step in steps]
    return [task.result() for task in tasks]


async def collected(run, steps):
    tasks = [asyncio.create_task(step()) for step in steps]
    await getattr(run, "gather", functools.partial(asyncio.gather, return_exceptions=True))(*tasks)
    return [task.result() for task in tasks]


# What deletes the files that those steps count


@contextlib.contextmanager
def deleting(files):
    try:
        yield
    finally:
        files.clear()


async def nothing(files, work):
    return await work()


async def block(files, work):
    with deleting(files):
        return await work()


async def generator(files, work):
    def batches():
        with deleting(files):
            yield

    for _ in batches():
        counts = await work()
    return counts


async def harmless_generator(files, work):
    return await generator([], work)


class Shape(NamedTuple):
    clean_up: object
    join: object
    is_in_step: bool
    takes_s: list[float]
    failing: int
    entity_id: str


def draw_shapes(rng):
    """Every clean-up meets every join, and the rest is drawn."""
    clean_ups = nothing, block, generator, harmless_generator
    for clean_up, join in itertools.product(clean_ups, (gathered, bounded, grouped, collected)):
        takes_s = [rng.choice([1.6, 2.0]) for _ in range(rng.randint(2, 4))]
        failing = rng.randrange(len(takes_s))
        takes_s[failing] = 0.8
        shape = Shape(clean_up, join, rng.random() < 0.5, takes_s, failing, rng.choice(IDS))
        yield f"{clean_up.__name__}/{join.__name__}", shape


SHAPES = dict(draw_shapes(random.Random(DRAW)))


class Upload(Entity[None], name="compare.drawn-upload", shard_count=3):
    @command
    def begin(self, name: str) -> None:
        self.work.start(name, name)

    @job(backoff_s=[0.2])
    async def work(self, run: Run, name: str) -> int:
        async def count(number: int, s: float) -> int:
            await outside.call(f"{name} {number}", s=s, fails=number == shape.failing)
            return len(files)

        async def count_all() -> int:
            numbered = enumerate(shape.takes_s)
            steps = [functools.partial(run.step, str(n), count, n, s) for n, s in numbered]
            return min(await shape.clean_up(files, lambda: shape.join(run, steps)))

        outside.note_attempt(run)
        shape, files = SHAPES[name], ["a", "b", "c"]
        return await (run.step("all", count_all) if shape.is_in_step else count_all())


async def result_of(entity, name, *arguments):
    with outside.waiting_for(name):
        await entity.begin(name, *arguments)
        return await outcome_of(entity.work, name)


@program(Upload, during="nothing/gathered")
async def drawn_failures(client):
    """In each job, a step fails once beside others. The replies list the wrong results."""
    uploads = client.entities(Upload)
    jobs = (result_of(uploads[shape.entity_id], name) for name, shape in SHAPES.items())
    counts = zip(SHAPES, await asyncio.gather(*jobs), strict=True)
    return {name: count for name, count in counts if count != 3}


class Export(Entity[None], name="compare.drawn-export", shard_count=12):
    @command
    def begin(self, name: str, takes_s: list[float]) -> None:
        self.work.start(name, name, takes_s)

    @job(drain_s=15)
    async def work(self, run: Run, name: str, takes_s: list[float]) -> int:
        outside.note_attempt(run)
        for number, s in enumerate(takes_s):
            await run.step(str(number), outside.call, f"{name} {number}", s=s)
        return len(takes_s)


@program(Export, during="long", settings={"shutdown_timeout_s": 50})
async def drawn_arrivals(client):
    """Quick jobs arrive at other entities while one long job of the same method runs."""
    rng, exports = random.Random(DRAW), client.entities(Export)

    async def quick(name, entity_id, takes_s, after_s):
        await asyncio.sleep(after_s)
        with outside.waiting_for(name):
            await exports[entity_id].begin(name, takes_s)
            # A drain does not hold back a job whose result is awaited.
            await outside.until(lambda: outside.done(name))
            return await outcome_of(exports[entity_id].work, name)

    jobs = [result_of(exports["ann"], "long", [12.0, 12.0])]
    for number in range(12):
        takes_s = [rng.uniform(0.1, 0.5) for _ in range(rng.randint(1, 3))]
        jobs.append(quick(f"quick/{number}", str(rng.randrange(1000)), takes_s, rng.uniform(4, 10)))
    return await asyncio.gather(*jobs)
