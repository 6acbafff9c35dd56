"""An entity with many jobs: what it does for one takes as many function calls as among few."""

import asyncio
import contextlib
import cProfile
import functools
import random
from collections import Counter

import pytest

from node import DomainError, PersistError, Run, command, job
from tests.scenarios.jobs.waits.rig import DAY, Desk, desks


class RefusedError(DomainError):
    pass


class Campaign(Desk, name="waits-campaign", shard_count=6):
    @command
    async def act(self) -> None:
        await self.rig.act(self)

    @job
    async def pause(self, run: Run, number: int) -> None:
        await run.wait("go", lambda: "go" in self.state)
        await run.sleep("day", DAY)

    @job(attempts=1)
    async def brief(self, run: Run, delay_s: float, fails: bool) -> None:
        await asyncio.sleep(delay_s)
        if fails:
            raise OSError("unreachable")


def act(rig, function):
    rig.act = function
    rig.call(rig.of().act())


def calls_of(function):
    with cProfile.Profile() as profile:
        function()
    return sum(each.callcount for each in profile.getstats())


def start(desk, number):
    desk.pause.start(f"job {number}", number)


def check_and_start(desk, number):
    assert not desk.jobs.is_active(f"job {number}")
    assert not desk.jobs.pending(f"job {number}")
    start(desk, number)


def enqueue(desk, number):
    desk.pause.enqueue(f"job {number // 2}", number)


def replace(desk, number):
    start(desk, number)
    assert desk.jobs.cancel(f"job {number}")
    start(desk, number)


def start_beside_other_work(desk, number):
    start(desk, number)
    desk.reminders.once(f"reminder {number}", DAY, desk.clear.message())
    desk.outbox.send(desk.other(), desk.other().clear.message())


@pytest.mark.parametrize("add", [start, check_and_start, enqueue, replace, start_beside_other_work])
def test_a_start_costs_the_same_among_many_of_one_command(add):
    async def trial(desk):
        for number in range(400):
            if number in (20, 398):
                calls.append(calls_of(functools.partial(add, desk, number)))
            else:
                add(desk, number)
        raise RefusedError

    calls = []
    with desks(None, cls=Campaign) as rig, pytest.raises(RefusedError):
        act(rig, trial)
    assert calls[1] <= 1.1 * calls[0]


def calls_beside_sleeping_jobs(count):
    async def fill(desk):
        desk.state.append("go")
        for number in range(count):
            start(desk, number)

    async def start_one(desk):
        start(desk, count)

    def commands():
        act(rig, start_one)
        rig.call(rig.of().cancel("job 0"))
        rig.call(rig.of().add("line"))
        rig.call(rig.of().add("line"))

    with desks(None, cls=Campaign, idle_s=120) as rig:
        act(rig, fill)
        rig.world.run_for(s=1)
        rig.call(rig.of().cancel("none"))  # the first search builds the index
        rig.call(rig.of().add("line"))
        calls = calls_of(commands)
        assert [each.key for each in rig.ends] == ["job 0"]
    return calls


def test_commands_cost_the_same_beside_many_sleeping_jobs():
    _, few, many = map(calls_beside_sleeping_jobs, (1, 5, 105))  # the first run fills caches
    assert many - few < 100  # less than one call for each further job


def test_a_condition_is_checked_after_a_sleep_and_jobs_wake_in_their_first_order():
    async def script(desk, run):
        name = names.pop(0)
        await run.wait("first", lambda: "first" in desk.state)
        await run.sleep("pause", 3 if name == "work" else 2)
        await run.wait("second", lambda: "second" in desk.state)
        woken.append(name)

    async def begin(desk):
        desk.work.start("work")
        desk.work.start("other")

    names, woken = ["work", "other"], []
    with desks(script, cls=Campaign, idle_s=120) as rig:
        act(rig, begin)
        for line in ("early", "first", "while they sleep", "a", "b", "c", "second"):
            rig.call(rig.of().add(line))
            rig.world.run_for(s=1)
        assert woken == ["work", "other"]


@pytest.mark.parametrize("seed", range(3))
def test_the_index_of_rows_agrees_with_a_scan(seed):
    """Jobs end, fail and leave their queues. A reminder is deleted while a command awaits."""
    dice, names, seen = random.Random(seed), ("a", "b", "c", "d"), set()

    def compare(desk):
        work, transaction = desk.jobs._executor.work, desk.jobs._executor.transaction
        after = {each.key: each for each in work} | (transaction.work_changes or {})
        rows = [each for each in after.values() if each is not None]
        seen.update(type(each).__name__ for each in rows)
        counts = Counter(each.group for each in rows)
        for group in {*counts, *(each.group for each in work)}:
            assert work.count(transaction, group) == counts[group]
        for key in map(str.encode, names):
            found = work.named(key, transaction)
            assert Counter(found) == Counter(each for each in rows if each.user_key == key)

    async def change(desk):
        for _ in range(dice.randint(1, 5)):
            name, request = dice.choice(names), (dice.random(), dice.random() < 0.5)
            with contextlib.suppress(PersistError):
                dice.choice([
                    functools.partial(desk.brief.start, name, *request),
                    functools.partial(desk.brief.enqueue, name, *request),
                    functools.partial(desk.reminders.once, name, DAY, desk.clear.message()),
                    functools.partial(desk.reminders.cancel, name),
                    functools.partial(desk.jobs.cancel, name),
                    functools.partial(desk.jobs.resume, name),
                    functools.partial(desk.jobs.clear, name),
                ])()  # fmt: skip
            if dice.random() < 0.3:
                compare(desk)
                await asyncio.sleep(dice.random() / 2)
                desk.jobs._executor.work.write({name.encode(): None})  # as if it were given up
            if dice.random() < 0.7:
                compare(desk)
        if dice.random() < 0.2:
            raise RefusedError

    with desks(None, cls=Campaign, idle_s=1) as rig:
        for _ in range(60):
            with contextlib.suppress(RefusedError):
                act(rig, change)
            rig.world.run_for(s=dice.choice([0.01, 0.01, 0.3, 0.3, 2]))
    assert seen >= {"JobEntry", "FailedJob", "EndedEntry", "QueueEntry", "ReminderEntry"}
