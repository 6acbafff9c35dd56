"""A limit holds, is fair and leaks no permit, through faults and changes of its bounds."""

import random

import pytest

from node import Settings
from node.services.limits.bounds import Bounds
from tests.scenarios.jobs.limits.scene import Scene, Task, erase, named

THREE = {"nodes": "a b c"}
PROTECTED = THREE | {"settings": Settings(protection="downing"), "supervised": True}


class TaskWithStandIns(Task):
    stand_in = True


class Other(Task, name="other-limited-task", shard_count=2):
    pass


def begin_and_remove_type(scene, name):
    others = scene.world["a"].call(scene.world.system().host, Other, scene)
    scene.world.run(others[name].begin())
    scene.world.run_for(s=1)
    scene.world.deploy(scene.setup)


def inject(scene, fault, rng):
    world, victim = scene.world, rng.choice("abc")
    if fault == "deploy":
        world.deploy(scene.setup, rolling=rng.random() < 0.7)
    elif fault == "partition":
        world.partition(f"{victim} | {' '.join(sorted(set('abc') - {victim}))}")
        world.run_for(s=25)
        world.heal_all()
    elif fault == "journal":
        world.journal_faults(victim).lost_replies = 5
        world.run_for(s=3)
        world.journal_faults(victim).unavailable = True
        world.run_for(s=12)
        world.journal_faults(victim).unavailable = False
    else:
        world.crash(victim, silent=fault == "machine")
        world.run_for(s=rng.choice([1, 15]))
    for node in "abc":
        if not world[node].running:
            world.restart(node)
    world.until_all_up()


def run_with_faults(seed, interrupt):
    rng, options = random.Random(seed), PROTECTED | {"seed": seed, "interrupt": interrupt}
    with Scene(running=4, running_per_tenant=3, work_s=4, world=options) as scene:
        names = [f"{rng.choice('xxyz')}{n}{'' if n % 17 else 'refused'}" for n in range(60)]
        scene.failures.update({name: rng.choice([1, 3, 3]) for name in rng.sample(names, 14)})
        scene.send("begin", *names)
        kept = set(names)
        for fault in rng.sample(["crash", "machine", "deploy", "partition", "journal"], 5):
            for _ in range(6):
                scene.world.run_for(s=rng.uniform(0, 1.5))
                name = rng.choice(scene.names[-4:] + rng.sample(names, 3))
                action = rng.choice(["cancel", "begin", "queue", "resume", "delete", "erase"])
                erase(scene, name) if action == "erase" else scene.send(action, name)
                kept -= {name} if action in ("delete", "erase") else set()
            inject(scene, fault, rng)
        scene.until(lambda: kept <= set(scene.ends), 400)
        scene.drain(200)
        assert scene.peak() == 4, seed
        assert max(map(scene.peak, "xyz")) <= 3, seed


@pytest.mark.slow
@pytest.mark.parametrize("interrupt", [False, True])
def test_limit_holds_through_faults_and_every_end_of_a_job(interrupt, how_many):
    for seed in range(how_many(short=1, long=20)):
        run_with_faults(seed, interrupt)


def test_tenants_and_keys_have_their_own_bounds():
    def body(scene, run, task):
        return scene.step(run, task.name, key="a → b/c" if task.name[0] == "k" else "")

    with Scene(body, running=3, running_per_tenant=2) as scene:
        scene.send("begin", *named("x", 6), *named("y", 2), *named("k", 3))
        scene.finish(11, within_s=5)
        assert (scene.peak(), scene.peak("x"), scene.peak("k")) == (5, 2, 2)


@pytest.mark.parametrize("bounds", [{"running": 1}, {"per_second": 1}])
def test_step_waits_one_turn_behind_another_tenants_backlog(bounds):
    with Scene(**bounds) as scene:
        scene.send("begin", *named("x", 20))
        scene.world.run_for(s=2.5)
        scene.send("begin", "y")
        scene.until(lambda: "y" in scene.names, 1)


@pytest.mark.long
def test_step_waits_one_turn_behind_ten_thousand_jobs():
    with Scene(running=20) as scene:
        scene.change("pause")
        for batch in range(20):
            scene.send("begin", *named(f"x{batch}-", 500))
        scene.world.deploy(scene.setup)
        scene.change("resume")
        scene.world.run_for(s=5.5)
        assert scene.load()[1] > 9_800
        scene.send("begin", "y")
        scene.until(lambda: "y" in scene.names, 1)
        assert scene.peak() == 20


