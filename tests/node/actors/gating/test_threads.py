"""Which stops wait for which real threads. `tests/node/placement/singletons/test_fenced_threads.py`
has the exits of self-fencing."""

import asyncio
import concurrent.futures
import contextlib
import multiprocessing
import os
import socket
import threading

import pytest

from node import (
    Actor,
    BlockingClient,
    DeadActorError,
    Entity,
    Run,
    Settings,
    Singleton,
    command,
    embed,
    job,
    query,
)
from node.system import shutdown
from node.system.fencing import fencer
from tests.node.network.zeromq.stage import on_both_loops
from tests.support.waiting import PATIENCE_S, block_until, until

pytestmark = [pytest.mark.slow, pytest.mark.core]
OUTLASTED = "outlasted its actor's stop"
# A stop that waits when it should not fails its test with `TimeoutError`.
ENDLESS = {"stop_timeout_s": 10 * PATIENCE_S, "shutdown_timeout_s": 100 * PATIENCE_S}


class Stage:
    """Each instance awaits `act` in a task. `events` has what the threads and instances did."""

    def __init__(self):
        self.events = []
        self.go = threading.Event()
        self.act = self.start_nothing
        self.body = lambda actor, run: self.work()
        self.authority = None  # these two are the latest instance's
        self.path = ""

    async def start_nothing(self, actor):
        pass

    def work(self):
        self.events.append("began")
        self.go.wait(2 * PATIENCE_S)
        self.events.append("ended")

    async def reach(self, event, count=1):
        await until(lambda: self.events.count(event) >= count, f"{event} in {self.events}")


class Acting:
    def pre_start(self) -> None:
        Acting.stage.events.append("started")
        Acting.stage.authority = self.context.authority
        Acting.stage.path = self.context.path

    def post_stop(self, reason) -> None:
        Acting.stage.events.append("stopped")

    @command
    async def act(self) -> None:
        await Acting.stage.act(self)

    @query
    def ping(self) -> None:
        pass

    @job(drain_s=0)
    def plain(self, run: Run) -> None:
        Acting.stage.body(self, run)

    @job(drain_s=0)
    async def stepping(self, run: Run) -> None:
        await run.step("work", asyncio.to_thread, Acting.stage.work)


class Chief(Acting, Singleton[None], name="threads-chief"):
    pass


class Clerk(Acting, Entity[None], name="threads-clerk", shard_count=1):
    pass


class Child(Actor):
    async def pre_start(self):
        self.context.create_task(asyncio.to_thread(Acting.stage.work))


class Library:
    """Its task outlives the actor that has happened to start it."""

    async def start(self):
        self.task = asyncio.create_task(self.read())

    async def read(self):
        await asyncio.to_thread(Acting.stage.work)


@pytest.fixture
def stage(monkeypatch):
    monkeypatch.setattr(Acting, "stage", Stage(), raising=False)
    yield Acting.stage
    Acting.stage.go.set()


@contextlib.asynccontextmanager
async def member(stage, cls=Chief, seed=None, journal="memory:", **settings):
    seeds = [] if seed is None else [seed.cluster.self_id.address]
    chosen = Settings(port=0, found=not seeds, seeds=seeds, journal=journal, **ENDLESS | settings)
    async with embed(chosen, setup=cls) as system:
        try:
            yield system
        finally:
            stage.go.set()


def is_gone(system):
    return system.runtime.cell_at("/singleton/threads-chief", 0) is None


def stop_chief(system):
    system.cluster.singleton.stop(type_name="threads-chief")


def outlasted(caplog):
    return [each.threads for each in caplog.records if OUTLASTED in each.getMessage()]


async def in_a_plain_job(actor):
    actor.plain.start("work")


async def in_a_step(actor):
    actor.stepping.start("work")


async def after_a_timeout(actor):
    call = asyncio.ensure_future(asyncio.to_thread(Acting.stage.work))
    await Acting.stage.reach("began")
    with contextlib.suppress(TimeoutError):
        await asyncio.wait_for(call, 0)


async def in_a_task(actor):
    actor.context.create_task(asyncio.to_thread(Acting.stage.work))


async def in_a_gather(actor):
    async def gather():
        await asyncio.gather(asyncio.to_thread(Acting.stage.work), asyncio.sleep(0))

    actor.context.create_task(gather())


async def without_an_await(actor):
    asyncio.get_running_loop().run_in_executor(executor=None, func=Acting.stage.work)


async def in_a_callback(actor):
    loop = asyncio.get_running_loop()
    loop.call_soon(loop.run_in_executor, None, Acting.stage.work)


async def in_a_child(actor):
    actor.context.spawn(Child)


async def in_a_default_executor_of_the_application(actor):
    asyncio.get_running_loop().set_default_executor(concurrent.futures.ThreadPoolExecutor(1))
    await in_a_task(actor)


