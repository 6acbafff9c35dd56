"""The benchmarks of worker processes."""

import json
import subprocess
import sys

import pytest

from bench.workers.acts import Acts


def test_an_act_is_late_once_its_own_subject_has_a_newer_instance():
    acts = Acts()
    acts.read(["start a 1 h0", "start b 2 h0", "act a 1 h0", "start a 3 h1", "act b 2 h0"])
    assert acts.late == 0
    acts.read(["act a 1 h0", "act a 3 h1"])
    assert acts.late == 1


@pytest.mark.slow
@pytest.mark.linux("workers need Linux")
def test_the_cost_is_measured(tmp_path):
    output = tmp_path / "cost.json"
    command = [sys.executable, "-m", "bench", "worker-cost", "--quick", "--json", output]
    subprocess.run(command, check=True, timeout=300)
    medians = {row["metric"]: row["median"] for row in json.loads(output.read_text())["rows"]}
    assert medians["CPU per call"] > 0
    assert medians["bare worker"] > 0
