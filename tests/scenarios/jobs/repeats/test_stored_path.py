"""A job begins no step, and does not end, until it has reached every step that it has stored."""

import asyncio
import contextlib
import contextvars
from types import SimpleNamespace

import pytest

from node import DomainError, job
from node.jobs.replay import sleeps
from tests.scenarios.jobs.repeats.releases import released
from tests.support.work_commands import Operator

OLD = "hold charge approval ship"


async def wrapped(code):
    await code.run.step("pay", code.steps, "hold charge")
    await code.steps("approval ship")


async def refusing(code):
    await code.step("hold")
    raise DomainError("closed")


@pytest.mark.parametrize(
    ("new", "departure"),
    [
        ("hold screen charge approval ship", "after 'hold', the job would begin 'screen' and"),
        ("hold bill approval ship", "begin 'bill' and skip the stored 'charge'"),
        ("hold approval ship", "skip the stored 'charge'"),
        ("hold ship charge approval", "begin 'ship' and skip the stored 'charge'"),
        ("hold", "end and skip the stored 'charge'"),
        (refusing, "end and skip the stored 'charge'"),
        (wrapped, "begin 'pay' and skip the stored 'hold', 'charge'"),
    ],
)
def test_an_undeclared_change_parks_the_job_until_a_rollback(new, departure):
    """Covers I-1360."""
    with released(OLD) as app:
        app.deploy(new)
        why = app.finish()
        assert (departure in why, "optional=" in why, "--force" in why) == (True, True, True), why
        assert app.effects == ["hold", "charge"]
        app.deploy(OLD)
        assert (app.finish(), app.effects) == ("done", ["hold", "charge", "ship"])


def test_removing_an_outer_step_repeats_no_step_within_it():
    with released(wrapped) as app:
        app.deploy(OLD)
        assert ("skip the stored 'pay'" in app.finish(), app.effects) == (True, ["hold", "charge"])


def test_an_outer_step_does_not_end_before_its_stored_steps():
    def within(names):
        return lambda code: code.run.step("pay", code.steps, names)

    with released(within(OLD)) as app:
        app.deploy(within("hold"))
        assert "end the step 'pay' and skip the stored 'pay → charge'" in app.finish()


def test_an_outer_step_that_is_tried_again_keeps_to_its_stored_steps():
    async def pay(code):
        await code.step("invoice" if code.effects else "charge")
        await code.step("mail", fails=1)

    async def body(code):
        with contextlib.suppress(ConnectionError):
            await code.run.step("pay", pay, code)
        await code.run.step("pay", pay, code)

    with released(body) as app:
        why = app.finish(s=1)
        assert ("skip the stored 'pay → charge'" in why, app.effects) == (True, ["charge", "mail"])


def test_a_waiting_job_is_parked_when_it_is_replayed_and_not_when_it_wakes():
    with released(OLD) as app:
        app.deploy("hold approval ship")
        app.call("resume")
        app.world.run_for(s=2)
        assert "wait at 'approval' and skip the stored 'charge'" in app.why_parked()


@pytest.mark.parametrize(
    ("new", "optional", "added"),
    [
        ("hold charge approval ship mail", [], "ship mail"),
        ("hold charge screen approval ship", [], "screen ship"),
        ("charge hold approval ship", [], "ship"),
        ("hold charge ship", [], "ship"),
        ("screen hold charge approval ship", ["screen"], "screen ship"),
        ("read/1 read/2 hold charge approval ship", ["read/*"], "read/1 read/2 ship"),
        ("a[1]? hold charge approval ship", ["a[1]?"], "a[1]? ship"),
        ("hold approval ship", ["charge"], "ship"),
        ("hold ship charge approval", ["ship"], "ship"),
    ],
)
def test_a_harmless_or_declared_change_lets_the_job_end(new, optional, added):
    """Covers I-1361."""
    with released(OLD) as app:
        app.deploy(new, optional=optional)
        assert (app.finish(s=1), app.effects) == ("done", ["hold", "charge", *added.split()])


