"""A job's retries are bounded, and the failures around it neither restart nor block it."""

import asyncio
import itertools
import threading
from datetime import timedelta

import pytest

from node import Actor, ActorFailedError, ActorSystem, Restart, Stop, job, on
from node.jobs import threads
from node.journal.memory import MemoryJournal
from tests.node.jobs.scripts import begin, both, wait_forever
from tests.node.persistence.accounts import Run
from tests.node.persistence.workers import (
    Blocking,
    Do,
    Durable,
    Endless,
    NoError,
    Note,
    Script,
    Sourced,
    Task,
    assert_backoff,
    do,
    stop,
    texts,
    worker,
)
from tests.support.waiting import until


class Marking(Durable):
    def add(self, text):
        self.state.texts = [text]


class MarkingByEvents(Sourced):
    def apply(self, event):
        self.state.texts = [event.text]


def crash(world, script, cls):
    world.run_for(s=0.5)
    world.crash(0)
    world.start(0)
    worker(world, script, cls=cls)


# Progress


@pytest.mark.parametrize("cls", [Marking, MarkingByEvents])
@pytest.mark.parametrize("how", ["raises", "crashes"])
@pytest.mark.parametrize("steps", [["running"], ["10 %", "20 %"]])
def test_commits_that_get_no_further_do_not_give_the_attempts_back(world, cls, how, steps):
    runs = []

    async def work(_actor, _request, run):
        runs.append(run.attempt)
        for step in steps:
            await run.commit(Note(step))
        await wait_forever() if how == "crashes" else 1 / 0

    script = Script(work)
    begin(world, worker(world, script, cls=cls))
    for _ in range(4 if how == "crashes" else 0):
        crash(world, script, cls)
    world.run_for(s=10.0)
    assert (runs, [each.outcome for each in script.ended]) == ([1, 2, 3], ["failed"])


@pytest.mark.parametrize(("progress", "cls", "count"), [(False, Durable, 3), (True, Marking, 6)])
def test_a_job_can_say_whether_a_commit_is_progress(world, progress, cls, count):
    runs = []

    async def work(_actor, _request, run):
        runs.append(run.attempt)
        await run.commit(Note("same"), progress=progress)
        return 1 / (len(runs) == 6)

    script = Script(work)
    begin(world, worker(world, script, cls=cls))
    world.run_until(lambda: script.ended)
    assert len(runs) == count


@pytest.mark.slow
def test_a_job_that_changes_the_state_in_every_attempt_slows_down(world):
    times = []

    async def work(_actor, _request, run):
        times.append(world.now)
        await run.commit(Note("again"))
        raise OSError

    begin(world, worker(world, Script(work)))
    world.run_until(lambda: len(times) == 27, within_s=600.0)
    assert_backoff(times[-3:], [60, 60])


def test_a_job_that_changes_the_state_before_each_crash_is_postponed(world):
    times = []

    async def work(_actor, _request, run):
        times.append(world.now)
        await run.commit(Note("again"))
        await wait_forever()

    script = Script(work)
    begin(world, worker(world, script))
    for _ in range(6):
        crash(world, script, Durable)
    assert len(times) == 3
    world.run_for(s=120.0)
    assert (len(times), script.ended) == (4, [])


@both
def test_a_job_that_advances_outlives_many_errors_and_deploys(world, cls):
    async def work(actor, _request, run):
        if len(actor.state.texts) < 12:
            await run.commit(Note("page"))
            await asyncio.sleep(1.0)
            raise OSError

    script = Script(work)
    ref = worker(world, script, cls=cls)
    begin(world, ref)
    for _ in range(8):
        world.run_for(s=1.7)
        stop(world, ref)
        ref = worker(world, script, cls=cls)
    world.run_until(lambda: script.ended, within_s=120.0)
    assert texts(world, ref) == ["page"] * 12 + ["k done"]


# Backoff and timeout


class Patient(Durable):
    @job(Task, attempts=4, backoff_s=[2, timedelta(seconds=40)], timeout_s=timedelta(seconds=3))
    async def task(self, request, run):
        return await self.script.work(self, request, run)


def test_a_long_backoff_survives_a_crash(world):
    times = []

    async def work(*_):
        times.append(world.now)
        raise OSError("down")

    script = Script(work)
    begin(world, worker(world, script, cls=Patient))
    world.run_for(s=10.0)
    crash(world, script, Patient)
    world.run_for(s=1.0)
    [row] = world.system().runtime.persistence().work()["failing"]
    assert (row["status"], row["failures"], row["error"]) == ("backing off", 2, "OSError: down")
    world.run_until(lambda: script.ended, within_s=100.0)
    assert_backoff(times, [2, 40, 40])


@pytest.mark.parametrize("ignores_cancellation", [False, True])
def test_an_attempt_that_takes_too_long_fails_and_commits_nothing_more(world, ignores_cancellation):
    async def work(_actor, _request, run):
        try:
            await wait_forever()
        except asyncio.CancelledError:
            if not ignores_cancellation:
                raise
        await asyncio.gather(run.commit(Note("late")), return_exceptions=True)
        return "late"

    script = Script(work)
    ref = worker(world, script, cls=Patient)
    begin(world, ref)
    world.run_until(lambda: script.ended, within_s=100.0)
    assert script.ended[0].error.type_name == "TimeoutError"
    assert (len(world.failures), texts(world, ref)) == (4, ["k failed"])


