"""The failover comparison judges all contestants by their acts, and reports what goes wrong."""

from __future__ import annotations

import json
import os
import sys
import tempfile
import threading
from pathlib import Path
from unittest.mock import MagicMock

import pytest

from bench import __main__ as main
from bench.failover.contest import acts, trial
from bench.failover.contest.acts import Act, count_late, gap_s
from bench.failover.contest.caller import Caller
from bench.failover.contest.command import Tally, groups_of, order_of, with_kept_rows
from bench.failover.contest.deployment import Deployment
from bench.failover.contest.lane import Plan
from bench.failover.contest.results import COSTS, SIDECAR_COSTS, Results
from bench.failover.contest.roster import CONTESTANTS, FAULTS
from bench.failover.contest.rounds import Round
from bench.harness.processes import ProcessGroup
from bench.reporting import report
from tests.support.waiting import block_until


def acts_of(text: str) -> list[Act]:
    """Each word is one second's act: the instance's letter, and optionally the act's number."""
    return [
        Act(at_s, word[0], word[0], number=int(word[1:] or 0))
        for at_s, word in enumerate(text.split())
        if word != "-"
    ]


@pytest.mark.parametrize(
    ("text", "late"),
    [
        ("a a - b b", 0),
        ("a b a b a", 2),
        ("a b c b c", 1),
        ("a1 a2 b2 b3", 0),
        ("a1 b2 b3 a4", 0),
        ("a1 b2 b3 a2", 1),
    ],
)
def test_an_act_is_late_once_a_successor_has_reached_it(text: str, late: int) -> None:
    assert count_late(acts_of(text)) == late


def test_the_gap_is_the_longest_silence_even_after_the_successors_start() -> None:
    assert gap_s(acts_of("a - b - - b"), 5) == 3
    assert gap_s(acts_of("a - b"), 9) == 7


def figures_of(fault: str, text: str, monkeypatch, name: str = "advisory") -> dict[str, float]:
    """Run a trial in virtual time. It sees only the acts that it has waited for."""
    script = acts_of(text)
    now_s = 0.0

    def wait_until(at_s: float) -> None:
        nonlocal now_s
        now_s = max(now_s, at_s)

    def wait(what: str, is_done, _timeout_s: float = 0.0) -> None:
        while not is_done():
            assert now_s < script[-1].at_s, what
            wait_until(now_s + 1)

    deployment = MagicMock(acts=script[:1], wait=wait, wait_until=wait_until, pids=lambda _: [])
    deployment.acts_since = lambda at_s: [act for act in script if at_s <= act.at_s <= now_s]
    monkeypatch.setattr(trial, "boottime_s", lambda: now_s)
    monkeypatch.setattr(trial, "WATCH_S", 2)
    monkeypatch.setattr(trial, "BLOCK_S", 3)
    return trial.Trial(CONTESTANTS[name], deployment, None).run(fault)


def test_a_lost_machines_acts_can_be_late_but_shorten_no_gap(monkeypatch) -> None:
    assert figures_of("lost", "a a a b a b", monkeypatch) == {"gap_s": 3, "late_acts": 1}


def test_the_acts_of_blocked_code_can_be_late_but_shorten_no_gap(monkeypatch) -> None:
    assert figures_of("block", "a a a b a b b b", monkeypatch) == {"gap_s": 3, "late_acts": 1}


@pytest.mark.parametrize(
    ("text", "successors", "late"), [("a1 a2 a2 a2 a3 a4", 0, 0), ("a1 a2 b2 a2 b3 b4", 1, 1)]
)
def test_a_tool_that_keeps_blocked_code_gets_no_gap(text, successors, late, monkeypatch) -> None:
    figures = figures_of("block", text, monkeypatch, "restate")
    assert figures == {"successors": successors, "late_acts": late}


def test_only_the_chosen_instance_blocks_and_it_keeps_acting(tmp_path, monkeypatch) -> None:
    monkeypatch.setenv(acts.DIRECTORY, str(tmp_path))
    monkeypatch.setenv(acts.REPLICA, "r1")
    holder, successor = acts.Recorder(), acts.Recorder()
    thread = threading.Thread(target=holder.act, daemon=True)
    with Deployment(tmp_path, MagicMock(), sys.executable) as deployment:
        holder.act()
        [first] = deployment.wait("the first act", lambda: deployment.acts)
        request, _ = acts.block_files(tmp_path, first.instance)
        request.touch()  # The thread acts only once, so the request must precede it.
        thread.start()
        with deployment.blocked(first.instance):
            successor.act()
            deployment.wait("late acts", lambda: count_late(deployment.acts) >= 3)
        deployment.wait("the block ends", lambda: not thread.is_alive())


