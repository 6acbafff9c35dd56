"""Claim a stream and rebuild an actor's state from its snapshot and events."""

import functools
import types
import typing
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple, Protocol

from node.actors.supervision import describe
from node.errors import MessageError
from node.journal.errors import JournalDamagedError, JournalTrimmedError
from node.journal.store import (
    Claimed,
    ClaimRequest,
    Event,
    Head,
    Kind,
    Loaded,
    Name,
    Receipt,
    Reminder,
    Snapshot,
    Span,
)
from node.serialization.definitions import nearest_base
from node.storage.commits.client import JournalClient
from node.storage.commits.transaction import Transaction
from node.storage.errors import RecoveryError
from node.storage.formats import records
from node.storage.formats.state_forms import CHANGED, DURABLE_CLASSES, version_of
from node.storage.maps.declaration import map_form
from node.storage.maps.loading import MapLoad
from node.storage.maps.stored import FIRST_PAGE
from node.storage.state import retention, rewriting
from node.storage.state.event_sourced import EventSourced
from node.storage.state.first_reads import FirstReads
from node.storage.state.policies import DurableState, EventState, StatePolicy, instance_form
from node.storage.state.snapshots import snapshots_of


class StreamErasedError(Exception):
    """The stream was erased or rewritten during the replay, which a new instance has to repeat."""


class Cursor(Protocol):
    """Shows `apply` the sequence number of its event, as during `persist`."""

    sequence_number: int


class Recovered(NamedTuple):
    """A claimed stream whose events have been applied. `loaded_at` is in loop time."""

    head: Head
    reminders: dict[bytes, Reminder]  # the first page
    loaded_at: float
    state: StatePolicy
    receipts: dict[bytes, Receipt | JournalDamagedError | None]
    has_read_later: bool  # see `FirstReads`


@functools.lru_cache(maxsize=1024)
def accepted_events(cls: type[EventSourced]) -> tuple[type, ...]:
    """Return the classes in the annotation of `apply`, or `(object,)` if it names none."""
    try:
        hints = typing.get_type_hints(cls.apply)
    except Exception:  # noqa: BLE001 - an annotation can be any expression
        return (object,)
    hint = hints.get(cls.apply.__code__.co_varnames[1:2][0], object) if hints else object
    hint = getattr(hint, "__value__", hint)  # a `type` alias
    is_union = typing.get_origin(hint) in (typing.Union, types.UnionType)
    classes = typing.get_args(hint) if is_union else (hint,)
    is_plain = all(
        isinstance(each, type) and each is not Any and not getattr(each, "_is_protocol", False)
        for each in classes
    )
    return classes if is_plain else (object,)


def is_accepted(cls: type, event: type) -> bool:
    """Return whether the annotation of `apply` names an event class or its earlier definition."""
    accepted = accepted_events(cls)
    return issubclass(event, accepted) or nearest_base(event, accepted) is not None


def not_accepted(cls: type, event: type) -> str:
    """Describe an event class that the annotation of `apply` does not name."""
    return f"{cls.__qualname__}.apply does not accept {event.__name__}; handle it and annotate it"


def reader_for(actor: type, kind: Kind) -> Callable[[Any], object]:
    """Return the function that builds a stored event for this actor. Raises `MessageError`."""
    if (actor in DURABLE_CLASSES) != (kind.name == CHANGED):
        raise MessageError(_other_kind(actor))
    if kind.name == retention.SNAPSHOT:
        return retention.form_for(actor).reader(kind)
    cls, read = records.reader_of(kind, actor)
    if not is_accepted(actor, cls):
        raise MessageError(not_accepted(actor, cls))
    return read


def _other_kind(actor: type) -> str:
    wrote = "PersistentActor" if actor in DURABLE_CLASSES else "DurableActor"
    return (
        f"a {wrote} wrote it, and {actor.__qualname__} is not one. Derive it from {wrote} again, "
        f"or give it a new type name and copy the data to that"
    )


async def recover(
    client: JournalClient,
    name: Name,
    actor: Any,
    cursor: Cursor,
    *,
    is_simulated: bool,
    claimed: Head | None,
    keys: Sequence[bytes],
) -> Recovered:
    """Claim the stream unless it is `claimed`, and give `actor` its state.

    It also looks up the receipts of `keys`, as far as that needs no further request.
    Raises `RecoveryError`, `StreamErasedError`, or `PersistError` if it could store nothing.
    """
    cls: Any = type(actor)
    if cls in DURABLE_CLASSES:
        request = ClaimRequest(name, None, keys, [] if map_form(cls) is None else [FIRST_PAGE])
        return await _load_state(await _claim(client, request, actor, claimed), actor)
    if cls.retain_events is not None:
        retention.check_policy(actor)
    snapshots = snapshots_of(actor)
    shape = retention.RETAINED if isinstance(snapshots, str) else snapshots.shape
    reads = await _claim(client, ClaimRequest(name, shape, keys), actor, claimed)
    return await _replay(reads, actor, cursor, EventState(is_simulated))


