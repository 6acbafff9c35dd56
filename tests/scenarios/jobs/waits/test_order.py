"""A replay gets outcomes and expired timeouts in the order of the first run."""

import asyncio
import contextlib
import random
from collections import Counter, defaultdict

import pytest

from tests.scenarios.jobs.waits.races import runs_of, winners
from tests.scenarios.jobs.waits.rig import desks
from tests.support.marks import slow_after_first


async def nested(awaitable, depth):
    return await (asyncio.gather(nested(awaitable, depth - 1)) if depth else awaitable)


@pytest.mark.parametrize("depth", [0, 12])
def test_a_loser_that_is_not_cancelled_stays_the_loser(depth):
    async def part(desk, run):
        return await winners(slow=run.sleep("slow", 2), quick=nested(run.sleep("quick", 1), depth))

    assert runs_of(part) == [["quick"]] * 3


def test_a_plain_sleep_before_the_winner_is_awaited():
    async def part(desk, run):
        async def quick():
            await asyncio.sleep(8)
            await run.step("quick", int)

        async with run.parallel():
            return await winners(slow=run.sleep("slow", 9), quick=quick())

    assert runs_of(part, within_s=9) == [["quick"]] * 3


def test_a_cancelled_loser_does_not_begin_again():
    async def reserve(name, delay_s):
        calls.append(name)
        await asyncio.sleep(delay_s)

    async def part(desk, run):
        async with asyncio.TaskGroup() as group:
            slow = group.create_task(run.step("slow", reserve, "slow", 2))
            await run.gather(run.step("quick", reserve, "quick", 1))
            slow.cancel()

    calls = []
    runs_of(part)
    assert sorted(calls) == ["quick", "slow"]


