"""A timeout around a step is stored, and lasts like a caught failure."""

import asyncio
import contextlib
import cProfile
from collections import Counter
from dataclasses import replace
from datetime import timedelta

import pytest

from tests.scenarios.jobs.repeats.rig import cluster
from tests.scenarios.jobs.repeats.timeouts import (
    FORMS,
    LIMIT_S,
    Service,
    timeout,
    wait_for,
)
from tests.scenarios.jobs.waits.rig import desks
from tests.support.branches import caught

pytestmark = pytest.mark.asyncio_versions
every_form = pytest.mark.parametrize("form", FORMS)


async def ship_or_refund(service, run, form, order=""):
    try:
        await form(service, run, f"reserve{order}")
    except TimeoutError:
        return await service.step(run, f"refund{order}")
    return await service.step(run, f"ship{order}")


def result_of(rig, job="work"):
    rig.begin(job)
    return done(rig)


def done(rig):
    assert rig.end().outcome == "done", rig.end()
    return rig.end().result


@every_form
@pytest.mark.parametrize("fault", ["retries", "crash in the refund", "crash after it"])
def test_a_job_that_has_refunded_never_ships(form, fault):
    service = Service(slow=["reserve"], failing={"mail": 2 * (fault == "retries")})

    async def script(actor, run):
        decision = await ship_or_refund(service, run, form)
        await service.step(run, "mail")
        return decision

    with cluster(script=script) as rig:
        rig.begin()
        if fault != "retries":
            rig.world.run_until(
                lambda: ("refund" if "refund" in fault else "mail") in service.calls
            )
            rig.restart("crash")
        assert (done(rig), "ship" in service.calls) == ("refund", False)
        if "outer" not in form.__name__ and "between" not in form.__name__:
            assert service.calls.count("reserve") == 1


@every_form
def test_a_world_that_interrupts_every_job_keeps_its_timeouts(form):
    service = Service(slow={"reserve": 1})

    def script(actor, run):
        return run.step("order", ship_or_refund, service, run, form)

    with cluster(script=script, interrupt=True) as rig:
        decision = result_of(rig)
        assert {"ship", "refund"}.intersection(service.calls) == {decision}


def test_the_replay_of_a_passivated_job_does_not_call_the_step_that_timed_out():
    service = Service(slow=["reserve"])

    async def script(desk, run):
        decision = await ship_or_refund(service, run, timeout)
        await run.wait("go", lambda: "go" in desk.state)
        return decision

    with desks(script) as rig:
        rig.begin()
        for text in ("not yet", "go"):
            rig.world.run_for(s=4)
            rig.leave_memory()
            rig.call(rig.of().add(text))
        assert (done(rig), service.calls) == ("refund", ["reserve", "refund"])


def test_the_timeout_of_asyncio_wait_is_stored():
    service = Service(slow=["slow"], failing=["mail"])

    async def script(actor, run):
        async with asyncio.TaskGroup() as group:
            tasks = [group.create_task(service.step(run, each)) for each in ("quick", "slow")]
            for task in (await asyncio.wait(tasks, timeout=LIMIT_S))[1]:
                task.cancel()
        await service.step(run, "refund")
        await service.step(run, "mail")

    with cluster(script=script) as rig:
        result_of(rig)
        assert service.calls == ["quick", "slow", "refund", "mail", "mail"]


@every_form
@pytest.mark.parametrize("reaction", ["none", "step, then raise", "step, then raise from", "other"])
def test_a_retry_runs_the_step_again_if_its_timeout_has_failed_the_job(form, reaction):
    service = Service(slow=["fetch"])

    async def script(actor, run):
        try:
            await form(service, run, "fetch")
        except TimeoutError as error:
            if "step" in reaction:
                await service.step(run, "optional report")
            if reaction == "other":
                raise ConnectionError  # noqa: B904 - without a step, any error will do
            if "from" in reaction:
                raise ConnectionError from error
            raise

    with cluster(script=script) as rig:
        result_of(rig, "limited")
        assert service.calls.count("fetch") == 2


@every_form
def test_one_retry_runs_all_gathered_steps_that_timed_out_and_keeps_a_caught_timeout(form):
    service, runs = Service(slow=["a", "b", "c", "reserve"]), []

    async def script(actor, run):
        runs.append(run)

        async def later():
            await run.step("pause", asyncio.sleep, 0.1)
            return await ship_or_refund(service, run, form)

        return (await run.gather(*(form(service, run, each) for each in "abc"), later()))[-1]

    with cluster(script=script) as rig:
        assert (result_of(rig, "limited"), "ship" in service.calls) == ("refund", False)
        assert len(runs) == 2


