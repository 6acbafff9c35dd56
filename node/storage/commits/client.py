"""A member's connection to its journal: it batches the requests of all actors and retries them."""

import asyncio
import functools
import logging
import math
from collections import deque
from collections.abc import Awaitable, Callable, Coroutine, Sequence
from dataclasses import dataclass, field
from typing import Any, Protocol

from lease.backoff import doubled_s
from node.actors.runtime import Runtime
from node.actors.service_tasks import start_service_task
from node.actors.supervision import describe
from node.journal.errors import JournalError, JournalFormatError, JournalReplacedError
from node.journal.refusals import CLAIM_LOG_US
from node.journal.store import (
    PAGE_EVENTS,
    Claimed,
    ClaimRequest,
    Commit,
    Head,
    Journal,
    Name,
    Outcome,
    Range,
    Span,
)
from node.journal.streams import LIMITS_TYPE
from node.storage.commits.batch_limit import BatchLimit
from node.storage.commits.doubts import clear_doubts, needs_proof
from node.storage.commits.queue import BATCH_BYTES_MAX, CommitQueue, Stream
from node.storage.commits.transaction import Transaction

RETRY_S, RETRY_MAX_S = 0.05, 1.0
BUSY_S, BUSY_MAX_S = 0.002, 0.1
GROW_S, GROW_STREAMS = 0.005, 128
SPLIT_CLAIMS_MAX = 3
READS_MAX = 1024  # items per batch of claims, loads or receipts


class Writer(Protocol):
    """The owner of a claim; `StreamWriter` implements and documents it."""

    def finished(self, changes: Sequence[Transaction], *, is_durable: bool) -> None: ...

    def went_back(self, changes: Sequence[Transaction]) -> None: ...


class LossHandler(Protocol):
    """Reacts to a journal that went back; `Losses` implements and documents it."""

    def found(self, name: Name, seq: int, *, is_new: bool) -> None: ...


Claim = Stream[Transaction, Writer]


