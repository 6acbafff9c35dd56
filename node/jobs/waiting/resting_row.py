"""The row of a job that rests, and what the commands of its actor do for it.

`node.jobs.waiting.waits` explains resting, and has the attempt's side of it.
"""

from __future__ import annotations

import weakref
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, cast

from node.actors.reporting.figures import WAITING
from node.jobs.actor_work import ActorWork
from node.jobs.runner import renew_time_limit, start_attempt
from node.storage.commits.transaction import StoredMessage, Transaction
from node.storage.formats.job_rows import JobRow, Waiting
from node.storage.work.life_cycle import Phase
from node.storage.work.withholding import bind_to_contact

if TYPE_CHECKING:
    from node.jobs.entry import JobEntry

_SLACK_S = 1.0  # between the clocks of a member and the journal


@dataclass(slots=True, eq=False, repr=False)
class Rest:
    """The waits that a resting job's row lists, and the changes of that row around a rest."""

    _owner: weakref.ref[JobEntry]  # a cycle would keep a passivated actor in memory
    waiting: tuple[Waiting, ...] = ()  # from a rest until the next attempt has a record

    @property
    def _job(self) -> JobEntry:
        return cast("JobEntry", self._owner())

    def enlist(self) -> None:
        """Note that the job's row has the form of one that waits."""
        job, work = self._job, self._job.work
        if job not in work.with_waits:
            work.with_waits[job] = next(reversed(work.with_waits.values()), 0) + 1
        if _has_condition(job):
            work.with_conditions[job] = None

    def begin(self, waiting: tuple[Waiting, ...], left_s: float) -> None:
        """Let an attempt that only waits give up its record and its slot, for at most `left_s`."""
        job, work = self._job, self._job.work
        attempt, pipe = job.attempt, job.pipe
        assert attempt is not None
        assert pipe is not None
        was_resting = attempt.waits.is_resting
        is_stored = waiting == self.waiting and job.due <= work.now() + left_s + _SLACK_S
        if was_resting and (is_stored or job.due <= work.now()):
            return
        if not was_resting:
            job.count_run(attempt, WAITING)
        self.waiting = waiting
        job.set_request(job.kind, job.payload)
        job.due = work.now() + left_s
        attempt.waits.is_resting = pipe.is_resting = True
        attempt.release_slot()
        renew_time_limit(job, attempt)
        work.rest(job, keeps_failures=bool(attempt.waits.queued))
        if work.runtime.interrupter and not was_resting:  # as if its entity had left memory
            pipe.end()
            job.forget_attempt()

    def rouse(self, transaction: Transaction | None) -> None:
        """Make a resting job due now, in a transaction that will be submitted or else a new one."""
        job, work = self._job, self._job.work
        if self.waiting and job.due > work.now():
            rousing = transaction or Transaction(work.cell)
            work.make_due(job, rousing)
            rousing.size += len(job.data)
            work.arm(job)
            if transaction is None:
                work.writer.submit(rousing)

    def replay(self) -> None:
        """Run a resting job up to its waits. A replay has no effect, so it needs no record."""
        job, work, declared = self._job, self._job.work, self._job.declared
        if not self.waiting or job.attempt is not None or declared is None or work.cell.closed:
            return
        if job.status.phase is Phase.PARKED or work.withholds(job):
            return
        if work.writer.has_stand_ins and job.is_exclusive:
            bind_to_contact(work.writer)
        work.runtime.count("jobs: replays")
        work.cell.variables.copy().run(start_attempt, job, declared, job.request, is_resting=True)

    def store_end(self, transaction: Transaction) -> None:
        """Remove the waits from the stored row, so that no job with a record seems to rest."""
        job = self._job
        if self.waiting:
            job.data = JobRow(job.name, job.form, (), job.payload).encode()
            job.work.make_due(job, transaction)
            transaction.size += len(job.data)

    def end(self) -> None:
        """End the rest: forget the waits, and remove them from the stored row if it has them."""
        job = self._job
        if self.waiting and not job.has_record:
            transaction = Transaction(job.work.cell)
            self.store_end(transaction)
            job.work.writer.submit(transaction)
        self.waiting = ()

    def current_wait(self, now: float) -> Waiting | None:
        """Return a wait of a job that does nothing else. `now` is on the clock of its due time."""
        job = self._job
        if self.waiting and job.due > now and job.status.phase is not Phase.PARKED:
            return self.waiting[0]
        if job.attempt is not None and job.attempt.waits.is_idle:
            return next(iter(job.attempt.waits.open.by_label.values())).listed
        return None


@dataclass(slots=True, eq=False)
class Recheck(StoredMessage):
    """Checks the conditions between two messages, since one may read `jobs` or the outbox."""

    work: ActorWork

    def open(self) -> None:
        """Evaluate the conditions of the waiting jobs, and commit the values of those that hold."""
        transaction = Transaction(self.work.cell)
        recheck(self.work, transaction)
        if transaction.size:
            self.work.writer.submit(transaction)


def recheck(work: ActorWork, transaction: Transaction | None) -> None:
    """Evaluate the jobs' wait conditions in `transaction`, or else queue a `Recheck`."""
    mailbox = work.cell.mailbox
    if not _jobs_with_conditions(work):
        return
    if transaction is not None:
        transaction.policy = cast(Any, work.cell.executor).policy
        wake_jobs(work, transaction)
    elif not work.cell.closed and not (mailbox and type(mailbox[-1]) is Recheck):
        work.cell.push(Recheck(work))


def _has_condition(job: JobEntry) -> bool:
    """Return whether a commit can end one of the job's waits."""
    if job.attempt is not None and job.attempt.waits.open.with_condition:
        return True
    return any(each.has_condition for each in job.rest.waiting)


def _jobs_with_conditions(work: ActorWork) -> list[JobEntry]:
    """Return the jobs whose waits a commit can end, in the order in which they first waited."""
    jobs = [job for job in work.with_conditions if _has_condition(job) and job in work.with_waits]
    if len(jobs) < len(work.with_conditions):
        work.with_conditions = dict.fromkeys(jobs)
    return sorted(jobs, key=work.with_waits.__getitem__)


def replay_jobs(work: ActorWork) -> bool:
    """Replay the resting jobs, and return whether all are at their waits. If not, the last to
    arrive resumes the mailbox.

    A command then meets their conditions, and a cancellation their `finally`, as if the actor had
    stayed in memory.
    """
    jobs = list(work.with_waits)
    for job in jobs:
        job.rest.replay()
    work.must_replay = any(job.attempt and job.attempt.is_catching_up for job in jobs)
    return not work.must_replay


def wake_jobs(work: ActorWork, transaction: Transaction) -> None:
    """End the waits that a handler's changes satisfy, in its commit, so no wake-up is lost."""
    now = work.runtime.wall_clock()
    for job in _jobs_with_conditions(work):
        if job.attempt is not None:
            job.attempt.waits.capture(transaction, now)
        is_unknown = job.attempt is None or job.attempt.is_catching_up
        if is_unknown and any(each.has_condition for each in job.rest.waiting):
            job.rest.rouse(transaction)  # only its code can tell
