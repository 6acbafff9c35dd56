"""The commands of a projection whose page is read again."""

import asyncio
import contextlib

import pytest

from node import in_retry
from tests.scenarios.jobs.repeats.projections import projecting
from tests.scenarios.jobs.repeats.rig import Scripted, Wallet
from tests.support.marks import slow_after_first, slow_after_first_row


@pytest.mark.parametrize("fault", slow_after_first(["crash", "leave"]))
def test_an_entry_counts_once_in_a_page_with_other_bounds_and_again_in_a_rebuild(fault):
    async def handler(page, total):
        for _ in page:
            await total.add(1)
        await asyncio.sleep(10)

    with projecting(handler) as (rig, handles):
        rig.world.run_for(s=2)
        assert len(rig.entries(cls=Scripted)) == 3
        rig.call(rig.of(Wallet, "4").add(1))
        rig.restart(fault)
        rig.world.run_for(s=50)
        assert len(rig.entries(cls=Scripted)) == 4
        rig.world.run(handles[-1].rebuild(), node="a")
        rig.world.run_for(s=15)
        assert (len(rig.entries(cls=Scripted)), rig.warned()) == (8, 0)


@pytest.mark.parametrize(("action", "expected"), [(None, [1, 2, 3]), ("repeat", [1, 2, 2, 3])])
def test_the_entry_that_raised_makes_its_call_again_only_in_a_block(action, expected):
    errors = [ConnectionError()]

    async def handler(page, total):
        for entry in page:
            with in_retry(action) if action else contextlib.nullcontext():
                await total.add(int(entry.entity_id))
            if entry.entity_id == "2" and errors:
                raise errors.pop()

    with projecting(handler) as (rig, _):
        rig.world.run_for(s=3)
        assert (rig.entries(cls=Scripted), rig.warned()) == (expected, 0)


def in_tasks(handle):
    async def handler(page, total):
        async with asyncio.TaskGroup() as group:
            for entry in page:
                group.create_task(handle(int(entry.entity_id), total))

    return handler


@pytest.mark.parametrize(
    ("action", "repeated"), slow_after_first_row([("repeat", [1, -1, 2, -2]), (None, [])])
)
def test_an_entry_whose_task_has_failed_or_cleaned_up_does_not_go_on_without_its_lock(
    action, repeated
):
    """The first task raises, the second is cancelled inside its lock, and the third has ended."""
    errors = [ConnectionError()]

    async def handle(number, total):
        with in_retry(action) if action else contextlib.nullcontext():
            await total.add(number)
            try:
                await asyncio.sleep([0.2, 0.4, 0][number - 1])
                if number == 1 and errors:
                    raise errors.pop()
            finally:
                await total.add(-number)

    with projecting(in_tasks(handle)) as (rig, handles):
        rig.world.run_for(s=3)
        assert rig.entries(cls=Scripted) == [1, 2, 3, -3, -1, -2, *repeated]
        status = rig.world.run(handles[-1].status(), node="a")
        assert ("[stop " in status.error) == (action is None)


def test_a_task_that_has_cleaned_up_is_repeated_although_the_page_raises_anothers_error():
    errors = [ConnectionError(), ConnectionError()]

    async def handle(number, total):
        with in_retry("repeat"):
            await total.add(number)
            try:
                await asyncio.sleep(number / 5)
                if errors:
                    raise errors.pop()
            finally:
                await total.add(-number)

    async def handler(page, total):
        tasks = [asyncio.create_task(handle(int(entry.entity_id), total)) for entry in page]
        for error in filter(None, await asyncio.gather(*tasks, return_exceptions=True)):
            raise error

    with projecting(handler) as (rig, _):
        rig.world.run_for(s=4)
        assert rig.entries(cls=Scripted) == [1, 2, 3, -1, -2, -3, 1, -1, 2, -2]


