"""The tasks that a gated actor awaits are parked, resumed and cancelled together with it."""

import asyncio
import contextlib
import math
import sys

import anyio
import pytest

from node import Actor, AuthorityLostError, Settings, message, on
from node.actors.gating.authority import GRACE_S
from node.actors.gating.scope import PARKED_SHARE
from node.testkit import World
from node.testkit.campaigns.sabotage import sabotage
from node.testkit.stores import SimStore
from tests.node.actors.gating.awaiting import (
    WAYS,
    begin,
    gather,
    grandchildren,
    plain,
    retried,
    shield,
    task_group,
    wait,
    worker,
)
from tests.node.actors.gating.doers import Do, Doer, DoLater, Gated, letters
from tests.support.marks import slow_after_first
from tests.support.runtimes import Add

pytestmark = pytest.mark.asyncio_versions

PARKED_S = GRACE_S * PARKED_SHARE


SHIELDED = [shield, grandchildren]  # a helper's shielded task stays parked until the instance ends
every_way = pytest.mark.parametrize("way", WAYS)


def begin_work(stage, way):
    async def act(actor):
        await way(worker(stage.log))
        actor.note("done")

    begin(stage, act)


@every_way
def test_brief_loss_delays_the_work_and_fails_nothing(way):
    stage = Gated()
    begin_work(stage, way)
    stage.shut()
    stage.run_for(PARKED_S - 0.01)
    assert stage.take() == []
    stage.open()
    stage.run_for(20.0)
    assert stage.take() == ["step"] * 47 + ["done"]
    assert (stage.letters, stage.failures) == ([], [])


@every_way
def test_long_loss_cancels_the_work_within_the_grace_period(way):
    stage = Gated()
    begin_work(stage, way)
    stage.runtime.gate.extend(stage.loop.time() + 0.01)  # expires without any further event
    stage.run_for(0.01 + GRACE_S)
    assert stage.take() == ([] if way in SHIELDED else ["cleaned"])
    assert (letters(stage), stage.failures) == (["AUTHORITY_LOST"], [])
    assert way in SHIELDED or not asyncio.all_tasks(stage.loop)
    stage.open()
    begin_work(stage, way)
    stage.run_for(20.0)
    assert stage.take()[-1] == "done"


@every_way
def test_stop_without_authority_cancels_the_work_at_once(way):
    stage = Gated()
    begin_work(stage, way)
    stage.shut()
    stage.run_for(0.2)
    stage.runtime.stop(stage.ref, at_once=True)
    stage.run_for(0.3)
    assert sorted(stage.take()) == ["cleaned", "post_stop, held: False"]
    assert stage.ends
    assert not stage.failures


@every_way
def test_no_awaited_task_outlives_a_stop_with_authority(way):
    stage = Gated(stop_timeout_s=1.0)
    begin_work(stage, way)
    stage.runtime.stop(stage.ref)
    stage.run_for(1.2 if way in SHIELDED else 1.1)
    assert stage.ends
    stage.take()
    stage.run_for(10.0)
    assert stage.take() == []


@every_way
def test_pipe_follows_the_same_rules(way):
    stage = Gated()
    errors = []
    work = worker(stage.log)
    stage.ref.tell(Do(lambda actor: actor.context.pipe_to_self(way(work), None, errors.append)))
    stage.run_for(0.35)
    stage.take()
    stage.shut()
    stage.run_for(1.0)
    assert stage.take() == []
    stage.open()
    assert stage.take() == ["step"]
    stage.shut()
    stage.run_for(GRACE_S)
    assert stage.take() == ([] if way in SHIELDED else ["cleaned"])
    stage.open()
    assert [type(error) for error in errors] == [AuthorityLostError]


@pytest.mark.parametrize("start", [asyncio.create_task, asyncio.gather])
def test_piped_task_is_gated(start):
    stage = Gated()
    errors = []

    def pipe(actor):
        actor.context.pipe_to_self(start(worker(stage.log)()), None, errors.append)

    stage.ref.tell(Do(pipe))
    stage.run_for(0.35)
    stage.take()
    stage.shut()
    stage.run_for(GRACE_S)
    assert stage.take() == ["cleaned"]
    stage.open()
    assert [type(error) for error in errors] == [AuthorityLostError]


