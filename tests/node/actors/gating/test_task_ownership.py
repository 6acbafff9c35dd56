"""Tasks are gated however the actor stores them, and a suspension does not use up timeouts."""

import asyncio
import collections
import contextlib
import dataclasses
import types

import anyio
import pytest

from node import Actor, AuthorityLostError, on
from node.actors.authority import GRACE_S
from node.actors.gating import task_search
from node.testkit import World
from tests.node.actors.gating.test_authority import FAST, Do, DoLater, Gated, letters
from tests.node.actors.gating.test_task_gating import (
    PARKED_S,
    SharedClient,
    begin,
    begin_work,
    fail,
    worker,
)
from tests.support.runtimes import Add

pytestmark = pytest.mark.asyncio_versions

Pair = collections.namedtuple("Pair", "name task")


@dataclasses.dataclass(slots=True)
class Job:
    task: object

    def describe(self):
        return repr(self.task)


def in_queue(task):
    queue = asyncio.Queue()
    queue.put_nowait(task)
    return queue


every_holder = pytest.mark.parametrize(
    "hold",
    [
        lambda task: task,
        lambda task: [("name", task)],
        lambda task: collections.defaultdict(list, name=[task]),
        lambda task: {task: "name"},
        lambda task: collections.deque([{task}]),
        lambda task: [types.SimpleNamespace(task=task)],
        lambda task: [Pair("name", task)],
        lambda task: {"name": Job(task)},
        lambda task: iter([task]),
        lambda task: [*([n] for n in range(20_000)), task],
        in_queue,
    ],
)


def start(log):
    return asyncio.create_task(worker(log)())


@every_holder
def test_task_in_a_local_variable_is_cancelled_with_the_handler(hold):
    stage = Gated()

    async def act(_actor):
        held = hold(start(stage.log))  # noqa: F841
        await asyncio.sleep(100.0)

    begin(stage, act)
    stage.shut()
    stage.run_for(10.0)
    assert stage.take() == ["cleaned"]


@contextlib.asynccontextmanager
async def heartbeat(work):
    task = asyncio.create_task(work())
    try:
        yield
    finally:
        task.cancel()


class Heartbeat:
    def __init__(self, work):
        self.work = work

    async def __aenter__(self):
        self.task = asyncio.create_task(self.work())

    async def __aexit__(self, *_):
        self.task.cancel()


async def generator_manager(work):
    async with heartbeat(work):
        await asyncio.sleep(100.0)


async def class_manager(work):
    async with Heartbeat(work):
        await asyncio.sleep(100.0)


async def exit_stack(work):
    async with contextlib.AsyncExitStack() as stack:
        await stack.enter_async_context(heartbeat(work))
        await asyncio.sleep(100.0)


async def prefetch(work):
    async def results():
        following = asyncio.create_task(work())
        yield
        yield await following

    async for _ in results():
        await asyncio.sleep(100.0)


@pytest.mark.parametrize("way", [generator_manager, class_manager, exit_stack, prefetch])
def test_task_of_a_suspended_generator_or_manager_is_gated(way):
    stage = Gated()
    begin_work(stage, way)
    stage.shut()
    stage.run_for(10.0)
    assert stage.take() == ["cleaned"]


def idle_actor_with(store, **options):
    stage = Gated(**options)
    stage.ref.tell(Do(store))
    stage.run_for(0.35)
    stage.take()
    return stage


def keep(actor):
    actor.task = start(actor.log)


def forget(actor):
    async def run():
        await worker(actor.log)()

    asyncio.create_task(run())  # noqa: RUF006


def assert_parked_and_resumed(stage):
    for _ in range(2):
        stage.shut()
        stage.run_for(30.0)
        assert stage.take() == []
        stage.open()
        stage.run_for(0.25)
        assert stage.take() == ["step"] * 3


@every_holder
def test_task_in_an_attribute_of_an_idle_actor_is_parked_and_resumes(hold):
    stage = idle_actor_with(lambda actor: setattr(actor, "held", hold(start(actor.log))))
    assert_parked_and_resumed(stage)


def test_unstored_task_that_uses_the_actor_is_parked_and_resumes():
    assert_parked_and_resumed(idle_actor_with(forget))


def test_unstored_function_that_a_method_starts_is_gated_but_a_client_is_not():
    stage = Gated()
    client = SharedClient()

    class Owner(Actor):
        def pre_start(self):
            client.worker = asyncio.create_task(client.serve())
            asyncio.create_task(worker(stage.log)())  # noqa: RUF006

    stage.runtime.spawn_at("/singleton/two", Owner, gated=True)
    stage.run_for(0.35)
    stage.take()
    assert_parked_and_resumed(stage)
    stage.shut()
    stage.run(client.call("while parked"), within_s=0.1)
    assert client.served == ["while parked"]


def test_background_task_outlives_a_cancelled_handler():
    stage = Gated()

    async def act(actor):
        task = actor.task = start(stage.log)  # noqa: F841
        await asyncio.sleep(100.0)

    begin(stage, act)
    assert_parked_and_resumed(stage)
    assert letters(stage) == ["AUTHORITY_LOST"]


@pytest.mark.parametrize("store", [keep, forget])
def test_background_task_ends_before_the_next_instance(store):
    stage = idle_actor_with(store, supervision=FAST)
    stage.ref.tell(DoLater(lambda _actor: fail()))
    stage.run_for(10.0)
    assert stage.take() == ["later", "pre_restart", "post_stop, held: True", "built", "pre_start"]
    assert not asyncio.all_tasks(stage.loop)


