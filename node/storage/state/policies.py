"""How an instance's `self.state` is checked, stored and rolled back: one policy per kind of actor.

A `DurableActor` commits any difference between its state and a serialized copy. For a
`PersistentActor` a change outside `apply` is a mistake. Finding it costs time in proportion to the
state, so only a small one is watched.
"""

import contextlib
from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Any

from node.actors.mailbox import message_of
from node.errors import MessageError
from node.journal.store import Event, Kind
from node.serialization.messages import KEYED
from node.serialization.numpy_scalars import try_without_numpy
from node.serialization.restorable import survey
from node.storage.commits.transaction import COMMIT_BYTES_MAX, IN_A_QUERY, Transaction
from node.storage.errors import PersistError
from node.storage.formats.class_versions import note_running
from node.storage.formats.rewrite_marks import as_rewrite, is_same_form
from node.storage.formats.state_forms import DURABLE_CLASSES, StateForm, form_of
from node.storage.state.examiner import Examiner
from node.storage.state.imprints import imprint
from node.storage.state.query_checks import QUERY_BYTES, QueryChecks
from node.storage.state.snapshots import add_snapshot
from node.storage.state.unused import is_unused

LARGE_BYTES = COMMIT_BYTES_MAX * 3 // 4
WATCH_BYTES_MAX = 1 << 10
SIMULATED_WATCH_BYTES_MAX = 64 << 10
COSTLY_BYTES = 64 << 10
COSTLY_STATE = (
    f"has a state of more than {COSTLY_BYTES >> 10} KiB, which each command compares and stores "
    f"whole while the member's other actors wait; keep its growing part in a DurableMap"
)
AWAIT_AFTER_CHANGE = (
    "a handler awaited after it had changed self.state or its map, so nothing of this message was "
    "written; await first and change the state last"
)
CHANGED_ELSEWHERE = (
    "self.state was changed outside a handler, by a task, job, query or hook, and has returned to "
    "its last committed value; make the change in a @command, which a task can await on its own "
    "actor's proxy"
)
CHANGED_OUTSIDE_APPLY = (
    "self.state was changed outside apply(), which a recovery would not repeat; change it by "
    "persisting an event, keep a cache in a cached_property, or derive the class from DurableActor"
)
STATE_REPLACED = (
    "self.state was assigned outside apply(), which a recovery would not repeat; set it in the "
    "constructor, and change it by persisting an event"
)


class StatePolicy:
    """What the executor does with a state. This base is for an instance that has not recovered."""

    __slots__ = ()

    @property
    def initial(self) -> Event | None:
        """The instance's own initial state, for as long as no commit has stored it."""
        return None

    def beginning_with(self, actor: Any, initial: Event) -> StatePolicy:
        """Give a new instance the `initial` state of an earlier one, and return its policy."""
        return self

    def is_changed(self, actor: Any) -> bool:
        """Return whether the state has a change that `change` would store."""
        return False

    def seems_changed(self, actor: Any) -> bool:
        """Like `is_changed`, at a cost that does not grow with the state. It can miss a change."""
        return False

    def trusts(self, actor: Any, query: type) -> bool:
        """Return whether a query that starts now needs no `restore` before it."""
        return True

    def check(self, actor: Any) -> None:
        """Raise `PersistError` if `apply` must not run on this state."""

    def applied(self, actor: Any) -> None:
        """Take the state as correct, because `apply` has just made it."""

    def change(self, actor: Any, transaction: Transaction, seq: int) -> None:
        """Add the state after event `seq` to a transaction whose handler has returned.

        Raises `PersistError`. The transaction may still fail afterwards.
        """

    def changed_entries(self) -> Iterable[tuple[bytes, bytes | None, bytes | None]]:
        """Until `committed`: the map's changed keys, with old and new record."""
        return ()

    def committed(self, actor: Any, transaction: Transaction, seq: int) -> int:
        """Complete a transaction that will be submitted, and return the new sequence number."""
        return seq

    def restore(self, actor: Any) -> bool:
        """Undo an uncommitted change if this policy has a copy, and return whether it did."""
        return False

    def roll_back(self, actor: Any, transaction: Transaction) -> bool:
        """Undo a failed transaction. Return False if only a recovery can restore the state."""
        self.restore(actor)
        return True


UNRECOVERED = StatePolicy()


