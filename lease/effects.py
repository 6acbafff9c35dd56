"""Effects of the lease machine, performed by `lease.keeper`."""

from dataclasses import dataclass

from lease.record import LeaseRecord


@dataclass(frozen=True, slots=True)
class ReadStore:
    """Read the record. Answered by `RecordRead` or `StoreFailed`.

    Any earlier request has been abandoned and must be cancelled.
    """

    name: str
    attempt: int
    timeout_s: float  # how long the machine waits for the reply
    only_looks: bool = False  # the lease is only watched: use `LeaseStore.look`
    is_optional: bool = False  # only checks that the store answers: `ReadSkipped` will do
    is_retry: bool = False  # the last one failed too: another lease's recent failure will do


@dataclass(frozen=True, slots=True)
class WriteStore:
    """Write the record if `if_version` is current, cancelling any earlier request. The driver never
    retries it. Answered by `RecordWritten`, `WriteRefused` or `StoreFailed`.
    """

    name: str
    attempt: int
    record: LeaseRecord
    if_version: str | None
    timeout_s: float


@dataclass(frozen=True, slots=True)
class WatchRecord:
    """Replace the watch: send `RecordChanged` when the version differs. None stops watching."""

    name: str
    version: str | None
