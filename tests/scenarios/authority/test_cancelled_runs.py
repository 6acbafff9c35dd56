"""`run.is_cancelled` is set in time, and what a thread returns after that is never stored."""

import asyncio
import contextlib

import pytest

from node import AuthorityLost, Run, Settings, Singleton, command, job
from node.testkit import World
from tests.support.marks import slow_after_first

PAGES = 100


def in_thread(may_go_on):
    """Count pages in loop callbacks, which escape the gate like a thread. A world has no thread."""
    loop = asyncio.get_running_loop()
    result = loop.create_future()

    def read(page):
        if result.done():
            return
        try:
            if page < PAGES and may_go_on():
                loop.call_later(0.1, read, page + 1)
            else:
                result.set_result(page)
        except AuthorityLost as error:
            result.set_exception(error)

    read(0)
    return result


class Reader(Singleton[None], name="cancelled-runs.reader"):
    def __init__(self, body, runs):
        self.body = body
        self.runs = runs

    @command
    def begin(self) -> None:
        self.read.start("all")

    @command
    async def stay_busy(self, for_s: float) -> None:
        await asyncio.sleep(for_s)

    @job
    async def read(self, run: Run) -> int:
        self.runs.append(
            (run, self.context.authority, [each[0].is_cancelled for each in self.runs])
        )
        return await self.body(run, self.context.authority)


@contextlib.contextmanager
def reading(body):
    runs = []
    settings = Settings(protection="downing")
    with World(1, "a b c", settings=settings, setup=lambda s: s.host(Reader, body, runs)) as world:
        reader = world.until_all_up().client("web").singleton(Reader)
        world.run_for(s=3)
        world.run(reader.begin(), node="web")
        world.run_until(lambda: runs)
        yield world, reader, runs


async def plain(run, authority):
    return await run.step("pages", in_thread, lambda: not run.is_cancelled)


async def slow_clean_up(run, authority):
    try:
        return await plain(run, authority)
    finally:
        await asyncio.sleep(100)


async def swallowing(run, authority):
    with contextlib.suppress(BaseException):
        await plain(run, authority)
    return 0


async def shielded(run, authority):
    async with run.parallel():
        return await asyncio.shield(plain(run, authority))


@pytest.mark.parametrize("body", slow_after_first([plain, slow_clean_up, swallowing, shielded]))
def test_isolated_job_is_cancelled_whatever_it_catches(body):
    """I-1173."""
    with reading(body) as (world, _, runs):
        samples = []
        world.every(0.05, lambda: samples.append(runs[0][0].is_cancelled))
        world.partition("a | b c")
        world.run_until(lambda: len(runs) == 2, within_s=30)
        assert runs[1][2] == [True]
        world.heal_all()
        world.run_for(s=10)
        assert samples == sorted(samples)


async def checking(run, authority):
    return await in_thread(lambda: authority.check() is None)


async def polling_held(run, authority):
    return await in_thread(lambda: authority.held)


@pytest.mark.parametrize(
    ("body", "attempts", "is_whole"),
    [(plain, [1], True), (checking, [1, 2], True), (polling_held, [1], False)],
)
def test_short_suspension_does_not_cancel_the_attempt(body, attempts, is_whole):
    with reading(body) as (world, reader, runs):
        run, authority, _ = runs[0]
        world.partition("a | b c")
        world.run_until(lambda: not authority.held)
        world.run_for(s=0.2)
        assert not run.is_cancelled
        world.heal_all()
        assert (world.run(reader.read.result("all"), node="web") == PAGES) == is_whole
        assert [each[0].attempt for each in runs] == attempts


def test_step_that_stops_early_is_not_stored():
    """I-1173: a slow command delays the conclusion of the failed attempt."""

    async def flaky(run):
        await asyncio.sleep(1)
        if run.attempt == 1:
            raise ConnectionError

    async def read_despite_cancellation(run):
        pages = in_thread(lambda: not run.is_cancelled)
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.shield(pages)
        return await pages

    async def start_step(run):
        async with run.parallel():  # It cannot wait for its step when the generator is closed.
            yield asyncio.create_task(run.step("pages", read_despite_cancellation, run))

    async def body(run, authority):
        async with contextlib.aclosing(start_step(run)) as steps:
            step = await anext(steps)
            await flaky(run)
            return await step

    with reading(body) as (world, reader, _):
        world.run(reader.stay_busy(3), node="web")
        assert world.run(reader.read.result("all"), node="web") == PAGES