@dataclass(slots=True, eq=False, repr=False)
class DurableState(StatePolicy):
    """The state of a `DurableActor` as of its last submitted commit.

    `data` alone would miss what serialization drops, such as a misspelt attribute or another class
    with the same fields. `outline` shows that.
    """

    form: StateForm
    data: bytes
    outline: int
    row_kind: Kind | None  # of the stored state; `data` has what this code has filled in since
    _examiner: Examiner
    _next_outline: int = 0  # of the state that `change` has accepted
    _queries: QueryChecks | None = None  # only for a large state

    @classmethod
    def of(cls, actor: Any, stored: Event | None) -> DurableState:
        """Give a new instance its stored or initial state.

        Raises `MessageError` if `stored` cannot be read, and otherwise `PersistError`.
        """
        form = instance_form(actor)
        try:
            if stored is None:
                if not hasattr(actor, "state"):
                    actor.state = form.default()
                initial = form.dump(actor.state)
                form.check(actor.state, initial)
                actor.state = form.load((form.kind, initial))  # it may share objects with others
        except MessageError as error:
            raise _unstorable(actor, error) from None
        if stored is not None:
            actor.state = form.load(stored)
        examiner = Examiner(form)
        data, outline, _ = examiner.examine(actor.state, drops_caches=False)
        if not data:
            form.check(actor.state, data)  # raises the reason
        row_kind = stored and (form.kind if form.is_as_good(stored) else stored[0])
        policy = cls(form, data, outline, row_kind, examiner)
        policy._note(actor)
        return policy

    @property
    def initial(self) -> Event | None:
        return None if self.row_kind is not None else (self.form.kind, self.data)

    def beginning_with(self, actor: Any, initial: Event) -> StatePolicy:
        if self.row_kind is None:
            with contextlib.suppress(MessageError):  # a deploy has changed its class
                return self.earlier(actor, self.form.dump(self.form.load(initial)))
        return self

    def earlier(self, holder: Any, data: bytes) -> DurableState:
        """Give `holder` a state that this instance had before, and return a policy for that."""
        state = holder.state = self.form.load((self.form.kind, data))
        examiner = Examiner(self.form)
        data, outline, _ = examiner.examine(state, drops_caches=False)
        policy = replace(self, data=data, outline=outline, _examiner=examiner, _queries=None)
        policy._note(holder)
        return policy

    def is_changed(self, actor: Any) -> bool:
        """Return whether the actor's state differs from this copy."""
        state = getattr(actor, "state", self)
        data, outline, flaws = self._examiner.examine(state)
        if data != self.data:
            return True
        if outline != self.outline:
            try:
                self.form.check(state, self.data, flaws)
            except MessageError:
                return True
            self.outline = outline  # a valid equivalent, such as a `StrEnum` for a `str`
        return False

    def seems_changed(self, actor: Any) -> bool:
        """Compare a large state only if its top level has changed."""
        return not (self._queries and self._queries.looks_same(actor)) and self.is_changed(actor)

    def trusts(self, actor: Any, query: type) -> bool:
        """Decide whether this query runs without comparisons."""
        return self._queries is not None and self._queries.trusts(actor, query)

    def change(self, actor: Any, transaction: Transaction, seq: int) -> None:
        """Add the state as the event that supersedes all others, if it differs from the row."""
        if transaction.is_query:
            is_trusted = self._queries is not None and self._queries.still_trusts(actor)
            if not is_trusted and self._event(actor) is not None:
                raise PersistError(f"a query cannot change self.state, because {IN_A_QUERY}")
            return
        kind, row_kind = self.form.kind, self.row_kind
        differs = row_kind != kind and (row_kind is None or not is_same_form(row_kind, kind))
        differs = differs and not is_unused(actor, transaction.size)
        event = self._event(actor)
        if event is None and differs and self._acknowledges(transaction):
            event = kind if row_kind is None else as_rewrite(kind, row_kind), self.data
            self._next_outline = self.outline
        if event is not None:
            if len(event[1]) > COSTLY_BYTES:
                transaction.runtime.diagnostics.warn(type(actor).__qualname__, COSTLY_STATE)
            if len(event[1]) > LARGE_BYTES:
                self._near_limit(transaction, len(event[1]))
            transaction.reserve(len(event[1]))
            transaction.superseded = seq
            transaction.events.append(event)

    def _acknowledges(self, transaction: Transaction) -> bool:
        """Return whether a command's handler has run. A repeat is answered without it.

        A message class without a key may be a read that lacks `read_only`. So it creates an entity
        only if the next instance could start from other values.
        """
        if not (transaction.owes_reply or transaction.key is not None):
            return False
        return (
            self.row_kind is not None
            or type(message_of(transaction.item)) in KEYED
            or (transaction.asker is not None and self.form.default_varies)
        )

    def committed(self, actor: Any, transaction: Transaction, seq: int) -> int:
        """Make the transaction's state the copy."""
        if not transaction.events:
            if self._queries is not None and not transaction.is_query:
                self._note(actor)  # it may have assigned equal objects
            return seq
        self.row_kind, self.data = transaction.events[0]
        self.outline = self._next_outline
        if self._queries is not None or len(self.data) > QUERY_BYTES:
            self._note(actor)
        return seq + 1

    def _near_limit(self, transaction: Transaction, size: int) -> None:
        """Report a large state that grows. Let any other pass, so that it can be emptied."""
        if size <= len(self.data):
            transaction.limit += size
            return
        transaction.runtime.count("journal: states near the limit")
        transaction.runtime.log(
            "an actor's state is near its size limit; move data out of it",
            transaction.cell.path,
            size_bytes=size,
            limit_bytes=COMMIT_BYTES_MAX,
        )

    def _event(self, actor: Any) -> Event | None:
        """Return the event that stores a changed state. Raises `PersistError`."""
        state = getattr(actor, "state", self)
        data, outline, flaws = self._examiner.examine(state)
        if data == self.data and outline == self.outline:
            return None
        try:
            self._examiner.check(state, data, flaws)
        except MessageError as error:
            if (plain := try_without_numpy(state)) is state:
                raise _unstorable(actor, error) from None
            actor.state = plain
            return self._event(actor)
        if data == self.data:
            self.outline = outline
            return None
        self._next_outline = outline
        return self.form.kind, data

    def restore(self, actor: Any) -> bool:
        """Undo any change of the actor's state, and return whether there was one."""
        is_changed = self.is_changed(actor)
        if is_changed:
            actor.state = self.form.load((self.form.kind, self.data))
            self.data = self.form.dump(actor.state)  # the order of a set may differ
            self.outline = survey(actor.state)[0]
        if self._queries is not None:
            self._queries.compared(actor, was_changed=is_changed)
        return is_changed

    def roll_back(self, actor: Any, transaction: Transaction) -> bool:
        """Restore the state, which always succeeds."""
        if not (transaction.is_query and self._queries and self._queries.still_trusts(actor)):
            self.restore(actor)
        return True

    def _note(self, actor: Any) -> None:
        """Tell the checks of queries that the actor's state is this copy."""
        if self._queries is None and len(self.data) > QUERY_BYTES:
            self._queries = QueryChecks()
        if self._queries is not None:
            self._queries.note(actor, len(self.data))


