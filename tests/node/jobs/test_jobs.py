"""Jobs of a spawned actor: they run beside the mailbox, resume, and end exactly once."""

import asyncio
import itertools
import threading

import pytest

from node import (
    ActorFailedError,
    ActorSystem,
    AuthorityLost,
    DurableActor,
    PersistentActor,
    PersistError,
    Resume,
    UnhandledMessageError,
    job,
)
from node.jobs import entry as jobs
from node.jobs import threads
from node.journal.memory import MemoryJournal
from tests.node.jobs.scripts import begin, both, stored_work, wait_forever
from tests.node.persistence.accounts import Run, start
from tests.node.persistence.workers import (
    Blocking,
    Durable,
    Endless,
    NoError,
    Note,
    Notes,
    Script,
    Task,
    assert_backoff,
    do,
    stop,
    texts,
    worker,
)
from tests.support.waiting import until


async def count_to_five(actor, _request, run):
    for number in range(len(actor.state.texts), 5):
        await asyncio.sleep(1.0)
        assert await run.commit(Note(str(number))) == number + 1
    return {"counted": 5}


@both
def test_a_job_commits_its_progress_beside_the_mailbox_and_resumes_from_it(world, cls):
    script = Script(count_to_five)
    ref = worker(world, script, cls=cls)
    begin(world, ref, Task("x"))
    world.run_for(s=2.5)
    assert texts(world, ref) == ["0", "1"]
    assert do(world, ref, lambda actor: actor.jobs.is_active("k"))
    [row] = stored_work(world)
    assert (row["kind"], row["key"], row["message"]) == ("job", "k", Task("x"))
    world.crash(0)
    world.start(0)
    ref = worker(world, script, cls=cls)
    world.run_for(s=5.0)
    assert texts(world, ref) == [*"01234", "k done"]
    [ended] = script.ended
    assert (ended.request, ended.result, ended.error) == (Task("x"), {"counted": 5}, None)
    assert not do(world, ref, lambda actor: actor.jobs.is_active("k"))
    assert stored_work(world) == []


def test_a_job_starts_only_after_its_commit_and_not_if_the_handler_raises(world):
    runs = []

    async def work(_actor, request, _run):
        runs.append(request.name)

    def refuse(actor):
        actor.jobs.start("a", Task("refused"))
        raise NoError("no")

    ref = worker(world, Script(work))
    with pytest.raises(NoError):
        do(world, ref, refuse)
    world.journal_faults().unavailable = True
    start(world, ref, Run(lambda actor: actor.jobs.start("b", Task("kept"))))
    world.run_for(s=3.0)
    assert runs == []
    world.journal_faults().unavailable = False
    world.run_for(s=2.0)
    assert runs == ["kept"]


@both
def test_a_cancelled_attempt_commits_nothing_more_even_if_it_insists(world, cls):
    async def work(_actor, request, run):
        for _ in range(1000):
            try:
                await asyncio.gather(*(run.commit(Note(request.name)) for _ in range(3)))
                await asyncio.sleep(0.1)
            except asyncio.CancelledError:
                await asyncio.sleep(0.1)

    def replace(actor):
        assert [actor.jobs.cancel("k"), actor.jobs.cancel("k")] == [True, False]
        assert not actor.jobs.is_active("k")
        actor.jobs.start("k", Task("new"))

    ref = worker(world, Script(work), cls=cls)
    begin(world, ref, Task("old"))
    world.run_for(s=0.35)
    do(world, ref, replace)
    world.run_for(s=1.0)
    assert [text for text, _ in itertools.groupby(texts(world, ref))] == [
        "old", "k cancelled", "new",
    ]  # fmt: skip


def test_a_job_that_finishes_while_a_handler_cancels_it_ends_once(world):
    class Slow(Durable):
        async def run(self, command):
            was_active = self.jobs.cancel("k")
            await asyncio.sleep(2.0)
            return was_active

    async def work(*_):
        await asyncio.sleep(1.0)

    class Starting(Slow):
        def pre_start(self):
            self.jobs.start("k", Task())

    script = Script(work)
    assert do(world, worker(world, script, cls=Starting), None)
    world.run_for(s=5.0)
    assert [each.outcome for each in script.ended] == ["cancelled"]


def test_exceptions_use_attempts_with_a_backoff_and_a_commit_resets_them(world):
    runs = []

    async def work(_actor, _request, run):
        runs.append((world.now, run.attempt, run.key))
        if len(runs) == 3:
            await run.commit(Note("progress"))
        raise OSError("down")

    script = Script(work)
    begin(world, worker(world, script))
    world.run_for(s=2.0)
    work_now = world.system().runtime.persistence().work()
    assert work_now["totals"]["job"]["failing"] == 1
    assert "down" in work_now["failing"][0]["error"]
    world.run_for(s=60.0)
    assert [attempt for _, attempt, _ in runs] == [1, 2, 3, 2, 3]
    assert_backoff([at for at, *_ in runs], [1, 2, 1, 2])
    assert len({key for *_, key in runs}) == 1
    [ended] = script.ended
    assert (ended.outcome, ended.error.type_name) == ("failed", "OSError")
    assert world.system().runtime.persistence().work()["failing"] == []


