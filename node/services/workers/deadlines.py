"""When a keeper interrupts and kills a call, given the authority of the task that made it."""

import contextlib
import math
from collections.abc import Callable, Iterator
from typing import NamedTuple

from node.actors.gating.authority import ALWAYS, Authority
from node.actors.gating.guard import Guard
from node.actors.gating.scope import PARKED_SHARE, TaskScope

KILL_SHARE = 0.8  # of the grace period; the rest is for the keeper's kernel timer


class Deadlines(NamedTuple):
    """The times of SIGINT and SIGKILL."""

    interrupt_at: float
    kill_at: float


NEVER = Deadlines(math.inf, math.inf)


class Caller:
    """The task that makes one call. `guard` is None unless a gated actor's code has started it."""

    def __init__(self, guard: Guard | None) -> None:
        self._guard = guard
        self._until = -math.inf

    def deadlines(self, now: float) -> Deadlines:
        """Return the call's deadlines. An authority that has just been revoked ends `now`."""
        scope = self._scope()
        if scope is None:
            return NEVER
        self._until = max(scope.authority.open_until, min(self._until, now))
        if self._until == math.inf:
            return NEVER
        grace_s = scope.authority.grace_s
        return Deadlines(self._until + PARKED_SHARE * grace_s, self._until + KILL_SHARE * grace_s)

    @contextlib.contextmanager
    def watched(self, moved: Callable[[], None]) -> Iterator[None]:
        """Call `moved` whenever the gate moves, since the loop may stall before the next poll."""
        guard = self._guard
        scope = None if guard is None else guard.scope or guard.origin
        authority = ALWAYS if scope is None else scope.authority
        Authority.watch(authority, moved)  # `FencedAuthority.watch` would displace the watchdog
        try:
            yield
        finally:
            Authority.unwatch(authority, moved)

    def _scope(self) -> TaskScope | None:
        """Return the scope that gates the task, or may do so.

        The gate decides on a task that nothing awaits only once it has closed. The loop may be
        blocked by then, so until that decision the task counts as gated.
        """
        guard = self._guard
        if guard is None:
            return None
        if guard.scope is None and guard.origin is not None:
            if guard.origin.authority.is_open:
                return guard.origin
            guard.origin.prepare_for_closed_gate()
        return guard.scope
