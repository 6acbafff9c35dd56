"""Find out whether a fenced commit was stored by an earlier attempt that had no outcome.

It was not if the stream is still at the commit's version, or if a stand-in has written the next
one. To show that, a stand-in marks its first commit with a receipt.
"""

from collections.abc import Sequence
from typing import Any

from node.journal.store import Journal, Receipt
from node.storage.commits.queue import Stream
from node.storage.commits.transaction import Transaction

_MARK = b"\xffV"  # and the version before the commit; part of the journal's format


def _mark_key(version: int) -> bytes:
    return _MARK + version.to_bytes(8, "big")


def mark_first_commit(claim: Stream[Transaction, Any], transaction: Transaction) -> None:
    """Add the mark to a stand-in's transaction, if it is the first of its claim that writes."""
    if transaction.size and not claim.size and claim.version == claim.head.version:
        mark = {_mark_key(claim.version): Receipt(b"", b"")}
        transaction.receipts = (transaction.receipts or {}) | mark


def needs_proof(claim: Stream[Transaction, Any]) -> bool:
    """Return whether a fenced claim has messages to repeat that may have been stored."""
    return any(each.to_repeat is not None for each in claim.sent[: claim.doubts])


async def clear_doubts(journal: Journal, claims: Sequence[Stream[Transaction, Any]]) -> bool:
    """Clear the `doubts` of the fenced claims whose commits were not stored. Returns True."""
    for claim in claims:
        head = await journal.head(claim.head.name)  # first: the mark may be written meanwhile
        if head is not None and head.version != claim.version:
            (mark,) = await journal.receipts([(head, _mark_key(claim.version))])
            if not isinstance(mark, Receipt):
                continue
        claim.doubts = 0
    return True
