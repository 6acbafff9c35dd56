"""Let jobs finish before their actors leave a healthy member. Messages are handled meanwhile.

A *drain* covers a leaving member, a shard that a rebalance moves, or a singleton that an operator
moves. It lasts at most twice the longest `drain_s` of its jobs:

1. Each running job gets its whole `drain_s`.
2. Its attempt then has to end, which gives its running steps `drain_s` more (`ending.py`).

A new attempt that would prolong the drain is *held back* for the next host, unless something waits
for that job. Nothing of this is stored: the job's row simply stays due.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, NamedTuple, cast

from node.actors.calls.ask import time_left_s
from node.actors.runtime import Runtime
from node.jobs.awaiting.watcher_rows import is_watched
from node.storage.formats.job_rows import JOB_PREFIX
from node.storage.work.life_cycle import Phase
from node.storage.work.pending import PendingWork

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt
    from node.jobs.entry import JobEntry

REVIEW_S = 0.05
URGENT_S = 30.0  # what is left of a caller's timeout when its job begins after all
HAND_OFF_S = 5.0  # what a caller needs beyond the drain's end, to get a result from the next host
REQUEST_HOLDS_S = 4.0  # after which a move counts as called off; longer than a hand-off's beginning


class Drain:
    """The jobs of one drain, which must be over within `limit_s`. Times are loop times."""

    def __init__(self, jobs: Iterable[JobEntry], now: float, limit_s: float) -> None:
        self.is_over = False  # the actors may move, and no attempt begins any more
        self.held_back: dict[JobEntry, None] = {}
        self._began_at = now
        self._limit = now + limit_s
        self._longest_s = 0.0  # the longest `drain_s` of all jobs that have run in this drain
        self._deadlines: dict[JobEntry, float] = {}  # until when each running job is waited for
        self._until = now  # the last of those deadlines
        self._attempts: dict[Attempt, None] = {}  # the current ones that have worked in this drain
        self._stopped: set[bytes] = set()  # the rows of the jobs whose attempts have had to end
        self._urgent: set[JobEntry] = set()  # held back until their callers were about to time out
        for job in jobs:
            self.wait_for(job, now)
        self.review(now)

    @property
    def _latest_end(self) -> float:
        return min(self._limit, self._began_at + 2 * self._longest_s)

    def wait_for(self, job: JobEntry, now: float) -> None:
        """Give a running job its `drain_s` from now on."""
        self.held_back.pop(job, None)
        self._longest_s = max(self._longest_s, job.drain_s)
        self._deadlines[job] = now + job.drain_s
        self._until = max(self._until, now + job.drain_s)

    def admits(self, job: JobEntry, now: float) -> bool:
        """Return whether a job may begin an attempt, or continue after a rest."""
        if self.is_over or job.key in self._stopped:
            return False
        drain_s = job.drain_s
        fits = now + drain_s < self._until and now + 2 * drain_s <= self._latest_end
        if fits or self._cannot_wait(job):
            return True
        if now >= self._began_at + max(drain_s, self._longest_s):
            return False
        # A running job has its whole `drain_s` also for a short rest, and for its children.
        if job.attempt in self._attempts or job.is_child or is_watched(job.work, job.name):
            return True
        # The caller of `JOB.result` has a timeout, which the wait for the next host could exceed.
        return bool(job.callers) and now + drain_s <= self._limit

    def review(self, now: float) -> None:
        """Begin the jobs that are awaited by now, and end the attempts whose time is up."""
        if self.is_over:
            return
        self._forget_finished(now)
        for job in list(self.held_back):
            if job not in self._urgent and self._caller_would_time_out(job, now):
                self._urgent.add(job)
                self._stopped.discard(job.key)
            if not _is_due(job):
                del self.held_back[job]
            elif self.admits(job, now):
                del self.held_back[job]
                job.work.hurry(job)
        for job in self._deadlines:
            has_had_time = now >= self._began_at + job.drain_s and not self._cannot_wait(job)
            if has_had_time and now + job.drain_s >= self._latest_end:
                self._stop(job, now)
        # Until here, a job that has had its time goes on, because the drain lasts anyway.
        if now >= self._until:
            for job in self._deadlines:
                self._stop(job, now)
        self.is_over = now >= min(self._until, self._latest_end)

    def _cannot_wait(self, job: JobEntry) -> bool:
        return job in self._urgent or _blocks_a_job(job)

    def _caller_would_time_out(self, job: JobEntry, now: float) -> bool:
        needed_s = min(URGENT_S, self._latest_end - now + HAND_OFF_S)
        return any(time_left_s(each, job.work.runtime.clock()) < needed_s for each in job.callers)

    def _forget_finished(self, now: float) -> None:
        deadlines = self._deadlines.items()
        self._deadlines = {job: at for job, at in deadlines if job.is_current and job.has_record}
        self._until = max(self._deadlines.values(), default=now)
        attempts = *self._attempts, *(job.attempt for job in self._deadlines)
        self._attempts = dict.fromkeys(each for each in attempts if each and each.is_current)

    def _stop(self, job: JobEntry, now: float) -> None:
        """Have a job's attempt end, and wait for its running steps."""
        if job.attempt is not None and job.key not in self._stopped:
            self._stopped.add(job.key)
            job.attempt.ending.is_drained = True
            if job.attempt.ending.has_working_step:
                self.wait_for(job, now)

    def call_off(self) -> None:
        """Let the jobs that are still on this member go on."""
        for attempt in self._attempts:
            attempt.ending.call_off()
        for job in self.held_back:
            if _is_due(job):
                job.work.arm(job)


