"""`tenure status` and the dashboard's totals, beside a member of the latest release."""

import json
import os
from unittest import mock

import pytest

from bench.harness.ports import free_ports
from bench.harness.processes import Members
from node.cli.entry import main
from tests.compat import release
from tests.processes import busy_shop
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


def test_a_member_of_the_release_gives_no_false_total_and_ignores_no_filter(tmp_path, capsys):
    (tmp_path / "release").mkdir()
    source, ports = release.extract(tmp_path / "release", release.LATEST), free_ports(2)
    flags = ["--journal", f"sqlite://{tmp_path}/journal.db", release.UNPROTECTED]
    options = {"seeds": ports[:1], "http": True, "arguments": flags}

    def state():
        found = json.loads((get(new, "/dashboard/state") or [None, "{}"])[1])
        is_complete = (found.get("work_list") or {}).get("count") == busy_shop.FAILED
        return is_complete and found["failures"] and found

    def list_ended(member, *filters):
        words = ["work", "list", "depot", "--status=ended", "--timeout-s", str(WAIT_S), *filters]
        return main([*words, "--http", member.http]), "".join(capsys.readouterr())

    (tmp_path / busy_shop.fail.__name__).touch()
    with Members(tmp_path) as members:
        members.poll_s = 0.3
        with mock.patch.dict(os.environ, release.environment(source)):
            old = members.start("old", port=ports[0], app=f"{busy_shop.__name__}:setup", **options)
        new = members.start("new", port=ports[1], app=None, **options)
        found = members.wait("all jobs have failed", state, WAIT_S)
        assert found["work_list"]["counts"] == {"failed": len(found["work_list"]["items"])}
        assert not found["totals"]["failures"]["is_exact"]
        for member, remedy in ((new, "upgrade one"), (old, "unknown parameter 'key'")):
            code, text = list_ended(member)
            assert (code, text.count("ConnectionError")) == (0, busy_shop.FAILED)
            code, text = list_ended(member, "--key", "parcel-1")
            assert (code, remedy in text) == (2, True), text
