"""The message of a `Run.commit`, and what its transaction stores for the job."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from node.actors.calls.ask import LocalAsk
from node.actors.calls.digests import digest_of
from node.actors.mailbox import Signal
from node.errors import AuthorityLostError, TenureError, UnhandledMessageError
from node.jobs.forms import results
from node.jobs.steps import net_changes
from node.journal.store import Hold
from node.serialization.domain_errors import DomainError
from node.serialization.registry import wire_name
from node.serialization.schema import ANSWERS
from node.storage.commits.transaction import StoredMessage, Transaction
from node.storage.receipts.keys import valid_key_of
from node.storage.work import payloads

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt

RECORDED_COMMITS = 4  # the digests of later ones are stored only when their attempt ends


class Progress(StoredMessage):
    """The mailbox item of a `Run.commit`. With a `label`, its commit also logs the outcome."""

    __slots__ = (
        "_attempt",
        "_before",
        "_is_progress",
        "asker",
        "is_in_step",
        "label",
        "message",
        "step_label",
    )

    def __init__(self, attempt: Attempt, message: object, is_progress: bool | None) -> None:
        self._is_progress = is_progress
        self._attempt = attempt
        self._before: bytes | None = None  # the state, if the change has to be measured
        self.message = message
        self.label: bytes | None = None
        # A commit that is a whole step is also logged under this, whatever its arguments.
        self.step_label: bytes | None = None
        self.is_in_step = False
        loop = attempt.work.runtime.loop
        self.asker = LocalAsk(loop.create_future(), ANSWERS[type(message)])

    @property
    def origin(self) -> bytes:
        return b"s" + self.label if self.label and self.is_in_step else b""

    @property
    def _labels(self) -> list[bytes]:
        return [each for each in (self.label, self.step_label) if each is not None]

    def holder(self, stream: int) -> Hold:
        return self._attempt.entry.holder(stream)

    async def handled(self) -> Any:
        """Enqueue the message, and return its reply."""
        cell = self._attempt.work.cell
        cell.push(self)
        try:
            await self.asker.future
        finally:
            self._attempt.blame = None
        if isinstance(self.asker.error, AuthorityLostError):
            # The stream is fenced. A turn replaces the instance, which cancels this attempt.
            cell.push(Signal())
            await cell.runtime.loop.create_future()
        if self.asker.error is not None:
            raise self.asker.error
        return self.asker.value

    def open(self) -> object:
        """Return the message, or None if its attempt is over or its logged outcome answers it."""
        entry = self._attempt.entry
        if not self._attempt.is_current:
            self.asker.future.cancel()
            return None
        if (logged := next(filter(None, map(entry.log.get, self._labels)), None)) is not None:
            entry.work.writer.check_claim(lambda: self._reply_from_log(logged.outcome))
            return None
        return self.message

    def _reply_from_log(self, outcome: bytes) -> None:
        try:
            self.asker.complete(results.replay(outcome, self.asker.schema))
        except TenureError as error:
            self.asker.fail(error)

    def begin(self, transaction: Transaction) -> None:
        transaction.asker = self.asker
        entry = self._attempt.entry
        if entry.status.used and not entry.log.steps:  # only then can a change give attempts back
            self._before = net_changes.state_of(transaction.cell.actor)

    def end(self, transaction: Transaction, *, has_returned: bool) -> None:
        """Add the job's progress and the outcome to the handler's commit, or note its failure."""
        entry, failure = self._attempt.entry, transaction.failure
        if failure is not None:
            self._attempt.blame = failure
        else:
            self._note_repeat(transaction)
            self._note_progress(transaction)
        is_decided = has_returned and (failure is None or transaction.size > 0)
        is_refused = self.is_in_step and isinstance(failure, DomainError)
        if self.label is not None and entry.is_current and (is_decided or is_refused):
            outcome = self._encode_outcome(transaction)
            for label in self._labels:
                entry.log.add(transaction, label, outcome)
        if not transaction.has_reply:  # it was forwarded
            transaction.emit(lambda: self.asker.complete(None))

    def _encode_outcome(self, transaction: Transaction) -> bytes:
        if transaction.failure is not None:
            return payloads.encode_error(transaction.failure)
        try:
            return results.encode(transaction.value, self.asker.schema)
        except TenureError as error:  # it has taken effect, so it must not run again
            return payloads.encode_error(error)

    def _note_progress(self, transaction: Transaction) -> None:
        entry = self._attempt.entry
        if self._is_progress:
            entry.progressed(transaction, 1)
        elif self._before is not None and (
            change := net_changes.change_of(transaction, self._before)
        ):
            entry.progressed(transaction, change, is_progress=self._is_progress is None)

    def _note_repeat(self, transaction: Transaction) -> None:
        """Remember an unkeyed commit, and warn if an earlier attempt has made the same one."""
        attempt, entry, cls = self._attempt, self._attempt.entry, type(self.message)
        if self.label or not transaction.size or not wire_name(cls) or valid_key_of(self.message):
            return
        digest = int.from_bytes(digest_of(self.message)[:4])
        if digest in attempt.earlier_commits:
            attempt.warn(
                f"has committed {cls.__name__} again with the arguments of an earlier attempt; if "
                f'it must take effect once, write run.step("NAME", run.commit, …), or give the '
                f'message key=f"{{run.key}}/NAME"'
            )
        if digest not in entry.status.commits:
            entry.status = entry.status.with_commit(digest)
            if len(entry.status.commits) <= RECORDED_COMMITS:
                entry.work.record(transaction, entry)

    def put_back(self, transaction: Transaction | None, why: str) -> None:
        """Raise `UnhandledMessageError` in the job, with `why` as the reason."""
        name = type(self.message).__name__
        self.asker.fail(UnhandledMessageError(f"run.commit({name}) was not handled: {why}"))
