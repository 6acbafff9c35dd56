"""The part of a feed that runs in its actor's turns."""

from __future__ import annotations

import functools
from typing import TYPE_CHECKING, cast

from node.actors.call import Call
from node.actors.cell import Cell
from node.actors.declaring.spawning import has_stand_ins
from node.actors.gating.authority import ALWAYS
from node.errors import MessageError
from node.placement.entities.entity import PREFIX as SHARDED
from node.services.feeds import cursors, items
from node.services.feeds.declaration import NAME_MAX, Declaration, not_persistent
from node.services.feeds.host import reporting
from node.services.feeds.host.hosted_feed import HostedFeed
from node.services.feeds.host.links import HostedSubscription
from node.services.feeds.host.presence import Presence, size_of_names
from node.services.feeds.host.service import SUBSCRIPTIONS_MAX, FeedHost, host_of, is_stand_in
from node.services.feeds.host.stored import ReadValues, Storage, stored_feed
from node.services.feeds.protocol import Attach, Attached, Position

if TYPE_CHECKING:
    from node.journal.store import Head
    from node.persistence.instance.executor import PersistentExecutor
    from node.storage.commits.client import JournalClient
    from node.storage.commits.transaction import Transaction


NAMES_MAX = 10_000  # per feed; they must also fit a page
ADOPT_S = 10.0  # for this long, a new non-durable feed takes the roster that a subscriber brings


