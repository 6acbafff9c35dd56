"""A job that has used its attempts can be resumed, by its actor or by an operator."""

import asyncio
import itertools
from types import SimpleNamespace

import pytest

from node import ActorFailedError, Entity, JobEnded, Run, command, current_key, job, on
from node.jobs import entry
from node.journal.store import Span
from tests.scenarios.jobs.repeats.rig import ClosedError, Wallet, cluster
from tests.support.marks import slow_after_first
from tests.support.work_commands import Operator

WEEK_S = 7 * 86_400
app = SimpleNamespace()


class Parcel(Entity[None], name="repeats-parcel", shard_count=6):
    @command
    def do(self, action: str, key: str = "book", name: str = "book") -> bool | int | None:
        if action in ("start", "enqueue"):
            return getattr(getattr(self, name), action)(key, next(app.numbers))
        return self.erase() if action == "erase" else getattr(self.jobs, action)(key)

    @command
    async def slowly(self, action: str, fails: bool = False) -> None:
        self.do.inline(action)
        await asyncio.sleep(5)
        if fails:
            raise ClosedError

    @job(attempts=2, backoff_s=0.1)
    async def book(self, run: Run, number: int) -> int:
        app.runs.append((number, run.key))
        await run.step("charge", app.charges.append, number)
        await run.step("label", self.label, number)
        return number

    @job(attempts=1, running_max=1)
    async def keyed(self, run: Run, number: int) -> int:
        await self.context.entities(Wallet)["x"].add.options(key=f"{run.key}/charge")(number)
        await self.label(number)
        return number

    async def label(self, number):
        await asyncio.sleep(app.label_s)
        if app.error and number <= app.last_failing:
            raise app.error

    @on(JobEnded)
    def ended(self, ended):
        app.ends.append((ended.outcome, current_key()))
        if app.resumes and ended.outcome == "failed":
            app.resumes -= 1
            app.error = app.error if app.resumes else None
            assert self.jobs.resume(ended.key)


@pytest.fixture
def rig():
    vars(app).update(runs=[], charges=[], ends=[], resumes=0, label_s=0, numbers=itertools.count(1))
    vars(app).update(error=ConnectionError, last_failing=1000)
    with cluster(lambda system: system.host(Parcel, idle_s=5)) as rig:
        rig.parcel = rig.of(Parcel)
        yield rig


@pytest.fixture
def operator(rig, tmp_path, monkeypatch, capsys):
    return lambda: Operator(rig.world, "a", tmp_path, monkeypatch, capsys)


def do(rig, *arguments, ends=0):
    """Run a command, and wait for more jobs to end."""
    count = len(app.ends) + ends
    reply = rig.call(rig.parcel.do(*arguments))
    rig.world.run_until(lambda: len(app.ends) >= count)
    rig.world.run_for(s=0.05)
    return reply


def outcomes():
    return [outcome for outcome, _ in app.ends]


def stored_rows(rig):
    async def read():
        heads = await rig.world.journal.streams()
        pages = await rig.world.journal.load([Span(head, head.seq) for head in heads])
        return sum(len(page.reminders) for page in pages if page)

    return rig.world.run(read(), node="a")


@pytest.mark.parametrize("fault", slow_after_first(["leave", "crash", None]))
def test_it_goes_on_with_its_steps_and_its_key(rig, fault):
    """Covers I-963."""
    do(rig, "start", ends=1)
    assert (do(rig, "is_active"), do(rig, "pending"), do(rig, "resume", "other")) == (0, 0, False)
    if fault:
        rig.restart(fault)
    assert do(rig, "resume", ends=1)
    app.error = None
    assert do(rig, "resume")
    assert rig.call(rig.parcel.book.result("book")) == 1
    assert (do(rig, "resume"), outcomes()) == (False, ["failed", "failed", "done"])
    assert (app.charges, len(app.runs), len(set(app.runs)), len(set(app.ends))) == ([1], 5, 1, 3)
    assert (rig.stored_steps(), stored_rows(rig)) == (0, 0)