@pytest.mark.parametrize("supervision", [None, Resume()])
@pytest.mark.parametrize("kind", [GeneratorExit, AuthorityLost, SystemExit, asyncio.CancelledError])
def test_an_error_that_is_no_exception_uses_the_attempts_too(world, kind, supervision):
    runs = []

    async def work(_actor, _request, run):
        runs.append(run.attempt)
        raise kind

    script = Script(work)
    begin(world, worker(world, script, supervision=supervision))
    world.run_until(lambda: script.ended or len(runs) > 3, within_s=10.0)
    assert (runs, [ended.outcome for ended in script.ended]) == ([1, 2, 3], ["failed"])


@pytest.mark.parametrize("how", ["refusal", "task group", "bad result"])
def test_a_refusal_or_a_result_that_cannot_be_stored_ends_a_job_at_once(world, how):
    runs = []

    async def work(*_):
        runs.append(1)
        if how == "bad result":
            return object()
        raise NoError("no") if how == "refusal" else ExceptionGroup("", [NoError("no")])

    script = Script(work)
    begin(world, worker(world, script), Endless())
    world.run_for(s=10.0)
    [ended] = script.ended
    assert (runs, ended.outcome) == ([1], "failed")
    assert isinstance(ended.error, ActorFailedError if how == "bad result" else NoError)


@pytest.mark.parametrize("supervision", [None, Resume()])
def test_a_handler_that_fails_on_progress_uses_the_attempts(world, supervision):
    runs = []

    async def work(_actor, _request, run):
        runs.append(run.attempt)
        await run.commit(Note("x"))

    script = Script(work, check=lambda *_: 1 / 0)
    begin(world, worker(world, script, supervision=supervision))
    world.run_for(s=60.0)
    assert (runs, [each.outcome for each in script.ended]) == ([1, 2, 3], ["failed"])


@pytest.mark.slow
def test_progress_that_is_refused_or_not_handled_raises_in_the_job(world):
    def check(actor, note):
        if note.text == "refused":
            raise NoError("no")

    async def work(_actor, _request, run):
        with pytest.raises(NoError):
            await run.commit(Note("refused"))
        with pytest.raises(UnhandledMessageError):
            await run.commit(Task())
        return [await run.commit(Note("once", key="same")) for _ in range(2)]

    script = Script(work, check)
    begin(world, worker(world, script))
    world.run_for(s=1.0)
    assert [each.result for each in script.ended] == [[1, 1]]


def test_a_crash_uses_an_attempt_and_a_graceful_stop_does_not(world):
    runs = []

    async def work(_actor, _request, run):
        runs.append(run.attempt)
        await wait_forever()

    script = Script(work)
    ref = worker(world, script)
    begin(world, ref)
    for is_crash in (False, True, False, True, True):
        world.run_for(s=0.5)
        if is_crash:
            world.crash(0)
            world.start(0)
        else:
            stop(world, ref)
        ref = worker(world, script)
    world.run_for(s=1.0)
    assert runs == [1, 1, 2, 2, 3]
    assert [each.error.type_name for each in script.ended] == ["HostLostError"]


def test_a_job_without_a_limit_is_postponed_once_it_has_lost_three_members(world):
    runs = []

    async def work(*_):
        runs.append(round(world.now))
        await wait_forever()

    script = Script(work)
    begin(world, worker(world, script), Endless())
    for _ in range(3):
        world.run_for(s=1.0)
        world.crash(0)
        world.start(0)
        worker(world, script)
    world.run_for(s=200.0)
    assert runs == [0, 1, 2, 123]


def test_job_ended_is_delivered_until_it_commits_and_the_job_is_active_until_then(world):
    class Flaky(Durable):
        def ended(self, ended):
            super().ended(ended)
            if len(self.script.ended) < 3:
                raise RuntimeError("not now")

    async def work(*_):
        return "result"

    script = Script(work)
    ref = worker(world, script, cls=Flaky)
    begin(world, ref)
    world.run_for(s=0.5)
    assert do(world, ref, lambda actor: (actor.jobs.is_active("k"), actor.jobs.cancel("k"))) == (
        True, False,
    )  # fmt: skip
    stop(world, ref)
    ref = worker(world, script, cls=Flaky)
    world.run_for(s=30.0)
    assert texts(world, ref) == ["k done"]
    assert [each.result for each in script.ended] == ["result"] * 3


