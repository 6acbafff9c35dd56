"""`hold_timers_until`, which lets an operator send lost requests before their deadlines pass."""

import asyncio
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime

import pytest

from node import Entity, Run, command, job, query
from node.testkit import World
from tests.support.work_commands import Operator


@dataclass
class Details:
    is_approved: bool = False
    seen: list[str] = field(default_factory=list)


class Order(Entity[Details], name="held-order"):
    @command
    def place(self) -> None:
        self.collect.start("payment")
        self.reminders.once("expire", 100, self.expire.message())

    @command
    def approve(self) -> None:
        self.state.is_approved = True
        self.reminders.cancel("expire")

    @command
    def expire(self) -> None:
        self.state.seen.append("reminded")

    @command
    def note(self, text: str) -> None:
        self.state.seen.append(text)

    @command
    def pass_on_soon(self) -> None:
        self.reminders.once("pass on", 1, self.pass_on.message())

    @command
    async def pass_on(self) -> None:
        await self.context.entities(Order)["other"].note("passed")
        await asyncio.sleep(20)
        self.state.seen.append("ended")

    @command
    def remind_after(self, delays_s: list[int]) -> None:
        for each in delays_s:
            self.reminders.once(str(each), each, self.note.message(str(each)))

    @command
    def sleep_for(self, delays_s: list[int]) -> None:
        self.sleep.start("sleep", delays_s)

    @job
    async def sleep(self, run: Run, delays_s: list[int]) -> None:
        async def one(delay_s):
            await run.sleep(f"sleep {delay_s}", delay_s)
            await run.step(f"note {delay_s}", run.commit, self.note.message(str(delay_s)))

        await asyncio.gather(*map(one, delays_s))

    @command
    def place_limited(self, limit: int) -> None:
        self.limited.start("payment", limit, self.context._cell.runtime.wall_clock() + 50)

    @job
    async def limited(self, run: Run, limit: int, due: float) -> None:
        wait = run.wait("approval", lambda: self.state.is_approved, None)
        try:
            is_paid = await LIMITS[limit](wait, due - self.context._cell.runtime.wall_clock())
        except TimeoutError:
            is_paid = False
        await run.step("note", run.commit, self.note.message("paid" if is_paid else "expired"))

    @query
    def seen(self) -> list[str]:
        return self.state.seen

    @job
    async def collect(self, run: Run) -> None:
        is_paid = await run.wait("approval", lambda: self.state.is_approved, 100)
        await run.step("note", run.commit, self.note.message("paid" if is_paid else "expired"))


def restart_held(world, *, down_s, held_s):
    now = world.system("a")._runtime.wall_clock()
    until = datetime.fromtimestamp(now + down_s + held_s, UTC).isoformat()
    world.crash("a")
    world.run_for(s=down_s)
    world.settings = replace(world.settings, hold_timers_until=until)
    world.restart("a")
    world.until_all_up()


def call(world, name, method, *arguments):
    return world.run(getattr(world.system("a").entities(Order)[name], method)(*arguments))


@pytest.mark.parametrize("is_loaded", [False, True])
def test_overdue_timers_wait_while_commands_and_jobs_go_on(is_loaded):
    with World(seed=1, nodes="a", setup=Order) as world:
        for name in ("approved", "forgotten"):
            call(world, name, "place")
        restart_held(world, down_s=200, held_s=400)
        world.run_for(s=200)
        call(world, "approved", "approve")
        world.run_for(s=150)
        assert call(world, "approved", "seen") == ["paid"]
        assert not is_loaded or call(world, "forgotten", "seen") == []
        world.run_for(s=55)
        assert sorted(call(world, "forgotten", "seen")) == ["expired", "reminded"]
        assert call(world, "approved", "seen") == ["paid"]


def test_the_receipts_of_an_old_backup_last_until_the_hold_ends():
    def send():
        world.run(world.system("a").entities(Order)["one"].note.options(key="17")("sent"))
        return call(world, "one", "seen")

    with World(seed=1, nodes="a", setup=lambda system: system.host(Order, idle_s=1)) as world:
        send()
        restart_held(world, down_s=2 * 86_400, held_s=110)
        world.run_for(s=95)
        assert send() == ["sent"]
        world.run_for(s=110)
        assert send() == ["sent", "sent"]