@pytest.mark.parametrize("how", ["return", "reply", "decorated"])
def test_reply_waits_through_a_brief_loss(how):
    stage = Gated()

    class Slow(Actor):
        @on(Add)
        def add(self, msg):
            if how == "decorated":
                stage.shut()
            return self.later(msg)

        async def later(self, msg):
            if how != "decorated":
                stage.shut()
            if how == "reply":
                self.context.reply(msg.amount)
            return msg.amount

    ref = stage.runtime.spawn_at("/singleton/two", Slow, gated=True)
    asking = stage.loop.create_task(ref.ask(Add(4)))
    stage.run_for(1.0)
    assert not asking.done()
    stage.open()
    assert asking.result() == 4


def test_stopped_actor_leaves_no_watcher_on_the_gate():
    stage = Gated()
    begin(stage, lambda _actor: asyncio.sleep(0.1))
    assert stage.runtime.gate.watchers
    stage.runtime.stop(stage.ref)
    stage.settle()
    assert not stage.runtime.gate.watchers


def test_task_from_pre_start_is_gated_once_a_handler_awaits_it():
    log = []

    def start(actor, hook):
        if hook == "pre_start":
            actor.task = asyncio.create_task(wait(worker(log)))

    async def act(actor):
        await actor.task

    stage = Gated(start)
    begin(stage, act)
    log.clear()
    stage.shut()
    stage.run_for(10.0)
    assert log == ["cleaned"]


def test_child_actor_is_gated_with_its_tasks():
    stage = Gated()
    act = DoLater(lambda _child: wait(worker(stage.log)))
    stage.ref.tell(Do(lambda actor: actor.context.spawn(Doer, []).tell(act)))
    stage.run_for(0.35)
    stage.take()
    stage.shut()
    stage.run_for(10.0)
    assert stage.take() == ["cleaned"]


async def in_timeout(operation):
    async with asyncio.timeout(0.3):
        await operation


async def timeout_around_task(operation):
    await in_timeout(asyncio.create_task(operation))


async def in_wait_for(operation):
    await asyncio.wait_for(operation, 0.3)


async def in_wait(operation):
    _, pending = await asyncio.wait([asyncio.create_task(operation)], timeout=0.3)
    if pending:
        raise TimeoutError


async def fail_after(operation):
    with anyio.fail_after(0.3):
        await operation


@pytest.mark.parametrize(
    "limit", [in_timeout, timeout_around_task, in_wait_for, in_wait, fail_after]
)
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


async def retry_loop(log):
    for _ in range(1_000):
        try:
            await asyncio.sleep(0.01)
            log.append("step")
        except asyncio.CancelledError as error:
            kept = error  # noqa: F841 - as a retry loop keeps its last error


async def retry_loop_with_tasks(log):
    for _ in range(1_000):
        with contextlib.suppress(BaseExceptionGroup, asyncio.CancelledError):
            await gather(worker(log))


async def wait_for_finished_future(log):
    loop = asyncio.get_running_loop()
    future = loop.create_future()
    loop.call_later(0.5, future.set_result, None)
    await asyncio.wait_for(future, 100.0)
    log.append("step")


async def child_returns_when_cancelled(log):
    async def child():
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.sleep(100.0)

    await asyncio.create_task(child())
    log.append("step")


async def timeout_expires_while_parked(log):
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(0.5):
            await asyncio.sleep(100.0)
    log.append("step")


