"""The ends of an actor's jobs share commits, unless the actor handles `JobEnded` in any way."""

import asyncio

import pytest

from node import ActorFailedError, Entity, Feed, JobEnded, Run, command, job, on, query
from node.testkit import World

JOBS = 20
COMMIT_S = 0.01
returned, handled = [], []


class Batch(Entity[list[int]], name="job-ends.batch"):
    ends = Feed[int]()

    @command
    def begin(self) -> None:
        for number in range(JOBS):
            self.part.start(str(number), number)

    @command
    def begin_blocking(self) -> None:
        for number in range(JOBS):
            self.blocking_part.start(str(number), number)

    @job(attempts=1)
    async def part(self, run: Run, number: int) -> int:
        return await work(number)

    @job(attempts=1)
    def blocking_part(self, run: Run, number: int):
        return work(number)  # A world has no thread to block.

    @query
    def is_active(self, key: str) -> bool:
        return self.jobs.is_active(key)

    @query
    def noted(self) -> list[int]:
        return sorted(self.state)

    def note(self, ended):
        handled.append(ended.key)
        self.state.append(int(ended.key))
        self.ends.publish(int(ended.key))


async def work(number):
    await asyncio.sleep(1 + number * COMMIT_S / JOBS / 2)
    returned.append(number)
    return number


class Plain(Batch, name="job-ends.plain"):
    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.note(ended)


class Awaiting(Batch, name="job-ends.awaiting"):
    @on(JobEnded)
    async def ended(self, ended: JobEnded) -> None:
        self.note(ended)


class Inheriting(Plain, name="job-ends.inheriting"):
    pass


class Receiving(Batch, name="job-ends.receiving"):
    def receive(self, message):
        self.note(message)


class HandlingObjects(Batch, name="job-ends.objects"):
    @on(object)
    def anything(self, message: object) -> None:
        self.note(message)


class Becoming(Batch, name="job-ends.becoming"):
    @command
    def begin(self) -> None:
        for number in range(JOBS):
            self.part.start(str(number), number)
        self.context.become(self.note)


class Piping(Batch, name="job-ends.piping"):
    @command
    def fetch(self) -> None:
        self.context.pipe_to_self(work(0))

    @command
    def change(self) -> None:
        self.state.append(1)

    @on(int)
    def fetched(self, number: int) -> None:
        handled.append(list(self.state))


PLAIN_HANDLERS = [Plain, Inheriting, Receiving, HandlingObjects, Becoming]


@pytest.fixture
def world(cls):
    returned.clear()
    handled.clear()
    with World(seed=1, nodes="a", setup=[cls]) as world:
        world.until_all_up().journal_faults("a").delay_s = COMMIT_S
        yield world


@pytest.fixture
def batch(world, cls):
    return world.client("web").entities(cls)["1"]


def return_during_an_outage(world):
    world.run_for(s=0.5)
    world.journal_faults("a").unavailable = True
    world.run_for(s=2)
    assert len(returned) == JOBS


def crash_and_recover(world):
    world.crash("a")
    world.journal_faults("a").unavailable = False
    world.restart("a")
    world.until_all_up().run_for(s=10)


async def failed_among(method):
    results = (method.result(str(number), timeout_s=60) for number in range(JOBS))
    outcomes = await asyncio.gather(*results, return_exceptions=True)
    failed = [at for at, each in enumerate(outcomes) if each != at]
    assert all(isinstance(outcomes[at], ActorFailedError) for at in failed), outcomes
    return failed


@pytest.mark.parametrize("cls", [Batch])
@pytest.mark.parametrize(
    ("begin", "method"), [("begin", "part"), ("begin_blocking", "blocking_part")]
)
def test_a_crash_fails_no_job_after_the_commit_that_follows_its_return(world, batch, begin, method):
    world.run(getattr(batch, begin)(), node="web")
    world.run_until(lambda: len(returned) == JOBS)
    world.run_for(s=2 * COMMIT_S)  # The first commit is in flight, and the second has the rest.
    crash_and_recover(world)
    assert world.run(failed_among(getattr(batch, method)), node="web") == []
    assert len(returned) == JOBS


@pytest.mark.parametrize("cls", PLAIN_HANDLERS)
def test_a_crash_in_an_outage_repeats_only_one_handler(world, batch, cls):
    world.run(batch.begin(), node="web")
    return_during_an_outage(world)
    assert handled == ["0"]
    crash_and_recover(world)
    assert len(world.run(failed_among(batch.part), node="web")) == JOBS
    if cls is not Becoming:  # A behaviour ends with its instance.
        assert world.run(batch.noted(), node="web") == list(range(JOBS))
        assert len(handled) == JOBS + 1


@pytest.mark.parametrize("cls", [Plain, Awaiting])
def test_a_crash_in_the_last_handler_fails_no_earlier_job(world, batch):
    world.run(batch.begin(), node="web")
    world.run_until(lambda: len(handled) == JOBS)
    crash_and_recover(world)
    assert world.run(failed_among(batch.part), node="web") in ([], [JOBS - 1])
    assert world.run(batch.noted(), node="web") == list(range(JOBS))
    assert len(returned) == JOBS


@pytest.mark.parametrize("cls", [Batch, Plain, Awaiting])
def test_no_caller_sees_an_end_before_it_is_stored(world, batch, cls):
    async def first_published():
        async with batch.subscribe("ends", timeout_s=60) as ends:
            _, number = await anext(ends)
            return number

    def start(call):
        return world["web"].call(asyncio.ensure_future, call)

    world.run(batch.begin(), node="web")
    callers = [start(batch.part.result(key, timeout_s=60)) for key in ("0", "7")]
    if cls is not Batch:
        callers.append(start(first_published()))
    return_during_an_outage(world)
    callers += [start(batch.part.result("8", timeout_s=60)), start(batch.is_active("0"))]
    world.run_for(s=1)
    assert not any(each.done() for each in callers)
    assert handled == (["0"] if cls is Plain else [])

    world.journal_faults("a").unavailable = False
    world.run_until(lambda: all(each.done() for each in callers))
    assert [each.result() for each in callers] == [0, 7, *([] if cls is Batch else [0]), 8, False]


@pytest.mark.parametrize("cls", [Piping])
def test_a_piped_result_is_no_job_end_and_waits_for_earlier_commits(world, batch):
    """Even its plain handler could otherwise act on a change that a crash undoes."""
    world.run(batch.fetch(), node="web")
    world.run_for(s=0.5)
    world.journal_faults("a").unavailable = True
    changing = world["web"].call(asyncio.ensure_future, batch.change())
    world.run_for(s=2)
    assert (returned, handled) == ([0], [])

    world.journal_faults("a").unavailable = False
    world.run_until(lambda: handled and changing.done())
    assert handled == [[1]]
