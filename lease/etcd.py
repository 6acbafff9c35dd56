"""A lease store in etcd v3, for processes on different machines. Use on one event loop.

Each lease has two keys. `PREFIX/leases/NAME` holds the record. `PREFIX/fences/NAME` is written only
on acquisition and release, so its `mod_revision` is the holder's fencing token, which a guarded
write can compare in its own transaction (`EtcdStore.fence_compare`). etcd's revisions always
increase, even when keys are deleted, so tokens do too.

Reads are linearizable, and writes compare the record's `mod_revision`. Contenders learn a record's
age by watching it. Expiry does not rely on etcd's own leases, because a new etcd leader extends
them all. A server lease of several ttls is attached only to clean up after a stopped cluster.
A record with the longest ttl gets none, so it stays until it is replaced.
"""

import asyncio
import base64
import binascii
import contextlib
import json
import math
import ssl
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, ClassVar

from lease.connections.credentials import SecretFile, TlsFiles
from lease.connections.http_pool import Priority
from lease.delays import Delay, seconds
from lease.errors import LeaseUnavailableError, WriteConflict
from lease.etcd_client import NOT_FOUND, REQUEST_TIMEOUT_S, EtcdClient, RefusedError, text
from lease.host_clock import boot_time_s
from lease.record import MAX_TTL_S, LeaseRecord, trusted_ttl_s
from lease.shared_watch import SharedWatch
from lease.store import LeaseStore

SERVER_LEASE_TTLS = 3
"""A server lease lasts this many ttls, so a new one is needed only every other ttl."""


@dataclass(frozen=True, slots=True)
class _ServerLease:
    """An etcd lease and its earliest possible expiry on two local clocks."""

    id: str
    boot_until_s: float
    wall_until_s: float

    def outlasts(self, seconds: float) -> bool:
        """Return whether it lasts at least `seconds` more, even if this VM was frozen."""
        return (
            boot_time_s() + seconds < self.boot_until_s
            and time.time() + seconds < self.wall_until_s
        )


