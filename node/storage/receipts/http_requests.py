"""Recognise a repeat of an HTTP request, although defaults or dependencies change its message.

The request id of its call is `_MARK`, a hash of the HTTP request, and random bytes. A member
forwards that id, and stores it with a begun command. The receipt has the mark and the hash as its
digest, as part of the journal's format.
"""

from hashlib import blake2b

from node.actors.calls.ask import Asker, request_id
from node.storage.receipts.erased_keys import DIGEST_BYTES

_MARK = b"\xffweb"
_HASH_BYTES = 8


def request_prefix(content: bytes) -> bytes:
    """Return the start of the request id of a call that is made for this HTTP request."""
    return _MARK + blake2b(content, digest_size=_HASH_BYTES).digest()


def request_digest(asker: Asker | None) -> bytes | None:
    """Return the digest for the receipt of an ask, or None if its id has no `request_prefix`."""
    if asker is None or not (request := request_id(asker)).startswith(_MARK):
        return None
    return request[: len(_MARK) + _HASH_BYTES].ljust(DIGEST_BYTES)