def test_the_receipts_of_its_calls_last_as_long_as_it_does(rig, short_receipts):
    do(rig, "start", "book", "keyed", ends=1)
    rig.world.skip(s=3600)
    rig.world.run(rig.world.journal.expire_receipts(), node="a")
    app.error = None
    assert do(rig, "resume", ends=1)
    assert (outcomes(), rig.entries()) == (["failed", "done"], [1])


def test_one_that_has_lost_its_last_member_can_be_resumed(rig):
    app.label_s, app.error = 2, None
    do(rig, "start", "book", "keyed")
    rig.restart("crash")
    rig.world.run_until(lambda: app.ends)
    assert do(rig, "resume", ends=1)
    assert (outcomes(), rig.entries()) == (["failed", "done"], [1])


def test_one_that_a_step_has_refused_after_another_is_listed_and_can_be_resumed(rig, operator):
    app.error = ClosedError
    do(rig, "start", ends=1)
    assert [row["key"] for row in operator().items("--status", "failed")] == ["book"]
    assert do(rig, "resume", ends=1)
    assert (outcomes(), app.charges) == (["failed", "failed"], [1])


def test_one_that_has_raised_its_own_refusal_cannot(rig):
    app.error = ClosedError
    do(rig, "start", "book", "keyed", ends=1)
    assert (do(rig, "resume"), rig.stored_steps(), stored_rows(rig)) == (False, 0, 0)


@pytest.mark.parametrize("action", ["start", "cancel", "erase"])
def test_a_new_start_a_cancellation_and_an_erasure_discard_it(rig, action):
    do(rig, "start", ends=1)
    app.error = None
    assert not do(rig, action)
    assert (do(rig, "resume"), rig.stored_steps(), stored_rows(rig)) == (False, 0, 0)
    assert outcomes() == ["failed", "done"][: 1 + (action == "start")]


@pytest.mark.parametrize("name", ["book", "keyed"])
def test_it_expires_after_seven_days_without_a_call(rig, name):
    do(rig, "start", "book", name, ends=1)
    runs = len(app.runs)
    recoveries = rig.world.system("a").counters()["journal: recoveries"]
    rig.world.skip(s=WEEK_S - 60)
    assert rig.world.system("a").counters()["journal: recoveries"] == recoveries
    assert stored_rows(rig) == 1
    rig.world.skip(s=120)
    assert (rig.stored_steps(), stored_rows(rig), len(app.runs)) == (0, 0, runs)
    assert (do(rig, "resume"), outcomes()) == (False, ["failed"])


@pytest.mark.parametrize("fails", [False, True])
def test_it_does_not_expire_under_a_handler_that_resumes_it(rig, monkeypatch, fails):
    monkeypatch.setattr(entry, "RESUMABLE_S", 2)
    do(rig, "start", ends=1)
    app.error = None
    call = rig.start(rig.parcel.slowly("resume", fails))
    rig.world.run_for(s=6)
    assert (call.exception() is not None, app.charges) == (fails, [1])
    assert (outcomes(), stored_rows(rig)) == (["failed", "done"][: 2 - fails], 0)


def test_resuming_on_its_end_keeps_the_order_of_a_queue(rig):
    app.resumes = 2
    do(rig, "enqueue")
    do(rig, "enqueue", ends=4)
    assert (outcomes(), app.charges) == (["failed", "failed", "done", "done"], [1, 2])


def test_a_queue_goes_on_and_keeps_each_failed_job(rig):
    app.last_failing, app.label_s = 2, 0.5
    for _ in range(3):
        do(rig, "enqueue")
    rig.world.run_until(lambda: len(app.ends) == 2)
    rig.world.run_for(s=0.1)
    with pytest.raises(ActorFailedError, match="has another job"):
        do(rig, "resume")
    rig.world.run_until(lambda: len(app.ends) == 3)
    app.error = None
    assert [do(rig, "resume", ends=1), do(rig, "resume", ends=1), do(rig, "resume")] == [1, 1, 0]
    assert ([number for number, _ in app.runs[-2:]], app.charges) == ([2, 1], [1, 2, 3])


