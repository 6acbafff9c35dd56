"""A job with the default options outlasts a short outage, and ends if it can never succeed."""

import asyncio
import logging
from datetime import UTC, datetime

import pytest

from node import AskTimeoutError, DomainError, Entity, JobEnded, Run, TenureError, command, job, on
from node.client.protocol import JsonAsk
from node.testkit import World


@pytest.fixture(autouse=True)
def _quiet(caplog):
    caplog.set_level(logging.CRITICAL)


class Mailer(Entity[None], name="default-attempts", shard_count=1):
    def __init__(self, _entity_id, service):
        self.service = service

    @command
    def submit(self, key: str, to: str) -> None:
        self.send.enqueue(key, to)

    @command
    def subscribe(self) -> None:
        self.reminders.cron("nightly", "0 2 * * *", self.submit.message("nightly", "ann"))

    @job
    async def send(self, run: Run, to: str) -> str:
        self.service.calls.append(to)
        await self.service.handle(self, run, to)
        return to

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.service.ends.append(ended.outcome)


class Service:
    """What the job calls, and a record of its attempts and ends."""

    def __init__(self, handle):
        self.handle = handle
        self.calls = []
        self.ends = []

    def setup(self, system):
        system.host(Mailer, self)


async def buggy(_mailer, _run, to):
    if to == "refused":
        raise DomainError("no such address")
    if to.startswith("bug"):
        raise KeyError(to)


def mailers(world, node="a"):
    return world.until_all_up().system(node).entities(Mailer)


def test_a_job_outlasts_an_outage_of_three_minutes():
    async def is_down(*_):
        if world.now < back_at:
            raise ConnectionRefusedError

    service = Service(is_down)
    with World(seed=1, nodes="a", setup=service.setup) as world:
        mailer = mailers(world)["1"]
        back_at = world.now + 180
        world.run(mailer.submit("key", "ann"))
        world.skip(s=300)
        assert (len(service.calls), service.ends) == (10, ["done"])


def test_nightly_jobs_that_overload_a_connection_pool_all_succeed():
    """Only a fifth of them get a connection in time, as with 1,000 jobs and httpx's limits."""

    async def through_the_pool(*_):
        await asyncio.wait_for(pool.acquire(), 5)
        await asyncio.sleep(3)
        pool.release()

    pool, service = asyncio.Semaphore(10), Service(through_the_pool)
    night = datetime(2030, 1, 1, 1, 59, tzinfo=UTC)
    with World(seed=1, nodes="a", setup=service.setup, wall_time=night) as world:
        tenants = mailers(world)
        for number in range(100):
            world.run(tenants[str(number)].subscribe())
        world.run_until(lambda: len(service.ends) == 100, within_s=300)
        assert set(service.ends) == {"done"}


def test_a_buggy_job_fails_within_minutes_and_its_queue_moves_on():
    service = Service(buggy)
    with World(seed=1, nodes="a", setup=service.setup) as world:
        mailer = mailers(world)["1"]
        world.run(mailer.submit("other", "refused"))
        with pytest.raises(DomainError, match="no such address"):
            world.run(mailer.send.result("other"), within_s=1)
        for to in ("bug", "ann"):
            world.run(mailer.submit("queue", to))
        world.skip(s=250)
        assert service.calls == ["refused", *["bug"] * 10, "ann"]
        assert service.ends == ["failed", "failed", "done"]


@pytest.mark.slow
@pytest.mark.core
def test_a_job_that_ends_its_process_fails_after_ten_crashes():
    service = Service(lambda *_: asyncio.Event().wait())
    with World(seed=1, nodes="a", setup=service.setup, supervised=True) as world:
        world.run(mailers(world)["1"].submit("key", "ann"))
        crashes = 0
        while not service.ends and world.now < 4 * 3600:
            world.skip(s=60)
            if len(service.calls) > crashes:
                crashes += 1
                world.crash("a")
                world.restart("a")
                world.until_all_up(within_s=120)
        assert (crashes, service.ends) == (10, ["failed"])


