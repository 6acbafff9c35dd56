"""The due rows of one kind that wait for their entities to start.

A queue holds a bounded number. It leaves the others in the journal, and remembers where to read on.
It reads in passes, so rows that stay due at the front cannot starve later ones, nor the reverse.
"""

from collections import OrderedDict
from typing import NamedTuple

from node.journal.store import Due, Name, RowKind
from node.storage.due.slots import Slots


class DueRow(NamedTuple):
    """The rows of one kind behind a `Due`."""

    due: Due
    kind: RowKind

    @property
    def name(self) -> Name:
        """The name of the stream that has the rows."""
        return self.due.name


class DueQueue:
    """Holds up to `size` entities. It has `slots` if its rows are jobs with a `running_max`."""

    def __init__(self, size: int, slots: Slots | None) -> None:
        self.slots = slots
        self.waiting = OrderedDict[Name, list[DueRow]]()
        self.called: dict[Name, DueRow] = {}  # the entities that were taken, and await a slot
        self.busy = OrderedDict[Name, None]()  # the entities that were started, until idle
        self.must_scan = False  # an actor has left a due row behind; scan once drained
        self.unread: Due | None = None  # the first row that this pass has left in the journal
        self._size = size
        self._missed: Due | None = None  # the first row for the next pass
        self._end: Due | None = None  # where this pass ends, once another is needed

    @property
    def is_drained(self) -> bool:
        """Whether no entity waits, either in this queue or unread in the journal."""
        return not self.waiting and self.unread is None

    @property
    def needs_page(self) -> bool:
        """Whether the queue is empty, and has to read its next rows from the journal."""
        return not self.waiting and self.unread is not None

    @property
    def wanted(self) -> int:
        """How many of the waiting entities could begin their work soon."""
        if self.slots is None:
            return len(self.waiting)
        return min(len(self.waiting), self.slots.called_max - len(self.called))

    def has(self, row: DueRow) -> bool:
        """Return whether the row's entity has a place already."""
        return row.name in self.waiting or row.name in self.called

    def defers(self, row: DueRow, newest: Due) -> bool:
        """Return whether a pass is in progress, and if so leave `row` to that pass or the next.
        `newest` is the last known row, at which this pass then ends."""
        if self.unread is None:
            return False
        if row.due < self.unread:
            self._missed = min(row.due, self._missed or row.due)
            self._end = self._end or newest
        return True

    def add(self, row: DueRow) -> None:
        """Queue a row's entity. If the queue is full, note the row as the place to read on from."""
        if len(self.waiting) < self._size:
            self.waiting.setdefault(row.name, []).append(row)
        elif self.unread is None:
            self.unread = row.due

    def has_read(self, last: Due | None) -> None:
        """Move `unread` past a page that ended with `last`, or end the pass if that is None."""
        if last is not None and (self._end is None or last < self._end):
            self.unread = last._replace(stream=last.stream + 1)
        else:
            self.unread = self._missed
            self._missed = self._end = None

    def clear(self) -> None:
        """Forget the rows that wait, because a scan will list them again."""
        self.waiting.clear()
        self.unread = self._missed = self._end = None