def test_an_actor_keeps_the_last_hundred_which_use_up_no_limit(rig, monkeypatch, caplog):
    monkeypatch.setattr(entry, "JOBS_MAX", 2)
    for number in range(101):
        do(rig, "start", str(number), "keyed", ends=1)
    app.error = None
    assert (stored_rows(rig), caplog.text.count("can no longer be resumed")) == (100, 1)
    assert [do(rig, "resume", key) for key in ("0", "1", "100")] == [False, True, True]


@pytest.mark.parametrize("rests_s", [0, 30])
def test_an_operator_finds_and_resumes_it(rig, operator, rests_s):
    do(rig, "start", ends=1)
    rig.world.skip(s=rests_s)
    tenure = operator()
    (row,) = tenure.items("--status", "failed")
    assert (row["key"], row["failures"], row["member"] is None) == ("book", 2, rests_s > 0)
    assert (row["error"].startswith("ConnectionError"), tenure.items() != []) == (True, True)
    assert "can be retried for" in tenure.run("work", "list")
    shown = tenure.inspect("repeats-parcel/x")
    assert [
        (each["key"], each["status"]) for each in shown["jobs"]["rows"] + shown["steps"]["rows"]
    ] == [("book", "resumable"), ("book", "done")]
    totals = rig.world.system("a").runtime.persistence().work()["totals"]["job"]
    assert totals == {"pending": 0, "failing": 0, "oldest_s": 0.0}  # so no alert lasts a week

    app.error = None
    assert "only be retried or discarded" in tenure.act("cancel", row, code=1)
    assert "resumed" in tenure.act("retry", row)
    assert "no such item" in tenure.act("retry", row, code=66)
    assert (outcomes(), app.charges, tenure.items()) == (["failed", "done"], [1], [])


@pytest.mark.parametrize("crash_ms", slow_after_first([4, 0, 1, 2, 3, 5, 6, 7, 8]))
def test_it_is_listed_wherever_its_host_dies(rig, operator, crash_ms):
    app.label_s = 1
    rig.call(rig.parcel.do("start", "book", "keyed"))
    rig.world.run_until(lambda: rig.world.failures)
    rig.world.run_for(s=crash_ms / 2000)
    rig.restart("crash")
    rig.world.skip(s=30)
    assert [(row["status"], row["member"]) for row in operator().items()] == [("failed", None)]


def test_an_operator_cannot_resume_it_beside_another_job_but_can_discard_it(rig, operator):
    do(rig, "start", ends=1)
    tenure = operator()
    (row,) = tenure.items()
    app.label_s, app.error = 5, None
    rig.start(rig.parcel.slowly("enqueue"))
    rig.world.run_for(s=1)
    assert "is changing it" in tenure.act("retry", row, code=1)
    rig.world.run_for(s=4)
    assert "has another job" in tenure.act("retry", row, code=1)
    tenure.act("discard", row)
    assert rig.call(rig.parcel.book.result("book")) == 2
    assert (do(rig, "resume"), rig.stored_steps(), stored_rows(rig)) == (False, 0, 0)


def test_without_its_method_it_waits_for_a_rollback(rig, operator, monkeypatch):
    do(rig, "start", ends=1)
    app.error = None
    with monkeypatch.context() as deploy:
        deploy.setattr(Parcel, "_tenure_jobs", {})
        rig.restart()
        tenure = operator()
        (row,) = tenure.items("--status", "failed")
        assert "no @job method" in tenure.act("retry", row, code=1)
        assert do(rig, "resume")
        assert [each["status"] for each in tenure.items()] == ["parked"]
    rig.restart()
    assert (rig.call(rig.parcel.book.result("book")), app.charges) == (1, [1])
