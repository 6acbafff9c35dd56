"""Stored work that blocks the event loop until its member loses authority is counted."""

import asyncio
import contextlib
from types import SimpleNamespace

import pytest

from node import Entity, JobEnded, Run, Settings, Singleton, command, job, on, query
from node.testkit import World
from tests.scenarios.overload.kit import burn
from tests.support.work_commands import Operator

pytestmark = pytest.mark.slow
STORE = {"store": "sqlite:leases.db", "lease_ttl_s": 5}
LEASED = Settings(protection="downing+lease", downing="witness-majority", **STORE)
DOWNING = Settings(protection="downing")
BY_STORE = Settings(downing="store", **STORE)
app = SimpleNamespace()


def block() -> None:
    app.blocks += 1
    burn(app.block_s)


def block_and_raise() -> None:
    block()
    raise ConnectionError("no reply")


async def block_and_await() -> None:
    block()
    await asyncio.sleep(2)


class Work:
    @command
    def begin(self, method: str) -> None:
        app.authority = self.context.authority
        app.host = asyncio.get_running_loop().name
        self.bystander.start("bystander")
        getattr(self, method).start("job")

    @job(attempts=1)
    async def once(self, run: Run) -> None:
        await asyncio.sleep(0.5)
        await app.body(run)

    @job(attempts=2)
    async def twice(self, run: Run) -> None:
        await asyncio.sleep(0.5)
        await app.body(run)

    @job(attempts=1)
    async def bystander(self, run: Run) -> None:
        await asyncio.sleep(10)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.state[ended.key] = str(ended.error or ended.outcome)

    @query
    def outcomes(self) -> dict[str, str]:
        return self.state

    @command
    def remind(self, method: str) -> None:
        self.reminders.once("due", 1, getattr(self, method).message())

    @command
    async def awaits(self) -> None:
        await block_and_await()

    @command
    async def gathers(self) -> None:
        await asyncio.gather(block_and_await())

    @command
    def raises(self) -> None:
        block_and_raise()

    @command
    def returns(self) -> None:
        block()


class Scheduler(Work, Singleton[dict[str, str]], name="blocking.scheduler"):
    pass


class Report(Work, Entity[dict[str, str]], name="blocking.report", shard_count=1):
    pass


@contextlib.contextmanager
def running(body=None, *, cls=Scheduler, settings=LEASED, nodes="a", block_s=6, **options):
    vars(app).update(body=body, cls=cls, block_s=block_s, blocks=0)

    def setup(system):
        system.host(cls, **options)

    with World(seed=1, nodes=nodes, setup=setup, settings=settings) as world:
        yield world.until_all_up()


def call(world, method, *arguments):
    system = world.system("a")

    async def ask():
        actor = (
            system.singleton(Scheduler) if app.cls is Scheduler else system.entities(Report)["1"]
        )
        return await getattr(actor, method)(*arguments)

    return world.run(ask())


def outcome(world, after_s=50):
    """Return how the job has ended, and check that the job beside it has kept its only attempt."""
    world.run_for(s=after_s)
    outcomes = call(world, "outcomes")
    assert outcomes.get("bystander") == "done"
    return outcomes.get("job", "")


async def in_the_method(run):
    await block_and_await()


async def in_a_step(run):
    await run.step("send", block_and_await)


async def in_a_gathered_step(run):
    await run.gather(run.step("quick", int), run.step("send", block_and_await))


async def in_a_task_that_is_not_yet_awaited(run):
    task = asyncio.create_task(block_and_await())
    await asyncio.sleep(1)
    await task


async def in_a_task_group(run):
    async with asyncio.TaskGroup() as group:
        group.create_task(block_and_await())


async def before_raising(run):
    block_and_raise()


async def in_a_step_that_raises(run):
    await run.step("send", block_and_raise)


async def before_returning(run):
    block()


async def in_plain_steps(run):
    for name in "xy":
        await run.step(name, block)


