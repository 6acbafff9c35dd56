"""Track the local instance of a singleton: starts, stops, restart backoff and saved state."""

import math

from gossip.effects import Send
from gossip.membership import NodeId
from lease.backoff import doubled_s
from singleton.effects import StartInstance, StopCause, StopInstance
from singleton.events import InstanceChanged, InstanceEvent, StateTooLarge
from singleton.messages import HandOverState
from singleton.state import Context

STATE_BYTES_MAX = 64 * 1024  # handed-over state shares the lane of the control messages


class Instance:
    """The latest instance that was started on this member."""

    def __init__(self, context: Context) -> None:
        self.attempt = 0
        self.is_live = False  # started, and not terminated yet
        self.is_rivalled = False  # stopping because another instance is running
        self.was_moved = False  # stopped for a move
        self.started_at = self.restart_at = self.stopping_since = math.inf
        self.stop_reason = self.end_reason = ""
        self.saved: tuple[int, bytes] | None = None  # its epoch, and the state for its successor
        self._context = context
        self._name = context.type_name
        self._epoch = 0
        self._failures = 0

    def begin(self, epoch: int, state: bytes | None) -> None:
        """Start the first instance of a hosting period."""
        self._epoch = epoch
        self._failures = 0
        self.saved = None
        self.is_rivalled = False
        self.start(state)

    def start(self, state: bytes | None = None) -> None:
        """Start the next instance."""
        self.attempt += 1
        self.is_live = True
        self.restart_at = math.inf
        self.record(InstanceEvent.STARTING)
        self._context.out.append(StartInstance(self._name, self.attempt, state))

    def ended(self, reason: str) -> None:
        """Record that the instance has terminated."""
        self.is_live = False
        self.end_reason = reason or "no reason given"
        self.record(InstanceEvent.STOPPED, reason)

    def restart_later(self, now: float) -> None:
        """Schedule a restart with exponential backoff and jitter."""
        settings = self._context.settings
        max_s = settings.restart_backoff_max_s
        if now - self.started_at >= max_s:
            self._failures = 0
        backoff_s = doubled_s(settings.restart_backoff_s, self._failures, max_s)
        self._failures += 1
        self.started_at = math.inf
        jitter = 1.0 + 0.1 * self._context.rng.random()
        self.restart_at = now + backoff_s * jitter

    def stop(
        self, now: float, cause: StopCause, why: str, unguarded: bool = False, at_once: bool = False
    ) -> None:
        """Stop the instance, if one is live. See `StopInstance`."""
        self.stopping_since = now
        self.stop_reason = why
        self.is_rivalled = at_once
        if self.is_live:
            self.record(InstanceEvent.STOPPING, why)
            stop = StopInstance(self._name, self.attempt, cause, why, unguarded, at_once)
            self._context.out.append(stop)

    def abort(self, why: str) -> None:
        """Cut a graceful stop short, because another instance is running."""
        self.is_rivalled = True
        stop = StopInstance(self._name, self.attempt, StopCause.STOOD_DOWN, why, at_once=True)
        self._context.out.append(stop)

    def save(self, state: bytes | None, *, was_moved: bool) -> None:
        """Keep the state of a stopped instance, unless a rival has made it stale."""
        self.saved = None
        self.was_moved = was_moved
        if state is None or self.is_rivalled:
            return
        if len(state) > STATE_BYTES_MAX:
            self._context.publish(StateTooLarge(self._name, len(state)))
        else:
            self.saved = (self._epoch, state)

    def hand_over(self, peer: NodeId, epoch: int) -> None:
        """Send the saved state, unless `epoch` shows that another member has hosted since."""
        if self.saved is not None and self.saved[0] == epoch:
            self._context.out.append(Send(peer, HandOverState(self._name, *self.saved)))
        else:
            self.saved = None

    def record(self, event: InstanceEvent, detail: str = "") -> None:
        """Publish a history event."""
        self._context.publish(InstanceChanged(self._name, event, self.attempt, detail))
