"""The command of `lease acquire` ends with its lease, and not before (I-1251, I-1252)."""

from __future__ import annotations

import contextlib
import os
import select
import shlex
import signal
import socket
import sqlite3
import subprocess
import sys
import time
import zipfile
from pathlib import Path

import pytest

import lease
from lease import process_group
from tests.lease import logging_program
from tests.lease.shell import has_signal
from tests.lease.shell import shell as shell
from tests.support.task_limits import task_shortage
from tests.support.waiting import PATIENCE_S, block_until

pytestmark = [pytest.mark.slow, pytest.mark.core, pytest.mark.linux("reads /proc")]

LONG = ("--ttl-s", "3000")
"""A lease that is neither renewed nor taken over during a test."""
SHORT = ("--ttl-s", "12")
STANDBY = ("--wait-s", "inf")
SCRIPT = ("sh", "-c", '"$@"; echo ended', "sh")
"""A start script without `exec`, whose child the kernel does not kill with `acquire`."""


class Program:
    """One run of `logging_program`."""

    def __init__(self, log, *options):
        self.log = log
        self.end_file = Path(f"{log}.end")
        self.end_file.touch()
        self.log.touch()
        self.words = (sys.executable, "-SP", logging_program.__file__, str(log), *options)

    def logged(self):
        return self.log.read_text().split()

    def started(self):
        """Wait for the start, and return whether no other copy was running."""
        block_until(self.logged, "the program starts")
        return self.logged()[1] == "alone"

    def signals(self):
        return self.logged()[2:]

    def runs(self):
        return is_running(int(self.logged()[0]))

    def end(self):
        self.end_file.write_text("end")


@pytest.fixture
def program(shell):
    """Makes programs, and ends them before `shell` waits for the end of their output."""
    made = []

    def make(*options):
        made.append(Program(shell.folder / f"program{len(made)}", *options))
        return made[-1]

    yield make
    for each in made:
        each.end()


def is_running(pid):
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2][0] not in "ZX"
    except FileNotFoundError, ProcessLookupError:
        return False


def hold(shell, running, *flags, through=(), **options):
    """Start a holder, and wait until it has finished starting the program."""
    holder = shell.start("acquire", "demo", *flags, "--", *through, *running.words, **options)
    running.started()
    block_until(lambda: has_signal(holder.pid, "SigCgt", signal.SIGUSR2), "signals are forwarded")
    return holder


LOGS_EVENTS = """
from lease import Lease
want, log = Lease.want, open({path!r}, "a", buffering=1)
Lease.want = lambda self: (self.follow(lambda event: print(event, file=log)), want(self))
"""


def start_waiter(shell, *words):
    """Return a contender that has been refused, and the file with its lease's events."""
    events = shell.folder / "events"
    events.touch()
    waiter = shell.start("acquire", "demo", *words, setup=LOGS_EVENTS.format(path=str(events)))
    block_until(lambda: "holder=" in events.read_text(), "the contender is refused")
    return waiter, events


def backstop_of(holder):
    """Return the pid of the child that has a session of its own, once it is ready."""
    children = Path(f"/proc/{holder.pid}/task/{holder.pid}/children").read_text().split()
    (pid,) = (pid for pid in map(int, children) if os.getsid(pid) == pid)
    block_until(lambda: has_signal(pid, "SigBlk", signal.SIGTERM), "the backstop is ready")
    return pid


def result(process):
    output, errors = process.communicate(timeout=PATIENCE_S)
    return process.returncode, output, errors


def refusal(process):
    """Return the error of an `acquire` that has no backstop."""
    code, output, errors = result(process)
    assert (code, output, len(errors.splitlines())) == (71, "", 1), errors
    return errors


def next_error(process):
    assert select.select([process.stderr], [], [], PATIENCE_S)[0], "nothing was reported"
    return process.stderr.readline()


def database(shell):
    path = shell.folder / "leases.db"
    return contextlib.closing(sqlite3.connect(path, timeout=PATIENCE_S, isolation_level=None))


def wait_for_renewal(shell):
    with database(shell) as store:
        before = store.execute("SELECT * FROM tenure_leases").fetchall()
        block_until(
            lambda: store.execute("SELECT * FROM tenure_leases").fetchall() != before,
            "a renewal",
            pause_min_s=0.1,
        )


# -- the backstop