def test_collected_timeouts_are_tried_again_if_the_job_raises_them():
    service = Service(slow="ab")

    async def script(actor, run):
        found = await run.gather(*(caught(wait_for(service, run, each)) for each in "abcd"))
        if errors := [each for each in found if isinstance(each, TimeoutError)]:
            await service.step(run, "report")
            raise ExceptionGroup("timed out", errors)
        return "".join(found)

    with cluster(script=script) as rig:
        assert result_of(rig, "limited") == "abcd"
        assert service.calls == [*"abcd", "report", *"ab"]


@pytest.mark.parametrize("source", ["step", "plain await", "overdue"])
def test_another_timeout_error_does_not_drop_a_caught_timeout(source):
    service = Service(slow=["reserve", "mail"])

    async def script(actor, run):
        def mail():
            return asyncio.wait_for(service.call("mail"), 1)

        decision = await ship_or_refund(service, run, timeout)
        if source == "overdue":
            async with asyncio.timeout(-1 if run.attempt == 1 else 1):
                await run.step("mail", asyncio.sleep, 0.1)
        else:
            await (run.step("mail", mail) if source == "step" else mail())
        return decision

    with cluster(script=script) as rig:
        assert (result_of(rig), service.calls[:2]) == ("refund", ["reserve", "refund"])
        assert "ship" not in service.calls


def test_a_replay_that_fails_before_its_stored_reaction_keeps_the_timeout():
    service, runs = Service(slow=["reserve"]), []

    async def script(actor, run):
        runs.append(run)
        try:
            await timeout(service, run, "reserve")
        except TimeoutError:
            if len(runs) == 2:
                raise ConnectionError  # noqa: B904 - as if code outside steps had failed
            await service.step(run, "refund")
        await service.step(run, "mail")

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_until(lambda: "mail" in service.calls)
        rig.restart("crash")
        done(rig)
        assert service.calls == ["reserve", "refund", "mail", "mail"]


def test_a_retry_loop_gets_its_timeouts_again_without_a_further_try():
    service, tries = Service(slow={"fetch": 2}, failing=["mail"]), []

    async def script(actor, run):
        for number in range(3):
            with contextlib.suppress(TimeoutError):
                await timeout(service, run, "fetch")
                tries.append(number)
                break
        await service.step(run, "mail")

    with cluster(script=script) as rig:
        result_of(rig)
        assert (service.calls.count("fetch"), tries) == (3, [2, 2])


@pytest.mark.parametrize("is_tried_later", [False, True])
def test_a_timeout_in_the_sleep_of_a_retry_loop_follows_the_same_try(is_tried_later):
    service, tries = Service(failing={"fetch": 3, "mail": 1}), []

    async def script(actor, run):
        try:
            async with asyncio.timeout(4):
                for number in range(9):  # noqa: B007 - the handler reads it
                    with contextlib.suppress(ConnectionError):
                        return await service.step(run, "fetch")
                    await asyncio.sleep(1)
        except TimeoutError:
            tries.append(number)
        await service.step(run, "fetch" if is_tried_later else "refund")
        return await service.step(run, "mail")

    with cluster(script=script) as rig:
        assert (result_of(rig), tries) == ("mail", [2, 2])


def test_an_outcome_that_the_job_has_seen_is_never_taken_back():
    service = Service(failing=["code 0 of attempt 1"])

    async def script(actor, run):
        async def branch(n):
            code = await run.step(f"code/{n}", service.call, f"code {n} of attempt {run.attempt}")
            return await run.step(f"mail/{n}", service.call, f"mail {code}")

        return await run.gather(*map(branch, range(3)))

    with cluster(script=script) as rig:
        mailed = sorted(result_of(rig))
        assert mailed == sorted(each for each in service.calls if each.startswith("mail"))
        assert [each[-1] for each in mailed] == ["2", "1", "1"]


@pytest.mark.parametrize("is_caught", [True, False])
def test_a_further_try_of_an_outer_step_keeps_only_the_timeout_that_it_has_caught(is_caught):
    service = Service(slow=["reserve"], failing={"mail": is_caught, "last": 1})

    async def script(actor, run):
        async def outer():
            await (ship_or_refund(service, run, timeout) if is_caught else reserve_and_ship())
            await service.call("mail")

        async def reserve_and_ship():
            await timeout(service, run, "reserve")
            await service.step(run, "ship")

        with contextlib.suppress(OSError):
            await run.step("outer", outer)
        await run.step("outer", outer)

    with cluster(script=script) as rig:
        result_of(rig)
        kept, dropped = ["reserve", "refund", "mail", "mail"], ["reserve"] * 2 + ["ship", "mail"]
        assert service.calls == (kept if is_caught else dropped)