@pytest.mark.parametrize("store", [keep, forget])
def test_stop_cancels_a_parked_background_task(store):
    stage = idle_actor_with(store)
    stage.shut()
    stage.run_for(30.0)
    stage.runtime.stop(stage.ref)
    stage.run_for(0.3)
    assert stage.take() == ["post_stop, held: False", "cleaned"]
    assert stage.ends


def test_cleanup_can_cancel_and_await_a_background_task():
    stage = Gated()

    async def act(actor):
        keep(actor)
        try:
            await asyncio.sleep(100.0)
        finally:
            actor.task.cancel()
            await asyncio.gather(actor.task, return_exceptions=True)
            actor.note("joined")

    begin(stage, act)
    stage.shut()
    stage.run_for(GRACE_S)
    assert stage.take() == ["cleaned", "joined"]


def test_post_stop_can_join_background_tasks_and_start_others_without_authority():
    stage = Gated()
    log = []

    class Owner(Actor):
        def __init__(self):
            self.task = asyncio.create_task(asyncio.sleep(100.0))

        async def post_stop(self, _reason):
            self.task.cancel()
            await asyncio.gather(self.task, self.close(), return_exceptions=True)

        async def close(self):
            await asyncio.sleep(0.01)
            log.append(self.task.cancelled())

    ref = stage.runtime.spawn_at("/singleton/two", Owner, gated=True)
    stage.settle()
    stage.shut()
    stage.runtime.stop(ref)
    stage.run_for(0.1)
    assert log == [True]
    assert not asyncio.all_tasks(stage.loop)


def test_client_in_an_attribute_keeps_its_worker():
    stage = Gated()
    client = SharedClient()

    async def act(actor):
        actor.client, actor.clients = client, [Job(client)]
        await client.call("open")
        await asyncio.sleep(100.0)

    begin(stage, act)
    stage.shut()
    stage.run(client.call("while parked"), within_s=0.1)
    stage.runtime.stop(stage.ref)
    stage.run_for(10.0)
    stage.run(client.call("after the stop"))
    assert client.served == ["open", "while parked", "after the stop"]


def test_search_of_large_state_is_bounded(monkeypatch):
    visited = []
    contents = task_search._contents
    monkeypatch.setattr(task_search, "_contents", lambda *a: visited.append(1) or contents(*a))
    state = types.SimpleNamespace(rows=[[[] for _ in range(300)] for _ in range(300)])
    assert task_search.held_by_actor(state, {0}, "tests") == []
    assert 0 < len(visited) <= task_search.OBJECTS_MAX


async def timeout(operation):
    async with asyncio.timeout(0.3):
        await operation


async def timeout_around_task(operation):
    await timeout(asyncio.create_task(operation))


async def wait_for(operation):
    await asyncio.wait_for(operation, 0.3)


async def wait(operation):
    _, pending = await asyncio.wait([asyncio.create_task(operation)], timeout=0.3)
    if pending:
        raise TimeoutError


async def fail_after(operation):
    with anyio.fail_after(0.3):
        await operation


@pytest.mark.parametrize("limit", [timeout, timeout_around_task, wait_for, wait, fail_after])
@pytest.mark.parametrize(("steps", "outcome"), [(4, "done"), (40, "timed out")])
def test_timeout_counts_only_time_that_is_not_parked(limit, steps, outcome):
    stage = Gated()

    async def operation():
        for _ in range(steps):
            await asyncio.sleep(0.05)

    async def act(actor):
        try:
            await limit(operation())
            actor.note("done")
        except TimeoutError:
            actor.note("timed out")

    begin(stage, act, run_s=0.01)
    for _ in range(2):
        stage.shut()
        stage.run_for(PARKED_S - 0.01)
        stage.open()
        stage.run_for(0.01)
        assert stage.take() == []
    stage.run_for(0.2)
    assert stage.take() == [outcome]


async def catch_cancellation():
    for _ in range(200):
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.sleep(0.1)


def test_loop_that_catches_cancellations_is_unwound_through_an_exit_that_awaits():
    stage = Gated()

    async def act(actor):
        try:
            await catch_cancellation()
        finally:
            await asyncio.sleep(0.01)
            actor.note("released")

    begin(stage, act)
    stage.shut()
    stage.run_for(GRACE_S)
    assert (stage.take(), letters(stage)) == (["released"], ["AUTHORITY_LOST"])


def test_retry_loop_that_sleeps_in_its_except_block_releases_its_lock():
    stage = Gated()
    lock = asyncio.Lock()

    async def act(_actor):
        async with lock:
            for _ in range(200):
                try:
                    await asyncio.sleep(0.1)
                except BaseException:  # noqa: BLE001
                    await asyncio.sleep(0.05)

    begin(stage, act)
    stage.shut()
    stage.run_for(GRACE_S + 0.01)
    assert not lock.locked()


def test_error_says_when_a_retry_is_safe():
    stage = Gated()
    asking = stage.loop.create_task(stage.ref.ask(Add(1)))
    stage.run_for(0.1)
    stage.shut()
    stage.run_for(GRACE_S)
    with pytest.raises(AuthorityLostError, match="retry only if the operation is idempotent"):
        asking.result()


def test_world_closes_while_a_handler_is_inside_a_task_group():
    entered = []

    class Busy(Actor):
        @on(Add)
        async def add(self, _):
            async with contextlib.AsyncExitStack() as stack:
                entered.append(await stack.enter_async_context(asyncio.TaskGroup()))
                await asyncio.sleep(100.0)

    with World(seed=1, nodes="a") as world:
        world.until_all_up()
        node = world["a"]
        ref = node.call(lambda: node.system.cluster.singleton.start(type_name="busy", actor=Busy))
        node.call(ref.tell, Add(1))
        world.run_for(s=5)
    assert entered
