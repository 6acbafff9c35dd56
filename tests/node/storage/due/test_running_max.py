"""`@job(running_max=...)`: the jobs of one method share a member's slots."""

import asyncio
import contextlib
import threading

import pytest

from node import ActorSystem, job
from node.journal.memory import MemoryJournal
from tests.node.jobs.scripts import NAME
from tests.node.persistence.accounts import Run
from tests.node.persistence.workers import (
    Blocking,
    Durable,
    Endless,
    Note,
    Script,
    Task,
    do,
    stop,
    worker,
)
from tests.support.waiting import until


class Limited(Durable):
    @job(Task, attempts=2, timeout_s=1.5, running_max=2)
    async def task(self, request, run):
        return await self.script.work(self, request, run)

    @job(Blocking, attempts=1, timeout_s=0.05, running_max=1)
    def blocking(self, request, run):
        return self.script.work(None, request, run)


class Log:
    """Each job takes a second. Those in `failing` raise once."""

    def __init__(self, failing=""):
        self.started, self.attempts, self.failing = [], [], set(failing)
        self.running = self.most = 0
        self.script = Script(self.work)

    async def work(self, _actor, request, run):
        self.started.append(request.name)
        self.attempts.append(run.attempt)
        self.running += 1
        self.most = max(self.most, self.running)
        try:
            await asyncio.sleep(1.0)
        finally:
            self.running -= 1
        if request.name in self.failing:
            self.failing.remove(request.name)
            raise OSError


def begin(world, script, actor, names):
    ref = worker(world, script, actor, cls=Limited)
    do(world, ref, lambda it: [it.jobs.start(name, Task(name)) for name in names])
    return ref


def test_actors_take_turns_and_waiting_uses_no_attempt_or_timeout(world):
    log = Log()
    for actor, names in (("a", "abcdef"), ("b", "xy"), ("c", "z")):
        begin(world, log.script, actor, names)
    world.run_for(s=6.0)
    rounds = ["".join(sorted(log.started[at : at + 2])) for at in range(0, 9, 2)]
    assert (rounds, log.most, set(log.attempts)) == (["ab", "cx", "dz", "ey", "f"], 2, {1})
    assert {each.outcome for each in log.script.ended} == {"done"}


def test_other_methods_are_not_held_up(world):
    async def work(_actor, request, _run):
        started.append(request)
        await asyncio.sleep(1.0)

    started = []
    ref = begin(world, Script(work), "a", "abc")
    do(world, ref, lambda actor: actor.jobs.start("other", Endless()))
    world.run_for(s=0.5)
    assert started == [Task("a"), Task("b"), Endless()]


def test_crashes_use_no_attempt_of_a_waiting_job(world):
    log = Log()
    begin(world, log.script, "a", "abcdef")
    world.run_for(s=0.5)
    world.crash(0)
    world.start(0)
    worker(world, log.script, cls=Limited)
    world.run_for(s=5.0)
    attempts = dict(zip(log.started[2:], log.attempts[2:], strict=True))
    assert attempts == {"a": 2, "b": 2} | dict.fromkeys("cdef", 1)


@pytest.mark.parametrize("why", ["retry", "fence"])
def test_a_crash_uses_no_attempt_of_an_interrupted_job_that_waits_again(world, why):
    log = Log()
    ref = begin(world, log.script, "a", "a")
    begin(world, log.script, "b", "pqr")
    world.run_for(s=0.1)
    if why == "retry":
        [entry] = do(world, ref, lambda actor: [actor.context._cell.executor.work].pop)()
        world[0].call(entry.restart)
    else:
        world.run(world.journal.claim([NAME]))
        ref.tell(Note("fenced"))
        world.run_for(s=0.1)
        ref.tell(Note("recovers"))
    world.run_for(s=0.5)
    assert log.started == [*"apq"]
    world.crash(0)
    world.start(0)
    worker(world, log.script, cls=Limited)
    world.run_for(s=0.5)
    assert (log.started[3:], log.attempts[3:]) == (["a"], [1])


def test_an_actor_that_is_slow_to_start_holds_no_slot_meanwhile(world):
    class Slow(Limited):
        async def pre_start(self):
            await asyncio.sleep(1.5)

    log = Log()
    stop(world, begin(world, log.script, "a", "ab"))
    log.started, log.attempts = [], []
    worker(world, log.script, cls=Slow)
    world.run_for(s=1.0)
    begin(world, log.script, "b", "xy")
    world.run_for(s=0.8)
    assert log.started == [*"xy"]
    world.run_for(s=2.0)
    assert (sorted(log.started), log.most, set(log.attempts)) == ([*"abxy"], 2, {1})
    assert [each.outcome for each in log.script.ended] == ["done"] * 4


def test_no_slot_is_lost_by_a_failure_a_cancellation_or_a_stop(world):
    log = Log(failing="z")
    first = begin(world, log.script, "a", "abcd")
    do(world, first, lambda actor: [actor.jobs.cancel(each) for each in "ad"])
    do(world, first, lambda actor: [actor.jobs.start("e", Task("e")), actor.jobs.cancel("e")])
    begin(world, log.script, "b", "z")
    stop(world, first)
    world.run_for(s=1.2)  # z is backing off
    log.most, log.started = 0, []
    begin(world, log.script, "c", "pqr")
    world.run_for(s=0.2)
    assert log.started == [*"pq"]
    world.run_for(s=5.0)
    assert (log.started, log.most) == ([*"pqrz"], 2)


def test_an_attempt_keeps_its_slot_while_it_ignores_its_cancellation(world):
    async def work(_actor, request, _run):
        started.append(request.name)
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.sleep(1.0)
        await asyncio.sleep(0.4)

    started = []
    ref = begin(world, Script(work), "a", "abc")
    world.run_for(s=0.1)
    do(world, ref, lambda actor: actor.jobs.cancel("a"))
    world.run_for(s=0.3)
    assert started == [*"ab"]
    world.run_for(s=0.3)
    assert started == [*"abc"]


async def test_a_thread_keeps_its_slot_until_it_returns():
    def work(_actor, request, _run):
        started.append(request.name)
        go.wait(60)

    def waiting(actor):
        rows = actor.context._cell.executor.work
        return [each.label for each in rows if getattr(each, "is_throttled", False)]

    started, go = [], threading.Event()
    script = Script(work)
    async with ActorSystem(journal=MemoryJournal()) as system:
        ref = system.spawn(Limited, "a", script, persistence_id="worker/a")
        await ref.ask(Run(lambda it: [it.jobs.start(key, Blocking(key)) for key in "ab"]), 60)
        await until(lambda: script.ended and started)
        assert (await ref.ask(Run(waiting), 60), started) == (["b"], ["a"])
        go.set()
        await until(lambda: started == ["a", "b"])


@pytest.mark.parametrize("value", [0, -1, 1.5, True, "2"])
def test_an_invalid_limit_is_refused(value):
    with pytest.raises(ValueError, match="running_max="):
        job(Task, running_max=value)
