"""Membership with ten real processes: a simultaneous join, a crash and a pause."""

from __future__ import annotations

import json
import signal
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from bench.gossip.processes_cluster import GONE, Cluster, Side
from bench.harness.processes import spawn
from tests.conftest import loop_name
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.slow, pytest.mark.linux("the benchmarks read /proc")]

COUNT = 10
# A suspicion then lasts at least 6 s, so a stall of a few seconds causes no verdict.
FLAGS = ("--probe-interval-s", "1.5")


@pytest.fixture
def ten(tmp_path: Path) -> Iterator[Cluster]:
    """Ten members waiting at the start barrier."""
    side = Side(name="tenure", loop=loop_name(), arguments=FLAGS)
    with Cluster(side, tmp_path, COUNT) as cluster:
        cluster.start()
        yield cluster


def test_simultaneous_joiners_form_one_cluster(ten: Cluster) -> None:
    """I-82: all ten members are up under one cluster id, without any verdict."""
    ten.go()
    ten.settle(PATIENCE_S)
    for address, seen in ten.seen.items():
        assert {who for who, _ in seen.up} == set(ten.members), address
    clusters = {(fact.observer, fact.detail) for fact in ten.after(0, {"cluster"})}
    assert {observer for observer, _ in clusters} == set(ten.members)
    assert len({cluster_id for _, cluster_id in clusters}) == 1
    assert ten.after(0, GONE) == []


def test_all_survivors_detect_a_kill_without_false_verdicts(ten: Cluster) -> None:
    ten.go()
    ten.settle(PATIENCE_S)
    victim = ten.members[max(ten.members)]
    survivors, mark = ten.others(victim.name), ten.mark()
    victim.signal(signal.SIGKILL)
    gone = ten.wait_all(mark, GONE, victim.name, survivors, PATIENCE_S)
    assert gone.keys() == set(survivors)
    ten.wait_all(mark, {"removed"}, victim.name, survivors, PATIENCE_S)
    ten.settle(PATIENCE_S)
    assert {fact.who for fact in ten.after(0, GONE)} == {victim.name}


def test_a_paused_member_is_suspected_and_recovers(ten: Cluster) -> None:
    ten.go()
    ten.settle(PATIENCE_S)
    victim = ten.members[max(ten.members)]
    mark = ten.mark()
    victim.signal(signal.SIGSTOP)
    try:
        ten.wait(
            f"{victim.name} is suspected",
            lambda: ten.after(mark, {"suspect"}, who=victim.name),
            PATIENCE_S,
        )
    finally:
        victim.signal(signal.SIGCONT)
    ten.settle(PATIENCE_S)
    back = {fact.observer for fact in ten.after(mark, {"recovered"}, who=victim.name)}
    assert back == {fact.observer for fact in ten.after(mark, {"suspect"}, who=victim.name)}
    assert ten.after(0, GONE) == []


def test_quick_crash_experiment_reports_every_metric(tmp_path: Path) -> None:
    result, log = tmp_path / "r1.json", tmp_path / "log"
    command = [sys.executable, "-m", "bench", "gossip", "processes", "--experiment", "R1"]
    more = ["--members", "3", "--quick", "--json", str(result)]
    assert spawn([*command, *more], log).wait(timeout=240) == 0, log.read_text()
    rows = json.loads(result.read_text())["rows"]
    names = {
        "r1_first_s",
        "r1_all_s",
        "r1_all_p99_s",
        "r1_observer_s",
        "r1_false_deaths",
    }
    assert {row["metric"] for row in rows} == names
    for row in rows:
        assert "error" not in row, row
        assert row["note"].startswith("N=3; "), row
