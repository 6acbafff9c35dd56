"""The life cycle of one item of stored work, as a pure state machine.

    From          On                                                 To
    WAITING       its time has come                                  DUE
    DUE           `started`                                          RUNNING
    RUNNING       it succeeds, or a handler cancels it               its row is deleted
                  `interrupted` by a move or a restart               DUE
                  `failed`                                           BACKING_OFF
                  `lost` with its member                             DUE, or BACKING_OFF (postponed)
                  either of these, without attempts left             ENDED
                  `rested`, because a job only waits                 WAITING
    BACKING_OFF   `wait_s` has passed                                DUE
                  `blocked`: its failure has cost the lease          BACKING_OFF (perhaps postponed)
    any above     `parked`, because this code cannot read it         PARKED
    PARKED        the code can read it                               DUE

A `Status` is immutable, and each event returns the next one. `PendingWork` is the driver.

Progress is judged when an attempt fails, because a later commit may undo an earlier one. The
attempt has advanced if it has stored a step, or its commits have left a net change. Some jobs
change the state in every attempt without getting anywhere, so advancing gives back the attempts,
but only a steady attempt also gives back the backoff and the lost members.
"""

import enum
import math
from typing import NamedTuple

from lease.backoff import doubled_s

DELAYS_S = (1.0, 2.0, 4.0, 8.0, 16.0, 32.0, 60.0)
JITTER = 0.25  # the largest part of a delay that is left out
FAILURES_PER_DELAY = 4  # attempts that advance move on to the next delay after this many failures
COMMITS_KEPT = 16  # of the first and of the latest: a next attempt repeats one or the other
# The backoff and the count of crashes start again only if an attempt advances after this long.
STEADY_S = 60.0
IDLE_LOSSES_MAX = 5  # in quick succession; beyond them, a job that seems idle is the likely cause
POSTPONED_S, POSTPONED_MAX_S = 120.0, 1800.0
PARKED_S = 60.0  # between two checks: a class may be imported late
EXCUSED = "before it was back at its wait: "  # begins the stored error of an excused replay


class Phase(enum.IntEnum):
    """Where an item is in its life cycle. The numbers are stored."""

    WAITING = 0
    DUE = 1
    RUNNING = 2
    BACKING_OFF = 3
    PARKED = 4
    ENDED = 5


class Committed(enum.IntEnum):
    """Whether a job has committed progress since its last failure. The numbers are stored."""

    NO = 0
    EARLY = 1
    STEADY = 2  # after its attempt had run for `STEADY_S`


class Rules(NamedTuple):
    """The limits of one kind of work."""

    lost_max: int = 2  # it is postponed once it has lost this many members
    attempts: int | None = None
    delays_s: tuple[float, ...] = DELAYS_S  # after each failure; the last one repeats
    stored_from_s: float = math.inf  # a backoff of this length moves the row's due time


