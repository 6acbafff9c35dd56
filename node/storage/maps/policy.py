"""Commit and undo a map together with its actor's state."""

from collections.abc import Iterable
from dataclasses import dataclass, fields
from typing import Any

from node.storage.commits.transaction import Transaction
from node.storage.maps.contents import Contents
from node.storage.state.policies import DurableState


@dataclass(slots=True, eq=False, repr=False, kw_only=True)
class MappedState(DurableState):
    """`StatePolicy` documents the methods. `super()` does not work in a dataclass with slots."""

    contents: Contents
    is_stored: bool  # the stream has a state
    _has_written: bool = False  # the last `change` has added the map

    @classmethod
    def around(cls, state: DurableState, contents: Contents, *, is_stored: bool) -> MappedState:
        """Extend the policy of a state that has just been recovered."""
        own = {each.name: getattr(state, each.name) for each in fields(state) if each.init}
        return cls(**own, contents=contents, is_stored=is_stored)

    def is_changed(self, actor: Any) -> bool:
        """Count a change of the map too."""
        return self.contents.is_changed or DurableState.is_changed(self, actor)

    def seems_changed(self, actor: Any) -> bool:
        """Count a change of the map too."""
        return self.contents.is_changed or DurableState.seems_changed(self, actor)

    def change(self, actor: Any, transaction: Transaction, seq: int) -> None:
        """Add the changed entries.

        The first ones also store the state, because an event is what makes `ids()` list a stream,
        and what lets an erasure leave its mark. So do all of a map that a projection follows.
        """
        self.contents.check_written_back(transaction)
        DurableState.change(self, actor, transaction, seq)
        self._has_written = False
        if self.contents.is_changed or (transaction.events and self.contents.lacks_log):
            self._write(transaction, seq)

    def _write(self, transaction: Transaction, seq: int) -> None:
        executor: Any = transaction.cell.executor
        is_followed = executor.name.type_name in executor.persistence.followed_maps
        if not (is_followed or self.contents.is_changed):
            return
        if not transaction.events and (is_followed or not self.is_stored):
            transaction.limit += len(self.data)
            transaction.reserve(len(self.data))
            transaction.superseded = seq
            transaction.events.append((self.form.kind, self.data))
            self._next_outline = self.outline
        elif is_followed and self.contents.is_changed:  # so it is not a mere rewrite
            transaction.events[0] = self.form.kind, transaction.events[0][1]
        self.contents.write(transaction, executor.writer.claim.head.epoch if is_followed else 0)
        self._has_written = True

    def changed_entries(self) -> Iterable[tuple[bytes, bytes | None, bytes | None]]:
        return self.contents.changes()

    def committed(self, actor: Any, transaction: Transaction, seq: int) -> int:
        """Keep the changed entries."""
        self.is_stored |= bool(transaction.events)
        if self._has_written:
            self.contents.submitted()
        return DurableState.committed(self, actor, transaction, seq)

    def restore(self, actor: Any) -> bool:
        """Undo the changed entries too."""
        was_changed = self.contents.is_changed
        self.contents.undo()
        return DurableState.restore(self, actor) or was_changed

    def roll_back(self, actor: Any, transaction: Transaction) -> bool:
        """Also release the values that the transaction has read."""
        self.contents.forget(transaction)
        return DurableState.roll_back(self, actor, transaction)