@pytest.mark.slow
def test_paused_steps_leave_memory_and_then_go_by_priority():
    def body(scene, run, task):
        return scene.step(run, task.name, priority=int(task.name[1:]) % 3)

    with Scene(body, running=1, work_s=0.1, world=THREE) as scene:
        scene.change("pause")
        scene.send("begin", *named("x", 12))
        scene.world.run_for(s=70)  # longer than all attempts may take
        assert (scene.in_memory, scene.calls, scene.load()) == (set(), [], (0, 12))
        scene.world.deploy(scene.setup)
        scene.change("resume")
        scene.finish(12)
        assert [int(name[1:]) % 3 for name in dict.fromkeys(scene.names)] == [2] * 4 + [1] * 4 + [
            0
        ] * 4


@pytest.mark.slow
@pytest.mark.parametrize("interrupt", [False, True])
def test_retries_crashes_and_stalls_obey_the_rate(interrupt):
    with Scene(per_second=2, work_s=0.1, world=THREE | {"interrupt": interrupt}) as scene:
        scene.failures.update(dict.fromkeys(named("x", 40)[::3], 1))
        scene.send("begin", *named("x", 40))
        for fault in ("crash", "journal", "deploy"):
            scene.world.run_for(s=4)
            inject(scene, fault, random.Random(1))
        scene.finish(40, within_s=100)
        assert scene.most_starts(0.9) == 2


@pytest.mark.parametrize(
    ("stalls", "count"), [(1, 30), pytest.param(6, 70, marks=pytest.mark.slow)]
)
def test_starts_that_a_stall_has_delayed_do_not_come_at_once(stalls, count):
    with Scene(per_second=20, work_s=0.1) as scene:
        scene.send("begin", *named("x", count))
        for _ in range(stalls):
            scene.world.run_for(s=0.5)
            scene.world.pause("a", s=1)
            scene.world.run_for(s=1)
        scene.finish(count, within_s=2)
        assert scene.most_starts(0.04) == 1


@pytest.mark.slow
def test_slow_journal_leaves_most_of_the_rate():
    with Scene(per_second=5, work_s=0.1) as scene:
        scene.world.journal_faults("a").delay_s = 0.15
        scene.send("begin", *named("x", 40))
        scene.finish(40)
        assert 20 <= scene.most_starts(5) <= 26


@pytest.mark.parametrize("end", ["cancel", "delete", "begin", "erase"])
def test_ended_job_frees_its_permit(end):
    with Scene(running=1, work_s=19) as scene:
        for name in "xy":
            scene.send("begin", name)
            scene.world.run_for(s=1)
        erase(scene, "x") if end == "erase" else scene.send(end, "x")
        scene.until(lambda: "y" in scene.names, 1 if end in ("cancel", "begin") else 10)
        scene.world.run_for(s=1)
        assert scene.peak() == 1


def test_late_reply_about_an_earlier_attempt_frees_no_permit():
    with Scene(running=1, work_s=3) as scene:
        scene.failures.update("x")
        scene.send("begin", "x")
        scene.until(lambda: bool(scene.calls))
        [ledger] = scene.world.system().runtime.persistence().limits
        [ticket] = scene.world["a"].call(lambda: ledger._queue().tickets("granted"))
        scene.send("begin", "y")
        scene.until(lambda: scene.names == ["x", "x"])
        scene.ask_ledger("leave", ticket.slot, ticket.token)
        scene.finish(2)
        assert scene.peak() == 1


def test_cancelled_waiter_leaves_the_queue():
    with Scene(running=1) as scene:
        scene.change("pause")
        scene.send("begin", "x")
        scene.until(lambda: not scene.in_memory)
        scene.send("cancel", "x")
        scene.drain(2)


def test_clean_up_of_a_cancelled_step_keeps_the_permit():
    async def body(scene, run, task):
        async def work():
            try:
                await scene.service(task.name, 15)
            finally:
                await scene.service("clean-up", 0.8)

        await run.limited(scene.limit).step("work", work)

    with Scene(body, running=1) as scene:
        scene.send("begin", "x", "y")
        scene.world.run_for(s=9.7)  # the ledger's check comes during the clean-up
        scene.send("cancel", scene.names[0])
        scene.finish(2)
        assert (len(scene.calls), scene.peak()) == (4, 1)


