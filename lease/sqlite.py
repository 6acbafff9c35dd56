"""A lease store in an SQLite file, for the processes of one machine.

All work runs on a dedicated thread, so the event loop never waits for the disk. Requests that queue
up are served as a batch, with all writes in one transaction. Watches share one poller.

The file must be on a local disk: other machines share neither its locks nor its clock. A process
that is paused during a commit holds the file's lock. That is safe, but no lease is renewed until it
resumes.
"""

import asyncio
import concurrent.futures
import contextlib
import math
import os
import sqlite3
import time
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any, ClassVar

from lease.connections.fingerprints import file_fingerprint
from lease.connections.store_thread import StoreThread
from lease.delays import Delay, seconds
from lease.errors import LeaseUnavailableError, WriteConflict
from lease.host_clock import boot_time_s, clock_identity
from lease.record import LeaseRecord, store_remaining_s
from lease.sqlite_file import SqliteFile, checked_place
from lease.sqlite_tables import prepare, select, versions_of, write
from lease.store import LeaseStore

Written = tuple[object, ...]
"""A value that changes whenever any process writes to the file."""

REQUEST_TIMEOUT_S = 2.0
LOCK_PROBE_S = 1.0
BATCH_MAX = 100
"""Requests per batch. It bounds how long other processes wait for the lock."""

# SQLite raises these for a value that it cannot store. The transaction continues.
_RECORD_ERRORS = (
    sqlite3.DataError,
    sqlite3.IntegrityError,
    sqlite3.InterfaceError,
    sqlite3.ProgrammingError,
    OverflowError,
)


@dataclass(eq=False)
class _Request[T]:
    """A request to the store's thread. The caller abandons it by cancelling `answer`."""

    answer: concurrent.futures.Future[T] = field(
        default_factory=concurrent.futures.Future, init=False
    )

    def begin(self) -> bool:
        """Make the request uncancellable. Return False if it was already cancelled."""
        # A cancelled future may be notified only once.
        return not self.answer.cancelled() and (
            self.answer.running() or self.answer.set_running_or_notify_cancel()
        )

    def end(self, outcome: T | Exception) -> None:
        """Deliver the outcome, unless the request was cancelled."""
        if not self.begin():
            return
        if isinstance(outcome, Exception):
            self.answer.set_exception(outcome)
        else:
            self.answer.set_result(outcome)


@dataclass(eq=False)
class _Read(_Request[LeaseRecord | None]):
    name: str
    only_looks: bool = False


@dataclass(eq=False)
class _Write(_Request[LeaseRecord]):
    record: LeaseRecord
    if_version: str | None

    @property
    def needs_sync(self) -> bool:
        return self.record.token is None or self.record.free


@dataclass(eq=False)
class _Poll(_Request[tuple[Written, dict[str, str | None]]]):
    """Read the versions of `names` if the file changed since `seen`, otherwise of `fresh`."""

    seen: Written | None
    fresh: frozenset[str]
    names: frozenset[str]


@dataclass(eq=False)
class _Waiter:
    """A caller of `changed`. `woken` gets None after a change, or the poll's error."""

    name: str
    version: str
    woken: asyncio.Future[Exception | None]
    fresh: bool = True

    def wake(self, error: Exception | None) -> None:
        if not self.woken.done():
            self.woken.set_result(error)


