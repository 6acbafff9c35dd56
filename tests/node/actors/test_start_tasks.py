"""An actor whose start has created a task either works or is restarted."""

import asyncio
import gc
import itertools
import logging
import weakref

import pytest

from node import Actor, Ask, Entity, Settings, Singleton, command, message, on
from node.actors.task_failures import RAISED_IN_START, RETURNED
from node.testkit import World
from tests.support.member_routes import get

pytestmark = pytest.mark.asyncio_versions

LEASED = Settings(store="sqlite:store.db")


class Source:
    """What the instances of one actor share. The first `times` reading loops meet `trouble`."""

    def __init__(self, begin, trouble, *, times=1, after_s=1.0):
        self.begin, self.trouble, self.times, self.after_s = begin, trouble, times, after_s
        self.starts, self.reads = [], 0


class Reading:
    def pre_start(self):
        self.source.starts.append(self.context.now())
        return self.source.begin(self)

    async def read(self):
        source = self.source
        if len(source.starts) <= source.times:
            if source.after_s:
                await asyncio.sleep(source.after_s)
            return await source.trouble()
        while True:
            source.reads += 1
            await asyncio.sleep(1)


@message("start-tasks.ping")
class Ping(Ask[int]):
    pass


class Reader(Reading, Actor):
    def __init__(self, *args):
        self.source = args[-1]

    @on(Ping)
    def ping(self, _ping):
        return len(self.source.starts)


class Parent(Actor):
    def __init__(self, *args):
        self.context.spawn(Reader, args[-1])


class StoredLeader(Reading, Singleton[int], name="start-tasks.leader"):
    def __init__(self, source):
        self.source = source


class StoredEntity(Reading, Entity[int], name="start-tasks.entity", shard_count=1):
    def __init__(self, _entity_id, source):
        self.source = source

    @command
    def add(self) -> int:
        self.state += 1
        return self.state


# How a start creates its task


def by_default(actor):
    actor.context.create_task(actor.read())


def supervised(actor):
    actor.context.create_task(actor.read(), supervised=True)


def unsupervised(actor):
    actor.context.create_task(actor.read(), supervised=False)


def through_asyncio(actor):
    actor.task = asyncio.create_task(actor.read())


async def in_a_slow_start(actor):
    by_default(actor)
    await asyncio.sleep(3)


async def before_the_start_ends(actor):
    supervised(actor)
    await asyncio.sleep(0.1)


async def in_a_gathered_call(actor):
    async def connect():
        await asyncio.sleep(0.1)
        supervised(actor)

    await asyncio.wait_for(asyncio.gather(connect(), asyncio.sleep(0.2)), 9)


# How the task ends


async def raises():
    raise ConnectionResetError("the stream dropped")


async def returns():
    pass


async def is_cancelled_by_a_library():
    asyncio.get_running_loop().call_later(0.1, asyncio.current_task().cancel)
    await asyncio.sleep(999)


async def awaits_a_cancelled_future():
    future = asyncio.get_running_loop().create_future()
    asyncio.get_running_loop().call_later(0.1, future.cancel)
    await future


# How the actor is hosted


def singleton(system, source, actor=Reader):
    system.cluster.singleton.start(type_name="reader", actor=actor, args=(source,))


def singletons_child(system, source):
    singleton(system, source, Parent)


def stored_singleton(system, source):
    system.host(StoredLeader, source)


def daemon(system, source, actor=Reader):
    system.cluster.sharding.start_daemons(type_name="reader", actor=actor, args=(source,), count=1)


def daemons_child(system, source):
    daemon(system, source, Parent)


def entity(system, source, **options):
    start = system.cluster.sharding.start
    readers = start(type_name="reader", actor=Reader, args=(source,), shard_count=1, **options)
    source.call = lambda: readers["a/b"].ask(Ping(), 30)


def remembered_entity(system, source):
    entity(system, source, remember="sqlite:entities.db")


def stored_entity(system, source, **options):
    stored = system.host(StoredEntity, source, **options)
    source.call = lambda: stored["a"].add()


def spawned(system, source):
    system.spawn(Reader, source)


def hosting(host, source):
    return World(1, "a", settings=LEASED, setup=lambda system: host(system, source))


def call(world, source):
    async def calling():
        return await source.call()

    return world.run(calling(), node="a")


def observe(host, source):
    """Return the failures of the actor's first 10 s."""
    with hosting(host, source) as world:
        world.until_all_up()
        if hasattr(source, "call"):
            call(world, source)
        world.run_until(lambda: source.starts)
        world.run_for(s=10)
        assert all(each.during == "task Reading.read" for each in world.failures)
        return [(each.text, each.outcome) for each in world.failures]


DROPPED, CANCELLED = "the stream dropped", "cancelled unexpectedly while awaiting"
LASTING = [singleton, stored_singleton, singletons_child, daemon, daemons_child, remembered_entity]
PASSING = [entity, stored_entity, spawned]


