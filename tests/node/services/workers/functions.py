"""What the workers run. It imports little, so that they start quickly."""

import contextlib
import ctypes
import os
import resource
import signal
import subprocess
import time
from pathlib import Path

LONG_S = 300
SETUPS = []


def is_alive(pid):
    with contextlib.suppress(OSError):
        return Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2][0] not in "ZX"
    return False


def wait_for(path):
    give_up_at = time.monotonic() + LONG_S
    while not os.path.exists(path) and time.monotonic() < give_up_at:
        time.sleep(0.01)


def announce(folder, *pids):
    """Write the pids of the keeper, the worker and its subprocesses to the file `began`."""
    Path(folder, "draft").write_text(" ".join(map(str, [os.getppid(), os.getpid(), *pids])))
    Path(folder, "draft").replace(Path(folder, "began"))


def pids_in(folder):
    path = Path(folder, "began")
    return [int(word) for word in path.read_text().split()] if path.exists() else []


def obedient(folder):
    try:
        announce(folder)
        wait_for(Path(folder, "go"))
        return "whole"
    finally:
        Path(folder, "cleaned").touch()


def swallowing(folder):
    with contextlib.suppress(KeyboardInterrupt):
        return obedient(folder)
    return "partial"


def stubborn(folder, sessions=(False, True)):
    """Hold the GIL in C and ignore SIGINT, with subprocesses inside and outside the group."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    children = [subprocess.Popen(["sleep", str(LONG_S)], start_new_session=s) for s in sessions]
    announce(folder, *(each.pid for each in children))
    ctypes.PyDLL(None).sleep(LONG_S)


def nested(folder):
    """Start three generations outside the worker's group."""
    script = f"( sleep {LONG_S} & echo $!; wait ) & wait"
    shell = subprocess.Popen(["sh", "-c", script], stdout=subprocess.PIPE, start_new_session=True)
    announce(folder, shell.pid, int(shell.stdout.readline()))
    shell.wait()


def segfault():
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    ctypes.string_at(0)


def allocate(size):
    return len(bytes(size))  # no page is touched, so this takes only address space


def fail(kind, *args):
    raise kind(*args)


class AwkwardError(Exception):
    def __init__(self, code, text):
        super().__init__(f"{code} {text}")
        self.code = code


class MissingError(Exception):
    def __init__(self, order):
        super().__init__(f"order {order} is missing")


def fail_with_a_module():
    raise ValueError(os)


def set_up(folder=None):
    if folder is not None:
        obedient(folder)
    SETUPS.append(os.getpid())


def fail_to_set_up_once(folder):
    is_first = not pids_in(folder)
    set_up(folder)
    if is_first:
        raise ConnectionError("the database is away")


def setups():
    return SETUPS


def terminate_children():
    import multiprocessing

    forked = multiprocessing.get_context("fork").Process(target=signal.pause)
    forked.start()
    forked.terminate()
    forked.join(60)
    child = subprocess.Popen(["sleep", str(LONG_S)])
    child.terminate()
    return forked.exitcode, child.wait(60)


def set_up_django(path):
    import django.conf

    database = {"ENGINE": "django.db.backends.sqlite3", "NAME": path}
    django.conf.settings.configure(DATABASES={"default": database})
    django.setup()


def query(statement):
    """Return whether the connection was already open."""
    from django.db import connection

    was_open = connection.connection is not None
    connection.cursor().execute(statement)
    return was_open