@pytest.mark.parametrize(
    "act",
    [
        in_a_plain_job,
        in_a_step,
        after_a_timeout,
        in_a_task,
        in_a_gather,
        without_an_await,
        in_a_callback,
        in_a_child,
        in_a_default_executor_of_the_application,
    ],
)
@on_both_loops
async def test_a_stop_waits_for_the_thread_and_ends_its_authority(stage, caplog, act):
    stage.act = act
    async with member(stage) as system:
        await system.singleton(Chief).act()
        await stage.reach("began")
        stop_chief(system)
        await until(lambda: not stage.authority.held)
        assert not is_gone(system)
        stage.go.set()
        await until(lambda: is_gone(system))
        assert stage.events == ["started", "began", "stopped", "ended"]
    assert outlasted(caplog) == []


async def in_a_detached_block(actor):
    async def poll():
        with actor.context.detached():
            await asyncio.to_thread(Acting.stage.work)

    actor.context.create_task(poll())


async def in_a_detached_task(actor):
    with actor.context.detached():
        Acting.stage.task = asyncio.create_task(asyncio.to_thread(Acting.stage.work))


async def in_a_shared_library(_actor):
    Acting.stage.library = Library()
    await Acting.stage.library.start()


async def in_another_executor(_actor):
    executor = concurrent.futures.ThreadPoolExecutor(1)
    asyncio.get_running_loop().run_in_executor(executor, Acting.stage.work)
    executor.shutdown(wait=False)


@pytest.mark.parametrize(
    "act", [in_a_detached_block, in_a_detached_task, in_a_shared_library, in_another_executor]
)
@on_both_loops
async def test_a_stop_ignores_a_thread_that_may_outlive_it(stage, act):
    stage.act = act
    async with member(stage) as system:
        await system.singleton(Chief).act()
        await stage.reach("began")
        stop_chief(system)
        await until(lambda: is_gone(system))
        assert "ended" not in stage.events


@pytest.mark.parametrize("is_debug", [False, True])
async def test_a_stop_ignores_a_name_lookup(stage, monkeypatch, is_debug):
    real = socket.getaddrinfo

    def getaddrinfo(host, *args, **options):
        return stage.work() or [] if host == "silent.invalid" else real(host, *args, **options)

    async def look_up(actor):
        # uvloop has a resolver of its own, so this borrows that of asyncio's loop.
        loop = asyncio.get_running_loop()
        monkeypatch.setattr(loop, "_debug", is_debug, raising=False)
        method = asyncio.BaseEventLoop._getaddrinfo_debug.__get__(loop)
        monkeypatch.setattr(loop, "_getaddrinfo_debug", method, raising=False)
        actor.context.create_task(asyncio.BaseEventLoop.getaddrinfo(loop, "silent.invalid", 80))

    monkeypatch.setattr(socket, "getaddrinfo", getaddrinfo)
    stage.act = look_up
    async with member(stage) as system:
        await system.singleton(Chief).act()
        await stage.reach("began")
        stop_chief(system)
        await until(lambda: is_gone(system))


@on_both_loops
async def test_a_queued_call_neither_delays_the_stop_nor_begins_after_it(stage):
    async def queue(actor):
        actor.context.create_task(asyncio.to_thread(stage.events.append, "queued"))

    stage.act = queue
    async with member(stage) as system:
        await system.singleton(Chief).ping()
        asyncio.get_running_loop().set_default_executor(concurrent.futures.ThreadPoolExecutor(1))
        other = asyncio.create_task(asyncio.to_thread(stage.work))
        await stage.reach("began")
        await system.singleton(Chief).act()
        await system.singleton(Chief).ping()
        stop_chief(system)
        await until(lambda: is_gone(system))
        stage.go.set()
        await other
        await asyncio.to_thread(int)
    assert "queued" not in stage.events


async def passivate(actor):
    actor.context.passivate()


async def fail(actor):
    raise ValueError


@pytest.mark.parametrize(("cls", "end"), [(Clerk, passivate), (Clerk, fail), (Chief, fail)])
@on_both_loops
async def test_an_instance_that_follows_on_the_same_member_does_not_wait(stage, cls, end):
    async with member(stage, cls) as system:
        actor = system.entities(Clerk)["x"] if cls is Clerk else system.singleton(Chief)
        stage.act = after_a_timeout
        await actor.act()
        stage.act = end
        await asyncio.gather(actor.act(), return_exceptions=True)
        await stage.reach("stopped")
        await actor.ping()
        assert stage.events == ["started", "began", "stopped", "started"]

        # The thread still belongs to the actor, so the next real stop waits for it.
        leaving = asyncio.ensure_future(system.leave())
        await stage.reach("stopped", 2)
        await until(lambda: not stage.authority.held)
        assert stage.path in system.runtime.not_ended()
        stage.go.set()
        await leaving


@on_both_loops
async def test_the_successor_of_an_entity_starts_after_its_thread(stage, tmp_path):
    journal = f"sqlite:{tmp_path}/journal.db"
    stage.act = in_a_task
    async with member(stage, Clerk, journal=journal) as first:
        await first.entities(Clerk)["x"].act()
        async with member(stage, Clerk, first, journal) as second:
            await stage.reach("began")
            leaving = asyncio.ensure_future(first.leave())
            await until(lambda: not stage.authority.held)
            call = asyncio.ensure_future(second.entities(Clerk)["x"].ping())
            await asyncio.wait([call], timeout=0.5)
            stage.go.set()
            await asyncio.gather(call, leaving)
            assert stage.events == ["started", "began", "stopped", "ended", "started"]