@pytest.mark.parametrize("host", [singleton, stored_singleton])
@pytest.mark.parametrize("after_s", [0, 1])
@pytest.mark.parametrize(
    ("begin", "trouble", "text"),
    [
        (by_default, raises, DROPPED),
        (by_default, awaits_a_cancelled_future, CANCELLED),
        (through_asyncio, raises, DROPPED),
        (in_a_slow_start, raises, DROPPED),
        (supervised, returns, RETURNED),
        (supervised, is_cancelled_by_a_library, CANCELLED),
        (in_a_gathered_call, returns, RETURNED),
    ],
    ids=lambda value: getattr(value, "__name__", ""),
)
def test_a_leader_whose_task_ends_works_again(host, after_s, begin, trouble, text):
    source = Source(begin, trouble, after_s=after_s)
    assert observe(host, source) == [(text, "restart")]
    assert len(source.starts) == 2
    assert source.reads >= 3


@pytest.mark.parametrize("host", [daemon, *PASSING])
def test_the_exception_of_a_start_task_restarts_any_actor(host):
    source = Source(by_default, raises)
    assert observe(host, source) == [(DROPPED, "restart")]
    assert source.reads >= 3


@pytest.mark.parametrize("host", [entity, stored_entity])
def test_an_entitys_own_asyncio_task_is_supervised(host):
    source = Source(through_asyncio, raises)
    assert observe(host, source) == [(DROPPED, "restart")]
    assert source.reads >= 3


@pytest.mark.parametrize("host", LASTING + PASSING)
def test_a_return_is_a_failure_only_in_an_actor_that_must_always_run(host):
    source = Source(supervised, returns)
    assert observe(host, source) == [(RETURNED, "restart")] * (host in LASTING)
    assert (len(source.starts), source.reads >= 3) == ((2, True) if host in LASTING else (1, False))


def test_supervised_false_opts_out():
    source = Source(unsupervised, raises)
    assert observe(singleton, source) == [(DROPPED, "resume")]
    assert len(source.starts) == 1


@pytest.mark.parametrize("host", [singleton, stored_singleton])
@pytest.mark.parametrize(
    ("begin", "trouble"),
    [(by_default, raises), (before_the_start_ends, raises), (supervised, returns)],
)
def test_a_leader_that_keeps_failing_backs_off_is_a_problem_and_never_gives_up(
    host, begin, trouble
):
    source = Source(begin, trouble, times=999, after_s=0)
    with hosting(host, source) as world:
        world.run_until(lambda: source.starts)
        world.run_for(s=90)
        [problem] = get(world, "a", "/problems")["problems"]
        assert (problem["kind"], "Reading.read" in problem["explain"]) == ("singleton", True)
        gaps_s = [after - before for before, after in itertools.pairwise(source.starts)]
        assert gaps_s[0] < 1
        assert gaps_s[7:] == [pytest.approx(10, abs=0.5)] * 7
        source.times = 0
        world.run_for(s=15)
        assert source.reads >= 3


@pytest.mark.parametrize("host", [entity, stored_entity])
@pytest.mark.parametrize("begin", [by_default, in_a_slow_start])
def test_an_entity_whose_task_always_raises_replies_and_is_passivated(host, begin):
    source = Source(begin, raises, times=999, after_s=0)
    with hosting(lambda system, source: host(system, source, idle_s=20), source) as world:
        world.until_all_up()
        replies = [call(world, source) for _ in range(3)]
        assert replies == sorted(replies)
        world.run_for(s=60)
        assert len(source.starts) > 3
        assert world.system("a").counters()["sharding: passivations"] == 1


def test_the_constructors_task_is_supervised_although_it_fails_during_the_recovery():
    starts = []

    class Eager(Singleton[int], name="start-tasks.eager"):
        def __init__(self):
            starts.append(None)
            self.task = asyncio.create_task(self.read())

        async def read(self):
            if len(starts) == 1:
                await raises()

    with World(1, "a", setup=[Eager]) as world:
        world.until_all_up().run_for(s=10)
        assert [(each.text, each.outcome) for each in world.failures] == [(DROPPED, "restart")]
        assert len(starts) == 2


def test_a_start_that_waits_for_its_dead_task_hides_no_error(caplog):
    async def waits_for_it(actor):
        by_default(actor)
        await asyncio.Event().wait()

    with hosting(singleton, Source(waits_for_it, raises)) as world:
        world.until_all_up().run_for(s=10)
        [line] = [each for each in caplog.records if each.msg == RAISED_IN_START]
        assert DROPPED in line.task
        world.leave("a")
        world.run_for(s=30)
        assert (DROPPED, "resume") in [(each.text, each.outcome) for each in world.failures]


def test_a_supervised_task_that_is_cancelled_at_once_never_runs(recwarn):
    def cancels(actor):
        actor.context.create_task(actor.read(), supervised=True).cancel()

    source = Source(cancels, raises, times=0)
    assert observe(singleton, source) == []
    gc.collect()
    assert source.reads == 0
    assert not [each for each in recwarn if "never awaited" in str(each.message)]


@pytest.mark.parametrize("begin", [supervised, through_asyncio, in_a_slow_start])
def test_a_replaced_instance_is_freed(begin, caplog):
    caplog.set_level(logging.ERROR, "node.actors")  # A captured traceback would keep the instance.
    instances = []

    def noting(actor):
        instances.append(weakref.ref(actor))
        return begin(actor)

    with hosting(singleton, source := Source(noting, raises)) as world:
        world.run_until(lambda: source.reads)
        gc.collect()
        assert [each() is None for each in instances] == [True, False]
