"""`run.wait` and `run.sleep`."""

import asyncio
import contextvars
import types
import weakref
from datetime import timedelta

import pytest

from node import Entity, Run, command, job
from tests.scenarios.jobs.waits.rig import DAY, Desk, Rig, desks
from tests.support.marks import slow, slow_after_first
from tests.support.work_commands import Operator


async def approval(desk, run):
    return await run.wait("approval", lambda: list(desk.state), timedelta(days=3))


def reach(rig, where):
    if where == "in memory":
        rig.world.run_for(s=1)
    elif where == "passivated":
        rig.leave_memory()
    elif where != "at once":
        rig.world.run_for(s=1)
        rig.restart(where)


@pytest.mark.parametrize("where", ["at once", "in memory", "passivated", slow("crash")])
def test_a_wait_returns_the_first_true_value_even_if_that_does_not_last(where):
    """Covers I-955."""
    with desks(approval) as rig:
        rig.begin()
        reach(rig, where)
        rig.world.run_for(s=0.05)
        calls = [rig.start(each) for each in (rig.of().add("a"), rig.of().clear())]
        rig.world.run_until(lambda: rig.ends and calls[1].done(), within_s=2)
        assert (rig.result(), [each.result() for each in calls]) == (["a"], [None, None])
        assert (rig.stored_steps(), rig.warned()) == (0, 0)


def test_a_command_may_come_before_the_wait_and_a_condition_may_read_the_map():
    async def script(desk, run):
        return await approval(desk, run), await run.wait("note", lambda: desk.notes.get("k"))

    with desks(script) as rig:
        rig.call(rig.of().add("early"))
        rig.begin()
        rig.leave_memory()
        rig.call(rig.of().note("other", 1))
        rig.leave_memory()
        rig.call(rig.of().note("k", 7))
        assert rig.result() == (["early"], 7)


@pytest.mark.parametrize("where", ["in memory", "passivated"])
def test_a_crash_after_the_commit_loses_no_wake_up(where):
    with desks(approval) as rig:
        rig.begin()
        reach(rig, where)
        adding = rig.start(rig.of().add("a"))
        rig.world.run_until(adding.done)
        rig.world.journal_faults("a").unavailable = True
        rig.restart("crash")
        rig.world.journal_faults("a").unavailable = False
        assert rig.result() == ["a"]


def test_a_slow_replay_delays_a_command_by_a_second_and_loses_no_wake_up():
    async def script(desk, run):
        await asyncio.sleep(4)
        return await approval(desk, run)

    with desks(script) as rig:
        rig.begin()
        rig.world.run_for(s=4)
        rig.leave_memory()
        assert rig.call(rig.of().lines.options(timeout_s=0.1)()) == []
        rig.call(rig.of().add.options(timeout_s=1.3)("a"))
        rig.restart("crash")
        assert rig.result() == ["a"]


class Closing(Desk):
    @command
    def add(self, text: str) -> None:
        self.state.append(text)
        self.context.passivate()


def test_a_command_that_also_ends_the_instance_loses_no_wake_up():
    with desks(approval, cls=Closing) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        rig.call(rig.of().add("a"))
        assert rig.result() == ["a"]


def test_a_condition_among_many_sleeps_is_neither_hidden_nor_delays_them(monkeypatch):
    async def script(desk, run):
        async def remind(number):
            await run.sleep(f"pause {number}", 20 + 1000 * number)
            await run.step(f"remind {number}", events.append, number)

        async def approve():
            await run.step("pay", events.append, await approval(desk, run))

        await run.gather(approve(), *map(remind, range(12)))

    events = []
    with desks(script) as rig:
        rig.begin()
        rig.world.run_for(s=22)
        assert events == [0]
        rig.leave_memory()
        monkeypatch.setattr(Desk, "pre_start", lambda desk: desk.state.append("a"))
        rig.call(rig.of().lines())
        rig.world.run_for(s=1)
        assert events == [0, ["a"]]


def test_a_change_by_pre_start_loses_no_wake_up():
    class Eager(Desk, name="waits-eager", shard_count=6):
        def pre_start(self):
            if self.jobs.is_active("work"):
                self.state.append("started")

    with desks(approval, cls=Eager) as rig:
        rig.begin()
        rig.leave_memory()
        rig.call(rig.of().lines())
        assert rig.result() == ["started"]


