"""Prometheus's own checker on a real member's metrics, and on the shipped alert rules."""

import re
import subprocess

import pytest
import yaml

from bench.harness import programs
from bench.harness.ports import free_port
from bench.harness.processes import ROOT, Members
from tests.api import observed

pytestmark = [pytest.mark.slow, pytest.mark.promtool]
RULES = ROOT / "examples/prometheus"
ALIASES = {"tenure_contact_remaining_s", "tenure_lease_remaining_s", "tenure_lease_acquire_s"}


def promtool(*arguments, text=""):
    command = [programs.find("promtool"), *arguments]
    result = subprocess.run(
        command, cwd=RULES, input=text, capture_output=True, text=True, timeout=120, check=False
    )
    return result.returncode, result.stdout + result.stderr


@pytest.fixture(scope="module")
def scraped(tmp_path_factory):
    directory = tmp_path_factory.mktemp("member")
    flags = ["--protection", "downing+lease", "--lease", f"sqlite://{directory}/leases.db"]
    flags += ["--journal", f"sqlite://{directory}/journal.db"]
    app = f"{observed.__name__}:setup_with_journal"
    with Members(directory) as members:
        member = members.start("a", port=free_port(), app=app, http=True, arguments=flags)
        members.wait("the coordinator starts", lambda: member.seen("term"), 60)
        return observed.request(member, "GET /metrics")[1]


def test_only_the_deprecated_aliases_are_reported(scraped):
    _, report = promtool("check", "metrics", text=scraped)
    assert sorted(line.split()[0] for line in report.splitlines()) == sorted(ALIASES), report


def test_every_alert_passes_its_test():
    code, report = promtool("test", "rules", "alerts.test.yml")
    assert code == 0, report
    (group,) = yaml.safe_load((RULES / "alerts.yml").read_text())["groups"]
    tested = re.findall(r"- alertname: (\w+)", (RULES / "alerts.test.yml").read_text())
    assert tested == [rule["alert"] for rule in group["rules"]]


def test_alerts_use_only_metrics_that_a_healthy_member_exports(scraped):
    used = set(re.findall(r"tenure_\w+", (RULES / "alerts.yml").read_text()))
    assert used - (set(re.findall(r"(?m)^tenure_\w+", scraped)) - ALIASES) == set()
    assert (
        'tenure_failover_duration_seconds_bucket{cause="failure",kind="singleton",le="60.0"}'
        in (scraped)
    )
