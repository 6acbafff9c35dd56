"""The router's keys through an upgrade and a rollback, with web workers of either version."""

import contextlib
import os
import signal
import subprocess
import sys

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from tests.compat import release

APP = "tests.compat.orders_app"


@pytest.mark.slow
@pytest.mark.core
def test_each_key_counts_once_through_an_upgrade_and_a_rollback(tmp_path):
    old = release.environment(release.extract(tmp_path / "old", release.LATEST))
    new, port = release.environment(release.ROOT), free_port()

    @contextlib.contextmanager
    def member(version):
        command = [sys.executable, "-m", "node", "--app", APP, "--port", str(port)]
        command += ["--seed", f"127.0.0.1:{port}", "--state-dir", str(tmp_path / "state")]
        with Members(tmp_path) as members:
            process = members.spawn("member", command, **version)
            yield
            process.signal(signal.SIGTERM)
            members.wait_end(process, 120)

    def post(version, orders):
        command = [sys.executable, "-m", APP, f"127.0.0.1:{port}", *orders.split()]
        printed = subprocess.check_output(command, env=os.environ | version, timeout=200)
        return [*map(int, printed.split())]

    with member(old):
        assert post(old, "a:tea:1") == [1]
        assert post(new, "a:tea:1 b:tea:1 b:tea:1 b:tea:2") == [1, 2, 2, 2]
    with member(new):
        assert post(new, "a:tea:1 b:tea:1 c:tea:1 c:tea:2 c:cup:1") == [1, 2, 3, 3, 422]
        assert post(old, "c:tea:2 c:tea:1 d:tea:1") == [3, 3, 4]
    with member(old):
        assert post(old, "b:tea:1 c:tea:2 c:cup:1 d:tea:1 e:tea:1") == [2, 3, 422, 4, 5]
