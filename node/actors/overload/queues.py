"""Measure the queues that all actors of a member share: for turns, and for the journal.

A call that sleeps, or waits for its own recipient, must not count as load. So while many calls are
pending, a probe goes through the shared queues in *rounds*. A call that has outlasted `ROUNDS` of
them waits for something else. Under overload, rounds are so slow that calls end first.
"""

from collections import deque
from collections.abc import Callable
from contextvars import Context
from math import inf

from node.actors.calls.ask import Asker
from node.actors.overload.limit import STALL_S, ConcurrencyLimit
from node.actors.turns import TurnQueue

WAIT_S = 0.6  # how long an admitted call takes during an overload
ROUNDS = 8  # a cold write passes the queues this often
PAUSE_S = 0.01  # between rounds
LAG_S = 0.002  # a probe that is later has waited for the CPU
PACE_MIN_PER_S, DOUBLING_S, DOUBLINGS_MAX = 25.0, 3.0, 12
EXCUSED_MAX_S = 10.0  # a backlog is no overload for as long as its outage has lasted, up to this
FAILOVER_MAX_S = 120.0  # from a member's removal to the start of its actors elsewhere
# A distant database is slow without any queue, so calls get the time of several small commits.
SMALL_BATCH, ROUND_TRIPS, WAIT_MAX_S = 4, 6, 10.0


