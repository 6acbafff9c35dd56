"""A job that fails for good is logged, and `outcome` says what happens to the actor."""

import asyncio
import contextlib
import logging

import pytest

from node import ActorFailedError, DomainError, Entity, JobEnded, Run, command, job, on, query
from node.actors.reporting.log_limiter import PATHS_MAX
from node.testkit import World


class ClosedError(DomainError, name="logged_failures.closed"):
    pass


class Books(Entity[list[str]], name="logged_books"):
    touches = 0

    @command
    def submit(self, way: str, count: int = 1) -> None:
        for _ in range(count):
            (self.blocking if way == "blocks" else self.close).enqueue("days", way)

    @command
    def begin(self, way: str) -> None:
        self.close.start("days", way)

    @command
    async def replace(self, is_refused: bool) -> None:
        await asyncio.sleep(3)
        self.close.start("days", "succeeds")
        if is_refused:
            raise ClosedError

    @command
    def cancel(self) -> None:
        self.jobs.cancel("days")

    @command
    def resume(self) -> None:
        self.jobs.resume("days")

    @command
    def touch(self) -> None:
        self.touches += 1
        raise KeyError(self.touches)

    @query
    def outcomes(self) -> list[str]:
        return self.state

    @on(JobEnded)
    def ended(self, end: JobEnded) -> None:
        self.state.append(end.outcome)

    @job(attempts=2)
    def blocking(self, run: Run, way: str) -> None:
        raise KeyError(way)

    @job(attempts=2, timeout_s=50)
    async def close(self, run: Run, way: str) -> int:
        await asyncio.sleep(1000 if way == "hangs" else 1)
        if way == "raises":
            raise OSError if run.attempt == 1 else KeyError
        if way == "recovers" and run.attempt == 1:
            raise OSError
        if way == "fails in a step":
            await run.step("parse", int, way)
        if way == "changes the state":
            self.state.append(way)
        if way == "is refused":
            raise ClosedError
        if way == "is refused in a group":
            raise ExceptionGroup(way, [ClosedError()])
        return object() if way == "returns an object" else 0


@pytest.fixture
def world():
    with World(seed=1, nodes="a", setup=[Books]) as world:
        yield world.until_all_up()


def books(world, name="ann"):
    return world.system().entities(Books)[name]


def outcomes(world):
    world.run_for(s=400)
    return world.run(books(world).outcomes())


def failures(caplog):
    return [each for each in caplog.records if each.msg.startswith("a job has failed")]


@pytest.mark.parametrize(
    ("way", "raised"),
    [
        ("raises", "KeyError"),
        ("blocks", "KeyError"),
        ("fails in a step", "ValueError"),
        ("hangs", "TimeoutError"),
        ("changes the state", "PersistError"),
        ("returns an object", "MessageError"),
    ],
)
def test_a_failed_job_is_logged_with_its_last_exception(world, caplog, way, raised):
    for count in (1, 2):
        world.run(books(world).submit(way))
        assert outcomes(world) == ["failed"] * count
    logged = [(each.exc_info[0].__name__, each.key, each.left_out) for each in failures(caplog)]
    assert logged == [(raised, "days", 0)] * 2
    assert max(each.levelno for each in caplog.records) == logging.WARNING


def test_a_burst_of_failures_is_counted_and_logs_no_error(world, caplog):
    """A handler that mails errors would block the event loop for each one."""
    for number in range(2 * PATHS_MAX):
        world.run(books(world, str(number)).submit("raises"))
    world.run_for(s=30)
    assert len({each.path for each in failures(caplog)}) == len(failures(caplog)) == PATHS_MAX
    text = failures(caplog)[0].msg
    summaries = [each for each in caplog.records if getattr(each, "about", "") == text]
    assert [each.left_out for each in summaries] == [PATHS_MAX]
    assert max(each.levelno for each in caplog.records) == logging.WARNING


@pytest.mark.parametrize(
    ("way", "outcome"),
    [
        ("recovers", "done"),
        ("is refused", "failed"),
        ("is refused in a group", "failed"),
        ("hangs", "cancelled"),
    ],
)
def test_other_ends_log_no_failure(world, caplog, way, outcome):
    world.run(books(world).begin(way))
    world.run_for(s=30)
    world.run(books(world).cancel())
    assert (outcomes(world), failures(caplog)) == ([outcome], [])


def test_job_that_loses_its_members_logs_one_error(world, caplog):
    world.run(books(world).begin("hangs"))
    for _ in range(2):
        world.run_for(s=40)
        world.crash("a")
        world.restart("a")
        world.until_all_up()
    assert outcomes(world) == ["failed"]
    assert [(each.levelname, "lost" in each.error) for each in failures(caplog)] == [
        ("ERROR", True)
    ]


def test_failure_is_logged_again_after_a_resume_but_not_after_a_crash(world, caplog):
    world.run(books(world).begin("raises"))
    world.run_for(s=30)
    world.crash("a")
    world.restart("a")
    assert len(outcomes(world)) == len(failures(caplog)) == 1
    world.run(books(world).resume())
    assert len(outcomes(world)) == len(failures(caplog)) == 2


@pytest.mark.parametrize("is_refused", [False, True])
def test_failed_job_that_a_handler_replaces_is_logged_once(world, caplog, is_refused):
    world.run(books(world).begin("returns an object"))
    with contextlib.suppress(ClosedError):
        world.run(books(world).replace(is_refused))
    assert outcomes(world) == (["failed"] if is_refused else ["failed", "done"])
    assert len(failures(caplog)) == 1


@pytest.mark.parametrize(("jobs", "outcome", "touches"), [(0, "restart", "1"), (1, "resume", "2")])
def test_outcome_of_a_failed_command_says_whether_the_instance_stays(
    world, caplog, jobs, outcome, touches
):
    world.run(books(world).submit("hangs", jobs))
    world.run_for(s=1)
    for expected in ("1", touches):
        with pytest.raises(ActorFailedError, match=f"KeyError: {expected}"):
            world.run(books(world).touch())
    assert {each.outcome for each in caplog.records if each.msg == "actor failed"} == {outcome}


@pytest.mark.parametrize("way", ["raises", "returns an object"])
def test_job_ends_although_a_log_handler_raises(world, monkeypatch, capsys, way):
    """A handler that writes to Django's database raises on the event loop."""

    class Broken(logging.Handler):
        def emit(self, record):
            if record.msg.startswith("a job has failed"):
                raise RuntimeError("no queries here")

    monkeypatch.setattr(logging.getLogger("node"), "handlers", [Broken()])
    world.run(books(world).submit(way))
    world.run_for(s=10)
    assert world.run(books(world).outcomes()) == ["failed"]
    assert capsys.readouterr().err.count("a log handler raised RuntimeError") == 1
