"""A begun command: one that has called another command, and has not ended.

Its row is durable before that call leaves, and is deleted with the command's commit or failure. An
actor has at most one. While it exists, only that command and queries may start, so a second run
meets the state of the first and makes the same calls.

The second run is a copy of the call or post, whose outcome the caller's own copy then finds. A
reminder, `JobEnded` or `Undeliverable` has a row of its own, which this one only names.

A command that cannot be finished is *abandoned*: its row is deleted, and an error is logged.
"""

import asyncio
import logging
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Protocol, cast

from node.actors.calls.ask import COPY_BYTES, request_id
from node.actors.calls.posts import Post
from node.actors.lifecycle import Lifecycle
from node.actors.mailbox import ChildFailed, Delivery, SiblingFailed
from node.errors import MessageError
from node.journal.store import RECEIPT_TTL_S, Event, Kind, Reminder
from node.serialization.domain_errors import DomainError
from node.serialization.messages import READ_ONLY
from node.serialization.schema import ANSWERS
from node.storage.commits.transaction import COMMIT_BYTES_MAX, Transaction
from node.storage.formats import records
from node.storage.receipts.keys import RerunAsk
from node.storage.work import payloads
from node.storage.work.life_cycle import Phase, Rules
from node.storage.work.pending import MessageEntry, PendingWork, WorkItem

logger = logging.getLogger(__name__)

AGE_MAX_S = RECEIPT_TTL_S - 3600  # after that, the receipts of its calls may have expired
CALLS_MAX = 32  # the number of calls that a row lists
_RULES = Rules(attempts=2)  # only a lost member uses one; a caller gives up after as many


class Begun(NamedTuple):
    """The data of the row. It has either `own_key`, or `request` and `payload`."""

    name: str  # of the command
    run_id: bytes
    began_at: int  # Unix time
    calls: list[str]  # each method and recipient once
    has_all_calls: bool  # its first run was interrupted gracefully
    initial: list[Any]  # the kind and data of a state that no command has stored, or empty
    own_key: bytes
    request: bytes
    payload: bytes


_TYPES = str, bytes, int, list, bool, list, bytes, bytes, bytes


class _Admission(Protocol):
    begun: BegunEntry | None


class _Executor(Protocol):
    """`node.persistence.instance.executor` implements and documents it."""

    admission: _Admission
    lifecycle: Lifecycle
    transaction: Transaction | None


