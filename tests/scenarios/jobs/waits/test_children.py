"""A job gets the outcome of the child that it has started."""

import asyncio

import pytest

from node import ActorFailedError, DomainError, JobEnded, on
from tests.scenarios.jobs.waits.offices import Office
from tests.scenarios.jobs.waits.rig import desks


class Tidy(Office):
    @on(JobEnded)
    def ended(self, ended):
        super().ended(ended)
        self.erase()


def claim(pause_s):
    async def script(desk, run):
        name = desk.context.entity_id
        await run.step("order", desk.other().order, name)
        await run.sleep("pause", pause_s)
        try:
            return name, await run.result("paid", desk.other().pay, "child")
        except DomainError as refusal:
            return name, type(refusal).__name__

    return script


def results_of(rig, names, meanwhile=None):
    for name in names:
        rig.call(rig.of(name).begin())
        rig.world.run_for(s=0.1)
    rig.leave_memory()
    if meanwhile:
        rig.call(meanwhile(rig.of("child")))
    return dict(rig.result(count + 1) for count in range(len(names)))


def test_a_child_that_has_erased_itself_leaves_its_result():
    with desks(claim(30), cls=Tidy) as rig:
        assert results_of(rig, "a") == {"a": "a"}


@pytest.mark.parametrize("pause_s", [0, 70])
def test_parents_that_share_a_queue_get_their_own_results(pause_s):
    with desks(claim(pause_s), cls=Office) as rig:
        assert results_of(rig, "abc") == {"a": "a", "b": "b", "c": "c"}


def test_a_child_that_was_cleared_from_its_queue_is_cancelled():
    with desks(claim(0), cls=Office) as rig:
        found = results_of(rig, "ab", lambda child: child.drop_queue())
        assert found == {"a": "a", "b": "JobCancelledError"}


def test_a_child_that_was_cancelled_between_attempts_is_cancelled():
    with desks(claim(0), cls=Office) as rig:
        found = results_of(rig, ["broken", "b"], lambda child: child.cancel("child"))
        assert found == {"broken": "JobCancelledError", "b": "b"}


def test_later_steps_follow_the_key():
    async def script(desk, run):
        first = await claim(0)(desk, run)
        await run.sleep("later", 20)
        return [first[1], await run.result("next", desk.other().pay, "child")]

    with desks(script, cls=Office) as rig:
        rig.begin()
        rig.world.skip(s=30)
        rig.call(rig.of("child").order("next"))
        assert rig.result() == ["x", "next"]


@pytest.mark.parametrize(
    ("count", "undoes", "outcome"), [(1, False, "done"), (12, False, "done"), (1, True, "failed")]
)
def test_resumed_children_free_a_parent_that_has_not_reacted(count, undoes, outcome):
    async def child(desk, run):
        await run.sleep("work", int(desk.context.entity_id) // 4)
        return "paid", 1 // is_up

    async def script(desk, run):
        async def one(name):
            await run.step(f"start {name}", desk.other(name).begin, "child")
            await run.result(name, desk.other(name).child, "child")
            await run.step(f"close {name}", int)

        try:
            await run.gather(*map(one, names))
        except ActorFailedError:
            if undoes:
                await run.step("refund", int)
            raise

    is_up, names = False, [str(number) for number in range(count)]
    with desks(script, child=child, cls=Office) as rig:
        rig.begin("limited")
        assert rig.end().outcome == "failed"
        rig.world.skip(s=20)
        is_up = True
        for name in names:
            rig.call(rig.of(name).resume("child"))
        rig.call(rig.of().resume("limited"))
        assert rig.end(2).outcome == outcome


@pytest.mark.slow
def test_neither_a_result_nor_a_sleep_starts_the_other_children():
    async def child(desk, run):
        await run.sleep("work", 40 * int(desk.context.entity_id))
        return "part", 1

    async def script(desk, run):
        async def one(number):
            other = desk.other(str(number))
            await run.step(f"start {number}", other.begin, "child")
            await run.result(f"part {number}", other.child, "child")
            await run.sleep(f"pause {number}", 20)

        await asyncio.gather(*map(one, range(1, 13)))

    with desks(script, child=child) as rig:
        rig.begin()
        rig.world.skip(s=500)
        rig.result()
        assert rig.count("journal: recoveries") <= 4 * 12 + 1


def test_a_failure_that_was_undone_stays_when_another_child_is_asked_again():
    async def child(desk, run):
        return "paid", 1 // is_up

    async def script(desk, run):
        for name in "ab":
            await run.step(f"start {name}", desk.other(name).begin, "child")
        try:
            first, _ = await run.result("a", desk.other("a").child, "child")
        except ActorFailedError:
            first = await run.step("refund", str, "refunded")
        second, _ = await run.result("b", desk.other("b").child, "child")
        return [first, second]

    is_up = False
    with desks(script, child=child, cls=Office) as rig:
        rig.begin("limited")
        assert rig.end().outcome == "failed"
        is_up = True
        for name in "ab":
            rig.call(rig.of(name).resume("child"))
        rig.call(rig.of().resume("limited"))
        assert rig.result(2) == ["refunded", "paid"]


def test_a_failure_that_is_gone_when_the_parent_asks_again_is_no_refusal():
    async def script(desk, run):
        try:
            await run.result("paid", desk.other().child, "child")
        except DomainError:
            await run.step("refund", int)

    with desks(script, child=lambda desk, _: desk.misspelt, cls=Office) as rig:
        rig.call(rig.of("child").begin("child"))
        rig.begin("limited")
        assert rig.end().outcome == "failed"
        rig.call(rig.of("child").delete())
        rig.call(rig.of().resume("limited"))
        assert rig.end(2).outcome == "failed"
