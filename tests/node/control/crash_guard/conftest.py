"""The fixtures of these tests."""

from tests.node.control.crash_guard.machine import machine as machine
from tests.support.guard_directory import local_tmp_path as local_tmp_path
