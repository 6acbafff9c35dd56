"""Report a journal that is empty or probably the wrong one, before the first actor uses it.

A new journal, a deleted one and a shared one are all valid, so most findings are only warnings.
"""

from __future__ import annotations

import asyncio
import itertools
import logging
from collections.abc import Callable

from lease import LeaseStore, LeaseUnavailableError, WriteConflict
from node.journal.store import Name
from node.persistence.commits.client import JournalClient
from node.persistence.errors import RecoveryError
from node.persistence.hosting import last_journal
from node.persistence.hosting.last_journal import LastJournal
from node.persistence.hosting.survey import Survey, survey

logger = logging.getLogger(__name__)

RETRY_S = 5.0
WARNED_ATTEMPT = 3
_NO_RECORD = (
    "cannot use the lease store's record of the last journal, so a wrong journal may go unnoticed; "
    "allow this member to read and write all leases of its cluster"
)


class StartChecks:
    """The checks of one system. `has_passed` is true once actors need not call `admit`."""

    def __init__(self, client: JournalClient, cluster: str, state_dir: str | None) -> None:
        journal = client.journal
        self._is_in_memory = journal.location == "memory:"  # it has no past to lose
        self.has_passed = self._is_in_memory
        self._client = client
        self._cluster = cluster
        self._state_dir = None if self._is_in_memory else state_dir
        self._found: Survey | None = None
        self._is_done = asyncio.Event()
        self._types: set[str] = set()  # those that were started before the survey ended
        self._warned: set[str] = set()
        self._last = None
        if self._state_dir is not None:
            self._last = last_journal.in_state_dir(self._state_dir, cluster)
        if self._last is not None and self._last.location == journal.location:
            journal._expect(self._last.identity)

    async def run(self) -> None:
        """Survey the journal, however long it is unavailable, and log the findings."""
        if self._is_in_memory:
            return
        found = self._found = await self._survey()
        await self._report_schema(found)
        self.has_passed = not found.retired
        self._is_done.set()
        if found.is_empty:
            fields = {"journal": found.journal.location, "cluster": self._cluster}
            logger.info("the journal is empty: persistent actors start without data", extra=fields)
        for type_name in sorted(self._types):
            self.note_type(type_name)
        self._types.clear()
        if not found.retired:
            self._report_change(found, self._last)
            await self._remember_in_state_dir(found.journal)

    def note_type(self, type_name: str) -> None:
        """Warn, once, if this type's data is under another cluster name."""
        if self._found is None:
            if not self._is_in_memory:
                self._types.add(type_name)
        elif why := self._found.why_misnamed(type_name):
            self._warn("a type has data only under another cluster name", why)

    async def wait(self) -> None:
        """Return once the journal has been surveyed."""
        if not self._is_in_memory:
            await self._is_done.wait()

    async def admit(self, stream: Name) -> None:
        """Wait for the checks. Raises `RecoveryError` while the journal is retired."""
        await self.wait()
        if self.has_passed:
            return
        if retired := (await self._survey()).retired:
            raise RecoveryError(stream, None, retired)
        self.has_passed = True

    async def compare_with(self, open_store: Callable[[], LeaseStore]) -> None:
        """Compare with the lease store's record, and update it. Only an admitted member may."""
        if (found := self._found) is None:  # the journal is in memory
            return
        store = open_store()
        if store.identity == found.journal.location:
            return  # the record would be lost or missed together with the journal
        for attempt in itertools.count(1):
            try:
                last = await last_journal.in_lease_store(store, self._cluster)
                self._report_change(found, last)
                if last is None or last.identity != found.journal.identity:
                    await last_journal.save_in_lease_store(store, self._cluster, found.journal)
                return
            except (LeaseUnavailableError, WriteConflict) as error:
                if attempt == WARNED_ATTEMPT:  # the store may refuse only this record
                    self._warn(_NO_RECORD, str(error))
                await asyncio.sleep(RETRY_S)

    async def _survey(self) -> Survey:
        client = self._client
        return await client.insist("survey", lambda: survey(client.journal, self._cluster))

    async def _report_schema(self, found: Survey) -> None:
        journal = self._client.journal
        if why := await journal._why_renamed():
            self._warn("the journal's schema was renamed, and acts on another schema", why)
        elif found.is_empty and not found.elsewhere and (why := await journal._why_misplaced()):
            self._warn("the journal is empty, and another schema has one", why)

    def _report_change(self, found: Survey, last: LastJournal | None) -> None:
        if why := found.why_changed(last):
            self._warn("this is not the journal that the cluster last used", why)

    def _warn(self, text: str, why: str) -> None:
        if why not in self._warned:
            self._warned.add(why)
            logger.warning(text, extra={"why": why})

    async def _remember_in_state_dir(self, journal: LastJournal) -> None:
        if self._state_dir is None or journal == self._last:
            return
        save = last_journal.save_in_state_dir
        try:
            await asyncio.to_thread(save, self._state_dir, self._cluster, journal)
        except OSError as error:
            logger.warning(
                "cannot save the journal's id; make the state directory writable",
                extra={"path": self._state_dir, "error": str(error)},
            )
