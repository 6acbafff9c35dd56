"""Which attempts of a job count, and what gives a job its attempts back."""

import asyncio
import contextlib
import itertools
from dataclasses import dataclass

import pytest

from node import DurableMap, Entity, Run, command, job, ref_of
from node.errors import ActorFailedError
from tests.scenarios.jobs.repeats.rig import ClosedError, Scripted, Unkeyed, cluster
from tests.support.marks import slow_after_first


async def tell(actor, run):
    ref_of(actor.wallet).tell(Unkeyed(-1))


RELEASES = {
    "step": lambda actor, run: run.step("release", actor.wallet.add, -1),
    "keyed": lambda actor, run: actor.wallet.add.options(key=f"{run.key}/release")(-1),
    "ask": lambda actor, run: ref_of(actor.wallet).ask(Unkeyed(-1)),
    "send": lambda actor, run: ref_of(actor.wallet).send(Unkeyed(-1)),
    "tell": tell,
}


def booking(release):
    async def script(actor, run):
        await run.step("hold", actor.wallet.add, 1)
        try:
            await asyncio.sleep(100)
        finally:
            await RELEASES[release](actor, run)

    return script


@pytest.mark.parametrize("release", slow_after_first(RELEASES))
def test_a_moved_job_keeps_its_hold_and_a_cancelled_one_releases_it(release):
    names = [str(number) for number in range(6)]
    with cluster(script=booking(release), nodes="a b") as rig:
        for name in names:
            rig.call(rig.of(name=name).begin())
        rig.world.run_for(s=1)
        rig.world.leave("b")
        rig.world.run_for(s=5)
        assert [rig.entries(name) for name in names] == [[1]] * 6
        for name in names:
            rig.call(rig.of(name=name).cancel())
        assert rig.stored_steps() == 0
        assert [rig.entries(name) for name in names] == [[1, -1]] * 6


@pytest.mark.parametrize("release", slow_after_first(RELEASES))
def test_only_the_last_attempt_that_times_out_cleans_up(release):
    with cluster(script=booking(release)) as rig:
        rig.begin("limited")
        rig.world.run_for(s=8)
        assert rig.entries() == [1]
        rig.world.run_for(s=8)
        assert rig.entries() == [1, -1]


@pytest.mark.parametrize(
    ("end", "jobs", "is_sent"),
    [("raises", 1, False), ("returns", 2, False), ("returns", 1, True), ("detaches", 2, True)],
)
def test_a_task_that_outlives_its_job_overtakes_no_later_job(end, jobs, is_sent):
    tasks = []

    async def script(actor, run):
        async def late():
            await asyncio.sleep(3)
            await actor.wallet.add.options(key=run.key)(1)

        if not tasks:
            with actor.context.detached() if end == "detaches" else contextlib.nullcontext():
                tasks.append(asyncio.create_task(late()))
        if end == "raises":
            raise ClosedError

    with cluster(script=script) as rig:
        for _ in range(jobs):
            rig.begin()
        rig.world.run_for(s=5)
        assert (rig.entries(), rig.warned("Wallet.add", "TaskGroup")) == (
            [1] * is_sent,
            not is_sent,
        )


@pytest.mark.parametrize("is_declared", [False, True])
def test_a_clean_up_outside_steps_before_a_retry_is_reported(is_declared):
    async def script(actor, run):
        try:
            raise ConnectionError
        finally:
            if is_declared:
                await run.step("optional report", actor.wallet.add, 0)
            else:
                await actor.wallet.add.options(key=f"{run.key}/release")(0)

    with cluster(script=script) as rig:
        rig.begin("limited")
        rig.end()
        assert rig.warned("Scripted.limited", "Wallet.add", "undo only") == (not is_declared)


@pytest.mark.parametrize("fault", slow_after_first(["raise", "leave", "crash"]))
def test_a_commit_without_a_key_is_repeated_with_a_warning(fault):
    async def script(actor, run):
        await run.commit(actor.add.message(500))
        await run.commit(actor.add.message(500))
        await asyncio.sleep(2)
        if len(actor.state) == 2:
            raise ConnectionError

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        assert not rig.warned()
        if fault != "raise":
            rig.restart(fault)
        rig.end()
        assert (rig.entries(cls=Scripted), rig.warned("Scripted.add", "key=")) == ([500] * 4, 1)


@pytest.mark.slow
def test_any_key_holds_for_as_long_as_its_job_retries(short_receipts):
    async def script(actor, run):
        await actor.wallet.charge("order-7")
        await run.commit(actor.charge.message("order-7"))
        with pytest.raises(ClosedError):
            await actor.wallet.add.options(key="refused")(-2)
        await actor.wallet.add.options(key="plain")(2)
        if rig.world.now < 200:
            raise ConnectionError

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_for(s=310)
        assert (rig.end().outcome, rig.stored_steps()) == ("done", 0)
        assert (rig.entries(), rig.entries(cls=Scripted)) == ([1, 2], [1])


@dataclass
class Shop:
    status: str = "idle"
    visits: int = 0


@pytest.mark.parametrize(("change", "attempts"), [("map", 8), ("count", 8), ("undone", 3)])
def test_progress_is_the_net_change_of_the_jobs_own_commits(change, attempts):
    tries = itertools.count(1)

    class Import(Entity[Shop], name="repeats-import"):
        pages = DurableMap[int, str]()

        @command
        def begin(self) -> None:
            self.fetch.start("key")

        @job(attempts=3)
        async def fetch(self, run: Run) -> None:
            await run.commit(self.mark.message("busy", 1))
            await self.context.entities(Import)["x"].mark.options(key=str(rig.world.now))("busy", 1)
            await run.commit(self.mark.message("idle", 0 if change == "count" else -1))
            if next(tries) < 8:
                raise ConnectionError

        @command
        def mark(self, status: str, visits: int) -> None:
            self.state = Shop(status, self.state.visits + visits)
            self.pages[len(self.pages) if change == "map" else 0] = status

    with cluster(Import) as rig:
        rig.call(rig.of(Import).begin())
        with contextlib.suppress(ActorFailedError):
            rig.call(rig.of(Import).fetch.result("key"))
    assert next(tries) - 1 == attempts