def test_a_step_that_timed_out_waits_for_a_slower_branch_of_the_replay():
    service = Service(slow=["reserve"], failing=["mail"])

    async def script(actor, run):
        async def slower():
            await service.call("plain")
            await run.step("stored", int)

        await run.gather(slower(), ship_or_refund(service, run, timeout))
        await service.step(run, "mail")

    with cluster(script=script) as rig:
        result_of(rig)
        assert Counter(service.calls) == {"plain": 2, "reserve": 1, "refund": 1, "mail": 2}


def test_a_branch_does_not_outrun_its_timeout_while_the_replay_waits_for_another():
    service = Service(slow=["reserve"], failing=["mail"])

    async def script(actor, run):
        async def slower():
            await asyncio.sleep(1.5)
            await run.step("stored", int)

        async def step_and_call(service, run, name):
            async with asyncio.timeout(LIMIT_S):
                await run.step("before", int)
                await service.call(name)

        await run.gather(slower(), ship_or_refund(service, run, step_and_call))
        await service.step(run, "mail")

    with cluster(script=script) as rig:
        result_of(rig)
        assert (service.calls.count("refund"), "ship" in service.calls) == (1, False)


def test_a_timeout_that_its_step_moves_during_the_commit_is_not_replayed():
    service = Service(failing=["mail"])

    async def script(actor, run):
        async def extend(patience):
            await asyncio.sleep(1.05)
            patience.reschedule(None)
            await asyncio.sleep(1)

        await run.step("first", int)
        async with asyncio.timeout(1) as patience:
            await run.step("extended", extend, patience)
        await service.step(run, "mail")

    with cluster(script=script) as rig:
        rig.world.journal_faults("a").reply_delay_s = 0.1
        result_of(rig, "limited")
        assert service.calls == ["mail", "mail"]


def test_a_timeout_fires_after_an_outage_of_the_journal_and_is_kept():
    service = Service(slow=["reserve"], failing=["mail"])

    async def script(actor, run):
        decision = await ship_or_refund(service, run, timeout)
        await service.step(run, "mail")
        return decision

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_until(lambda: service.calls)
        rig.world.journal_faults("a").unavailable = True
        rig.world.run_for(s=10)
        assert service.calls == ["reserve"]
        rig.world.journal_faults("a").unavailable = False
        assert (done(rig), service.calls) == ("refund", ["reserve", "refund", "mail", "mail"])


def test_a_hold_on_timers_does_not_delay_a_timeout_around_a_working_step():
    service = Service(slow=["reserve"])
    with cluster(script=lambda actor, run: ship_or_refund(service, run, timeout)) as rig:
        until = (rig.world.wall_time + timedelta(hours=1)).isoformat()
        rig.world.settings = replace(rig.world.settings, hold_timers_until=until)
        rig.restart()
        assert result_of(rig) == "refund"