class Publisher[T]:
    """A feed, as its own actor sees it."""

    __slots__ = (
        "_batch",
        "_cell",
        "_confirmed",
        "_feed",
        "_host",
        "_origin",
        "_position",
        "_roster",
        "_storage",
    )

    def __init__(self, feed: Declaration[T], cell: Cell) -> None:
        self._feed = feed
        self._cell = cell
        self._host = host_of(cell.runtime, cell.path)
        self._position = self._confirmed = Position()  # with and without the pending commits
        self._origin = 0  # the offset before the first item that the recovery has found
        self._storage: Storage | None = None  # set by the recovery
        self._roster: tuple[str, ...] = ()  # as stored, if it reports no presence itself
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
        limit = items.PAGE_BYTES if self._host is None else self._host.budget.page_bytes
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
        return self._visible.last

    @property
    def cursor(self) -> str:
        """Like `offset`, but a subscription after it also notices an erasure, a repair of the
        state or a restore of the journal."""
        cut = 0 if self._storage is None else self._storage.cut
        return cursors.encode(self.offset, max(self._visible.stamp, cut))

    @property
    def _visible(self) -> Position:
        """A read from memory gets the position that belongs to the state that it sees."""
        transaction = cast("Transaction | None", self._cell.runtime.output)
        return self._confirmed if transaction and transaction.is_from_memory else self._position

    def subscribers(self) -> list[str]:
        """Return the sorted names of the live subscriptions. Those without a name are left out."""
        host, hosted = self._host, self._hosted
        if hosted is None and host is not None and not self._feed.durable:
            is_running = self._cell.actor is not None
            hosted = self._open(host) if is_running else None  # it may inherit a roster
        live = [] if hosted is None else hosted.presence.names()
        return sorted({*self._roster, *live}) if self._roster else live

    @property
    def _hosted(self) -> HostedFeed | None:
        host = self._host
        return None if host is None else host.feeds.get((self._cell.path, self._feed.name))

    # Publishing

    def _keep(self, body: bytes) -> None:
        cell = self._cell
        if self._host is not None and cell.actor is not None and (cell.authority or ALWAYS).held:
            self._open(self._host).append(body, self._feed.keep)
            cell.runtime.count("feeds: items published")

    def _writable(self, what: str) -> Transaction:
        executor = self._cell.executor
        if executor is None:
            raise TypeError(not_persistent(f"{self._cell.cls.__qualname__}.{self._feed.name}"))
        return cast("PersistentExecutor", executor).writable(what)

    def _store(self, body: bytes) -> None:
        transaction = self._writable("publish to a durable feed")
        storage = self._storage
        assert storage is not None
        old, stamp = self._position, storage.head.epoch
        new = storage.kept(Position(old.first, old.last + 1, stamp))
        record = items.STAMPS.pack(stamp, old.stamp) + body
        storage.feed.append(transaction, record, old, new)
        self._position = new
        if self._batch is not None and self._batch[0] is transaction:
            self._batch[1].append(record)
            return
        batch = self._batch = transaction, [record]

        def release() -> None:
            self._confirm(storage.kept(Position(old.first, old.last + len(batch[1]), stamp)), batch)

        def undo() -> None:
            self._position = old
            self._batch = None
            self._check_claim()

        transaction.emit(release, undo)

    def _confirm(self, position: Position, batch: tuple[Transaction, list[bytes]]) -> None:
        self._confirmed = position
        if self._batch is batch:
            self._batch = None
        self._cell.runtime.count("feeds: items published", len(batch[1]))
        hosted = self._hosted
        if hosted is not None and position.last > hosted.position.last:  # see `SplitWatch`
            hosted.advance(position, batch[1])

    def _check_claim(self) -> None:
        """A commit that was given up may be durable. Attaching again finds out."""
        if reporting.is_fenced(self._cell) and (hosted := self._hosted):
            hosted.close()

    # For `node.services.feeds.host.hook`

    def _has_items(self) -> bool:
        """Return whether a commit before the caller's has stored an item."""
        batch = self._batch
        own = len(batch[1]) if batch and batch[0] is self._cell.runtime.output else 0
        return self._visible.last - own > self._origin

    async def _recover(self, client: JournalClient, head: Head, read: ReadValues) -> None:
        """Read the position and the roster of a durable feed."""
        feed = stored_feed(self._feed.name)
        found = await feed.load(read, head)
        storage = self._storage = Storage(feed, client, head, self._feed.keep, found.cut)
        reporting.executor_of(self._cell).life.has_cut = found.cut > 0
        if (hosted := self._hosted) is not None and hosted.cut != found.cut:
            hosted.close()
        self._origin = found.position.first - 1
        self._position = found.position
        self._confirmed = storage.kept(found.position)
        host, hosted = self._host, self._hosted
        if host is None or is_stand_in(host.runtime, self._cell.path):
            self._roster = tuple(sorted(found.roster))
            if hosted is not None:
                hosted.close()  # an earlier instance's; its subscribers attach again
        elif hosted is not None:
            reporting.reload(self._open(host), found.roster)
            if hosted.position != self._confirmed and hosted.position.stamp < head.epoch:
                hosted.advance(self._confirmed, [])
            host.recount(hosted)
        elif found.roster:
            self._open(host).expect(found.roster)

    def _open(self, host: FeedHost) -> HostedFeed:
        position = None if self._storage is None else self._confirmed
        hosted = host.open(self._cell, self._feed.name, position)
        hosted.stored = self._storage
        return hosted

    def _attach(self, request: Attach, call: Call) -> str:
        """Reply to `Attach`, or else return why it is refused.

        A persistent actor replies after its claim has been checked, so a superseded one never does.
        """
        host, change = self._host, request.change
        names = request.names if change is None else change.added
        if host is None:
            return "its actor is not a singleton or an entity"
        if not all(0 < len(name) <= NAME_MAX for name in names):
            return f"invalid name: expected 1 to {NAME_MAX} characters"
        if self._feed.durable and self._storage is None:
            return not_persistent(f"the feed {request.feed!r}")
        hosted = self._open(host)
        refusal = _too_many(hosted.presence, names, host.budget.page_bytes)
        subscription = None if refusal else host.subscription(hosted, request)
        if subscription is None:
            hosted.close_if_unused()
            return refusal or f"its host has {SUBSCRIPTIONS_MAX} subscriptions already"
        if change is None and request.version > subscription.version:
            self._adopt(hosted, subscription, request)
            subscription.version = request.version
            hosted.rename(subscription, names, (subscription.names or set()).difference(names))
        elif change is not None and change.base == subscription.version:
            subscription.version = change.version
            hosted.rename(subscription, names, change.removed)
        asker, link = call.asker, subscription.link
        call.owes_reply = False

        def notify() -> None:
            """A process that gets no reply learns of the subscription by its poll, and drops it."""
            if link.subscriptions.get(subscription.number) is subscription:
                link.notify(subscription)

        def reply() -> None:
            notify()
            if asker is not None:
                uid, update = host.runtime.here.uid, link.update(subscription, is_poll=False)
                attached = Attached(
                    uid,
                    link.token,
                    self._feed.durable,
                    update,
                    has_stand_ins=has_stand_ins(self._cell.cls),
                    is_stand_in=hosted.is_stand_in,
                )
                asker.answer(attached)

        call.emit(reply, notify)
        return ""

    def _adopt(self, hosted: HostedFeed, subscription: HostedSubscription, request: Attach) -> None:
        """After a crash, the subscribers of a non-durable feed bring its roster."""
        if not self._feed.durable:
            subscription.takes_changes = True
            subscription.owes_roster = True
            is_new = self._cell.runtime.clock() - hosted.created_at < ADOPT_S
            is_moved = request.roster and request.stamp != hosted.position.stamp
            if is_new and is_moved and not hosted.has_expected:
                hosted.expect(request.roster)

    def _recount(self, *, is_own_turn: bool) -> reporting.Waiting:
        """Report the changes of the names. Storing them needs a turn of the actor."""
        host, hosted, cell = self._host, self._hosted, self._cell
        if host is None:
            return None
        if reporting.is_erased(cell) and (hosted is not None or not self._feed.durable):
            host.hold_presence(hosted or self._open(host))
        elif not self._feed.durable:
            reporting.report_kept(host, cell, hosted or self._open(host))
        elif hosted is not None and is_own_turn:
            return reporting.report_stored(host, cell, hosted)
        elif hosted is not None:
            host.recount(hosted)
        elif cell.path.startswith(SHARDED) and not host.durable_at(cell.path):
            return reporting.drop_marker(host, cell)
        return None


def _too_many(presence: Presence, names: list[str], limit_bytes: int) -> str:
    new = {name for name in names if name not in presence}
    fits = (
        len(presence) + len(new) <= NAMES_MAX and presence.size + size_of_names(new) <= limit_bytes
    )
    if fits or not new:
        return ""
    return f"a feed has at most {NAMES_MAX} named subscribers, with {limit_bytes} bytes of names"