@pytest.mark.parametrize("name", ["backoff_s", "timeout_s"])
@pytest.mark.parametrize("value", [0, -1, float("nan"), "1", True, [], [1, None], timedelta(0)])
def test_an_invalid_duration_is_refused(name, value):
    with pytest.raises(ValueError, match=f"invalid {name}="):
        job(Task, **{name: value})


# Failing neighbours


@both
@pytest.mark.parametrize("supervision", [None, Restart()])
@pytest.mark.parametrize("source", ["reminder", "outbox"])
@pytest.mark.parametrize("changes_first", [False, True])
def test_a_job_keeps_running_beside_a_failing_message(
    world, cls, supervision, source, changes_first
):
    runs = []

    async def work(*_):
        runs.append(world.now)
        await asyncio.sleep(70.0)

    def broken(actor):
        if changes_first:
            actor.add("half done")
        raise OSError

    script = Script(work, steps={"broken": broken})
    ref = worker(world, script, cls=cls, supervision=supervision)
    begin(world, ref)
    if source == "reminder":
        do(world, ref, lambda actor: actor.reminders.once("r", 1, Do("broken")))
    else:
        do(world, worker(world, Script(), "b"), lambda actor: actor.outbox.send(ref, Do("broken")))
    world.run_until(lambda: script.ended, within_s=80.0)
    # The first failure after `persist` can only be undone by a recovery.
    assert len(runs) == (2 if changes_first and cls is Sourced else 1)
    assert len(world.failures) > 5
    assert texts(world, ref) == ["k done"]
    stop(world, ref)
    assert texts(world, worker(world, script, cls=cls)) == ["k done"]


@pytest.mark.parametrize(
    ("supervision", "has_job", "outcome"), [(None, False, "restart"), (Stop(), True, "stop")]
)
def test_supervision_is_unchanged_otherwise(world, supervision, has_job, outcome):
    ref = worker(world, Script(wait_forever), supervision=supervision)
    if has_job:
        begin(world, ref)
    with pytest.raises(ActorFailedError):
        do(world, ref, lambda _: 1 / 0)
    assert [each.outcome for each in world.failures] == [outcome]


def test_a_full_state_is_reported_early_lets_a_job_end_and_can_be_emptied(world, caplog):
    async def work(*_):
        await asyncio.sleep(5.0)

    ref = worker(world, Script(work))
    begin(world, ref, key="k" * 250)
    do(world, ref, lambda actor: actor.add("x" * 800_000))
    assert "near its size limit" in caplog.text
    do(world, ref, lambda actor: actor.add("x" * ((1 << 20) - 800_100)))
    world.run_for(s=6.0)
    assert texts(world, ref)[-1].endswith("k done")
    with pytest.raises(ActorFailedError, match="the limit is 1048576"):
        do(world, ref, lambda actor: actor.add("more"))
    do(world, ref, lambda actor: actor.state.texts.append(actor.state.texts.pop()[1:]))


async def test_jobs_that_wait_for_a_thread_are_reported_and_do_not_time_out(monkeypatch, caplog):
    monkeypatch.setattr(threads, "THREADS_MAX", 1)
    monkeypatch.setattr(threads, "REPORT_S", 0.2)
    go = threading.Event()

    class Limited(Durable):
        @job(Blocking, attempts=1, timeout_s=0.05)
        def blocking(self, _request, _run):
            go.wait(120)

    script = Script()
    async with ActorSystem(journal=MemoryJournal()) as system:
        ref = system.spawn(Limited, "a", script, persistence_id="worker/a")
        await ref.ask(Run(lambda actor: [actor.jobs.start(k, Blocking(k)) for k in "ab"]), 60)
        await until(lambda: script.ended and "all threads" in caplog.text)
        assert [(each.key, each.error.type_name) for each in script.ended] == [
            ("a", "TimeoutError")
        ]
        go.set()
        await until(lambda: len(script.ended) == 2)


# Keys


@pytest.mark.parametrize("is_refused", [False, True])
def test_a_key_that_a_job_reuses_for_another_message_fails_in_every_attempt(world, is_refused):
    errors = []

    def check(*_):
        if is_refused:
            raise NoError("no")

    async def work(_actor, _request, run):
        await asyncio.gather(peer.ask(Note("debit", key=run.key)), return_exceptions=True)
        try:
            await peer.ask(Note("refund", key=run.key))
        except ActorFailedError as error:
            errors.append(error.type_name)
            raise

    script, peer = Script(work), worker(world, Script(check=check), "b")
    begin(world, worker(world, script), Endless())
    world.run_for(s=70.0)
    assert (set(errors), len(errors) > 5, script.ended) == ({"IdempotencyKeyError"}, True, [])


def test_a_plain_actor_does_not_answer_a_job_with_the_reply_to_another_message(world):
    class Counting(Actor):
        numbers = itertools.count()

        @on(Note)
        def note(self, _note):
            return next(self.numbers)

    async def work(_actor, _request, run):
        return [await peer.ask(Note(text, key=run.key)) for text in "abab"]

    script, peer = Script(work), world.spawn(Counting)
    begin(world, worker(world, script))
    world.run_until(lambda: script.ended)
    assert script.ended[0].result == [0, 1, 0, 1]