@pytest.mark.parametrize("kind", ["start-script", "drop-root"])
def test_killed_acquire_takes_the_commands_group_with_it(shell, program, kind):
    if kind == "drop-root" and os.geteuid() != 0:
        pytest.skip("only root can change its user")
    first = program(kind)
    through = SCRIPT if kind == "start-script" else ()
    holder = hold(shell, first, *LONG, through=through, process_group=0)
    backstop = backstop_of(holder)
    os.killpg(holder.pid, signal.SIGKILL)  # as a shell's `kill -9 %1` does
    block_until(lambda: not first.runs(), "the program is killed")
    assert shell.show()["held"] is True
    block_until(lambda: not is_running(backstop), "the backstop exits")


STALLS_AFTER_THE_FORK = """
import os, signal
os.register_at_fork(after_in_parent=lambda: os.kill(os.getpid(), signal.SIGSTOP))
"""
KILLED_BEFORE_THE_EXEC = """
import os, signal, time
def kill_parent():
    parent = os.getppid()
    os.kill(parent, signal.SIGKILL)
    for _ in range(6000):
        if os.getppid() == parent:
            time.sleep(0.01)
os.register_at_fork(after_in_child=kill_parent)
"""


def test_acquire_that_is_killed_right_after_its_fork_takes_the_group_with_it(shell, program):
    first = program()
    words = ("acquire", "demo", *LONG, "--", *SCRIPT, *first.words)
    holder = shell.start(*words, setup=STALLS_AFTER_THE_FORK)
    first.started()
    holder.kill()
    block_until(lambda: not first.runs(), "the program is killed")


def test_command_whose_acquire_is_dead_before_the_exec_is_killed(shell, program):
    """The kernel's signal for a dead parent is requested too late here."""
    words = ("acquire", "demo", *LONG, "--", *SCRIPT, *program().words)
    holder = shell.start(*words, setup=KILLED_BEFORE_THE_EXEC)
    # The program runs until it is killed, and has the output open as long.
    assert result(holder) == (-signal.SIGKILL, "", "")


def test_command_of_a_paused_acquire_is_dead_before_its_successor_starts(shell, program):
    first, second = program(), program()
    holder = hold(shell, first, *SHORT, through=SCRIPT)
    holder.send_signal(signal.SIGSTOP)
    shell.start("acquire", "demo", *LONG, *STANDBY, "--", *second.words)
    assert second.started(), "the first program still ran"
    holder.send_signal(signal.SIGCONT)
    code, output, errors = result(holder)
    assert (code, output, len(errors.splitlines())) == (1, "", 1)
    assert "demo was lost" in errors
    assert second.runs()


def test_backstop_survives_signals_to_every_process_of_a_service(shell, program):
    first = program()
    holder = hold(shell, first, *LONG, through=SCRIPT)
    backstop = backstop_of(holder)
    for name in ("SIGUSR1", "SIGUSR2", "SIGHUP", "SIGINT", "SIGQUIT", "SIGTERM"):
        os.kill(backstop, signal.Signals[name])
    assert first.runs()
    holder.kill()
    block_until(lambda: not first.runs(), "the program is killed")


def test_acquire_that_is_killed_during_a_shutdown_takes_the_group_with_it(shell, program):
    """A supervisor sends SIGKILL when its grace period ends."""
    first = program()
    waiting_script = ("sh", "-c", 'trap : TERM; "$@"; echo ended', "sh")
    holder = hold(shell, first, *LONG, through=waiting_script)
    holder.terminate()
    block_until(first.signals, "the program is told to stop")
    holder.kill()
    block_until(lambda: not first.runs(), "the program is killed")


def test_backstop_reads_its_deadline_on_the_clock_of_the_lease(monkeypatch):
    """The wall clock is far ahead of the monotonic one, as the boot clock is after a suspend."""
    monkeypatch.setattr(process_group, "CLOCK", time.CLOCK_REALTIME)
    with (
        contextlib.closing(process_group.Backstop()) as backstop,
        subprocess.Popen(
            ["cat"], stdin=subprocess.PIPE, process_group=0, preexec_fn=backstop.cover_this_child
        ) as command,
    ):
        backstop.kill_at(time.time())
        block_until(lambda: command.poll() == -signal.SIGKILL, "the command is killed")


