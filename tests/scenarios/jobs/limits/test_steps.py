"""A limited step behaves like any other in retries, races, replays and deploys."""

import asyncio
import contextlib
from collections import Counter

import pytest

from node import Limit, Run, job
from tests.scenarios.jobs.limits.scene import Scene, Task, named
from tests.support.branches import caught

interrupted_too = pytest.mark.parametrize(
    "world", [{}, {"interrupt": True}], ids=["plain", "interrupt"]
)


class PatientTask(Task):
    @job(backoff_s=[25])
    async def work(self, run: Run):
        return await self.scene.body(self.scene, run, self)


def test_retry_keeps_its_permit_through_a_short_backoff():
    with Scene(running=1) as scene:
        scene.failures.update(x=9, y=9)
        scene.send("begin", "x", "y")
        scene.finish(2, within_s=13)
        assert "".join(scene.names) in ("xxxyyy", "yyyxxx")


def test_step_gives_up_its_permit_in_a_long_backoff():
    with Scene(running=1, cls=PatientTask) as scene:
        scene.failures.update(x=9, y=9)
        scene.send("begin", "x", "y")
        scene.world.run_for(s=0.5)
        scene.send("begin", "healthy")
        scene.until(lambda: "healthy" in scene.ends, 4)
        scene.finish(3)
        assert (Counter(scene.names), scene.peak()) == ({"x": 3, "y": 3, "healthy": 1}, 1)


async def install_and_test(scene, run, task):
    async def on_staging():
        await run.step("install", scene.service, f"{task.name} install")
        await run.step("test", scene.service, f"{task.name} test")

    await run.limited(scene.limit).step("staging", on_staging)


@pytest.mark.parametrize("is_deployed", [False, True])
def test_step_with_a_stored_inner_step_keeps_its_permit_in_a_long_backoff(is_deployed):
    with Scene(install_and_test, running=1, cls=PatientTask) as scene:
        scene.failures["x test"] = 1
        scene.send("begin", "x")
        scene.world.run_for(s=0.5)
        scene.send("begin", "y")
        scene.world.run_for(s=4)
        if is_deployed:
            scene.world.deploy(scene.setup)
        scene.finish(2)
        assert scene.names == ["x install", "x test", "x test", "y install", "y test"]


@pytest.mark.parametrize(("failing", "is_cancelled"), [("x install", False), ("x test", True)])
def test_step_with_nothing_to_continue_frees_its_permit(failing, is_cancelled):
    with Scene(install_and_test, running=1, cls=PatientTask) as scene:
        scene.failures[failing] = 1
        scene.send("begin", "x")
        scene.world.run_for(s=3)
        scene.send("begin", "y")
        if is_cancelled:
            scene.send("cancel", "x")
        scene.until(lambda: "y" in scene.ends, 13)


class FragileTask(PatientTask):
    def pre_start(self) -> None:
        if self.name in self.scene.names:
            raise ConnectionError("it cannot start again")


@pytest.mark.slow
def test_holder_that_cannot_reply_keeps_its_permit():
    with Scene(running=1, work_s=40, cls=FragileTask) as scene:
        scene.send("begin", "x", "y")
        scene.world.run_for(s=1)
        scene.world.deploy(scene.setup)
        scene.world.run_for(s=35)
        assert (len(scene.calls), scene.load()) == (1, (1, 1))


def test_waiting_again_keeps_the_count_of_attempts():
    with Scene(per_second=0.1) as scene:
        scene.failures.update(x=9, y=9)
        scene.send("begin", "x", "y")
        scene.until(lambda: not scene.in_memory, 9)
        scene.send("add", "x", "y")
        scene.finish(2)
        assert Counter(scene.names) == {"x": 3, "y": 3}
        scene.failures.clear()
        scene.send("resume", "x", "y")
        scene.until(lambda: scene.ends == {"x": "x", "y": "y"})
        assert scene.most_starts(9.9) == 1


def test_timeout_of_the_job_counts_from_the_permit():
    with Scene(running=1, work_s=100) as scene:
        scene.change("pause")
        scene.send("begin", "x")
        scene.world.run_for(s=2)
        scene.change("resume")
        scene.finish(1, within_s=70)
        assert [round(call.end - call.start) for call in scene.calls] == [20] * 3


