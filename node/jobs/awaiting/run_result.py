"""`run.result`: one job awaits another, and neither actor has to stay in memory.

The step sends `Watch`, which gets the outcome or leaves a watcher. That later sends `Ended`. The
step asks again once a day, which finds an erasure that no instance has seen.

Both messages count as queries, because they can be repeated and need no handler. So they pass
a suspended handler, and are served beside the mailbox.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, cast

import msgpack

from node.actors.calls.ask import Asker
from node.actors.calls.execution import EXECUTION
from node.actors.ref import ActorRef
from node.actors.supervision import describe, failure_for_asker
from node.errors import ActorFailedError, AuthorityLostError, MessageError, TenureError
from node.jobs.actor_work import ActorWork
from node.jobs.awaiting.outcomes import read_for_step
from node.jobs.awaiting.watcher_rows import Ended, Watched, WatcherEntry
from node.jobs.steps.failures import passed_on
from node.jobs.steps.log import AGAIN, WATCHED, Logged, StepLog
from node.jobs.steps.refusals import needing_class
from node.jobs.waiting.waits import REPLAY_S
from node.journal.errors import JournalDamagedError
from node.serialization.domain_errors import DomainError
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.storage.commits.transaction import Transaction
from node.storage.errors import JobNotFoundError, PersistError
from node.storage.formats.job_rows import Waiting
from node.storage.work import payloads

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt
    from node.jobs.entry import JobEntry
    from node.jobs.replay.order import Order
    from node.jobs.steps.step import Step

WATCHERS_MAX = 10_000  # per actor
ASK_S = 10.0
PAUSE_S, PAUSE_PART, PAUSE_MAX_S = 1.0, 0.25, 60.0  # without a watcher


@message("tenure.job.watch", read_only=True)
class Watch(Ask[bytes | None]):
    """The fields of `Watched`. The reply is the outcome, or None. Without `path`, it only asks."""

    name: bytes
    job: str
    path: str
    directions: list[Any]
    row_key: bytes
    label: str


async def await_job(attempt: Attempt, ref: ActorRef[Any], job: str, name: bytes) -> None:
    """Ask for the job under the key `name` of `ref`, and wait until its outcome is logged."""
    entry, waits, label = attempt.entry, attempt.waits, cast("Step", EXECUTION.get()).label
    cell, marker = entry.work.cell, WATCHED + label.encode()
    runtime: Any = cell.runtime
    router = runtime.router(cell.path, 0)  # no other member can reach a spawned actor
    path, directions = ("", []) if router is None else (cell.path, router.directions_to(cell.path))
    watch, since = Watch(name, job, path, directions, entry.key, label), waits.since(label)

    def next_ask_at() -> float:
        logged = entry.log.get(marker)
        asked_at = msgpack.unpackb(logged.outcome) if logged and logged.outcome else 0.0
        return asked_at + REPLAY_S if asked_at > entry.retried_at else 0.0

    while entry.log.get(label) is None:
        if next_ask_at() <= runtime.wall_clock() + PAUSE_S:  # a replay must not start each child
            await _ask(attempt, ref, watch, marker)
        now = runtime.wall_clock()
        pause_s = min(max(PAUSE_S, PAUSE_PART * (now - since)), PAUSE_MAX_S)
        if entry.log.get(label) is None:
            await waits.pause(Waiting(label, False, since, None), max(next_ask_at(), now + pause_s))


async def _ask(attempt: Attempt, ref: ActorRef[Any], watch: Watch, marker: bytes) -> None:
    """Send `Watch`, and log the outcome, or else the time at which a watcher was left."""
    entry = attempt.entry
    try:
        with attempt.waits.asking():
            outcome = await ref.ask(watch, ASK_S)
    except TenureError as error:
        text = "a job cannot reach the job that it awaits, and will ask again"
        cell = entry.work.cell
        cell.runtime.log(text, cell.path, key=entry.label, of=ref.path, error=describe(error))
        return
    if outcome is not None:
        await attempt.store(
            lambda transaction: _log_and_wake(entry, transaction, watch.label, outcome)
        )
    elif watch.path:
        now = msgpack.packb(entry.work.runtime.wall_clock())
        await attempt.store(lambda transaction: entry.log.set(transaction, marker, now))


class Children:
    """The failed jobs that an attempt has awaited. Unless it reacts, the next one asks again."""

    def __init__(self, log: StepLog) -> None:
        self.raised: dict[int, tuple[str, Exception]] = {}  # by id, with their steps
        self._log = log
        self._final: set[str] = set()

    def has_failed(self, step: str) -> bool:
        """Return whether a `run.result` step has the failure of a job that may be resumed."""
        logged = self._log.get(step)
        return logged is not None and isinstance(_error_in(logged.outcome), ActorFailedError)

    def reacted(self) -> None:
        """Make the failures so far final, because a step or call begins that may depend on them."""
        while self.raised:
            self._final.add(self.raised.popitem()[1][0])

    def attempt_failed(self, transaction: Transaction, error: BaseException, order: Order) -> bool:
        """If an awaited job's failure has caused `error`, let the next attempt ask for it again.
        Return whether that failure was only replayed, so that this attempt is not counted."""
        log, dropped = self._log, set[str]()
        causes = {self.raised[each][0] for each in passed_on(error, self.raised)}
        for number, step in sorted(log.names.items(), reverse=True) if causes else ():
            if step not in order.asked and not log.is_enclosed(step):
                break  # an earlier attempt has got further, and may have reacted
            if step in order.asked and step not in self._final and self.has_failed(step):
                again, outcome = AGAIN + step.encode(), cast(Logged, log.get(step)).outcome
                if log.get(again):  # release 0.6 has asked since, and labels must be unique
                    log.set(transaction, AGAIN + b"\xff%d" % number, b"", replaces=again)
                log.set(transaction, again, outcome, replaces=step)
                log.set(transaction, WATCHED + step.encode(), b"")
                dropped.add(step)
        return bool(causes) and causes <= dropped and causes.isdisjoint(order.begun)


def _error_in(outcome: bytes) -> TenureError | None:
    try:
        return payloads.decode_outcome(outcome)[1]
    except MessageError:  # a result that needs its annotation
        return None


def _log_and_wake(job: JobEntry, transaction: Transaction, label: str, outcome: bytes) -> None:
    """Log an awaited job's outcome for the step `label`, and wake the job that waits for it."""
    if job.log.get(label) is None:
        earlier = job.log.get(AGAIN + label.encode())
        if earlier and isinstance(_error_in(outcome), JobNotFoundError):
            outcome = earlier.outcome  # an expiry must not turn a failure into a refusal
        if isinstance(_error_in(outcome), DomainError):
            outcome = needing_class(outcome)
        if earlier and isinstance(_error_in(outcome), ActorFailedError):  # retries need no room
            job.log.set(transaction, label, outcome, replaces=earlier.label)
        else:
            job.log.add(transaction, label, outcome)
        job.rest.rouse(transaction)
    if job.attempt is not None:
        job.attempt.waits.wake(label)


