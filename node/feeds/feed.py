"""The API for publishing, `Feed`, and the part of a feed that runs in its actor's turns."""

from __future__ import annotations

import functools
import sys
import typing
from typing import TYPE_CHECKING, Any, Generic, Self, TypeVar, cast, overload

from node.actors.actor import Actor
from node.actors.call import Call
from node.actors.cell import Cell
from node.actors.handlers import BUILT_IN
from node.actors.runtime import Runtime
from node.actors.spawning import is_persistent
from node.errors import MessageError
from node.feeds import items
from node.feeds.channel import Channel
from node.feeds.events import Joined, Left
from node.feeds.host import TAPS_MAX, FeedHost, host_of
from node.feeds.links import Tap
from node.feeds.protocol import Attach, Attached, Position, Recount
from node.feeds.stored import Storage, StoredFeed
from node.journal.errors import JournalDamagedError, JournalUnsupportedError
from node.persistence.errors import RecoveryError
from node.serialization.schema import ValueSchema, value_schema

if TYPE_CHECKING:
    from node.journal.store import Head
    from node.persistence.commits.client import JournalClient
    from node.persistence.commits.transaction import Transaction

T = TypeVar("T")

KEEP_MAX = 1_000_000
NAME_MAX = 128  # bytes for a feed, characters for a subscriber; both must fit a journal's key
NAMES_MAX = 10_000  # per feed; they must also fit a page
RECOUNTED_TOGETHER = 1000  # changes of a stored roster in one commit
ADOPT_S = 10.0  # for this long, a new non-durable feed takes the roster that a subscriber brings


class Feed(Generic[T]):
    """A numbered sequence of items that belongs to a singleton or entity.

    Declare it in the class, as `lines = Feed[Line](keep=200)`. Then `self.lines` is a `Publisher`,
    and `ref.subscribe(Room.lines)` reads it. The attribute's name identifies the feed, also in the
    journal. docs/feeds.md has the guarantees and limits.

    Args:
        keep: The number of the latest items that a subscriber can get.
        durable: Whether items are stored with the handler's commit, which needs a persistent actor.
    """

    def __init__(self, *, keep: int = 1000, durable: bool = True) -> None:
        if type(keep) is not int or not 0 < keep <= KEEP_MAX:
            raise ValueError(f"invalid keep={keep!r}: expected an int from 1 to {KEEP_MAX}")
        self.name = ""
        self.keep = keep
        self.durable = durable
        self._module = ""

    def __set_name__(self, owner: type[Any], name: str) -> None:
        where = f"{owner.__qualname__}.{name}"
        if self.name:
            raise TypeError(f"{where} is the feed {self.name!r} again: create a Feed for each name")
        if len(name.encode()) > NAME_MAX:
            raise TypeError(f"{where}: the name of a feed has at most {NAME_MAX} bytes")
        if self.durable and issubclass(owner, Actor) and not is_persistent(owner):
            raise TypeError(_not_persistent(where))
        self.name, self._module = name, owner.__module__
        owner._tenure_recover_feeds = _recover

    @overload
    def __get__(self, actor: None, owner: type[Any]) -> Self: ...
    @overload
    def __get__(self, actor: object, owner: type[Any]) -> Publisher[T]: ...
    def __get__(self, actor: Any, owner: type[Any]) -> Self | Publisher[T]:
        if actor is None:
            return self
        publisher = vars(actor)[self.name] = Publisher(self, actor.context._cell)
        return publisher

    if not TYPE_CHECKING:  # a type checker keeps reporting unknown attributes

        def __getattr__(self, name: str) -> object:
            raise AttributeError(
                f"a Feed has no attribute {name!r}: declare it in the body of an actor class, as "
                f"lines = Feed[Line](), and use it in a handler, as self.lines.publish(line)"
            )

    @functools.cached_property
    def schema(self) -> ValueSchema:
        """The type of its items. For internal use."""
        (annotation,) = typing.get_args(getattr(self, "__orig_class__", None)) or (Any,)
        module = self._module if self._module in sys.modules else ""
        return value_schema(annotation, f"item of the feed {self.name}", module=module)

    @functools.cached_property
    def stored(self) -> StoredFeed:
        """Its keys in the journal. For internal use."""
        return StoredFeed(self.name)

    def decode(self, body: bytes) -> T:
        """Build an item. For internal use."""
        return cast(T, items.decode(self.schema, body))

    def __repr__(self) -> str:
        return f"<Feed {self.name}, keep={self.keep}, durable={self.durable}>"