@pytest.mark.parametrize("fault", ["pause", "store", "block"])
def test_a_late_act_after_the_end_of_a_fault_is_counted(fault: str, monkeypatch) -> None:
    assert figures_of(fault, "a - b b b a b", monkeypatch) == {"gap_s": 2, "late_acts": 1}


def test_equally_slow_contestants_take_turns_to_go_first() -> None:
    names = ["tenure", "tenure-sidecar", "restate"]
    assert order_of(names, 0) == ["restate", "tenure", "tenure-sidecar"]
    assert order_of(names, 1) == ["restate", "tenure-sidecar", "tenure"]


def test_each_contestant_is_in_one_small_group() -> None:
    names = list(CONTESTANTS)
    assert groups_of(names[:5]) == [names[:5]]
    for count in range(6, len(names) + 1):
        groups = groups_of(names[:count])
        assert sorted(name for group in groups for name in group) == sorted(names[:count])
        assert {len(group) for group in groups} <= {3, 4, 5}


def test_a_call_that_counts_twice_is_an_error() -> None:
    caller = Caller(iter([1, 3]).__next__)
    with pytest.raises(RuntimeError, match="call 2 returned the count 3"):
        block_until(lambda: caller.has_reply_after(float("inf")), "the wrong count")


def test_the_tables_show_failed_rounds_and_the_worst_overlap() -> None:
    tally = Tally({"redis": ["idle", "term", "lost"]}, rounds=3)
    tally.record("redis", "lost", {"gap_s": 14.0, "late_acts": 0})
    tally.record("redis", "lost", {"gap_s": 16.0, "late_acts": 7})
    tally.record("redis", "lost", "no successor")
    gaps, late, _idle = Results(tally.rows()).tables()
    assert gaps.endswith("| failed | 15 (14–16), 2 of 3 rounds |")
    assert late.endswith("| failed | **7**, 2 of 3 rounds |")
    assert report.exit_code(tally.rows()) == 1


@pytest.mark.parametrize(
    ("name", "failing"),
    [
        ("tenure", set(FAULTS)),
        ("tenure-sidecar", set(FAULTS)),
        ("tenure-fast", set(FAULTS)),
        ("tenure-entity", set(FAULTS)),
        ("tenure-entity-fast", set(FAULTS)),
        ("tenure-stand-ins", set()),
        ("redis", set()),
    ],
)
def test_a_late_act_fails_the_run_only_where_tenure_promises_none(name, failing) -> None:
    def fails(fault: str) -> bool:
        tally = Tally({name: [fault]}, rounds=3)
        for late in (0, 1, 0):
            tally.record(name, fault, {"gap_s": 0.1, "call_s": 0.1, "late_acts": late})
        return report.exit_code(tally.rows()) == 1

    assert set(filter(fails, FAULTS)) == failing


@pytest.mark.core
@pytest.mark.dev_extra  # the chart needs matplotlib
@pytest.mark.parametrize(
    ("successors", "text"), [(0, "no successor in 30 s"), (1, "a successor in some rounds")]
)
def test_a_gap_without_an_end_is_shown_as_its_reason(successors: int, text: str) -> None:
    tally = Tally({"restate": ["idle", "block"]}, rounds=2)
    for count in (0, successors):
        tally.record("restate", "idle", dict.fromkeys(COSTS, 1.0))
        tally.record("restate", "block", {"successors": count, "late_acts": 0})
    results = Results(tally.rows())
    gaps, late, _idle = results.tables()
    assert gaps.endswith(f"| Restate, three nodes | {text} |")
    assert late.endswith("| Restate, three nodes | 0 |")
    assert f"{text}</text>" in results.chart()
    assert report.exit_code(tally.rows()) == 0


def test_a_crash_guard_is_held_to_its_targets_without_failing_the_run() -> None:
    steps = ["idle", "container", "lost"]
    tally = Tally({"tenure": steps, "tenure-sidecar": steps}, rounds=1)
    idle = dict.fromkeys(COSTS, 100.0) | dict(zip(SIDECAR_COSTS, (0.6, 40, 25, 20), strict=True))
    for name in ("tenure", "tenure-sidecar"):
        tally.record(name, "idle", idle)
        for fault in steps[1:]:
            tally.record(name, fault, {"gap_s": 0.6, "call_s": 0.6, "late_acts": 0})
    rows = tally.rows()
    missed = [row.metric for row in rows if row.met is False]
    assert missed == ["tenure_sidecar_idle_sidecar_cpu", "tenure_sidecar_container_gap_s"]
    assert report.exit_code(rows) == 0
    assert Results(rows).tables()[-1].splitlines()[2:] == [
        "| tenure, crash guard in a sidecar | 0.60 | 40 | 25 | 20 |"
    ]


