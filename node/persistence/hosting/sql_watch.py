"""Know where the application's SQL tables are, and show the calls that wait in them.

The reader's host looks, and so does the leader, because the reader may have no host.
"""

import asyncio
import contextlib
import logging
import sqlite3
from collections.abc import Callable
from typing import NamedTuple

from lease.urls import store_kind
from node.errors import SettingsError
from node.journal.errors import JournalError
from node.journal.store import Journal
from node.storage.sql.sqlite import StandInTables
from node.storage.sql.tables import READER, Backlog, DatabaseError, Tables, table_name
from node.storage.sql.urls import tables_at

logger = logging.getLogger(__name__)

LOOK_S = 4.0
NO_READER = (
    "no member hosts SqlOutbox, which delivers these calls: add `system.host(SqlOutbox)` to the "
    "members' setup"
)
FORMER_READER = (
    "no member hosts SqlOutbox any more, so the calls in its database are neither counted nor "
    f"delivered: host it again, or if nothing needs it, run `tenure journal erase-type {READER}`"
)


class Waiting(NamedTuple):
    """What a look has found. `problem` says why no call is delivered, and is empty if they are."""

    table: str
    backlog: Backlog
    problem: str


class SqlWatch:
    """`journal_url` is None for a journal that was given as an object. `stand_in` is a `World`'s.

    `is_hosted` tells whether any member offers a type, and `is_leader` whether this member leads.
    `is_overdue` tells whether the latest sweep has found a type's due work without a host.
    """

    def __init__(
        self,
        journal: Journal,
        journal_url: str | None,
        cluster: str,
        stand_in: Callable[[str], sqlite3.Connection] | None,
        is_hosted: Callable[[str], bool],
        is_leader: Callable[[], bool],
        is_overdue: Callable[[str], bool],
    ) -> None:
        self._latest: Waiting | None = None
        # While the reader runs here, this says why it is stuck, or is empty.
        self.reader_problem: str | None = None
        self._url: str | None = None  # once this member hosts the reader
        self._uncreated: Tables | None = None
        self._creating = asyncio.Lock()
        self._journal = journal
        self._journal_url = journal_url
        self._cluster = cluster
        self._stand_in = stand_in
        self._is_hosted = is_hosted
        self._is_leader = is_leader
        self._is_overdue = is_overdue

    def open(self, url: str | None) -> Tables:
        """Return the tables at a URL or beside the journal, unconnected. Raises `SettingsError`."""
        found = url or self._journal_url or "memory:"
        try:
            tables = self._tables_at(found)
        except ValueError as error:
            why = str(error) if url else "the journal is in no database that others can reach"
            raise SettingsError(
                f"{why}: write system.host(SqlOutbox, URL), with the URL of your own database"
            ) from None
        self._url = found
        return tables

    def offer(self, url: str | None) -> None:
        """Note that this member hosts the reader. Raises `SettingsError` for a wrong URL."""
        self._uncreated = self.open(url)

    async def create_tables(self) -> None:
        """Try once, so that a call can be sent as soon as the member runs. The reader tries too."""
        async with self._creating:
            if (tables := self._uncreated) is None:
                return
            self._uncreated = None
            try:
                with contextlib.suppress(DatabaseError, TimeoutError):
                    async with asyncio.timeout(LOOK_S):
                        await tables.create()
            finally:
                await tables.close()

    def _tables_at(self, url: str) -> Tables:
        if (stand_in := self._stand_in) is not None:
            return StandInTables(lambda: stand_in(url), self._cluster)
        return tables_at(url, self._cluster)

    @property
    def waiting(self) -> Waiting | None:
        """What the latest `look` has found, with the present problem of a reader that runs here."""
        if not self.reader_problem:
            return self._latest
        return (self._latest or Waiting("", Backlog(), ""))._replace(problem=self.reader_problem)

    async def look(self, *, on_any_member: bool = False) -> None:
        """Update `waiting`, which is None without a table, or if another member has to look."""
        is_responsible = on_any_member or self.reader_problem is not None or self._is_leader()
        with contextlib.suppress(TimeoutError):  # a dead database must not hide other work
            async with asyncio.timeout(LOOK_S):
                url = is_responsible and (self._url or await self._url_beside_journal())
                self._latest = await self._read(url) if url else None
        # Only the reader's hosts know the URL of another database, but its reminder remains.
        is_missed = self._is_overdue(READER) and not self._is_hosted(READER)
        if is_responsible and is_missed and self._latest is None:
            self._latest = Waiting("", Backlog(), FORMER_READER)

    async def _url_beside_journal(self) -> str | None:
        """Ask on the journal's own connection, so that most clusters need no other."""
        if (url := self._journal_url) is None:
            return None
        is_sqlite = store_kind(url.partition(":")[0]) == "sqlite"
        name = table_name("sqlite" if is_sqlite else "postgresql", self._cluster, "outbox")
        with contextlib.suppress(JournalError):  # an outage is reported elsewhere
            if await self._journal._has_table(name):
                return url
        return None

    async def _read(self, url: str) -> Waiting | None:
        try:
            async with contextlib.AsyncExitStack() as stack:
                tables = self._tables_at(url)
                stack.push_async_callback(tables.close)
                backlog = await tables.backlog()
        except (DatabaseError, ValueError) as error:
            # A member that does not host the reader may lack the privilege to read its table.
            is_excused = self._url is None and self._is_hosted(READER)
            return None if is_excused else Waiting("", Backlog(), str(error))
        if backlog is None:
            return None
        is_unread = backlog.calls and not self._is_hosted(READER)
        return Waiting(tables.name_of("outbox"), backlog, NO_READER if is_unread else "")

    async def sweep(self) -> None:
        """Keep `waiting` up to date for the metrics, and log calls that nobody reads."""
        await self.look()
        if (found := self.waiting) is not None and found.problem == NO_READER:
            logger.error(NO_READER, extra={"table": found.table, "calls": found.backlog.calls})
