"""Perform the requests of `downing.store` on the lease store.

The record is a JSON object in the holder field of the lease `CLUSTER/membership`.
"""

import asyncio
import contextlib
import dataclasses
import json
import logging
import math
from collections.abc import Callable

from downing.store.record import MembershipRecord, RecordReturned, RequestRecord
from lease.connections.redaction import redact_text
from lease.errors import LeaseUnavailableError, WriteConflict
from lease.membership import FORMAT, NAME_SUFFIX
from lease.record import MAX_TTL_S, LeaseRecord
from lease.store import LeaseStore

logger = logging.getLogger(__name__)


class RecordRequests:
    """Runs requests side by side, so that one that hangs does not delay the next."""

    def __init__(
        self, store: LeaseStore, cluster_name: str, timeout_s: float, feed: Callable[[object], None]
    ) -> None:
        self.problem = ""  # why the store is unavailable; empty while it works
        self._store = store
        self._name = cluster_name + NAME_SUFFIX
        self._timeout_s = timeout_s
        self._feed = feed
        self._tasks: dict[asyncio.Task[None], RequestRecord] = {}
        self._failed_at = -math.inf  # when the latest failed request was sent
        self._is_closed = False

    def start(self, request: RequestRecord) -> None:
        """Start a request. Its reply is fed back as an event."""
        if not self._is_closed:
            task = asyncio.create_task(self._run(request), name="membership record")
            self._tasks[task] = request
            task.add_done_callback(self._tasks.pop)

    async def close(self) -> None:
        """Let the write that removes this member finish, and cancel the other requests."""
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(self._timeout_s):
                while writes := [task for task, request in self._tasks.items() if request.write]:
                    await asyncio.wait(writes)
        self._is_closed = True
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    async def _run(self, request: RequestRecord) -> None:
        try:
            async with asyncio.timeout(self._timeout_s):
                stored = await self._perform(request)
            record = decode(stored)
        except Exception as error:  # noqa: BLE001 - a custom store may raise anything
            self._failed(request, str(error) or f"no reply within {self._timeout_s:g} s")
            return
        # One success proves little: a store that is full still replies to reads.
        if self.problem and request.sent_at > self._failed_at + 2 * self._timeout_s:
            self.problem = ""
            logger.info("the membership record is available again")
        self._feed(RecordReturned(request, record, None if stored is None else stored.version))

    def _failed(self, request: RequestRecord, why: str) -> None:
        problem = redact_text(f"{self._name}: {why}")
        if not self.problem:
            logger.warning("the membership record is unavailable", extra={"error": problem})
        self.problem = problem
        self._failed_at = max(self._failed_at, request.sent_at)

    async def _perform(self, request: RequestRecord) -> LeaseRecord | None:
        if request.write is None:
            return await self._store._read_as_renewal(self._name)
        try:
            stored = encode(self._name, request.write)
            return await self._store.write(stored, if_version=request.if_version)
        except WriteConflict as conflict:
            return conflict.current


def encode(name: str, record: MembershipRecord) -> LeaseRecord:
    """Return the stored form of a record."""
    return LeaseRecord(
        name=name,
        holder=json.dumps({"format": FORMAT, **dataclasses.asdict(record)}, separators=(",", ":")),
        token=record.revision,  # a write with a token has the priority of a renewal
        ttl_s=MAX_TTL_S,  # etcd deletes records with a shorter one
        write_id=str(record.revision),
    )


def decode(stored: LeaseRecord | None) -> MembershipRecord:
    """Return a stored record, or the empty one if it is missing or was released.

    Raises `LeaseUnavailableError` for a damaged record, which may have named running members.
    """
    if stored is None or stored.free:
        return MembershipRecord()
    with contextlib.suppress(ValueError, TypeError, KeyError, OverflowError):
        found = json.loads(stored.holder)
        if found["format"] == FORMAT and 0 < found["wait_s"] < math.inf:
            return MembershipRecord(
                revision=int(found["revision"]),
                cluster_id=int(found["cluster_id"]),
                wait_s=float(found["wait_s"]),
                members=tuple(map(int, found["members"])),
                marks=tuple((int(uid), int(revision)) for uid, revision in found["marks"]),
                marker=int(found["marker"]),
                side_size=int(found["side_size"]),
                evicted=tuple(map(int, found["evicted"])),
            )
    raise LeaseUnavailableError(
        "the record is damaged, or has the format of a later release: clear a damaged one with "
        "`python -m lease release` or delete it, and the members write it again"
    )
