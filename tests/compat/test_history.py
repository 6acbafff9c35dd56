"""History across a rollback to the latest release, with and without the option, and a copy."""

import json
import os
import signal
import subprocess
import sys
from datetime import UTC, datetime

import pytest

from bench.harness.processes import Members, free_ports
from node.cli.entry import main
from tests.compat import release
from tests.processes import parcels_app
from tests.processes.parcel_members import call, start
from tests.support.dashboard import get
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.slow, pytest.mark.core]


def test_a_rollback_leaves_a_gap_and_a_copy_has_the_history(tmp_path, capsys):
    """Covers I-1010."""

    def state(*arguments, code=0):
        capsys.readouterr()
        assert main(["state", *arguments, *flags]) == code
        return capsys.readouterr()

    (tmp_path / "release").mkdir()
    old = release.environment(release.extract(tmp_path / "release", release.LATEST))
    journal, copy = (f"sqlite://{tmp_path}/{name}.db" for name in ("journal", "copy"))
    with Members(tmp_path) as members:
        (member,), _ = start(members, journal, "a")
        for name in ("changed", "idle"):
            call(member, name, "reweigh", 1)
        members.end(member, signal.SIGTERM)
        assert members.wait_end(member) == 0
        (member,), flags = start(members, journal, "o", old)
        call(member, "changed", "reweigh", 2)
        assert "reweigh(grams=1)" in state("history", "parcel/changed").out
        members.end(member, signal.SIGTERM)
        assert members.wait_end(member) == 0
        (member,), _ = start(members, journal, "b", old | {"PARCELS": "plain"})
        assert call(member, "idle", "show") == (1, 0)
        call(member, "changed", "reweigh", 3)
        during = datetime.now(UTC).isoformat()
        members.end(member, signal.SIGTERM)
        assert members.wait_end(member) == 0
        assert main(["journal", "copy", journal, copy]) == 0
        (member,), flags = start(members, copy, "c")
        for name in ("changed", "idle"):
            call(member, name, "reweigh", 4)
        lines = state("history", "parcel/changed", "--json").out.splitlines()
        changes = [json.loads(line) for line in lines]
        assert [each.get("arguments", "gap") for each in changes] == [
            {"grams": 4}, "gap", {"grams": 2}, {"grams": 1},
        ]  # fmt: skip
        assert "has a gap" in state("get", "parcel/changed", "--at", during, code=1).err
        assert '"grams": 1' in state("get", "parcel/changed", "--at", changes[-1]["at"]).out
        assert '"grams": 1' in state("get", "parcel/idle", "--at", during).out


def test_the_latest_release_reads_and_copies_a_repaired_journal(tmp_path, capsys):
    def repair(*arguments, code=0):
        capsys.readouterr()
        assert main(["state", "repair", "parcel", *arguments, *flags]) == code
        return "".join(capsys.readouterr())

    (tmp_path / "release").mkdir()
    old = release.environment(release.extract(tmp_path / "release", release.LATEST))
    journal, copy = (f"sqlite://{tmp_path}/{name}.db" for name in ("journal", "copy"))
    double = f"{parcels_app.__name__}:double"
    with Members(tmp_path) as members:
        (member,), flags = start(members, journal, "a")
        call(member, "p", "reweigh", 1)
        call(member, "p", "stamp", "kept", 1)
        period = ["--method", "*", "--since", datetime.now(UTC).isoformat()]
        call(member, "p", "reweigh", 9)
        for key in ("kept", "added"):
            call(member, "p", "stamp", key, 9)
        period += ["--until", datetime.now(UTC).isoformat()]
        repair(*period)
        repair(double)
        members.end(member, signal.SIGTERM)
        assert members.wait_end(member) == 0
        command = [sys.executable, "-m", "node", "journal", "copy", journal, copy]
        subprocess.run(command, env=os.environ | old, check=True)
        (member,), flags = start(members, copy, "o", old)
        assert call(member, "p", "show") == (2, 0)
        assert call(member, "p", "stamp", "later", 2) == {"kept": 1, "later": 2}
        assert main(["state", "history", "parcel/p", *flags]) == 0
        assert "state.grams: 9 -> 1" in capsys.readouterr().out
        for arguments in (period, [double]):
            assert "1 repaired before" in repair(*arguments)
        call(member, "new", "reweigh", 5)
        members.end(member, signal.SIGTERM)
        assert members.wait_end(member) == 0
        (member,), flags = start(members, copy, "b")
        assert "1 repaired before" in repair(*period)
        command = [sys.executable, "-m", "node", "state", "repair", "parcel", *period, *flags]
        assert b"1 repaired before" in subprocess.check_output(command, env=os.environ | old)
        assert "parcel/new: skipped" in repair(double, code=1)
        assert [call(member, name, "show") for name in ("p", "new")] == [(2, 0), (5, 0)]


def test_a_member_of_either_release_repairs_by_call(tmp_path, capsys):
    def repair(member, *arguments):
        capsys.readouterr()
        words = ["state", "repair", "parcel", *arguments, *period, *flags, "--http", member.http]
        assert main(words) == 0
        return "".join(capsys.readouterr())

    (tmp_path / "release").mkdir()
    variables = release.environment(release.extract(tmp_path / "release", release.LATEST))
    journal, add_up = f"sqlite://{tmp_path}/journal.db", f"{parcels_app.__name__}:add_up"
    with Members(tmp_path) as members:
        (old,), flags = start(members, journal, "o", variables)
        call(old, "dormant", "reweigh", 1)
        period = ["--method", "reweigh", "--since", datetime.now(UTC).isoformat()]
        for name in "pqrstu":
            for grams in (3, 4):
                call(old, name, "reweigh", grams)
        period += ["--until", datetime.now(UTC).isoformat()]
        new = members.start(
            "n",
            port=free_ports(1)[0],
            seeds=[old.port],
            app=parcels_app.__name__,
            http=True,
            arguments=["--journal", journal, "--http-token-file", flags[-1]],
        )
        members.wait_all_up([old, new])
        members.wait("it is ready", lambda: get(new, "/health/ready"), PATIENCE_S)
        assert "6 would be repaired, 1 unchanged" in repair(old, add_up, "--dry-run")
        words = ["state", "repair", "parcel", add_up, "--dry-run", *period, *flags]
        old_command = subprocess.run(
            [sys.executable, "-m", "node", *words, "--http", new.http],
            env=os.environ | variables,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=PATIENCE_S,
        )
        assert "6 would be repaired, 1 unchanged" in old_command.stdout
        assert "6 repaired, 1 unchanged" in repair(new, add_up)
        assert "1 unchanged, 6 repaired before" in repair(old)
        assert {call(old, name, "show") for name in "pqrstu"} == {(4, 7)}
