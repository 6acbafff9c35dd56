"""Errors raised by journals."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from node.errors import TenureError

if TYPE_CHECKING:
    from node.journal.streams import Erasure, Name


class JournalError(TenureError):
    """Base class of journal errors. Only `JournalUnavailableError` is worth a retry."""


class JournalUnavailableError(JournalError):
    """The outcome is unknown: the call may have taken effect, or may still do so. Repeat it."""


class JournalFullError(JournalUnavailableError):
    """The store has no space left. Committed data is intact; repeat the call until it succeeds."""


class JournalFormatError(JournalError):
    """The journal is stored in a format that this release does not support."""


class JournalReplacedError(JournalError):
    """The journal that this object was using has been deleted or replaced by another one."""


class JournalRenamedError(JournalError):
    """The journal's PostgreSQL schema was renamed, so its procedures would reach other tables."""


class JournalNotFoundError(JournalError):
    """A journal that was opened read-only does not exist."""


class JournalReadOnlyError(JournalError):
    """A write was attempted on a journal that was opened read-only."""


class JournalDamagedError(JournalError):
    """Stored data is missing or does not match its checksum.

    `name` is the stream, `seq` the sequence number of an event or snapshot, `key` the key of a
    receipt or reminder, and `position` the position of an event found by `Journal.read`. Each is
    None where it does not apply; all are None if the database itself is corrupt. `erasures` are
    those that such a read would have returned before `position`.
    """

    erasures: Sequence[Erasure] = ()

    def __init__(
        self,
        text: str,
        name: Name | None = None,
        *,
        seq: int | None = None,
        key: bytes | None = None,
        position: int | None = None,
    ) -> None:
        super().__init__(text)
        self.name = name
        self.seq = seq
        self.key = key
        self.position = position


class JournalTrimmedError(JournalDamagedError):
    """A retention policy has deleted events that the call needs. The journal is intact.

    After a load, `seq` is the last such event of the stream `name`. After a read, `position` is
    the first position after which none is missing.
    """


class JournalWentBackError(JournalError):
    """A reader's position lies in a part that the journal has lost, by a restore or a failover.

    What the reader received up to `position` is still valid, and it can continue from there.
    """

    def __init__(self, text: str, position: int = 0) -> None:
        super().__init__(text)
        self.position = position


def trimmed_error(type_name: str, after: int, floor: int) -> JournalTrimmedError:
    """Build the error for a reader that is behind the deleted events of its type."""
    return JournalTrimmedError(
        f"cannot read {type_name!r} after position {after}: its retention policy has deleted "
        f"events up to position {floor}; continue after {floor}, or pass skip_deleted=True to get "
        "all events that remain",
        position=floor,
    )


def went_back_error(type_name: str, after: int, valid: int) -> JournalWentBackError:
    """Build the error for a position that the surviving history has never had."""
    return JournalWentBackError(
        f"cannot read {type_name!r} after position {after}: the journal went back to position "
        f"{valid}, by a restore or a failover, or the position is from another journal; undo what "
        f"was read after {valid} and continue from there, or rebuild from position 0",
        valid,
    )


def unavailable_error(location: str, reason: str) -> JournalUnavailableError:
    """Build the error for a call with an unknown outcome."""
    return JournalUnavailableError(f"the journal {location} is unavailable: {reason}")


def renamed_error(location: str, reason: str) -> JournalRenamedError:
    """Build the error for a renamed schema."""
    return JournalRenamedError(f"cannot use the journal {location}, because {reason}")


def full_error(location: str, reason: str) -> JournalFullError:
    """Build the error for a full disk."""
    return JournalFullError(
        f"the journal {location} has no space left ({reason}): free some disk space; acknowledged "
        "writes are intact"
    )


def corrupt_error(location: str, reason: str) -> JournalDamagedError:
    """Build the error for damage that the database itself detected."""
    return JournalDamagedError(
        f"the journal {location} is corrupt ({reason}): restore it from a backup"
    )


def replaced_error(location: str, reason: str) -> JournalReplacedError:
    """Build the error for a journal that is no longer the one that was opened."""
    return JournalReplacedError(
        f"the journal {location} was deleted or replaced while it was in use ({reason}): put the "
        "right journal in place, then restart this process"
    )


def not_found_error(location: str) -> JournalNotFoundError:
    """Build the error for a missing journal that was opened read-only."""
    return JournalNotFoundError(
        f"there is no journal at {location}: check the URL; a journal is created when the first "
        "persistent actor starts"
    )


def read_only_error(location: str) -> JournalReadOnlyError:
    """Build the error for a write to a journal that was opened read-only."""
    return JournalReadOnlyError(f"cannot write to the journal {location}: it was opened read-only")
