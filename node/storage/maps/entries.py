"""A durable map as its own actor sees it."""

from collections.abc import Iterator, MutableMapping
from itertools import islice
from typing import Any, Protocol

from node.actors.cell import Cell
from node.storage.commits.transaction import Transaction
from node.storage.errors import PersistError
from node.storage.maps.contents import Contents
from node.storage.maps.stored import ENTRIES, ENTRIES_END
from node.storage.maps.table import Table

ATTRIBUTE = "_tenure_entries"  # of a recovered instance


class Owner(Protocol):
    """`node.persistence.instance.executor` implements and documents it."""

    cell: Cell
    transaction: Transaction | None

    def writable(self, what: str) -> Transaction: ...


class MapEntries[K, V](MutableMapping[K, V]):
    """The entries of a `DurableMap`: a mapping that iterates in order of key.

    Only an assignment or a deletion changes it, in a handler or in `pre_start`. A handler that
    changes a value in place, and does not assign it afterwards, fails with `PersistError`. A key of
    the wrong type raises `TypeError`. The map may change during an iteration, which continues after
    the key that it returned last.
    """

    __slots__ = ("_contents", "_form", "_owner")

    def __init__(self, contents: Contents, owner: Owner) -> None:
        self._contents = contents
        self._form = contents.form
        self._owner = owner

    def _caller(self) -> Transaction | None:
        """Return the transaction of the handler that is calling; None for a job or another task."""
        gate, transaction = self._owner.cell.runtime.check_thread(), self._owner.transaction
        is_own = transaction is not None and transaction is gate and not transaction.is_ending
        return transaction if is_own else None

    def _table(self) -> Table:
        return self._contents.seen_by(self._caller())

    def _writable(self) -> Transaction:
        transaction = self._owner.writable(f"change self.{self._form.name}")
        if getattr(self._owner.cell.actor, ATTRIBUTE, None) is not self:
            raise PersistError(
                f"this map belongs to an instance that has ended; use self.{self._form.name}"
            )
        return transaction

    def __repr__(self) -> str:
        return f"<DurableMap {self._form.name}>"

    def __len__(self) -> int:
        return len(self._table().records)

    def __contains__(self, key: object) -> bool:
        return self._form.row_key(key) in self._table().records

    def __getitem__(self, key: K) -> V:
        caller, row_key = self._caller(), self._form.row_key(key)
        record = self._contents.seen_by(caller).records.get(row_key)
        if record is None:
            raise KeyError(key)
        value: V = self._contents.value(caller, row_key, record)
        return value

    def __setitem__(self, key: K, value: V) -> None:
        self._contents.assign(self._writable(), self._form.row_key(key), value)

    def __delitem__(self, key: K) -> None:
        transaction = self._writable()
        if key not in self:
            raise KeyError(key)
        self._contents.put(transaction, self._form.row_key(key), None)

    def __iter__(self) -> Iterator[K]:
        start = ENTRIES
        while row_key := next(self._table().keys(start, ENTRIES_END, reverse=False), None):
            yield self._form.format.key_of(row_key)
            start = row_key + b"\0"

    def __reversed__(self) -> Iterator[K]:
        end = ENTRIES_END
        while row_key := next(self._table().keys(ENTRIES, end, reverse=True), None):
            yield self._form.format.key_of(row_key)
            end = row_key

    def range(
        self,
        start: K | None = None,
        stop: K | None = None,
        *,
        prefix: tuple[Any, ...] | None = None,
        reverse: bool = False,
        limit: int | None = None,
    ) -> list[tuple[K, V]]:
        """Return the keys and values with `start <= key < stop`, at most `limit` of them.

        `prefix` selects the tuple keys that begin with those parts. `reverse` returns the greatest
        key first. The cost depends only on the entries that are returned.
        """
        if limit is not None and (type(limit) is not int or limit < 0):
            raise ValueError(f"invalid limit={limit!r}: expected 0 or more, or None")
        form, caller = self._form, self._caller()
        low = ENTRIES if start is None else form.row_key(start)
        high = ENTRIES_END if stop is None else form.row_key(stop)
        if prefix is not None:
            if not form.format.keys.is_tuple:
                raise TypeError(f"prefix={prefix!r:.80} needs tuple keys; pass start and stop")
            common = form.row_key(prefix, is_prefix=True)
            low = max(low, common)
            high = min(high, _after_all_with(common))
        table = self._contents.seen_by(caller)
        return [
            (form.format.key_of(key), self._contents.value(caller, key, table.records[key]))
            for key in islice(table.keys(low, high, reverse=reverse), limit)
        ]

    def popitem(self) -> tuple[K, V]:
        """Remove and return the entry with the greatest key. Raises `KeyError` if there is none."""
        for key in reversed(self):
            return key, self.pop(key)
        raise KeyError(f"self.{self._form.name} is empty")

    def clear(self) -> None:
        """Delete all entries. However many they are, this fits one commit."""
        self._contents.clear(self._writable())


def _after_all_with(prefix: bytes) -> bytes:
    kept = prefix.rstrip(b"\xff")
    return kept[:-1] + bytes([kept[-1] + 1])
