"""`run.result`: a job awaits another."""

import asyncio
import functools
import itertools

import pytest

from node import ActorFailedError, JobCancelledError, JobEnded, JobNotFoundError, TenureError, on
from node.journal.memory import MemoryJournal
from node.persistence.reader import erase_stream
from tests.scenarios.jobs.repeats.rig import ClosedError
from tests.scenarios.jobs.waits.rig import DAY, Desk, desks
from tests.support.marks import slow_after_first


async def parent(desk, run):
    await run.step("start", desk.other().begin, "child")
    try:
        return await run.result("child", desk.other().child, "child")
    except TenureError as error:
        await run.sleep("pause", 10)  # a replay must get the same error
        return type(error).__name__


async def child(desk, run):
    (order,) = await run.wait("order", lambda: desk.state[-1:])
    if order != "return":
        raise {"refuse": ClosedError, "fail": ConnectionError}[order]
    return "video", 1


def rows(rig):
    async def read():
        journal = rig.world["a"].system.runtime.persistence().client.journal
        ranges = [(b"", b"\xff\xff")]
        pages = [await journal.first_reminders(head, ranges, 9) for head in await journal.streams()]
        return sum(count for ((count, _),) in pages)

    rig.world.run_for(s=1)
    return rig.world.run(read(), node="a")


@pytest.mark.parametrize("nodes", slow_after_first(["a", "a b c"]))
def test_a_parent_resumes_at_once_however_long_it_has_waited(nodes):
    """Covers I-958."""
    with desks(parent, child=child, nodes=nodes) as rig:
        rig.begin()
        rig.leave_memory()
        rig.call(rig.of().note("k", 1))
        rig.world.run_for(s=1)
        assert rig.in_memory == ["x"]
        rig.world.skip(s=2.5 * DAY)
        assert rig.in_memory == []
        rig.call(rig.of("child").add("return"))
        rig.world.run_until(lambda: rig.ends, within_s=0.5)
        assert (rig.result(), rows(rig), rig.warned()) == (("video", 1), 0, 0)


@pytest.mark.parametrize(
    ("end", "error"),
    [
        (lambda desk: desk.add("refuse"), ClosedError),
        (lambda desk: desk.add("fail"), ActorFailedError),
        (lambda desk: desk.cancel("child"), JobCancelledError),
        (lambda desk: desk.delete(), JobCancelledError),
    ],
)
def test_a_parent_gets_and_keeps_the_error_of_its_child(end, error):
    with desks(parent, child=child) as rig:
        rig.begin()
        rig.leave_memory()
        began = rig.world.now
        rig.call(end(rig.of("child")))
        rig.world.run_for(s=1)
        rig.call(rig.of("child").add("return"))
        rig.call(rig.of("child").begin("child"))  # a later job under that key
        assert rig.result() == error.__name__
        assert rig.world.now - began < 12


def test_an_erasure_from_outside_is_found_within_a_day():
    async def erase():
        journal = rig.world["a"].system.runtime.persistence().client.journal
        (head,) = [each for each in await journal.streams() if each.name.entity_id == b"child"]
        await erase_stream(journal, head.name)

    with desks(parent, child=child) as rig:
        rig.begin()
        rig.leave_memory()
        rig.world.run(erase(), node="a")
        rig.world.skip(s=DAY + 20)
        assert rig.ends[0].result == JobNotFoundError.__name__


@pytest.mark.parametrize("delay_ms", slow_after_first([6, 3, 9, 12, 15, 18, 24]))
def test_a_crash_at_the_end_of_the_child_loses_nothing(delay_ms):
    with desks(parent, child=child) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        rig.start(rig.of("child").add("return"))
        rig.world.run_for(s=delay_ms / 1000)
        rig.restart("crash")
        rig.world.run_until(lambda: rig.ends, within_s=10)
        assert (rig.result(), rows(rig)) == (("video", 1), 0)