@pytest.mark.parametrize("by", ["operator", "deploy"])
@pytest.mark.parametrize("running", [1, 5])
def test_changed_bounds_apply_to_waiting_steps_and_retries(by, running):
    with Scene(running=3, work_s=3) as scene:
        scene.failures.update(named("x", 8))
        scene.send("begin", *named("x", 8))
        scene.world.run_for(s=0.5)
        changed_at = scene.world.now
        if by == "operator":
            scene.change("set", running=running)
        else:
            scene.declare(running=running)
            scene.world.deploy(scene.setup)
        scene.finish(8, within_s=90)
        assert scene.peak(since=changed_at) == running


@pytest.mark.slow
@pytest.mark.parametrize("victim", "abc")
def test_stand_ins_go_on_before_a_lost_machine_is_downed(victim):
    with Scene(running=3, work_s=0.3, cls=TaskWithStandIns, world=PROTECTED) as scene:
        scene.world.run_for(s=3)
        scene.send("begin", *named("x", 20))
        scene.world.run_for(s=0.5)
        scene.world.crash(victim, silent=True)
        scene.finish(20, within_s=5)
        assert scene.peak() == 3


@pytest.mark.slow
def test_waiting_step_of_an_unhosted_type_delays_the_others_only_once():
    with Scene(running=1) as scene:
        scene.change("pause")
        begin_and_remove_type(scene, "y")
        scene.send("begin", *named("x", 5))
        scene.change("resume")
        scene.until(lambda: len(scene.ends) == 5, 50)
        scene.world.run_for(s=1)
        assert scene.load() == (0, 1)
        scene.world["a"].call(scene.world.system().host, Other, scene)
        scene.finish(6, within_s=15)


@pytest.mark.slow
def test_unreachable_step_keeps_a_permit_that_it_has_used():
    with Scene(running=1, work_s=15) as scene:
        begin_and_remove_type(scene, "y")
        scene.send("begin", "x")
        scene.world.run_for(s=60)
        assert scene.names == ["y"]


@pytest.mark.slow
def test_pause_and_override_of_a_name_apply_to_its_keys():
    def body(scene, run, task):
        return scene.step(run, task.name, key=task.name[0])

    with Scene(body, running=1) as scene:
        scene.send("begin", *named("x", 6))
        scene.world.run_for(s=0.5)
        scene.change("pause")
        scene.send("begin", *named("y", 4), "z")  # keys that are new
        scene.ask_ledger("change", "set", Bounds(running=2), name="pool/y")
        scene.ask_ledger("change", "pause", Bounds(), name="pool/z")
        scene.world.run_for(s=2)
        scene.world.deploy(scene.setup)
        scene.world.run_for(s=15)
        assert len(scene.calls) == 1
        assert scene.ask_ledger("status", name="pool/x").is_paused
        scene.change("set", running=3)
        scene.change("resume")
        scene.world.run_for(s=13)
        assert sorted(scene.ends) == named("x", 6) + named("y", 4)
        assert (scene.peak("x"), scene.peak("y")) == (3, 2)


@pytest.mark.slow
@pytest.mark.parametrize("skew_s", [-3600, 3600])
def test_rate_goes_on_when_the_limit_moves_to_a_member_with_another_time(skew_s):
    with Scene(per_second=2, running=2, work_s=0.1, world={"nodes": "a b"}) as scene:
        world = scene.world
        scene.load()
        [host] = [each for each in "ab" if world.system(each).runtime.persistence().limits]
        world.jump_wall_clock(host, s=skew_s)
        scene.send("begin", *named("x", 20))
        world.run_for(s=3)
        world.leave(host)
        scene.finish(20, within_s=25)
        assert scene.most_starts(0.9) <= 3  # a later time lets one step start early


@pytest.mark.slow
def test_steps_wait_without_an_attempt_while_no_member_hosts_the_limit():
    with Scene(running=1) as scene:
        scene.load()
        sharding = scene.world.system().cluster.sharding
        scene.world["a"].call(lambda: sharding.stop(type_name="tenure.limits"))
        scene.world.run_for(s=3)
        scene.send("begin", "x", "y")
        scene.world.run_for(s=100)
        assert not scene.calls
        scene.world.deploy(scene.setup)
        scene.finish(2)
        assert (scene.ends, scene.peak()) == ({"x": "x", "y": "y"}, 1)


@pytest.mark.slow
def test_waiting_steps_ask_again_after_their_limit_was_erased():
    with Scene(running=1) as scene:
        scene.change("pause")
        scene.send("begin", "x", "y")
        scene.world.run_for(s=1)
        erase(scene, "pool", "tenure.limits")
        scene.world.skip(s=610)
        assert (len(scene.ends), scene.peak()) == (2, 1)