@pytest.mark.parametrize("fault", slow_after_first(["crash", "leave"]))
def test_a_job_that_only_waits_costs_nothing(fault):
    """Covers I-956. It has one attempt, one slot for three jobs, and three seconds."""

    async def script(desk, run):
        async with asyncio.TaskGroup() as group:
            group.create_task(run.sleep("sleep", 40))
            waiting = group.create_task(approval(desk, run))
        return waiting.result()

    with desks(script) as rig:
        for name in "xyz":
            rig.call(rig.of(name).begin("limited"))
        rig.world.run_for(s=0.2)
        assert rig.count("jobs: attempts") == 3
        for _ in range(3):
            rig.restart(fault)
            rig.call(rig.of().note("k", 1))
        rig.world.run_for(s=45)
        rig.leave_memory()
        for name in "xyz":
            rig.call(rig.of(name).add(name))
        assert sorted(rig.result(count) for count in (1, 2, 3)) == [["x"], ["y"], ["z"]]


def test_a_waiting_job_delays_no_deploy_and_a_command_that_misses_it_is_one_commit():
    with desks(approval, nodes="a b") as rig:
        for name in "uvwxyz":
            rig.call(rig.of(name).begin())
        began = rig.world.now
        rig.world.leave("b")
        assert rig.world.now - began < 5
        rig.leave_memory()
        attempts = rig.count("jobs: attempts")
        rig.call(rig.of().note("k", 1))
        rig.world.run_for(s=1)
        assert (rig.count("jobs: attempts"), rig.count("jobs: replays")) == (attempts, 1)


def test_timeout_s_limits_the_work_between_waits():
    async def script(desk, run):
        for number in range(3):
            await run.step(f"work {number}", asyncio.sleep, 2)
            await run.sleep(f"pause {number}", 4)
        await run.step("too long", asyncio.sleep, 4)

    with desks(script) as rig:
        began = rig.world.now
        rig.begin("limited")
        assert "timeout_s=3" in str(rig.end().error)
        assert 21 <= rig.world.now - began < 24  # a passivated entity waits for a poll


def test_waits_beside_a_step_do_not_extend_its_timeout_s():
    async def script(desk, run):
        async def tick():
            for number in range(10):
                await run.sleep(f"tick {number}", 1)

        await run.gather(tick(), run.step("hang", asyncio.sleep, DAY))

    with desks(script) as rig:
        rig.begin("limited")
        rig.world.run_until(lambda: rig.ends, within_s=3.5)
        assert "timeout_s" in str(rig.end().error)


def test_a_jump_of_the_clock_past_a_deadline_causes_no_busy_loop():
    async def script(desk, run):
        await asyncio.gather(run.sleep("pause", 3600), run.wait("note", lambda: len(desk.notes)))

    with desks(script) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        rig.world.jump_wall_clock("a", s=4000)
        rig.call(rig.of().note("k", 1))
        rig.world.run_until(lambda: rig.ends, within_s=0.5)
        assert rig.count("journal: commits") < 20


def test_a_job_that_continues_needs_a_slot():
    running = []

    async def script(desk, run):
        await run.sleep("pause", 1)
        running.append(1)
        await asyncio.sleep(1)
        return len(running) - running.pop()

    with desks(script) as rig:
        for name in "xyz":
            rig.call(rig.of(name).begin("limited"))
        assert [rig.result(count) for count in (1, 2, 3)] == [0, 0, 0]


def test_a_job_that_waits_for_a_slot_is_not_told_that_it_stays_in_memory(monkeypatch):
    async def script(desk, run):
        if desk.context.entity_id == "x":
            return await asyncio.gather(run.sleep("pause", 0.5), approval(desk, run))
        return await asyncio.sleep(2)

    monkeypatch.setattr("node.jobs.waiting.rest_review.WARN_AFTER_S", 1.0)
    with desks(script) as rig:
        rig.begin("limited")
        rig.call(rig.of("y").begin("limited"))
        rig.world.run_for(s=3)
        assert (rig.count("jobs: throttled") > 0, rig.warned()) == (True, 0)


