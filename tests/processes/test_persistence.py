"""Persistent actors in real processes: the examples, the supervisor, monitoring and secrets."""

import json
import signal
import sqlite3
import sys
import urllib.error
import urllib.request
from contextlib import closing
from pathlib import Path

import pytest

from bench.harness.ports import free_port, free_ports, ports_in_a_row
from bench.harness.processes import ROOT
from node.cli import entry as cli
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.slow

SCHEDULER = "examples.scheduler:setup"


@pytest.fixture
def lease(tmp_path, monkeypatch):
    """The flags of a lease. The gateway's file is in the test's directory too."""
    monkeypatch.setenv("GATEWAY_DB", str(tmp_path / "gateway.db"))
    store = f"sqlite://{tmp_path}/leases.db"
    return ["--lease", store, "--acquire-retry-interval-s", "0.2"]


def get(member, path):
    """Return the status and body, or (0, "") while the server is starting."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(f"http://{member.http}{path}", timeout=PATIENCE_S) as response:
            return response.status, response.read().decode()
    except urllib.error.HTTPError as error:
        with error:
            return error.code, error.read().decode()
    except urllib.error.URLError:
        return 0, ""


def gauges(member):
    lines = get(member, "/metrics")[1].splitlines()
    pairs = [line.removeprefix("tenure_journal_").split() for line in lines if "_journal_" in line]
    return {pair[0]: float(pair[1]) for pair in pairs if pair[0] != "#"}


def wait_for_charges(members, journal, capsys):
    def charged():
        cli.main(["journal", "events", "scheduler", "--journal", journal])
        return capsys.readouterr().out.count("scheduler.charged") == 5

    members.poll_s = 0.2
    members.wait("five charges", charged, 90)


@pytest.mark.linux("the kernel must prove a crash")
def test_a_kill_between_charge_and_commit_charges_once(members, lease, tmp_path, capsys):
    journal = f"sqlite://{tmp_path}/journal.db"
    app = "tests.processes.crashing_scheduler:setup"
    flags = [*lease, "--lease-ttl-s", "4", "--journal", journal]
    three = members.start_three(app=app, arguments=flags)
    wait_for_charges(members, journal, capsys)
    assert [one.process.returncode for one in three if not one.running] == [-signal.SIGKILL]
    with closing(sqlite3.connect(tmp_path / "gateway.db")) as gateway:
        requests = dict(gateway.execute("SELECT key, requests FROM payments"))
        assert gateway.execute("SELECT count(*), sum(cents) FROM payments").fetchone() == (5, 1500)
    assert requests[(tmp_path / "crashed").read_text()] >= 2


def test_supervised_members_share_the_default_journal(members, lease, tmp_path, capsys):
    port, http = ports_in_a_row(2)[0], ports_in_a_row(2)[0]
    flags = ["--processes", "2", "--port", str(port), "--http", f"127.0.0.1:{http}"]
    command = ["env", "-C", str(tmp_path), sys.executable, "-m", "node", *flags, *lease]
    supervisor = members.spawn("all", [*command, "--app", SCHEDULER], PYTHONPATH=str(ROOT))
    try:
        wait_for_charges(members, f"sqlite://{tmp_path}/journal.db", capsys)
        for number in (http, http + 1):
            status = ["status", "--json", f"--timeout-s={PATIENCE_S}"]  # it may still be starting
            assert cli.main([*status, "--http", f"127.0.0.1:{number}"]) == 0
            assert json.loads(capsys.readouterr().out)["journal"]["problem"] == ""
    finally:
        supervisor.signal(signal.SIGTERM)
        assert members.wait_end(supervisor) == 0


def test_a_member_with_another_journal_is_not_ready(members, lease, tmp_path, capsys):
    ports = free_ports(2)

    def start(name, port):
        flags = [*lease, "--journal", f"sqlite://{tmp_path}/{name}.db"]
        options = {"seeds": ports[:1], "app": SCHEDULER, "http": True, "arguments": flags}
        return members.start(name, port=port, **options)

    members.poll_s = 0.1
    good = start("a", ports[0])
    members.wait("a recovery", lambda: "scheduler: recovered" in good.log(), 60)
    members.wait("both singletons", lambda: gauges(good).get("actors") == 2, 60)
    wrong = start("b", ports[1])
    members.wait("the exclusion", lambda: gauges(wrong).get("excluded"), 60)
    status, body = get(wrong, "/health/ready")
    assert (status, "the same --journal" in body) == (503, True)
    assert get(good, "/health/ready")[0] == 200
    for member, expected in ((good, [1, 0, 2]), (wrong, [0, 1, 0])):
        found = gauges(member)
        assert [found["available"], found["excluded"], found["actors"]] == expected
        assert "pending_bytes" in found
    assert cli.main(["status", "--http", good.http]) == 0
    assert "a.db: 2 persistent actors here" in capsys.readouterr().out


@pytest.mark.linux("reads /proc")
def test_an_outage_is_reported_everywhere_without_the_password(members, lease, capsys):
    address, port = f"127.0.0.1:{free_port()}", free_port()
    flags = ["--port", str(port), "--seed", f"127.0.0.1:{port}", "--log-level", "debug", *lease]
    http, history = f"127.0.0.1:{free_port()}", members.directory / "history"
    flags += ["--http", http, "--history", str(history), "--app", SCHEDULER]
    url = f"postgresql://app:SECRET@{address}/db"
    member = members.spawn("a", [sys.executable, "-m", "node", *flags], TENURE_JOURNAL=url)
    member.http, members.poll_s = http, 0.1
    members.wait("the outage", lambda: address in get(member, "/health/ready")[1], 60)
    assert get(member, "/health/ready")[0] == 503  # it has never reached the journal
    found = gauges(member)
    assert (found["available"], found["excluded"]) == (0, 0)
    assert cli.main(["status", "--http", http]) == 0
    reports = [capsys.readouterr().out, get(member, "/journal")[1], member.log()]
    assert all("the journal" in text and address in text for text in reports)
    paths = ("/health/ready", "/metrics", "/cluster", "/singletons")
    reports += [get(member, path)[1] for path in paths]
    reports += [history.read_text(), Path(f"/proc/{member.process.pid}/cmdline").read_text()]
    assert "SECRET" not in "".join(reports)