def test_jobs_that_await_jobs_of_their_own_method_all_end():
    """A default `running_max` would let the parents take every slot."""

    async def crawl(mailer, run, to):
        if to != "child":
            await asyncio.sleep(10)
            child = mailer.context.entities(Mailer)[f"{to}-child"]
            await run.step("begin", child.submit, "key", "child")
            await child.send.result("key", timeout_s=600)

    service = Service(crawl)
    with World(seed=1, nodes="a", setup=service.setup) as world:
        pages = mailers(world)
        for name in map(str, range(150)):
            world.run(pages[name].submit("key", name))
        world.run_until(lambda: len(service.ends) == 300, within_s=60)
        assert set(service.ends) == {"done"}


def callers(world):
    """Return the proxy of one entity on its host, on another member and in a client."""
    found = {node: mailers(world, node)["1"] for node in "ab"}
    return found | {"web": world.client("web").entities(Mailer)["1"]}


@pytest.mark.parametrize("timeout_s", [0.5, 60])
def test_each_callers_timeout_names_the_error_of_its_own_job(timeout_s):
    async def wait(mailer, key):
        began_at = world.now
        with pytest.raises(AskTimeoutError) as raised:
            await mailer.send.result(key, timeout_s=timeout_s)
        assert world.now - began_at >= timeout_s - 0.01
        return str(raised.value)

    async def handle(mailer, run, to):
        await (asyncio.Event().wait() if to == "slow" else buggy(mailer, run, to))

    keys = ("bug-1", "bug-2", "slow")
    with World(seed=1, nodes="a b", setup=Service(handle).setup) as world:
        proxies = callers(world)
        for key in keys:
            world.run(proxies["a"].submit(key, key))

        async def wait_for_all(mailer):
            return await asyncio.gather(*(wait(mailer, key) for key in keys))

        for node, mailer in proxies.items():
            *failing, slow = world.run(wait_for_all(mailer), node=node, within_s=100)
            for key, text in zip(keys, failing, strict=False):
                assert f"the job '{key}' is being retried: KeyError: '{key}'" in text, node
            assert "KeyError" not in slow


@pytest.mark.parametrize("node", ["a", "b"])
def test_the_query_of_tenure_ask_ends_with_the_error(node):
    """The command sends it once, as JSON, through any member."""
    with World(seed=1, nodes="a b", setup=Service(buggy).setup) as world:
        world.run(mailers(world)["1"].submit("key", "bug"))
        client = world.client("cli", seeds=[world[node].address])
        message = JsonAsk("default-attempts.send:result", '{"key": "key"}')
        with pytest.raises(TenureError, match="being retried: KeyError"):
            world.run(client.entities("default-attempts")["1"].ask(message, 5), node="cli")


def test_a_timeout_names_the_error_after_the_job_has_moved_in_a_long_backoff():
    service = Service(buggy)
    with World(seed=1, nodes="a", setup=service.setup) as world:
        world.run(mailers(world)["1"].submit("key", "bug"))
        world.run_until(lambda: len(service.calls) == 7, within_s=100)
        world.run_for(s=1)
        world.leave("a")
        world.restart("a")
        with pytest.raises(AskTimeoutError, match="being retried: KeyError"):
            world.run(mailers(world)["1"].send.result("key", timeout_s=3))
        assert len(service.calls) == 7


@pytest.mark.parametrize("node", ["a", "b", "web"])
def test_a_caller_that_was_told_the_error_still_gets_a_result_in_time(node):
    async def recovers(_mailer, run, _to):
        if run.attempt == 1:
            raise ConnectionRefusedError
        await asyncio.sleep(ends_at - world.now)

    with World(seed=1, nodes="a b", setup=Service(recovers).setup) as world:
        mailer = callers(world)[node]
        ends_at = world.now + 1000
        world.run(mailer.submit("key", "ann"), node=node)
        ends_at = world.now + 9.5
        assert world.run(mailer.send.result("key", timeout_s=10), node=node) == "ann"
