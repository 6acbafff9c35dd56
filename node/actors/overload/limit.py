"""A concurrency limit that follows the throughput, and is shared fairly between callers.

By Little's law, calls take `wait_s` if as many are pending as end in that time. So that number is
the limit, whatever a call costs and whichever resource is short.

A burst is admitted beyond that. If calls are so slow that it outlasts their timeouts, expiry keeps
the queue shorter than any limit. An expired call therefore shows how many *fit* into a timeout.
"""

from collections import defaultdict
from itertools import islice, takewhile
from math import exp, inf
from typing import Any

from node.actors.calls.ask import Asker, time_left_s

BURST = 64  # calls that may be pending without any evidence of capacity
CALLS_MIN = 8  # the same during an overload
FITTING_MIN = 2  # one call runs, and the next is ready
FITTING_KEPT_S = 10.0  # from the last refusal or measurement
CALLS_MAX = 1024  # more fill no batch, and would be too many if calls suddenly cost more
GROWTH = 2  # a caller or a method may have this many calls pending for each that ended recently
# Callers below their share may exceed a limit, but many of them must not make it void.
EXCESS_MAX = 2  # times the limit, or times `BURST` if that is more
EXPIRING_EXCESS_MAX = 1.5  # times the calls that end in half a timeout, which leaves a quarter
LASTING_S = 0.25  # refusals for this long are an overload, or for `CALM_S` if calls are quick
CALM_S, CALM_MAX_S = 1.0, 3.0  # which ends after this long without one
STALL_S = 1.5  # a longer wait for the journal is an outage
AGE_EVERY_S = 0.05
TALLIES = 3  # in which a limit counts each call
FORGOTTEN = 0.05  # of a call, below which a tally is deleted


class Tally(dict[Asker, float]):
    """Pending calls with their times of admission. A call removes itself when it ends."""

    __slots__ = ("admitted", "refused")

    def __init__(self) -> None:
        # Ended and refused calls fade out of these within about the limit's `wait_s`.
        self.admitted = 0.0
        self.refused = 0.0

    @property
    def ended(self) -> float:
        """The calls that have ended recently."""
        return self.admitted - len(self)

    def fade(self, factor: float) -> None:
        """Let the past count for less."""
        self.admitted = len(self) + (self.admitted - len(self)) * factor
        self.refused *= factor