class Publisher(Generic[T]):
    """A feed, as its own actor sees it."""

    __slots__ = ("_batch", "_cell", "_confirmed", "_feed", "_host", "_position", "_storage")

    def __init__(self, feed: Feed[T], cell: Cell) -> None:
        self._feed, self._cell = feed, cell
        self._host = host_of(cast(Runtime, cell.runtime), cell.path)
        self._position = self._confirmed = Position()  # with and without the pending commits
        self._storage: Storage | None = None  # set by the recovery
        self._batch: tuple[Transaction, list[bytes]] | None = None  # of the latest message

    def publish(self, item: T) -> None:
        """Append an item, without waiting for any subscriber.

        In a persistent actor it is part of the current message's commit: no subscriber sees it
        before that is durable, and it is dropped if the handler raises.

        Raises:
            MessageError: The item has the wrong type, contains a ref, or is too large.
            PersistError: The feed is durable, and the call is outside a handler and `pre_start`,
                or the commit would exceed 1 MiB.
        """
        self.publish_encoded(items.encode(self._feed.schema, item))

    def publish_encoded(self, body: bytes) -> None:
        """Append the body of an item. For internal use."""
        runtime = self._cell.runtime
        limit = items.PAGE_BYTES if self._host is None else self._host.outlet.page_bytes
        if len(body) > limit:
            raise MessageError(
                f"an item of the feed {self._feed.name} has {len(body)} bytes, and the limit is "
                f"{limit}; publish it in parts, or publish a reference to it"
            )
        if self._feed.durable:
            self._store(body)
        elif transaction := cast("Transaction | None", runtime.check_thread()):
            transaction.check_not_applying("publish")
            transaction.emit(functools.partial(self._keep, body))
        else:
            self._keep(body)

    @property
    def offset(self) -> int:
        """The offset of a durable feed's last item, or 0. A reply that has both the state and this
        offset lets its reader continue with `after=offset`. Raises `TypeError` if not durable."""
        if not self._feed.durable:
            raise TypeError(
                f"the feed {self._feed.name} is not durable, so it has no stored offset: "
                f'subscribe with after="end", and then ask for the state'
            )
        return self._position.last

    def subscribers(self) -> list[str]:
        """Return the sorted names of the live subscriptions. Those without a name are left out."""
        host, channel = self._host, self._channel
        if channel is None and host is not None and not self._feed.durable:
            is_running = self._cell.actor is not None
            channel = self._open(host) if is_running else None  # it may inherit a roster
        return [] if channel is None else sorted(channel.names())

    @property
    def _channel(self) -> Channel | None:
        host = self._host
        return None if host is None else host.channels.get((self._cell.path, self._feed.name))

    # Publishing

    def _keep(self, body: bytes) -> None:
        cell = self._cell
        if self._host is not None and cell.actor is not None and cell.actor.context.authority.held:
            self._open(self._host).append(body, self._feed.keep)
            cell.runtime.count("feeds: items published")

    def _writable(self, what: str) -> Transaction:
        executor: Any = self._cell.executor
        if executor is None:
            raise TypeError(_not_persistent(f"{self._cell.cls.__qualname__}.{self._feed.name}"))
        transaction: Transaction = executor.writable(what)
        return transaction

    def _store(self, body: bytes) -> None:
        transaction = self._writable("publish to a durable feed")
        storage = self._storage
        assert storage is not None
        old, stamp = self._position, storage.head.epoch
        new = storage.kept(Position(old.first, old.last + 1, stamp))
        record = items.STAMPS.pack(stamp, old.stamp) + body
        self._feed.stored.append(transaction, record, old, new)
        self._position = new
        if self._batch is not None and self._batch[0] is transaction:
            self._batch[1].append(record)
            return
        batch = self._batch = transaction, [record]

        def release() -> None:
            self._confirm(storage.kept(Position(old.first, old.last + len(batch[1]), stamp)), batch)

        def undo() -> None:
            self._position, self._batch = old, None
            self._check_claim()

        transaction.emit(release, undo)

    def _confirm(self, position: Position, batch: tuple[Transaction, list[bytes]]) -> None:
        self._confirmed = position
        if self._batch is batch:
            self._batch = None
        self._cell.runtime.count("feeds: items published", len(batch[1]))
        channel = self._channel
        if channel is not None and position.last > channel.position.last:  # see `SplitWatch`
            channel.advance(position, batch[1])

    def _check_claim(self) -> None:
        """A commit that was given up may be durable. Attaching again finds out."""
        executor: Any = self._cell.executor
        claim = executor.writer.claim
        if (claim is None or claim.is_fenced) and (channel := self._channel):
            channel.close()

    # The recovery

    async def recover(self, client: JournalClient, head: Head) -> None:
        """Read the position and the roster of a durable feed. For internal use."""
        client.journal.require("durable feeds")
        storage = Storage(self._feed.stored, client, head, self._feed.keep)
        found = await storage.feed.load(storage.values, head)
        self._storage, self._position = storage, found.position
        self._confirmed = storage.kept(found.position)
        host, channel = self._host, self._channel
        if host is not None and channel is not None:
            self._open(host).roster = found.roster
            if channel.position != self._confirmed and channel.position.stamp < head.epoch:
                channel.advance(self._confirmed, [])
            host.recount(channel)
        elif host is not None and found.roster:
            self._open(host).expect(sorted(found.roster))

    def _open(self, host: FeedHost) -> Channel:
        position = None if self._storage is None else self._confirmed
        channel = host.open(self._cell, self._feed.name, position)
        channel.stored = self._storage
        return channel

    # Subscribers

    def attach(self, request: Attach) -> Attached | None:
        """Handle `Attach`, and return a refusal, if any. For internal use.

        A persistent actor replies after its claim has been checked, so a superseded one never does.
        """
        host, call = self._host, Call.of(self._cell)
        if host is None:
            return Attached(refusal="its actor is not a singleton or an entity")
        if not all(0 < len(name) <= NAME_MAX for name in request.names):
            return Attached(refusal=f"invalid name: expected 1 to {NAME_MAX} characters")
        if self._feed.durable and self._storage is None:
            return Attached(refusal=_not_persistent(f"the feed {request.feed!r}"))
        channel, names = self._open(host), frozenset(request.names)
        tap = None
        if not (refusal := _too_many(channel, names, host.outlet.page_bytes)):
            tap = host.tap(channel, request)
        if tap is None:
            channel.close_if_unused()
            return Attached(refusal=refusal or f"its host has {TAPS_MAX} subscriptions already")
        if request.version > tap.version:
            self._adopt(channel, tap, request)
            tap.version = request.version
            channel.rename(tap, names)
        asker, call.owes_reply = call.asker, False
        self.recount()

        def reply() -> None:
            tap.link.notify(tap)  # so that a process which misses this reply can drop the tap
            if asker is not None:
                uid, update = host.runtime.here.uid, tap.link.update(tap)
                asker.answer(Attached(uid, tap.link.token, self._feed.durable, update))

        call.emit(reply)
        return None

    def _adopt(self, channel: Channel, tap: Tap, request: Attach) -> None:
        """After a crash, the subscribers of a non-durable feed bring its roster."""
        if not self._feed.durable:
            tap.owes_roster |= not tap.version
            is_new = self._cell.runtime.clock() - channel.created_at < ADOPT_S
            is_moved = request.roster and request.stamp != channel.position.stamp
            if is_new and is_moved and not channel.has_expected:
                channel.expect(request.roster)

    def recount(self) -> None:
        """Send `Joined` and `Left` for the changes of the names. For internal use."""
        host, channel, cell = self._host, self._channel, self._cell
        if host is None or channel is None:
            return
        changed = sorted(channel.names() ^ channel.roster)
        if len(changed) > RECOUNTED_TOGETHER:
            host.recount(channel)
        for name in changed[:RECOUNTED_TOGETHER]:
            kind = Left if name in channel.roster else Joined
            channel.roster ^= {name}
            send = functools.partial(_report, host, cell, kind(channel.name, name))
            if self._feed.durable:
                transaction = self._writable("record a subscriber")
                self._feed.stored.record_name(transaction, name, is_present=kind is Joined)
                transaction.emit(send, self._check_claim)
            else:
                send()
        for tap in channel.taps if changed and not self._feed.durable else ():
            tap.owes_roster = True
            tap.link.notify(tap)
        channel.close_if_unused()