@pytest.mark.parametrize("entry", ["screen", "pay → screen", "pay"])
def test_an_inner_step_is_declared_by_its_own_name_or_that_of_its_outer_step(entry):
    with released(lambda code: code.run.step("pay", code.steps, OLD)) as app:
        app.deploy(lambda code: code.run.step("pay", code.steps, f"screen {OLD}"), optional=[entry])
        assert (app.finish(), app.effects) == ("done", ["hold", "charge", "screen", "ship"])


def test_a_declared_wait_before_a_stored_step_lets_the_job_rest():
    async def new(code):
        await code.run.sleep("cool off", 500)
        await code.steps(OLD)

    with released(OLD) as app:
        app.deploy(new, optional=["cool off"])
        assert (app.finish(s=400), app.finish(s=200)) == ("", "done")


@pytest.mark.parametrize("entries", ["screen", [1], [""], None])
def test_optional_must_be_a_list_of_names(entries):
    with pytest.raises(ValueError, match=r'invalid optional=.*optional=\["screen"'):
        job(dict, optional=entries)


def test_a_forced_retry_waives_the_steps_of_a_rolled_back_release_for_good(
    tmp_path, monkeypatch, capsys
):
    """Covers I-1361."""
    old = "hold charge mail approval ship"
    with released("hold screen charge approval") as app:
        app.deploy(old)
        app.call("resume")
        app.world.run_for(s=2)
        operator = Operator(app.world, "a", tmp_path, monkeypatch, capsys)
        (row,) = operator.items("--status", "parked")
        operator.act("retry", row)
        assert "skip the stored 'screen'" in operator.items("--status", "parked")[0]["error"]
        operator.act("retry", row, "--force")
        app.deploy("hold mail approval ship")
        assert "skip the stored 'charge'" in app.finish()
        app.deploy(old)
        assert (app.finish(), app.effects) == ("done", ["hold", "screen", "charge", "mail", "ship"])


def test_a_forced_retry_of_a_job_on_its_path_allows_no_later_departure(
    tmp_path, monkeypatch, capsys
):
    names = ["hold"]

    async def body(code):
        await code.step(names[0])
        await code.step("charge", fails=2)

    with released(body, backoff_s=[30]) as app:
        operator = Operator(app.world, "a", tmp_path, monkeypatch, capsys)
        operator.act("retry", operator.items()[0], "--force")
        names[0] = "reserve"
        assert ("begin 'reserve'" in app.finish(), app.effects.count("charge")) == (True, 2)


def test_a_removed_timeout_does_not_run_its_step_again():
    def fulfil(limit_s):
        async def body(code):
            try:
                await asyncio.wait_for(code.step("reserve", 9), limit_s)
            except TimeoutError:
                await code.steps("refund approval")
            else:
                await code.step("ship")

        return body

    with released(fulfil(2)) as app:
        app.deploy(fulfil(None))
        assert ("stored 'refund'" in app.finish(), app.effects) == (True, ["reserve", "refund"])


def test_a_branch_whose_only_step_has_failed_binds_the_job_too():
    async def body(code):
        await code.step("ship" if code.run.attempt > 1 else "refund", fails=1)

    with released(body) as app:
        assert ("stored 'refund'" in app.finish(), app.effects) == (True, ["refund"])


def test_the_error_of_a_loop_in_another_order_names_sorted():
    async def each(code, names):
        for name in names:
            await code.step(name, 3)

    with released(lambda code: each(code, "abc")) as app:
        app.deploy(lambda code: each(code, "cab"))
        assert ("sorted()" in app.finish(), app.effects) == (True, ["a", "b"])