def _is_due(job: JobEntry) -> bool:
    return job.is_current and job.status.phase is Phase.DUE


def _blocks_a_job(job: JobEntry) -> bool:
    """Return whether running work awaits `JOB.result`, and so cannot finish before this job."""
    return any(caller.is_background for caller in job.callers)


class _Move(NamedTuple):
    drain: Drain
    expires_at: float
    drained: Callable[[], None]


Scope = tuple[str, int | None]
"""What moves: a type's name with one of its shards, or with None for a singleton."""


class Drains:
    """The drains of one member. `working` has the actors that may have jobs."""

    def __init__(self, runtime: Runtime, working: Iterable[PendingWork]) -> None:
        self.leave: Drain | None = None
        self.shard_of: dict[str, Callable[[str], int]] = {}  # by type, for an entity's id
        self._runtime = runtime
        self._working = working
        self._moves: dict[Scope, _Move] = {}
        self._has_timer = False

    def begin_leave(self, limit_s: float) -> Drain:
        """Drain the whole member. The caller reviews the drain until it is over."""
        self.leave = Drain(self._running_jobs(), self._runtime.loop.time(), limit_s)
        return self.leave

    def request(self, callbacks: dict[Scope, Callable[[], None]], limit_s: float) -> None:
        """Drain each scope, and then call back. A request expires unless it is repeated."""
        loop = self._runtime.loop
        new: dict[Scope | None, list[JobEntry]] = {s: [] for s in callbacks if s not in self._moves}
        for job in self._running_jobs() if new else ():
            new.get(self._scope_of(job), []).append(job)
        for scope, drained in callbacks.items():
            known = self._moves.get(scope)
            drain = known.drain if known else Drain(new[scope], loop.time(), limit_s)
            self._moves[scope] = _Move(drain, loop.time() + REQUEST_HOLDS_S, drained)
            if drain.is_over:
                loop.call_soon(drained)
        self._review_later()

    def end(self, scope: Scope) -> None:
        """Forget the drain of a scope that has moved, or whose move was called off."""
        move = self._moves.pop(scope, None)
        if move is not None and self.leave is not None:  # the jobs must move anyway
            self.leave.held_back |= move.drain.held_back
        elif move is not None:
            move.drain.call_off()

    def admits(self, job: JobEntry) -> bool:
        """Return whether a job could begin an attempt now."""
        return all(each.admits(job, job.work.now()) for each in self._covering(job))

    def hold_back(self, job: JobEntry) -> None:
        """Remember a due job that was not admitted, to begin it if that changes."""
        for drain in self._covering(job):
            if not drain.admits(job, job.work.now()):
                drain.held_back[job] = None

    def began(self, job: JobEntry) -> None:
        """Note that a job begins to work."""
        for drain in self._covering(job):
            drain.wait_for(job, job.work.now())

    def _covering(self, job: JobEntry) -> list[Drain]:
        found = [] if self.leave is None else [self.leave]
        if self._moves and (scope := self._scope_of(job)) in self._moves:
            found.append(self._moves[scope].drain)
        return found

    def _scope_of(self, job: JobEntry) -> Scope | None:
        _, type_name, entity_id = job.work.name
        if not entity_id:
            return type_name, None
        if type_name in self.shard_of:
            with contextlib.suppress(ValueError):  # a spawned actor has the name of a daemons' type
                return type_name, self.shard_of[type_name](entity_id.decode())
        return None

    def _running_jobs(self) -> list[JobEntry]:
        rows = (row for work in self._working for row in work.rows(JOB_PREFIX).values())
        return [job for job in cast("Iterable[JobEntry]", rows) if job.has_record]

    def _review_later(self) -> None:
        if self._moves and not self._has_timer:
            self._has_timer = True
            context = self._runtime.context.copy()
            self._runtime.loop.call_later(REVIEW_S, self._review_moves, context=context)

    def _review_moves(self) -> None:
        loop = self._runtime.loop
        self._has_timer = False
        for scope, (drain, expires_at, drained) in list(self._moves.items()):
            if loop.time() >= expires_at:
                self.end(scope)
                continue
            was_over = drain.is_over
            drain.review(loop.time())
            if drain.is_over and not was_over:
                loop.call_soon(drained)
        self._review_later()
