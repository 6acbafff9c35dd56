"""Replace a stream's state, and the entries that depend on it, in one commit outside any handler.

A recovery, `tenure migrate` and `tenure state` all write through this.
"""

import asyncio
import contextlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, cast

import msgpack

from node.errors import MessageError
from node.journal.errors import JournalDamagedError
from node.journal.reminder_pages import OutdatedHeadError, reminder_pages, reminders_from, rows_of
from node.journal.store import (
    PAGE_EVENTS,
    REMINDERS_END,
    Event,
    Head,
    Receipt,
    Reminder,
    Snapshot,
    Span,
)
from node.storage.commits.client import JournalClient
from node.storage.commits.queue import Extras, Stream
from node.storage.commits.transaction import COMMIT_BYTES_MAX, Transaction
from node.storage.formats import job_rows
from node.storage.formats.rewrite_marks import as_rewrite
from node.storage.formats.state_forms import StateForm, version_of
from node.storage.maps import stored
from node.storage.maps.contents import BYTES_MAX, ENTRIES_MAX, ROW_BYTES, START_BYTES_MAX
from node.storage.maps.declaration import map_form
from node.storage.maps.form import MapForm
from node.storage.maps.table import size_of
from node.storage.state.history import Recorder, kept_for


class EntryError(MessageError):
    """A stored entry cannot be converted, whatever the state is."""


@dataclass(slots=True, eq=False, repr=False)
class Rewrite:
    """A `node.storage.commits.queue.Change`."""

    events: list[Event]
    extras: Extras
    size: int
    superseded: int
    receipts: dict[bytes, Receipt] | None = None
    unused_key: bytes | None = None
    work_rows: dict[bytes, Reminder | None] | None = None
    snapshot: Snapshot | None = None
    to_repeat: None = None  # it has no message that a fence could return to a mailbox


async def plan(
    read: stored.ReadValues,
    head: Head,
    actor: type,
    form: StateForm,
    state: object,
    added: Mapping[Any, Any],
) -> Rewrite:
    """Serialize a result of `form.upgrade`, and convert the map. This writes nothing.

    Raises `MessageError` or `JournalDamagedError`.
    """
    data = form.dump(state)
    form.check(state, data)
    if len(data) > COMMIT_BYTES_MAX:
        raise MessageError(
            f"the new state has {len(data)} bytes, and the limit is {COMMIT_BYTES_MAX}; move a "
            f"collection into the map"
        )
    rewrite = Rewrite([(form.kind, data)], Extras(), len(data), superseded=head.seq)
    entries = map_form(actor)
    if entries and (added or entries.values.upgrades.steps or entries.values.has_varying_defaults):
        await _MapRewrite(rewrite, entries).run(read, head, added)
    return rewrite


class _MapRewrite:
    """Adds the rows of a map to a `Rewrite`, one page per turn of the event loop."""

    def __init__(self, rewrite: Rewrite, form: MapForm) -> None:
        self._rewrite = rewrite
        self._rows = rewrite.extras.values
        self._form = form
        self._count = 0
        self._size = 0

    async def run(self, read: stored.ReadValues, head: Head, added: Mapping[Any, Any]) -> None:
        form, scan = self._form, stored.Scan(head)
        for key, value in added.items():
            self._write(self._row_key(key), value)
            if not self._count % PAGE_EVENTS:
                await asyncio.sleep(0)
        async for page in scan.pages(read):
            for key, record in page:
                self._convert(key, record, scan.format_of(record))
        if self._count != len(added) + (scan.summary.entries if scan.summary else 0):
            raise MessageError(f"entries of its map {form.name} are missing, or have just changed")
        if self._rows:
            summary = stored.Summary(head.version, self._count, self._size)
            self._rows[stored.SUMMARY] = msgpack.packb(summary)
            self._rows[stored.FORMATS + form.tag] = form.format.encode()

    def _row_key(self, key: object) -> bytes:
        try:
            return self._form.row_key(key)
        except (TypeError, ValueError) as error:
            raise MessageError(f"a migration has added an {error}") from None

    def _convert(self, key: bytes, record: bytes, its_format: stored.Format) -> None:
        form = self._form
        if key in self._rows:
            raise MessageError(f"a migration adds {form.describe(key)}, which exists already")
        kind = form.kind_of(its_format)
        # New defaults need not be stored together, and the recovery comes back for the rest.
        has_room = self._rewrite.size < START_BYTES_MAX // 4
        if not (
            form.values.needs_migration(kind) or (has_room and form.values.needs_rewrite(kind))
        ):
            self._note(key, record)
            return
        try:
            self._write(key, form.values.load((kind, record[stored.TAG_BYTES :])))
        except MessageError as error:
            raise EntryError(f"{error} (at {form.describe(key)})") from error.__cause__

    def _write(self, key: bytes, value: object) -> None:
        record = self._rows[key] = self._form.record(value)
        self._rewrite.size += ROW_BYTES + size_of(key, record)
        if self._rewrite.size > START_BYTES_MAX:
            raise MessageError(
                f"its migration would write more than {START_BYTES_MAX} bytes; declare the map's "
                f"values as a union of both types, and convert them in several commands"
            )
        self._note(key, record)

    def _note(self, key: bytes, record: bytes) -> None:
        self._count += 1
        self._size += size_of(key, record)
        if self._count > ENTRIES_MAX or self._size > BYTES_MAX:
            raise MessageError(
                f"its map would exceed {ENTRIES_MAX} entries or {BYTES_MAX} bytes; spread the "
                f"entries over more entities"
            )


