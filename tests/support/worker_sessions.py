"""A pytest plugin that gives each pytest-xdist worker a fair share of the processors.

Linux divides processor time between sessions first (autogroups), and every member process has its
own. In a common session, all workers and their servers together would get one member's share, and
stall for seconds while another test starts a cluster. A run at a low priority keeps its one
session, because a new session would have the normal priority again.
"""

from __future__ import annotations

import contextlib
import os
import signal

import pytest


class WorkerSessions:
    """Moves each worker into its own session, and passes Ctrl-C on to it."""

    def __init__(self) -> None:
        self._leaders: list[int] = []

    @pytest.hookimpl(optionalhook=True)
    def pytest_xdist_newgateway(self, gateway) -> None:
        if os.nice(0) > 0:
            return
        channel = gateway.remote_exec("import os; os.setsid(); channel.send(os.getpid())")
        self._leaders.append(channel.receive())
        channel.waitclose()

    def pytest_keyboard_interrupt(self, excinfo) -> None:
        if excinfo.type is KeyboardInterrupt:  # not the subclass with which `-x` ends a run
            for leader in self._leaders:
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(leader, signal.SIGINT)