@pytest.mark.slow
@interrupted_too
def test_gathered_steps_go_on_after_caught_failures_and_a_deploy(world):
    async def body(scene, run, task):
        steps = (scene.step(run, name) for name in named("x", 40))
        return sum(type(each) is str for each in await run.gather(*map(caught, steps)))

    with Scene(body, running=3, work_s=0.3, world=world | {"nodes": "a b"}) as scene:
        scene.failures.update(dict.fromkeys(named("x", 40)[::4], 99))
        scene.send("begin", "x")
        scene.world.run_for(s=1)
        scene.world.deploy(scene.setup, rolling=True)
        scene.finish(1, within_s=30)
        assert (scene.ends, scene.peak()) == ({"x": 30}, 3)


def test_step_beside_a_failed_one_is_cancelled_before_its_permit_is_used_again():
    async def body(scene, run, task):
        slow = run.limited(scene.limit).step("slow", scene.service, "slow", 100)
        async with run.parallel():
            await asyncio.gather(slow, run.step("failing", scene.service, "failing"))

    with Scene(body, running=1) as scene:
        scene.failures.update(failing=9)
        scene.send("begin", "x")
        scene.finish(1)
        assert (scene.names.count("slow"), scene.peak("slow")) == (3, 1)


@interrupted_too
@pytest.mark.parametrize("is_paused", [False, True])
def test_race_with_a_sleep_keeps_its_winner_in_a_replay(world, is_paused):
    async def body(scene, run, task):
        async with asyncio.TaskGroup() as group:
            racers = [*map(group.create_task, [scene.step(run, "x"), run.sleep("deadline", 10)])]
            [winner], [loser] = await asyncio.wait(racers, return_when=asyncio.FIRST_COMPLETED)
            loser.cancel()
        await run.wait("signal", lambda: task.state)
        return winner.result()

    with Scene(body, running=1, world=world) as scene:
        scene.change("pause" if is_paused else "resume")
        scene.send("begin", "x")
        scene.world.run_for(s=20)
        before = scene.names
        scene.change("resume" if is_paused else "pause")
        scene.drain(2)
        scene.send("add", "x")
        scene.finish(1, within_s=5)
        assert (scene.ends, scene.names) == ({"x": None if is_paused else "x"}, before)


@interrupted_too
def test_timeout_around_a_waiting_step_gives_up_its_place(world):
    async def body(scene, run, task):
        async def briefly():
            with contextlib.suppress(TimeoutError):
                return await asyncio.wait_for(scene.step(run, "x"), 25)

        result = await run.step("briefly", briefly)
        await run.sleep("later", 10)
        return result

    with Scene(body, running=1, world=world) as scene:
        scene.change("pause")
        scene.send("begin", "x")
        scene.world.run_for(s=24)
        assert scene.load() == (0, 1)
        scene.world.run_for(s=2)
        scene.change("resume")
        scene.drain(2)
        scene.finish(1)
        assert (scene.ends, scene.calls) == ({"x": None}, [])


@interrupted_too
def test_replay_gets_limited_steps_in_their_first_order(world):
    async def body(scene, run, task):
        async def one(name):
            seen.append(await scene.step(run, name, priority=int(name[1])))

        seen = []
        await run.gather(*map(one, named("x", 4)))
        await run.sleep("later", 10)
        return seen

    with Scene(body, running=1, world=world) as scene:
        scene.change("pause")
        scene.send("begin", "x")
        scene.until(lambda: not scene.in_memory)
        scene.change("resume")
        scene.finish(1, within_s=22)
        assert scene.ends == {"x": ["x3", "x2", "x1", "x0"]}


@interrupted_too
def test_own_retry_loop_obeys_the_rate(world):
    async def body(scene, run, task):
        for tries in range(5):
            with contextlib.suppress(ConnectionError):
                return tries, await scene.step(run, "x")
        return None

    with Scene(body, per_second=0.1, world=world) as scene:
        scene.failures.update(x=3)
        scene.send("begin", "x")
        scene.finish(1)
        assert (tuple(scene.ends["x"]), scene.most_starts(9.9)) == ((3, "x"), 1)


