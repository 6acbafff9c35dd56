"""What the only writer of a stream knows about its keys, so that a new key needs no lookup.

A `KeyFilter` that has seen all keys can rule a key out. A key that it cannot rule out is looked up,
so a false match or a missing filter costs time and nothing else.
"""

import asyncio
from collections.abc import Iterable
from zlib import crc32

from node.journal.store import RECEIPT_TTL_S, Head
from node.storage.commits.client import JournalClient

KEYS_MAX = 1 << 20  # of 4 bytes each
LOADED_MAX = 1 << 18  # keys in one request to the journal
LOAD_AFTER = 8  # lookups; an instance that gets fewer keyed messages never loads its keys
LOADED_PER_LOOKUP = 128  # so that loading costs less than the lookups that have led to it
REFUSAL = b"\xffR"  # the start of the key under which a refusal is stored

_BUCKET_KEYS, _SPLIT, _BUCKETS_MAX = 64, 16, 4096  # so the last split moves 16,384 keys
_ADDED_TOGETHER = 2000


class KeyFilter:
    """A set of the checksums of keys. `hash` would make simulations irreproducible."""

    __slots__ = ("_buckets", "_mask", "count", "has_refusals")

    def __init__(self) -> None:
        self._buckets = [bytearray()]
        self._mask = self.count = 0
        self.has_refusals = False

    def __contains__(self, key: bytes) -> bool:
        checksum = crc32(key)
        return self._buckets[checksum & self._mask].find(checksum.to_bytes(4)) >= 0

    def add(self, key: bytes) -> None:
        """Add a key."""
        checksum = crc32(key)
        self._buckets[checksum & self._mask] += checksum.to_bytes(4)
        self.count += 1
        if key[:2] == REFUSAL:
            self.has_refusals = True
        if self.count > _BUCKET_KEYS * (self._mask + 1) and len(self._buckets) < _BUCKETS_MAX:
            self._split()

    def _split(self) -> None:
        checksums = b"".join(self._buckets)
        self._buckets = [bytearray() for _ in range(_SPLIT * len(self._buckets))]
        self._mask = len(self._buckets) - 1
        for at in range(0, len(checksums), 4):
            checksum = checksums[at : at + 4]
            self._buckets[int.from_bytes(checksum) & self._mask] += checksum


class KnownKeys:
    """The filter of one claim. `filter` has every key that has a receipt, or else is None.

    It is dropped when it is full, and when many of its receipts have expired. Lookups then lead to
    a new one, unless the stream has more than `LOADED_MAX` receipts.
    """

    __slots__ = ("_client", "_head", "_load_at", "_loading", "_lookups", "_made_at", "filter")

    def __init__(self, client: JournalClient, head: Head) -> None:
        self._client = client
        self._head = head
        self.filter = None if head.version else KeyFilter()
        self._loading: KeyFilter | None = None  # gets the new keys while the old ones are read
        self._lookups = 0
        self._load_at = LOAD_AFTER
        self._made_at = client.runtime.looked_at

    def add(self, key: bytes) -> None:
        """Note that a key has got a receipt."""
        keys = self.filter or self._loading
        if keys is not None:
            keys.add(key)
            if not keys.count & 255:
                is_old = self._client.runtime.looked_at - self._made_at > RECEIPT_TTL_S
                if keys.count >= KEYS_MAX or (is_old and keys.count <= LOADED_MAX):
                    self.drop()

    def drop(self) -> None:
        """Free the filter."""
        self.filter = self._loading = None
        self._lookups = 0
        self._load_at = LOAD_AFTER

    def looked_up(self, count: int, unconfirmed: Iterable[bytes]) -> None:
        """Count lookups, and load the keys in the background once that is worth it."""
        if self.filter is not None or self._loading is not None:
            return
        self._lookups += count
        if self._lookups >= self._load_at:
            self._load_at = self._lookups + min(3 * self._lookups, KEYS_MAX)
            self._made_at = self._client.runtime.looked_at
            keys = self._loading = KeyFilter()
            for key in unconfirmed:
                keys.add(key)
            self._client.start(lambda: self._load(keys))

    async def _load(self, keys: KeyFilter) -> None:
        client, found = self._client, None
        async with client.key_loads:
            if keys is self._loading:
                limit = min(LOADED_PER_LOOKUP * self._lookups, LOADED_MAX)
                try:
                    (found,) = await client.journal.receipt_keys([self._head], limit)
                except Exception:  # noqa: BLE001 - the lookups go on, and report an outage
                    client.runtime.count("journal: failed requests")
            for count, key in enumerate(found or (), 1):
                keys.add(key)
                if not count % _ADDED_TOGETHER:
                    await asyncio.sleep(0)
        if keys is self._loading:
            self.filter = None if found is None else keys
            self._loading = None
