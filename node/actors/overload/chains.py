"""Limit the calls of a method whose inner calls queue up, on this member or another.

An inner call is always admitted, because its handler must be able to finish. A host that begins one
*late*, after a wait in a queue, tells the caller. That passes the notice on if it serves an inner
call itself, so it reaches the member that has admitted the outer call. A handler that waits for an
outside service causes no notice at any depth, and neither does a hung entity or a silent member.
"""

from math import exp, inf

from node.actors.calls.ask import Asker
from node.actors.overload.limit import CALLS_MAX, EXCESS_MAX, FITTING_MIN, ConcurrencyLimit

QUEUED_MIN = 4  # with fewer messages behind it, a late call has waited for one slow handler
FIRST_WAIT_S = 1.5  # a shorter wait lowers a limit, but does not begin one
LATE_MIN = 1.5  # one late call proves nothing
MEMORY_S = 1.0  # for which late and ended calls count
DOUBLING_S = 6.0  # from the last cut; later doublings are ever faster
COUNTED_S = 3.0  # without cuts, an older call waits for something outside


class MethodLimit(ConcurrencyLimit):
    """While most calls have a late inner call, this is the number of calls that end in 0.6 s.
    Afterwards it grows, at first slowly, until it is no limit."""

    __slots__ = ("_began_at", "_cut_at", "_cut_to", "_late", "_noticed", "_noticed_at")

    def __init__(self, now: float) -> None:
        super().__init__(MEMORY_S)
        self._late = 0.0  # recent calls
        self._noticed: dict[Asker, float] = {}  # a tally of those that are pending
        self._cut_to = inf
        self._began_at = self._cut_at = self._noticed_at = now

    def notice(self, outer: Asker, waited_s: float, ended: float, now: float) -> None:
        """Count a call with a late inner call. `ended` is the limit that its throughput gives."""
        self.age(now)
        self._late *= exp((self._noticed_at - now) / MEMORY_S)
        self._noticed_at = now
        if outer not in self._noticed:
            outer.tallies = (self._noticed, *outer.tallies)
        if now >= self._noticed.get(outer, -inf) + MEMORY_S:
            self._noticed[outer] = now
            self._late += 1
        is_deep = waited_s >= FIRST_WAIT_S and now >= self._began_at + MEMORY_S
        is_limited = self.size(now) < CALLS_MAX
        if (is_deep or is_limited) and self._late > max(LATE_MIN, self.calls.ended / 2):
            self._cut_to = max(FITTING_MIN, min(self.size(now), ended))
            self._cut_at = now

    def is_needed(self, now: float) -> bool:
        return self.size(now) < CALLS_MAX or now < self._noticed_at + COUNTED_S

    def size(self, now: float, life_s: float = inf) -> float:
        # The growth ends at 16 doublings, far above `CALLS_MAX`, so the power cannot overflow.
        doublings = min((now - self._cut_at) / DOUBLING_S, 4.0) ** 2
        return float(self._cut_to * 2**doublings)

    def has_room(self, caller: int, cls: type, life_s: float, now: float) -> bool:
        """A caller with less than half of its share may exceed the limit, so that others yield."""
        self.age(now)
        if now > self._cut_at + MEMORY_S:
            self.dismiss(now - COUNTED_S, len(self.calls))
        size, own = self.size(now), len(self._callers[caller])
        is_light = own < size / len(self._callers) / 2
        return len(self.calls) + 1 <= (EXCESS_MAX * size if is_light else size)