@pytest.mark.parametrize("way", [plain, gather, task_group, wait])
@pytest.mark.parametrize(
    "swallow",
    [
        retry_loop,
        retry_loop_with_tasks,
        wait_for_finished_future,
        child_returns_when_cancelled,
        timeout_expires_while_parked,
    ],
)
def test_swallowed_cancellation_does_not_let_work_continue(swallow, way, monkeypatch):
    monkeypatch.setitem(sys.modules, "ctypes", None)  # not every build of Python has it
    stage = Gated()
    begin(stage, lambda _actor: way(lambda: swallow(stage.log)))
    stage.shut()
    stage.run_for(GRACE_S + 0.01)
    assert "step" not in stage.take()
    assert not asyncio.all_tasks(stage.loop)
    assert not stage.failures


@pytest.mark.parametrize("way", [plain, gather, task_group, wait])
def test_a_finished_wait_for_raises_a_cancellation_that_libraries_recognise(way):
    stage = Gated()
    future = stage.loop.create_future()

    async def work():
        try:
            await asyncio.wait_for(future, 100.0)
        except asyncio.CancelledError:
            stage.log.append(f"gave back {future.result()}")
            raise
        stage.log.append("step")

    begin(stage, lambda _actor: way(work))
    stage.shut()
    future.set_result("connection")
    stage.run_for(GRACE_S + 0.01)
    assert stage.take() == ["gave back connection"]
    assert not stage.failures


@pytest.mark.parametrize("way", [plain, gather, task_group, wait])
def test_endless_cleanup_is_over_when_the_grace_period_ends(way):
    stage = Gated()

    async def work():
        try:
            await asyncio.sleep(100.0)
        finally:
            try:
                await retry_loop(stage.log)
            finally:
                stage.log.append("closed")

    begin(stage, lambda _actor: way(work))
    stage.shut()
    stage.run_for(GRACE_S + 0.001)
    assert {"step", "closed"} <= set(stage.take())
    stage.run_for(100.0)
    assert stage.take() == []
    assert not asyncio.all_tasks(stage.loop)


def test_child_that_finishes_just_before_the_loss_hands_over_its_result():
    """Each loop iteration takes a millisecond here, so the gate can close between any two."""
    for iterations in range(1, 20):
        stage = Gated()
        semaphore = asyncio.Semaphore(1)

        async def act(_actor, semaphore=semaphore):
            for _ in range(100):
                await asyncio.create_task(semaphore.acquire())
                semaphore.release()

        def tick(stage=stage, left=40):
            stage.loop.clock.jump(0.001)
            stage.loop._now += 0.001
            if left:
                stage.loop.call_soon(tick, stage, left - 1)

        stage.runtime.gate.extend(stage.loop.time() + 0.01 + iterations * 0.001)
        stage.ref.tell(DoLater(act))
        stage.loop.call_soon(tick)
        stage.run_for(10.0)
        assert letters(stage) == ["AUTHORITY_LOST"]
        assert not semaphore.locked()


def test_two_systems_on_one_loop_have_separate_gates():
    stage = Gated()
    other, log = stage.make(None), []
    ref = other.spawn_at("/singleton/one", Doer, ([],), gated=True)
    ref.tell(DoLater(lambda _actor: gather(worker(log))))
    begin_work(stage, gather)
    stage.shut()
    stage.run_for(10.0)
    assert (stage.take(), log) == (["cleaned"], ["step"] * 50)


@message("tests.task_gating.go")
class Go:
    pass


async def forgotten(work):
    asyncio.create_task(work())  # noqa: RUF006


