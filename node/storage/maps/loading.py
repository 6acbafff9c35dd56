"""Recover a map, one page per turn of the event loop.

Reading pages checks no claim. So the map is read before the state, whose load notices an erasure,
and its summary shows whether a successor has written meanwhile.
"""

from typing import Any

from node.errors import MessageError
from node.journal.errors import JournalDamagedError
from node.journal.store import Head
from node.storage.errors import RecoveryError
from node.storage.maps.contents import Contents
from node.storage.maps.entries import ATTRIBUTE, MapEntries
from node.storage.maps.form import MapForm
from node.storage.maps.policy import MappedState
from node.storage.maps.stored import TAG_BYTES, ReadValues, Scan
from node.storage.state.policies import DurableState


class MapLoad:
    """The recovery of one instance's map."""

    def __init__(self, form: MapForm, head: Head) -> None:
        self._scan = Scan(head, is_done=head.seq == head.erased)  # a map has a state beside it
        self._contents = Contents(form, head.version, readers={form.tag: form.reader(form.format)})
        self._readable: dict[bytes, bool] = {}  # by tag: no further value needs a check
        self._problem = ""
        self.needs_rewrite = False

    async def read(self, read: ReadValues) -> None:
        """Read all entries. Raises `RecoveryError` for a damaged one."""
        table = self._contents.table
        try:
            async for page in self._scan.pages(read):
                for key, record in page:
                    table.put(key, record)
                    if not (
                        self._readable.get(record[:TAG_BYTES])
                        or self._problem
                        or self.needs_rewrite
                    ):
                        self._check(record)
        except JournalDamagedError as error:
            raise self._error(str(error)) from None

    def _check(self, record: bytes) -> None:
        contents, form, tag = self._contents, self._contents.form, record[:TAG_BYTES]
        try:
            stored = self._scan.format_of(record)
            may_lack = form.values.needs_rewrite(kind := form.kind_of(stored))
            if may_lack and not form.values.is_as_good((kind, record[TAG_BYTES:])):
                self.needs_rewrite = True
                return
            if tag not in self._readable:
                contents.readers[tag] = form.reader(stored)
                self._readable[tag] = not may_lack and form.reads_all(stored)
            contents.readers[tag](record)
        except MessageError as error:
            self._problem = f"entry {len(contents.table.records)} cannot be read: {error}"

    @property
    def is_outdated(self) -> bool:
        """Whether a later claim has changed the map, so that the pages may not fit together."""
        summary = self._scan.summary
        return summary is not None and summary.claimed >= self._scan.head.version

    def attach(self, actor: Any, state: DurableState) -> MappedState:
        """Give an instance the map, and return its policy. Raises `RecoveryError`."""
        contents, scan = self._contents, self._scan
        expected = 0 if scan.summary is None else scan.summary.entries
        if self._problem:
            raise self._error(self._problem)
        if (count := len(contents.table.records)) != expected:
            raise self._error(f"it has {count} entries instead of {expected}; restore a backup")
        contents.recovered(scan)
        setattr(actor, ATTRIBUTE, MapEntries(contents, actor.context._cell.executor))
        return MappedState.around(state, contents, is_stored=scan.head.seq > scan.head.erased)

    def _error(self, why: str) -> RecoveryError:
        name = self._contents.form.name
        return RecoveryError(self._scan.head.name, None, f"its map {name}: {why}")
