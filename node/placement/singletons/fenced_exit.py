"""The exit of a member that fences itself, and the actors that never cause it."""

from __future__ import annotations

import contextlib
import logging
import os
import signal
import sys
import threading
from pathlib import Path
from typing import TYPE_CHECKING, NoReturn

from node.actors.declaring.spawning import has_stand_ins
from node.base.exit_codes import SELF_FENCED
from node.logs import shut_down_logging

if TYPE_CHECKING:
    from node.actors.actor import Actor

logger = logging.getLogger(__name__)

_SWITCH_INTERVAL_S = 1e-5


def is_unfenced(cls: type[Actor]) -> bool:
    """Return whether two instances of `cls` may run at once by design, so that no exit is due."""
    return has_stand_ins(cls) or getattr(cls, "_tenure_is_unfenced", False)


def exit_fenced(why: str, path: str, *, log_s: float, code: int = SELF_FENCED) -> NoReturn:
    """Kill the subprocesses, log the cause within `log_s`, and exit. Any thread may call this."""
    try:
        # If the loop's thread computes, each system call here would wait a whole interval.
        sys.setswitchinterval(_SWITCH_INTERVAL_S)
        _kill_descendants()
        # The code that cannot stop may hold the lock of a log handler.
        writer = threading.Thread(target=_log, args=(why, path, code), daemon=True)
        writer.start()
        writer.join(log_s)
        _kill_descendants()  # that code may have replaced them meanwhile
    finally:
        os._exit(code)


def _log(why: str, path: str, code: int) -> None:
    extra = {"path": path, "exit_code": code}
    logger.error(f"self-fencing ends this process, because {why}", extra=extra)
    shut_down_logging()


def _kill_descendants() -> None:
    """No `post_stop` will end them. The process group is no guide: it may include the parent."""
    pids = _children_of(os.getpid())
    for pid in pids:  # grows while it is read
        pids += _children_of(pid)  # first, because its death gives them another parent
        with contextlib.suppress(OSError):
            os.kill(pid, signal.SIGKILL)


def _children_of(pid: int) -> list[int]:
    """Only Linux lists them. A process or a thread may end while it is read."""
    children: list[int] = []
    with contextlib.suppress(OSError):
        for thread in Path(f"/proc/{pid}/task").iterdir():
            with contextlib.suppress(OSError):
                children += map(int, (thread / "children").read_bytes().split())
    return children
