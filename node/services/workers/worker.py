"""The *worker*: the process that makes a member's calls, one at a time, on its main thread."""

import contextlib
import faulthandler
import functools
import importlib
import os
import pickle
import signal
import sys

from node.base import django_connections
from node.services.workers.calls import HEADER, reply_to
from node.services.workers.keeper import now

_PROGRAM = f"import sys; sys.path[:] = sys.argv[2:]; import {__name__} as worker; worker.main()"


def command(calls: int) -> list[str]:
    """Return the command of a worker that imports as this process does, and serves a socket."""
    # The output is unbuffered, because every worker ends with SIGKILL.
    return [sys.executable, "-Puc", _PROGRAM, str(calls), *map(str, sys.path)]


def main() -> None:
    """Serve calls until one is interrupted."""
    calls = int(sys.argv[1])
    del sys.argv[1:]
    os.set_inheritable(calls, False)
    _outlast_sigterm()
    faulthandler.enable()
    with contextlib.suppress(KeyboardInterrupt, ConnectionError):
        _serve(calls)
    os._exit(1)  # a normal exit would wait for the application's threads


def _outlast_sigterm() -> None:
    """Let a call finish during its member's drain. Subprocesses would inherit `SIG_IGN`."""

    def ignore(_number: int, _frame: object) -> None:
        pass

    def restore_in_fork() -> None:
        if signal.getsignal(signal.SIGTERM) is ignore:
            signal.signal(signal.SIGTERM, signal.SIG_DFL)
        unblock()

    # A new fork would lose a signal that came before its handler was restored.
    block = functools.partial(signal.pthread_sigmask, signal.SIG_BLOCK, [signal.SIGTERM])
    unblock = functools.partial(signal.pthread_sigmask, signal.SIG_UNBLOCK, [signal.SIGTERM])
    os.register_at_fork(before=block, after_in_parent=unblock, after_in_child=restore_in_fork)
    signal.signal(signal.SIGTERM, ignore)
    unblock()  # the keeper has blocked it


def _serve(calls: int) -> None:
    worker = os.getpid()
    with open(calls, "rb") as reader, open(calls, "wb", closefd=False) as writer:
        while len(header := reader.read(HEADER.size)) == HEADER.size:
            reply = reply_to(reader.read(HEADER.unpack(header)[0]))
            if os.getpid() != worker:  # the function has forked, and returned twice
                os._exit(0)
            signal.signal(signal.SIGINT, signal.default_int_handler)  # a call may have replaced it
            django_connections.close()
            writer.write(HEADER.pack(len(reply), now()))
            writer.write(reply)
            writer.flush()
            del reply


def prepare(setup: bytes | None, module: str | None) -> None:
    """Do a new worker's slow imports. This is its first call, which no cancellation interrupts."""
    if setup is not None:
        pickle.loads(setup)()
    if module is not None:
        importlib.import_module(module)
