"""The benchmarks of worker processes."""

import json
import subprocess
import sys

import pytest

from bench.workers.acts import Acts


def test_an_act_is_late_once_its_own_subject_has_a_newer_instance():
    acts = Acts()
    acts.read(["start a 1 h0", "start b 2 h0", "worker a 1 h0", "start a 3 h1", "worker b 2 h0"])
    assert acts.late == 0
    acts.read(["worker a 1 h0", "worker a 3 h1"])
    assert acts.late == 1


@pytest.mark.parametrize(
    ("resumed", "late", "begun"),
    [
        ("h0", {"task": 1, "thread": 1, "worker": 1}, 3),
        ("h1", {"task": 2, "thread": 3, "worker": 1}, 0),
    ],
)
def test_a_resumption_excuses_one_act_of_each_thread_of_its_member(resumed, late, begun):
    acts = Acts()
    old = ["task a 1 h0", "task b 2 h0", "thread a 1 h0", "thread b 2 h0", "worker a 1 h0"]
    acts.read(["start a 1 h0", "start b 2 h0", *old, "start a 3 h1", "start b 4 h1"])
    acts.read([f"resume - - {resumed}", *old, "thread a 1 h0"])
    assert (acts.late_by_kind, acts.begun) == (late, begun)


def test_an_act_in_time_uses_up_the_excuse_of_a_resumption():
    acts = Acts()
    acts.read(["start a 1 h0", "task a 1 h0", "resume - - h0", "task a 1 h0"])
    acts.read(["start a 2 h1", "task a 1 h0"])
    assert (acts.late, acts.begun) == (1, 0)


@pytest.mark.slow
@pytest.mark.linux("workers need Linux")
def test_the_cost_is_measured(tmp_path):
    output = tmp_path / "cost.json"
    command = [sys.executable, "-m", "bench", "worker-cost", "--quick", "--json", output]
    subprocess.run(command, check=True, timeout=300)
    medians = {row["metric"]: row["median"] for row in json.loads(output.read_text())["rows"]}
    assert medians["CPU per call"] > 0
    assert medians["bare worker"] > 0
