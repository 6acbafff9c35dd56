"""Locks, clocks and the command line on a Python that was built without optional parts."""

from __future__ import annotations

import contextlib
import fcntl
import runpy
import subprocess
import sys
import time

import pytest

from lease import host_clock
from lease.connections import file_locks

pytestmark = pytest.mark.linux("OFD locks, CLOCK_BOOTTIME and prctl")


def test_locks_protect_without_the_ofd_names(monkeypatch, tmp_path):
    for name in ("F_OFD_GETLK", "F_OFD_SETLK", "F_OFD_SETLKW"):
        monkeypatch.delattr(fcntl, name, raising=False)
    module = runpy.run_path(file_locks.__file__)
    path = tmp_path / "file"
    path.touch()
    with contextlib.ExitStack() as stack:
        stack.callback(module["close_unused"])
        holder, other = (
            stack.enter_context(contextlib.closing(module["FileLocks"](str(path))))
            for _ in range(2)
        )
        writer = stack.enter_context(path.open("r+b"))
        holder.share((0, 1))
        path.read_bytes()  # closing the file would drop a POSIX lock
        assert other.is_locked_by_others((0, 1))
        assert not holder.is_locked_by_others((0, 1))
        with pytest.raises(BlockingIOError):
            fcntl.lockf(writer, fcntl.LOCK_EX | fcntl.LOCK_NB)
        holder.close()
        fcntl.lockf(writer, fcntl.LOCK_EX | fcntl.LOCK_NB)
        with pytest.raises(BlockingIOError):
            other.share((0, 1))


def test_clock_counts_a_suspend_without_the_name_of_the_boot_clock(monkeypatch):
    readings = {time.CLOCK_MONOTONIC: 10.0, getattr(time, "CLOCK_BOOTTIME", 7): 3610.0}
    with monkeypatch.context() as patch:
        patch.delattr(time, "CLOCK_BOOTTIME", raising=False)
        patch.setattr(time, "clock_gettime", readings.get)
        assert runpy.run_path(host_clock.__file__)["boot_time_s"]() == 3610.0


@pytest.mark.slow
def test_without_ctypes_only_running_a_command_is_refused(tmp_path):
    def lease(verb, *rest):
        program = (
            "import runpy, sys; sys.modules['ctypes'] = None; "
            "runpy.run_module('lease', run_name='__main__')"
        )
        command = [sys.executable, "-c", program, verb, f"sqlite:{tmp_path}/leases.db", "job"]
        return subprocess.run([*command, *rest], capture_output=True, text=True, timeout=60)

    refused = lease("acquire", "--", "touch", str(tmp_path / "ran"))
    assert (refused.returncode, "ctypes" in refused.stderr) == (2, True), refused.stderr
    assert list(tmp_path.iterdir()) == []
    (tmp_path / "leases.db").touch()
    shown = lease("show")
    assert ("job" in shown.stdout, shown.stderr) == (True, "")
