"""A failing message costs only itself, whichever kind of actor receives it."""

import asyncio

import pytest

from node import Actor, AllForOne, Restart, Resume, SettingsError, Stop, message, on
from node.testkit import World
from tests.support.runtimes import Stage

KINDS = ["plain", "singleton", "entity"]


@message("failing.job")
class Job:
    number: int
    fails: bool = False


class Worker(Actor):
    def __init__(self, name, done):
        self.done = done

    @on(Job)
    def job(self, msg):
        if msg.fails:
            raise ValueError("a bad job")
        self.done[msg.number] = self.context.now()


class SlowToStart(Worker):
    async def pre_start(self):
        await asyncio.sleep(0.005)


def started(world, kind, done, actor=Worker, **options):
    world.until_all_up()
    cluster = world.system("a").cluster
    if kind == "plain":
        return world.spawn(actor, "w", done, node="a", **options)
    options = {"type_name": "w", "actor": actor, **options}
    if kind == "singleton":
        ref = world["a"].call(cluster.singleton.start, args=("w", done), **options)
    else:
        ref = world["a"].call(cluster.sharding.start, args=(done,), **options)["w"]
    world.run_for(s=1)
    return ref


def send(world, ref, jobs, every_s):
    """Return when each good job was sent."""
    sent, clock = {}, world.system("a").runtime.clock

    async def produce():
        for job in jobs:
            ref.tell(job)
            if not job.fails:
                sent[job.number] = clock()
            if every_s:
                await asyncio.sleep(every_s)

    world.run(produce(), node="a")
    return sent


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize(
    ("fails", "every_s"),
    [
        pytest.param(lambda n: n % 10 == 9, 0.02, id="some"),
        pytest.param(lambda n: n % 2, 0.001, id="half of a fast stream"),
        pytest.param(lambda n: n < 250, 0.0, id="a burst"),
        pytest.param(lambda n: n < 290, 0.3, id="all for a long time"),
    ],
)
def test_good_messages_are_handled_in_order_and_without_much_delay(kind, fails, every_s):
    with World(1, "a") as world:
        done = {}
        ref = started(world, kind, done)
        sent = send(world, ref, [Job(n, bool(fails(n))) for n in range(300)], every_s)
        world.run_for(s=1)
        assert list(done) == list(sent)
        assert max(done[n] - sent[n] for n in sent) < 0.25
        assert not world.dead_letters


def test_backoffs_do_not_overload_an_actor_that_is_slow_to_start():
    with World(1, "a") as world:
        done = {}
        ref = started(world, "plain", done, SlowToStart)
        sent = send(world, ref, [Job(n, n % 50 < 4) for n in range(2000)], 0.001)
        world.run_for(s=1)
        assert max(done[n] - sent[n] for n in sent) < 0.25


@pytest.mark.parametrize("kind", ["singleton", "entity"])
@pytest.mark.parametrize("supervision", [Stop(), Restart(retries=1), Resume()])
def test_next_instance_gets_the_mailbox_if_a_message_stops_the_actor(kind, supervision):
    with World(1, "a") as world:
        done = {}
        ref = started(world, kind, done, supervision=supervision)
        sent = send(world, ref, [Job(n, n % 10 == 0) for n in range(40)], 0.0)
        world.run_for(s=30)
        assert list(done) == list(sent)
        outcome = "resume" if supervision == Resume() else "stop"
        assert outcome in {failure.outcome for failure in world.failures}


@pytest.mark.parametrize(("source", "most"), [("tell", 15), ("timer", 15), ("retry", 605)])
def test_actor_that_sends_itself_the_failing_message_does_not_spin(source, most):
    class Looping(Worker):
        def pre_start(self):
            if source == "tell":
                self.context.self.tell(Job(0))
                self.context.self.tell(Job(1, True))
            elif source == "timer":
                self.context.timers.once("job", 0.0, Job(1, True))

        def pre_restart(self, error, failed):
            if source == "retry":
                self.context.self.tell(failed)

    stage = Stage()
    ref = stage.runtime.spawn(Looping, "w", {})
    if source == "retry":
        ref.tell(Job(1, True))
    stage.run_for(60.0)
    assert 10 < len(stage.failures) <= most


def test_only_consecutive_failed_starts_stop_an_actor_by_default():
    refusals = []

    class Fussy(Worker):
        def pre_start(self):
            if refusals:
                raise refusals.pop()

    stage, done = Stage(), {}
    ref = stage.runtime.spawn(Fussy, "w", done)
    stage.settle()
    for number, count in enumerate([3] * 6 + [11]):
        refusals.extend([OSError()] * count)
        ref.tell(Job(0, True))
        ref.tell(Job(number))
        stage.run_for(2.0)
    stage.run_for(60.0)
    assert list(done) == list(range(6))
    assert stage.runtime.actor_count == 0


def test_invalid_or_conflicting_strategy_is_refused():
    with pytest.raises(TypeError, match="starts_only='yes'"):
        Restart(starts_only="yes")
    with World(1, "a") as world:
        with pytest.raises(TypeError, match="supervision=AllForOne"):
            started(world, "singleton", {}, supervision=AllForOne())
        started(world, "singleton", {}, supervision=Stop())
        with pytest.raises(SettingsError, match="different supervision"):
            started(world, "singleton", {}, supervision=Resume())