class EtcdStore(LeaseStore):
    """Leases in the etcd at `endpoints` (`http://host:port` or `https://host:port`).

    `lease.etcd_client.EtcdClient` describes the arguments. Raises ValueError if they are invalid.
    """

    poll_interval_s: ClassVar[float] = 1.0
    has_watch_stream: ClassVar[bool] = True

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
        self._watch = SharedWatch(
            lambda: self._client.events(self.record_key("")), 2 * request_timeout_s
        )
        self._server_leases: dict[float, _ServerLease] = {}  # by ttl
        self._grants: dict[float, asyncio.Task[str]] = {}
        self._since: dict[str, tuple[int | None, float | None]] = {}  # name → token, acquired at

    @property
    def identity(self) -> str:
        """The sorted endpoints and the prefix."""
        return f"etcd://{self._client.hosts}/{self._prefix}"

    @property
    def requests(self) -> int:
        """The number of requests so far, excluding watches."""
        return self._client.requests

    def record_key(self, name: str) -> str:
        """The key of the record."""
        return f"{self._prefix}/leases/{name}"

    def fence_key(self, name: str) -> str:
        """The key whose `mod_revision` is the token while the lease is held."""
        return f"{self._prefix}/fences/{name}"

    def fence_compare(self, name: str, token: int) -> dict[str, str]:
        """Return a `compare` entry for a JSON gateway transaction, which then succeeds only while
        `token` holds the lease.
        """
        return _compare(self.fence_key(name), "MOD", token)

    async def read(self, name: str) -> LeaseRecord | None:
        return await self._read(name, Priority.OTHER)

    async def _read_as_renewal(self, name: str) -> LeaseRecord | None:
        return await self._read(name, Priority.HOLDER)

    async def _read(self, name: str, priority: Priority) -> LeaseRecord | None:
        request = {"key": text(self.record_key(name))}
        answer = await self._client.call("kv/range", request, priority=priority)
        with self._parsing():
            return self._found(name, answer)

    async def write(self, record: LeaseRecord, *, if_version: str | None) -> LeaseRecord:
        """See `LeaseStore`. One transaction, durable on an etcd quorum."""
        for attempt in (1, 2):
            try:
                with self._parsing():
                    return await self._write(record, if_version)
            except RefusedError as refusal:
                if refusal.code != NOT_FOUND or attempt == 2:
                    raise self._unavailable(str(refusal)) from refusal
                # The server lease was revoked externally, so nothing was written.
                self._server_leases.pop(trusted_ttl_s(record), None)
        raise AssertionError("two attempts end by an answer or an error")

    async def changed(self, name: str, version: str) -> LeaseRecord | None:
        """See `LeaseStore`. Polls if the user may not watch the whole prefix."""

        async def unchanged() -> bool:
            record = await self.read(name)
            return record is not None and record.version == version

        if not version.isdecimal():
            return None
        key = text(self.record_key(name))
        kv = await self._watch.wait(key, int(version), unchanged, self.poll_interval_s)
        with self._parsing():
            return None if kv is None else _record(name, kv)

    async def close(self) -> None:
        await self._watch.close()
        await self._client.close()
        for grant in self._grants.values():
            grant.cancel()
        await asyncio.gather(*self._grants.values(), return_exceptions=True)

    # -- writing

    async def _write(self, record: LeaseRecord, if_version: str | None) -> LeaseRecord:
        key = self.record_key(record.name)
        if if_version is None:
            compare = _compare(key, "CREATE", 0)
        elif if_version.isdecimal():
            compare = _compare(key, "MOD", int(if_version))
        else:  # not a version from this store
            raise WriteConflict(await self.read(record.name))
        acquires = record.token is None
        since = time.time() if acquires else self._known_since(record)
        put = {"key": text(key), "value": text(_value(record, since))}
        if record.holder and record.ttl_s != MAX_TTL_S:
            put["lease"] = await self._server_lease(record)
        puts = [{"request_put": put}]
        if acquires or record.free:
            fence = {"key": text(self.fence_key(record.name)), "value": text(record.holder)}
            puts.append({"request_put": fence})
        answer = await self._client.call(
            "kv/txn",
            {
                "compare": [compare],
                "success": puts,
                "failure": [{"request_range": {"key": text(key)}}],
            },
            refusals=(NOT_FOUND,),
            priority=Priority.of(record),
        )
        if answer.get("succeeded") is not True:
            raise WriteConflict(self._found(record.name, answer["responses"][0]["response_range"]))
        revision = int(answer["header"]["revision"])
        token = revision if record.token is None else record.token
        self._since[record.name] = (token, since)
        return replace(record, token=token, version=str(revision), acquired_at_wall_s=since)

    def _known_since(self, record: LeaseRecord) -> float | None:
        token, since = self._since.get(record.name, (None, None))
        return since if token == record.token else None

    async def _server_lease(self, record: LeaseRecord) -> str:
        """Return the id of an etcd lease that does not end before this record does.

        Records with the same ttl share one. etcd commits to disk for every lease that it revokes,
        so one per record would delay renewals when hundreds expire together.
        """
        ttl_s = trusted_ttl_s(record)
        known = self._server_leases.get(ttl_s)
        if known is not None and known.outlasts(ttl_s * 1.05 + 0.5):
            return known.id
        grant = self._grants.get(ttl_s)
        if grant is None or grant.done():
            grant = self._grants[ttl_s] = asyncio.create_task(self._grant(ttl_s))
            grant.add_done_callback(lambda task: task.cancelled() or task.exception())
        # Unlike awaiting the task, this does not cancel the grant when a request times out.
        await asyncio.wait([grant])
        if grant.cancelled():
            raise self._was_closed()
        return grant.result()

    async def _grant(self, ttl_s: float) -> str:
        asked_boot_s, asked_wall_s = boot_time_s(), time.time()
        wanted_s = math.ceil(ttl_s * SERVER_LEASE_TTLS) + 1
        request = {"TTL": str(wanted_s)}
        answer = await self._client.call("lease/grant", request, priority=Priority.HOLDER)
        granted_s = int(answer.get("TTL", 0))
        if granted_s <= ttl_s:
            raise self._unavailable(f"etcd granted a lease of {granted_s} s, not {wanted_s} s")
        self._server_leases[ttl_s] = lease = _ServerLease(
            str(answer["ID"]), asked_boot_s + granted_s, asked_wall_s + granted_s
        )
        return lease.id

    # -- reading

    def _found(self, name: str, answer: Mapping[str, Any]) -> LeaseRecord | None:
        kvs = answer.get("kvs") or []
        if len(kvs) != int(answer.get("count", len(kvs))):
            raise ValueError("the number of keys differs from the count")
        if not kvs:
            return None
        record = _record(name, kvs[0])
        self._since[name] = (record.token, record.acquired_at_wall_s)
        return record

    # -- errors

    def _was_closed(self) -> LeaseUnavailableError:
        return LeaseUnavailableError(f"the lease store {self.identity} was closed")

    def _unavailable(self, why: str, retry_after_s: float | None = None) -> LeaseUnavailableError:
        return LeaseUnavailableError(
            f"the lease store {self.identity} failed: {why}", retry_after_s=retry_after_s
        )

    @contextlib.contextmanager
    def _parsing(self) -> Iterator[None]:
        try:
            yield
        except (AttributeError, LookupError, TypeError, ValueError) as error:
            raise self._unavailable(f"cannot parse the reply: {error!r}") from error


def _compare(key: str, target: str, revision: int) -> dict[str, str]:
    field = "create_revision" if target == "CREATE" else "mod_revision"
    return {"key": text(key), "target": target, "result": "EQUAL", field: str(revision)}


def _value(record: LeaseRecord, since: float | None) -> str:
    """Encode a record. An acquisition has no token yet: its revision becomes the token."""
    return json.dumps(
        {
            "holder": record.holder,
            "ttl_s": record.ttl_s,
            "write_id": record.write_id,
            "token": record.token,
            "acquired_at": since,
        }
    )


def _record(name: str, kv: Mapping[str, Any]) -> LeaseRecord:
    """Decode a key. Other writers may have put anything there; damage is not "free"."""
    revision = int(kv["mod_revision"])
    raw = ""
    try:
        raw = base64.b64decode(kv.get("value", "")).decode("utf-8")
        value = json.loads(raw)
    except binascii.Error, ValueError, RecursionError:
        value = None
    if not isinstance(value, dict):
        value = {}
    holder, ttl_s, token = value.get("holder"), value.get("ttl_s"), value.get("token")
    since = value.get("acquired_at")
    if token is None and isinstance(holder, str):
        token = revision
    return LeaseRecord(
        name=name,
        holder=holder if isinstance(holder, str) else f"damaged {raw[:80]!r}",
        token=token if isinstance(token, int) and not isinstance(token, bool) else 0,
        ttl_s=_number(ttl_s, math.nan),
        write_id=str(value.get("write_id")),
        version=str(revision),
        acquired_at_wall_s=None if since is None else _number(since, 0.0),
    )


def _number(value: object, default: float) -> float:
    if isinstance(value, int | float) and not isinstance(value, bool) and abs(value) < 1e300:
        return float(value)
    return default
