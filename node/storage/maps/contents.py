"""One instance's map in memory, and what the running handler has done to it.

A handler changes the table in place, and `undo` reverses that. There is one such handler at most,
because a handler must not suspend after a change.
"""

import contextlib
import functools
from dataclasses import dataclass, field
from typing import Any

import msgpack

from node.actors.calls.execution import EXECUTION
from node.actors.parts import State
from node.errors import MessageError
from node.storage.commits.transaction import Transaction
from node.storage.errors import PersistError, over_limit
from node.storage.maps import change_log, stored
from node.storage.maps.change_log import NO_LOG, Place
from node.storage.maps.form import MapForm, ReadRecord
from node.storage.maps.table import Table, size_of

ENTRIES_MAX = 250_000
BYTES_MAX = 128 << 20
START_BYTES_MAX = 32 << 20  # of the entries that `pre_start` or a migration writes
ROW_BYTES = 64  # what a commit is charged for an entry besides its key and record

_SCALARS = frozenset({type(None), bool, int, float, str, bytes})


@dataclass(slots=True, eq=False, repr=False)
class Contents:
    """Keys are in their stored form. A method's `transaction` is its caller's, if that has one."""

    form: MapForm
    claimed: int  # the stream's version at the recovery
    table: Table = field(default_factory=Table)
    readers: dict[bytes, ReadRecord] = field(default_factory=dict)  # by tag
    has_format: bool = False  # the stream has this code's
    _log: Place | None = None  # None if the map was never stored
    _next_log: Place = NO_LOG  # of the changes that `write` has added
    _confirmed: Table | None = None  # only for reads from memory
    # The running handler's: the records that it has replaced, and the table that it has cleared.
    _replaced: dict[bytes, bytes | None] = field(default_factory=dict)
    _cleared: Table | None = None
    # The objects that each open transaction has read or assigned, and how they serialized then.
    _lent: dict[Transaction, dict[bytes, tuple[Any, bytes]]] = field(default_factory=dict)

    def recovered(self, scan: stored.Scan) -> None:
        """Take over what a complete pass has found besides the entries."""
        self.has_format = self.form.tag in scan.formats
        self._log = scan.summary and Place(scan.summary.log, scan.summary.changes)

    @property
    def lacks_log(self) -> bool:
        """Whether the stored map has no log, so that a projection must read all of it."""
        return self._log == NO_LOG

    def keep_confirmed(self) -> None:
        """Follow the confirmed commits in a second table. None may be unconfirmed yet."""
        self._confirmed = self.table.copy()

    def seen_by(self, transaction: Transaction | None) -> Table:
        """Return the table that a caller reads."""
        if transaction is None or not transaction.is_from_memory:
            return self.table
        assert self._confirmed is not None
        return self._confirmed

    def value(self, transaction: Transaction | None, key: bytes, record: bytes) -> Any:
        """Decode an entry. As with a dict, a handler gets the same object each time."""
        if transaction is not None and key in self._lent.get(transaction, ()):
            return self._lent[transaction][key][0]
        try:
            value = self.readers[record[: stored.TAG_BYTES]](record)
        except MessageError as error:
            raise PersistError(f"{self.form.describe(key)} cannot be read: {error}") from None
        if transaction is not None:
            self._lend(transaction, key, value)
        elif (execution := EXECUTION.get()) is not None:
            execution.copied(value)
        return value

    def _lend(self, transaction: Transaction, key: bytes, value: object) -> None:
        if type(value) not in _SCALARS:
            self._lent.setdefault(transaction, {})[key] = value, self.form.values.dump(value)

    # Changes

    @property
    def is_changed(self) -> bool:
        """Whether the running handler has changed the map."""
        return bool(self._replaced) or self._cleared is not None

    def changes(self) -> list[tuple[bytes, bytes | None, bytes | None]]:
        """Return each key that the running handler has changed, with its old and new record."""
        before = self._replaced if self._cleared is None else self._replaced | self._cleared.records
        return [(key, old, self.table.records.get(key)) for key, old in before.items()]

    def assign(self, transaction: Transaction, key: bytes, value: object) -> None:
        """Set an entry. Raises `PersistError`, and then changes nothing."""
        try:
            record = self.form.record(value)
        except MessageError as error:
            raise PersistError(f"{self.form.describe(key)} cannot be stored: {error}") from None
        old = self.table.records.get(key)
        count = len(self.table.records) + (old is None)
        size = self.table.size + size_of(key, record) - size_of(key, old)
        if count > ENTRIES_MAX or size > BYTES_MAX:
            raise over_limit(
                f"self.{self.form.name} would have {count} entries and {size} bytes, and the "
                f"limits are {ENTRIES_MAX} and {BYTES_MAX}; delete entries, or spread them over "
                f"more entities"
            )
        self.put(transaction, key, record)
        self._lend(transaction, key, value)

    def put(self, transaction: Transaction, key: bytes, record: bytes | None) -> None:
        """Set a record, or with None delete it."""
        self._lent.get(transaction, {}).pop(key, None)
        if (old := self.table.records.get(key)) != record:
            self._replaced.setdefault(key, old)
            self.table.put(key, record)

    def clear(self, transaction: Transaction) -> None:
        """Delete all entries, in one range of the commit."""
        self.forget(transaction)
        self.undo()
        if self.table.records:
            self._cleared = self.table
            self.table = Table()

    def undo(self) -> None:
        """Return to the last submitted commit."""
        if self._cleared is not None:
            self.table = self._cleared
        else:
            for key, record in self._replaced.items():
                self.table.put(key, record)
        self._replaced.clear()
        self._cleared = None

    # The end of a transaction

    def forget(self, transaction: Transaction) -> None:
        """Stop watching the objects that a transaction holds."""
        self._lent.pop(transaction, None)

    def check_written_back(self, transaction: Transaction) -> None:
        """Raise `PersistError` if a handler has changed a value without assigning it.

        What a command has read in an earlier shape is stored, with the fields that were filled in.
        """
        lent = self._lent.pop(transaction, {})
        for key, (value, data) in lent.items():
            if self.form.values.dump(value) != data:
                entry = self.form.describe(key)
                fix = "" if transaction.is_query else f"assign it afterwards ({entry} = value), or "
                raise PersistError(
                    f"the value of {entry} was changed in place, which stores nothing, so this "
                    f"message was undone; {fix}change a copy"
                )
        if len(self.readers) > 1 and not transaction.is_query:
            self._store_again(transaction, lent)

    def _store_again(self, transaction: Transaction, lent: dict[bytes, tuple[Any, bytes]]) -> None:
        """The handler has not asked for this, so no limit may fail it."""
        size = 0
        for key, (value, _) in lent.items():
            record = self.table.records.get(key)
            if record and not record.startswith(self.form.tag) and size < START_BYTES_MAX:
                with contextlib.suppress(PersistError):
                    self.assign(transaction, key, value)
                    size += ROW_BYTES + size_of(key, self.table.records[key])
        self.forget(transaction)
        transaction.limit += size

    def write(self, transaction: Transaction, log_id: int) -> None:
        """Add the changes to a transaction. Raises `PersistError` if they do not fit.

        `log_id` is the id for a new log, or 0 to keep none.
        """
        table, is_cleared = self.table, self._cleared is not None
        changes = {key: table.records.get(key) for key in self._replaced}
        self._next_log = self._write_log(transaction, log_id)
        summary = stored.Summary(self.claimed, len(table.records), table.size, *self._next_log)
        rows = changes | {stored.SUMMARY: msgpack.packb(summary)}
        if not self.has_format:
            rows[stored.FORMATS + self.form.tag] = self.form.format.encode()
        size = sum(ROW_BYTES + len(key) + len(data or b"") for key, data in rows.items())
        if transaction.cell.state is State.STARTING:
            transaction.limit += START_BYTES_MAX
        if transaction.size + size > transaction.limit:
            raise PersistError(
                f"this message would write {transaction.size + size} bytes with its "
                f"{len(changes)} changes of self.{self.form.name}, and the limit is "
                f"{transaction.limit}; use smaller values, or make the changes in several messages"
            )
        extras = transaction.extend(size)
        if is_cleared:
            extras.clear(stored.ENTRIES, stored.ENTRIES_END)
        extras.values |= rows
        if self._confirmed is not None:
            transaction.emit(functools.partial(self._confirm, changes, is_cleared=is_cleared))

    def _write_log(self, transaction: Transaction, log_id: int) -> Place:
        old = self._log or NO_LOG
        if log_id and old.id and self._cleared is None:
            return change_log.append(transaction, old, [*self._replaced], len(self.table.records))
        if log_id or old.id:
            change_log.clear(transaction)
        return Place(log_id, old.changes + 1) if log_id else NO_LOG

    def submitted(self) -> None:
        """Keep the changes that `write` has added."""
        self._log = self._next_log
        self.has_format = True
        self._replaced.clear()
        self._cleared = None

    def _confirm(self, changes: dict[bytes, bytes | None], *, is_cleared: bool) -> None:
        if is_cleared:
            self._confirmed = Table()
        assert self._confirmed is not None
        for key, record in changes.items():
            self._confirmed.put(key, record)
