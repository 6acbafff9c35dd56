"""The entries of a type's maps, as `node.persistence.hosting.event_samples` checks them."""

from collections.abc import AsyncIterator, Collection, Iterable, Iterator, Sequence

from node.errors import MessageError
from node.journal.errors import JournalDamagedError
from node.journal.store import Commit, Event, Head, Journal, Kind, Name
from node.serialization.value_schemas import ValueSchema
from node.storage.errors import PersistError
from node.storage.formats import records
from node.storage.formats.filled_defaults import Reading
from node.storage.formats.state_forms import version_of
from node.storage.maps.declaration import map_form
from node.storage.maps.form import MapForm
from node.storage.maps.stored import ENTRIES, TAG_BYTES, Format, Scan

SCANS_PER_READ = 16
ROWS_PER_SCAN = 250  # all rows of one read are decoded without a pause

Page = list[tuple[bytes, int, Event]]


def stored_entries(journal: Journal, actor: type) -> list[StoredEntries]:
    """Return the source for an actor class's map, if it can have stored one."""
    try:
        form = map_form(actor)
    except PersistError:
        return []  # each recovery reports why
    return [] if form is None else [StoredEntries(journal, form)]


class StoredEntries:
    """Implements `Source`. The shape of a kind is a format, and the data of an event a record.

    A number is an entry's rank, or 0 for any. A key in the catalog would outlast an erasure.
    """

    key_prefix = "map/"

    def __init__(self, journal: Journal, form: MapForm) -> None:
        self.options = form.tag.hex()
        self._journal = journal
        self._form = form
        self._kind = _kind_of(form.format)

    def classes(self, names: Iterable[str]) -> list[type | ValueSchema]:
        """Return each version of the values."""
        return [each.holder for each in self._form.values.versions()]

    def written(self, commit: Commit) -> Iterator[tuple[int, Kind]]:
        """Yield this code's format if the commit stores an entry."""
        if any(data and key.startswith(ENTRIES) for key, data in (commit.values or {}).items()):
            yield 0, self._kind

    async def load(self, head: Head, number: int) -> list[tuple[int, Event]]:
        """Return that entry, and one of each other format."""
        scan, rank = Scan(head), 0
        found: dict[Kind, tuple[int, Event]] = {}
        async for page in self._pages_of([scan]):
            for _, rank, event in page:
                if rank == number or event[0] not in found:
                    found[event[0]] = rank, event
            scan.is_done |= rank >= number and len(found) == len(scan.formats)
        return list(found.values())

    async def pages(
        self, cluster: str, type_name: str, kinds: Collection[Kind]
    ) -> AsyncIterator[Page]:
        """Yield the entries of all streams."""
        after = None
        while heads := await self._journal.streams(cluster, type_name, after=after):
            after = heads[-1].name
            async for page in self.pages_of(heads):
                yield page

    def pages_of(self, heads: Sequence[Head]) -> AsyncIterator[Page]:
        """Yield the entries of some streams."""
        return self._pages_of([Scan(head) for head in heads])

    async def _pages_of(self, scans: Sequence[Scan]) -> AsyncIterator[Page]:
        """Skips the rest of a damaged map."""
        ranks = dict.fromkeys(scans, 0)
        while batch := [scan for scan in scans if not scan.is_done][:SCANS_PER_READ]:
            page: Page = []
            replies = await self._journal.values([scan.rest(ROWS_PER_SCAN) for scan in batch])
            for scan, rows in zip(batch, replies, strict=True):
                entries = scan.take([] if isinstance(rows, JournalDamagedError) else rows)
                kinds = {tag: _kind_of(stored) for tag, stored in scan.formats.items()}
                for _, record in entries:
                    ranks[scan] += 1
                    if kind := kinds.get(record[:TAG_BYTES]):
                        page.append((scan.head.name.entity_id, ranks[scan], (kind, record)))
            yield page

    def read(self, event: Event) -> None:
        """Decode an entry as its actor would before any migration."""
        self._form.reader(Format.decode(event[0].shape), migrates=False)(event[1])

    def check_intact(self, event: Event) -> None:
        """Decode an entry by its own shape."""
        Format.decode(event[0].shape).json_of(event[1])

    def reads_all(self, kind: Kind) -> bool:
        """Return whether this code reads any entry of a kind, of which it has read one."""
        try:
            return self._form.reads_all(Format.decode(kind.shape))
        except MessageError:  # its sample is damaged
            return False

    def reading(self, kind: Kind) -> Reading:
        """Return the class of the values before any migration."""
        of_values = self._form.kind_of(Format.decode(kind.shape))
        form = self._form.values.at(version_of(of_values))
        return Reading(f"entry {form.version}", of_values.shape, form.holder)

    def packed(self, event: Event) -> object:
        """Return the packed value of an entry."""
        return records.unpack(event[1][TAG_BYTES:])

    def describe(self, name: Name, number: int, kind: Kind) -> str:
        """Name an entry."""
        return f"entry {number} of the map {self._form.name} of {name}"


def _kind_of(stored: Format) -> Kind:
    return Kind("tenure.entry", stored.encode())