class SqliteStore(LeaseStore):
    """Leases in the file `path`, which is created if missing. Its directory must exist.

    Raises ValueError for an unusable path (see `lease.sqlite_file`). The outcome of a request that
    exceeds `request_timeout_s` is unknown. Use it on one event loop.
    """

    poll_interval_s: ClassVar[float] = 0.02

    def __init__(
        self, path: str | os.PathLike[str], *, request_timeout_s: Delay = REQUEST_TIMEOUT_S
    ) -> None:
        request_timeout_s = seconds(request_timeout_s)
        self.path = checked_place(path, "lease store")
        self._timeout_s = request_timeout_s
        self._had_lock_at = -math.inf
        self._closed = False
        self._clock_identity = clock_identity()
        self._executor = StoreThread(
            "tenure-lease-sqlite",
            lambda why: LeaseUnavailableError(f"the lease store {path} is unavailable: {why}"),
        )
        self._requests: deque[_Request[Any]] = deque()
        self._waiters: set[_Waiter] = set()
        self._poller: asyncio.Task[None] | None = None
        # Used only by the executor's thread.
        self._file = SqliteFile(
            self.path,
            lambda file: prepare(file),
            timeout_s=request_timeout_s,
            executor=self._executor,
        )

    @property
    def identity(self) -> str:
        """The store's URL."""
        return f"sqlite://{self.path}"

    async def read(self, name: str) -> LeaseRecord | None:
        return await self._ask(_Read(name))

    async def _fingerprint(self) -> str:
        return file_fingerprint(self.path)

    async def look(self, name: str) -> LeaseRecord | None:
        """See `LeaseStore`. A locked file can be read, so this also probes the write lock, at most
        once per `LOCK_PROBE_S`.
        """
        return await self._ask(_Read(name, only_looks=True))

    async def write(self, record: LeaseRecord, *, if_version: str | None) -> LeaseRecord:
        """See `LeaseStore`. Acquisitions and releases are synced to disk. A power failure may lose
        a renewal, but it also ends the holder.
        """
        return await self._ask(_Write(record, if_version))

    async def changed(self, name: str, version: str) -> None:
        """See `LeaseStore`. Polls for any write to the file, then reads the watched records."""
        self._check_open()
        name.encode()  # a name that SQLite rejects would fail the shared poll
        waiter = _Waiter(name, version, asyncio.get_running_loop().create_future())
        self._waiters.add(waiter)
        if self._poller is None:
            self._poller = asyncio.create_task(self._poll())
            self._poller.add_done_callback(self._poller_ended)
        try:
            error = await waiter.woken
        finally:
            self._waiters.discard(waiter)
            if not self._waiters:
                self._end_poller()
        if error is not None:
            raise error

    def remaining_s(self, record: LeaseRecord) -> float | None:
        """See `LeaseStore`. Known if the record was written in this boot, on the same clock."""
        return store_remaining_s(record, self._clock_identity, boot_time_s())

    async def close(self) -> None:
        """Close the file once pending requests finish or time out. Later requests fail."""
        if self._closed:
            return
        self._closed = True
        self._end_poller()
        for waiter in self._waiters:
            waiter.wake(self._was_closed())
        disconnected = self._executor.finish(self._file.close)
        # Never cancel this job: it must close the file even if it runs late.
        await asyncio.wait([disconnected], timeout=self._timeout_s)

    def _check_open(self) -> None:
        if self._closed:
            raise self._was_closed()

    def _was_closed(self) -> LeaseUnavailableError:
        return LeaseUnavailableError(f"the lease store {self.path} was closed by this process")

    async def _ask[T](self, request: _Request[T]) -> T:
        self._check_open()
        self._executor.start()  # a request that fails here must not stay queued
        self._requests.append(request)
        # Submit one job per request, although a job may serve many. Empty jobs are cheap, and this
        # avoids a race with a job that is about to finish.
        self._executor.submit(self._serve_batch)
        try:
            async with asyncio.timeout(self._timeout_s):
                return await asyncio.wrap_future(request.answer)
        except TimeoutError:
            raise LeaseUnavailableError(
                f"the lease store {self.path} did not answer within {self._timeout_s:g} s: its "
                "disk is slow, or another process holds its lock"
            ) from None

    # -- watches

    async def _poll(self) -> None:
        seen: Written | None = None
        while True:
            waiters = list(self._waiters)
            fresh = frozenset(waiter.name for waiter in waiters if waiter.fresh)
            names = frozenset(waiter.name for waiter in waiters)
            answer = await self._ask(_Poll(seen, fresh, names))
            seen, versions = answer
            for waiter in waiters:
                waiter.fresh = False
                if versions.get(waiter.name, waiter.version) != waiter.version:
                    waiter.wake(None)
            await asyncio.sleep(self.poll_interval_s)

    def _end_poller(self) -> None:
        poller, self._poller = self._poller, None
        if poller is not None:
            poller.cancel()

    def _poller_ended(self, poller: asyncio.Task[None]) -> None:
        """Fail the waiters if the poller has ended unexpectedly."""
        error = None if poller.cancelled() else poller.exception()
        if not isinstance(error, Exception):
            error = LeaseUnavailableError(f"the watch of the lease store {self.path} was cancelled")
        if poller is not self._poller:
            return  # it was stopped because it had no waiters
        self._poller = None
        for waiter in self._waiters:
            waiter.wake(_copy_error(error))

    # -- on the thread

    def _serve_batch(self) -> None:
        """Serve one batch. Reads go first, because they need no lock."""
        batch = self._next_batch()
        reads = [request for request in batch if isinstance(request, _Read)]
        polls = [request for request in batch if isinstance(request, _Poll)]
        writes = [request for request in batch if isinstance(request, _Write)]
        self._serve([request for request in reads if not request.only_looks], self._find)
        self._serve(polls, self._poll_for)
        self._serve([request for request in reads if request.only_looks], self._look)
        self._serve(writes, self._write)

    def _next_batch(self) -> list[_Request[Any]]:
        """Take queued requests up to the first read of a lease that this batch writes."""
        batch: list[_Request[Any]] = []
        written: set[str] = set()
        while self._requests and len(batch) < BATCH_MAX:
            request = self._requests[0]
            if isinstance(request, _Read) and request.name in written:
                break
            self._requests.popleft()
            if isinstance(request, _Write):
                written.add(request.record.name)
            batch.append(request)
        return batch

    def _serve[R: _Request[Any]](
        self, requests: Sequence[R], work: Callable[[sqlite3.Connection, Sequence[R]], None]
    ) -> None:
        """Serve the requests that are not cancelled. If the file fails, they all fail."""
        pending = [request for request in requests if not request.answer.cancelled()]
        if not pending:
            return
        try:
            with self._connected() as connection:
                work(connection, pending)
        except Exception as error:  # noqa: BLE001  # passed on to the callers
            for request in pending:
                if not request.answer.done():
                    request.end(_copy_error(error))

    def _find(self, connection: sqlite3.Connection, requests: Sequence[_Read]) -> None:
        for request in requests:
            try:
                request.end(select(connection, request.name))
            except ValueError as error:
                request.end(error)

    def _look(self, connection: sqlite3.Connection, requests: Sequence[_Read]) -> None:
        if time.monotonic() - self._had_lock_at > LOCK_PROBE_S:
            with self._file.writing():
                connection.execute("BEGIN IMMEDIATE")
                self._had_lock_at = time.monotonic()
                connection.execute("ROLLBACK")
        self._find(connection, requests)

    def _poll_for(self, connection: sqlite3.Connection, requests: Sequence[_Poll]) -> None:
        for request in requests:
            # Read before the records, so that the next poll sees a write in between.
            (version,) = connection.execute("PRAGMA data_version").fetchone()
            written: Written = (self._file.inode, version, connection.total_changes)
            names = request.fresh if written == request.seen else request.names
            request.end((written, versions_of(connection, names)))

    def _write(self, connection: sqlite3.Connection, requests: Sequence[_Write]) -> None:
        """Write in one transaction, and deliver the outcomes only after the commit."""
        needs_sync = any(request.needs_sync for request in requests)
        # SQLite refuses this inside a transaction.
        connection.execute(f"PRAGMA synchronous = {'FULL' if needs_sync else 'NORMAL'}")
        with self._file.writing():
            connection.execute("BEGIN IMMEDIATE")
            self._had_lock_at = time.monotonic()
            outcomes = [
                (request, self._write_one(connection, request))
                for request in requests
                if request.begin()  # skip those cancelled while waiting for the lock
            ]
            if any(isinstance(outcome, LeaseRecord) for _, outcome in outcomes):
                connection.execute("COMMIT")
                if self._file.was_replaced:
                    raise sqlite3.OperationalError("the file was replaced while it was written")
            else:
                connection.execute("ROLLBACK")
        for request, outcome in outcomes:
            request.end(outcome)

    def _write_one(
        self, connection: sqlite3.Connection, request: _Write
    ) -> LeaseRecord | Exception:
        """Return the stored record or the error. One bad record does not fail the others."""
        try:
            return write(connection, request.record, request.if_version, self._clock_identity)
        except _RECORD_ERRORS as error:
            if not connection.in_transaction:
                raise
            return self._failed(error)
        except (WriteConflict, ValueError) as error:
            return error

    @contextlib.contextmanager
    def _connected(self) -> Iterator[sqlite3.Connection]:
        """Yield a connection to the file now at `path`. Any error closes it."""
        try:
            yield self._file.connection()
        except (sqlite3.Error, OSError) as error:
            self._file.close()
            raise self._failed(error) from error
        except BaseException:
            self._file.close()  # an open transaction would block all other processes
            raise

    def _failed(self, error: Exception) -> LeaseUnavailableError:
        return LeaseUnavailableError(f"the lease store {self.path} failed: {error}")


def _copy_error(error: Exception) -> Exception:
    """Copy an error for one caller, because a shared one would accumulate tracebacks."""
    if not isinstance(error, LeaseUnavailableError):
        return error
    copy = LeaseUnavailableError(str(error))
    copy.__cause__ = error.__cause__
    return copy