class SharedQueues:
    """`stored` limits the calls that need the journal, and `unstored` the others, which therefore
    go on during an outage."""

    def __init__(self, runtime: TurnQueue, may_act: Callable[[], bool]) -> None:
        self.stored = ConcurrencyLimit(WAIT_S)
        self.unstored = ConcurrencyLimit(WAIT_S)
        # The journal's client enters since when each kind of request has waited for a success.
        self.unanswered: dict[str, float] = {}
        self.is_probing = False
        self._dismissed_at = -inf
        self._round_s = 0.0
        self._runtime = runtime
        self._may_act = may_act
        self._rounds = {
            limit: deque[float](maxlen=ROUNDS) for limit in (self.stored, self.unstored)
        }
        self._excused_until = dict.fromkeys(self._rounds, -inf)
        self._lost_at = -inf  # when a member was last lost
        self._probed_at = 0.0
        self._probes_until = -inf  # however few calls are pending
        self._slowed_at = -inf
        self._slowed_per_s = PACE_MIN_PER_S
        self._allowance = 0.0  # the calls that may stop counting now
        self._sampled_s = 0.0
        self._busy_part = 0.0  # of the recent time, in which actors waited for the CPU

    def cause(self, limit: ConcurrencyLimit, now: float) -> str:
        """Return what the calls of a limit mostly wait for: `cpu` or `database`."""
        is_probe_late = self.is_probing and now > self._probed_at + 10 * PAUSE_S
        is_busy = is_probe_late or self._busy_part >= 0.5
        return "cpu" if limit is self.unstored or is_busy else "database"

    def stalled_since(self, limit: ConcurrencyLimit) -> float:
        """Return since when the calls of a limit have waited for the journal or for authority."""
        if not self._may_act():
            return -inf
        return min(self.unanswered.values(), default=inf) if limit is self.stored else inf

    def outage_since(self, limit: ConcurrencyLimit, now: float) -> float:
        """Like `stalled_since`, but a loop that reads the journal's replies late is no outage."""
        is_late = self._lag_s(now) > WAIT_S
        return inf if is_late and self._may_act() else self.stalled_since(limit)

    def expired(self, limit: ConcurrencyLimit, asker: Asker, now: float) -> None:
        """Take a call that has expired. The probe shows whether it has waited for these queues."""
        if self.explains(asker.life_s / 2, now):
            limit.expired(asker, len(limit.calls) + 1, now)

    def explains(self, waited_s: float, now: float) -> bool:
        """Return whether the run queue can have caused a wait, and go on probing for a while."""
        is_behind = ROUNDS * self._lag_s(now) > waited_s
        self._probes_until = max(self._probes_until, now + min(2 * waited_s, WAIT_MAX_S))
        if not self.is_probing:
            self.start_round()
        return is_behind

    def _lag_s(self, now: float) -> float:
        """Return how long the probe waits for its turn, or 0 if none is sent."""
        return max(self._round_s, now - self._probed_at) if self.is_probing else 0.0

    def excused_until(self, limit: ConcurrencyLimit, now: float) -> float:
        """Return until when a backlog is due to an outage or a failover.

        That also holds for the recipients of the limit's calls.
        """
        self._note_outage(limit, now)
        return self._excused_until[limit]

    def member_lost(self) -> None:
        """Expect a failover. This member may have taken over before it has heard of the loss."""
        self._lost_at = self._runtime.clock()
        self.took_over()

    def took_over(self) -> None:
        """Expect the calls that have waited for a shard or singleton, if its host was lost."""
        now = self._runtime.clock()
        if now < self._lost_at + FAILOVER_MAX_S:
            for limit in self._rounds:
                self._excuse(limit, now + EXCUSED_MAX_S)

    def _note_outage(self, limit: ConcurrencyLimit, now: float) -> None:
        outage_s = now - self.outage_since(limit, now)
        if outage_s >= STALL_S:
            self._excuse(limit, now + min(outage_s, EXCUSED_MAX_S))

    def _excuse(self, limit: ConcurrencyLimit, until: float) -> None:
        self._excused_until[limit] = max(self._excused_until[limit], until)

    def committed(self, count: int, took_s: float) -> None:
        """Learn the distance to the journal from a batch of `count` commits."""
        wait_s = ROUND_TRIPS * took_s
        if wait_s <= WAIT_S:
            self.stored.wait_s = WAIT_S
        elif wait_s < self.stored.wait_s or (count <= SMALL_BATCH and self._is_idle):
            self.stored.wait_s = min(wait_s, 2 * self.stored.wait_s, WAIT_MAX_S)

    @property
    def _is_idle(self) -> bool:
        return self.is_probing and self._busy_part < 0.1 and not self._runtime.turns

    def start_round(self) -> None:
        """Send the probe, after a pause."""
        runtime = self._runtime
        self.is_probing = True
        self._probed_at = runtime.clock()
        runtime.loop.call_later(PAUSE_S, runtime.ready, self._probed, context=Context())

    def _pace(self, took_s: float, now: float) -> None:
        """Calls may compute after they have slept. So after a slow round in an overload, sleeping
        calls make room only as fast as calls end, and that rate doubles every `DOUBLING_S`."""
        per_s = self._slowed_per_s * 2 ** min((now - self._slowed_at) / DOUBLING_S, DOUBLINGS_MAX)
        is_overload = any(self._probed_at < each.overloaded_until for each in self._rounds)
        if (
            is_overload
            and took_s > WAIT_S / 2
            and self._probed_at < self._dismissed_at + DOUBLING_S
        ):
            ended_per_s = sum(limit.calls.ended / limit.wait_s for limit in self._rounds)
            per_s = self._slowed_per_s = max(PACE_MIN_PER_S, min(0.8 * per_s, ended_per_s))
            self._slowed_at = now
        self._allowance = min(self._allowance, 1.0) + per_s * min(took_s, WAIT_S / 2)

    def _probed(self) -> None:
        now = self._runtime.clock()
        took_s = self._round_s = now - self._probed_at
        busy_part = 1.0 if took_s > PAUSE_S + LAG_S else 0.0  # of this round
        # The average weighs each round by its length, and the past by at most `WAIT_S`.
        self._sampled_s = min(self._sampled_s, WAIT_S) + took_s
        self._busy_part += (busy_part - self._busy_part) * took_s / self._sampled_s
        self._pace(took_s, now)
        for limit, ends in self._rounds.items():
            limit.age(now)
            self._note_outage(limit, now)  # its backlog may reach a limit only afterwards
            if not ends or self.stalled_since(limit) >= ends[-1]:
                ends.append(now)
            if len(ends) == ROUNDS and (count := limit.dismiss(ends[0], int(self._allowance))):
                self._allowance -= count
                self._dismissed_at = now
        self.is_probing = False
        if now < self._probes_until or any(
            len(each.calls) >= each.probed_from or now < each.overloaded_until
            for each in self._rounds
        ):
            self.start_round()
        else:
            self._sampled_s = self._round_s = 0.0
            self._slowed_at = -inf
