"""`run.result`: one job awaits another, and neither actor has to stay in memory.

The step sends `Watch`, which gets the outcome or leaves a watcher. That later sends `Ended`. The
step asks again once a day, which finds an erasure that no instance has seen.

Both messages count as queries, because they can be repeated and need no handler. So they pass
a suspended handler, and are served beside the mailbox.
"""

from __future__ import annotations

import contextlib
from typing import TYPE_CHECKING, Any, cast

from node.actors.calls.ask import Asker
from node.actors.calls.execution import EXECUTION
from node.actors.ref import ActorRef
from node.actors.supervision import describe, failure_for_asker
from node.errors import AuthorityLostError, TenureError
from node.journal.errors import JournalDamagedError
from node.persistence.commits.transaction import Transaction
from node.persistence.errors import PersistError
from node.persistence.formats.job_rows import Waiting
from node.persistence.receipts.keys import Found
from node.persistence.work.job.outcomes import read_outcome
from node.persistence.work.job.waits import REPLAY_S
from node.persistence.work.job.watchers import Ended, Watched, WatcherEntry
from node.persistence.work.pending import PendingWork
from node.serialization.messages import Ask, message

if TYPE_CHECKING:
    from node.persistence.work.job.entry import JobEntry
    from node.persistence.work.job.executions import Attempt, Step

WATCHERS_MAX = 10_000  # per actor
ASK_S = 10.0
PAUSE_S, PAUSE_PART, PAUSE_MAX_S = 1.0, 0.25, 60.0  # without a watcher
_WATCHED = b"watched by "  # in the step log, before the label of a step that has a watcher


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
    """The function of the step, which returns once the log has its outcome."""
    entry, waits, label = attempt.entry, attempt.waits, cast("Step", EXECUTION.get()).label
    cell, marker = entry.work.cell, _WATCHED + label.encode()
    runtime: Any = cell.runtime
    router = runtime.router(cell.path, 0)  # no other member can reach a spawned actor
    path, directions = ("", []) if router is None else (cell.path, router.directions_to(cell.path))
    watch, since = Watch(name, job, path, directions, entry.key, label), waits.since(label)
    # A replay for a command must not start the awaited actor too.
    is_watched = must_skip = waits.is_resting and entry.log.get(marker) is not None
    while entry.log.get(label) is None:
        if not must_skip:
            is_watched = await _ask(attempt, ref, watch, marker) and router is not None
        must_skip = False
        now = runtime.wall_clock()
        pause_s = min(max(PAUSE_S, PAUSE_PART * (now - since)), PAUSE_MAX_S)
        if entry.log.get(label) is None:
            at = now + (REPLAY_S if is_watched else pause_s)
            await waits.pause(Waiting(label, False, since, None), at)


async def _ask(attempt: Attempt, ref: ActorRef[Any], watch: Watch, marker: bytes) -> bool:
    """Store the reply, and return whether there was one."""
    entry = attempt.entry
    try:
        with attempt.waits.asking():
            outcome = await ref.ask(watch, ASK_S)
    except TenureError as error:
        text = "a job cannot reach the job that it awaits, and will ask again"
        cell = entry.work.cell
        cell.runtime.log(text, cell.path, key=entry.label, of=ref.path, error=describe(error))
        return False
    if outcome is not None:
        await attempt.store(lambda transaction: _add(entry, transaction, watch.label, outcome))
    elif watch.path and entry.log.get(marker) is None:
        await attempt.store(lambda transaction: entry.log.add(transaction, marker, b""))
    return True


def _add(job: JobEntry, transaction: Transaction, label: str, outcome: bytes) -> None:
    if job.log.get(label) is None:
        job.log.add(transaction, label, outcome)
        job.rest.rouse(transaction)
    if job.attempt is not None and (wait := job.attempt.waits.open.get(label)):
        wait.wake()


def _reply_after(work: PendingWork, transaction: Transaction, asker: Asker, value: object) -> None:
    transaction.emit(lambda: asker.answer(value), lambda: _send_away(asker))
    work.writer.submit(transaction)


def _send_away(asker: Asker) -> None:
    asker.fail(AuthorityLostError("the job's actor has moved or stopped"))


def serve_watch(work: PendingWork, watch: Watch, asker: Asker, *, is_pending: bool) -> None:
    """Answer for the awaited actor. `is_pending` tells whether the key has a job to end."""

    def found(receipt: Found) -> None:
        if isinstance(receipt, JournalDamagedError):
            asker.fail(failure_for_asker(receipt))
        else:
            asker.answer(watched.outcome_in(receipt))

    watched = Watched(
        watch.name, watch.job, watch.path, watch.directions, watch.row_key, watch.label
    )
    earlier = cast("WatcherEntry | None", work.get(watched.key, None))
    if earlier is not None and (outcome := earlier.watched.outcome):
        _reply_after(work, Transaction(work.cell), asker, outcome)
    elif not is_pending:
        if earlier is not None:  # release 0.5 has ended the job, and tells no watcher
            work.write({earlier.key: None})
        read_outcome(work, watch.name, found, lambda: _send_away(asker))
    elif earlier is None and len(work.rows(WatcherEntry.PREFIX)) >= WATCHERS_MAX:
        asker.fail(failure_for_asker(PersistError(f"{WATCHERS_MAX} steps await its jobs already")))
    else:
        if earlier is None and watch.path:
            work.write({watched.key: WatcherEntry.of(work, watched)})
        _reply_after(work, Transaction(work.cell), asker, None)


def serve_ended(work: PendingWork, ended: Ended, asker: Asker) -> None:
    """Store an outcome for the awaiting job, unless that has ended."""
    job = cast("JobEntry | None", work.get(ended.row_key, None))

    def store() -> None:
        transaction = Transaction(work.cell)
        if job is not None and job.is_current:
            _add(job, transaction, ended.label, ended.outcome)
        elif job is not None:  # the next instance or its successor must take it
            _send_away(asker)
            return
        _reply_after(work, transaction, asker, None)

    async def load_and_store() -> None:
        assert job is not None
        with contextlib.suppress(TenureError):  # the sender asks again
            if job.is_current:
                await job.log.load(work)
            store()

    if job is None or job.log.is_loaded:
        store()
    else:
        work.persistence.client.start(load_and_store)
