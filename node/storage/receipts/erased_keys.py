"""Notice a key whose receipt has outlived an erasure. It still gets its first reply.

After an erasure, the digest of a new receipt continues with the stream's `Head.erased`, and that of
an erasing command with `_ERASES`. This is part of the journal's format.
"""

import re

from node.actors.calls.dated_keys import is_dated
from node.actors.reporting.diagnostics import Diagnostics
from node.journal.store import Head, Receipt
from node.storage.commits.client import Claim
from node.storage.commits.transaction import Transaction
from node.storage.receipts.run_keys import DERIVED

DIGEST_BYTES = 16
WEAK = b"weak"  # follows a digest instead, and leaves no room for either
_ERASES = b"ends"
_is_random = re.compile(rb"[0-9a-f]{32}").fullmatch


def _life_of(head: Head) -> bytes:
    return head.erased.to_bytes(8, "big") if head.erased else b""


def _is_chosen(key: bytes) -> bool:
    """Only a retry repeats an automatic key."""
    return not (is_dated(key) or _is_random(key) or DERIVED.encode() in key)


def with_life(digest: bytes, key: bytes, transaction: Transaction, head: Head) -> bytes:
    """Return the digest to store for a key."""
    erases = transaction.extras is not None and transaction.extras.erases
    if not (erases or head.erased) or len(digest) != DIGEST_BYTES or not _is_chosen(key):
        return digest
    return digest + (_ERASES if erases else _life_of(head))


def warn_if_erased(
    diagnostics: Diagnostics, claim: Claim, key: bytes, found: Receipt, message: object
) -> None:
    """Report that a receipt from before an erasure answers a message."""
    head, life = claim.head, found.digest[DIGEST_BYTES:]
    if not head.erased or life in (_life_of(head), _ERASES) or not _is_chosen(key):
        return
    if life != WEAK or (claim.seq == head.erased and claim.is_settled):
        diagnostics.warn(
            type(message).__name__,
            "did not run, and got the reply from before its entity was erased, because it has the "
            "same key; if that was not a retry, use a key that names the request, not the entity",
        )
