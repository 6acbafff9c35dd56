"""The life of a stored actor: whether it exists, its own erasure, and what may start it again.

An erasing commit is an ordinary one that also deletes. It keeps what makes messages count once: the
receipts, the marks of the inbox, and the outbox. Its instance then ends.

A new instance's `pre_start` could write to the stream again. So an erased entity is passivated if
nothing waits for it, and is otherwise *dormant*: it sends its outbox and answers repeats, and runs
its hooks only from the first new message on. A subscription to its feeds is not such a message.
"""

from __future__ import annotations

import functools
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, cast

from node.actors.actor import Actor
from node.actors.calls.posts import Post
from node.actors.events import Terminated
from node.actors.lifecycle import Lifecycle
from node.actors.mailbox import Signal, TimerTick, message_of
from node.actors.parts import State
from node.actors.pipe import Pipe
from node.actors.supervision import PASSIVATION
from node.journal.errors import JournalUnsupportedError
from node.journal.store import KEPT_PREFIX, KEY_BYTES_MAX
from node.persistence.commits.transaction import Transaction
from node.persistence.commits.writer import StreamWriter
from node.persistence.errors import PersistError
from node.persistence.formats.cuts import cut_values
from node.persistence.state.policies import DurableState
from node.persistence.state.unused import watch_state
from node.persistence.work.inbox import MARKS_RANGE, keyed_content
from node.persistence.work.job.entry import JobEntry
from node.persistence.work.job.permits import NeedsPermit
from node.persistence.work.job.queues import QueueEntry
from node.persistence.work.job.run_result import Watch
from node.persistence.work.job.watcher_rows import Ended, WatcherEntry
from node.persistence.work.outbox import OutboxEntry, RefusedEntry, Undeliverable
from node.persistence.work.pending import WorkItem
from node.persistence.work.reminders import ReminderEntry

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

_KEPT_ROWS = (OutboxEntry.PREFIX, RefusedEntry.PREFIX, WatcherEntry.PREFIX)
_ERASED_VALUES = (
    (b"", KEPT_PREFIX),
    (bytes([KEPT_PREFIX[0] + 1]), MARKS_RANGE[0]),
    (MARKS_RANGE[1], b"\xff" * (KEY_BYTES_MAX + 1)),
)


