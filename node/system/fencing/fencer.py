"""End the process from a thread, before an actor that cannot stop meets its successor.

- A leased singleton has outlasted its lease. The kernel's timers follow in case this thread cannot
  run, but they leave the subprocesses running.
- Another singleton, or an entity, blocks the event loop as the member's contact and grace period
  end. Other code may block for any time, because the gate is closed when it returns.

A pause or a held GIL stops this thread too. An `Alarm` then holds the actor's code until the thread
has regained contact, if the loop runs on the main thread.

It is not the watchdog's thread, because that logs, and the blocked code may hold a handler's lock.
"""

from __future__ import annotations

import asyncio
import functools
import math
import os
import threading
import time
from collections.abc import Coroutine
from types import FrameType
from typing import TYPE_CHECKING, Any

from downing.block_deadline import CHECK_S, HURRIED_S
from downing.labels import GRANTS_LABEL, THREADED_LABEL, UNTIMED_LABEL
from downing.renewal import peers_of
from node.actors.cell import Cell
from node.actors.gating.hook import GATED_CELL
from node.actors.gating.threads import root_of
from node.base import interpreter
from node.placement.singletons import PREFIX
from node.placement.singletons.fenced_exit import exit_fenced, is_unfenced
from node.system.fencing.alarm import Alarm
from node.system.fencing.blocks import BlockWatch
from node.system.running_actor import running_cell

if TYPE_CHECKING:
    from node.control.environment.interface import Environment
    from node.settings.model import Settings
    from node.system.assembly import ClusterNode

_JOIN_S = 1.0
_LEASE_LOG_S = 1.0  # or until the kernel's timer fires
_THREAD_LOG_S = 0.25
_REMEDY = "await, or move the code to node.Workers"
_OWN_PACKAGES = ("asyncio", "node", "lease")


