"""Honour the key of a command that another handler runs with `inline`.

Such a call cannot wait for a lookup, so it takes an unknown key for a new one. The handler's commit
then waits for the lookup. If the key was used, the handler is undone, and runs again with that
knowledge. A new key, which is the usual case, therefore repeats no code.
"""

from collections.abc import Callable

from node.errors import TenureError
from node.journal.errors import JournalDamagedError
from node.journal.store import Receipt
from node.serialization.schema import CHECKS
from node.storage.commits.transaction import COMMIT_BYTES_MAX, Transaction
from node.storage.formats import records
from node.storage.receipts.erased_keys import WEAK
from node.storage.receipts.fingerprints import hashes_of
from node.storage.receipts.keys import Found, Receipts, key_of, matches, warn_of_key


class InlineCalls:
    """The keyed inline calls of one handler. `found` has the receipts that are known to exist."""

    __slots__ = ("_doubted", "_new", "_running", "found")

    def __init__(self, found: dict[bytes, Found]) -> None:
        self.found = found
        self._new: dict[bytes, Receipt] = {}
        self._doubted: dict[bytes, object] = {}  # the messages of new keys that may be used
        self._running: set[bytes] = set()

    def call(
        self,
        receipts: Receipts,
        transaction: Transaction,
        message: object,
        body: Callable[[], object],
    ) -> object:
        """Return the first reply to the message's key, which may be that of `body`."""
        try:
            CHECKS[type(message)](message)
            key = key_of(message)
        except TenureError:
            warn_of_key(transaction, message, "an argument is invalid; follow its annotations")
            return body()
        # A method that runs its base class, or its parts, under its own key is one command.
        if key is None or key in self._running or (transaction.key and transaction.key[0] == key):
            return body()
        found = self._new.get(key) or self.found.get(key)
        if isinstance(found, JournalDamagedError):
            raise found
        if found is not None:
            if matches(found, message):
                if key not in self._new:
                    receipts.note_repeat(key, found, message)
                return records.decode_answer(type(message), found.answer)
            warn_of_key(transaction, message)
            return body()
        if receipts.may_have(key):
            self._doubted[key] = message
        self._running.add(key)
        try:
            reply = body()
        finally:
            self._running.remove(key)
        self._keep(transaction, key, message, reply)
        return reply

    def _keep(self, transaction: Transaction, key: bytes, message: object, reply: object) -> None:
        digest, fingerprint = hashes_of(message)
        try:
            answer = records.encode_answer(type(message), reply, fingerprint)
        except TenureError:
            answer = b""
        if 0 < len(answer) <= COMMIT_BYTES_MAX:
            self._new[key] = Receipt(digest + WEAK, answer)
        else:
            warn_of_key(transaction, message, "its reply cannot be stored; return plain data")

    @property
    def has_doubts(self) -> bool:
        """Whether `verify` must precede the end of the handler's transaction."""
        return bool(self._doubted)

    async def verify(self, receipts: Receipts, transaction: Transaction) -> bool:
        """Look up the doubted keys, and return whether every call that ran was a new one."""
        doubted, self._doubted = self._doubted, {}
        is_right = True
        for key, found in zip(doubted, await receipts.find(list(doubted)), strict=True):
            if found is None:
                continue
            self.found[key] = found
            self._new.pop(key, None)
            if isinstance(found, JournalDamagedError) or matches(found, doubted[key]):
                is_right = False
            else:
                warn_of_key(transaction, doubted[key])
        return is_right

    def record(self, receipts: Receipts, transaction: Transaction) -> None:
        """Add the receipts to the transaction of a handler that has returned."""
        for key, receipt in self._new.items():
            receipts.add(transaction, key, receipt)