@pytest.mark.parametrize("beside", ["heartbeat", "event", "timeout"])
def test_a_job_is_parked_although_another_task_never_ends(beside):
    async def heartbeat():
        for _ in range(1000):
            await asyncio.sleep(1)

    async def new(code):
        if beside == "timeout":
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(code.step("bill"), 2)
            await code.steps(OLD)
        other = heartbeat() if beside == "heartbeat" else asyncio.Event().wait()
        await code.run.gather(other, code.step("bill"))

    with released(OLD) as app:
        app.deploy(new, timeout_s=20)
        assert ("begin 'bill'" in app.finish(), app.effects) == (True, ["hold", "charge"])


# Correct programs


def test_a_commit_outside_a_step_is_repeated_before_a_stored_step():
    async def body(code):
        await code.run.commit(code.actor.resume.message())
        await code.steps(OLD)

    with released(body) as app:
        app.deploy(body)
        assert (app.finish(), app.effects) == ("done", ["hold", "charge", "ship"])


def test_a_replay_skips_a_wait_whose_condition_holds_by_then():
    async def body(code):
        if not code.actor.state:
            await code.approval()
        await code.step("ship", 10)

    with released(body) as app:
        app.call("approve")
        app.deploy(body)
        assert (app.finish(), set(app.effects)) == ("done", {"ship"})


@pytest.mark.parametrize("is_inside", [False, True])
def test_failed_steps_may_fill_a_semaphore_before_the_stored_ones(is_inside):
    async def uploads(code):
        async def upload(number):
            async with slots:
                await code.step(f"upload/{number}", 0.1, fails=number < 2)
                await code.step(f"index/{number}")

        slots = asyncio.Semaphore(2)
        await code.run.gather(*map(upload, range(5)))

    with released(lambda c: c.run.step("all", uploads, c) if is_inside else uploads(c)) as app:
        assert (app.finish(), len(app.effects)) == ("done", 12)


@pytest.mark.parametrize("taken_s", [3, 90])
def test_a_retry_gets_past_a_semaphore_that_other_work_has_filled(taken_s):
    semaphores = {"host": asyncio.Semaphore(2)}

    async def body(code):
        async def fetch(name, fails):
            async with slots:
                await code.step(name, 0.1, fails)

        slots = semaphores["host"]
        if code.run.attempt == 2 and not taken:
            taken.append(await slots.acquire())
            loop = asyncio.get_running_loop()
            loop.call_later(taken_s, slots.release, context=contextvars.Context())
        await code.run.gather(fetch("a", 1), fetch("b", 0))

    taken = []
    with released(body) as app:
        assert (app.finish(s=2 * taken_s), app.effects) == ("done", ["a", "b", "a"])


@pytest.mark.parametrize("failure", ["exception", "timeout"])
def test_a_retry_may_run_new_steps_before_those_that_followed_its_failure(failure):
    async def try_once(code, name):
        takes_s = 9 if failure == "timeout" and name not in code.effects else 0
        await asyncio.wait_for(code.step(name, takes_s, fails=1), 1)

    def collecting(last):
        async def body(code):
            errors = []
            try:
                await try_once(code, "first")
                await try_once(code, "second")
            except (ConnectionError, TimeoutError) as error:
                errors.append(error)
            await code.step(last)
            if errors:
                raise errors[0]
            await code.steps("approval ship")

        return body

    with released(collecting("other"), for_s=20) as app:
        assert app.effects == ["first", "other", "first", "second", "second"]
        app.deploy(collecting("renamed"))  # the job has reached the step again, and so owes it
        assert "skip the stored 'other'" in app.finish()
        app.deploy(collecting("other"))
        assert (app.finish(), app.effects[5:]) == ("done", ["ship"])


def test_a_job_that_has_cancelled_a_step_and_raised_tries_it_again():
    async def body(code):
        async with asyncio.TaskGroup() as tasks:
            timer = asyncio.get_running_loop().call_later(5, tasks.cancel)
            await code.step("fetch", 60 if code.run.attempt == 1 else 1)
            timer.cancel()
            return
        raise ConnectionError

    with released(body) as app:
        assert (app.finish(), app.effects) == ("done", ["fetch"] * 2)


