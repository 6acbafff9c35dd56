"""Jobs that are gone use no turns of a rate, and keys that are not used are erased."""

import gc

import pytest

from node import Run, job
from node.services.limits.bounds import TYPE_NAME, Bounds
from node.services.limits.ledger import ERASE_AFTER_S
from tests.scenarios.jobs.limits.scene import Scene, Task, erase, named
from tests.support.work_commands import Operator

pytestmark = [pytest.mark.slow, pytest.mark.core]


@pytest.fixture
def tenure(tmp_path, monkeypatch, capsys):
    def run(scene, *words):
        return Operator(scene.world, "a", tmp_path, monkeypatch, capsys).run(*words)

    return run


@pytest.mark.parametrize("end", ["delete", "erase", "discard", "rename"])
def test_removed_steps_use_no_turns(end, tenure):
    with Scene(per_second=0.2, work_s=0.1) as scene:
        scene.change("pause")
        scene.send("begin", *named("x", 12))
        scene.until(lambda: not scene.in_memory)
        for name in named("x", 12):
            if end == "delete":
                scene.send("delete", name)
            elif end == "erase":
                erase(scene, name)
        if end == "discard":
            tenure(scene, "work", "discard", "limited-task", "--status=waiting", "--all")
        if end == "rename":
            scene.body = lambda scene, run, task: scene.step(run, f"{task.name} renamed")
            scene.world.deploy(scene.setup)
        scene.send("begin", "x new", "x newer")
        scene.change("resume")
        scene.until(lambda: bool(scene.calls), 3)
        scene.until(lambda: len(scene.calls) == 2, 6)
        assert scene.most_starts(4.9) == 1


def keyed(scene, run, task):
    return scene.step(run, task.name, key=f"{task.name[0]}@example.com")


def test_idle_key_is_erased_unless_it_has_an_override(tenure):
    with Scene(keyed, running=1) as scene:
        scene.ask_ledger("change", "set", Bounds(running=2), name="pool/y@example.com")
        scene.send("begin", "x", "y")
        scene.finish(2)
        scene.world.deploy(scene.setup)
        assert "x@" in tenure(scene, "entities", TYPE_NAME)
        scene.world.skip(s=ERASE_AFTER_S + 5)
        listed = tenure(scene, "entities", TYPE_NAME)
        assert ("x@" in listed, "y@" in listed) == (False, True)
        scene.ask_ledger("change", "reset", Bounds(), name="pool/y@example.com")
        scene.send("begin", "x1", "x2")
        scene.finish(4, within_s=3)
        scene.world.skip(s=ERASE_AFTER_S + 5)
        assert "@" not in tenure(scene, "entities", TYPE_NAME)
        assert scene.peak("x") == 1


@pytest.mark.parametrize("first_rate", [1 / 300, 1])
def test_key_is_kept_while_its_last_start_counts_for_the_rate(tenure, first_rate):
    with Scene(keyed, per_second=first_rate) as scene:
        scene.send("begin", "x1", "y")
        scene.finish(2)
        scene.declare(per_second=1 / 300)
        scene.world.deploy(scene.setup)
        scene.world.skip(s=200)
        scene.send("begin", "x2")
        scene.world.skip(s=500)
        assert 299 < scene.calls[2].start - scene.calls[0].start < 310
        assert "@" not in tenure(scene, "entities", TYPE_NAME)


def test_steps_that_arrive_during_the_erasure_obey_the_limit():
    with Scene(keyed, running=1, work_s=0.1) as scene:
        scene.world.journal_faults("a").delay_s = 0.05
        keys = "abcdefghijkl"
        scene.send("begin", *keys)
        scene.until(lambda: len(scene.ends) == len(keys))
        scene.world.run_for(s=ERASE_AFTER_S - 1)
        for key in keys:
            scene.send("begin", *named(key, 2))
        scene.finish(3 * len(keys), within_s=5)
        assert set(map(scene.peak, keys)) == {1}


def test_erased_keys_leave_no_lines_and_obey_a_pause_when_they_return(tenure):
    with Scene(keyed, running=1) as scene:
        lines = scene.world.system("a").runtime.persistence().limit_lines
        scene.failures["b"] = 3
        scene.send("begin", *"abcdef")
        scene.until(lambda: len(scene.calls) == 6)
        scene.send("cancel", "c")
        scene.finish(6)
        scene.world.skip(s=ERASE_AFTER_S + 15)
        gc.collect()
        assert (list(lines), "@" in tenure(scene, "entities", TYPE_NAME)) == ([], False)
        scene.calls.clear()
        scene.change("pause")
        scene.send("begin", *named("a", 3))
        scene.world.run_for(s=5)
        assert not scene.calls
        scene.change("resume")
        scene.finish(9, within_s=20)
        assert (len(scene.calls), scene.peak()) == (3, 1)


@pytest.mark.parametrize("options", [{"attempts": 1}, {"backoff_s": 60}], ids=str)
@pytest.mark.parametrize(("bounds", "turns"), [({"per_second": 0.2}, 6), ({"running": 1}, 2)])
def test_a_faulty_release_does_not_rush_through_a_backlog(options, bounds, turns):
    class Fragile(Task):
        @job(**options)
        async def work(self, run: Run):
            if is_faulty:
                reached.add(self.name)
                raise AttributeError
            await self.scene.step(run, self.name)

    is_faulty, reached = False, set()
    with Scene(cls=Fragile, **bounds) as scene:
        scene.change("pause")
        scene.send("begin", *named("x", 12))
        scene.until(lambda: not scene.in_memory)
        is_faulty = True
        scene.change("resume")
        scene.world.run_for(s=28)
        assert len(reached) == turns
        is_faulty = False
        scene.finish(12, within_s=90)
        assert len(scene.calls) == 12 - turns * ("attempts" in options)


def test_the_steps_beside_a_failed_one_hold_no_permit_in_its_backoff():
    class Batch(Task):
        @job(backoff_s=60)
        async def work(self, run: Run):
            await run.gather(*(self.scene.step(run, name) for name in named(self.name, 3)))

    with Scene(running=1, cls=Batch) as scene:
        scene.failures["x0"] = 1
        scene.send("begin", "x")
        scene.until(lambda: bool(scene.world.failures))
        scene.send("begin", "y")
        scene.until(lambda: "y" in scene.ends, within_s=6)