def test_kept_rows_name_their_version_and_give_way_to_new_ones() -> None:
    def rows_of(names: list[str], gap_s: float) -> list[report.Row]:
        tally = Tally({name: ["term"] for name in names}, rounds=1)
        for name in names:
            tally.record(name, "term", {"gap_s": gap_s, "late_acts": 0})
        return tally.rows()

    earlier = report.report("", {}, rows_of(["advisory", "redis"], 1.0)) | {"version": "0.1"}
    rows = with_kept_rows(rows_of(["advisory"], 2.0), earlier)
    again = with_kept_rows([], report.report("", {}, rows))
    assert [(row.metric, row.median, row.note) for row in rows if row.unit == "s"] == [
        ("advisory_term_gap_s", 2.0, ""),
        ("redis_term_gap_s", 1.0, "from a run of 0.1"),
    ]
    assert again[-1] == rows[-1]


def test_a_user_without_root_is_told_so(monkeypatch, capsys) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    monkeypatch.setattr(sys, "argv", ["bench", "failover-peers"])
    assert main.main() == 1
    assert "need root" in capsys.readouterr().err


@pytest.fixture
def folder():
    """Unlike `tmp_path`, PostgreSQL's user can enter it."""
    with tempfile.TemporaryDirectory() as name:
        Path(name).chmod(0o755)
        yield Path(name)


@pytest.mark.core
@pytest.mark.namespaces
@pytest.mark.postgresql
def test_a_short_run_reports_the_planted_overlap_and_no_other(folder: Path) -> None:
    command = [sys.executable, "-m", "bench", "failover-peers", "--quick", "--faults", "lost"]
    command += ["--only", "tenure,advisory-4,planted", "--results", str(folder)]
    with ProcessGroup(folder) as group:
        run = group.spawn("run", command, TMPDIR=str(folder))
        assert group.wait_end(run, 500) == 1, run.log()
    assert "planted_lost_late_acts: two instances acted at once" in run.log()
    rows = json.loads((folder / "failover-peers.json").read_text())["rows"]
    assert [row for row in rows if "error" in row] == []
    zeros = [row["metric"] for row in rows if row["median"] == 0]
    assert zeros == ["tenure_lost_late_acts", "advisory_4_lost_late_acts"]
    assert "| Longest call, seconds | Machine lost |" in (folder / "failover-peers.md").read_text()
    assert (folder / "failover-peers.svg").read_text().count(" late</text>") == 1


@pytest.mark.namespaces
@pytest.mark.postgresql
def test_a_crash_guard_outlives_the_killed_container_and_gets_its_own_page(folder: Path) -> None:
    command = [sys.executable, "-m", "bench", "failover-peers", "--quick", "--faults", "container"]
    command += ["--only", "tenure-sidecar,tenure-sibling", "--results", str(folder), "--page", "x"]
    with ProcessGroup(folder) as group:
        run = group.spawn("run", command, TMPDIR=str(folder))
        assert group.wait_end(run, 500) == 0, run.log()
    assert {file.name for file in folder.iterdir()} == {"run.log", "x.json", "x.md", "x.svg"}
    rows = json.loads((folder / "x.json").read_text())["rows"]
    medians = {row["metric"]: row["median"] for row in rows}
    least_unguarded_s = 2 * CONTESTANTS["tenure"].renewal_s
    assert medians["tenure_sidecar_container_gap_s"] < least_unguarded_s
    assert medians["tenure_sibling_container_gap_s"] < least_unguarded_s
    cpu, rss, pss, without_files = (medians[f"tenure_sidecar_idle_{key}"] for key in SIDECAR_COSTS)
    assert cpu > 0
    assert rss > pss > without_files > 0


@pytest.mark.namespaces
@pytest.mark.postgresql
def test_blocked_code_acts_late_under_a_lock_but_not_under_the_defaults(folder: Path) -> None:
    command = [sys.executable, "-m", "bench", "failover-peers", "--quick", "--faults", "block,term"]
    command += ["--only", "tenure,tenure-entity,advisory-4", "--json", str(folder / "x.json")]
    with ProcessGroup(folder) as group:
        run = group.spawn("run", command, TMPDIR=str(folder))
        assert group.wait_end(run, 500) == 0, run.log()
    rows = json.loads((folder / "x.json").read_text())["rows"]
    late = [row["metric"] for row in rows if row["metric"].endswith("late_acts") and row["max"]]
    assert late == ["advisory_4_block_late_acts"]


@pytest.mark.namespaces
@pytest.mark.postgresql
def test_the_faults_after_a_failed_one_are_still_measured(folder: Path) -> None:
    outcomes = {}
    plan = Plan("advisory", sys.executable, ["unknown", "term"], phase=0.5, idle_s=0, delay_s=0)
    with Round(folder, lambda _name, step, outcome: outcomes.update({step: outcome})) as one:
        one.run([plan])
    assert "unknown" in outcomes["unknown"]
    assert outcomes["term"]["late_acts"] == 0
