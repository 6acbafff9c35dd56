"""Find the kept outcome of a job.

The outcome of the last job under each key is a receipt, so it expires like any other, unless the
job that has started it still exists. Its digest names the job's method. That is part of the
journal's format.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from node.actors.calls.execution import hash_of
from node.persistence.commits.transaction import Transaction
from node.persistence.receipts.keys import Found

if TYPE_CHECKING:
    from node.persistence.work.pending import PendingWork

_PREFIX = b"\xffD"


def outcome_key(work: PendingWork, name: bytes) -> bytes:
    """Receipts outlive `self.erase()`, so each life of an entity has its own keys."""
    assert work.writer.claim is not None
    return _PREFIX + hash_of(name, b"%d" % work.writer.claim.head.erased)


def read_outcome(
    work: PendingWork, name: bytes, then: Callable[[Found], None], fenced: Callable[[], None]
) -> None:
    """Read a kept outcome, after a check of the claim has shown that no commit is missing."""
    claim = work.writer.claim
    assert claim is not None
    keys = [(claim.head, outcome_key(work, name))]

    def read() -> None:
        lookup = work.persistence.client.receipts.submit_all(keys)
        lookup.add_done_callback(lambda _: then(lookup.result()[0]))

    check = Transaction(work.cell)
    check.emit(read, fenced)
    work.writer.submit(check)
