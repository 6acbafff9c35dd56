"""The kernel timers of self-fencing, each set far from the other so that it alone can fire."""

import contextlib
import platform
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from lease.host_clock import CLOCK
from node import SettingsError
from node.base.exit_codes import SELF_FENCED
from node.placement.singletons.exit_timer import ExitTimer, is_same_clock
from node.placement.singletons.self_fencing import check_timer

pytestmark = pytest.mark.linux("the timers are those of Linux")

TIMERS = Path("/proc/self/timers")
PROGRAM = """
import ctypes, os, signal, sys, time
from lease.host_clock import boot_time_s
from node.placement.singletons.exit_timer import ExitTimer

timer = ExitTimer()
soon, late = boot_time_s() + 0.3, boot_time_s() + 600
"""
CASES = {
    "the first needs no GIL": ("timer.set(soon, late); ctypes.PyDLL(None).sleep(60)", SELF_FENCED),
    "the second ends a stopped process": (
        "timer.set(late, soon); os.kill(os.getpid(), signal.SIGSTOP)",
        -signal.SIGKILL,
    ),
    "a past time takes effect": ("timer.set(soon - 1, late); time.sleep(60)", SELF_FENCED),
    "blocked signals do not delay it": (
        "signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals()); "
        "timer.set(soon, late); time.sleep(60)",
        SELF_FENCED,
    ),
    "a forked child has none": (
        "timer.set(late, late)\n"
        "if not os.fork():\n"
        "    try: timer.set(soon - 1, soon - 1)\n"
        "    except OSError: os._exit(7)\n"
        "sys.exit(os.waitstatus_to_exitcode(os.wait()[1]))",
        7,
    ),
}


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.asyncio_versions
@pytest.mark.parametrize(("steps", "code"), CASES.values(), ids=CASES)
def test_a_timer_ends_its_own_process(steps, code):
    command = [sys.executable, "-W", "ignore", "-c", PROGRAM + steps]
    done = subprocess.run(command, capture_output=True, text=True, timeout=120)
    assert done.returncode == code, done.stderr


@pytest.mark.skipif(not TIMERS.exists(), reason="this kernel does not list a process's timers")
def test_both_timers_run_on_the_clock_of_the_lease():
    """The monotonic clock agrees with it until a suspend, after which a timer would fire late."""

    def clocks():
        return dict(re.findall(r"(?ms)^ID: (\d+)$.*?^ClockID: (-?\d+)$", TIMERS.read_text()))

    before = clocks()
    with contextlib.closing(ExitTimer()):
        added = [int(clock) for timer, clock in clocks().items() if timer not in before]
    assert added == [CLOCK, CLOCK]


def test_only_a_32_bit_musl_is_refused(monkeypatch):
    def check(bits, library):
        with monkeypatch.context() as patch:
            patch.setattr(sys, "maxsize", 2 ** (bits - 1) - 1)
            patch.setattr(platform, "libc_ver", lambda: (library, ""))
            check_timer("one")

    check(64, "musl")
    check(32, "glibc")
    for name in ("musl", ""):  # not every Python recognizes musl
        with pytest.raises(SettingsError, match=r"32-bit musl.*--no-self-fencing"):
            check(32, name)


def test_a_pause_between_readings_does_not_make_clocks_differ():
    readings = iter([1.0, 50.0, 99.0])
    assert is_same_clock(readings.__next__, readings.__next__)


@pytest.mark.parametrize("shift_s", [-0.1, 0.1])
def test_a_shifted_clock_differs(shift_s):
    assert not is_same_clock(lambda: 1.0, lambda: 1.0 + shift_s)
