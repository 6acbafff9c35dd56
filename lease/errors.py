"""The errors of leases and lease stores.

LeaseError
├── WriteConflict          the store rejected the write: see `current`
├── LeaseUnavailableError  the outcome is unknown: try again
└── LeaseLostError         the lease was lost inside `async with lease:`
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from lease.connections.redaction import redact_text

if TYPE_CHECKING:
    from lease.record import LeaseRecord


class LeaseError(Exception):
    """The base of this package's errors. Invalid settings raise ValueError instead."""

    def __reduce__(self) -> tuple[object, ...]:
        # By default, pickle calls the constructor with the message, which a subclass may not take.
        return type(self).__new__, (type(self), *self.args), {**vars(self), "args": self.args}


class WriteConflict(LeaseError):  # noqa: N818  # an expected result, not a failure
    """The write was based on an outdated version and was not applied.

    `current` is the stored record, or None if there is none.
    """

    def __init__(self, current: LeaseRecord | None) -> None:
        self.current = current
        what = "there is no record" if current is None else f"the record is {current}"
        super().__init__(f"the write was based on another version; now {what}")


class LeaseUnavailableError(LeaseError):
    """The outcome is unknown: the store is down or too slow, or its reply was lost.

    A write that fails with this error may have been applied, and may still be applied later.
    `retry_after_s` is how long the server asked its clients to wait (HTTP `Retry-After`), if it
    did. Passwords and tokens in URLs are removed from the message.
    """

    def __init__(self, *args: object, retry_after_s: float | None = None) -> None:
        super().__init__(*(redact_text(arg) if isinstance(arg, str) else arg for arg in args))
        self.retry_after_s = retry_after_s


class LeaseLostError(LeaseError):
    """The lease was lost inside `async with lease:`, so the block may have run only in part."""
