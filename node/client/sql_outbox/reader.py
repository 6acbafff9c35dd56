"""`SqlOutbox`, which moves the calls that transactions have committed into its own outbox.

One commit adds a page of calls to the outbox, and makes their ids the state. The next request to
the database deletes those rows before it reads any. So each row is taken once, whichever instance
is interrupted where. The outbox does the rest: order, retries, deduplication and `tenure work`.
"""

import asyncio
import contextlib
import logging
from dataclasses import dataclass, field
from typing import Any, cast

from node.actors.actor import on
from node.client.permissions import forbidden_in, needs_search, refusal_of
from node.client.sql_outbox.expiry import expire_steps
from node.client.sql_outbox.intake import Intake, Load
from node.journal.errors import JournalError
from node.journal.store import Kind
from node.methods.actors import Singleton
from node.serialization.domain_errors import DomainError
from node.serialization.messages import message, message_class
from node.serialization.registry import Ask
from node.storage.sql.tables import PAGE_CALLS, READER, Call, DatabaseError, Exchange, Tables
from node.storage.work import kept_refusals, outbox, payloads
from node.storage.work.kept_refusals import KeptRefusal

POLL_S = 0.015
POLL_MAX_S = 0.2
REST_PER_IDLE_S = 0.02  # so the pause between two polls reaches its maximum after 10 s
REST_PER_POLL_S = 5  # behind an old snapshot, each poll passes all rows that were ever deleted
RETRY_S = 1.0
TEND_EVERY_S = 60.0
SIMULATED_TEND_EVERY_S = 6 * 3600.0  # `World.skip` has to stop for each
_TAKE_TIMEOUT_S = 3600.0


@dataclass
class Taken:
    """The latest page. The table stores its `mark` when it deletes the rows, and has `earlier_mark`
    until then. Any other mark shows another reader, or that the table or the journal went back."""

    earlier_mark: str = ""
    mark: str = ""
    numbers: list[int] = field(default_factory=list)
    ids: list[str] = field(default_factory=list)


@message("tenure.sql.take")
class _Take(Ask[Taken]):
    """It has no calls, because an instance's last message can reach its successor."""


@message("tenure.sql.tend")
class _Tend:
    """A reminder. Without a host it becomes overdue, which shows that the reader is missing."""


