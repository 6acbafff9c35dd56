"""What operators see of a limit, and how they change it."""

import re

import pytest

from node.management.metrics import exposition
from tests.scenarios.jobs.limits.scene import Scene, named
from tests.support.work_commands import Operator


@pytest.fixture
def scene():
    def body(scene, run, task):
        return scene.step(run, task.name, key="acme" if task.name[0] == "k" else "")

    with Scene(body, running=1, work_s=15, world={"nodes": "a b"}) as made:
        yield made


@pytest.fixture
def operator(scene, tmp_path, monkeypatch, capsys):
    return Operator(scene.world, "a", tmp_path, monkeypatch, capsys)


def test_waiting_steps_show_in_the_list_the_metrics_and_inspect(scene, operator):
    def metric(name):
        texts = (scene.world[n].call(exposition, scene.world.system(n)).decode() for n in "ab")
        return [float(re.search(rf'{name}{{limit="pool"}} (.*)', text)[1]) for text in texts]

    assert re.search(r"pool +0 +0 +- +running=1", operator.run("limits"))
    scene.send("begin", *named("x", 3), *named("k", 2))
    scene.world.run_for(s=8)
    text = operator.run("limits", token=False)
    assert re.search(r"pool +1 +2 +[78].* s +running=1\npool/acme +1 +1 ", text)
    assert (sum(metric("limit_running")), sum(metric("limit_waiting"))) == (2, 3)
    assert 7 < max(metric("limit_oldest_seconds")) < 10
    assert 7 < max(metric("limit_stalled_seconds")) < 10
    [waiter] = {"k0", "k1"} - scene.in_memory
    assert f"{waiter} → limit pool/acme" in operator.run("inspect", f"limited-task/{waiter}")
    assert len(operator.items("--status", "waiting")) == 3
    assert operator.inspect("tenure.limits/pool")["home"]


def test_operator_pauses_overrides_and_resets_a_limit(scene, operator):
    operator.run("limits", "pause", "pool")
    scene.send("begin", *named("x", 5))
    operator.run("limits", "set", "pool", "--running", "3")
    text = operator.run("limits", "set", "pool", "--per-second", "10")
    assert "paused, running=3 (overridden), per_second=10 (overridden)" in text
    scene.world.run_for(s=1)
    assert not scene.calls
    operator.run("limits", "resume", "pool")
    scene.world.run_for(s=1)
    assert len(scene.calls) == 3
    assert operator.run("limits", "reset", "pool").endswith("  running=1\n")


def test_invalid_changes_are_refused(operator):
    for words in ("pause", "set pool", "list pool", "pause pool --running 1"):
        operator.run("limits", *words.split(), code=2)
    assert "this one has pool" in operator.run("limits", "pause", "poll", code=66)
    assert "running=0" in operator.run("limits", "set", "pool", "--running", "0", code=2)
    assert "token" in operator.run("limits", "pause", "pool", token=False, code=1)
    for body in ({}, {"running": "1"}, {"burst": 1}, {"name": "pool/\ud800", "running": 1}):
        answer = operator.world.run(operator.post("/limits/set", {"name": "pool"} | body))
        assert answer.status == 400