class JournalClient:
    """The driver of a `CommitQueue`, and of one batch in flight for each kind of read.

    `unusable` is called once if the journal was replaced or has an unsupported format. `wrote`
    is called with the durable commits of a batch that write.
    """

    def __init__(
        self,
        runtime: Runtime,
        journal: Journal,
        unusable: Callable[[str, JournalError], None],
        wrote: Callable[[Sequence[tuple[Name, Commit]]], None],
        losses: LossHandler,
    ) -> None:
        self.journal = journal
        self.clock_error_s = 0.0  # by which the runtime's `journal_offset_s` may be too large
        self.queue = CommitQueue[Transaction, Writer]()
        self._claims = _Batcher(self, "claim", self._claim_and_load)
        self.loads = _Batcher(self, "load", journal.load, PAGE_EVENTS)
        self.values = _Batcher(self, "values", journal.values, PAGE_EVENTS)
        self.receipts = _Batcher(self, "receipts", journal.receipts)
        self.key_loads = asyncio.Lock()  # one stream at a time loads its keys
        self.runtime = runtime
        self.unanswered = runtime.admission.queues.unanswered
        self._unusable = unusable
        self._wrote = wrote
        self._losses = losses
        # The head, version, seq and time, by whether a limit wrote it. A limit's stream may be
        # removed later, so its write must not displace another.
        self._last_writes: dict[bool, tuple[Head, int, int, float]] = {}
        self._is_in_doubt = False  # a request has failed since that write was last seen
        self._batch_bytes = BatchLimit(BATCH_BYTES_MAX)
        self._limits: dict[str, BatchLimit] = {}  # of `attempt_up_to`, by operation
        self._problems: dict[str, str] = {}  # the last error of each operation that is failing
        self._failing_since = 0.0  # when the first request of that series of failures was sent
        self.in_flight: dict[object, str] = {}  # the operation of each unanswered request
        self._tasks: set[asyncio.Task[None]] = set()
        self._waiting_for_space: list[Callable[[], None]] = []
        self._context = runtime.context.copy()
        self._idle: asyncio.Future[None] | None = None
        self._is_writing = self._is_closed = False
        self.commit_failed_at = -math.inf  # the last time

    @property
    def problem(self) -> str:
        """Why the journal does not work at the moment; empty if it does."""
        return next(iter(self._problems.values()), "")

    @property
    def failing_s(self) -> float:
        """For how long requests have been failing without a break; 0 if there is no `problem`."""
        return self.runtime.clock() - self._failing_since if self._problems else 0.0

    def start(self, work: Callable[[], Coroutine[Any, Any, None]]) -> None:
        """Run a background task until `close`. It starts in the next loop iteration, so that it
        belongs to no actor, and the other actors of this iteration can join its batch."""
        self.runtime.loop.call_soon(self._start_now, work, context=self._context)

    def _start_now(self, work: Callable[[], Coroutine[Any, Any, None]]) -> None:
        if not self._is_closed:
            note = self.runtime.diagnostics.note_ended_task
            task = start_service_task(self.runtime.loop, work(), lambda: self._is_closed, note)
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)

    async def attempt[Result](
        self, operation: str, call: Callable[[], Awaitable[Result]]
    ) -> Result | None:
        """Make one request. If it fails, record the problem and return None."""
        request, sent_at = object(), self.runtime.clock()
        self.in_flight[request] = operation
        try:
            result = await call()
        except Exception as error:  # noqa: BLE001 - a custom journal may raise anything
            self._failed(operation, error, sent_at)
            return None
        finally:
            del self.in_flight[request]
        if self._problems:
            self.forget_problem(operation)
        if self._is_in_doubt:
            self._start_writing()
        return result

    async def read_clock(self) -> int | None:
        """Return the journal's time if it shows that, and set the runtime's `journal_offset_s`."""
        asked_at = self.runtime.clock()
        now_us = await self.attempt("clock", self.journal._clock_us)
        self.forget_problem("clock")
        if now_us is not None:
            # The reply may have been delayed. Refusing a key errs towards a later time.
            self.runtime.journal_offset_s = now_us / 1e6 - asked_at
            self.clock_error_s = self.runtime.clock() - asked_at
        return now_us

    async def insist[Result](self, operation: str, call: Callable[[], Awaitable[Result]]) -> Result:
        """Repeat a request, whose result is never None, until it succeeds."""
        failures = 0
        try:
            while (result := await self.attempt(operation, call)) is None:
                await self.pause(failures)
                failures += 1
        finally:
            self.forget_problem(operation)  # after a cancellation, no success would clear it
        return result

    async def attempt_up_to[Result](
        self, operation: str, most: int, call: Callable[[int], Awaitable[Result]]
    ) -> tuple[Result | None, int]:
        """Like `attempt`, for a request that takes a limit. Also returns the limit that it passed,
        which is less than `most` if this operation has failed recently."""
        limit = self._limits.setdefault(operation, BatchLimit(most))
        size = min(limit.size, most)
        result = await self.attempt(operation, functools.partial(call, size))
        if result is None:
            limit.failed(size)
        else:
            limit.succeeded()
        return result, size

    def _failed(self, operation: str, error: Exception, sent_at: float) -> None:
        self._is_in_doubt = True
        if operation in ("append", "verify"):
            self.commit_failed_at = self.runtime.clock()
        is_known = isinstance(error, JournalError)
        why, location = str(error) if is_known else describe(error), self.journal.location
        text = why if location in why else f"{location}: {why}"
        if not self._problems:
            self._failing_since = sent_at
        self._problems[operation] = f"the journal is failing: {text}"
        self.runtime.count("journal: failed requests")
        self.runtime.log(
            "a journal request failed and will be repeated",
            location,
            level=logging.ERROR,
            exc_info=None if is_known else error,
            operation=operation,
            error=why,
        )
        if isinstance(error, JournalReplacedError | JournalFormatError):
            self._unusable(text, error)

    def forget_problem(self, operation: str) -> None:
        """Clear an operation's error, because it succeeded or is no longer needed."""
        self._problems.pop(operation, None)

    async def pause(self, failures: int) -> None:
        """Wait before the next attempt, with exponential backoff and jitter."""
        delay_s = doubled_s(RETRY_S, failures, RETRY_MAX_S)
        await asyncio.sleep(delay_s * self.runtime.rng.uniform(0.5, 1.0))

    async def try_claim(self, names: Sequence[Name]) -> list[Head | None]:
        """Claim streams, however long the journal is unavailable. None means that one is busy."""
        found = await self._claims.submit_all([ClaimRequest(name, page=False) for name in names])
        return [None if each is None else each.head for each in found]

    async def claim(self, name: Name) -> Head:
        """Claim a stream, however long it stays locked or the journal unavailable."""
        return (await self.claim_and_load(ClaimRequest(name, page=False))).head

    async def claim_and_load(self, request: ClaimRequest) -> Claimed:
        """As `claim`, with as many of the request's reads as the journal makes at once."""
        delay_s = BUSY_S
        while (claimed := await self._claims.submit(request)) is None:
            await asyncio.sleep(delay_s)
            delay_s = min(2 * delay_s, BUSY_MAX_S)
        return claimed

    def _claim_and_load(self, requests: Sequence[ClaimRequest]) -> Awaitable[list[Claimed | None]]:
        """After a failure, only claim: separate reads can shrink, and delay no other claim."""
        if "claim" in self._problems or not _has_combined_reads(self.journal):
            return Journal.claim_and_load(self.journal, requests)
        return self.journal.claim_and_load(requests)

    def commit(self, claim: Claim, change: Transaction) -> None:
        """Queue a change. The claim's owner is notified when it has finished."""
        self.queue.add(claim, change)
        if not self._is_writing:
            self._start_writing()

    def _start_writing(self) -> None:
        if not self._is_writing:
            self._is_writing = True
            if self._idle is None:
                self.start(self._keep_writing)
            elif not self._idle.done():
                self._idle.set_result(None)

    def give_up(self, claim: Claim) -> list[Transaction]:
        """Drop a claim, and return its unconfirmed changes."""
        dropped = self.queue.drop(claim)
        self._notify_space()
        return dropped

    def when_space(self, callback: Callable[[], None]) -> None:
        """Call back once the queue is no longer full."""
        self._waiting_for_space.append(callback)

    def _notify_space(self) -> None:
        if self._waiting_for_space and not self.queue.is_full:
            callbacks, self._waiting_for_space = self._waiting_for_space, []
            for callback in callbacks:
                callback()

    async def _keep_writing(self) -> None:
        """Stay between batches, because a new task would delay each lone commit."""
        while True:
            await self._write()
            self._idle = self.runtime.loop.create_future()
            try:
                await self._idle
            finally:
                self._idle = None

    async def _write(self) -> None:
        failures, busy_s = 0, BUSY_S
        try:
            while self.queue or self._is_in_doubt:
                await self._let_batch_grow()
                self.unanswered.setdefault("append", self.runtime.clock())
                may_write = not self._is_in_doubt or await self._find_last_write()
                outcomes = await self._write_batch() if may_write else None
                if outcomes is None:
                    await self.pause(failures)
                    failures += 1
                    continue
                del self.unanswered["append"]
                if outcomes.count(Outcome.BUSY) == len(outcomes):
                    await asyncio.sleep(busy_s)
                    busy_s = min(2 * busy_s, BUSY_MAX_S)
                else:
                    failures, busy_s = 0, BUSY_S
            self.forget_problem("append")
        finally:
            self.unanswered.pop("append", None)
            self._is_writing = False

    async def _find_last_write(self) -> bool:
        """Check that a failover has lost nothing, before writing more. False if that is unknown.

        A database loses the end of its log. So if it has lost any commit of this member, it has
        lost the last one, even if the actor that made it has stopped.
        """
        self._is_in_doubt = False
        for head, version, seq, written_at in list(self._last_writes.values()):
            look_up = functools.partial(self._is_lost, head, version, seq, written_at)
            if (is_lost := await self.attempt("verify", look_up)) is None:
                return False
            if is_lost:
                self._last_writes.clear()
                self._losses.found(head.name, seq, is_new=True)
                break
        return True

    def _note_last_write(self, claims: list[Claim]) -> None:
        now = self.runtime.wall_clock()
        for claim in reversed(claims):
            is_limit = claim.head.name.type_name == LIMITS_TYPE
            self._last_writes[is_limit] = claim.head, claim.version, claim.seq, now
            if not is_limit:
                break

    async def _is_lost(self, head: Head, version: int, seq: int, written_at: float) -> bool:
        stored = await self.journal.head(head.name)
        if stored is not None and stored.version >= version:
            return False
        if seq and head.name.type_name != LIMITS_TYPE:
            return True
        # The stream may have been pruned, which only the log of claims shows.
        is_logged = self.runtime.wall_clock() - written_at < CLAIM_LOG_US / 1e6
        check = Commit(head.id, head.epoch, confirmed=version)
        return is_logged and await self.journal.append([check]) == [Outcome.WENT_BACK]

    async def _let_batch_grow(self) -> None:
        """Wait briefly while runnable actors keep adding to the batch. A busy loop would otherwise
        send one small batch per time slice, and spend most of its time on their fixed cost."""
        count, until = 0, self.runtime.clock() + GROW_S
        while self.runtime.turns and count < len(self.queue) < GROW_STREAMS:
            count = len(self.queue)
            await asyncio.sleep(0)
            if self.runtime.clock() >= until:
                return

    async def _write_batch(self) -> list[Outcome] | None:
        queue, runtime = self.queue, self.runtime
        batch, size = queue.take(self._batch_bytes.size)
        if not batch:
            return [Outcome.DONE]  # its claims were given up meanwhile
        is_oversized = size > self._batch_bytes.size  # so it is one commit
        commits = [commit for _, commit in batch]
        began_at = runtime.clock()
        outcomes = await self.attempt("append", lambda: self.journal.append(commits))
        if outcomes is None:
            self._batch_bytes.failed(size)
        else:
            self._batch_bytes.succeeded()
            runtime.admission.queues.committed(len(batch), runtime.clock() - began_at)
        events = 0
        written: list[tuple[Name, Commit]] = []
        advanced: list[Claim] = []
        lost: list[Claim] = []
        results: Sequence[Outcome | None] = outcomes or [None for _ in batch]
        if Outcome.FENCED in results:
            results = await self._clear_doubts([claim for claim, _ in batch], results)
        for (claim, commit), outcome in zip(batch, results, strict=True):
            if changes := queue.resolve(claim, outcome):
                went_back = claim.is_fenced and outcome is Outcome.WENT_BACK
                if went_back:
                    lost.append(claim)
                elif claim.is_fenced:
                    runtime.count("journal: fenced")
                elif commit.version is not None:
                    advanced.append(claim)
                    events += len(commit.events)
                    written.append((claim.head.name, commit))
                try:
                    if went_back:
                        claim.owner.went_back(changes)
                    else:
                        claim.owner.finished(changes, is_durable=not claim.is_fenced)
                except Exception as error:  # noqa: BLE001 - the other streams must be resolved
                    runtime.turn_failed(lambda: None, error)
        self._note_last_write(advanced)
        self._wrote(written)
        runtime.count("journal: batches")
        runtime.count("journal: commits", len(written))
        runtime.count("journal: events", events)
        self._notify_space()
        for claim in lost:
            self._last_writes.clear()
            self._losses.found(claim.head.name, claim.seq, is_new=False)
        if outcomes is None and is_oversized:
            await self._split(*batch[0])
        return outcomes

    async def _clear_doubts(
        self, claims: Sequence[Claim], outcomes: Sequence[Outcome | None]
    ) -> Sequence[Outcome | None]:
        """If this fails, the doubtful commits stay without an outcome, and so come here again."""
        pairs = list(zip(claims, outcomes, strict=True))
        doubtful = [claim for claim, its in pairs if its is Outcome.FENCED and needs_proof(claim)]
        clear = functools.partial(clear_doubts, self.journal, doubtful)
        if not doubtful or await self.attempt("append", clear):
            return outcomes
        await self.pause(0)
        return [None if claim in doubtful else its for claim, its in pairs]

    async def _split(self, claim: Claim, commit: Commit) -> None:
        """Let the changes of a commit that keeps failing be sent in smaller commits.

        It may still be stored, so it can change only after a new claim has fenced it.
        """
        if sum(change.size > 0 for change in claim.sent) < 2:
            return
        name = claim.head.name
        try:
            seen = await self.journal.head(name)
        except Exception:  # noqa: BLE001 - an outage, which the failed commit has reported
            return
        if seen is None or (seen.epoch, seen.version) != (commit.epoch, commit.version):
            return  # a repeat will tell its outcome
        for failures in range(SPLIT_CLAIMS_MAX):
            if claim.commit is not commit:
                return  # its actor has given up, and may have a successor
            if heads := await self.attempt("append", lambda: self.journal.claim([name])):
                # None means that the commit is still running. If the stream has changed after
                # all, the repeat is fenced.
                if heads[0] is not None and self.queue.reopen(claim, heads[0]):
                    self.runtime.count("journal: commits split")
                return
            await self.pause(failures)

    async def close(self) -> None:
        """Cancel all requests and wait for them to end."""
        self._is_closed = True
        tasks = list(self._tasks)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