class Fencer:
    """Watches a member until `close`. Create it on the member's loop."""

    def __init__(self, settings: Settings, environment: Environment, node: ClusterNode) -> None:
        self._node = node
        self._runtime = node.runtime
        self._clock = environment.clock
        self._pid = os.getpid()
        self._closed = threading.Event()
        self._thread = threading.Thread(target=self._watch, name="tenure-fencer", daemon=True)
        self._held: Cell | None = None  # whose code the alarm is holding
        self._blocker: Cell | None = None  # as of the thread's last check
        self._alarm: Alarm | None = None
        self._rings_at = math.inf
        self._has_had_contact = False  # before that no actor can block, and a signal only disturbs
        self._blocks: BlockWatch | None = None  # level none has no contact
        if settings.strategy() is not None:
            node.show_fence(self._create_alarm())
            can_hold = self._alarm is not None
            self._blocks = BlockWatch(settings, environment, node, _in_thread, can_hold=can_hold)
            node.runtime.gate.watchers[self._gate_moved] = None
            node.runtime.threads.can_fence = self._can_fence_thread
            node.runtime.threads.fence = self._fence_thread
        self._thread.start()

    def _create_alarm(self) -> str:
        """Return the label for the outcome. The thread alone covers all ordinary blocks."""
        if threading.current_thread() is not threading.main_thread():
            return THREADED_LABEL
        try:
            self._alarm = Alarm(self._ring)
        except OSError:
            return UNTIMED_LABEL
        return GRANTS_LABEL

    def close(self) -> None:
        """End the thread, and then the alarm, which it sets."""
        self._closed.set()
        self._thread.join(_JOIN_S)
        if (alarm := self._alarm) is not None and not self._thread.is_alive():
            self._alarm = None  # first, because it can ring between any two lines
            alarm.close()

    def left_s(self) -> float:
        """Return the time until the process exits, or `math.inf`. Any thread may ask."""
        exit_at = math.inf if self._blocks is None else self._blocks.rule.exit_at
        return min(exit_at - self._clock(), self._first_lease()[0])

    def covers_running_code(self) -> bool:
        """Return whether the running code must not outlast the contact. Any thread may ask."""
        cell = self._held or running_cell(self._runtime)
        return self._blocks is not None and self._if_fenced(cell) is not None

    def _first_lease(self) -> tuple[float, str]:
        fences = self._node.singleton_leases.fences.copy()
        return min(((each.left_s, name) for name, each in fences.items()), default=(math.inf, ""))

    # The thread

    def _watch(self) -> None:
        while not self._closed.wait(self._wait_s()):
            left_s, name = self._first_lease()
            if left_s <= 0:
                why = f"a singleton has not stopped, and its lease is about to pass on; {_REMEDY}"
                exit_fenced(why, PREFIX + name, log_s=_LEASE_LOG_S)
            if left_s == math.inf and self._runtime.loop.is_closed():
                return
            if self._blocks is not None:
                self._check(self._blocks)

    def _wait_s(self) -> float:
        wait_s = CHECK_S if self._blocks is None else self._blocks.wait_s
        if self._node.singleton_leases.fences:  # a lease can be lost at any time
            return min(wait_s, CHECK_S, self._first_lease()[0])
        return wait_s

    def _check(self, blocks: BlockWatch) -> None:
        if blocks.must_exit(self._actor_blocks):
            assert self._blocker is not None
            why = "a successor is about to start beside code that blocks the event loop"
            exit_fenced(f"{why}; {_REMEDY}", self._blocker.path, log_s=blocks.rule.ahead_s / 2)
        if self._clock() < blocks.deadline != self._rings_at:
            self._set_alarm(blocks.deadline)

    def _set_alarm(self, at: float) -> None:
        """Either thread may call this."""
        if (alarm := self._alarm) is not None and self._has_had_contact:
            alarm.set(at - self._clock())
        self._rings_at = at

    def _actor_blocks(self) -> bool:
        self._blocker = self._if_fenced(self._held or running_cell(self._runtime))
        return self._blocker is not None

    def _if_fenced(self, cell: Cell | None) -> Cell | None:
        """Return the actor if it is this member's, and only contact keeps its successor away."""
        if cell is None or cell.gate is None or cell.runtime is not self._runtime:
            return None
        root = root_of(cell)
        has_timers = root.path.removeprefix(PREFIX) in self._node.singleton_leases.fences
        return None if has_timers or is_unfenced(root.cls) else cell

    # The loop's thread

    def _gate_moved(self) -> None:
        """A changed deadline cannot wait for the thread, since the next code may hold the GIL."""
        self._has_had_contact |= self._runtime.gate.is_open_now
        if self._blocks is not None:
            self._set_alarm(self._blocks.deadline)

    def _ring(self, frame: FrameType | None) -> None:
        """Hold an actor's code until the thread has regained contact, or ended the process."""
        blocks = self._blocks
        if blocks is None or self._held or os.getpid() != self._pid or not self._thread.is_alive():
            return
        if self._clock() >= blocks.deadline:
            cell = running_cell(self._runtime) or self._cell_of_callback(frame)
            try:
                self._held = self._if_fenced(cell)
                while self._held and self._clock() >= blocks.deadline and self._thread.is_alive():
                    time.sleep(HURRIED_S / 2)
            finally:
                self._held = None
        now, deadline = self._clock(), blocks.deadline  # the thread may not run before the next one
        self._set_alarm(deadline if now < deadline else now + CHECK_S)

    def _cell_of_callback(self, frame: FrameType | None) -> Cell | None:
        """Shared tasks inherit an actor's context too, and so do callbacks of asyncio or tenure."""
        if asyncio.current_task(self._runtime.loop) is not None:
            return None
        is_own = interpreter.package_of_callback(frame) in _OWN_PACKAGES
        return None if is_own else GATED_CELL.get()

    def _can_fence_thread(self, root: Cell) -> bool:
        view = self._node.view()
        return view is not None and bool(peers_of(view)) and not is_unfenced(root.cls)

    def _fence_thread(self, root: Cell, code: int) -> None:
        if self._can_fence_thread(root):
            why = "a thread would go on beside its actor's successor; shorten it, or use Workers"
            exit_fenced(why, root.path, log_s=_THREAD_LOG_S, code=code)


def _in_thread(request: Coroutine[Any, Any, None]) -> None:
    run = functools.partial(asyncio.run, request)
    threading.Thread(target=run, name="tenure-renewal", daemon=True).start()