class SqlOutbox(Singleton[Taken], outbox.Forwarder, name=READER):
    """Host this to deliver the calls of `send_in`, and to use `run.transaction`.

    It creates its tables in your database. `url` names that, and defaults to the journal's::

        def setup(system: ActorSystem) -> None:
            system.host(Account)
            system.host(SqlOutbox, "sqlite:app.db")

    docs/sql.md has the guarantees.
    """

    __transient__ = ("_has_news", "_intake", "_is_matched", "_must_tend", "_page")

    def __init__(self, url: str | None = None) -> None:
        self._url = url
        self._intake = Intake(self._load_of)
        self._page: list[Call] | None = None  # what the next `_Take` takes
        self._must_tend = False
        self._has_news = asyncio.Event()  # a queue has become empty
        self._is_matched = asyncio.Event()  # a new mark has shown that the tables are this one's

    def pre_start(self) -> None:
        """Start reading."""
        persistence = self._tenure_executor.persistence
        tables = persistence.sql.open(self._url)
        every_s = SIMULATED_TEND_EVERY_S if persistence.is_simulated else TEND_EVERY_S
        self.reminders.every("tend", every_s, _Tend())
        self.context.create_task(self._read(tables), supervised=True)
        self.context.create_task(self._expire(tables), supervised=True)

    @staticmethod
    def _tenure_refusal(call: outbox.OutboxEntry, error: DomainError) -> KeptRefusal:
        return KeptRefusal.of(call.work, call.path, call.kind, call.payload, error)

    def _tenure_emptied(self, path: str) -> None:
        self._intake.emptied(path)
        self._has_news.set()

    def _load_of(self, path: str) -> Load:
        queues = outbox.queues_of(self._tenure_executor.work)
        if queues is None or (queue := queues.by_path.get(path)) is None or not queue.entries:
            return Load()
        return Load(len(queue.entries), queue.size, bool(queue.entries[0].status.error))

    def _total(self) -> Load:
        queues = outbox.queues_of(self._tenure_executor.work)
        return Load() if queues is None else Load(queues.count, queues.size)

    async def _read(self, tables: Tables) -> None:
        watch = self._tenure_executor.persistence.sql
        watch.reader_problem = ""
        try:
            while True:
                try:
                    await self._follow(tables)
                except DatabaseError as error:
                    await asyncio.sleep(RETRY_S)
                    await self._commit(None)  # an instance that was replaced ends here
                    watch.reader_problem = str(error)
                    self._log("the calls of SQL transactions wait in their table", error)
        finally:
            watch.reader_problem = None
            await tables.close()

    async def _follow(self, tables: Tables) -> None:
        """Take page after page, until a request fails."""
        request = await self._commit(None)
        must_survey = True
        active_at = self.context.now()
        while True:
            began_at = self.context.now()
            self._has_news.clear()
            resumed, share = self._intake.to_resume(self._total())
            page = await self._exchange(tables, request._replace(resumed=resumed, share=share))
            taken, to_hold = self._intake.split(page, resumed, self._total())
            if must_survey:
                self._intake.found_held(await tables.held_recipients())
                self._is_matched.set()
            if page or request.taken_numbers:
                active_at = began_at = self.context.now()
            must_survey = self._must_tend
            self._must_tend = False
            if taken or must_survey:
                request = await self._commit(taken)
                await self._keep_pace()
            else:
                request = Exchange(request.earlier_mark, request.mark)
            request = request._replace(to_hold=[call.number for call in to_hold])
            if not (page or must_survey):
                await self._rest(active_at, began_at)

    async def _commit(self, page: list[Call] | None) -> Exchange:
        """Take a page under a new mark, and return the next request once the state is durable."""
        self._page = page
        taken = await self.context.self.ask(_Take(), _TAKE_TIMEOUT_S)
        return Exchange(taken.earlier_mark, taken.mark, taken.numbers, taken.ids)

    async def _exchange(self, tables: Tables, request: Exchange) -> list[Call]:
        if (page := await tables.exchange(request)) is None:
            raise DatabaseError(
                f"this table and the journal do not match, so another deployment reads it, or only "
                f"one of the two was restored. To go on, although calls may be lost or repeated, "
                f"run: DELETE FROM {tables.name_of('outbox_reader')}"
            )
        self._tenure_executor.persistence.sql.reader_problem = ""
        return page

    async def _keep_pace(self) -> None:
        """Leave a backlog in the table while the actors are busy, but not for those that hang."""
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(RETRY_S):
                while (queues := outbox.queues_of(self._tenure_executor.work)) is not None:
                    if queues.sending <= 2 * PAGE_CALLS:
                        break
                    await asyncio.sleep(POLL_S)

    async def _rest(self, active_at: float, polled_at: float) -> None:
        """Wait for the next poll, or until held calls can be taken."""
        now = self.context.now()
        idle_rest_s = min(max(POLL_S, REST_PER_IDLE_S * (now - active_at)), POLL_MAX_S)
        slow_rest_s = min(REST_PER_POLL_S * (now - polled_at), RETRY_S)
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(max(idle_rest_s, slow_rest_s)):
                while not self._intake.has_ready:
                    self._has_news.clear()
                    await self._has_news.wait()

    async def _expire(self, tables: Tables) -> None:
        """Another deployment's journal lacks these jobs, so each sweep waits for the mark."""
        persistence = self._tenure_executor.persistence
        runtime = self._tenure_executor.cell.runtime
        while await self._is_matched.wait():
            self._is_matched.clear()
            if runtime.held_s():
                continue
            try:
                journal = persistence.client.journal
                await expire_steps(tables, journal, persistence.cluster, runtime.wall_clock)
            except (DatabaseError, JournalError) as error:
                self._log("the rows of old steps were not deleted", error, logging.WARNING)

    def _log(self, text: str, error: Exception, level: int = logging.ERROR) -> None:
        runtime = self._tenure_executor.cell.runtime
        runtime.log(text, self.context.path, level=level, error=str(error))

    @on(_Tend)
    def _tend(self, _: _Tend) -> None:
        # A mark that changes every minute keeps a restored copy from taking the original's calls.
        self._must_tend = True
        executor = self._tenure_executor
        kept_refusals.drop_surplus(executor.work, executor.writable("drop refused calls"))

    @on(_Take)
    def _take(self, _: _Take) -> Taken:
        page = self._page
        self._page = None
        if page is None and self.state.mark:
            return self.state
        work = self._tenure_executor.work
        transaction = self._tenure_executor.writable("take calls")
        for call in page or ():
            stored = call.recipient, Kind(call.name, call.shape), call.data
            if why := _why_forbidden(*stored[1:]):
                refusal = KeptRefusal.of(work, *stored, DomainError(why))
                work.stage_uncounted(transaction, refusal.key, refusal)
            else:
                outbox.forward(work, transaction, *stored)
        mark = self.context.rng.randbytes(16).hex()
        numbers = [call.number for call in page or ()]
        self.state = Taken(self.state.mark, mark, numbers, [call.id for call in page or ()])
        return self.state


def _why_forbidden(kind: Kind, data: bytes) -> str:
    """A role that may insert has only the rights of a client, although no gateway checks it."""
    cls = message_class(kind.name)
    # Decoding runs the application's code. The recipient reports a call that cannot be read.
    with contextlib.suppress(Exception):
        if cls is not None and needs_search(cast(Any, cls)):
            name = forbidden_in(payloads.decode_message(kind, data))
            return refusal_of(name)[1] if name else ""
    return ""