def test_a_repeated_ask_gets_the_same_refusal_but_not_the_same_failure(world):
    outcomes, verdicts = [], [RuntimeError("transient"), NoError("no")]

    def check(_actor, _note):
        if verdicts:
            raise verdicts.pop(0)

    async def work(_actor, _request, run):
        for text in ("step", "other"):
            try:
                outcomes.append(await peer.ask(Note(text, key=f"{run.key}/{text}")))
            except NoError:
                outcomes.append("refused")
        if run.attempt < 3:
            await asyncio.sleep(100.0)
            await world.journal.expire_receipts(age_s=0.0)
            raise OSError

    script = Script(work)
    peer = worker(world, Script(check=check), "b", supervision=Resume())
    begin(world, worker(world, script))
    world.run_for(s=200.0)
    assert outcomes == ["refused", 1, "refused", 1]
    assert [each.outcome for each in script.ended] == ["done"]
    assert world.run(world.journal.expire_receipts(age_s=0.0)) >= 2


def test_wrong_uses_are_refused_and_change_nothing(world, monkeypatch):
    monkeypatch.setattr(jobs, "JOBS_MAX", 2)

    def misuse(actor):
        for key in "aab":  # an equal request changes nothing
            actor.jobs.start(key, Task())
        for key, request, error, text in [
            ("a", Task("other"), PersistError, "another request"),
            ("c", Task(), PersistError, "has 2 jobs"),
            ("c", Note("x"), PersistError, "no job for Note"),
            ("", Task(), ValueError, "job key"),
        ]:
            with pytest.raises(error, match=text):
                actor.jobs.start(key, request)

    async def work(actor, *_):
        with pytest.raises(PersistError, match="cannot cancel a job here"):
            actor.jobs.cancel("a")

    script = Script(work)
    do(world, worker(world, script), misuse)
    world.run_for(s=1.0)
    assert [(each.key, each.outcome) for each in script.ended] == [("a", "done"), ("b", "done")]
    with pytest.raises(ValueError, match="attempts=0"):
        job(Task, attempts=0)
    with pytest.raises(TypeError, match="signature"):
        job(Task)(lambda self, request: None)


def test_a_job_without_a_method_waits_and_one_without_a_handler_just_ends(world):
    class Unaware(DurableActor[Notes]):
        def __init__(self, *_):
            pass

    class Quiet(Unaware):
        @job(Task)
        async def task(self, _request, _run):
            pass

    ref = worker(world, Script(wait_forever))
    begin(world, ref)
    for cls, left in ((Unaware, 1), (Quiet, 0)):
        stop(world, ref)
        ref = worker(world, None, cls=cls)
        world.run_for(s=5.0)
        assert len(stored_work(world)) == left


def test_an_actor_keeps_its_own_attributes_named_jobs_and_outbox(world):
    class Mixin:
        def outbox(self):
            return "own"

    class Old(PersistentActor[int], Mixin):
        def __init__(self, *_):
            self.state, self.jobs = 0, ["own"]

        def receive(self, command):
            return command.work(self)

    ref = worker(world, None, cls=Old)
    assert do(world, ref, lambda actor: (actor.jobs, actor.outbox())) == (["own"], "own")


def test_a_blocking_job_runs_inline_in_a_world_and_cannot_commit(world):
    def work(_actor, request, run):
        with pytest.raises(PersistError, match="thread"):
            run.commit(Note("x"))
        return request.name

    script = Script(work)
    begin(world, worker(world, script), Blocking("x"))
    world.run_for(s=0.1)
    assert [each.result for each in script.ended] == ["x"]


async def test_blocking_jobs_share_a_bounded_pool_and_a_cancelled_result_is_dropped(monkeypatch):
    monkeypatch.setattr(threads, "THREADS_MAX", 2)
    started, go = {}, threading.Event()

    def work(_actor, request, run):
        started[request.name] = run
        assert go.wait(120)
        return request.name

    script = Script(work)
    async with ActorSystem(journal=MemoryJournal()) as system:
        ref = system.spawn(Durable, "a", script, persistence_id="worker/a")
        await ref.ask(Run(lambda actor: [actor.jobs.start(k, Blocking(k)) for k in "abc"]), 60)
        await until(lambda: len(started) == 2)
        assert await ref.ask(Run(lambda actor: actor.jobs.cancel("a")), 60)
        assert {key: run.is_cancelled for key, run in started.items()} == {"a": True, "b": False}
        go.set()
        await until(lambda: len(script.ended) == 3)
    assert {each.key: each.result for each in script.ended} == {"a": None, "b": "b", "c": "c"}
