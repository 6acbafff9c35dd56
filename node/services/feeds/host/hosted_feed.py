"""One feed on its host. It outlives the actor's instances, so an entity can be passivated.

It sees an item only after its commit. A non-durable feed keeps its items here.
"""

from __future__ import annotations

import asyncio
from collections.abc import Collection, Iterable
from typing import TYPE_CHECKING

from node.services.feeds.host.kept import KeptItems
from node.services.feeds.host.links import HostedSubscription
from node.services.feeds.host.presence import Presence
from node.services.feeds.host.stored import Storage
from node.services.feeds.items import STAMPS, size_of, within
from node.services.feeds.protocol import Position, Records

if TYPE_CHECKING:
    from node.services.feeds.host.service import FeedHost

GRACE_S = 3.0  # for the subscribers of the former host to return


class Reports:
    """How the roster of a durable feed differs from the stored one."""

    __slots__ = ("failed", "is_interrupted", "pending")

    def __init__(self) -> None:
        self.pending: set[object] = set()  # the instance's reports that are not durable yet
        # Whether a name has joined, if its handler has failed. That is stored without a repeat.
        self.failed: dict[str, bool] = {}
        self.is_interrupted = False  # an instance has stopped before it had stored all changes

    def __bool__(self) -> bool:
        return bool(self.pending or self.failed or self.is_interrupted)


class HostedFeed:
    """The feed `name` of the actor at `path`. `stored` is None unless it is durable."""

    __slots__ = (
        "_grace",
        "_kept",
        "_owner",
        "created_at",
        "has_instance",
        "is_closed",
        "is_stand_in",
        "name",
        "path",
        "position",
        "presence",
        "reports",
        "stored",
        "subscriptions",
    )

    def __init__(self, owner: FeedHost, path: str, name: str, position: Position) -> None:
        self.path = path
        self.name = name
        self.position = position  # never ahead of what has been committed
        self.stored: Storage | None = None
        self.subscriptions: list[HostedSubscription] = []
        self.presence = Presence()
        self.reports: Reports | None = None  # from the first change of a stored roster
        self.created_at = owner.runtime.clock()
        self.has_instance = self.is_closed = False
        # It then ends with its actor, and leaves the roster alone: the host may still have
        # subscribers that the stand-in would report as gone.
        self.is_stand_in = False
        self._owner = owner
        self._grace: asyncio.TimerHandle | None = None
        self._kept: KeptItems | None = None

    # Items

    @property
    def cut(self) -> int:
        """See `node.services.feeds.host.cuts`. It never changes: a feed that finds another one
        closes."""
        return 0 if self.stored is None else self.stored.cut

    def advance(self, position: Position, records: list[bytes]) -> None:
        """Move to a position, at which `records` end, and tell the subscriptions."""
        follows = position.last - len(records) == self.position.last and bool(records)
        self.position = position
        size = size_of(records)
        for subscription in self.subscriptions:
            if not follows:
                subscription.link.discard(subscription)
            subscription.link.push(subscription, records, size)

    def append(self, body: bytes, keep: int) -> None:
        """Number and publish an item of a non-durable feed."""
        kept = self._kept = self._kept or KeptItems(self._evicted)
        _, last, stamp = self.position
        record = STAMPS.pack(stamp, stamp) + body
        self._owner.kept.append(kept, record, keep)
        self.advance(Position(last + 2 - len(kept.records), last + 1, stamp), [record])

    def _evicted(self) -> None:
        """A subscriber that lacks the item learns of this when it tries to read it."""
        self.position = self.position._replace(first=self.position.first + 1)
        if self._kept is not None and not self._kept.records:
            self._kept = None

    def drop_items(self) -> None:
        """Forget the items of a non-durable feed. Later ones continue the numbering."""
        if self._kept is not None:
            self._owner.kept.clear(self._kept)
            self._kept = None
            self.advance(self.position._replace(first=self.position.last + 1), [])

    def kept(self, after: int, until: int, limit_bytes: int) -> Records:
        """Return a page of the items of a non-durable feed, as `StoredFeed.read` does."""
        before = self.position.first - 1
        after = max(after, before)
        if self._kept is None:
            return Records(after, [])
        records = self._kept.between(after - before, max(0, until - before))
        return Records(after, within(records, limit_bytes))

    # Subscriptions and names

    @property
    def needs_recount(self) -> bool:
        """Whether its actor has changes of presence to report or to store."""
        reports = self.reports
        is_unstored = reports is not None and (bool(reports.failed) or reports.is_interrupted)
        return not self.is_stand_in and (is_unstored or bool(self.presence.changed))

    def rename(
        self, subscription: HostedSubscription, added: Collection[str], removed: Collection[str]
    ) -> None:
        """Change the names of a subscription."""
        if not (added or removed):
            return
        names = subscription.names = subscription.names or set()
        for name in added:
            if name not in names:
                names.add(name)
                self.presence.add(name)
        for name in removed:
            if name in names:
                names.remove(name)
                self.presence.remove(name)

    def detach(self, subscription: HostedSubscription) -> None:
        """Forget a subscription that its link has removed."""
        if self.is_closed:
            return
        self.subscriptions.remove(subscription)
        if subscription.names:
            self.rename(subscription, (), list(subscription.names))
            self._owner.recount(self)
        self.close_if_unused()

    @property
    def has_expected(self) -> bool:
        """Whether it has taken over a roster."""
        return self._grace is not None

    def expect(self, names: Iterable[str]) -> None:
        """Take over the roster of the former host."""
        self.presence.expect(names)
        runtime = self._owner.runtime
        self._grace = runtime.loop.call_later(
            GRACE_S, self._end_grace, context=runtime.context.copy()
        )

    def _end_grace(self) -> None:
        self.presence.end_grace()
        self._owner.recount(self)

    # The end

    def instance_stopped(self, _reason: object) -> None:
        """The callback of its actor's cell. A closure would add 250 bytes to each feed."""
        self.has_instance = False
        reports = self.reports
        # Only once in a row: an actor that cannot start must not be started again and again.
        is_first = reports is not None and not reports.is_interrupted
        if reports is not None and is_first and (reports or self.presence.changed):
            reports.is_interrupted = True
            self._owner.recount(self)
        self._owner.stopped(self)

    def close_if_unused(self) -> None:
        """Close it unless a subscriber, a name or the items of a running actor need it."""
        if not (self.subscriptions or self.presence.roster or self.reports or self.has_instance):
            self.close(is_unused=True)

    def close(self, *, is_unused: bool = False) -> None:
        """Make the subscribers attach again, after the items that are queued for them."""
        if self.is_closed:
            return
        self.is_closed = True
        for subscription in self.subscriptions:
            subscription.is_ended = True
            subscription.link.notify(subscription)
        self.subscriptions = []
        if self._grace is not None:
            self._grace.cancel()
        if self._kept is not None:
            self._owner.kept.clear(self._kept)
            self._kept = None
        self._owner.remove(self, is_unused=is_unused)