class _Outcome:
    """A `node.storage.commits.client.Writer` of one change."""

    def __init__(self) -> None:
        self.is_durable = False
        self.is_known = asyncio.Event()

    def finished(self, changes: Sequence[Transaction], *, is_durable: bool) -> None:
        self.is_durable = is_durable
        self.is_known.set()

    def went_back(self, changes: Sequence[Transaction]) -> None:
        self.is_known.set()


async def commit(
    client: JournalClient,
    claimed: Head,
    actor: type,
    rewrite: Rewrite,
    origin: tuple[str, str, str],
    old: Event | None,
) -> Head | None:
    """Replace the state `old`, which is None if it is damaged. Returns like `submit`."""
    if old is not None and kept_for(actor):
        recorder = await Recorder.open(client, claimed)
        entries = sum(key.startswith(stored.ENTRIES) for key in rewrite.extras.values)
        rewrite.size += recorder.add(rewrite.extras, 1, origin, None, old, (), entries)
    # No job is running that could check its conditions against the new state.
    with contextlib.suppress(JournalDamagedError, OutdatedHeadError):
        first = rows_of(await client.loads.submit(reminders_from(claimed, REMINDERS_END)))
        async for page in reminder_pages(client.loads.submit_all, claimed, first):
            rewrite.work_rows = (rewrite.work_rows or {}) | job_rows.roused(page) or None
    if after := await submit(client, claimed, rewrite):
        client.runtime.count("journal: states rewritten")
    return after


async def submit(client: JournalClient, claimed: Head, rewrite: Rewrite) -> Head | None:
    """Return the head after the commit. None means fenced: it may have been stored or not."""
    outcome = _Outcome()
    claim = Stream[Transaction, Any](claimed, outcome)
    client.commit(claim, cast(Transaction, rewrite))  # only its writer needs more than a `Change`
    try:
        await outcome.is_known.wait()
    finally:
        client.give_up(claim)
    if not outcome.is_durable:
        return None
    return claim.head._replace(version=claim.version, seq=claim.seq)


async def migrate(
    client: JournalClient, claimed: Head, actor: type, form: StateForm, event: Event
) -> Head | None:
    """Store a state in the current form. Raises like `plan`, and returns like `commit`."""
    try:
        rewrite = await plan(client.values.submit_all, claimed, actor, form, *form.upgrade(event))
    except MessageError:
        if await client.loads.submit(last_of(claimed)) is None:
            return None  # a later claim has changed the map under the scan
        raise
    rewrite.events = [(as_rewrite(kind, event[0]), data) for kind, data in rewrite.events]
    origin = "migration", "", f"version {version_of(event[0])} to {form.version}"
    return await commit(client, claimed, actor, rewrite, origin, event)


def last_of(head: Head) -> Span:
    """Return the request for a stream's state."""
    return Span(head, head.seq - 1, reminders=False)