@pytest.mark.parametrize("count", [1, 2])
def test_the_result_of_a_started_child_is_kept_while_its_parent_exists(count, monkeypatch):
    """With two, the second waits in a queue."""

    async def late(desk, run):
        for number in range(count):
            await run.step(f"start {number}", desk.other().begin, "child")
        await run.sleep("pause", 3 * DAY)
        return await run.result("child", desk.other().child, "child")

    async def quick(desk, run):
        await asyncio.sleep(1)
        return "video", next(numbers)

    numbers = iter([1, 2])
    expire = functools.partialmethod(MemoryJournal.expire_receipts, 100)
    monkeypatch.setattr(MemoryJournal, "expire_receipts", expire)
    with desks(late, child=quick) as rig:
        rig.begin()
        rig.world.run_for(s=200)
        rig.world.skip(s=3 * DAY)
        assert rig.result() == ("video", count)
        rig.world.run_for(s=200)
        with pytest.raises(JobNotFoundError):
            rig.call(rig.of("child").child.result("child"))


def test_a_parent_awaits_many_children_together():
    async def fan_out(desk, run):
        async def one(name):
            await run.step(f"start {name}", desk.other(name).begin, "child")
            return await run.result(name, desk.other(name).child, "child")

        return await asyncio.gather(*map(one, names))

    names = [str(number) for number in range(12)]
    with desks(fan_out, child=child) as rig:
        rig.begin()
        for part in names[:6], names[6:]:
            rig.leave_memory()
            for name in part:
                rig.start(rig.of(name).add("return"))
        assert (rig.result(), rows(rig)) == ([("video", 1)] * 12, 0)


def test_a_key_without_that_job_is_an_error_and_a_cancelled_parent_leaves_nothing():
    async def wrong(desk, run):
        await run.step("start", desk.other().begin, "child")
        with pytest.raises(JobNotFoundError):
            await run.result("unknown", desk.other().child, "unknown")
        await run.result("child", desk.other().child, "child")

    with desks(wrong, child=child) as rig:
        rig.begin()
        rig.leave_memory()
        rig.call(rig.of().cancel())
        rig.call(rig.of("child").add("return"))
        assert (rig.end().outcome, rows(rig), rig.stored_steps()) == ("cancelled", 0, 0)


def test_a_child_that_is_slow_to_answer_does_not_use_up_timeout_s(monkeypatch):
    async def start_slowly(desk):
        await asyncio.sleep(6)

    async def script(desk, run):
        await run.step("start", desk.other().begin, "child")
        await run.sleep("pause", 10)
        return await run.result("child", desk.other().child, "child")

    with desks(script, child=child) as rig:
        rig.begin("limited")
        rig.leave_memory()
        monkeypatch.setattr(Desk, "pre_start", start_slowly)
        rig.world.run_for(s=20)
        rig.call(rig.of("child").add("return"))
        assert rig.result() == ("video", 1)


class Clearing(Desk):
    @on(JobEnded)
    def ended(self, ended):
        self.jobs.clear(ended.key)
        super().ended(ended)


def test_a_queue_that_is_cleared_after_a_job_ends_with_that_job():
    async def script(desk, run):
        await run.step("first", desk.other().begin, "child")
        return await parent(desk, run)

    with desks(script, child=child, cls=Clearing) as rig:
        rig.begin()
        rig.leave_memory()
        rig.call(rig.of("child").add("return"))
        rig.world.run_until(lambda: rig.ends, within_s=0.5)
        assert (rig.result(), rows(rig)) == (("video", 1), 0)


def test_a_parent_gets_the_last_job_of_its_queue_and_none_of_another_key():
    async def script(desk, run):
        if desk.context.entity_id == "child":
            return await run.sleep("pause", 1)
        await run.step("unrelated", desk.other().begin, "limited")
        await run.step("first", desk.other().begin, "child")
        return await parent(desk, run)

    async def counting(desk, run):
        await run.sleep("work", 2)
        return "video", await run.step("count", next, numbers)

    numbers = itertools.count(1)
    with desks(script, child=counting) as rig:
        rig.begin()
        assert (rig.result(2), rig.end(2).key) == (("video", 2), "work")


def test_an_outcome_is_sent_until_its_parent_has_it(monkeypatch):
    def start(desk):
        if desk.context.entity_id == "x":
            raise ConnectionError

    with desks(parent, child=child) as rig:
        rig.begin()
        rig.leave_memory()
        monkeypatch.setattr(Desk, "pre_start", start)
        rig.call(rig.of("child").add("return"))
        rig.world.skip(s=150)
        monkeypatch.undo()
        assert (rig.result(), rows(rig)) == (("video", 1), 0)