def test_a_begun_reminder_ends():
    with World(seed=1, nodes="a", setup=Order) as world:
        call(world, "one", "pass_on_soon")
        world.run_for(s=5)
        restart_held(world, down_s=1, held_s=3600)
        world.run_for(s=60)
        assert [call(world, name, "seen") for name in ("one", "other")] == [["ended"], ["passed"]]


def test_a_hold_is_shown_and_is_no_trouble(tmp_path, monkeypatch, capsys):
    with World(seed=1, nodes="a", setup=lambda system: system.host(Order, idle_s=1)) as world:
        call(world, "one", "place")
        restart_held(world, down_s=200, held_s=150)
        operator = Operator(world, "a", tmp_path, monkeypatch, capsys)
        world.run_for(s=100)
        assert operator.items() == []
        assert "timers are held" in operator.run("status")
        assert 40 < operator.get("/dashboard/state")[1]["members"][0]["timers_held_s"] <= 50
        assert world.system("a").reporter.sources.persistence().work()["stalled"] == 0
        world.run_for(s=55)
        assert "timers are held" not in operator.run("status")
        assert sorted(call(world, "one", "seen")) == ["expired", "reminded"]


def test_a_hold_can_be_ended_early(tmp_path, monkeypatch, capsys):
    with World(seed=1, nodes="a", setup=Order) as world:
        call(world, "one", "place")
        for held_s in (3600, -1):
            restart_held(world, down_s=200, held_s=held_s)
            world.run_for(s=20)
        operator = Operator(world, "a", tmp_path, monkeypatch, capsys)
        operator.run("work", "retry", "held-order", "--status", "waiting", "--all")
        world.run_for(s=2)
        assert call(world, "one", "seen") == ["reminded", "expired"]


async def by_timeout(wait, left_s):
    async with asyncio.timeout(50):
        return await wait


async def by_overdue_timeout(wait, left_s):
    async with asyncio.timeout(left_s):
        return await wait


async def by_wait_for(wait, left_s):
    return await asyncio.wait_for(wait, 50)


async def by_overdue_asyncio_wait(wait, left_s):
    done, _ = await asyncio.wait([asyncio.ensure_future(wait)], timeout=left_s)
    return bool(done)


async def by_race_with_sleep(wait, left_s):
    tasks = [asyncio.ensure_future(wait), asyncio.create_task(asyncio.sleep(50))]
    done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    return tasks[0] in done


LIMITS = [by_timeout, by_overdue_timeout, by_wait_for, by_overdue_asyncio_wait, by_race_with_sleep]


@pytest.mark.parametrize("limit", LIMITS)
def test_a_timeout_of_asyncio_around_a_wait_is_held(limit):
    with World(seed=1, nodes="a", setup=Order) as world:
        for name in ("approved", "forgotten"):
            call(world, name, "place_limited", LIMITS.index(limit))
        world.run_for(s=1)
        restart_held(world, down_s=200, held_s=200)
        world.run_for(s=120)
        call(world, "approved", "approve")
        world.run_for(s=5)
        assert [call(world, name, "seen") for name in ("approved", "forgotten")] == [["paid"], []]
        world.run_for(s=80)
        assert call(world, "forgotten", "seen") == ["expired"]
        assert call(world, "approved", "seen") == ["paid"]


@pytest.mark.parametrize("method", ["remind_after", "sleep_for"])
def test_held_timers_end_in_the_order_of_their_deadlines(method):
    with World(seed=1, nodes="a", setup=Order) as world:
        restart_held(world, down_s=1, held_s=60)
        call(world, "one", method, [5, 2, 7, 1, 3])
        world.run_for(s=20)
        assert call(world, "one", "seen") == []
        world.run_for(s=45)
        assert call(world, "one", "seen") == list("12357")