def test_sleeps_and_timeouts_count_from_their_first_start():
    async def script(desk, run):
        await run.sleep("pause", timedelta(days=2))
        times.append(rig.world.now - began)
        return await approval(desk, run)

    times = []
    with desks(script) as rig:
        began = rig.world.now
        rig.begin()
        for _ in range(2):
            rig.world.skip(s=1.5 * DAY)
            rig.restart()
        rig.world.skip(s=began + 5 * DAY - 5 - rig.world.now)
        assert (rig.ends, round(times[0] / 10)) == ([], 2 * DAY / 10)
        rig.world.run_for(s=10)
        assert (rig.result(), rig.warned()) == (None, 0)


@pytest.mark.parametrize("form", ["datetime", "time left"])
def test_a_sleep_until_a_fixed_time_does_not_end_early(form):
    async def script(desk, run):
        now = desk.context.wall_time
        end = await run.step("end", lambda: now() + timedelta(days=3))
        await run.sleep("pause", end if form == "datetime" else int((end - now()).total_seconds()))
        return round((now() - end).total_seconds() / 10)

    with desks(script) as rig:
        rig.begin()
        rig.world.skip(s=3 * DAY + 10)
        assert rig.result() == 0


def test_a_command_after_the_deadline_is_too_late():
    async def script(desk, run):
        return await run.wait("approval", lambda: list(desk.state), 10)

    with desks(script) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        rig.world.crash("a")
        rig.world.run_for(s=10)
        rig.start(rig.of().add("late"))
        rig.world.restart("a")
        assert rig.result() is None


def test_new_code_reaches_a_waiting_job_within_a_day():
    async def old(desk, run):
        await run.wait("approval", lambda: False, 30 * DAY)

    async def new(desk, run):
        await run.step("screen", lambda: days.append(round(rig.world.now / DAY, 1)))
        await run.wait("approval", lambda: False, 2.5 * DAY)
        days.append(round(rig.world.now / DAY, 1))

    days = []
    with desks(old) as rig:
        rig.begin()
        rig.world.skip(s=0.5 * DAY)
        rig.script = new
        rig.restart()
        rig.world.skip(s=3 * DAY)
        assert days == [1.0, 2.5]


@pytest.mark.parametrize("outcome", ["returns", "raises"])
def test_a_replay_that_no_longer_waits_ends_like_any_attempt(outcome):
    async def new(desk, run):
        if outcome == "raises" and run.attempt == 1:
            raise ConnectionError
        return "new"

    with desks(approval) as rig:
        rig.begin()
        rig.leave_memory()
        rig.script = new
        rig.call(rig.of().note("k", 1))
        rig.world.run_until(lambda: rig.ends, within_s=3)
        assert rig.result() == "new"


@pytest.mark.parametrize("where", ["in memory", "passivated"])
@pytest.mark.parametrize("how", ["add", "cancel"])
def test_a_step_in_finally_runs_only_at_the_real_end(where, how):
    async def script(desk, run):
        try:
            await approval(desk, run)
        finally:
            await run.step("release", released.append, 1)

    released = []
    with desks(script) as rig:
        rig.begin()
        rig.leave_memory()
        rig.call(rig.of().note("k", 1))
        reach(rig, where)
        assert released == []
        rig.call(rig.of().add("a") if how == "add" else rig.of().cancel())
        assert (rig.end().outcome, rig.stored_steps()) == (
            "done" if how == "add" else "cancelled",
            0,
        )
        assert released == [1]


@pytest.mark.parametrize("by", ["another job", "an operator", "an operator, without a start"])
def test_any_cancellation_reaches_the_finally_of_a_passivated_job(
    by, tmp_path, monkeypatch, capsys
):
    async def script(desk, run):
        try:
            await approval(desk, run)
        finally:
            await run.step("release", released.append, 1)

    async def child(desk, run):
        await run.sleep("patience", 20)
        await run.step("cancel", run.commit, desk.cancel.message())
        return "", 0

    released, can_start = [], by != "an operator, without a start"
    with desks(script, child=child) as rig:
        rig.begin()
        if by == "another job":
            rig.begin("child")
        rig.leave_memory()
        if not can_start:
            monkeypatch.setattr(Desk, "pre_start", lambda _: 1 / 0)
        if by != "another job":
            operator = Operator(rig.world, "a", tmp_path, monkeypatch, capsys)
            operator.act("cancel", *operator.items("--status", "waiting"))
            monkeypatch.undo()
        assert (rig.end().outcome, rig.stored_steps()) == ("cancelled", 0)
        assert released == [1] * can_start


