"""Idempotency keys: store and look up the outcomes of keyed messages, many in one request.

A message that was answered or has changed something uses up its key, and its receipt is stored
under that key. A refusal or failure leaves the key free for a new call. It is stored under a key
that includes the ask's request id, so that only the copies of that ask find it.

A reminder, a timer and `inline` have no caller to refuse, so they use a key *weakly*: it stops an
equal call, and never conflicts with a different one.
"""

import asyncio
import uuid
from collections.abc import Callable, Iterable
from hashlib import blake2b
from itertools import chain, islice
from typing import Any

from node.actors.call import Call
from node.actors.calls.ask import Asker, LocalAsk
from node.actors.calls.dated_keys import DATE, EXPIRED, VALID_S, is_dated
from node.actors.calls.job_requests import is_from_job, is_whole_step, lasting_request
from node.actors.mailbox import Delivery
from node.errors import ActorFailedError, TenureError
from node.journal.errors import JournalDamagedError
from node.journal.store import Receipt
from node.serialization.domain_errors import DomainError
from node.serialization.messages import KEYED
from node.storage.commits.client import Claim, JournalClient
from node.storage.commits.transaction import Transaction
from node.storage.errors import IdempotencyKeyError
from node.storage.formats import records
from node.storage.receipts.early_expiry import MARK
from node.storage.receipts.erased_keys import WEAK, warn_if_erased, with_life
from node.storage.receipts.fingerprints import (
    blank_fingerprint,
    hashes_of,
    is_repeat,
    is_same_class,
)
from node.storage.receipts.http_requests import request_digest
from node.storage.receipts.known_keys import REFUSAL, KnownKeys
from node.storage.receipts.run_keys import DERIVED, hold_of, is_renewed

KEY_MAX = 256
LOOKAHEAD = 1000  # mailbox items whose keys are looked up together
LOOKAHEAD_AT_START = 16  # fewer, because hundreds of starts share a request
_CONFLICT = "a different call has used that key; give each command keys of its own"
_TOO_LATE = (
    f"on the journal's clock, this call began more than {VALID_S:g} s ago, so it is not repeated. "
    "It may have taken effect; check whether a machine was suspended or that clock was set"
)

Found = Receipt | JournalDamagedError | None


class RerunAsk(LocalAsk):
    """Stands for the caller of a begun command. Nobody awaits it, and its key does not expire."""

    __slots__ = ()


def valid_key_of(message: object) -> bytes | None:
    """Return a message's idempotency key, or None if it has none or an invalid one."""
    field = KEYED.get(type(message))
    value = None if field is None else getattr(message, field)
    if type(value) is not str:
        if type(value) in (int, uuid.UUID):
            value = str(value)
        elif not isinstance(value, str):
            return value if isinstance(value, bytes) and 0 < len(value) <= KEY_MAX else None
    return value.encode("utf-8", "surrogatepass") if 0 < len(value) <= KEY_MAX else None


def key_of(message: object) -> bytes | None:
    """Like `valid_key_of`, but raise `IdempotencyKeyError` for an invalid key."""
    key, field = valid_key_of(message), KEYED.get(type(message))
    if key is None and field is not None and (value := getattr(message, field)) is not None:
        expected = f"a length of 1 to {KEY_MAX}"  # the field may allow no other type
        if not isinstance(value, str | bytes):
            expected = f"a string or bytes with {expected}, an int, a UUID, or None for no key"
        raise IdempotencyKeyError(
            f"invalid idempotency key {type(message).__name__}.{field}={value!r:.80}: "
            f"expected {expected}"
        )
    return key


def first_keys(mailbox: Iterable[object]) -> list[bytes]:
    """Return the keys under which the first items of a mailbox may have receipts."""
    keys: list[bytes | None] = []
    for item in islice(mailbox, LOOKAHEAD_AT_START):
        message, asker = (item.message, item.asker) if type(item) is Delivery else (item, None)
        if (key := valid_key_of(message)) is not None:
            keys += _refusal_key(key, asker), key, _step_key(key, asker)
    return list(filter(None, dict.fromkeys(keys)))