@pytest.mark.parametrize(
    ("act", "name"), [(in_a_plain_job, "the job 'work'"), (in_a_step, "Stage.work")]
)
@on_both_loops
async def test_a_stop_names_the_thread_that_outlasts_it(stage, caplog, act, name):
    stage.act = act
    async with member(stage, stop_timeout_s=0.05) as system:
        await system.singleton(Chief).act()
        await stage.reach("began")
        stop_chief(system)
        await until(lambda: is_gone(system))
    assert outlasted(caplog) == [name]


async def test_a_thread_that_outlasts_a_stop_ends_no_member_that_stays(stage, caplog):
    """Otherwise one long call would end a healthy member at each move."""
    stage.act, exits = in_a_task, []
    async with member(stage, stop_timeout_s=0.05) as system:
        system.runtime.threads.fence = lambda _root, code: exits.append(code)
        await system.singleton(Chief).act()
        await stage.reach("began")
        stop_chief(system)
        await until(lambda: is_gone(system))
        assert outlasted(caplog) == ["Stage.work"]
    assert exits == []


async def test_a_thread_does_not_use_up_the_time_of_a_leave(stage, caplog):
    stage.act = in_a_task
    async with member(stage, Clerk, shutdown_timeout_s=12) as system:
        await system.entities(Clerk)["x"].act()
        await stage.reach("began")
        await system.leave()
        assert (await system.terminated).exit_code == 0
    assert outlasted(caplog) == ["Stage.work"]


async def test_a_thread_late_in_a_leave_gets_its_time_before_an_exit(stage, tmp_path, monkeypatch):
    """A drain can use up the threads' part of the leave, and even a brief call then ended it."""
    journal, exits = f"sqlite:{tmp_path}/journal.db", []
    monkeypatch.setattr(shutdown, "THREADS_PART", -2)  # that part is over at once
    monkeypatch.setattr(fencer, "exit_fenced", lambda why, *_, **__: exits.append(why))
    stage.act = in_a_task
    async with member(stage, Clerk, journal=journal, self_fencing=True) as first:
        await first.entities(Clerk)["x"].act()
        async with member(stage, Clerk, first, journal) as second:
            await second.cluster.up()
            await stage.reach("began")
            leaving = asyncio.ensure_future(first.leave())
            await stage.reach("stopped")
            await asyncio.wait([leaving], timeout=0.2)
            stage.go.set()
            await leaving
    assert exits == []


@on_both_loops
async def test_a_downed_member_does_not_wait(stage, caplog):
    """Its successors do not wait either, and only its exit can end the thread."""
    stage.act = in_a_task
    async with member(stage, Clerk) as system:
        await system.entities(Clerk)["x"].act()
        await stage.reach("began")
        await system.cluster.down(system.cluster.self_id.address)
        await asyncio.wait_for(system.terminated, PATIENCE_S)
    assert outlasted(caplog) == ["Stage.work"]


@pytest.mark.parametrize("through", ["a blocking client", "the loop"])
@on_both_loops
async def test_a_thread_that_calls_its_stopped_actor_gets_an_error(stage, caplog, through):
    def ping(system, loop):
        if through == "the loop":

            async def call():
                await system.singleton(Chief).ping.options(timeout_s=10 * PATIENCE_S)()

            return asyncio.run_coroutine_threadsafe(call(), loop).result(2 * PATIENCE_S)
        with BlockingClient(seeds=[system.cluster.self_id.address]) as client:
            return client.singleton(Chief).ping.options(timeout_s=2 * PATIENCE_S)()

    def body(_actor, run):
        stage.events.append("began")
        block_until(lambda: run.is_cancelled)
        try:
            ping(system, loop)
        except DeadActorError as error:
            stage.events.append("waits for that thread" in str(error))

    stage.act = in_a_plain_job
    stage.body = body
    loop = asyncio.get_running_loop()
    async with member(stage) as system:
        await system.singleton(Chief).act()
        await stage.reach("began")
        stop_chief(system)
        await until(lambda: is_gone(system))
    assert (stage.events[-1], outlasted(caplog)) == (True, [])


async def test_a_default_executor_of_processes_gets_only_the_function(stage):
    async def call(_actor):
        stage.events.append(await asyncio.get_running_loop().run_in_executor(None, os.getpid))

    class Processes(concurrent.futures.ThreadPoolExecutor):  # asyncio accepts no other class
        def submit(self, *args):
            return pool.submit(*args)

    stage.act = call
    async with member(stage) as system:
        await system.singleton(Chief).ping()
        with concurrent.futures.ProcessPoolExecutor(
            1, multiprocessing.get_context("spawn")
        ) as pool:
            asyncio.get_running_loop().set_default_executor(Processes())
            await system.singleton(Chief).act()
        stop_chief(system)
        await until(lambda: is_gone(system))
    assert stage.events[1] not in (os.getpid(), "stopped")
