"""Remembered entities in etcd v3, for processes on different machines. Use on one event loop.

Each entity is one key without a value: `PREFIX/entities/LENGTH:TYPE/SHARD/ID`. Nothing is escaped:
the length delimits the type name, and the id is the rest. Keys have no etcd lease, because they
must outlive all members.

A shard is read in pages at a single revision, which gives a consistent snapshot. An update of more
than `OPERATIONS_MAX` ids is split into consecutive transactions. Additions go first, so an
interrupted update remembers too many entities rather than too few.
"""

import base64
import ssl
from collections.abc import Iterable, Sequence
from typing import Any

from lease.connections.credentials import SecretFile, TlsFiles
from lease.delays import Delay, seconds
from lease.etcd_client import REQUEST_TIMEOUT_S, EtcdClient, RefusedError, TooLargeError, encoded
from node.entity_stores.store import (
    IDS_MAX,
    EntityStore,
    check_shard,
    checked_update,
    full,
    raw_of,
    text_of,
)
from node.errors import EntityStoreUnavailableError

OPERATIONS_MAX = 128
"""etcd's default `--max-txn-ops`. A store halves its transactions until a server with a lower
limit, or a lower `--max-request-bytes`, accepts them."""
PAGE_KEYS = 1_000
"""With the longest keys a page has 3.2 MB, which is below the client's limit on a reply."""
PREFIX_BYTES_MAX = 256
LOAD_ATTEMPTS = 3
_OUT_OF_RANGE = 11


class EtcdEntityStore(EntityStore):
    """Entity ids in the etcd at `endpoints` (`http://host:port` or `https://host:port`).

    See `lease.etcd_client` for the arguments. `IDS_MAX` is exact if a shard has one update at a
    time; concurrent updates may exceed it by what the others add. Raises ValueError for invalid
    arguments.
    """

    def __init__(
        self,
        endpoints: Sequence[str],
        *,
        prefix: str = "tenure",
        user: str | None = None,
        password: str | SecretFile | None = None,
        ssl_context: ssl.SSLContext | TlsFiles | None = None,
        request_timeout_s: Delay = REQUEST_TIMEOUT_S,
        known_as: str | None = None,
    ) -> None:
        request_timeout_s = seconds(request_timeout_s)
        if not 1 <= len(raw_of(prefix)) <= PREFIX_BYTES_MAX:
            raise ValueError(f"prefix {prefix[:80]!r} must have 1 to {PREFIX_BYTES_MAX} bytes")
        self._client = EtcdClient(
            endpoints,
            unavailable=self._unavailable,
            closed=self._was_closed,
            user=user,
            password=password,
            ssl_context=ssl_context,
            request_timeout_s=request_timeout_s,
            known_as=known_as,
        )
        self._prefix = prefix
        self._operations_max = OPERATIONS_MAX
        self._capacity: dict[tuple[str, int], int] = {}  # minimum free capacity, if only we add

    @property
    def identity(self) -> str:
        """The sorted endpoints and the prefix."""
        return f"etcd://{self._client.hosts}/{self._prefix}"

    async def load(self, type_name: str, shard: int) -> frozenset[str]:
        """See `EntityStore`. Makes one request per `PAGE_KEYS` ids."""
        check_shard(type_name, shard)
        for _ in range(LOAD_ATTEMPTS):
            try:
                found = await self._load(self._start(type_name, shard))
            except RefusedError:
                continue  # etcd compacted the first page's revision between two pages
            except (KeyError, TypeError, ValueError) as error:
                raise self._unavailable(
                    f"shard {shard} of {type_name!r} has an invalid id ({error}): another program "
                    "wrote under the prefix"
                ) from error
            self._capacity[type_name, shard] = IDS_MAX - len(found)
            return found
        raise self._unavailable(f"it was compacted during each of {LOAD_ATTEMPTS} reads")

    async def update(
        self, type_name: str, shard: int, *, add: Iterable[str] = (), remove: Iterable[str] = ()
    ) -> None:
        """See `EntityStore`. Atomic per transaction, and durable on an etcd quorum."""
        added, removed = checked_update(type_name, shard, add, remove)
        await self._check_capacity(type_name, shard, added, removed)
        start = self._start(type_name, shard)
        operations: list[dict[str, Any]] = [
            {"request_put": {"key": encoded(start + raw_of(each))}} for each in sorted(added)
        ]
        operations += [
            {"request_delete_range": {"key": encoded(start + raw_of(each))}}
            for each in sorted(removed)
        ]
        done = 0
        while done < len(operations):
            part = operations[done : done + self._operations_max]
            try:
                await self._client.call("kv/txn", {"success": part}, splittable=len(part) > 1)
                done += len(part)
            except TooLargeError:
                self._operations_max = min(self._operations_max, len(part) // 2)

    async def close(self) -> None:
        """Close the connections. Later requests fail."""
        await self._client.close()

    def _start(self, type_name: str, shard: int) -> bytes:
        """Return the key prefix that is unique to the shard."""
        return raw_of(f"{self._prefix}/entities/{len(type_name)}:{type_name}/{shard}/")

    async def _load(self, start: bytes) -> frozenset[str]:
        body = {
            "key": encoded(start),
            "range_end": encoded(start[:-1] + b"0"),  # the character after the slash
            "limit": str(PAGE_KEYS),
            "keys_only": True,
        }
        found: set[str] = set()
        while True:
            answer = await self._client.call("kv/range", body, refusals=(_OUT_OF_RANGE,))
            keys = [base64.b64decode(kv["key"]) for kv in answer.get("kvs") or []]
            found.update(text_of(key[len(start) :]) for key in keys)
            if not keys and (answer.get("more") or int(answer.get("count", 0))):
                raise self._unavailable("the reply counts keys but contains none")
            if not answer.get("more"):
                return frozenset(found)
            body["key"] = encoded(keys[-1] + b"\0")
            # Keep the first page's revision: later headers carry the current one.
            body.setdefault("revision", str(answer["header"]["revision"]))

    async def _check_capacity(
        self, type_name: str, shard: int, added: frozenset[str], removed: frozenset[str]
    ) -> None:
        """Check `IDS_MAX`. A transaction cannot count, so read the shard if it may be full."""
        place = (type_name, shard)
        if len(added) > self._capacity.get(place, 0):
            present = await self.load(type_name, shard)
            if len((present | added) - removed) > IDS_MAX:
                raise full(type_name, shard, self.identity)
        # Clamp at 0: added ids may have existed, or be offset by removals.
        self._capacity[place] = max(0, self._capacity.get(place, 0) - len(added))

    def _was_closed(self) -> EntityStoreUnavailableError:
        return EntityStoreUnavailableError(f"the entity store {self.identity} was closed")

    def _unavailable(self, why: str, _: float | None = None) -> EntityStoreUnavailableError:
        return EntityStoreUnavailableError(f"the entity store {self.identity} failed: {why}")
