"""An index of rows, so that a handler that starts or checks one job does not scan the others."""

from typing import Protocol


class Row(Protocol):
    """A stored or staged row. `WorkItem` implements and documents it."""

    key: bytes
    data: bytes

    @property
    def group(self) -> bytes: ...
    @property
    def user_key(self) -> bytes | None: ...


def reminder_size(row: Row | None) -> int:
    """Return what a reminder counts towards the limit on their bytes."""
    return 0 if row is None else len(row.key) + len(row.data)


class RowIndex:
    """The keys of rows by the job that they belong to, and the number of rows in each group.

    The index of a transaction has only its changes, so its counts can be negative.
    """

    __slots__ = ("counts", "keys", "reminder_bytes", "version")

    def __init__(self, version: int = 0) -> None:
        self.keys: dict[bytes, tuple[bytes, ...]] = {}
        self.counts: dict[bytes, int] = {}
        self.reminder_bytes = 0
        self.version = version  # of the stored rows that the counts refer to

    def replace(self, old: Row | None, new: Row | None) -> None:
        """Note that a row replaces another one under its key. None is the absence of a row."""
        counts, keys = self.counts, self.keys
        if (row := old or new) is not None and not row.group:
            self.reminder_bytes += reminder_size(new) - reminder_size(old)
        if old is not None:
            counts[old.group] = counts.get(old.group, 0) - 1
            if (name := old.user_key) in keys:
                keys[name] = tuple(key for key in keys[name] if key != old.key)
                if not keys[name]:
                    del keys[name]
        if new is not None:
            counts[new.group] = counts.get(new.group, 0) + 1
            if (name := new.user_key) is not None:
                keys[name] = (*keys.get(name, ()), new.key)
