"""Record which member is working on a row, so that one that ends its hosts can be noticed.

The record is written before an attempt begins and cleared when it ends in any way. One that names
a member that is gone therefore means that the member was lost during the attempt. It is stored as
a receipt, which release 0.2 ignores, and is part of the journal's format.
"""

from __future__ import annotations

import asyncio
import struct
from collections.abc import Callable
from hashlib import blake2b
from typing import Any, NamedTuple, Protocol

from node.journal.store import Hold, Receipt
from node.persistence.commits.client import JournalClient
from node.persistence.commits.transaction import Transaction
from node.persistence.commits.writer import StreamWriter

_RECORD = struct.Struct(">QIIQ")  # the uid of the working member or 0, and the `Counts`


class Member(Protocol):
    """The member that makes attempts. `Persistence` implements and documents it."""

    client: JournalClient

    @property
    def uid(self) -> int: ...
    def is_lost(self, uid: int) -> bool: ...


class Counts(NamedTuple):
    """The consecutive attempts of a job that raised, and those of any row that lost their host."""

    failed: int = 0
    lost: int = 0
    blamed: int = 0  # the uid of the last lost host

    @property
    def used(self) -> int:
        """All of them."""
        return self.failed + self.lost


def record_key(key: bytes) -> bytes:
    """Return the key of the receipt that is the record of a row."""
    return b"\xffA" + blake2b(key, digest_size=16).digest()


def read_record(found: object) -> tuple[int, Counts]:
    """Return the uid of the working member or 0, and the counts, from the result of a lookup."""
    if not isinstance(found, Receipt) or len(found.answer) != _RECORD.size:
        return 0, Counts()
    uid, *counts = _RECORD.unpack(found.answer)
    return uid, Counts(*counts)


class Attempts:
    """The records of one stream."""

    __slots__ = ("_persistence", "_writer")

    def __init__(self, persistence: Member, writer: StreamWriter) -> None:
        self._persistence = persistence
        self._writer = writer

    def look_up(self, key: bytes, then: Callable[[Counts, bool], None]) -> None:
        """Call back with a row's counts, and whether the last loss has only now been noticed."""

        def fetched(lookup: asyncio.Future[list[Any]]) -> None:
            uid, counts = read_record(lookup.result()[0])
            # Without downing, the two sides of a partition take each other for lost, in turns.
            if counts.lost and counts.blamed and not self._persistence.is_lost(counts.blamed):
                counts = Counts(counts.failed, counts.lost - 1)
            is_new = bool(uid) and self._persistence.is_lost(uid)
            then(Counts(counts.failed, counts.lost + 1, uid) if is_new else counts, is_new)

        if (claim := self._writer.claim) is not None:
            wanted = [(claim.head, record_key(key))]
            self._persistence.client.receipts.submit_all(wanted).add_done_callback(fetched)

    def confirm(self, key: bytes, then: Callable[[], None]) -> None:
        """Call back if a row still has its record, or else if the claim still holds.

        This notices an erasure. Checking the claim at once would also make two instances that
        compete interrupt each other's jobs.
        """

        def fetched(lookup: asyncio.Future[list[Any]]) -> None:
            if isinstance(lookup.result()[0], Receipt):
                then()
            elif self._writer.claim is claim:
                self._writer.check_claim(then)

        if (claim := self._writer.claim) is not None:
            wanted = [(claim.head, record_key(key))]
            self._persistence.client.receipts.submit_all(wanted).add_done_callback(fetched)

    def write(self, transaction: Transaction, key: bytes, counts: Counts, is_running: bool) -> None:
        """Add a row's record to `transaction`."""
        uid, stored_key = self._persistence.uid if is_running else 0, record_key(key)
        if transaction.receipts is None:
            transaction.receipts = {}
        transaction.receipts[stored_key] = Receipt(b"", _RECORD.pack(uid, *counts))
        transaction.size += _RECORD.size  # not `reserve`: the message's limit does not include it
        if key[:1] == b"\xff" and (claim := self._writer.claim) is not None:
            transaction.hold_receipt(stored_key, Hold(claim.head.id, key))  # it may run for days