def matches(receipt: Receipt, message: object, shape: bytes | None = None) -> bool:
    """Return whether a receipt, which may be weak, answers this message."""
    if receipt.digest.startswith(MARK):
        return True
    return is_repeat(Receipt(receipt.digest[:16], receipt.answer), message, shape)


def _is_same_request(receipt: Receipt, message: object, asker: Asker | None) -> bool:
    """Return whether an ask repeats a job's step or an HTTP request, whatever its arguments."""
    is_same = is_whole_step(asker) or receipt.digest[:16] == request_digest(asker)
    return is_same and is_same_class(receipt, message)


def warn_of_key(call: Call, message: object, why: str = _CONFLICT) -> None:
    """Report a command that runs although its key may have been used."""
    text = f"has run without the protection of its key=, because {why}"
    call.cell.runtime.diagnostics.warn(type(message).__name__, text)


class Receipts:
    """The receipts that one instance knows: which keys are new, and those it has looked up."""

    __slots__ = ("_claim", "_client", "_found", "_known", "_lookup", "_new_key", "_new_message")

    def __init__(self, client: JournalClient, claim: Claim) -> None:
        self._client = client
        self._claim = claim
        self._known = KnownKeys(client, claim.head)
        self._found: dict[bytes, Found] = {}
        self._lookup: asyncio.Future[list[Found]] | None = None
        # What `prepare` has just found to be new, so that `replay` need not find it again.
        self._new_message: object = None
        self._new_key = b""

    def adopt(self, found: dict[bytes, Found]) -> None:
        """Take the lookups that came with the claim, before the instance has stored a receipt."""
        self._found = found
        self._client.runtime.count("journal: key lookups", len(found))
        self._known.looked_up(len(found), ())

    def prepare(self, item: object, mailbox: Iterable[object], then: Callable[[], None]) -> bool:
        """Return whether `replay` can judge a mailbox item. If not, look up the keys of the next
        messages in the mailbox, and then call back."""
        if self._lookup is not None:
            return False
        message, asker = (item.message, item.asker) if type(item) is Delivery else (item, None)
        self._new_message = None
        if (key := valid_key_of(message)) is None:
            return True
        known = self._known.filter
        is_new = known is not None and not known.has_refusals and key not in known
        doubtful = () if is_new and not _step_key(key, asker) else self._doubtful(key, asker)
        if not doubtful or all(map(self._found.__contains__, doubtful)):
            if not doubtful or not any(map(self._found.get, doubtful)):
                self._new_message = message
                self._new_key = key
            return True
        ahead = map(self._doubtful_keys, islice(mailbox, LOOKAHEAD))
        keys, unconfirmed = list(dict.fromkeys(chain.from_iterable(ahead))), self._unconfirmed()

        def fetched(lookup: asyncio.Future[list[Found]]) -> None:
            if lookup is self._lookup:
                self._found = dict(zip(keys, lookup.result(), strict=True)) | unconfirmed
                self._lookup = None
                then()

        self._found = {}
        self._lookup = self._request(keys, unconfirmed)
        self._lookup.add_done_callback(fetched)
        return False

    def _unconfirmed(self) -> dict[bytes, Found]:
        """The journal may answer before it has stored these, and they may be confirmed by then."""
        unconfirmed: dict[bytes, Found] = {}
        for change in chain(self._claim.sent, self._claim.waiting):
            unconfirmed.update(change.receipts or ())
        return unconfirmed

    def _request(
        self, keys: list[bytes], unconfirmed: Iterable[bytes]
    ) -> asyncio.Future[list[Found]]:
        lookup = self._client.receipts.submit_all([(self._claim.head, key) for key in keys])
        self._client.runtime.count("journal: key lookups", len(keys))
        self._known.looked_up(len(keys), unconfirmed)
        return lookup

    def may_have(self, key: bytes) -> bool:
        """Return False if a key is known to be new."""
        return self._known.filter is None or key in self._known.filter

    def find(self, keys: list[bytes]) -> asyncio.Future[list[Found]]:
        """Look up receipts for a handler that is running."""
        result: asyncio.Future[list[Found]] = self._client.runtime.loop.create_future()
        if not any(map(self.may_have, keys)):
            result.set_result([None] * len(keys))
            return result
        unconfirmed = self._unconfirmed()

        def fetched(lookup: asyncio.Future[list[Found]]) -> None:
            if not result.done():
                result.set_result(list(map(unconfirmed.get, keys, lookup.result(), strict=False)))

        self._request(keys, unconfirmed).add_done_callback(fetched)
        return result

    def has_outcome(self, item: object) -> bool:
        """Return whether a prepared mailbox item has a receipt."""
        return any(map(self._found.get, self._doubtful_keys(item)))

    def _doubtful_keys(self, item: object) -> list[bytes]:
        """Return the keys under which a mailbox item may have a receipt."""
        key = valid_key_of(item.message if type(item) is Delivery else item)
        if key is None:
            return []
        return self._doubtful(key, item.asker if type(item) is Delivery else None)

    def _doubtful(self, key: bytes, asker: Asker | None) -> list[bytes]:
        """A refusal comes first: a new call may have used the key since."""
        known = self._known.filter
        may_be_refused = known is None or known.has_refusals
        keys = (_refusal_key(key, asker) if may_be_refused else None, key, _step_key(key, asker))
        return [each for each in keys if each is not None and (known is None or each in known)]

    def replay(
        self, transaction: Transaction, message: object, item: object, is_weak: bool = False
    ) -> bool:
        """Answer an item's message from its receipt, or return False if its handler must run."""
        shape = item.original[0] if type(item) is Delivery and item.original else None
        is_new = message is self._new_message
        self._new_message = None
        runtime = self._client.runtime
        try:
            if is_new:
                self._use(transaction, self._new_key, message, shape, is_weak)
                return False
            key = valid_key_of(message) if is_weak else key_of(message)
            if key is None:
                return False
            found = None
            for each in self._doubtful(key, transaction.asker):
                found = found or self._found[each]
            if isinstance(found, JournalDamagedError):
                raise found
            is_known = found and _is_same_request(found, message, transaction.asker)
            if found is not None and not (is_known or matches(found, message, shape)):
                if is_weak:
                    warn_of_key(transaction, message)
                    return False
                self._check_replaceable(key, found)
                found = None
            if found is None:
                self._use(transaction, key, message, shape, is_weak)
                return False
            if is_renewed(key) and self._found.get(key) is found:
                self.add(transaction, key, found)
            runtime.count("journal: repeated keys")
            self.note_repeat(key, found, message)
            transaction.answer(records.decode_answer(type(message), found.answer))
        except (ActorFailedError, DomainError) as stored:
            transaction.fail(stored)
        except TenureError as error:
            name = str(self._claim.head.name)
            runtime.log("refused a message with an idempotency key", name, error=str(error))
            transaction.fail(ActorFailedError(type(error).__name__, str(error)))
        return True

    def note_repeat(self, key: bytes, found: Receipt, message: object) -> None:
        """Note that a receipt answers a message."""
        warn_if_erased(self._client.runtime.diagnostics, self._claim, key, found, message)

    def _use(
        self, transaction: Transaction, key: bytes, message: Any, shape: bytes | None, is_weak: bool
    ) -> None:
        """Give a transaction a key that has no receipt. Raises the refusal of an expired one."""
        asker, runtime = transaction.asker, transaction.runtime
        if asker is None or asker.request is None or transaction.stored or not is_dated(key):
            digest, fingerprint = hashes_of(message, shape)
            transaction.key = key, digest + WEAK if is_weak else digest, fingerprint
            return
        offset_s = self._client.runtime.journal_offset_s
        # Until the clock has been read, the claim shows the journal's time.
        now_s = self._claim.head.epoch / 1e6 if offset_s is None else runtime.clock() + offset_s
        if now_s - int(key[DATE], 16) > VALID_S and type(asker) is not RerunAsk:
            raise ActorFailedError(EXPIRED, f"{transaction.cell.path}: {_TOO_LATE}")
        transaction.key = key, MARK + key[DATE], blank_fingerprint(message.__class__)

    def _check_replaceable(self, key: bytes, found: Receipt) -> None:
        if found.digest[16:] != WEAK:
            raise IdempotencyKeyError(
                f"the idempotency key {key.decode(errors='replace')!r} was already used for a "
                f"different message to {self._claim.head.name}; use a new key for each request"
            )

    def record(self, transaction: Transaction, cls: type) -> None:
        """Add the receipt for a handled message of class `cls` to its transaction."""
        assert transaction.key is not None
        (key, digest, fingerprint), failure = transaction.key, transaction.failure
        hold = None if digest.startswith(MARK) else hold_of(key)
        is_answered = transaction.has_reply and failure is None
        if not (is_answered or transaction.size):
            refusal = _refusal_key(key, transaction.asker)
            if refusal is None or not isinstance(failure, DomainError | ActorFailedError):
                return  # it has no copies, or its outcome is not decided here
            if is_from_job(transaction.asker) and not isinstance(failure, DomainError):
                return
            key = refusal
        if is_answered:
            answer = records.encode_answer(cls, transaction.value, fingerprint)
        elif isinstance(failure, DomainError):
            answer = records.encode_domain_error(failure, fingerprint)
        elif isinstance(failure, ActorFailedError):
            answer = records.encode_failure(failure.type_name, failure.text, fingerprint)
        else:
            why = "this message took effect before, but this actor did not reply to it"
            answer = records.encode_failure(IdempotencyKeyError.__name__, why, fingerprint)
        transaction.reserve(len(key) + max(0, len(answer) - len(fingerprint or b"")))
        of_request = request_digest(transaction.asker)
        if of_request and fingerprint and fingerprint in answer and not digest.startswith(MARK):
            digest = of_request  # the stored fingerprint alone recognises the message
        receipt = Receipt(
            with_life(digest, transaction.key[0], transaction, self._claim.head), answer
        )
        transaction.receipts = {key: receipt}
        if self._found.get(key) is None:  # or else it replaces a weak one
            transaction.unused_key = key
        self._note(key, receipt)
        if hold is not None:
            transaction.hold_receipt(key, hold)
            if of_step := _step_key(key, transaction.asker):
                self.add(transaction, of_step, receipt)
                transaction.hold_receipt(of_step, hold)

    def add(self, transaction: Transaction, key: bytes, receipt: Receipt) -> None:
        """Add a further receipt to a transaction that is certain to be submitted."""
        transaction.add_receipt(key, receipt)
        self._note(key, receipt)

    def _note(self, key: bytes, receipt: Receipt) -> None:
        self._known.add(key)
        if key in self._found:
            self._found[key] = receipt

    def trim(self) -> None:
        """Free the looked-up receipts, because the mailbox is empty."""
        self._new_message = None
        if self._found:
            self._found = {}

    def cancel(self) -> None:
        """Withdraw the requests in flight, because the instance ends."""
        self._known.drop()
        lookup, self._lookup = self._lookup, None
        if lookup is not None:
            lookup.cancel()


def _step_key(key: bytes, asker: Asker | None) -> bytes | None:
    """Return the second key of a call that is a whole step, if its own depends on its arguments."""
    if key.startswith(b"job-") and key[-34:-32] == DERIVED.encode() and is_whole_step(asker):
        return key[:-32]
    return None


def _refusal_key(key: bytes, asker: Asker | None) -> bytes | None:
    """Return where the refusal of this ask is stored. It is part of the journal's format."""
    if asker is None or asker.request is None:
        return None
    return REFUSAL + blake2b(lasting_request(asker) + key, digest_size=16).digest()
