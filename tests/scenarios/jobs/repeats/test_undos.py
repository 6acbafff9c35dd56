"""A job does not retry past its own undo."""

import asyncio
import contextlib

import pytest

from node import DomainError
from tests.scenarios.jobs.repeats.releases import released
from tests.support.work_commands import Operator

pytestmark = pytest.mark.asyncio_versions


def fails_once(code):
    return code.step("reserve", fails=1)


def times_out_once(code):
    return asyncio.wait_for(code.step("reserve", 0 if code.effects else 9), 1)


async def by_raise(code, reserve):
    try:
        await reserve(code)
    except ConnectionError, TimeoutError:
        await code.step("refund")
        raise


async def by_raise_from(code, reserve):
    try:
        await reserve(code)
    except (ConnectionError, TimeoutError) as error:
        await code.step("refund")
        raise RuntimeError from error


async def by_finally(code, reserve):
    is_reserved = False
    try:
        await reserve(code)
        is_reserved = True
    finally:
        if not is_reserved:
            await code.step("refund")


async def by_an_exit_stack(code, reserve):
    async with contextlib.AsyncExitStack() as undos:
        undos.push_async_callback(code.step, "refund")
        await reserve(code)
        undos.pop_all()


async def in_another_task(code, reserve):
    try:
        await reserve(code)
    except ConnectionError, TimeoutError:
        await code.run.gather(code.steps("refund"))
        raise


async def in_a_task_of_another_task(code, reserve):
    async def undo_all():
        await code.run.gather(code.steps("refund"))

    try:
        await reserve(code)
    except ConnectionError, TimeoutError:
        await code.run.gather(undo_all())
        raise


async def whose_failure_is_ignored(code, reserve):
    try:
        await reserve(code)
    except ConnectionError, TimeoutError:
        with contextlib.suppress(ConnectionError):
            await code.step("refund", fails=1)
        raise


async def in_a_nested_handler(code, reserve):
    try:
        await reserve(code)
    except ConnectionError, TimeoutError:
        try:
            int("no reference")
        except ValueError:
            await code.step("refund")
        raise


async def after_a_group(code, reserve):
    try:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(reserve(code))
    except* ConnectionError, TimeoutError:
        await code.step("refund")
        raise


async def in_a_second_branch(code, reserve):
    async def other():
        await asyncio.sleep(2)
        await code.run.step("other", divmod, 1, code.run.attempt - 1)

    await code.run.gather(other(), by_raise(code, reserve))


async def in_an_outer_step(code, reserve):
    await code.run.step("book", by_raise, code, reserve)


async def in_an_outer_step_that_is_tried_again(code, reserve):
    with contextlib.suppress(ConnectionError, TimeoutError):
        return await in_an_outer_step(code, reserve)
    return await in_an_outer_step(code, reserve)


async def in_a_cancelled_task(code, reserve):
    async def book():
        try:
            await asyncio.sleep(5)
        except asyncio.CancelledError:
            await code.step("refund")
            raise

    async with asyncio.TaskGroup() as tasks:
        tasks.create_task(book())
        tasks.create_task(reserve(code))


UNDOS = [
    by_raise,
    by_raise_from,
    by_finally,
    by_an_exit_stack,
    in_another_task,
    in_a_task_of_another_task,
    whose_failure_is_ignored,
    in_a_nested_handler,
    after_a_group,
    in_a_second_branch,
    in_an_outer_step,
    in_an_outer_step_that_is_tried_again,
    in_a_cancelled_task,
]


def then_ship(part, reserve=fails_once):
    async def body(code):
        await part(code, reserve)
        await code.step("ship")

    return body


@pytest.mark.parametrize("reserve", [fails_once, times_out_once])
@pytest.mark.parametrize("undo", UNDOS)
def test_a_job_that_undoes_and_raises_is_parked_also_on_its_next_host(undo, reserve):
    """Covers I-1362."""
    with released(then_ship(undo, reserve)) as app:
        for _ in range(2):
            why = app.finish(s=20)
            assert ("refund'" in why, app.effects) == (True, ["reserve", "refund"]), why
            app.deploy(then_ship(undo, reserve))


@pytest.mark.parametrize("undo", [by_raise, in_an_outer_step])
def test_a_deploy_that_refuses_after_the_undo_ends_the_job(undo):
    async def refuse(code, reserve):
        try:
            await reserve(code)
        except ConnectionError:
            await code.step("refund")
            raise DomainError("refunded") from None

    def fixed(code, reserve):
        is_inside = undo is in_an_outer_step
        return code.run.step("book", refuse, code, reserve) if is_inside else refuse(code, reserve)

    with released(then_ship(undo)) as app:
        assert "raise a DomainError" in app.finish()
        app.deploy(then_ship(fixed))
        assert (app.finish(), app.effects) == ("failed", ["reserve", "refund"])


@pytest.mark.parametrize("undo", [by_raise, in_an_outer_step])
@pytest.mark.parametrize("how", ["declared", "forced"])
def test_a_harmless_step_can_be_declared_or_forced(how, undo, tmp_path, monkeypatch, capsys):
    with released(then_ship(undo)) as app:
        if how == "declared":
            app.deploy(then_ship(undo), optional=["refund"])
        else:
            operator = Operator(app.world, "a", tmp_path, monkeypatch, capsys)
            operator.act("retry", operator.items("--status", "parked")[0], "--force")
        assert (app.finish(), app.effects) == ("done", ["reserve", "refund", "reserve", "ship"])