def _report(host: FeedHost, cell: Cell, change: Joined | Left) -> None:
    if cell.handler_for(type(change)) is not None:
        host.tell(cell.path, change)


def _too_many(channel: Channel, names: frozenset[str], limit_bytes: int) -> str:
    present = channel.names() if names else set()
    if names <= present:
        return ""
    present |= names
    if len(present) <= NAMES_MAX and len("    ".join(present).encode()) <= limit_bytes:
        return ""
    return f"a feed has at most {NAMES_MAX} named subscribers, with {limit_bytes} bytes of names"


def _not_persistent(where: str) -> str:
    return (
        f"{where} is durable, and its actor has no journal: derive it from PersistentActor or "
        f"DurableActor, or write Feed(durable=False)"
    )


@functools.lru_cache(maxsize=1024)
def feeds_of(cls: type) -> dict[str, Feed[Any]]:
    """Return the feeds that an actor class declares, by name."""
    found = {name: each for base in reversed(cls.__mro__) for name, each in vars(base).items()}
    return {name: each for name, each in found.items() if isinstance(each, Feed)}


async def _recover(actor: Any, client: JournalClient, head: Head) -> None:
    """The hook of `node.persistence.state.recovery`. Raises `RecoveryError`."""
    cell = actor.context._cell
    # Not every erasure leaves a mark, so any stream without events counts as erased.
    host = host_of(cell.runtime, cell.path) if head.seq == head.erased else None
    for name, feed in feeds_of(actor.__class__).items():
        try:
            if feed.durable:
                await getattr(actor, name).recover(client, head)
            elif host is not None and (channel := host.channels.get((cell.path, name))):
                channel.drop_items()
        except (JournalDamagedError, JournalUnsupportedError) as error:
            raise RecoveryError(head.name, None, f"its feed {name}: {error}") from None


def _attach(actor: Any, request: Attach) -> Attached | None:
    feeds = feeds_of(actor.__class__)
    if request.feed not in feeds:
        known = ", ".join(feeds) or "none"
        return Attached(refusal=f"{type(actor).__qualname__} has no such feed; it has {known}")
    publisher: Publisher[Any] = getattr(actor, request.feed)
    return publisher.attach(request)


def _recount(actor: Any, request: Recount) -> None:
    if request.feed in feeds_of(actor.__class__):
        getattr(actor, request.feed).recount()


BUILT_IN.update({Attach: _attach, Recount: _recount})