async def in_gathered_plain_steps(run):
    await run.gather(run.step("x", block), run.step("y", block))


async def in_inner_steps(run):
    await run.step("outer", in_plain_steps, run)


async def in_a_step_whose_failure_is_caught(run):
    with contextlib.suppress(ConnectionError):
        await run.step("send", block_and_raise)
    await run.step("fallback", int)


@pytest.mark.parametrize(("method", "attempts"), [("once", 1), ("twice", 2)])
@pytest.mark.parametrize(
    ("body", "error"),
    [
        (in_the_method, "blocked the event loop for 6.0 s"),
        (in_a_step, "may have been paused"),
        (in_a_gathered_step, "blocked"),
        (in_a_task_that_is_not_yet_awaited, "blocked"),
        (in_a_task_group, "blocked"),
        (before_raising, "Error"),
        (in_a_step_that_raises, "no reply"),
    ],
)
def test_a_job_that_outlasts_its_lease_uses_its_attempts(body, error, method, attempts):
    with running(body) as world:
        call(world, "begin", method)
        assert error in outcome(world)
        assert app.blocks == attempts


@pytest.mark.parametrize(
    ("body", "blocks"),
    [
        (before_returning, 1),
        (in_plain_steps, 2),
        (in_gathered_plain_steps, 2),
        (in_inner_steps, 2),
        (in_a_step_whose_failure_is_caught, 1),
    ],
)
def test_a_block_whose_outcome_is_stored_uses_no_attempt(body, blocks):
    with running(body) as world:
        call(world, "begin", "once")
        assert (outcome(world), app.blocks) == ("done", blocks)


@pytest.mark.parametrize("stand_in", [False, True])
def test_a_job_that_raises_without_contact_uses_its_attempts(stand_in, monkeypatch):
    monkeypatch.setattr(Report, "stand_in", stand_in)
    with running(before_raising, cls=Report, settings=DOWNING, nodes="a b c", block_s=3) as world:
        call(world, "begin", "twice")
        assert "Error" in outcome(world, 25)
        assert app.blocks == 2


def outage(world, s):
    world.lease_store.down = True
    world.run_for(s=s)
    world.lease_store.heal()


def test_a_job_is_cancelled_and_counted_if_contact_returns_too_late():
    async def body(run):
        world.lease_store.down = True
        await block_and_await()

    with running(body, cls=Report, settings=BY_STORE) as world:
        call(world, "begin", "once")
        world.run_for(s=10)
        world.lease_store.heal()
        assert "blocked" in outcome(world)
        assert app.blocks == 1


def test_a_block_that_the_job_has_survived_is_not_blamed_for_a_later_outage():
    async def body(run):
        block()
        await asyncio.sleep(15)

    with running(body, cls=Report, settings=BY_STORE) as world:
        call(world, "begin", "once")
        world.run_for(s=12)
        outage(world, 8)
        assert (outcome(world), app.blocks) == ("done", 2)


async def until_authority_ends(run):
    """Block briefly across the end of authority in the first run, and for long in its cleanup."""
    if app.blocks:
        return
    for _ in range(1000):
        if app.authority.remaining_s() < app.block_s / 2:
            break
        await asyncio.sleep(0.05)
    block()
    app.was_held = app.authority.held
    try:
        await asyncio.sleep(1000)
    finally:
        burn(app.cleanup_s)


@pytest.mark.parametrize(
    ("cls", "settings", "block_s", "cleanup_s"),
    [(Scheduler, LEASED, 2, 0), (Report, BY_STORE, 1.5, 0), (Report, BY_STORE, 0.2, 3)],
)
def test_a_short_block_is_not_blamed_for_an_outage(cls, settings, block_s, cleanup_s):
    with running(until_authority_ends, cls=cls, settings=settings, block_s=block_s) as world:
        app.cleanup_s = cleanup_s
        call(world, "begin", "once")
        outage(world, 12)
        assert (outcome(world), app.was_held) == ("done", False)


