"""One feed on its host. It outlives the actor's instances, so an entity can be passivated.

It sees an item only after its commit. A non-durable feed keeps its items here.

Presence has three sets of names. The *live* ones have a subscription. The *roster* has those for
which the actor has got `Joined` and no `Left`. The *expected* ones were on the roster of the former
host, and count as live until they return or `GRACE_S` has passed.
"""

from __future__ import annotations

import asyncio
import itertools
from collections import deque
from collections.abc import Iterable
from typing import Protocol

from node.actors.runtime import Runtime
from node.feeds.host.links import NO_NAMES, HostedSubscription
from node.feeds.host.stored import Storage
from node.feeds.items import OVERHEAD_BYTES, STAMPS, size_of, within
from node.feeds.protocol import Position, Records

GRACE_S = 3.0
KEPT_BYTES_MAX = 16 << 20  # of one non-durable feed
MEMBER_KEPT_BYTES_MAX = 256 << 20


class FeedOwner(Protocol):
    """The feeds of a member; `node.feeds.host.service` implements and documents it."""

    runtime: Runtime
    kept_bytes: int

    def recount(self, hosted: HostedFeed) -> None: ...
    def stopped(self, hosted: HostedFeed) -> None: ...
    def remove(self, hosted: HostedFeed) -> None: ...


class HostedFeed:
    """The feed `name` of the actor at `path`. `stored` is None unless it is durable."""

    __slots__ = (
        "_expected",
        "_grace",
        "_kept",
        "_kept_bytes",
        "_live",
        "_owner",
        "created_at",
        "has_instance",
        "is_closed",
        "name",
        "path",
        "position",
        "roster",
        "stored",
        "subscriptions",
    )

    def __init__(self, owner: FeedOwner, path: str, name: str, position: Position) -> None:
        self.path, self.name, self.position = path, name, position
        self.stored: Storage | None = None
        self.subscriptions: list[HostedSubscription] = []
        self.roster: set[str] = set()
        self.created_at = owner.runtime.clock()
        self.has_instance = self.is_closed = False
        self._owner = owner
        self._live: dict[str, int] = {}  # the number of subscriptions with each name
        self._expected = NO_NAMES
        self._grace: asyncio.TimerHandle | None = None
        self._kept: deque[bytes] | None = None
        self._kept_bytes = 0

    # Items

    def advance(self, position: Position, records: list[bytes]) -> None:
        """Move to a position, at which `records` end, and tell the subscriptions."""
        follows = position.last - len(records) == self.position.last and bool(records)
        self.position, size = position, size_of(records)
        for subscription in self.subscriptions:
            if not follows:
                subscription.link.discard(subscription)
            subscription.link.push(subscription, records, size)

    def append(self, body: bytes, keep: int) -> None:
        """Number and publish an item of a non-durable feed."""
        if self._kept is None:
            self._kept = deque()
        kept, owner, (_, last, stamp) = self._kept, self._owner, self.position
        record = STAMPS.pack(stamp, stamp) + body
        kept.append(record)
        added = len(record) + OVERHEAD_BYTES
        room = min(KEPT_BYTES_MAX - self._kept_bytes, MEMBER_KEPT_BYTES_MAX - owner.kept_bytes)
        while len(kept) > keep or (added > room and len(kept) > 1):
            added -= len(kept.popleft()) + OVERHEAD_BYTES
        self._kept_bytes += added
        owner.kept_bytes += added
        self.advance(Position(last + 2 - len(kept), last + 1, stamp), [record])

    def drop_items(self) -> None:
        """Forget the items of a non-durable feed. Later ones continue the numbering."""
        if self._kept:
            self._owner.kept_bytes -= self._kept_bytes
            self._kept, self._kept_bytes = None, 0
            self.advance(self.position._replace(first=self.position.last + 1), [])

    def kept(self, after: int, until: int, limit_bytes: int) -> Records:
        """Return a page of the items of a non-durable feed, as `StoredFeed.read` does."""
        before = self.position.first - 1
        after = max(after, before)
        records = itertools.islice(self._kept or (), after - before, max(0, until - before))
        return Records(after, within(records, limit_bytes))

    # Subscriptions and names

    def names(self) -> set[str]:
        """Return the names that count as present."""
        return self._live.keys() | self._expected

    def rename(self, subscription: HostedSubscription, names: frozenset[str]) -> None:
        """Replace the names of a subscription."""
        for name in names - subscription.names:
            self._live[name] = self._live.get(name, 0) + 1
        for name in subscription.names - names:
            self._live[name] -= 1
            if not self._live[name]:
                del self._live[name]
        subscription.names = names or NO_NAMES
        if self._expected:
            self._expected -= names

    def detach(self, subscription: HostedSubscription) -> None:
        """Forget a subscription that its link has removed."""
        if self.is_closed:
            return
        self.subscriptions.remove(subscription)
        if subscription.names:
            self.rename(subscription, NO_NAMES)
            self._owner.recount(self)
        self.close_if_unused()

    @property
    def has_expected(self) -> bool:
        """Whether it has taken over a roster."""
        return self._grace is not None

    def expect(self, names: Iterable[str]) -> None:
        """Take over the roster of the former host."""
        self.roster.update(names)
        self._expected = frozenset(self.roster - self._live.keys())
        runtime = self._owner.runtime
        self._grace = runtime.loop.call_later(
            GRACE_S, self._end_grace, context=runtime.context.copy()
        )

    def _end_grace(self) -> None:
        if self._expected:
            self._expected = NO_NAMES
            self._owner.recount(self)

    # The end

    def instance_stopped(self, _reason: object) -> None:
        """The callback of its actor's cell. A closure would add 250 bytes to each feed."""
        self.has_instance = False
        self._owner.stopped(self)

    def close_if_unused(self) -> None:
        """Close it unless a subscriber, a name or the items of a running actor need it."""
        if not (self.subscriptions or self.roster or self._expected or self.has_instance):
            self.close()

    def close(self) -> None:
        """Make the subscribers attach again, after the items that are queued for them."""
        if self.is_closed:
            return
        self.is_closed = True
        for subscription in self.subscriptions:
            subscription.is_ended = True
            subscription.link.notify(subscription)
        if self._grace is not None:
            self._grace.cancel()
        self._owner.kept_bytes -= self._kept_bytes
        self.subscriptions, self._kept, self._kept_bytes = [], None, 0
        self._owner.remove(self)
