"""The thread that ends the process before a successor starts beside code that cannot stop.

- A leased singleton has outlasted its lease. The kernel's timers follow in case this thread cannot
  run, but they leave the subprocesses running.
- Another singleton, or an entity, blocks the event loop, and the peers are about to down its
  member. Other code may block for any time, because the gate is closed when it returns.

It is not the watchdog's thread, because that logs, and the blocked code may hold a handler's lock.
"""

from __future__ import annotations

import contextlib
import math
import threading
from collections.abc import Callable
from dataclasses import dataclass

from gossip.membership import MembershipView, NodeId, Status
from node.actors.runtime import Runtime
from node.settings.model import Settings
from node.singletons import PREFIX
from node.singletons.fenced_exit import exit_fenced, is_unfenced
from node.singletons.leases import SingletonLeases
from node.system.block_limits import block_limits
from node.system.peer_dials import PeerDials
from node.system.running_actor import running_cell

CHECK_S = 0.1
_JOIN_S = 1.0
_LEASE_LOG_S = 1.0  # or until the kernel's timer fires
_REMEDY = "await, or move the code to node.Workers"


@dataclass(slots=True)
class _Block:
    """A callback that the loop has not run, while the member has no contact."""

    since: float
    is_over: bool = False
    exit_at: float = math.inf  # known once a singleton or entity is seen in it
    dials: PeerDials | None = None
    replies_due_at: float = math.inf

    def end(self) -> None:
        self.is_over = True


class Fencer:
    """Watches a member until `close`."""

    def __init__(
        self,
        settings: Settings,
        runtime: Runtime,
        leases: SingletonLeases,
        view: Callable[[], MembershipView | None],
    ) -> None:
        self._runtime = runtime
        self._leases = leases
        self._view = view
        self._strategy = settings.strategy()
        self._gossip = settings.gossip()
        self._downing = settings.downing_settings()
        self._block: _Block | None = None
        self._closed = threading.Event()
        self._thread = threading.Thread(target=self._watch, name="tenure-fencer", daemon=True)
        self._thread.start()

    def close(self) -> None:
        """End the thread."""
        self._closed.set()
        self._thread.join(_JOIN_S)

    def left_s(self) -> float:
        """Return the time until the process exits, or `math.inf`. Any thread may ask."""
        block = self._block
        exit_at = math.inf if block is None else block.exit_at
        return min(exit_at - self._runtime.gate.clock(), self._first_lease()[0])

    def _first_lease(self) -> tuple[float, str]:
        fences = self._leases.fences.copy()
        return min(((each.left_s, name) for name, each in fences.items()), default=(math.inf, ""))

    def _watch(self) -> None:
        clock = self._runtime.gate.clock
        checked_at = clock()
        while not self._closed.wait(min(CHECK_S, self._first_lease()[0])):
            left_s, name = self._first_lease()
            if left_s <= 0:
                why = f"a singleton has not stopped, and its lease is about to pass on; {_REMEDY}"
                exit_fenced(why, PREFIX + name, log_s=_LEASE_LOG_S)
            if left_s == math.inf and self._runtime.loop.is_closed():
                break
            now = clock()
            self._check_loop(checked_at, now)
            checked_at = now
        self._forget_block()

    def _check_loop(self, checked_at: float, now: float) -> None:
        view, until, block = self._view(), self._runtime.gate.until, self._block
        if now < until or view is None or not _peers(view):
            self._forget_block()
        elif block is None or block.is_over:
            self._forget_block()
            # `post_stop` needs no contact, so a block can also begin long after its end.
            block = self._block = _Block(since=max(until, checked_at))
            with contextlib.suppress(RuntimeError):  # the loop has been closed
                self._runtime.loop.call_soon_threadsafe(block.end)
        elif (path := self._fenced_path()) is not None:
            self._judge(block, path, view, now)

    def _fenced_path(self) -> str | None:
        """Return the path of the running actor, if only contact keeps its successor away."""
        cell = running_cell(self._runtime)
        if cell is None or cell.gate is None:
            return None
        root = cell
        while (parent := root.parent) is not None:
            root = parent
        has_timers = root.path.removeprefix(PREFIX) in self._leases.fences
        return None if has_timers or is_unfenced(root.cls) else cell.path

    def _judge(self, block: _Block, path: str, view: MembershipView, now: float) -> None:
        """Apply the longer limit, unless the peers within reach are too few to survive."""
        strategy = self._strategy
        assert strategy is not None  # without one, contact never ends
        if block.dials is None:
            block.dials = PeerDials(_peers(view))
            # This also gives the loop time to resume, if the whole process was paused.
            block.replies_due_at = now + self._gossip.ack_timeout_s
        dials = block.dials
        dials.poll()
        limits = block_limits(strategy, self._gossip, self._downing, 1 + len(dials.accepted))
        in_reach = {view.self_id, *dials.accepted, *dials.refused}
        is_connected = strategy.survives(view.members, in_reach)
        limit_s = limits.connected_s if is_connected else limits.isolated_s
        block.exit_at = max(block.since + limit_s, block.replies_due_at)
        if now >= block.exit_at and not block.is_over:
            why = f"a successor is about to start beside code that blocks the event loop; {_REMEDY}"
            exit_fenced(why, path, log_s=limits.log_s)

    def _forget_block(self) -> None:
        block, self._block = self._block, None
        if block is not None and block.dials is not None:
            block.dials.close()


def _peers(view: MembershipView) -> list[NodeId]:
    return [m.id for m in view.members if m.id != view.self_id and m.status < Status.DOWN]
