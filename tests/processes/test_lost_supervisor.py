"""Members leave when their supervisor is gone, and so free their ports and leases."""

import asyncio
import contextlib
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import ROOT, clean_environment
from lease import SqliteStore
from tests.support.waiting import PATIENCE_S, block_until

pytestmark = [pytest.mark.slow, pytest.mark.core, pytest.mark.linux("it reads /proc")]


def runs(pid):
    try:
        return "State:\tZ" not in Path(f"/proc/{pid}/status").read_text()
    except FileNotFoundError, ProcessLookupError:
        return False


@contextlib.contextmanager
def supervised(setup, folder, *prefix, output=None):
    """Yield a supervisor and its member's pid, once the application runs."""
    flags = f"--processes 1 --port {free_port()} --store sqlite:store.db --seed-stable-s 0.1"
    app = f"--app=tests.processes.orphaned_app:{setup}"
    with (folder / "log").open("w") as log:
        process = subprocess.Popen(
            [*prefix, sys.executable, "-m", "node", *flags.split(), app],
            cwd=folder,
            env=clean_environment() | {"PYTHONPATH": str(ROOT)},
            stdin=output or subprocess.DEVNULL,
            stdout=output or log,
            stderr=output or log,
        )
    try:
        block_until((folder / "running").exists, "the application")
        yield process, int((folder / "pid").read_text())
    finally:
        process.kill()
        process.wait()
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            if runs(pid := int((folder / "pid").read_text())):
                os.kill(pid, signal.SIGKILL)


@contextlib.contextmanager
def in_terminal(folder, *prefix):
    """Like `supervised`, and also yield the terminal, which the supervisor's session controls."""
    master, slave = os.openpty()
    session = ("env", "--default-signal=HUP", "setsid", "--ctty", *prefix)
    with (
        open(master, "rb") as terminal,
        open(slave, "wb") as output,
        supervised("leads", folder, *session, output=output) as (supervisor, pid),
    ):
        yield terminal, supervisor, pid


def assert_leaves(pid, folder):
    async def read_lease():
        store = SqliteStore(folder / "store.db", request_timeout_s=PATIENCE_S)
        try:
            return await store.read("tenure/singleton/leader")
        finally:
            await store.close()

    block_until(lambda: not runs(pid), "the member's exit")
    assert (folder / "stopped").exists()
    assert asyncio.run(read_lease()).free


def test_a_member_leaves_when_its_supervisor_is_killed(tmp_path):
    with supervised("leads", tmp_path) as (supervisor, pid):
        supervisor.kill()
        assert_leaves(pid, tmp_path)
    assert "stopped gracefully" in (tmp_path / "log").read_text()


@pytest.mark.parametrize("setup", ["waits", "swallows", "blocks"])
def test_a_member_stops_when_its_supervisor_is_killed_during_the_setup(setup, tmp_path):
    with supervised(setup, tmp_path) as (supervisor, pid):
        supervisor.kill()
        block_until(lambda: not runs(pid), "the member's exit")
    log = (tmp_path / "log").read_text()
    assert "stopped before joining" in log or "stopped gracefully" in log, log


def test_a_member_leaves_when_its_terminal_is_closed(tmp_path):
    with in_terminal(tmp_path) as (terminal, _, pid):
        terminal.close()
        assert_leaves(pid, tmp_path)


def test_a_member_under_nohup_outlives_its_terminal(tmp_path):
    with in_terminal(tmp_path, "nohup") as (terminal, supervisor, pid):
        terminal.close()
        supervisor.terminate()  # It would already be dead, or get the pending SIGHUP first.
        assert supervisor.wait(PATIENCE_S) == 0
        assert_leaves(pid, tmp_path)
    assert "the supervisor has exited" not in (tmp_path / "nohup.out").read_text()
