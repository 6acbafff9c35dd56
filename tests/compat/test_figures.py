"""`tenure status` in a cluster whose other member runs the latest release."""

import json
import os
from unittest import mock

import pytest

from bench.harness.ports import free_ports
from bench.harness.processes import Members
from node.cli.entry import main
from tests.compat import release
from tests.support.dashboard import WAIT_S, get

pytestmark = [pytest.mark.slow, pytest.mark.core]


def test_both_releases_show_a_status_and_read_the_reports_of_the_other(tmp_path, capsys):
    (tmp_path / "release").mkdir()
    source, ports = release.extract(tmp_path / "release", release.LATEST), free_ports(2)
    options = {"seeds": ports[:1], "app": "tests.processes.parcels:setup_with_load", "http": True}
    options["arguments"] = ["--journal", f"sqlite://{tmp_path}/journal.db", release.UNPROTECTED]

    def status(member, *more):
        assert main(["status", "--http", member.http, "--timeout-s", str(WAIT_S), *more]) == 0
        return capsys.readouterr().out

    def reports(member):
        found = get(member, "/dashboard/state")
        return found and [row["report"] for row in json.loads(found[1])["members"]]

    with Members(tmp_path) as members:
        members.poll_s = 0.3
        new = members.start("new", port=ports[0], **options)
        members.wait("it has figures", lambda: "packet.scan" in status(new), WAIT_S)
        with mock.patch.dict(os.environ, release.environment(source)):
            old = members.start("old", port=ports[1], **options)
        for member in (old, new):
            members.wait("both report", lambda it=member: reports(it) == ["fresh"] * 2, WAIT_S)
            busy = json.loads(status(member, "--json"))["busy"]
            assert busy["omitted"] == []
            assert "packet.scan" in status(member)
            problems = json.loads(status(member, "--json"))["problems"]
            assert {row["kind"] for row in problems} <= {"stalls"}  # The machine may be busy.
