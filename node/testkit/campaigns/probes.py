"""Find out whether callers get replies. An instance that runs but cannot answer is of no use."""

import contextlib
import math
from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping

from node.errors import TenureError
from node.testkit.sim_node import SimNode
from node.testkit.stage import Stage

ASK_S = 10.0
REPEAT_S = 2.0  # a lost request is not noticed, so the next one does not wait for its timeout
POLL_S = 0.1

Probe = Callable[[], Awaitable[object]]
"""Makes one call. It has failed if it raises `TenureError` or returns None."""


class Probes:
    """`probes_of(node)` returns that member's calls, by the singleton or entity that they go to."""

    def __init__(self, world: Stage, probes_of: Callable[[SimNode], Mapping[str, Probe]]) -> None:
        self._world = world
        self._probes_of = probes_of
        self._sent_at: dict[str, float] = {}  # by the description of the call
        self._answered: dict[str, float] = {}  # when its latest successful request was sent

    def unanswered(self, names: Iterable[str], since: float) -> list[str]:
        """Describe the calls of these members that have not succeeded `since`, and repeat them."""
        missing, now = [], self._world.now
        for node in (self._world[name] for name in names):
            if not node.opened or node.paused:
                missing.append(f"the calls of {node.name}, which is not running")
                continue
            for subject, probe in node.call(self._probes_of, node).items():
                call = f"the call of {node.name} to {subject}"
                if self._answered.get(call, -math.inf) < since:
                    missing.append(call)
                    if self._sent_at.get(call, -math.inf) < max(since, now - REPEAT_S):
                        self._sent_at[call] = now
                        node.call(node.loop.create_task, self._send(call, probe, now))
        return missing

    async def _send(self, call: str, probe: Probe, now: float) -> None:
        with contextlib.suppress(TenureError):
            if await probe() is not None:
                self._answered[call] = max(now, self._answered.get(call, now))

    def expect(self, names: Collection[str], within_s: float, when: str) -> list[str]:
        """Advance time until all calls of these members have succeeded. Return the violations."""
        since = self._world.now
        while missing := self.unanswered(names, since):
            if self._world.now > since + within_s:
                return [f"no reply for {within_s:g} s {when} to {missing[0]}"]
            self._world.run_for(s=POLL_S)
        return []