def test_command_is_killed_if_its_backstop_has_stopped_reading(shell, program):
    """Hours of renewals would fill its pipe, and leave only outdated deadlines in it."""
    first = program()
    holder = hold(shell, first, *SHORT, *STANDBY)
    backstop = backstop_of(holder)
    os.kill(backstop, signal.SIGSTOP)
    try:
        stat = Path(f"/proc/{backstop}/stat")
        block_until(lambda: ") T " in stat.read_text(), "the backstop is stopped")
        pipe = os.open(f"/proc/{backstop}/fd/0", os.O_WRONLY | os.O_NONBLOCK)
        with contextlib.suppress(BlockingIOError, BrokenPipeError):
            for _ in range(1 << 20):
                os.write(pipe, b"deadline 1\n")
        os.close(pipe)
        assert "killed or stopped" in refusal(holder)
        assert not is_running(backstop)
    finally:
        if is_running(backstop):
            os.kill(backstop, signal.SIGCONT)
    assert not first.runs()


def test_killed_backstop_ends_a_standby_and_a_command(shell, program):
    first, second = program(), program()
    holder = hold(shell, first, *LONG, through=SCRIPT)
    standby, _ = start_waiter(shell, *LONG, *STANDBY, "--", *second.words)
    for process in (standby, holder):
        os.kill(backstop_of(process), signal.SIGKILL)
        assert "killed or stopped" in refusal(process)
    block_until(lambda: not first.runs(), "the program is killed")
    assert (second.logged(), shell.show()["held"]) == ([], False)


LOSES_ITS_BACKSTOP_BEFORE_THE_FORK = """
from lease.process_group import Backstop
import os
start = Backstop.__init__
def start_and_plan_the_kill(self):
    start(self)
    os.register_at_fork(before=lambda: (self._process.kill(), self._process.wait()))
Backstop.__init__ = start_and_plan_the_kill
"""


def test_command_does_not_start_if_its_backstop_has_just_died(shell):
    words = ("acquire", "demo", *LONG, "--", "echo", "ran")
    assert "killed" in refusal(shell.start(*words, setup=LOSES_ITS_BACKSTOP_BEFORE_THE_FORK))
    assert shell.show()["held"] is False


def zipped(folder):
    package = Path(lease.__file__).parent
    with zipfile.ZipFile(folder / "tenure.zip", "w") as archive:
        for file in package.rglob("*.py"):
            archive.write(file, file.relative_to(package.parent))
    return {"cwd": folder, "env": os.environ | {"PYTHONPATH": str(folder / "tenure.zip")}}


def frozen(folder):
    """As in PyInstaller's programs, `sys.executable` would start the application again."""
    application = folder / "application"
    application.write_text('#!/bin/sh\ntouch "$0.started"\nexec cat\n')
    application.chmod(0o755)
    return {"setup": f"import sys; sys.frozen, sys.executable = True, {str(application)!r}"}


def renamed(_folder):
    """As after `exec -a`, `sys.executable` is empty."""
    found = {"PYTHONHOME": sys.base_prefix, "PYTHONPATH": str(Path(lease.__file__).parents[1])}
    return {"name": "nightly-backup", "env": os.environ | found}


def deleted(folder):
    return {"setup": f"import sys; sys.executable = {str(folder / 'python')!r}"}


def broken(_folder):
    """The backstop's process starts, but ends before it is ready."""
    return {"setup": "import sys; sys.executable = '/bin/false'"}


@pytest.mark.parametrize(
    ("installation", "reason"),
    [
        *((each, "as a script") for each in (zipped, frozen, renamed)),
        (deleted, "cannot be started"),
        (broken, "during its start"),
    ],
)
def test_without_a_backstop_no_lease_is_requested_and_no_command_runs(shell, installation, reason):
    options = installation(shell.folder)
    assert reason in refusal(shell.start("acquire", "demo", "--", "echo", "ran", **options))
    assert not (shell.folder / "leases.db").exists()
    assert not (shell.folder / "application.started").exists()


WAITS_FOR_INPUT = "import lease.cli; print(flush=True); input()"


@pytest.mark.parametrize(
    ("free", "code", "says"),
    [
        (0, 71, "limits of processes"),
        (1, 69, "thread"),
        (2, 69, ""),
        (3, 127, "started"),
        (4, 0, ""),
    ],
)
def test_lack_of_threads_and_processes_is_an_error_of_one_line(shell, free, code, says):
    """It starts the backstop, two threads for SQLite, and the command, in this order."""
    if free and os.geteuid() != 0:
        pytest.skip("only root can leave room for some tasks")
    words = ("acquire", "demo", *LONG, "--", "echo", "ran")
    holder = shell.start(*words, setup=WAITS_FOR_INPUT, stdin=subprocess.PIPE)
    holder.stdout.readline()
    with task_shortage(holder.pid, free=free):
        output, errors = holder.communicate("\n", timeout=PATIENCE_S)
    assert (holder.returncode, output) == (code, "" if code else "ran\n"), errors
    assert (len(errors.splitlines()), says in errors) == (1 if code else 0, True), errors


