"""The recovery benchmark enforces its CPU limit."""

import sys

import pytest

from bench.harness.processes import ProcessGroup
from bench.recovery.quota import Quota, used_s
from tests.node.control.environment.children import state_of

pytestmark = [pytest.mark.slow, pytest.mark.linux("reads the CPU clock of another process")]


def test_a_quota_stops_and_resumes_a_busy_process(tmp_path):
    with ProcessGroup(tmp_path) as group:
        busy = group.spawn("busy", [sys.executable, "-c", "for _ in range(10**10): pass"])
        quota = Quota(busy, 0.1)
        group.wait("it is stopped", lambda: state_of(busy.process) == b"T")
        before_s = used_s(busy)
        group.wait("it runs again", lambda: used_s(busy) > before_s + 0.02)
        quota.end()
        assert state_of(busy.process) != b"T"