def test_a_job_without_attempts_left_fails_and_is_not_resumed_past_its_undo(caplog):
    with released(then_ship(by_raise), attempts=1) as app:
        assert (app.finish(), app.call("resume"), app.finish()) == ("failed", True, "failed")
        assert (app.effects, len(app.ends)) == (["reserve", "refund"], 2)
    assert any("'refund'" in getattr(each, "error", "") for each in caplog.records)


async def tries_its_refund_twice(code):
    try:
        await fails_once(code)
    except ConnectionError:
        try:
            await code.step("refund", fails=1)
        except ConnectionError:
            await code.step("refund")
        raise


async def fails_outside_steps(code, refund_s=0):
    try:
        await asyncio.sleep(1)
        divmod(1, code.run.attempt - 1)
    except ZeroDivisionError:
        await asyncio.wait_for(code.step("refund", refund_s), 2)
        raise


async def fails_outside_steps_beside_a_failure(code):
    await code.run.gather(code.step("mail", fails=1), fails_outside_steps(code))


async def has_a_refund_that_times_out(code):
    await fails_outside_steps(code, 9)


@pytest.mark.parametrize("is_inside", [False, True])
@pytest.mark.parametrize(
    "part",
    [tries_its_refund_twice, fails_outside_steps_beside_a_failure, has_a_refund_that_times_out],
)
def test_no_second_failure_hides_an_undo(part, is_inside):
    async def body(code):
        await (code.run.step("all", part, code) if is_inside else part(code))
        await code.step("ship")

    with released(body) as app:
        assert ("refund'" in app.finish(s=20), "ship" in app.effects) == (True, False)


async def in_the_handler(code, reserve):
    try:
        await reserve(code)
    except ConnectionError, TimeoutError:
        await code.step("refund", fails=3)
    else:
        await code.step("ship")


async def after_the_handler(code, reserve):
    with contextlib.suppress(ConnectionError, TimeoutError):
        await reserve(code)
        return await code.step("ship")
    return await code.step("refund", fails=3)


@pytest.mark.parametrize("reserve", [fails_once, times_out_once])
@pytest.mark.parametrize("is_inside", [False, True])
@pytest.mark.parametrize("fulfil", [in_the_handler, after_the_handler])
def test_a_refund_that_raises_is_tried_again_and_nothing_is_shipped(fulfil, is_inside, reserve):
    """Covers I-1362."""

    def body(code):
        return code.run.step("all", fulfil, code, reserve) if is_inside else fulfil(code, reserve)

    with released(body, for_s=2.5) as app:
        app.deploy(body)
        assert (app.finish(), app.effects) == ("done", ["reserve", *["refund"] * 4])


# Correct programs


async def goes_on_after_an_outer_steps_undo(code):
    try:
        await in_an_outer_step(code, fails_once)
    except ConnectionError:
        await code.step("mail", fails=1)


async def waits_before_it_raises(code):
    try:
        await fails_once(code)
    except ConnectionError:
        await code.run.sleep("pause", 3)
        raise


async def fails_later_in_its_handler(code):
    try:
        await fails_once(code)
    except ConnectionError:
        await code.step("refund")
        await code.step("mail", fails=1)


async def falls_back_beside_a_failure(code):
    async def pay():
        try:
            await code.step("reserve", 1, fails=1)
        except ConnectionError:
            await code.step("refund")

    await code.run.gather(code.step("mail", fails=1), pay())


async def tries_again_by_itself(code):
    try:
        await code.step("call", fails=2)
    except ConnectionError:
        await code.step("refresh")
        await code.step("call", fails=2)


async def cleans_up_a_loser(code):
    async def loser():
        try:
            await asyncio.sleep(9)
        finally:
            await code.step("release")

    async with asyncio.TaskGroup() as tasks:
        task = tasks.create_task(loser())
        await code.step("win", 1)
        task.cancel()
    await code.step("mail", fails=1)


@pytest.mark.parametrize(
    ("body", "effects"),
    [
        (goes_on_after_an_outer_steps_undo, "mail mail refund reserve"),
        (waits_before_it_raises, "reserve reserve"),
        (fails_later_in_its_handler, "mail mail refund reserve"),
        (falls_back_beside_a_failure, "mail mail refund reserve"),
        (tries_again_by_itself, "call call call refresh"),
        (cleans_up_a_loser, "mail mail release win"),
    ],
)
def test_a_job_that_goes_past_no_undo_ends(body, effects):
    with released(body) as app:
        assert (app.finish(), sorted(app.effects)) == ("done", effects.split())


def test_a_step_costs_one_commit_also_after_a_caught_failure():
    def commits_of(count):
        async def body(code):
            await code.steps("first approval")
            for number in range(count):
                with contextlib.suppress(ConnectionError):
                    await code.step(f"try/{number}", fails=1)
                await code.step(f"next/{number}")

        with released(body) as app:
            assert app.finish(s=1) == "done"
            return app.world.system("a").counters()["journal: commits"]

    assert commits_of(11) - commits_of(1) == 20
