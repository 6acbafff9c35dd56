"""Self-fencing: before a singleton's lease can pass on, its instance has stopped or its process
has exited.

A lease passes on in two ways:

- It expires. A deadline within the lease's margin follows the confirmed renewals for as long as the
  instance exists. `node.system.fencer` then ends the process, or else an `ExitTimer` does.
- It is released, which happens only after the instance has terminated. If that stop had to be cut
  short, the process exits instead. A `post_stop` that raises has ended by itself, which counts.
"""

from __future__ import annotations

import logging
import math
import os
from collections.abc import Callable
from typing import TYPE_CHECKING

from lease.adapter import BackendLease
from lease.events import LeaseGranted, LeaseLost, LeaseRenewed
from lease.host_clock import boot_time_s
from lease.settings import CLOCK_RATE_ERROR
from node.actors.parts import State
from node.actors.supervision import StopCause, StopMode, StopReason
from node.base.exit_codes import SELF_FENCED
from node.errors import SettingsError
from node.placement.singletons import PREFIX
from node.placement.singletons.exit_timer import ExitTimer, is_same_clock
from node.placement.singletons.fenced_exit import exit_fenced, is_unfenced

if TYPE_CHECKING:
    from lease import Lease
    from node.actors.actor import Actor
    from node.actors.cell import Cell
    from node.actors.runtime import Runtime

logger = logging.getLogger(__name__)

# These are shares of the lease's margin, less the drift of two clocks. The cleanup of a cancelled
# task is interrupted at 0.75. The rest is for the exit, and for the kernel's two timers behind it.
FENCE_SHARE, EXIT_SHARE, KILL_SHARE = 0.8, 0.9, 0.95
_CUT_LOG_S = 2.0  # the lease is still held, and the timers still run


def check_timer(type_name: str) -> None:
    """Raise `SettingsError` unless this process can create the timers of a leased singleton."""
    try:
        ExitTimer().close()
    except OSError as error:
        raise SettingsError(
            f"singleton {type_name!r} has a lease, but self-fencing cannot work here: {error}, or "
            "pass --no-self-fencing (self_fencing=False)"
        ) from None
    if os.getpid() == 1:
        logger.warning(
            "process 1 ignores SIGKILL, so self-fencing can fail after a pause or if no thread can "
            "start; run it under an init, or with --processes 1"
        )


def is_covered(
    actor: type[Actor], lease: Lease, on_lease_lost: str, clock: Callable[[], float]
) -> bool:
    """Return whether the lease has a known deadline, after which the singleton must not run."""
    has_deadline = not isinstance(lease, BackendLease) and is_same_clock(clock, lease._clock)
    return has_deadline and on_lease_lost != "drain" and not is_unfenced(actor)


class SelfFence:
    """Ends the process unless the instance of one singleton stops in time."""

    def __init__(self, runtime: Runtime, type_name: str, lease: Lease) -> None:
        self._runtime = runtime
        self._type_name = type_name
        self._lease = lease
        self._grace_s = lease.settings.margin_s - 2 * CLOCK_RATE_ERROR * lease.settings.ttl_s
        # These three are set while an instance exists.
        self._timer: ExitTimer | None = None
        self._cell: Cell | None = None
        self._until = math.inf  # the end of the lease, from which the timer counts
        lease.follow(self._on_event)

    @property
    def left_s(self) -> float:
        """The time until the process exits, or `math.inf`. Any thread may ask."""
        return self._until + FENCE_SHARE * self._grace_s - boot_time_s()

    def arm(self) -> None:
        """Start the timer, before any code of an instance runs. Raises `OSError`."""
        try:
            self._timer = ExitTimer()
        except OSError as error:
            text = "a singleton cannot start, because self-fencing cannot create its timers"
            self._runtime.log(text, PREFIX + self._type_name, level=logging.ERROR, error=str(error))
            raise
        self._runtime.threads.fenced.add(PREFIX + self._type_name)
        # If the lease has just ended, the gate holds the instance until it is stopped.
        self._move(max(self._lease.valid_until, boot_time_s()))
        text = f"self-fencing is armed: exit code {SELF_FENCED} or SIGKILL if the lease runs out"
        logger.info(text, extra={"singleton": self._type_name})

    def disarm(self) -> None:
        """Delete the timer, because no instance exists."""
        if self._timer is not None:
            self._timer.close()
        self._runtime.threads.fenced.discard(PREFIX + self._type_name)
        self._timer = self._cell = None
        self._until = math.inf

    def instance_spawned(self) -> None:
        """Keep the instance's cell, which the runtime forgets before it reports the end."""
        self._cell = self._runtime.cell_at(PREFIX + self._type_name, 0)

    def post_stop_interrupted(self, path: str) -> None:
        """End the process if the instance is stopping, because that hook did not end by itself."""
        if self._cell is not None and self._cell.closed:
            why = "Ctrl-C interrupted post_stop while a singleton stopped; let the shutdown finish"
            exit_fenced(why, path, log_s=_CUT_LOG_S)

    def instance_ended(self, *, is_shutdown_cancelled: bool) -> None:
        """Disarm if the instance has stopped by itself. Otherwise end the process."""
        if self._cell is not None and (cut := self._cell.lifecycle.cut) is not None:
            why = (
                f"{cut.cleanup.value} was cut short while a singleton stopped; limit its waits, or "
                "raise stop_timeout_s and shutdown_timeout_s"
            )
            exit_fenced(why, cut.path, log_s=_CUT_LOG_S)
        # Code that cancels the shutdown's task has cancelled that of `post_stop` too. The latter
        # cannot tell, because a correct hook may end with the cancellation of a task it awaits.
        if is_shutdown_cancelled:
            why = (
                "all tasks were cancelled while a singleton stopped, as asyncio.run does at a "
                "second Ctrl-C; let the shutdown finish"
            )
            exit_fenced(why, PREFIX + self._type_name, log_s=_CUT_LOG_S)
        self.disarm()

    def _move(self, until: float) -> None:
        assert self._timer is not None
        self._until = until
        self._timer.set(until + EXIT_SHARE * self._grace_s, until + KILL_SHARE * self._grace_s)

    def _on_event(self, event: object) -> None:
        if self._timer is None:
            return
        if isinstance(event, LeaseGranted | LeaseRenewed):
            self._move(event.valid_until)
        elif isinstance(event, LeaseLost):
            self._move(min(self._until, boot_time_s()))  # its record may have been taken early
            if self._cell is not None:
                self._runtime.loop.call_soon(_give_up_commits, self._cell)
            logger.warning(
                "a singleton has lost its lease, so self-fencing ends this process with code "
                f"{SELF_FENCED} unless it stops in time",
                extra={"singleton": self._type_name, "exits_in_s": round(self.left_s, 2)},
            )


def _give_up_commits(cell: Cell) -> None:
    """Stop waiting for the journal, which may be away too. `post_stop` keeps its usual timeout."""
    for child in list(cell.children):
        _give_up_commits(child)
    if cell.executor is not None and cell.state is not State.STOPPED:
        cell.executor.stop(StopReason(StopCause.LEASE_LOST), StopMode.KILL)