def test_a_short_block_is_not_blamed_for_a_partition():
    with running(until_authority_ends, settings=DOWNING, nodes="a b c", block_s=1) as world:
        app.cleanup_s = 0
        call(world, "begin", "once")
        world.cut(app.host)
        world.run_for(s=4.8)
        world.heal_all()
        assert (outcome(world, 20), app.was_held) == ("done", False)


@pytest.mark.parametrize("method", ["awaits", "gathers", "raises"])
def test_a_reminder_that_outlasts_its_lease_is_postponed(method, tmp_path, monkeypatch, capsys):
    with running() as world:
        call(world, "remind", method)
        world.run_for(s=70)
        operator = Operator(world, "a", tmp_path, monkeypatch, capsys)
        (row,) = operator.items()
        assert (row["status"], row["failures"], app.blocks) == ("postponed", 2, 2)
        assert "blocked the event loop" in row["error"]
        app.block_s = 0
        monkeypatch.setitem(globals(), "block_and_raise", block)
        world.run_for(s=80)
        assert (operator.items(), app.blocks) == ([], 3)


def starve(world, share=1.0):
    """From now on, the member waits for a CPU for this share of the time."""
    runtime = world.system("a").runtime
    runtime.excuse_delays(lambda: share * runtime.clock())


@pytest.mark.parametrize("body", [in_the_method, in_a_step, in_a_task_group])
def test_a_job_that_was_only_starved_keeps_its_attempt(body):
    """Covers I-2111."""

    async def in_the_first_run(run):
        app.block_s = 0 if app.blocks else 6
        await body(run)

    with running(in_the_first_run) as world:
        starve(world)
        call(world, "begin", "once")
        assert (outcome(world), app.blocks) == ("done", 2)


def test_a_job_that_outlasts_its_lease_under_a_cpu_limit_uses_its_attempts():
    """Covers I-2111."""

    async def body(run):
        await asyncio.gather(late())

    async def late():
        await asyncio.sleep(3)  # the delays of this time excuse nothing
        await block_and_await()

    with running(body) as world:
        starve(world, 0.9)
        call(world, "begin", "twice")
        assert "blocked" in outcome(world)
        assert app.blocks == 2


@pytest.mark.parametrize("method", ["awaits", "raises"])
def test_a_reminder_that_was_only_starved_is_not_blamed(method, tmp_path, monkeypatch, capsys):
    """Covers I-2111."""
    with running() as world:
        starve(world)
        call(world, "remind", method)
        world.run_for(s=70)
        (row,) = Operator(world, "a", tmp_path, monkeypatch, capsys).items()
        assert "blocked the event loop" not in str(row["error"])
        assert app.blocks > 2


def test_earlier_delays_excuse_no_plain_reminder(tmp_path, monkeypatch, capsys):
    """Covers I-2111."""
    with running() as world:
        world.system("a").runtime.excuse_delays(lambda: 1000.0)
        call(world, "remind", "raises")
        world.run_for(s=70)
        (row,) = Operator(world, "a", tmp_path, monkeypatch, capsys).items()
        assert "blocked the event loop" in str(row["error"])


def test_a_reminder_that_blocks_and_commits_runs_once():
    with running() as world:
        call(world, "remind", "returns")
        world.run_for(s=30)
        assert app.blocks == 1


def test_a_reminder_that_only_outlasts_contact_has_its_ordinary_backoff():
    with running(cls=Report, settings=BY_STORE) as world:
        call(world, "remind", "raises")
        world.run_for(s=32)
        assert app.blocks == 4


@pytest.mark.parametrize("start", [("begin", "twice"), ("remind", "returns")])
def test_work_does_not_block_two_members_in_turns_without_end(start):
    options = {"settings": Settings(**STORE), "nodes": "a b", "block_s": 25, "lease": True}
    with running(in_the_method, **options) as world:
        call(world, *start)
        world.run_for(s=120)
        assert app.blocks == 2