@pytest.mark.parametrize("stderr", ["closed", "full", "missing"])
def test_unwritable_report_affects_neither_output_nor_exit_code(stderr, monkeypatch):
    monkeypatch.delenv("PYTHONUNBUFFERED", raising=False)
    setup = "sys.stderr = None" if stderr == "missing" else ""  # as after `2>&-`
    code = f"import sys, lease.cli\n{setup}\nlease.cli._warn('still waiting')"
    reader, writer = os.pipe()
    with open(reader, "rb") as collector, open(writer, "wb", buffering=0) as pipe:
        os.set_blocking(writer, False)
        pipe.write(bytes(1 << 24))  # the pipe takes as much as it can hold
        os.set_blocking(writer, True)
        if stderr == "closed":
            collector.close()
        command = [sys.executable, "-c", code]
        assert subprocess.check_output(command, stderr=writer, timeout=PATIENCE_S) == b""


# -- waiting


@pytest.mark.parametrize("wait_s", ["inf", "31536000"])
def test_standby_waits_and_takes_over(shell, program, wait_s):
    first, second = program(), program()
    hold(shell, first, *LONG)
    standby, _ = start_waiter(shell, *LONG, "--wait-s", wait_s, "--", *second.words)
    assert not second.logged()
    first.end()
    assert second.started()
    second.end()
    assert result(standby) == (5, "", "")


def test_lasting_store_failure_is_reported_and_a_short_one_is_not(shell, program):
    """The standby's report also proves that the cron job has waited long enough to make one."""
    first = program()
    hold(shell, first, *LONG)
    cron_job, events = start_waiter(shell, *LONG, "--wait-s", "600", "--", "echo", "ran")
    with socket.socket() as refusing:
        refusing.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{refusing.getsockname()[1]}"
        standby = shell.start("acquire", "demo", *STANDBY, "--", "true", url=f"etcd://{address}")
        report = next_error(standby)
        assert "still waiting for demo" in report
        assert address in report
        standby.terminate()
        assert result(standby)[0] == 130
    with database(shell) as store:
        seen = len(events.read_text())
        store.execute("ALTER TABLE tenure_leases RENAME COLUMN holder TO away")
        block_until(lambda: "LeaseUnknown" in events.read_text()[seen:], "a request fails")
        store.execute("ALTER TABLE tenure_leases RENAME COLUMN away TO holder")
    first.end()
    assert result(cron_job) == (0, "ran\n", "")


# -- signals and the terminal


def test_quit_and_user_signals_reach_only_the_command(shell, program):
    first, child = program(), program()
    script = ("sh", "-c", f'{shlex.join(child.words)} & exec "$@"', "sh")
    setup = "import signal; signal.signal(signal.SIGQUIT, signal.SIG_DFL)"  # ignored after `&`
    holder = hold(shell, first, *LONG, through=script, setup=setup)
    child.started()
    names = ["SIGQUIT", "SIGUSR1", "SIGUSR2", "SIGTERM"]
    for name in names:
        holder.send_signal(signal.Signals[name])
        block_until(lambda name=name: name in first.signals(), f"the command gets {name}")
    block_until(lambda: "SIGTERM" in child.signals(), "its child gets SIGTERM")
    assert (first.signals(), child.signals()) == (names, ["SIGTERM"])
    first.end()
    assert result(holder) == (5, "", "")


def test_signal_that_acquire_was_started_to_ignore_is_not_forwarded(shell, program):
    first = program()
    setup = "import signal; signal.signal(signal.SIGQUIT, signal.SIG_IGN)"
    holder = hold(shell, first, *LONG, setup=setup)
    holder.send_signal(signal.SIGQUIT)
    holder.send_signal(signal.SIGUSR1)
    block_until(lambda: "SIGUSR1" in first.signals(), "the command gets the later signal")
    first.end()
    assert (result(holder), first.signals()) == ((5, "", ""), ["SIGUSR1"])