def test_an_erasure_ends_a_waiting_job():
    with desks(approval) as rig:
        rig.begin()
        rig.leave_memory()
        rig.call(rig.of().delete())
        rig.call(rig.of().add("a"))
        rig.world.skip(s=4 * DAY)
        assert (rig.ends, rig.stored_steps()) == ([], 0)


def test_gathered_steps_with_waits_behind_a_semaphore_leave_memory():
    async def script(desk, run):
        async def drip(name):
            await run.step("welcome", mails.append, name)
            await run.sleep("pause", 100)
            return name

        async def one(name):
            async with window:
                return await run.step(name, drip, name)

        window = asyncio.Semaphore(2)
        return await run.gather(*map(one, "abc"))

    mails = []
    with desks(script) as rig:
        rig.begin()
        rig.leave_memory()
        rig.call(rig.of().note("k", 1))
        rig.leave_memory()
        assert (mails, rig.count("jobs: attempts")) == ([*"ab"], 1)
        rig.world.skip(s=200)
        assert (rig.result(), mails, rig.warned()) == ([*"abc"], [*"abc"], 0)


async def beside_a_sleep(desk, run):
    waiting = asyncio.ensure_future(approval(desk, run))
    await asyncio.sleep(40)
    waiting.cancel()


async def in_a_timeout(desk, run):
    with pytest.raises(TimeoutError):
        async with asyncio.timeout(40):
            await approval(desk, run)


async def in_wait_for(desk, run):
    with pytest.raises(TimeoutError):
        await asyncio.wait_for(approval(desk, run), 40)


async def beside_a_shared_event(desk, run):
    async def listen(event):
        await event.wait()

    desk.event = asyncio.Event()
    asyncio.get_running_loop().call_later(40, desk.event.set, context=contextvars.Context())
    tasks = [*map(asyncio.ensure_future, (approval(desk, run), listen(desk.event)))]
    await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)


async def beside_a_shared_semaphore(desk, run):
    waiting = asyncio.ensure_future(approval(desk, run))
    limit = desk.limit = asyncio.Semaphore(0)
    asyncio.get_running_loop().call_later(40, limit.release, context=contextvars.Context())
    async with limit:
        waiting.cancel()


async def beside_a_future(desk, run):
    loop = asyncio.get_running_loop()
    future, waiting = loop.create_future(), asyncio.ensure_future(approval(desk, run))
    loop.call_later(40, future.set_result, None, context=contextvars.Context())
    await future
    waiting.cancel()


async def in_a_race_with_a_future(desk, run):
    loop = asyncio.get_running_loop()
    future, waiting = loop.create_future(), asyncio.ensure_future(approval(desk, run))
    loop.call_later(40, future.set_result, None, context=contextvars.Context())
    await asyncio.wait([future, waiting], return_when=asyncio.FIRST_COMPLETED)


LOCKS = weakref.WeakValueDictionary()


async def beside_a_lock_of_its_module(desk, run):
    waiting, lock = asyncio.ensure_future(approval(desk, run)), asyncio.Lock()
    LOCKS[waiting.get_name()] = lock
    await lock.acquire()  # as another job would
    asyncio.get_running_loop().call_later(40, lock.release, context=contextvars.Context())
    async with lock:
        waiting.cancel()


async def beside_a_subscription(desk, run):
    waiting, queue = asyncio.ensure_future(approval(desk, run)), asyncio.Queue()
    desk.hub = types.SimpleNamespace(listeners={"topic": [lambda: queue.put_nowait(1)]})
    publish = desk.hub.listeners["topic"][0]
    asyncio.get_running_loop().call_later(40, publish, context=contextvars.Context())
    await queue.get()
    waiting.cancel()