@pytest.mark.parametrize("jobs", [1, pytest.param(200, marks=[pytest.mark.slow, pytest.mark.core])])
def test_2000_simultaneous_timeouts_are_at_most_a_second_late(jobs):
    late_s = []

    async def script(actor, run):
        async def one(number):
            try:
                async with asyncio.timeout(LIMIT_S) as limit:
                    await run.step(str(number), asyncio.sleep, 60)
            except TimeoutError:
                late_s.append(asyncio.get_running_loop().time() - limit.when())

        await run.gather(*map(one, range(2000 // jobs)))

    async def begin():
        await asyncio.gather(*(rig.of(name=str(each)).begin() for each in range(jobs)))

    with cluster(script=script) as rig:
        rig.world.journal_faults("a").delay_s = 0.004
        rig.call(begin())
        rig.end(jobs)
        assert len(late_s) == 2000
        assert max(late_s) < 1


def test_timeouts_that_shared_a_commit_end_the_same_try_in_a_replay():
    names = [str(each) for each in range(20)]
    service, tries = Service(slow=names, failing=["mail"]), []

    async def script(actor, run):
        for number in range(5):
            with contextlib.suppress(ExceptionGroup):
                async with asyncio.TaskGroup() as group:
                    for each in names:
                        group.create_task(timeout(service, run, each))
                tries.append(number)
                break
        await service.step(run, "mail")

    with cluster(script=script) as rig:
        result_of(rig)
        assert (tries, len(service.calls)) == ([1, 1], 42)


def cost_of_steps(count, *, delay_s, is_parallel=False):
    """Return the function calls and the stored values of a job, whose steps take 0.1 s each."""

    async def script(actor, run):
        async def one(number):
            with contextlib.suppress(TimeoutError):
                await (timed if delay_s else plain)(number)

        async def plain(number):
            await run.step(str(number), asyncio.sleep, 0.1)

        async def timed(number):
            async with asyncio.timeout(delay_s):
                await plain(number)

        if is_parallel:
            await run.gather(*map(one, range(count)))
        else:
            for number in range(count):
                await one(number)
        ended.append(True)
        await asyncio.sleep(10)

    ended = []
    with cluster(script=script) as rig:
        with cProfile.Profile() as profile:
            rig.begin()
            rig.world.run_until(lambda: ended)
        return sum(each.callcount for each in profile.getstats()), rig.stored_steps()


@pytest.mark.slow
@pytest.mark.core
def test_a_timeout_that_never_fires_stores_nothing_and_adds_few_calls():
    cost_of_steps(1, delay_s=None)  # the first job of a process compiles schemas
    plain, timed = (cost_of_steps(50, delay_s=each) for each in (None, 5))
    assert timed[1] == plain[1] == 50
    assert timed[0] < 1.15 * plain[0]


@pytest.mark.slow
@pytest.mark.core
def test_an_expiry_costs_the_same_among_many():
    few, many = (cost_of_steps(each, delay_s=0.05, is_parallel=True)[0] for each in (100, 400))
    assert many < 4 * few


@pytest.mark.parametrize(
    ("replayed_s", "other_s"), [(1, 30), (LIMIT_S, LIMIT_S)], ids=["computed", "constant"]
)
@pytest.mark.parametrize("is_wait_for", [False, True], ids=["timeout", "wait_for"])
def test_a_timeout_is_replayed_while_its_creator_is_in_another(is_wait_for, replayed_s, other_s):
    """The creator's timeout had ended before the expiry, which a replay reaches at once."""
    service = Service(slow=["reserve"], failing={"mail": 1})

    async def limited(service, run, name):
        limit_s = replayed_s if "mail" in service.calls else LIMIT_S
        if is_wait_for:
            return await asyncio.wait_for(service.step(run, name), limit_s)
        async with asyncio.timeout(limit_s):
            return await service.step(run, name)

    async def script(actor, run):
        async with asyncio.TaskGroup() as group:
            order = group.create_task(ship_or_refund(service, run, limited))
            async with asyncio.timeout(other_s):
                await asyncio.sleep(0.5)
        await service.step(run, "mail")
        return order.result()

    with cluster(script=script) as rig:
        assert result_of(rig) == "refund"
        assert service.calls == ["reserve", "refund", "mail", "mail"]
        assert len(rig.world.failures) == 1


@pytest.mark.parametrize(
    ("before", "after"),
    [
        pytest.param((None, 2, None), (50, 3, None), id="outer added, delay changed"),
        pytest.param((None, 2, None), (None, 2, 50), id="inner added"),
        pytest.param((50, 2, 40), (None, 2, None), id="others removed"),
    ],
)
def test_a_timeout_is_replayed_after_a_deploy_has_changed_those_beside_it(before, after):
    service = Service(slow=["reserve"], failing={"mail": 1})

    async def script(actor, run):
        outer_s, own_s, inner_s = after if "mail" in service.calls else before

        async def limited(service, run, name):
            async with asyncio.timeout(own_s):
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout(inner_s):
                        await service.step(run, name)

        async with asyncio.timeout(outer_s):
            decision = await ship_or_refund(service, run, limited)
        await service.step(run, "mail")
        return decision

    with cluster(script=script) as rig:
        assert result_of(rig) == "refund"
        assert service.calls == ["reserve", "refund", "mail", "mail"]


def test_a_computed_timeout_around_gathered_steps_is_replayed_beside_a_busy_branch():
    service = Service(slow=["reserve"], failing={"mail": 1})

    async def limited(service, run, name):
        async with asyncio.timeout(1 if "mail" in service.calls else LIMIT_S):
            await run.gather(service.step(run, name))

    async def script(actor, run):
        decision, _ = await run.gather(ship_or_refund(service, run, limited), asyncio.sleep(0.5))
        await service.step(run, "mail")
        return decision

    with cluster(script=script) as rig:
        assert result_of(rig) == "refund"
        assert service.calls == ["reserve", "refund", "mail", "mail"]