@dataclass(slots=True, eq=False)
class BegunEntry(WorkItem):
    """The row of a begun command. `Admission` consults it for each message; `Running` ends it."""

    PREFIX = b"\xffB"
    WHAT = "a begun command"

    begun: Begun | None  # None if this code cannot read the row
    was_interrupted: bool = False  # in this instance
    _why_not: str = ""  # why the command must be abandoned; empty if it may run again
    _is_first_run: bool = False
    _is_hurried: bool = False
    _has_fired: bool = False  # its next run is in the mailbox, or on the way there
    _copy: Delivery | None = field(default=None, repr=False)

    @classmethod
    def read(cls, work: PendingWork, key: bytes, row: Reminder, due: float) -> BegunEntry:
        """Build the entry of a stored row."""
        try:
            begun = Begun(*payloads.split(row.data, *_TYPES))
        except MessageError as error:
            return cls(work, key, row.kind, row.data, due, None, _why_not=str(error))
        return cls(work, key, row.kind, row.data, due, begun)

    @classmethod
    def of(
        cls,
        work: PendingWork,
        handler: Transaction,
        name: str,
        message: object,
        initial: Event | None,
    ) -> BegunEntry:
        """Build the entry of a running handler. Raises `MessageError`."""
        runtime, own_key, request, payload = handler.runtime, b"", b"", b""
        if isinstance(message, WorkItem):
            kind, own_key = message.kind, message.key
        else:
            kind, payload = records.encode_message(message)
            request = b"" if handler.asker is None else request_id(handler.asker)
        if len(payload) > COMMIT_BYTES_MAX:
            raise MessageError(f"it has {len(payload)} bytes, and the limit is {COMMIT_BYTES_MAX}")
        run_id, now = runtime.rng.randbytes(8), int(runtime.wall_clock())
        state = [] if initial is None else [*initial[0], initial[1]]
        begun = Begun(name, run_id, now, [], False, state, own_key, request, payload)
        entry = cls(work, cls.PREFIX, kind, b"", work.now(), begun, _is_first_run=True)
        entry.status = entry.started()
        return entry

    @property
    def _executor(self) -> _Executor:
        return cast(_Executor, self.work.cell.executor)

    @property
    def label(self) -> str:
        return self.kind.name if self.begun is None else self.begun.name

    @property
    def rules(self) -> Rules:
        return _RULES

    @property
    def initial(self) -> Event | None:
        """The unstored initial state that the command began with. Another instance's may differ."""
        match self.begun and self.begun.initial:
            case [str(name), bytes(shape), bytes(data)]:
                return Kind(name, shape), data
        return None

    # The running command

    def note_call(self, call: str) -> asyncio.Future[bool] | None:
        """Add a call to the row's list. If the call must wait for a commit, return a future that
        tells whether that commit has succeeded.

        A first run stores only its first call, and the others if it is interrupted gracefully.
        """
        assert self.begun is not None
        calls = self.begun.calls
        if call in calls or len(calls) == CALLS_MAX:
            return None
        calls.append(call)
        return None if self._is_first_run and len(calls) > 1 else self._store_row()

    def _store_row(self) -> asyncio.Future[bool]:
        assert self.begun is not None
        work, transaction = self.work, Transaction(self.work.cell, limit=3 * COMMIT_BYTES_MAX)
        self.data = payloads.join(*self.begun)
        work.stage(transaction, self.key, self)
        work.commit(transaction)
        work.record(transaction, self)
        return work.writer.confirm(transaction)

    def delete(self, transaction: Transaction | None) -> None:
        """Delete the row, with the commit of its handler if that has one."""
        if transaction is None:
            self.work.write({self.key: None})
        else:
            transaction.limit += len(self.key)  # this must not fail
            self.work.stage(transaction, self.key, None)

    def interrupted(self) -> None:
        """Store the interrupted command's calls, and run it again if the instance goes on."""
        if self._is_first_run and self.begun is not None:
            self.begun = self.begun._replace(has_all_calls=True)
        self.was_interrupted = True
        self._is_first_run = self._has_fired = self._is_hurried = False
        self.status = self.status.interrupted()
        self._store_row()
        self.work.arm(self)

    # As stored work

    def added(self, transaction: Transaction | None) -> None:
        """Close the actor to other commands. A loaded row is due at once."""
        self._executor.admission.begun = self
        if transaction is None:
            self.due = min(self.due, self.work.now())
            self.work.arm(self)

    def removed(self, transaction: Transaction, successor: WorkItem | None) -> None:
        self._executor.admission.begun = None

    def check(self) -> None:
        """Mark the command to be abandoned if release 0.5 has parked or postponed its row. This
        never raises, because a parked row would close the actor for good."""
        if self.status.phase is Phase.PARKED or self.status.is_postponed:
            self._why_not = "an earlier release has run the actor since, and may have finished it"

    def fire(self) -> None:
        """Run the command again from a copy or from its own row, or abandon it if that is
        unsafe."""
        if not self.is_current:
            return
        cell, begun = self.work.cell, self.begun
        if begun is None or self._why_not:
            self._abandon(self._why_not)
            return
        if cell.runtime.wall_clock() - begun.began_at > AGE_MAX_S:
            self._abandon(f"it began more than {AGE_MAX_S / 3600:g} hours ago")
            return
        if not begun.own_key:
            try:
                self._copy = self._delivery_for_rerun(begun)
            except MessageError as error:
                self._abandon(f"this code cannot read it: {error}")
                return
            cell.push(self._copy)
        elif (own := self._own_row) and own.due <= self.work.now() and not own.has_record:
            self.work.hurry(own)
        self._has_fired = True
        cell.runtime.count("begun commands: run again")
        cell.wake()

    def _delivery_for_rerun(self, begun: Begun) -> Delivery:
        cell, message = self.work.cell, payloads.decode_message(self.kind, begun.payload)
        if type(message) is not Post and cell.handler_for(type(message)) is None:
            raise MessageError("the actor has no handler for it")
        asker = RerunAsk(cell.runtime.loop.create_future(), ANSWERS[type(message)])
        if begun.request:
            asker.request = begun.request + cell.runtime.rng.randbytes(COPY_BYTES)
        return Delivery(message, None, asker, cell.path)

    @property
    def _own_row(self) -> WorkItem | None:
        """The reminder, `JobEnded` or `Undeliverable` whose handler is the command, if any."""
        return self.work.get(self.begun.own_key, None) if self.begun else None

    # The mailbox

    def choose(self) -> bool:
        """Move the rerun or a query to the head of the mailbox. Return whether the head may
        start."""
        mailbox = self.work.cell.ensure_mailbox()
        awaited = self._copy or self._own_row
        for at, item in enumerate(mailbox):
            if (self._has_fired and item is awaited) or _is_query_or_failure_notice(item):
                del mailbox[at]
                mailbox.appendleft(item)
                return True
        if not (self.has_record or self._is_hurried):
            self._is_hurried = True
            self.work.hurry(self)
        self.end_if_passed()
        return not self.is_current

    def end_if_passed(self) -> None:
        """End the row if the rerun has left the mailbox without reaching its handler."""
        if not (self._has_fired and self.is_current):
            return
        if self._copy is None:
            own = self._own_row
            if own is None or own.next_at > self.work.now() or own.status.phase is Phase.PARKED:
                self._abandon("its stored message is gone, postponed or cannot be handled")
        elif error := cast(RerunAsk, self._copy.asker).error:
            self._abandon(f"this code cannot run it: {error}")
        else:
            self.delete(None)  # its receipt has answered it

    def withdraw(self) -> None:
        """Take the command's rerun out of the mailbox. The next instance makes its own."""
        mailbox = self.work.cell.ensure_mailbox()
        if self._copy is not None and self._copy in mailbox:
            mailbox.remove(self._copy)

    # Abandoning it

    def give_up(self, cause: BaseException | None) -> None:
        self._abandon(f"{self.status.lost} members were lost while they ran it")

    def discard(self) -> None:
        """Abandon the command for an operator, and refuse its caller, who then does not retry."""
        handler = self._executor.transaction
        self.withdraw()
        self._abandon("an operator has discarded it")
        if handler is None or handler.execution is None:
            return
        if isinstance(own := handler.stored, MessageEntry):
            self.work.write({own.key: own.following()})
        handler.error = DomainError(
            f"an operator has discarded {self.label}; the commands that it had called may have "
            f"taken effect"
        )
        self._executor.lifecycle.cancel_handler(handler.error)

    def _abandon(self, why: str) -> None:
        cell, begun = self.work.cell, self.begun
        calls = [] if begun is None else begun.calls
        has_all = self._is_first_run or (begun is not None and begun.has_all_calls)
        if len(calls) == CALLS_MAX or not has_all:
            calls = [*calls, "perhaps more"]
        cell.runtime.count("begun commands: abandoned")
        logger.error(  # without a rate limit, because an operator must check each one
            "a begun command is abandoned; check the effects of its calls",
            extra={"path": cell.path, "command": self.label, "calls": "; ".join(calls), "why": why},
        )
        self.delete(None)


def _is_query_or_failure_notice(item: Any) -> bool:
    if type(item) is Delivery:
        return type(item.message) in READ_ONLY
    return type(item) in (ChildFailed, SiblingFailed)
