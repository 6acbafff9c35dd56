"""Find the kept outcome of a job.

The outcome of the last job under each key is a receipt, so it expires like any other, unless the
job that has started it still exists. Its digest names the job's method. That is part of the
journal's format, as are the receipts that give a *starter* the outcome of its own child. They
outlive later jobs under the key, and `self.erase()`:

- `own` has the time of the start, and then the outcome. Its digest then has the method, the
  starter's stream and a random id.
- `taken` has that digest, and the step that has got the outcome.
- `unclaimed` has the time and the outcome of the last job that ended without a run, when its
  starter was not in memory.

The list of ended jobs reads the last outcomes. Where one is missing, is held or could be taken for
an erased one, a `listed` receipt serves instead. It has the same digest, the error or else None,
and the outcome's key followed by `Head.erased`.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Literal

from node.actors.call import Action
from node.actors.calls.execution import hash_of
from node.journal.errors import JournalDamagedError
from node.journal.outcomes import DIGEST_BYTES, OUTCOME_PREFIX
from node.journal.store import Hold, Receipt
from node.storage.commits.transaction import Transaction
from node.storage.receipts.run_keys import hold_of
from node.storage.work import payloads

if TYPE_CHECKING:
    from node.jobs.actor_work import ActorWork
    from node.jobs.awaiting.watcher_rows import Watched

_KEY_BYTES = len(OUTCOME_PREFIX) + DIGEST_BYTES

Starter = Hold | Literal["unknown"] | None


def outcome_key(work: ActorWork, name: bytes) -> bytes:
    """Return the receipt key of the last outcome under `name`. An erasure changes the key."""
    return _outcome_key(name, _erased(work))


def _outcome_key(name: bytes, erased: int) -> bytes:
    return OUTCOME_PREFIX + hash_of(name, b"%d" % erased)


def _erased(work: ActorWork) -> int:
    assert work.writer.claim is not None
    return work.writer.claim.head.erased


def keep_listed(
    work: ActorWork, transaction: Transaction, name: bytes, kept: Receipt, *, is_dated: bool
) -> None:
    """Store `listed`, unless the outcome's own receipt `is_dated` and cannot be an erased one.

    Receipts outlive `self.erase()`, and the list cannot tell from a hash which of them have.
    """
    if (erased := _erased(work)) or not is_dated:
        answer = kept.answer if is_failure(kept.answer) else payloads.encode_result(None)
        key = _outcome_key(name, erased) + erased.to_bytes(8)
        transaction.add_receipt(key, Receipt(kept.digest, answer))


def erased_of(key: bytes) -> int:
    """Return the `Head.erased` that a stream must have for its receipt `key` to be listed."""
    return int.from_bytes(key[_KEY_BYTES:])


def is_outcome_of(key: bytes, name: bytes) -> bool:
    """Return whether the listed receipt `key` belongs to the user's key `name`."""
    return key.startswith(_outcome_key(name, erased_of(key)))


def is_failure(outcome: bytes) -> bool:
    """Return whether an outcome, a short array that begins with its form, is an error."""
    return outcome[1:2] == b"\x02"


def _keys(name: bytes, starter_row: bytes) -> tuple[bytes, bytes, bytes]:
    """Return the keys of `own`, `taken` and `unclaimed`."""
    own = OUTCOME_PREFIX + hash_of(name, starter_row)
    return own, own + b"t", OUTCOME_PREFIX + hash_of(name)


def _timestamp(transaction: Transaction) -> bytes:
    return int(transaction.runtime.wall_clock() * 1e6).to_bytes(8)


def _add_held_receipt(transaction: Transaction, key: bytes, receipt: Receipt, hold: Hold) -> None:
    transaction.add_receipt(key, receipt)
    transaction.hold_receipt(key, hold)


def note_start(transaction: Transaction, name: bytes, call_key: bytes) -> None:
    """Store that the job which has made a call has a child under `name`."""
    if (hold := hold_of(call_key)) is not None:
        _add_held_receipt(
            transaction, _keys(name, hold.key)[0], Receipt(b"", _timestamp(transaction)), hold
        )


def note_end(transaction: Transaction, name: bytes, starter: Starter, kept: Receipt) -> None:
    """Store a job's outcome for its starter."""
    if isinstance(starter, Hold):
        digest = kept.digest + starter.stream.to_bytes(8) + transaction.runtime.rng.randbytes(8)
        _add_held_receipt(
            transaction, _keys(name, starter.key)[0], Receipt(digest, kept.answer), starter
        )
    elif starter is not None:
        transaction.add_receipt(_keys(name, b"")[2], Receipt(_timestamp(transaction), kept.answer))


def read_for_step(
    work: ActorWork,
    watched: Watched,
    then: Callable[[bytes | JournalDamagedError], None],
    fenced: Action,
) -> None:
    """Read the outcome for a `run.result`. Call `then` with it, or `fenced` without a claim.

    The first step that asks gets that of its job's own child. Later ones get the last of the key,
    so that a job can follow a chain of which it has started only the first.
    """
    keys, label = _keys(watched.name, watched.row_key), watched.label.encode()

    def choose(*found: Any) -> None:
        last, own, taken, unclaimed = found
        if damaged := [each for each in found if isinstance(each, JournalDamagedError)]:
            then(damaged[0])
            return
        is_taken = own and taken and taken.digest == own.digest and taken.answer != label
        if own and own.digest.startswith(hash_of(watched.job.encode())) and not is_taken:
            transaction = Transaction(work.cell)
            hold = Hold(int.from_bytes(own.digest[-16:-8]), watched.row_key)
            _add_held_receipt(transaction, keys[1], Receipt(own.digest, label), hold)
            transaction.emit(lambda: then(own.answer), fenced)
            work.writer.submit(transaction)
        elif own and not own.digest and unclaimed and unclaimed.digest >= own.answer:
            then(unclaimed.answer)
        else:  # data of release 0.6 has only the last outcome
            then(watched.outcome or watched.outcome_in(last))

    read_outcome(work, watched.name, choose, fenced, *keys)


def read_outcome(
    work: ActorWork, name: bytes, then: Callable[..., None], fenced: Action, *more: bytes
) -> None:
    """Read a kept outcome and `more` receipts, after a check that no commit is missing."""
    claim = work.writer.claim
    assert claim is not None
    keys = [(claim.head, key) for key in (outcome_key(work, name), *more)]

    def read() -> None:
        lookup = work.client.receipts.submit_all(keys)
        lookup.add_done_callback(
            lambda _: then(*lookup.result()) if work.writer.claim is claim else fenced()
        )

    check = Transaction(work.cell)
    check.emit(read, fenced)
    work.writer.submit(check)