@dataclass(slots=True, eq=False, repr=False)
class Life:
    """One part of an executor. While it is over, its `admit` replaces that of `Admission`."""

    _executor: PersistentExecutor
    _is_over: bool = False  # the instance has erased its stream, or is dormant
    has_erased: bool = False  # this instance or an earlier one
    has_cut: bool = False  # its durable feeds have found one
    _erased_seq: int | None = None  # as the instance has recovered it
    _start: Callable[[], None] | None = None  # runs the `pre_start` of a dormant instance

    @property
    def exists(self) -> bool:
        """See `StoredActor`."""
        executor, transaction = self._executor, self._executor.transaction
        if self._erased_seq is None or (self._is_over and not self.is_dormant):
            return False
        seq = executor.visible_sequence_number
        if transaction is not None:
            if transaction.extras is not None and transaction.extras.erases:
                return False
            seq -= len(transaction.events)
        cell = executor.cell
        if seq > self._erased_seq or cell.runtime.publishing.has_items(cell):
            return True
        is_command = transaction and transaction is cell.runtime.output and not transaction.is_query
        if transaction and is_command and isinstance(executor.policy, DurableState):
            watch_state(cell.actor, transaction.size)  # returning now must not create the entity
        return False

    @property
    def is_erased(self) -> bool:
        """Whether it was erased, and has not been created again."""
        return bool(self._erased_seq or self.has_erased or self.has_cut) and not self.exists

    def erase(self) -> None:
        """See `StoredActor`."""
        executor = self._executor
        if executor.cell.state is State.STARTING:
            raise PersistError(
                f"{executor.cell.path}: cannot erase itself while it starts, because the next "
                f"start would do so again; set a reminder whose handler calls self.erase()"
            )
        transaction = executor.writable("erase the actor")
        try:
            executor.journal.require("self.erase()", 3)
        except JournalUnsupportedError as error:
            raise PersistError(str(error)) from None
        transaction.extend(1).erases = True
        check = functools.partial(self._warn_if_written, transaction, self._written(transaction))
        transaction.deferred = [*(transaction.deferred or ()), check]

    def _written(self, transaction: Transaction) -> object:
        """Describe what a handler has written so far. That must not count as a use of the state."""
        policy, attributes = transaction.policy, vars(self._executor.cell.actor)
        if not isinstance(policy, DurableState):
            return len(transaction.events)
        data = policy.form.dump(attributes["state"]) if "state" in attributes else policy.data
        return data, policy.changed_entries()

    def _warn_if_written(self, transaction: Transaction, at_erasure: object) -> None:
        if self._written(transaction) != at_erasure:
            transaction.runtime.diagnostics.warn(
                self._executor.cell.cls.__name__,
                "has written to its state or map after self.erase(), which deletes that too; to "
                "start again, reset the state instead, or write in a later command",
            )

    def end(self, transaction: Transaction) -> None:
        """Add the deletions to an erasing transaction that is certain to be submitted."""
        executor = self._executor
        assert transaction.extras is not None
        for start, end in _ERASED_VALUES:
            transaction.extras.clear(start, end)
        self._end_subscriptions(transaction)
        changes = transaction.work_changes or {}
        for entry in changes.values():
            self._warn_if_new(transaction, entry)
        keys = [*changes, *(entry.key for entry in executor.loaded_work or ())]
        deleted = {key: None for key in keys if not key.startswith(_KEPT_ROWS)}
        transaction.work_changes = changes | deleted or None
        self.has_erased = True
        self._set_over(True)
        executor.cell.runtime.count("journal: erasures")
        executor.cell.ensure_mailbox().appendleft(Signal())  # so that `admit` comes next

    def _end_subscriptions(self, transaction: Transaction) -> None:
        cell, claim = self._executor.cell, self._executor.writer.claim
        feeds, values = cell.runtime.publishing, transaction.ensure_extras().values
        has_items = feeds.has_items(cell) or any(key.startswith(KEPT_PREFIX) for key in values)
        # A cut would keep the stream of an id that never existed from being removed.
        if claim and feeds.first_ranges(cell.cls) and (self._executor.sequence_number or has_items):
            values |= cut_values(claim.head)
        close = functools.partial(feeds.close_feeds, self._executor.name, is_local=True)
        transaction.emit(close, close)  # a commit that was given up may be durable

    def _warn_if_new(self, transaction: Transaction, entry: WorkItem | None) -> None:
        """Report work that the erasing handler itself has added."""
        if not isinstance(entry, JobEntry | QueueEntry | ReminderEntry):
            return
        old = self._executor.work.get(entry.key, None)
        if isinstance(entry, QueueEntry):
            is_new = entry.count > (old.count if isinstance(old, QueueEntry) else 0)
        elif isinstance(entry, ReminderEntry):  # the next run of the current one is the runtime's
            is_new = old is None or old is not transaction.stored
        else:
            is_new = old is None
        if is_new:
            transaction.runtime.diagnostics.warn(
                self._executor.cell.cls.__name__,
                "has started a job or set a reminder in a command that calls self.erase(), which "
                "deletes that too; erase in the handler of its JobEnded or in the reminder",
            )

    def _set_over(self, is_over: bool) -> None:
        self._is_over = is_over
        self._executor.admit = self.admit if is_over else self._executor.admission.admit

    @property
    def is_dormant(self) -> bool:
        """Whether the instance's hooks must not run."""
        return self._start is not None

    def begin(self, start: Callable[[], None]) -> Callable[[], None]:
        """Prepare for a new instance. Return what follows its recovery in place of `start`."""
        self._set_over(False)
        self._erased_seq = self._start = None
        return functools.partial(self._recovered, start)

    def _recovered(self, start: Callable[[], None]) -> None:
        executor, cell = self._executor, self._executor.cell
        assert executor.writer.claim is not None
        head = executor.writer.claim.head
        self._erased_seq = head.erased
        starter = executor.persistence.poller.sources[executor.name.type_name].start
        if (
            head.version
            and starter is not None
            and cell.cls.pre_start is not Actor.pre_start
            # Without events an erasure leaves no mark. A remembered entity runs without messages.
            and (head.erased or self.has_erased or not starter.remembers)
            and not self.exists
            and cell.runtime.entity_of(cell.path) is not None
            and all(entry.key.startswith(_KEPT_ROWS) for entry in executor.loaded_work or ())
        ):
            self._set_over(True)
            self._start = start
        start()

    def admit(self, item: object) -> bool:
        """End an instance that has erased its stream, and wake a dormant one for a new message."""
        executor, cell = self._executor, self._executor.cell
        if self._start is None:
            executor.admission.end_instance("it has erased itself", lambda: 0.0)
            return False
        if not executor.admission.admit(item):
            return False
        if not self._needs_handler(item):
            return True
        start, self._start = self._start, None
        self._set_over(False)
        cell.current = None
        cell.state = State.STARTING
        start()
        return False

    def _needs_handler(self, item: object) -> bool:
        executor, cell = self._executor, self._executor.cell
        if isinstance(item, TimerTick):
            return cell.timers is not None  # or else an earlier instance has set it
        if isinstance(item, Pipe):
            return cell.dependents is not None and item in cell.dependents.pipes
        if isinstance(item, RefusedEntry):
            return item.is_current and cell.handler_for(Undeliverable) is not None
        if isinstance(item, Signal):
            return False
        if type(message := message_of(item)) is Terminated:
            return message.ref in (cell.watching or ())
        if type(message) in (Watch, Ended, NeedsPermit):
            return False
        if type(message) in cell.runtime.publishing.handlers:
            return not self.is_erased
        if type(message) is Post:
            if executor.work.inbox is not None and executor.work.inbox.has_handled(message):
                return False
            item = keyed_content(message)
        receipts = executor.admission.receipts
        return receipts is None or not receipts.has_outcome(item)


class UnwantedError(Exception):
    """No message waits for an entity whose stream was erased, or whose due work is postponed."""


def check_wanted(writer: StreamWriter) -> None:
    """Raise `UnwantedError` if it applies. The actor has just recovered, and has no stored work."""
    assert writer.claim is not None
    head, cell = writer.claim.head, writer.cell
    was_fenced = writer.was_fenced or cast("PersistentExecutor", cell.executor).life.has_erased
    # Erasing a stream that never had an event leaves no mark, except that its writer is fenced.
    has_mark = head.erased > 0 or (was_fenced and head.version > 0)
    if not has_mark or head.seq > head.erased or cell.runtime.entity_of(cell.path) is None:
        return
    if all(was_fenced and _is_left_over(item) for item in cell.mailbox or ()):
        raise UnwantedError


def _is_left_over(item: object) -> bool:
    """Return whether a mailbox item comes from the timers, work or children of an instance."""
    return isinstance(item, Signal) or type(message_of(item)) is Terminated


def passivate_unstarted(lifecycle: Lifecycle) -> None:
    """Passivate an entity that has recovered, without running its hooks."""
    cell = lifecycle.cell
    if cell.scope is not None:
        cell.scope.find_tasks()  # of its constructor
    cell.actor = None
    cell.stop(PASSIVATION)
    lifecycle.begin_stop(lifecycle.stop_reason or PASSIVATION)
