"""Store the `Status` of an item, and which member is working on it.

The record is written before an attempt begins, and again when it ends and its row stays. One that
names a member that is gone therefore means that the member was lost during the attempt. A record
counts only while its row exists.

It is a receipt, and part of the journal's format. Its answer is `_COUNTS`. Its digest is the
msgpack array of `encode_record`, or else empty, as in every record of release 0.3.
"""

import asyncio
import struct
from collections.abc import Callable, Sequence
from hashlib import blake2b
from typing import Any, NamedTuple, Protocol

import msgpack

from node.journal.store import RECORDS, Hold, Receipt
from node.storage.commits.client import JournalClient
from node.storage.commits.transaction import Transaction
from node.storage.commits.writer import StreamWriter
from node.storage.work.life_cycle import NEW, Committed, Phase, Status

RECORD_PREFIX = RECORDS[0]
# With the other fields, these fit the 1,024 bytes of a digest.
ERROR_BYTES_MAX, NAMED_KEY_BYTES_MAX = 600, 256
_COUNTS = struct.Struct(">QIIQ")  # the working member's uid or 0, failed, lost, blamed


class Member(Protocol):
    """The member that makes attempts. `Persistence` implements and documents it."""

    client: JournalClient

    @property
    def uid(self) -> int: ...
    def is_lost(self, uid: int) -> bool: ...


class Record(NamedTuple):
    """What the journal has on the attempts of one row."""

    status: Status = NEW
    uid: int = 0  # of the member whose attempt is in progress
    key: bytes = b""  # the row's key, if the row has had trouble and the key is short enough


def record_key(key: bytes) -> bytes:
    """Return the key of the receipt that is the record of a row."""
    return RECORD_PREFIX + blake2b(key, digest_size=16).digest()


def encode_record(key: bytes, status: Status, uid: int) -> Receipt:
    """Return the record of a row, as the member with this `uid` stores it."""
    uid = uid if status.phase is Phase.RUNNING else 0
    has_details = status.commits or status.run_id or status.interruptions or status.is_idle
    if not (status.has_history or has_details):
        return Receipt(b"", _COUNTS.pack(uid, 0, 0, 0))
    used = status.attempt - 1
    lost = min(status.lost, used)  # the counts add up to the attempts that are used
    error = status.error.encode(errors="replace")[:ERROR_BYTES_MAX].decode(errors="ignore")
    details = [int(status.phase), status.used, status.failures, status.lost, error, status.since]
    details += [status.is_postponed, int(status.committed), b""]  # the last item is unused
    details.append(key if status.has_history and len(key) <= NAMED_KEY_BYTES_MAX else b"")
    details += [status.net_change, status.commits, status.run_id, status.interruptions]
    details.append(status.is_idle)
    return Receipt(msgpack.packb(details), _COUNTS.pack(uid, used - lost, lost, status.blamed))


def read_record(found: object) -> Record:
    """Return the record in the result of a lookup. A missing or damaged one has no history."""
    if not isinstance(found, Receipt) or len(found.answer) != _COUNTS.size:
        return Record()
    uid, failed, lost, blamed = _COUNTS.unpack(found.answer)
    if found.digest:
        try:
            return _record_from_details(msgpack.unpackb(found.digest), uid, blamed)
        except ValueError, TypeError, msgpack.UnpackException:
            pass  # a later release wrote it, and the counts still hold
    phase = Phase.RUNNING if uid else Phase.BACKING_OFF if failed else Phase.WAITING
    return Record(Status(phase, failed + lost, failed, lost, blamed), uid)


def _record_from_details(details: Any, uid: int, blamed: int) -> Record:
    phase, used, failures, lost, error, since, is_postponed, committed, _, key, *rest = details
    net_change, commits, run_id, *later = rest or (committed, (), b"")
    interruptions = later[0] if later else 0
    status = Status(Phase(phase), used, failures, lost, blamed, error, since, is_postponed)
    status = status._replace(net_change=net_change, commits=tuple(commits), run_id=run_id)
    status = status._replace(committed=Committed(committed), interruptions=interruptions)
    return Record(status._replace(is_idle=any(later[1:2])), uid, key)


class Attempts:
    """Reads and writes the attempt records of one actor's rows."""

    __slots__ = ("_member", "_writer")

    def __init__(self, member: Member, writer: StreamWriter) -> None:
        self._member = member
        self._writer = writer

    def look_up(self, keys: Sequence[bytes]) -> asyncio.Future[list[Any]]:
        """Request the records of rows, for `read_record`. The instance must have its claim."""
        assert self._writer.claim is not None
        head = self._writer.claim.head
        return self._member.client.receipts.submit_all([(head, record_key(key)) for key in keys])

    def confirm(self, key: bytes, then: Callable[[], None]) -> None:
        """Call `then` if the row `key` still has its record, or else if the claim still holds.

        This notices an erasure. Checking the claim at once would also make two instances that
        compete interrupt each other's jobs.
        """

        def fetched(lookup: asyncio.Future[list[Any]]) -> None:
            if isinstance(lookup.result()[0], Receipt):
                then()
            elif self._writer.claim is claim:
                self._writer.check_claim(then)

        if (claim := self._writer.claim) is not None:
            self.look_up([key]).add_done_callback(fetched)

    def write(self, transaction: Transaction, key: bytes, status: Status) -> None:
        """Add a row's record to `transaction`."""
        stored_key, record = record_key(key), encode_record(key, status, self._member.uid)
        transaction.add_receipt(stored_key, record)
        may_last = key[:1] == b"\xff" or status.has_history  # for longer than receipts are kept
        if may_last and (claim := self._writer.claim) is not None:
            transaction.hold_receipt(stored_key, Hold(claim.head.id, key))
