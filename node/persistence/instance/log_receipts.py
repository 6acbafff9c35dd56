"""Read and write the receipts that hold the log of a handler's calls (`call_log.py`).

A log that has seen a failure is held by the row of its work, so it lasts as long as that work.
Release 0.14 reads only the handler's round. It cannot stop a retry, so it gets a new round wherever
a call may have been undone.
"""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING

from node.journal.errors import JournalDamagedError
from node.journal.store import Hold, Receipt
from node.persistence.instance.call_log import (
    CallLog,
    Header,
    read_doubts,
    read_header,
    read_slots,
)
from node.storage.commits.transaction import Transaction
from node.storage.receipts.keys import Found

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

# These are part of the journal's format. A log's place follows the first, and its key the others.
_PAGE, _ROUND, _DOUBTS = b"\xffL%d/", b"\xffN", b"\xffX"
_UNDONE = b"\xff\x00again"  # follows the round in its receipt


def empty_log(executor: PersistentExecutor, transaction: Transaction, place: bytes) -> None:
    """Let a transaction that is certain to be submitted replace any log at a place with none."""
    executor.admission.ensure_receipts().add(transaction, _PAGE % 0 + place, Receipt(b"", b""))


class LogReceipts:
    """The stored log of the execution `key`. `loaded` has it once it is read.

    The runs of a schedule share a `place`, because their row would hold all their logs for good.
    """

    __slots__ = ("_answers", "_executor", "_hold", "_key", "_place", "loaded")

    def __init__(
        self, executor: PersistentExecutor, key: str, place: bytes, hold: Hold | None
    ) -> None:
        self._executor = executor
        self._key = key
        self._place = place
        self._hold = hold
        self._answers: list[bytes] = []  # the round, the doubts, and then the pages
        self.loaded: asyncio.Future[CallLog] = executor.cell.runtime.loop.create_future()
        self._read([_ROUND + key.encode(), _DOUBTS + key.encode(), _PAGE % 0 + place])

    def _read(self, keys: list[bytes]) -> None:
        lookup = self._executor.admission.ensure_receipts().find(keys)
        if lookup.done():
            self._found(lookup)
        else:
            lookup.add_done_callback(self._found)

    def _found(self, lookup: asyncio.Future[list[Found]]) -> None:
        for each in lookup.result():
            if isinstance(each, JournalDamagedError):
                self.loaded.set_exception(each)
                return
            self._answers.append(b"" if each is None else each.answer)
        stored_round, doubts, *pages = self._answers
        round_id = stored_round.partition(_UNDONE)[0]
        header = read_header(pages[0]) if pages[0] else Header("")
        # Nothing holds the round's receipt. One that differs is from a failure under 0.14.
        if header.owner != self._key or (stored_round and round_id != header.round_id):
            now = int(self._executor.persistence.client.runtime.wall_clock())
            slots = read_doubts(doubts, round_id, now)
            log = CallLog(Header(self._key, round_id, failures=int(bool(slots))), slots)
        elif len(pages) < header.page_count:
            self._read([_PAGE % page + self._place for page in range(1, header.page_count)])
            return
        else:
            log = CallLog(header, read_slots(pages))
        self.loaded.set_result(self._executor.persistence.decisions.applied_to(log))

    def commit_of(self, log: CallLog) -> Transaction:
        """Return a transaction with the changes of the log, which the caller must submit."""
        executor, header = self._executor, log.header
        transaction, receipts = Transaction(executor.cell), executor.admission.ensure_receipts()
        header.hold = self._hold or header.hold
        for page, data in log.changed_pages().items():
            receipts.add(transaction, _PAGE % page + self._place, Receipt(b"", data))
            if header.hold is not None and (header.failures or header.round_id):
                transaction.hold_receipt(_PAGE % page + self._place, Hold(*header.hold))
        round_id = header.round_id + (_UNDONE + b"%d" % header.drops) * log.may_have_undone
        if round_id or self._answers[0]:
            receipts.add(transaction, _ROUND + self._key.encode(), Receipt(b"", round_id))
        return transaction
