"""`tenure check --http` against a member of release 0.4."""

import os
import subprocess
import sys

import pytest

from bench.harness.ports import free_ports
from tests.compat import release
from tests.support.checklist import check, shows
from tests.support.waiting import PATIENCE_S, block_until

pytestmark = pytest.mark.slow


def test_what_the_member_only_assumes_does_not_pass(tmp_path, capsys):
    source = release.extract(tmp_path, "0.4")
    port, http = free_ports(2)
    flags = ["--found", f"--port={port}", f"--http=127.0.0.1:{http}"]
    member = subprocess.Popen(
        [sys.executable, "-m", "node", *flags],
        cwd=tmp_path,
        env=os.environ | release.environment(source),
    )

    def rows(*more):
        return check(capsys, f"--http=127.0.0.1:{http}", f"--timeout-s={PATIENCE_S}", *more)

    try:
        block_until(lambda: shows(rows()["readiness"], "ok", "1 of 1"), "a ready member")
        found = rows("--ignore=members", "--ignore=readiness", "--grace-period-s=30")
    finally:
        member.terminate()
        member.wait(PATIENCE_S)
    assert shows(found["lease-store"], "skipped", "release 0.4")
    assert shows(found["readiness"], "skipped", "ignored")
    assert [name for name, row in found.items() if row["status"] != "skipped"] == ["grace-period"]