class ConcurrencyLimit:
    """The calls that wait for one resource or recipient."""

    __slots__ = (
        "_aged_at",
        "_callers",
        "_classes",
        "_measured_at",
        "_served",
        "_step_s",
        "_waited_s",
        "calls",
        "checked_from",
        "overloaded_until",
        "probed_from",
        "refused_at",
        "refusing_since",
        "wait_s",
    )

    def __init__(self, wait_s: float) -> None:
        self.wait_s = wait_s
        self.calls = Tally()
        self.probed_from = BURST // 2  # with fewer calls, it does not matter what they wait for
        self.checked_from = BURST  # with fewer, there is room except in an overload
        self.refusing_since = -inf
        self.refused_at = -inf
        self.overloaded_until = -inf
        self._callers = defaultdict[int, Tally](Tally)
        self._classes = defaultdict[type, Tally](Tally)
        self._aged_at = -inf
        self._waited_s = 0.0  # the recent peak of the median age
        self._step_s = 0.0  # the wait per pending call; 0 unless calls have expired
        self._measured_at = -inf
        self._served = 0

    def fitting(self, life_s: float) -> float:
        """Return how many calls end in half of `life_s`. It is infinite unless some expire."""
        return max(FITTING_MIN, life_s / 2 / self._step_s) if self._step_s else inf

    def is_needed(self, now: float) -> bool:
        """Return whether recent refusals or expiries have taught it something."""
        self.age(now)
        return now < self.refused_at + CALM_S or self._step_s > 0

    def expired(self, asker: Asker, count: int, now: float) -> None:
        """Learn from a call that has expired in a queue of `count`.

        Those of that queue that do not expire too are as many as can be served in a timeout.
        """
        admitted_at = now + time_left_s(asker, now) - asker.life_s
        if admitted_at > self._measured_at:
            self._measured_at = now
            self._served = count
        self._served = max(1, self._served - 1)
        self._step_s = max(self._step_s, asker.life_s / self._served)
        self.checked_from = FITTING_MIN

    def size(self, now: float, life_s: float = inf) -> float:
        """Return how many calls may be pending for one with `life_s` left to be admitted."""
        floor = min(CALLS_MIN if now < self.overloaded_until else BURST, self.fitting(life_s))
        # `ended` is the throughput of `wait_s`. Only a part of it counts if this call must end
        # sooner, in half of its life, or if the pending calls have in fact waited longer.
        part = min(self.wait_s, life_s / 2) / max(self.wait_s, self._waited_s)
        return min(CALLS_MAX, max(floor, self.calls.ended * part))

    def ended(self, cls: type, now: float) -> float:
        """Return how many calls of a method have recently ended or stopped counting."""
        self.age(now)
        return self._classes[cls].ended

    def has_room(self, caller: int, cls: type, life_s: float, now: float) -> bool:
        """Return whether a call may be admitted, by its caller, its method and all calls."""
        self.age(now)
        own, alike = self._callers[caller], self._classes[cls]
        # The speed of other callers and methods says nothing about the cost of this one.
        if len(own) >= max(BURST, GROWTH * own.ended):
            return False
        method_size = max(BURST, GROWTH * alike.ended)
        if len(alike) >= method_size:
            return self._may_exceed(own, len(alike), method_size, life_s)
        total_size = self.size(now, life_s)
        if len(self.calls) >= total_size:
            return self._may_exceed(own, len(self.calls), total_size, life_s)
        return True

    def _may_exceed(self, own: Tally, count: int, size: float, life_s: float) -> bool:
        """Return whether a caller may add to the `count` calls that have filled a limit of `size`.

        It may if it has or asks for less than its share. The other callers then have to yield.
        """
        callers = len(self._callers)
        share = size / callers
        is_within_share = len(own) + 1 <= share
        # A share of a small limit can be less than one call, so "few" is a share of a burst. It is
        # also less than half of the pending calls, so that a lone caller never counts as light.
        reserve = max(size, BURST)
        has_few = len(own) < min(reserve / callers, count / 2)
        is_light = has_few and own.ended + own.refused < share
        most = min(EXCESS_MAX * reserve, EXPIRING_EXCESS_MAX * max(size, self.fitting(life_s)))
        return (is_light or is_within_share) and count < most

    def add(self, asker: Asker, caller: int, cls: type, now: float) -> None:
        """Count an admitted call."""
        if now >= self._aged_at + AGE_EVERY_S:
            self.age(now)
        tallies = self.calls, self._callers[caller], self._classes[cls]
        for tally in tallies:
            tally[asker] = now
            tally.admitted += 1
        asker.tallies += tallies

    def refuse(self, caller: int, now: float, stalled_since: float, excused_until: float) -> bool:
        """Count a refusal, and return whether it is due to overload.

        It is not if nothing could end since the refusals began, or before `excused_until`.
        """
        self._callers[caller].refused += 1
        if now >= max(self.refused_at + LASTING_S, self.overloaded_until):
            # Slow calls fill even the smallest limit gradually, which counts as a beginning.
            middle = islice(self.calls.values(), BURST // 2, None)
            self.refusing_since = next(middle, now) if self.calls.ended < BURST else now
        self.refused_at = now
        lasting_s = LASTING_S if self.calls.ended < BURST else CALM_S
        is_lasting = now >= max(self.refusing_since + lasting_s, excused_until)
        if stalled_since > self.refusing_since and is_lasting:
            # A loop that is far behind also reads the next calls late.
            behind_s = now - next(iter(self.calls.values()), now)
            self.overloaded_until = now + min(max(CALM_S, behind_s), CALM_MAX_S)
        return now < self.overloaded_until

    def dismiss(self, before: float, most: int) -> int:
        """Count up to `most` calls that were admitted `before` as ended. Return their number."""
        calls = takewhile(lambda each: each[1] < before, self.calls.items())
        old = list(islice((asker for asker, _ in calls), most))
        for asker in old:
            first = [each is self.calls for each in asker.tallies].index(True)
            for tally in asker.tallies[first : first + TALLIES]:
                tally.pop(asker, None)
        return len(old)

    def age(self, now: float) -> None:
        """Apply the time that has passed."""
        if now < self._aged_at + AGE_EVERY_S:
            return
        factor = exp((self._aged_at - now) / self.wait_s)
        self._aged_at = now
        # Calls that end in one late batch would otherwise justify a batch of any size.
        middle = islice(self.calls.values(), len(self.calls) // 2, None)
        self._waited_s = max(self._waited_s * factor, now - next(middle, now))
        self.calls.fade(factor)
        if self._step_s and now > max(self.refused_at, self._measured_at) + FITTING_KEPT_S:
            self._step_s = 0.0
            self.checked_from = BURST
        self.probed_from = BURST if self.calls.ended >= CALLS_MAX else BURST // 2
        _fade_all(self._callers, factor)
        _fade_all(self._classes, factor)


def _fade_all(tallies: dict[Any, Tally], factor: float) -> None:
    for key, tally in list(tallies.items()):
        tally.fade(factor)
        if tally.admitted + tally.refused < FORGOTTEN:
            del tallies[key]