def run_cluster(way, protection, subject, fault):
    """Return the events on the first host, and when the second host began."""
    events = []

    class Job(Actor):
        def __init__(self, *_entity_id):
            self.node = world.here().name

        def pre_start(self):
            self.context.self.tell(Go())

        @on(Go)
        async def go(self, _):
            await way(self.work)

        @retried
        async def work(self):
            try:
                for _ in range(1_000):
                    events.append((self.node, "step", world.now))
                    await asyncio.sleep(0.1)
            finally:
                await asyncio.sleep(0.6 if fault == "down" else 0.1)
                events.append((self.node, "cleaned", world.now))

    class Caller(Actor):
        def __init__(self, entities):
            self.entities = entities
            self.context.timers.every("call", 0.5, Go())

        @on(Go)
        def go(self, _):
            self.entities["one"].tell(Go())

    def setup(system):
        if subject == "entity":
            system.spawn(Caller, system.cluster.sharding.start(type_name="job", actor=Job))
        else:
            lease = store and system.lease("job", store=store.door(world.here().name))
            system.cluster.singleton.start(type_name="job", actor=Job, lease=lease)

    world = World(seed=1, nodes="a b c", settings=Settings(protection="downing"), setup=setup)
    store = SimStore(world, 1) if protection == "lease" else None
    with world:
        world.until_all_up().run_for(s=3)
        host = events[0][0]
        if fault == "down":
            world.cut(host)
            other = next(node for node in world if node.name != host)
            world.run(other.system.cluster.down(world[host].address), node=other)
        elif fault == "partition":
            world.partition(f"{host} | {' '.join(name for name in 'abc' if name != host)}")
        elif fault == "store":
            store.cut_off.add(host)
        else:
            world.pause(host, s=20.0)
        world.run_for(s=45 if fault == "store" else 25)
        took_over = min(at for node, _, at in events if node != host)
        return [(kind, at) for node, kind, at in events if node == host], took_over


@pytest.mark.slow
@pytest.mark.parametrize("way", [task_group, wait])
@pytest.mark.parametrize(
    ("protection", "subject"),
    [("downing", "singleton"), ("lease", "singleton"), ("downing", "entity")],
)
def test_cleanup_is_over_before_the_successor_starts(way, protection, subject):
    events, took_over = run_cluster(way, protection, subject, "partition")
    assert events[-1][0] == "cleaned"
    assert events[-1][1] < took_over


@pytest.mark.slow
def test_unstored_task_of_a_decorated_method_takes_no_step_beside_the_successor():
    events, took_over = run_cluster(forgotten, "downing", "singleton", "partition")
    assert max(at for kind, at in events if kind == "step") < took_over


@pytest.mark.parametrize("subject", slow_after_first(["singleton", "entity"]))
def test_manual_down_waits_for_the_cleanup_of_an_isolated_host(subject):
    events, took_over = run_cluster(task_group, "downing", subject, "down")
    assert events[-1][0] == "cleaned"
    assert events[-1][1] < took_over


def test_only_cleanup_runs_after_a_long_pause():
    events, took_over = run_cluster(grandchildren, "downing", "singleton", "pause")
    assert [kind for kind, at in events if at >= took_over] == ["cleaned"]


@pytest.mark.parametrize("pause_s", slow_after_first([2.6, 3.0, 4.0, 4.5]))
def test_pause_that_downs_no_member_fails_no_handler(pause_s):
    with World(seed=1, nodes="a b c", settings=Settings(protection="downing")) as world:
        log = []

        def start(system):
            return system.cluster.singleton.start(type_name="job", actor=Doer, args=(log,))

        world.until_all_up()
        for name in "abc":
            world[name].call(start, world[name].system)
        world.run_for(s=3)
        (host,) = [node for node in world.nodes if node.system.runtime.cell_at("/singleton/job", 0)]
        cell = host.system.runtime.cell_at("/singleton/job", 0)
        host.call(cell.ref.tell, DoLater(lambda _actor: gather(worker(log))))
        world.run_for(s=0.5)
        world.pause(host.name, s=pause_s)
        world.run_for(s=15)
        assert host.system.runtime.gate.until < math.inf
        assert log == ["built", "pre_start", "later"] + ["step"] * 50


def test_ungated_children_are_detected():
    with sabotage("ungated-children"):
        events, took_over = run_cluster(wait, "downing", "entity", "partition")
    assert [kind for kind, at in events if at >= took_over].count("step") > 1


@pytest.mark.slow
@pytest.mark.parametrize("way", [task_group, wait])
def test_lost_lease_cancels_the_work_within_its_margin(way):
    events, took_over = run_cluster(way, "lease", "singleton", "store")
    (_, last_step), (kind, cleaned) = events[-2:]
    assert kind == "cleaned"
    assert cleaned < last_step + 0.5 < took_over