async def _load_state(reads: FirstReads, actor: Any) -> Recovered:
    client, head = reads.client, reads.head
    name, form = head.name, map_form(type(actor))
    entries = None if form is None else MapLoad(form, head)
    if entries is not None:
        await entries.read(reads.values)
        if entries.is_outdated:
            raise StreamErasedError
    page = Loaded(None, [], head.seq, {})
    if head.version:
        last = await reads.page()
        if isinstance(last, JournalTrimmedError):
            raise RecoveryError(name, head.seq, _other_kind(type(actor)))
        if isinstance(last, JournalDamagedError) and last.seq == head.seq:
            why = f"its state is damaged, which `tenure state set` can repair. Otherwise: {last}"
            raise RecoveryError(name, head.seq, why)
        page = _checked(name, last)
    stored = page.events[0] if page.events else None
    try:
        if stored is not None and stored[0].name != CHANGED:
            reader_for(type(actor), stored[0])
        if stored is not None and (after := await _rewrite(client, head, actor, stored, entries)):
            rewritten = Claimed(after, reads.receipts if after.epoch == head.epoch else {})
            return await _load_state(FirstReads(client, reads.request, rewritten), actor)
        state = DurableState.of(actor, stored)
    except (MessageError, JournalDamagedError) as error:
        raise RecoveryError(name, head.seq, str(error)) from error.__cause__
    if entries is not None:
        state = entries.attach(actor, state)
    return Recovered(
        head, page.reminders, reads.loaded_at, state, reads.receipts, reads.has_read_later
    )


async def _rewrite(
    client: JournalClient, head: Head, actor: Any, stored: Event, entries: MapLoad | None
) -> Head | None:
    """Store what another recovery could read differently, before any handler sees it."""
    form = instance_form(actor)
    is_current = version_of(stored[0]) == form.version and not form.needs_rewrite(stored[0])
    if (is_current or form.is_as_good(stored)) and not (entries and entries.needs_rewrite):
        return None
    if (after := await rewriting.migrate(client, head, type(actor), form, stored)) is None:
        raise StreamErasedError
    return after


async def _replay(
    reads: FirstReads, actor: EventSourced, cursor: Cursor, policy: EventState
) -> Recovered:
    client, head, name = reads.client, reads.head, reads.head.name
    if not head.version:
        policy.snapshot_seq = head.seq
        policy.applied(actor)
        return Recovered(head, {}, 0.0, policy, {}, reads.has_read_later)
    snapshots, shape = snapshots_of(actor), reads.request.shape
    page = _checked(name, await reads.page())
    reminders, snapshot_seq = page.reminders, head.erased
    unusable: Exception | None = page.snapshot_error
    if page.snapshot is not None and (isinstance(snapshots, str) or page.snapshot.shape != shape):
        _restore_retained(name, actor, page.snapshot)
        policy.is_retained = True
        snapshot_seq = page.snapshot.seq
    elif page.snapshot is not None and not isinstance(snapshots, str):
        try:
            actor.state = snapshots.restore(page.snapshot)
            snapshot_seq = page.snapshot.seq
        except MessageError as error:
            unusable = error
            page = _checked(name, await client.loads.submit(Span(head, reminders=False)))
    if unusable is not None:
        client.runtime.count("journal: snapshots ignored")
        client.runtime.log("ignoring an unreadable snapshot", str(name), error=str(unusable))
    replay = _Replay(name, actor, cursor, Transaction(actor.context._cell))
    while page.seq < head.seq:
        following = await client.loads.prefetch(Span(head, page.seq, reminders=False))
        replay.apply(page)
        page = _checked(name, (await following)[0])
    replay.apply(page)
    client.runtime.count("journal: events replayed", head.seq - snapshot_seq)
    policy.snapshot_seq = snapshot_seq
    policy.applied(actor)
    return Recovered(head, reminders, reads.loaded_at, policy, reads.receipts, reads.has_read_later)


async def _claim(
    client: JournalClient, request: ClaimRequest, actor: Any, head: Head | None
) -> FirstReads:
    feeds = client.runtime.publishing
    if ranges := feeds.first_ranges(type(actor)):
        request = request._replace(ranges=[*ranges, *request.ranges])
    claimed = await client.claim_and_load(request) if head is None else Claimed(head)
    reads = FirstReads(client, request, claimed)
    await feeds.recover(actor.context._cell, reads.head, reads.values)
    return reads


def _restore_retained(name: Name, actor: EventSourced, snapshot: Snapshot) -> None:
    try:
        actor.state = retention.restore(type(actor), snapshot)
    except MessageError as error:
        why = f"its events were deleted, and the snapshot in their place cannot be read: {error}"
        raise RecoveryError(name, snapshot.seq, why) from None


def _checked(name: Name, page: Loaded | JournalDamagedError | None) -> Loaded:
    if page is None:
        raise StreamErasedError
    if isinstance(page, JournalDamagedError):
        raise RecoveryError(name, page.seq, str(page))
    return page


class _Replay:
    """Decodes pages of events and applies them. `gate` refuses any output of `apply`."""

    def __init__(self, name: Name, actor: EventSourced, cursor: Cursor, gate: Transaction) -> None:
        self._name = name
        self._actor = actor
        self._cursor = cursor
        self._gate = gate
        self._readers: dict[Kind, Callable[[Any], object]] = {}
        gate.is_applying = True

    def apply(self, page: Loaded) -> None:
        """Apply one page."""
        apply, runtime = self._actor.apply, self._gate.runtime
        seq, cursor = page.seq - len(page.events), self._cursor
        last: Kind | None = None
        read: Callable[[Any], object] = records.unpack
        values = records.unpack_all([data for _, data in page.events])
        thread = runtime.hold_output(self._gate)
        try:
            for kind, _ in page.events:
                cursor.sequence_number = seq = seq + 1
                if kind is not last:
                    last, read = kind, self._readers.get(kind) or self._reader(kind)
                apply(read(next(values)))
        except MessageError as error:
            raise RecoveryError(self._name, seq, str(error)) from None
        except Exception as error:
            why = f"apply() failed on {last and last.name}: {describe(error)}"
            raise RecoveryError(self._name, seq, why) from error
        finally:
            runtime.release_output(thread)

    def _reader(self, kind: Kind) -> Callable[[Any], object]:
        read = self._readers[kind] = reader_for(type(self._actor), kind)
        return read
