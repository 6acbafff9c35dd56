"""Prometheus's own checker on a real member's metrics, and on the shipped alert rules."""

import re
import signal

import pytest
import yaml

from bench.harness.facts import boottime_s
from bench.harness.ports import free_port, free_ports
from bench.harness.processes import Members
from tests.api import observed
from tests.support import leaders
from tests.support.alert_rules import FOLDER, RULES, SCRAPE_S, USED, Scrapes, promtool
from tests.support.dashboard import get

pytestmark = [pytest.mark.slow, pytest.mark.promtool]


@pytest.fixture(scope="module")
def scraped(tmp_path_factory):
    directory = tmp_path_factory.mktemp("member")
    flags = ["--protection", "downing+lease", "--lease", f"sqlite://{directory}/leases.db"]
    flags += ["--journal", f"sqlite://{directory}/journal.db"]
    app = f"{observed.__name__}:setup_with_journal"
    with Members(directory) as members:
        member = members.start("a", port=free_port(), app=app, http=True, arguments=flags)
        members.wait("the coordinator starts", lambda: member.seen("term"), 60)
        observed.wait_for_metrics(members, member)
        return observed.request(member, "GET /metrics")[1]


def test_promtool_accepts_every_metric(scraped):
    assert promtool("check", "metrics", text=scraped) == (0, "")


@pytest.mark.core
def test_every_alert_passes_its_test():
    code, report = promtool("test", "rules", "alerts.test.yml")
    assert code == 0, report
    (group,) = yaml.safe_load(RULES.read_text())["groups"]
    tested = re.findall(r"- alertname: (\w+)", (FOLDER / "alerts.test.yml").read_text())
    assert tested == [rule["alert"] for rule in group["rules"]]


def test_alerts_use_only_metrics_that_a_healthy_member_exports(scraped):
    assert USED - set(re.findall(r"(?m)^tenure_\w+", scraped)) == set()
    assert (
        'tenure_failover_duration_seconds_bucket{cause="failure",kind="singleton",le="60.0"}'
        in (scraped)
    )


def test_only_faulty_leaders_raise_alerts_through_a_failover_and_a_rollout(tmp_path):
    """CI runs these leaders in virtual time, in tests/scenarios/singletons/test_alerts.py."""
    ports, running, scrapes = dict(zip("abc", free_ports(3), strict=True)), {}, Scrapes()
    flags = ["--protection", "downing+lease", "--lease", f"sqlite://{tmp_path}/leases.db"]
    options = {"seeds": list(ports.values()), "app": f"{leaders.__name__}:setup", "http": True}

    def start(name):
        running[name] = members.start(
            f"{name}{len(members.members)}", port=ports[name], arguments=flags, **options
        )

    def scrape_for(s):
        for _ in range(s // SCRAPE_S):
            members.wait_until(boottime_s() + SCRAPE_S)
            replies = {name: get(member, "/metrics") for name, member in running.items()}
            scrapes.add({name: reply and reply[1].decode() for name, reply in replies.items()})

    def replace(name, number, after_s):
        running[name].signal(number)
        scrape_for(after_s)
        members.wait_end(running[name])
        start(name)
        scrape_for(SCRAPE_S)

    with Members(tmp_path) as members:
        members.poll_s = 0.2
        for name in ports:
            start(name)
        members.wait_all_up(members.members)
        scrape_for(30)
        replace(members.host_of("idle").name[0], signal.SIGKILL, 45)
        for name in ports:
            replace(name, signal.SIGTERM, 0)
        scrape_for(leaders.ALERTED_S)
    # A busy machine stalls its members, which rightly raises other alerts.
    scrapes.check(tmp_path, leaders.ALERTS, named="TenureSingleton.*")
