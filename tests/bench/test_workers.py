"""The benchmarks of worker processes, of the crash guard and of self-fencing."""

import json
import subprocess
import sys
from collections import Counter

import pytest

from bench.reporting.report import exit_code
from bench.workers.acts import Acts
from bench.workers.fencing_exits import NEEDLESS, UNEXPECTED, judge
from bench.workers.fencing_faults import COMMAND, Campaign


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


def test_the_end_of_post_stop_is_no_act_and_excuses_none():
    acts = Acts()
    acts.read(["start a 1 h0", "start a 2 h1", "stopped a 1 h0", "start a 3 h1"])
    assert (acts.late, acts.stopped) == (0, {"1"})
    acts.read(["thread a 1 h0"])
    assert acts.late == 1


@pytest.mark.parametrize(
    ("fault", "code", "can_stop", "has_stopped", "verdict"),
    [
        ("block", 13, False, False, None),
        ("pause", 137, False, False, None),
        ("outage", None, True, True, None),
        ("partition", 10, True, True, None),
        ("deploy", 0, True, True, None),
        ("outage", 13, True, False, NEEDLESS),
        ("move", 137, False, True, NEEDLESS),
        ("", 13, True, True, NEEDLESS),
        ("", 10, True, True, UNEXPECTED),
        ("outage", 10, True, True, UNEXPECTED),
        ("deploy", 0, True, False, UNEXPECTED),
        ("deploy", None, True, True, UNEXPECTED),
        ("move", None, False, True, UNEXPECTED),
        ("block", 10, False, True, UNEXPECTED),
    ],
)
def test_self_fencing_must_end_exactly_the_leaders_that_cannot_stop(
    fault, code, can_stop, has_stopped, verdict
):
    assert judge(fault, code, can_stop=can_stop, has_stopped=has_stopped) == verdict


@pytest.mark.parametrize(
    ("counts", "code"),
    [
        ([Counter(["exited with 13"])], 0),
        ([Counter(["task"])], 1),
        ([Counter(["thread"])], 1),
        ([Counter([NEEDLESS])], 1),
        ([Counter([UNEXPECTED])], 1),
        ([], 1),  # no successor has acted
    ],
)
def test_one_bad_fault_fails_a_campaign_of_self_fencing(counts, code):
    campaign = Campaign("lan", 0, ["block"] * 3, counts=[Counter(), Counter(), *counts])
    assert exit_code(list(COMMAND.rows([campaign], "lan", "block"))) == code


@pytest.mark.slow
@pytest.mark.linux("workers need Linux")
def test_the_cost_is_measured(tmp_path):
    output = tmp_path / "cost.json"
    command = [sys.executable, "-m", "bench", "worker-cost", "--quick", "--json", output]
    subprocess.run(command, check=True, timeout=300)
    medians = {row["metric"]: row["median"] for row in json.loads(output.read_text())["rows"]}
    assert medians["CPU per call"] > 0
    assert medians["bare worker"] > 0