def test_a_cancelled_task_that_has_undone_its_call_elsewhere_is_stopped_before_it_goes_on():
    errors, shipped = [ConnectionError()], []

    async def handle(number, total):
        if number == 1 and errors:
            await asyncio.sleep(0.2)
            raise errors.pop()
        if number == 2:
            await total.add(100)
            try:
                await asyncio.sleep(0.4)
                shipped.append(number)
            except BaseException:
                await rig.world["a"].system.entities(Scripted)["refunds"].add(100)
                raise

    with projecting(in_tasks(handle)) as (rig, handles):
        rig.world.run_for(s=3)
        assert (rig.entries("refunds", Scripted), shipped) == ([100], [])
        assert "[stop " in rig.world.run(handles[-1].status(), node="a").error


def test_a_task_that_is_cancelled_without_a_clean_up_keeps_its_replies():
    errors = [ConnectionError()]

    async def handle(number, total):
        with in_retry("repeat"):
            await total.add(number)
        await asyncio.sleep(number / 5)
        if errors:
            raise errors.pop()

    with projecting(in_tasks(handle)) as (rig, _):
        rig.world.run_for(s=3)
        assert rig.entries(cls=Scripted) == [1, 2, 3, 1]


def test_a_task_that_outlives_its_failed_page_leaves_its_calls_to_the_retry():
    errors = [ConnectionError()]

    async def handle(number, total):
        await asyncio.sleep(number / 5)
        if errors:
            raise errors.pop()
        await total.add(number)

    async def handler(page, total):
        await asyncio.gather(*[asyncio.create_task(handle(int(e.entity_id), total)) for e in page])

    with projecting(handler) as (rig, _):
        rig.world.run_for(s=4)
        assert (rig.entries(cls=Scripted), rig.warned("TaskGroup")) == ([1, 2, 3], 1)


def test_an_entry_that_has_got_over_an_exception_keeps_its_replies():
    errors = [ConnectionError()]

    async def fail():
        raise KeyError

    async def handle(number, total):
        try:
            await (asyncio.create_task(fail()) if number == 2 else fail())
        except KeyError:
            with in_retry("repeat"):
                await total.add(number)
        await asyncio.sleep(number / 5)
        if errors:
            raise errors.pop()

    with projecting(in_tasks(handle)) as (rig, _):
        rig.world.run_for(s=3)
        assert sorted(rig.entries(cls=Scripted)) == [1, 1, 2, 3]


def test_an_entry_cannot_change_its_call_after_a_later_one_has_raised():
    runs = []

    async def handler(page, total):
        runs.append(page)
        for entry in page:
            if entry.entity_id == "2" and len(runs) == 1:
                raise ConnectionError
            await total.add(1, f"run {len(runs)}")

    with projecting(handler) as (rig, _):
        rig.world.run_for(s=3)
        assert rig.entries(cls=Scripted) == [1]
        assert rig.world.failures[-1].type_name == "ChangedCallError"


def test_an_entry_that_leaves_out_a_call_is_stopped():
    runs = []

    async def handler(page, total):
        runs.append(page)
        for _ in page:
            with in_retry("skip"):
                await total.add(1)
                if len(runs) == 1:
                    await total.add(-1)
                    raise ConnectionError

    with projecting(handler) as (rig, _):
        rig.world.run_for(s=3)
        assert rig.entries(cls=Scripted) == [1, -1]
        assert "left out" in rig.world.failures[-1].text


def test_a_call_for_a_whole_page_is_warned_of():
    with projecting(lambda page, total: total.add(sum(1 for _ in page))) as (rig, _):
        rig.world.run_for(s=3)
        assert (rig.entries(cls=Scripted), rig.warned("sums", "key=")) == ([3], 1)


def test_a_page_that_times_out_does_not_undo_what_its_repeat_skips():
    waits_s = [0, 0, 0, 100]

    async def handler(page, total):
        for _ in page:
            await total.add(1)
            try:
                await asyncio.sleep(waits_s.pop())
            except asyncio.CancelledError:
                await total.add(-1)
                raise

    with projecting(handler) as (rig, _):
        rig.world.run_for(s=35)
        assert rig.entries(cls=Scripted) == [1, 1, 1]
