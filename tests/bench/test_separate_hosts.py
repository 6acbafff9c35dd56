"""Real failovers between emulated hosts, where each supervisor or member is PID 1."""

from __future__ import annotations

import json
import sys

import pytest

from bench.failover import hosts, resume
from bench.harness.facts import boottime_s
from bench.harness.processes import spawn
from node.persistence.hosting.fitness import GRACE_S

pytestmark = pytest.mark.namespaces


def test_supervisors_report_and_release_replace_every_timeout() -> None:
    """The TTL is longer than the wait, and no strategy decides, so no timeout was needed."""
    times = ("--down-after-s", "600", "--contact-s", "40", "--lease-ttl-s", "600")
    with hosts.open_site(1, 3, "sqlite") as site, site.cluster() as cluster:
        flags = site.flags("lan", "lease")
        flags += ["--processes", "1", "--bind-host", "0.0.0.0", "--discovery", "lease", *times]
        cluster.start(flags)
        old = cluster.latest()["singleton"]
        cluster.kill_supervised(old.node)
        cluster.wait("a successor", lambda: cluster.latest()["singleton"] is not old, 120.0)
        assert cluster.steps.overlap_s() == 0
        assert cluster.events()["downing_decided"] == 0


@pytest.mark.parametrize(("guard", "kernels"), [("sidecar", 3), ("sibling", 1)])
def test_a_crash_guard_replaces_every_timeout_after_a_killed_container(guard, kernels) -> None:
    times = ("--down-after-s", "600", "--contact-s", "40", "--lease-ttl-s", "600")
    with hosts.open_site(1, 3, "sqlite") as site, site.cluster() as cluster:
        cluster.start([*site.flags("lan", "lease"), "--processes", "1", *times], guard=guard)
        assert len({file.read_text() for file in cluster.directory.glob("*.boot")}) == kernels
        cluster.wait_until(boottime_s() + 2.0)  # The guard must see the lock held.
        old = cluster.latest()["singleton"]
        cluster.kill(old.node)
        cluster.wait("a successor", lambda: cluster.latest()["singleton"] is not old, 120.0)
        assert cluster.steps.overlap_s() == 0
        assert cluster.events()["downing_decided"] == 0


def test_quick_run_reports_the_gaps_and_the_wait_for_a_reply(tmp_path) -> None:
    result, log = tmp_path / "hosts.json", tmp_path / "log"
    command = [sys.executable, "-m", "bench", "failover", "--separate-hosts", "lost", "--quick"]
    command += ["--presets", "lan", "--levels", "downing", "--out", str(tmp_path)]
    assert spawn([*command, "--json", str(result)], log).wait(timeout=240) == 0, log.read_text()
    rows = {row["metric"]: row["median"] for row in json.loads(result.read_text())["rows"]}
    assert rows.pop("lan_lost_downing_overlap_s") == 0
    assert sorted(rows) == [f"lan_lost_downing_{x}_s" for x in ("entity", "reply", "singleton")]
    assert rows["lan_lost_downing_reply_s"] > rows["lan_lost_downing_entity_s"] / 2
    assert "| Machine lost |" in (tmp_path / "failover-hosts.md").read_text()


@pytest.mark.postgresql
@pytest.mark.parametrize("strategy", ["store", "witness-majority"])
def test_the_loss_of_a_majority_is_measured_only_with_a_store(tmp_path, strategy) -> None:
    log = tmp_path / "log"
    command = [sys.executable, "-m", "bench", "failover", "--separate-hosts", "majority", "--quick"]
    command += ["--presets", "lan", "--levels", "downing", "--store", "postgresql"]
    assert spawn(command, log).wait(timeout=240) == 2
    command += ["--downing", strategy, "--out", str(tmp_path)]
    assert spawn(command, log).wait(timeout=240) == 0, log.read_text()
    page = (tmp_path / hosts.PAGE.file).read_text()
    assert f"strategy {strategy}" in page
    assert "| `lan_majority_downing_overlap_s` | 0 s |" in page


@pytest.mark.postgresql
def test_callers_wait_is_reported_beside_the_gap_and_keeps_the_other_sections(tmp_path) -> None:
    result, log, page = tmp_path / "callers.json", tmp_path / "log", tmp_path / hosts.PAGE.file
    page.write_text("# Title\n\n## Earlier\n\nfigures\n")
    command = [sys.executable, "-m", "bench", "failover", "--separate-hosts", "--callers", "wait"]
    command += ["--quick", "--levels", "none", "--out", str(tmp_path), "--json", str(result)]
    assert spawn(command, log).wait(timeout=300) == 0, log.read_text()
    rows = {row["metric"]: row["median"] for row in json.loads(result.read_text())["rows"]}
    assert rows["none_failed_asks"] == 0
    for caller in ("member", "client"):
        assert 0 < rows[f"none_{caller}_wait_s"] < rows["none_instance_gap_s"] - 2
    assert "## Earlier\n\nfigures" in page.read_text()
    assert "`none_client_wait_s`" in page.read_text()


@pytest.mark.long
@pytest.mark.postgresql
def test_load_is_measured_in_every_round(tmp_path) -> None:
    result, log = tmp_path / "callers.json", tmp_path / "log"
    command = [sys.executable, "-m", "bench", "failover", "--separate-hosts", "--callers", "load"]
    command += ["--quick", "--levels", "downing", "--rounds", "2", "--json", str(result)]
    assert spawn(command, log).wait(timeout=300) == 0, log.read_text()
    assert {row["n"] for row in json.loads(result.read_text())["rows"]} == {2}


@pytest.mark.postgresql
def test_calls_and_stored_work_are_timed_on_a_member_that_loses_the_database(monkeypatch) -> None:
    faults = tuple(fault for fault in resume.FAULTS if fault.is_of_database)
    monkeypatch.setattr(resume, "FAULTS", faults)
    with hosts.open_site(1, resume.HOSTS) as site, hosts.open_database(site.hosts) as database:
        *times, failed = resume.measure(site, database, rounds=1, jobs=1)
    assert (failed.error, failed.max) == (None, 0)
    assert [row.min > GRACE_S for row in times] == [True] * 5