def instance_form(actor: Any) -> StateForm:
    """Return the form of a new `DurableActor`'s state. Raises `PersistError`."""
    cls: type = type(actor)
    state_type: type | None = type(actor.state) if hasattr(actor, "state") else None
    try:
        if DURABLE_CLASSES.get(cls) is None:
            note_running(cls)
        form = DURABLE_CLASSES[cls] = DURABLE_CLASSES.get(cls) or form_of(cls, state_type)
    except MessageError as error:
        raise _unstorable(actor, error) from None
    return form


def _unstorable(actor: object, error: MessageError) -> PersistError:
    return PersistError(f"{type(actor).__qualname__}.state cannot be stored: {error}")


@dataclass(slots=True, eq=False, repr=False)
class EventState(StatePolicy):
    """The state of a `PersistentActor` as `apply` left it, and its last snapshot."""

    is_simulated: bool
    state: object = None
    snapshot_seq: int = 0
    is_retained: bool = False  # the snapshot stands for deleted events
    # This stays None once the state was too large, because measuring costs as much as comparing.
    _imprint: bytes | None = b""

    def check(self, actor: Any) -> None:
        """Raise `PersistError` if the state has changed outside `apply`."""
        if why := self._why_wrong(actor):
            raise PersistError(why)

    def applied(self, actor: Any) -> None:
        """Remember the object and its content."""
        self.state = getattr(actor, "state", None)
        if self._imprint is not None:
            data = imprint(self.state, is_thorough=self.is_simulated)
            size_max = SIMULATED_WATCH_BYTES_MAX if self.is_simulated else WATCH_BYTES_MAX
            self._imprint = data if 0 < len(data) <= size_max else None

    def change(self, actor: Any, transaction: Transaction, seq: int) -> None:
        """Refuse a state that `apply` has not made. The events are in the transaction already."""
        self.check(actor)

    def committed(self, actor: Any, transaction: Transaction, seq: int) -> int:
        """Add a snapshot if one is due."""
        every = actor.snapshot_every
        if every and seq - self.snapshot_seq >= every and not transaction.is_from_memory:
            self.snapshot_seq = seq
            self.is_retained = add_snapshot(transaction, actor, seq, is_retained=self.is_retained)
        return seq

    def roll_back(self, actor: Any, transaction: Transaction) -> bool:
        """Return whether the transaction has left the state alone."""
        return not (transaction.events or self._why_wrong(actor))

    def _why_wrong(self, actor: Any) -> str:
        if getattr(actor, "state", None) is not self.state:
            return STATE_REPLACED
        if self._imprint and self._imprint != imprint(self.state, is_thorough=self.is_simulated):
            return CHANGED_OUTSIDE_APPLY
        return ""