@pytest.mark.parametrize(
    "script",
    [
        beside_a_sleep,
        in_a_timeout,
        slow(in_wait_for),
        beside_a_shared_event,
        beside_a_shared_semaphore,
        beside_a_future,
        in_a_race_with_a_future,
        beside_a_lock_of_its_module,
        beside_a_subscription,
    ],
)
def test_a_job_with_code_beside_its_wait_stays_in_memory_and_says_why(script):
    """Covers I-957. The time does not count towards `timeout_s` if all its tasks wait."""
    has_timeout = script in (in_a_timeout, in_wait_for)
    with desks(script) as rig:
        began = rig.world.now
        rig.begin("limited" if has_timeout else "work")
        assert rig.result() is None
        assert 40 <= rig.world.now - began < 41
        assert rig.warned("stays in memory", "timer" if has_timeout else "other code") == 1


def test_a_resting_job_that_other_code_wakes_stays_in_memory_for_its_work():
    async def script(desk, run):
        waiting, limit = asyncio.ensure_future(approval(desk, run)), asyncio.Semaphore(0)
        asyncio.get_running_loop().call_later(2, limit.release, context=contextvars.Context())
        await limit.acquire()
        await asyncio.sleep(20)
        waiting.cancel()

    with desks(script) as rig:
        rig.begin()
        rig.world.run_until(lambda: rig.ends, within_s=23)
        assert rig.result() is None


def test_a_job_rests_once_the_step_beside_its_wait_has_ended():
    async def script(desk, run):
        return await run.gather(approval(desk, run), run.step("slow", asyncio.sleep, 40, "s"))

    with desks(script) as rig:
        rig.begin()
        rig.world.run_for(s=39)
        assert rig.in_memory == ["x"]
        rig.world.run_for(s=1)
        rig.leave_memory()
        rig.call(rig.of().add("a"))
        assert (rig.result(), rig.warned()) == ([["a"], "s"], 0)


def test_a_retry_loop_with_sleeps_tries_each_step_once():
    async def script(desk, run):
        def pay():
            tries.append(1)
            if len(tries) < 3:
                raise ConnectionError

        for number in range(5):
            try:
                return await run.step("pay", pay) or number
            except ConnectionError:
                await run.sleep(f"pause {number}", 20)
        return None

    tries = []
    with desks(script) as rig:
        rig.begin()
        rig.leave_memory()
        rig.call(rig.of().note("k", 1))
        assert (rig.result(), len(tries)) == (2, 3)


@pytest.mark.parametrize(
    ("condition", "error"),
    [
        (lambda desk: desk.state and desk.state.pop(), "changed self.state"),
        (lambda desk: desk.state and 1 / 0, "ZeroDivisionError"),
        (lambda desk: asyncio.sleep(0), "cannot be async"),
    ],
)
def test_a_bad_condition_fails_its_job_and_not_the_command(condition, error):
    with desks(lambda desk, run: run.wait("bad", lambda: condition(desk))) as rig:
        rig.begin("limited")
        rig.world.run_for(s=1)
        rig.call(rig.of().add("a"))
        assert error in str(rig.end().error)
        assert rig.call(rig.of().lines()) == ["a"]


@pytest.mark.parametrize(
    ("script", "error"),
    [
        (lambda desk, run: run.wait("w", desk.state), "write run.wait(NAME, lambda"),
        (lambda desk, run: run.sleep("w", "1 day"), "invalid delay_s"),
        (lambda desk, run: run.wait("w", list, float("nan")), "invalid timeout_s"),
        (lambda desk, run: run.result("w", desk.child, "k"), "needs the job of a proxy"),
        (lambda desk, run: run.result("w", desk.other().add, "k"), "needs the job of a proxy"),
    ],
)
def test_a_wrong_argument_is_explained(script, error):
    with desks(script) as rig:
        rig.begin("limited")
        assert error in str(rig.end().error)


def test_a_job_that_is_interrupted_again_and_again_is_told_of_these_steps(caplog):
    with desks(lambda desk, run: run.step("nap", asyncio.sleep, DAY), cls=Impatient) as rig:
        rig.begin()
        for _ in range(3):
            assert "again and again" not in caplog.text
            rig.world.run_for(s=2)
            rig.restart()
    assert all(each in caplog.text for each in ("again and again", "run.sleep", "'nap'"))


