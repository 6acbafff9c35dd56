"""Blocks of a simulated member's event loop, with the real renewal of contact and deadline.

The fencer's thread and the alarm are models. The thread's checks are actions of the timeline, and
its requests to the store run on a loop of their own.
"""

import math
from collections.abc import Callable, Coroutine
from typing import Any

from downing.block_deadline import CHECK_S
from node.system.fencing.blocks import BlockWatch
from node.testkit.loop import SimLoop
from node.testkit.sim_node import SimNode
from node.testkit.timeline import Timeline

_AFTER_CHECK_S = 1e-6  # the loop resumes only once a check has let it


class SimBlocks:
    """The blocks of one process. `fence` ends it, and `thread` is the loop for its requests."""

    def __init__(
        self, timeline: Timeline, node: SimNode, thread: SimLoop, fence: Callable[[], None]
    ) -> None:
        member, settings = node.system._node, node.system.settings
        assert member is not None
        assert node.transport is not None
        self._timeline = timeline
        self._loop = node.loop
        self._transport = node.transport
        self._clock = node.environment.clock
        self._gate = member.runtime.gate
        self._thread = thread
        self._fence = fence
        self._watch = BlockWatch(settings, node.environment, member, self._start, can_hold=True)
        self._ends_at = math.inf
        self._is_actor = False

    @property
    def is_acting(self) -> bool:
        """Whether an actor's code may be running: a call into C has until the exit to return."""
        return self._is_actor and self._clock() < self._watch.deadline + self._watch.rule.ahead_s

    def begin(self, s: float) -> None:
        """Block the loop, which must be free. Without contact, it cannot be an actor's code."""
        self._is_actor = self._gate.is_open(self._clock())
        self._ends_at = self._timeline.now + s
        self._transport.overheard = []
        self._check_at(self._timeline.now + CHECK_S)

    def _start(self, request: Coroutine[Any, Any, None]) -> None:
        self._thread.create_task(request)

    def _check_at(self, at: float) -> None:
        self._loop.occupy(at + _AFTER_CHECK_S)
        self._timeline.at(at, self._check)

    def _check(self) -> None:
        now = self._timeline.now
        if self._loop.paused_until == math.inf:
            self._thread.kill()
        elif self._loop.paused_until > now:
            self._check_at(self._loop.paused_until)
        elif self._watch.must_exit(lambda: self._is_actor):
            self._thread.kill()
            self._fence()
        elif now < self._ends_at or (self._is_actor and self._clock() >= self._watch.deadline):
            self._check_at(now + self._watch.wait_s)
        else:
            self._is_actor = False
            self._transport.overheard = None