@interrupted_too
def test_permit_is_kept_through_a_wait_within_the_step(world):
    async def body(scene, run, task):
        async def locked():
            await run.step("first", scene.service, task.name)
            await run.sleep("a while", 35)
            await run.step("last", scene.service, task.name)

        await run.limited(scene.limit).step("lock", locked)

    with Scene(body, running=1, world=world) as scene:
        scene.send("begin", "x", "y")
        scene.world.run_for(s=15)
        scene.world.deploy(scene.setup)
        scene.send("add", "x", "y")
        scene.finish(2, within_s=90)
        assert scene.names == sorted(scene.names, reverse=scene.names[0] == "y")


@interrupted_too
def test_nested_steps_obey_both_limits(world):
    async def body(scene, run, task):
        rate = run.limited(Limit("rate", per_second=0.5))
        return await run.limited(scene.limit).step("outer", rate.step, "inner", work, task.name)

    def work(name):
        return scene.service(name)

    with Scene(body, running=1, work_s=6, world=world) as scene:
        scene.send("begin", *named("x", 4))
        scene.finish(4)
        assert (sorted(scene.ends.values()), scene.peak()) == (named("x", 4), 1)


@interrupted_too
def test_limited_command_takes_effect_once_although_its_arguments_change(world):
    amounts = iter(range(100, 200))

    async def body(scene, run, task):
        limited = run.limited(scene.limit)
        await limited.step("other", task.context.entities(Task)["y"].add, next(amounts))
        await limited.step("own", run.commit, task.add.message(next(amounts)))

    with Scene(body, running=1, world=world) as scene:
        scene.send("begin", "x")
        scene.finish(1)
        assert [total // 100 for total in scene.send("add", "x", "y")] == [1, 1]


async def two_steps(scene, run, task):
    await scene.step(run, f"{task.name} first")
    await run.wait("signal", lambda: task.state)
    await scene.step(run, f"second {task.name}")


def test_deploy_adds_a_limit_to_a_waiting_job():
    with Scene(two_steps) as scene:
        scene.send("begin", "x", "y")
        scene.until(lambda: not scene.in_memory)
        assert len(scene.world.system().cluster.sharding.state()) == 1
        scene.declare(running=1)
        scene.world.deploy(scene.setup)
        scene.send("add", "x", "y")
        scene.finish(2)
        assert (len(scene.calls), scene.peak("second")) == (4, 1)


@pytest.mark.slow
@pytest.mark.parametrize("is_renamed", [False, True])
def test_deploy_removes_the_limit_of_a_waiting_job(is_renamed):
    with Scene(two_steps, running=1) as scene:
        scene.send("begin", "x", "y")
        scene.until(lambda: not scene.in_memory)
        scene.change("pause")
        scene.send("add", "x", "y")
        scene.until(lambda: not scene.in_memory)
        scene.declare()
        scene.limit = Limit("renamed", running=1) if is_renamed else None
        scene.world.deploy(scene.setup)
        scene.world.skip(s=600)
        assert (len(scene.calls), scene.ends) == (4, {"x": None, "y": None})


@pytest.mark.slow
def test_backlog_that_a_deploy_has_taken_out_of_a_limit_soon_frees_it():
    with Scene(running=2, work_s=0.1) as scene:
        scene.change("pause")
        scene.send("begin", *named("x", 12))
        scene.until(lambda: not scene.in_memory)
        scene.limit = None  # it stays declared, as if other steps used it
        scene.world.deploy(scene.setup)
        scene.change("resume")
        scene.finish(12, within_s=10)


def test_parked_job_frees_its_permit():
    def body(scene, run, task):
        too_large = 2**21
        return run.limited(scene.limit).step("s", bytes, too_large if task.name == "x" else 0)

    with Scene(body, running=1) as scene:
        scene.send("begin", "x")
        scene.world.run_for(s=1)
        scene.send("begin", "y")
        scene.finish(1, within_s=30)
        assert scene.ends == {"y": b""}