def _commit_and_reply(
    work: ActorWork, transaction: Transaction, asker: Asker, value: object
) -> None:
    transaction.emit(lambda: asker.answer(value), lambda: _fail_as_moved(asker))
    work.writer.submit(transaction)


def _fail_as_moved(asker: Asker) -> None:
    asker.fail(AuthorityLostError("the job's actor has moved or stopped"))


def serve_watch(work: ActorWork, watch: Watch, asker: Asker, *, is_pending: bool) -> None:
    """Answer `Watch` with the outcome, or add a watcher if the key's job `is_pending`."""

    def found(outcome: bytes | JournalDamagedError) -> None:
        if isinstance(outcome, JournalDamagedError):
            asker.fail(failure_for_asker(outcome))
        else:
            asker.answer(outcome)

    watched = Watched(
        watch.name, watch.job, watch.path, watch.directions, watch.row_key, watch.label
    )
    earlier = cast("WatcherEntry | None", work.get(watched.key, None))
    if earlier is not None and earlier.watched.outcome:
        read_for_step(work, earlier.watched, found, lambda: _fail_as_moved(asker))
    elif not is_pending:
        if earlier is not None:  # the journal has it from a job that release 0.5 has ended
            work.write({earlier.key: None})
        read_for_step(work, watched, found, lambda: _fail_as_moved(asker))
    elif earlier is None and len(work.rows(WatcherEntry.PREFIX)) >= WATCHERS_MAX:
        asker.fail(failure_for_asker(PersistError(f"{WATCHERS_MAX} steps await its jobs already")))
    else:
        if earlier is None and watch.path:
            work.write({watched.key: WatcherEntry.of(work, watched)})
        _commit_and_reply(work, Transaction(work.cell), asker, None)


def serve_ended(work: ActorWork, ended: Ended, asker: Asker) -> None:
    """Store an outcome for the awaiting job, unless that has ended."""

    def add(job: JobEntry | None, transaction: Transaction) -> None:
        if job is not None:
            _log_and_wake(job, transaction, ended.label, ended.outcome)

    serve_with_log(work, ended.row_key, asker, add)


def serve_with_log(
    work: ActorWork,
    row_key: bytes,
    asker: Asker,
    answer: Callable[[JobEntry | None, Transaction], object],
) -> None:
    """Load a job's log, commit what `answer` changes, and reply with its result."""
    job = cast("JobEntry | None", work.get(row_key, None))

    def store() -> None:
        if job is not None and not job.is_current:  # the next instance or its successor must answer
            _fail_as_moved(asker)
            return
        transaction = Transaction(work.cell)
        _commit_and_reply(work, transaction, asker, answer(job, transaction))

    async def load_and_store() -> None:
        assert job is not None
        with contextlib.suppress(TenureError):  # the sender asks again
            if job.is_current:
                await job.log.load(work)
            store()

    if job is None or job.log.is_loaded:
        store()
    else:
        work.client.start(load_and_store)