def test_a_step_that_a_group_has_cancelled_is_cancelled_again():
    async def body(code):
        branch = "refund"
        async with asyncio.TaskGroup() as tasks:

            async def give_up():
                await asyncio.sleep(3)
                tasks.cancel()

            tasks.create_task(give_up())
            await code.step("reserve", 0 if code.effects else 60)
            branch = "ship"
        await code.steps(f"{branch} approval")

    with released(body) as app:
        app.deploy(body)
        assert (app.finish(), app.effects) == ("done", ["reserve", "refund"])


def test_a_race_against_a_deadline_that_has_ended_parks_nothing():
    async def body(code):
        async with asyncio.TaskGroup() as tasks:
            window = tasks.create_task(code.run.sleep("window", 30))
            for count in range(3):
                item = tasks.create_task(code.run.wait(f"item/{count}", lambda: True))
                await asyncio.wait([window, item], return_when=asyncio.FIRST_COMPLETED)
                if item.cancel():
                    break
                await code.step(f"pack/{count}", 35)
        await code.steps("close approval bill")

    with released(body, for_s=200) as app:
        app.deploy(body)
        assert (app.finish(), app.effects) == ("done", ["pack/0", "close", "bill"])


def test_a_slow_outer_step_gets_as_long_as_it_needs_to_reach_its_stored_steps():
    async def body(code):
        async def download():
            for _ in range(100):
                await asyncio.sleep(1)
            await code.steps("parse approval")

        await code.run.gather(code.run.step("import", download), code.step("render", 200))

    with released(body, for_s=110) as app:
        app.deploy(body)
        assert (app.finish(s=400), app.effects) == ("done", ["render", "parse", "render"])


def test_a_replay_lets_a_loser_reach_the_failure_that_it_had_caught():
    async def body(code):
        async def probe():
            await asyncio.sleep(1)
            with contextlib.suppress(ConnectionError):
                await code.step("probe", fails=1)
            await asyncio.Event().wait()

        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(probe())
            await code.step("charge", 2)
            tasks.cancel()
        await code.steps("approval ship")

    with released(body) as app:
        app.deploy(body)
        assert (app.finish(), app.effects) == ("done", ["charge", "probe", "ship"])


@pytest.mark.parametrize("fails", [0, 1])
@pytest.mark.parametrize("count", [1, 3])
def test_a_signal_waits_for_no_sleep_that_has_led_to_a_stored_step(count, fails):
    async def body(code):
        async def poll():
            for number in range(1000):
                for _ in range(count):
                    await asyncio.sleep(1 + (number and len(code.effects) % 2))  # with jitter
                with contextlib.suppress(ConnectionError):
                    await code.step(f"poll/{number}", fails=fails)

        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(poll())
            await code.steps("approval ship")
            tasks.cancel()

    with released(body, for_s=150) as app:
        app.deploy(body)
        assert (app.finish(s=3), app.effects.count("ship")) == ("done", 1)
        assert len(app.effects) == len(set(app.effects)) > 20


def test_the_empty_marks_of_release_0_14_skip_one_sleep_each(monkeypatch):
    async def body(code):
        async def poll():
            for number in range(20):
                await asyncio.sleep(4)
                await code.step(f"poll/{number}")

        await code.run.gather(poll(), code.steps("approval ship"))

    monkeypatch.setattr(sleeps, "msgpack", SimpleNamespace(packb=lambda _: b""))
    with released(body, for_s=60) as app:
        app.deploy(body)
        app.finish(s=1)
        assert "ship" in app.effects


def test_a_replay_does_not_shorten_the_sleep_before_a_new_step():
    async def body(code):
        async def poll():
            for number in range(3):
                await asyncio.sleep(4)
                await code.step(f"poll/{number}")

        await code.run.gather(poll(), code.approval())

    with released(body, for_s=9) as app:
        app.deploy(body)
        app.call("approve")
        app.world.run_for(s=3)
        assert app.effects == ["poll/0", "poll/1"]
        assert app.finish() == "done"