def test_a_retried_step_fails_again_without_its_pauses():
    async def part(desk, run):
        for number in range(3):
            with contextlib.suppress(ZeroDivisionError):
                return number, await run.step("charge", divmod, 1, number // 2)
            await asyncio.sleep(20)
        return None

    assert [number for number, _ in runs_of(part)] == [2] * 3


def test_deadlines_that_pass_during_an_outage_end_in_their_order():
    async def script(desk, run):
        return await winners(slow=run.sleep("slow", 20), quick=run.sleep("quick", 10))

    with desks(script) as rig:
        rig.begin()
        rig.leave_memory()
        rig.world.crash("a")
        rig.world.run_for(s=20)
        rig.world.restart("a")
        assert rig.result() == ["quick"]


@pytest.mark.slow
def test_outcomes_within_a_millisecond_keep_their_order(how_many):
    async def work(name, takes_s, failures):
        await asyncio.sleep(takes_s)
        calls[name] += 1
        if calls[name] <= failures:
            raise ConnectionError

    async def script(desk, run):
        async def part(name, depth):
            rng = random.Random(name)
            takes_s, failures = rng.choice([0, 0.001, 1, 1, 1, 1.001]), rng.choice([0, 0, 0, 2, 9])
            if depth < rng.randint(1, 2):
                names = [f"{name}.{number}" for number in range(rng.choice([2, 3, 14]))]
                pending = [asyncio.create_task(part(each, depth + 1)) for each in names]
                while pending:
                    done, pending = await asyncio.wait(pending, return_when=asyncio.FIRST_COMPLETED)
                    notes.append(sorted(each.result() for each in done))
            elif rng.random() < 0.2:
                await run.sleep(name, takes_s)
            else:
                for _ in range(3):
                    with contextlib.suppress(ConnectionError):
                        await run.step(name, work, name, takes_s, failures)
                        break
                    notes.append(f"{name} failed")
            return name

        notes = []
        async with run.parallel():
            seen[await part(desk.context.entity_id, 0)].append(notes)
        await run.sleep("end", 20)

    seen, calls, count = defaultdict(list), Counter(), how_many(short=20, long=300)
    with desks(script) as rig:
        for number in range(count):
            rig.call(rig.of(str(number)).begin())
        rig.result(count)
    assert [replay for _, replay in seen.values()] == [first for first, _ in seen.values()]


# Deploys


@pytest.mark.parametrize("change", ["adds", "removes"])
def test_a_deploy_that_changes_the_steps_of_a_winner_keeps_it(change):
    async def part(desk, run):
        async def quick():
            for name in ("optional one", "optional two") * (bool(deploys) == (change == "adds")):
                await run.step(name, asyncio.sleep, 0.01)
            await run.sleep("quick", 1)

        async with run.parallel():
            return await winners(slow=run.sleep("slow", 2), quick=quick())

    deploys = []
    seen = runs_of(part, between=lambda: deploys.append(1))
    assert seen == [["quick"]] * 3


@pytest.mark.parametrize(("months", "paid"), [(3, []), (0, [0, 1, 2, 3, 4])])
def test_a_new_step_does_not_run_for_past_turns(months, paid):
    async def script(desk, run):
        for month in range(5):
            await run.step(f"charge {month}", int)
            if has_fee:
                await run.step(f"fee {month}", fees.append, month)
            await run.sleep(f"month {month}", 20)

    has_fee, fees = False, []
    with desks(script) as rig:
        rig.begin()
        rig.world.skip(s=20 * months + 10)
        has_fee = True
        rig.world.skip(s=110)
        assert (fees, len(rig.ends)) == (paid, bool(paid))


# Timeouts


async def with_wait_for(wait):
    with contextlib.suppress(TimeoutError):
        return await asyncio.wait_for(wait(), 10)
    return "expired"


async def with_wait(wait):
    done, _ = await asyncio.wait([asyncio.create_task(wait())], timeout=10)
    return "ended" if done else "expired"


async def with_a_sleep(wait):
    return "+".join(await winners(ended=wait(), expired=asyncio.sleep(10)))


async def with_anyio(wait):
    with contextlib.suppress(TimeoutError), pytest.importorskip("anyio").fail_after(10):
        return await wait()
    return "expired"


async def with_an_outer_timeout(wait):
    inner = []
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(25):
            for _ in range(5):
                inner += [await with_wait_for(wait)]
    return "expired" if inner == ["expired"] * 2 else inner


@pytest.mark.parametrize(
    "limit",
    slow_after_first([with_wait_for, with_wait, with_a_sleep, with_anyio, with_an_outer_timeout]),
)
def test_a_timeout_that_had_expired_fires_at_once(limit):
    async def part(desk, run):
        return await limit(lambda: run.wait("manager", lambda: len(desk.state)))

    assert runs_of(part) == ["expired"] * 3


def test_a_timeout_that_had_not_expired_stays_unexpired():
    async def part(desk, run):
        async with asyncio.timeout(10):
            slow = asyncio.create_task(run.wait("slow", lambda: len(desk.state)))
            await nested(run.sleep("quick", 1), 6)
            slow.cancel()
        return await with_wait_for(lambda: run.sleep("long", 50))

    assert runs_of(part) == ["expired"] * 3


def test_an_expiry_survives_a_crash_before_the_job_rests():
    async def script(desk, run):
        found = await with_wait_for(lambda: run.wait("manager", lambda: len(desk.state)))
        await run.step("escalate", asyncio.sleep, 5)
        return found

    with desks(script) as rig:
        rig.begin()
        rig.world.run_for(s=11)
        rig.call(rig.of().add("late"))
        rig.restart("crash")
        assert rig.result() == "expired"


@pytest.mark.parametrize("pause_s", [0, 6])
def test_a_timeout_that_has_failed_the_attempt_is_waited_for_again(pause_s):
    async def script(desk, run):
        try:
            return await asyncio.wait_for(run.wait("manager", lambda: len(desk.state)), 10)
        finally:
            await asyncio.sleep(pause_s)

    with desks(script) as rig:
        rig.begin()
        rig.world.run_for(s=18 + pause_s)
        rig.call(rig.of().add("in the second attempt"))
        assert rig.result() == 1


@pytest.mark.parametrize(("takes_s", "expected"), [(6, "done"), (11, "expired")])
def test_interruptions_do_not_use_up_a_timeout_around_a_step(takes_s, expected):
    async def script(desk, run):
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(10):
                return await run.step("slow", asyncio.sleep, takes_s, "done")
        return "expired"

    with desks(script, interrupt=True) as rig:
        rig.begin()
        assert rig.result() == expected


def test_timeouts_of_equal_length_are_told_apart():
    async def part(desk, run):
        async def offer(name, more_s):
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(10) as limit:
                    limit.reschedule(limit.when() + more_s)
                    await run.wait(name, bool)

        return await winners(ann=offer("ann", 5), bob=offer("bob", 0))

    assert runs_of(part) == [["bob"]] * 3


async def within(delay_s, awaitable, name="expired"):
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(delay_s):
            return await awaitable
    return name


@pytest.mark.asyncio_versions
@pytest.mark.parametrize("depth", [0, 1])
@pytest.mark.parametrize(
    ("first", "later", "expired"),
    [
        ((None, 10), (None, 50), "inner"),
        ((10.2, 10), (10.2, 10), "inner"),
        ((20, 10), (10, 5), "inner"),
        ((10, 20), (30, 10), "outer"),
        ((None, 10), (90, 10), "inner"),
    ],
)
def test_the_same_timeout_expires_whatever_the_delays_are(first, later, expired, depth):
    async def part(desk, run):
        outer_s, inner_s = delays[-1]
        wait = nested(run.wait("manager", lambda: len(desk.state)), depth)
        return await within(outer_s, within(inner_s, wait, "inner"), "outer")

    delays = [first]
    assert runs_of(part, between=lambda: delays.append(later)) == [expired] * 3


def test_an_expiry_does_not_end_other_work_beside_its_wait():
    async def part(desk, run):
        wait = asyncio.create_task(run.wait("manager", bool))
        return await within(3, asyncio.sleep(0.1, "read")), await within(10, wait)

    assert runs_of(part) == [("read", "expired")] * 3


def test_an_expiry_follows_the_outcomes_that_had_preceded_it():
    async def part(desk, run):
        async def vote():
            votes.append(await run.step("vote", asyncio.sleep, 1, "yes"))

        votes = []
        await within(10, run.gather(run.wait("manager", bool), vote()))
        return votes

    assert runs_of(part) == [["yes"]] * 3


def test_a_later_expiry_does_not_expose_a_step_to_a_deadline_that_has_passed():
    async def part(desk, run):
        began = await run.step("time", desk.context.wall_time)
        left_s = 100 - (desk.context.wall_time() - began).total_seconds()
        return await within(left_s, run.sleep("quick", 1)), await within(10, run.sleep("slow", 20))

    assert runs_of(part) == [(None, "expired")] * 3


# Plain sleeps beside steps


async def alarm(delay_s):
    await asyncio.sleep(delay_s)


def test_a_removed_step_expires_neither_a_timeout_nor_a_watchdog():
    async def part(desk, run):
        watchdog = asyncio.create_task(alarm(500))
        if not deploys:
            await run.step("optional old", int)
        return await within(3, run.sleep("quick", 1)), watchdog.cancel()

    deploys = []
    assert runs_of(part, within_s=6, between=lambda: deploys.append(1)) == [(None, True)] * 3


def test_a_long_sleep_that_had_won_a_race_ends_at_once():
    async def part(desk, run):
        return await winners(slow=run.sleep("slow", 25), quick=alarm(20))

    assert runs_of(part) == [["quick"]] * 3


def test_a_sleep_that_had_not_ended_is_not_taken_for_a_removed_one():
    async def part(desk, run):
        manager = asyncio.create_task(run.sleep("manager", 15))
        if not deploys:
            await asyncio.create_task(alarm(10))
        await run.step("remind", int)
        late = asyncio.create_task(alarm(10))
        await manager
        return late.cancel()

    deploys = []
    assert runs_of(part, between=lambda: deploys.append(1)) == [True] * 3


@pytest.mark.parametrize("pause_s", [30, 4])
def test_a_signal_does_not_wait_for_all_past_sleeps_of_another_task(pause_s):
    async def script(desk, run):
        async def remind():
            for number in range(1000):
                await asyncio.sleep(pause_s)
                await run.step(f"remind {number}", int)

        async with run.parallel():
            return await winners(approval=run.wait("approval", lambda: desk.state), late=remind())

    with desks(script) as rig:
        rig.begin()
        rig.world.skip(s=200)
        rig.restart()
        rig.call(rig.of().add("yes"))
        rig.world.run_until(lambda: rig.ends, within_s=1)
        assert rig.result() == ["approval"]


@pytest.mark.parametrize("depth", [0, 1])
@pytest.mark.parametrize(("last_s", "expected"), [(0, "end"), (50, "expired")])
def test_a_deadline_that_has_passed_since_cancels_no_stored_step(depth, last_s, expected):
    async def part(desk, run):
        async def timed():
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(time_left_s[-1]):
                    seen.append(await run.step("first", str, "first"))
                    await run.sleep("second", 1)
                    seen.append("second")
                    if last_s:
                        await asyncio.sleep(last_s)
                return "end"
            return "expired"

        seen, other = [], asyncio.create_task(run.sleep("other", 20))
        seen.append(await (run.gather(timed()) if depth else timed()))
        await other
        return seen

    time_left_s = [10]
    runs = runs_of(part, between=lambda: time_left_s.append(-190))
    assert runs == [["first", "second", [expected] if depth else expected]] * 3