class Impatient(Desk, name="waits-impatient", shard_count=6):
    stand_in = True

    @job(drain_s=0)
    async def work(self, run: Run):
        return await self.rig.script(self, run)


@pytest.mark.parametrize("seed", slow_after_first([1, 2, 3]))
def test_interruptions_change_no_result(seed):
    async def script(desk, run):
        first = await run.step("outer", approval, desk, run)
        await run.sleep("pause", 10)
        await run.step("start", desk.other().begin, "child")
        return first, await run.result("child", desk.other().child, "child")

    async def child(desk, run):
        await run.sleep("pause", 3)
        return "done", 1

    with desks(script, child=child, seed=seed, interrupt=True) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        rig.call(rig.of().add("a"))
        assert (rig.result(), rig.warned()) == ((["a"], ("done", 1)), 0)
        assert rig.count("jobs: replays") > 0


def test_a_stand_in_loses_no_wake_up():
    names = "stuvwxyz"
    with desks(approval, cls=Impatient, nodes="a b c") as rig:
        for name in names:
            rig.call(rig.of(name).begin())
        rig.world.run_for(s=1)
        rig.world.pause("b", s=1.5)
        for name in names:
            rig.start(rig.of(name).add(name))
        rig.world.run_until(lambda: len(rig.ends) >= len(names), within_s=15)
        assert {each.result[0] for each in rig.ends} == set(names)
        assert rig.count("stand-ins: started") > 0


@pytest.mark.parametrize("how", ["state set", "migrate"])
def test_a_new_state_from_outside_is_checked(how, tmp_path, monkeypatch, capsys):
    def release(**options):
        class Claim(Entity[int], name="waits-claim", shard_count=1, **options):
            @command
            def begin(self) -> None:
                self.state = 1
                self.settle.start("key")

            @job
            async def settle(self, run: Run) -> None:
                values.append(await run.wait("large", lambda: self.state > 5 and self.state))

        return lambda system: system.host(Claim, idle_s=5), Claim

    def times_ten(old: int) -> int:
        return 10 * old

    values, (setup, cls) = [], release()
    monkeypatch.setattr(Rig, "setup", lambda _, system: setup(system))
    with desks(None, cls=cls) as rig:
        rig.call(rig.of().begin())
        rig.leave_memory()
        if how == "migrate":
            setup, _ = release(upgrades=[times_ten])
            rig.restart()
            rig.world.run_for(s=1)
        operator = Operator(rig.world, "a", tmp_path, monkeypatch, capsys)
        if how == "migrate":
            operator.run("migrate", "waits-claim")
        else:
            file = tmp_path / "state.json"
            file.write_text(
                operator.run("state", "get", "waits-claim/x").replace('"state": 1', '"state": 10')
            )
            operator.run("state", "set", "waits-claim/x", str(file))
        rig.world.run_for(s=3)
        assert values == [10]


@pytest.mark.parametrize("where", ["in memory", "passivated"])
def test_operators_see_the_step_and_no_trouble(where, tmp_path, monkeypatch, capsys):
    async def script(desk, run):
        if desk.context.entity_id == "busy":
            await run.step("render", asyncio.sleep, DAY)
        await approval(desk, run)

    with desks(script) as rig:
        operator = Operator(rig.world, "a", tmp_path, monkeypatch, capsys)
        rig.call(rig.of("busy").begin())
        rig.begin()
        rig.world.run_for(s=60)
        if where == "in memory":
            rig.call(rig.of().lines())
        (busy,) = operator.items("--long-s", "0")
        (row,) = operator.items("--status", "waiting")
        assert (busy["status"], busy["step"]["name"]) == ("running", "render")
        assert (row["name"], row["status"], row["step"]["name"]) == (
            "waits-desk/x",
            "waiting",
            "approval",
        )
        assert (round(row["for_s"]), round(row["step"]["left_s"])) == (60, 3 * DAY - 60)
        for command_line in ("inspect", "waits-desk/x"), ("work", "list", "--status", "waiting"):
            text = operator.run(*command_line)
            assert all(each in text for each in ("waiting", 'in "approval" for', "left"))
            assert "approval" not in operator.run(*command_line, token=False)
        operator.act("retry", row)
        operator.act("cancel", row)
        assert rig.end().outcome == "cancelled"
