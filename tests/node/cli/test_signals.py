"""No SIGTERM is lost: not to a blocking call, and not to the kernel's rule for PID 1."""

import signal
import subprocess
import sys
import threading

import pytest

from node.cli.signals import InterruptedBySignalError, Signals

SIGNAL_DURING_IMPORTS = """
import os, signal, sys
class Finder:
    def find_spec(self, name, path, target=None):
        if name == "node.settings":
            os.kill(os.getpid(), signal.SIGTERM)
sys.meta_path.insert(0, Finder())
from node.cli import main
main(["--help"])
"""


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT])
def test_a_signal_that_misses_the_blocking_call_still_interrupts_it(number):
    """A signal for another thread leaves the call running, like one that arrives just before it."""
    never = threading.Event()
    thread = threading.Timer(0.1, lambda: signal.pthread_kill(threading.get_ident(), number))

    def block():
        with signals.interrupting():
            thread.start()
            never.wait(3600)

    with Signals() as signals, signals.watching(), pytest.raises(InterruptedBySignalError):
        block()
    thread.join()
    assert signals.first is number


@pytest.mark.namespaces
def test_pid_1_exits_on_a_signal_during_its_imports():
    command = ["unshare", "--pid", "--fork", sys.executable, "-c", SIGNAL_DURING_IMPORTS]
    assert subprocess.run(command, capture_output=True, timeout=120).returncode == 143