@dataclass(slots=True)
class _BatchedRequest[Item, Result]:
    """Items that one caller waits for, and the results of the first ones."""

    items: Sequence[Item]
    future: asyncio.Future[list[Result]]
    results: list[Result] = field(default_factory=list)


class _Batcher[Item, Result]:
    """Collects single requests while a batch is in flight, and repeats them in smaller batches
    after a failure. With `page`, each item is a `Span` or `Range` of up to that many rows, and the
    smallest batches are shorter pages."""

    def __init__(
        self,
        client: JournalClient,
        operation: str,
        call: Callable[[Sequence[Item]], Awaitable[list[Result]]],
        page: int = 1,
    ) -> None:
        self._client = client
        self._operation = operation
        self._call = call
        self._page = page
        self._rows = BatchLimit(READS_MAX * page)
        self._pending: deque[_BatchedRequest[Item, Result]] = deque()
        self._is_running = False

    async def submit(self, item: Item) -> Result:
        """Return the result for one item."""
        return (await self.submit_all([item]))[0]

    def submit_all(self, items: Sequence[Item]) -> asyncio.Future[list[Result]]:
        """Request several items. Cancelling the future withdraws them."""
        future: asyncio.Future[list[Result]] = self._client.runtime.loop.create_future()
        self._pending.append(_BatchedRequest(items, future))
        if not self._is_running:
            self._is_running = True
            self._client.start(self._run)
        return future

    async def prefetch(self, item: Item) -> asyncio.Future[list[Result]]:
        """Request an item, and return once the request has had time to reach the socket."""
        future = self.submit_all([item])
        for _ in range(3):  # start the task, run it, flush the transport
            await asyncio.sleep(0)
        return future

    async def _run(self) -> None:
        failures, unanswered = 0, self._client.unanswered
        try:
            while batch := self._take():
                if not failures:
                    unanswered[self._operation] = self._client.runtime.clock()
                failures = 0 if await self._send(batch) else failures + 1
                if failures:
                    await self._client.pause(failures - 1)
            self._client.forget_problem(self._operation)
        finally:
            unanswered.pop(self._operation, None)
            self._is_running = False

    async def _send(
        self, batch: list[tuple[_BatchedRequest[Item, Result], Sequence[Item]]]
    ) -> bool:
        items, rows = [item for _, part in batch for item in part], self._rows.size
        if rows < self._page:
            items = [_shortened(item, rows) for item in items]
        results = await self._client.attempt(self._operation, lambda: self._call(items))
        if results is None:
            self._rows.failed(min(rows, len(items) * self._page))
            # They go last, so that an item that always fails blocks no other.
            self._pending.extend(request for request, _ in batch)
            return False
        self._rows.succeeded()
        start = 0
        for request, part in batch:
            request.results += results[start : start + len(part)]
            start += len(part)
            if len(request.results) < len(request.items):
                self._pending.append(request)
            elif not request.future.done():
                request.future.set_result(request.results)
        return True

    def _take(self) -> list[tuple[_BatchedRequest[Item, Result], Sequence[Item]]]:
        batch, left = [], max(1, self._rows.size // self._page)
        while self._pending and left:
            request = self._pending.popleft()
            if not request.future.done():
                part = request.items[len(request.results) : len(request.results) + left]
                batch.append((request, part))
                left -= len(part)
        return batch


def _has_combined_reads(journal: Journal) -> bool:
    """An inherited `claim_and_load` would bypass a subclass that, say, decrypts in its `load`."""
    for owner in (journal, *type(journal).__mro__):
        names = getattr(owner, "__dict__", {}).keys()
        if not names.isdisjoint(("claim_and_load", "claim", "load", "receipts", "values")):
            return "claim_and_load" in names
    return False


def _shortened(item: Any, rows: int) -> Any:
    assert isinstance(item, Span | Range)
    return item._replace(limit=min(item.limit, rows))