class Status(NamedTuple):
    """The phase of an item, and the history that decides its next ones."""

    phase: Phase = Phase.WAITING
    used: int = 0  # the attempts that count towards `Rules.attempts`
    failures: int = 0  # attempts that raised
    lost: int = 0  # attempts that lost their member
    blamed: int = 0  # the uid of the last of those members
    error: str = ""  # why it is failing, postponed or parked; empty if it is none of these
    since: float = 0.0  # the Unix time from which it has had an `error`
    is_postponed: bool = False
    committed: Committed = Committed.NO
    net_change: int = 0  # of a job's commits since its last failure; see `net_changes.py`
    commits: tuple[int, ...] = ()  # digests of a job's first and latest unkeyed commits
    run_id: bytes = b""  # tells this run of a reminder from the others under its key
    interruptions: int = 0  # of a job, since it has last advanced
    is_idle: bool = False  # the running attempt of a job only waits, although it cannot rest
    wait_s: float = 0.0  # from the event that led here until it is due again; not stored

    @property
    def attempt(self) -> int:
        """The number of the next or running attempt."""
        return 1 if self.committed else self.used + 1

    @property
    def has_history(self) -> bool:
        """Whether the item has used an attempt, has lost a member or has an error."""
        return bool(self.used or self.lost or self.error)

    @property
    def is_excused(self) -> bool:
        """Whether the error is that of a job's excused replay, which may also have parked it."""
        return self.error.removeprefix("MessageError: ").startswith(EXCUSED)

    def is_wait_stored(self, rules: Rules) -> bool:
        """Return whether the backoff moves the row's due time, so that its entity can passivate."""
        is_long = self.is_postponed or self.wait_s >= rules.stored_from_s
        return self.phase is Phase.BACKING_OFF and is_long

    def due(self) -> Status:
        """Return the status of an item that can be read, and whose time has come."""
        if self is NEW:
            return _DUE
        # An excused job keeps its error, because `since` limits the excuse across deploys.
        error = "" if self.phase is Phase.PARKED and not self.is_excused else self.error
        return self._replace(phase=Phase.DUE, error=error, is_postponed=False, wait_s=0.0)

    def started(self, rules: Rules) -> Status:
        """Return the status for a new attempt: RUNNING, or ENDED if a deploy has left it none."""
        if self is NEW or self is _DUE:
            return _RUNNING
        phase = Phase.ENDED if self._has_no_attempts_left(rules) else Phase.RUNNING
        return self._replace(phase=phase, is_idle=False)

    def idled(self, idle_s: float | None) -> Status:
        """Return the status of a job that has only waited for `idle_s`, or works again if None."""
        if idle_s is None:
            return self._replace(is_idle=False) if self.is_idle else self
        status = self._replace(is_idle=True, error="")
        return status._replace(lost=0, blamed=0) if idle_s >= STEADY_S else status

    def rested(self, *, keeps_failures: bool) -> Status:
        """Return the status of a job that only waits. A wait for a permit `keeps_failures`."""
        if keeps_failures and (status := self._judged()).used:
            return status._replace(phase=Phase.WAITING, error="", is_idle=False)
        return Status(commits=self.commits)

    def spared(self) -> Status:
        """Return the status with one attempt given back, so that the next failure uses none."""
        status = self._judged()
        return status._replace(used=status.used - 1)

    def exhausted(self, rules: Rules) -> Status:
        """Return the status with all attempts used, if they are finite."""
        return self if rules.attempts is None else self._judged()._replace(used=rules.attempts)

    def interrupted(self) -> Status:
        """Return the status after a move or restart has ended the attempt, which is not counted."""
        return self._replace(phase=Phase.DUE)

    def changed(self, change: int) -> Status:
        """Return the status with a commit's `change` added to `net_change`, if attempts are
        used."""
        return self._replace(net_change=(self.net_change + change) % 2**64) if self.used else self

    def progressed(self, ran_s: float) -> Status:
        """Return the status after a commit that may be progress, `ran_s` into the attempt."""
        if not self.used:
            return self._replace(error="") if self.is_excused and ran_s >= STEADY_S else self
        committed = Committed.STEADY if ran_s >= STEADY_S else Committed.EARLY
        return self._replace(committed=max(committed, self.committed), error="")

    def with_commit(self, digest: int) -> Status:
        """Return the status with the digest of a job's unkeyed commit added to `commits`."""
        first, later = self.commits[:COMMITS_KEPT], self.commits[COMMITS_KEPT:]
        return self._replace(commits=(*first, *later[1 - COMMITS_KEPT :], digest))

    def failed(self, rules: Rules, error: str, now: float, spread: float) -> Status:
        """Return the status after the attempt has raised: BACKING_OFF, or ENDED after the last.
        `now` is the Unix time, and `spread` is random in [0, 1)."""
        status = self._judged()._with_error(error, now)
        status = status._replace(used=status.used + 1, failures=status.failures + 1)
        if status._has_no_attempts_left(rules):
            return status._replace(phase=Phase.ENDED)
        step = max(min(status.used, status.failures) - 1, status.failures // FAILURES_PER_DELAY)
        delay_s = rules.delays_s[min(step, len(rules.delays_s) - 1)]
        return status._replace(phase=Phase.BACKING_OFF, wait_s=delay_s * (1 - JITTER * spread))

    def was_lost(
        self, rules: Rules, uid: int, now: float, spread: float = 0.0, count: int = 1
    ) -> Status:
        """Return the status after `count` members were lost during the attempt: due again,
        postponed or ended. `uid` is the last of those members, or 0 if it is unknown."""
        status = self._judged()
        used = status.used + (0 if self.is_idle and status.lost < IDLE_LOSSES_MAX else count)
        status = status._replace(used=used, lost=status.lost + count, blamed=uid)
        if status._has_no_attempts_left(rules):
            return status._replace(phase=Phase.ENDED)
        if status.lost < rules.lost_max:
            return status._replace(phase=Phase.DUE)
        wait_s = doubled_s(POSTPONED_S, status.lost - rules.lost_max, POSTPONED_MAX_S)
        if status.lost > rules.lost_max:
            # Items that run together are blamed together, until this separates them.
            wait_s *= 1 - JITTER * spread
        status = status._with_error(f"postponed: it lost {status.lost} members", now)
        return status._replace(phase=Phase.BACKING_OFF, is_postponed=True, wait_s=wait_s)

    def blocked(self, rules: Rules, error: str, now: float) -> Status:
        """Return the status with its latest failure counted as a lost member instead."""
        status = self._replace(used=self.used - 1, failures=self.failures - 1)
        return status.was_lost(rules, 0, now)._replace(phase=Phase.BACKING_OFF, error=error)

    def acquitted(self) -> Status:
        """Return the status without its latest loss, because that member is alive after all."""
        return self._replace(used=max(0, self.used - 1), lost=self.lost - 1, blamed=0)

    def parked(self, why: str, now: float) -> Status:
        """Return the status of an item that this code cannot read or run. No attempt is used."""
        status = self._with_error(why, now)
        return status._replace(phase=Phase.PARKED, is_postponed=False, wait_s=PARKED_S)

    def ended(self, error: str, now: float) -> Status:
        """Return the status of a job without attempts left, which is kept for operators to see."""
        return Status(Phase.ENDED, failures=self.failures + self.lost, error=error, since=now)

    def _judged(self) -> Status:
        """Return the status with its attempts given back, if the ending attempt has advanced."""
        status = self._replace(committed=Committed.NO, net_change=0)
        if not (self.committed and self.net_change):
            return status
        if self.committed is Committed.STEADY:
            return status._replace(used=0, failures=0, lost=0, blamed=0)
        return status._replace(used=0)

    def _has_no_attempts_left(self, rules: Rules) -> bool:
        return rules.attempts is not None and self.attempt > rules.attempts

    def _with_error(self, error: str, now: float) -> Status:
        return self._replace(error=error, since=self.since if self.error else now)


# Nearly all items only ever have these.
NEW = Status()
_DUE = Status(Phase.DUE)
_RUNNING = Status(Phase.RUNNING)