@pytest.mark.parametrize("name", ["SIGTERM", "SIGHUP", "SIGINT"])
def test_command_finishes_its_shutdown_and_the_lease_is_released(shell, program, name):
    first = program()
    holder = hold(shell, first, *LONG, *STANDBY)
    backstop = backstop_of(holder)
    for pid in (backstop, holder.pid):
        os.kill(pid, signal.Signals[name])
    block_until(first.signals, "the command is told to stop")
    assert shell.show()["held"] is True
    first.end()
    assert (result(holder), first.signals()) == ((5, "", ""), ["SIGTERM"])
    assert shell.show()["held"] is False
    assert not is_running(backstop)


def test_slow_shutdown_survives_a_short_pause_and_a_locked_store(shell, program):
    first, second = program(), program()
    holder = hold(shell, first, *SHORT)
    waiter, _ = start_waiter(shell, *LONG, "--wait-s", "600", "--", *second.words)
    holder.terminate()
    block_until(first.signals, "the command is told to stop")
    wait_for_renewal(shell)
    due_at = time.monotonic() + 4  # a third of the ttl
    with database(shell) as store:
        store.execute("BEGIN EXCLUSIVE")
        holder.send_signal(signal.SIGSTOP)
        block_until(lambda: time.monotonic() > due_at, "the next renewal is overdue")
        holder.send_signal(signal.SIGCONT)
        block_until(lambda: time.monotonic() > due_at + 0.5, "the renewal has met the lock")
    for _ in range(2):  # three renewals take a whole ttl
        wait_for_renewal(shell)
    assert (first.runs(), second.logged()) == (True, [])
    first.end()
    second.end()
    assert (result(holder), result(waiter)) == ((5, "", ""), (5, "", ""))
    assert second.started()


LENDS_THE_TERMINAL_LATE = """
import fcntl, os, signal, termios
fcntl.ioctl(0, termios.TIOCSCTTY)
signal.signal(signal.SIGTTIN, signal.SIG_DFL)
lend = os.tcsetpgrp
def lend_once_the_command_is_stopped(terminal, group):
    os.tcsetpgrp = lend
    os.waitid(os.P_PID, group, os.WSTOPPED | os.WNOWAIT)
    lend(terminal, group)
os.tcsetpgrp = lend_once_the_command_is_stopped
"""


def test_script_that_prompts_at_once_reads_the_terminal(shell):
    """The script always wins its race with `acquire`, so the terminal stops it."""
    keyboard, terminal = os.openpty()
    try:
        os.write(keyboard, b"yes\n")
        holder = shell.start(
            *("acquire", "demo", *LONG, "--", "sh", "-c", "read answer; echo got $answer"),
            setup=LENDS_THE_TERMINAL_LATE,
            stdin=terminal,
            start_new_session=True,
        )
        assert result(holder) == (0, "got yes\n", "")
    finally:
        os.close(keyboard)
        os.close(terminal)


def test_command_keeps_its_parent_input_signals_exit_code_and_daemons(shell, program):
    daemon = program()
    command = f"""
import os, signal, subprocess, sys
null = subprocess.DEVNULL
subprocess.Popen({daemon.words!r}, start_new_session=True, stdin=null, stdout=null, stderr=null)
print(os.getppid(), os.getpgrp() == os.getpid(), input(), signal.pthread_sigmask(0, []))
sys.exit(7)
"""
    words = ("acquire", "demo", *LONG, *STANDBY, "--", sys.executable, "-c", command)
    holder = shell.start(*words, stdin=subprocess.PIPE)
    seen = holder.communicate("hello\n", timeout=PATIENCE_S)
    assert (holder.returncode, *seen) == (7, f"{holder.pid} True hello set()\n", "")
    daemon.started()
    assert daemon.runs()


@pytest.mark.parametrize(
    "setting",
    [
        "signal(signal.SIGCHLD, signal.SIG_IGN)",
        "pthread_sigmask(signal.SIG_BLOCK, [signal.SIGCHLD])",
    ],
)
def test_exit_is_noticed_although_sigchld_was_ignored_or_blocked(shell, program, setting):
    first = program()
    holder = hold(shell, first, *LONG, setup=f"import signal; signal.{setting}")
    first.end()
    assert result(holder) == (5, "", "")


def test_command_that_is_killed_under_a_valid_lease_gives_137(shell):
    assert shell.run("acquire", "demo", *LONG, "--", "sh", "-c", "kill -9 $$") == (137, "", "")
    assert shell.show()["held"] is False
