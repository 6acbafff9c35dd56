"""One check of the event loop: renew contact if the loop is blocked, and judge the block."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from typing import TYPE_CHECKING

from downing.block_deadline import CHECK_S, BlockDeadline
from node.system.fencing.renewer import Renewer, StartRequest

if TYPE_CHECKING:
    from node.control.environment.interface import Environment
    from node.settings.model import Settings
    from node.system.assembly import ClusterNode


class BlockWatch:
    """Create it on the loop. One other thread then calls `must_exit` every `wait_s`."""

    def __init__(
        self,
        settings: Settings,
        environment: Environment,
        node: ClusterNode,
        start_request: StartRequest,
        *,
        can_hold: bool,
    ) -> None:
        self._timings = settings.downing_settings()
        self._clock = environment.clock
        self._loop = node.runtime.loop
        self._gate = node.runtime.gate
        self._driver = node.driver
        self._renewer = Renewer(settings, environment, node, start_request)
        self.rule = BlockDeadline(self._timings, self._clock(), can_hold=can_hold)
        self._has_unread = False
        self._is_asked = False  # `_ran` is scheduled
        self._gate.watchers[self._renewer.recount] = None

    @property
    def until(self) -> float:
        """The end of the contact, whichever thread has won it. Any thread may ask."""
        return max(self._gate.until, self._renewer.until)

    @property
    def deadline(self) -> float:
        """The time from which no actor's code may block the loop. Any thread may ask."""
        return self.rule.at(self.until)

    @property
    def wait_s(self) -> float:
        """The time until the next check."""
        return 0.0 if self._has_unread else self.rule.wait_s

    def must_exit(self, actor_blocks: Callable[[], bool]) -> bool:
        """Make one check. `actor_blocks` says if an actor that may get a successor is running."""
        self._has_unread = False
        if self._driver.overdue_s > self._timings.ack_timeout_s:
            with contextlib.suppress(Exception):  # without the renewal, the deadline only comes
                self._has_unread = self._renewer.poll()
        now = self._clock()
        if not self._is_asked and now >= self.until - CHECK_S:
            self._is_asked = True
            with contextlib.suppress(RuntimeError):  # the loop has been closed
                self._loop.call_soon_threadsafe(self._ran)
        return self.rule.check(self.until, actor_blocks, now)

    def _ran(self) -> None:
        """Only a callback shows that the loop runs: a blocking handler can step the machines."""
        self.rule.loop_ran(self._clock())
        self._is_asked = False
