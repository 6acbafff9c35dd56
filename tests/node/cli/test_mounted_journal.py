"""A journal that is mounted as a single file works, and is reported everywhere."""

import asyncio
import json
import subprocess
import sys

import pytest

from bench.harness.processes import ROOT
from lease import sqlite_file
from node import ActorSystem, Entity, command
from node.cli import main
from node.management.server import reserve, start_management
from tests.support.checklist import check, shows
from tests.support.waiting import PATIENCE_S

TEXT = "mounted as a single file"


class Notes(Entity[int], name="mounted.notes"):
    @command
    def add(self) -> None:
        self.state += 1


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize("is_alone", [True, False])
async def test_the_member_starts_and_reports_it(is_alone, tmp_path, monkeypatch, capsys, caplog):
    """A real mount needs root, so only the next test makes one."""
    file = tmp_path.resolve() / "j.db"
    point = file if is_alone else file.parent
    monkeypatch.setattr(sqlite_file, "_mounts", lambda: {str(point): "ext4"})
    async with ActorSystem(port=0, found=True, journal=f"sqlite://{file}") as system:
        await system.host(Notes)["a"].add.options(timeout_s=PATIENCE_S)()
        assert system.ready()[0]
        assert caplog.text.count(TEXT) == is_alone
        server = await start_management(system, reserve("127.0.0.1", 0))
        http = [f"--http={server.address}", f"--timeout-s={PATIENCE_S}"]
        try:
            assert await asyncio.to_thread(main, ["status", *http]) == 0
            assert (TEXT in capsys.readouterr().out) == is_alone
            assert await asyncio.to_thread(main, ["status", "--json", *http]) == 0
            kinds = [row["kind"] for row in json.loads(capsys.readouterr().out)["problems"]]
            assert ("journal-mount" in kinds) == is_alone
            for flags in (http, ["--found", f"--journal=sqlite://{file}"]):
                rows = await asyncio.to_thread(check, capsys, *flags)
                assert shows(rows["journal"], "failed", TEXT) == is_alone
                assert TEXT not in rows["readiness"]["explain"]
        finally:
            await server.close()


@pytest.mark.namespaces
@pytest.mark.parametrize(("point", "code"), [("a b/j.db", 1), ("a b", 0)])
def test_a_real_mount_is_found_behind_a_link(point, code, tmp_path):
    (tmp_path / "a b").mkdir()
    (tmp_path / "a b/j.db").touch()
    (tmp_path / "link.db").symlink_to("a b/j.db")
    mount = ["unshare", "--mount", "sh", "-c", 'mount --bind "$0" "$0" && exec "$@"']
    flags = ["check", "--found", f"--journal=sqlite://{tmp_path}/link.db"]
    line = [*mount, tmp_path / point, sys.executable, "-m", "node", *flags]
    done = subprocess.run(line, cwd=ROOT, capture_output=True, text=True, timeout=PATIENCE_S)
    assert (done.returncode, done.stdout.count(TEXT)) == (code, code), done


def test_a_link_does_not_hide_the_mount(tmp_path, monkeypatch):
    file = tmp_path.resolve() / "j.db"
    (tmp_path / "link.db").symlink_to(file)
    monkeypatch.setattr(sqlite_file, "_mounts", lambda: {str(file): "ext4"})
    assert sqlite_file.is_mounted_alone(tmp_path / "link.db")
