"""The one subscription of a process to a feed, which all its readers share.

It attaches again whenever a reader opens, the names change, or its host is lost.
"""

from __future__ import annotations

import functools
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from lease.backoff import doubled_s
from node.errors import (
    ActorFailedError,
    MessageError,
    TenureError,
    UnhandledMessageError,
    UnknownTypeError,
)
from node.services.feeds.errors import FeedError
from node.services.feeds.protocol import Attach, Attached, Position, Read, Records, Update
from node.services.feeds.subscriber.links import HostLink
from node.services.feeds.subscriber.names import NameCopy
from node.services.feeds.subscriber.pages import Cache, DecodedPage, Shelf

if TYPE_CHECKING:
    from node.services.feeds.subscriber.reader import Reader
    from node.services.feeds.subscriber.service import Subscriber

RETRY_S, RETRY_MAX_S = 0.01, 0.5
REREAD_S = 0.1


class SharedSubscription:
    """`link` is None while it has no host, and `trouble` is the latest reason.

    `_version` numbers its requests, so that the host applies only the newest names. `_serial` is
    that of the host's newest update, since an attach's reply and a poll's can overtake each other.
    `position.stamp` identifies the writer of the last item.
    """

    def __init__(
        self,
        owner: Subscriber,
        number: int,
        path: str,
        feed: str,
        decode: Callable[[bytes], Any],
    ) -> None:
        self.number = number
        self.path = path
        self.feed = feed
        self.decode = decode
        self.readers: dict[Reader[Any], None] = {}
        self.shelf = Shelf()
        self.position = Position()
        self.is_durable = True
        self.has_stand_ins = False
        self.link: HostLink | None = None
        self.trouble = ""
        self._owner = owner
        self._opening: dict[Reader[Any], int] = {}  # with the version whose reply each waits for
        self._names = NameCopy()
        # Other links that have a subscription for it, with its version. A reply that names one may
        # have been lost, and an idle feed would never mention it again.
        self._strays: dict[HostLink, int] | None = None
        self._reading: set[int] = set()
        self._version = self._serial = self._failures = 0
        self._is_attaching = self._is_stale = self._is_on_stand_in = False

    # Readers

    def add(self, reader: Reader[Any]) -> None:
        """Add a reader, which begins at the position that the next request finds."""
        self.readers[reader] = None
        if reader.name is not None:
            self._names.add(reader.name)
        self._opening[reader] = self._version + 1
        self._attach_soon()

    def remove(self, reader: Reader[Any]) -> None:
        """Remove a reader. The last one ends this subscription."""
        del self.readers[reader]
        self._opening.pop(reader, None)
        if not self.readers:
            self._leave_link()
            self._drop_strays(self._version)
            self._owner.cache.clear(self.shelf)
            self._owner.subscription_ended(self)
        elif reader.name is not None:
            self._names.remove(reader.name)
            self._attach_soon()

    def _wake(self, page: DecodedPage | None) -> None:
        for reader in self.readers:
            reader.wake(page)

    # Attaching

    def _attach_soon(self) -> None:
        self._is_stale = True
        if not self._is_attaching:
            self._is_attaching = True
            self._owner.attaches.add(self._attach, is_new=bool(self._opening))

    def _attach(self) -> None:
        owner = self._owner
        if not self.readers:
            owner.attaches.done()
            return
        self._version += 1
        self._is_stale = False
        names, address = self._names, (self.feed, owner.process, self.number)
        if change := names.take_change(self._version):
            request = Attach(*address, 0, [], [], 0, True, change)
        else:
            roster, stamp = sorted(names.roster), self.position.stamp
            request = Attach(*address, self._version, names.own(), roster, stamp, True)
        ref = owner.requests.runtime.ref_at(None, self.path)
        owner.requests.ask(ref, request, self._attached, self._attach_failed, is_watched=True)

    def _attached(self, reply: Attached) -> None:
        if reply.update is None:
            self._attach_failed(FeedError(reply.refusal))
            return
        self._owner.attaches.done()
        link = self._owner.link(reply.host, reply.token)
        if not self.readers:
            link.drop(self.number, self._version)
            return
        if reply.update.version < self._version:  # the host has not applied the change
            self._is_stale = True
            if link is self.link:
                self._apply(reply.update)
        else:
            self._accept(link, reply, reply.update)
        self._is_attaching = False
        if self._is_stale:
            self._attach_soon()

    def _accept(self, link: HostLink, reply: Attached, update: Update) -> None:
        self.has_stand_ins = reply.has_stand_ins
        self._is_on_stand_in = reply.is_stand_in
        if link is not self.link:
            if self.link is not None:
                del self.link.subscriptions[self]
                self._note_stray(self.link, self._version - 1)
            self.link = link
            link.add(self)
            self._serial = self._names.roster_serial = 0
            self._wake(None)
        if not reply.is_stand_in:  # a silent host would report its names as gone
            self._drop_strays(self._version - 1)
        self.is_durable = reply.is_durable
        self.trouble = ""
        self._failures = 0
        self._names.confirm(self._version)
        self._apply(update)
        for reader in self._answered():
            reader.begin(update.position)

    def _answered(self) -> list[Reader[Any]]:
        """Take the readers that waited for the latest request."""
        readers = [each for each, version in self._opening.items() if version <= self._version]
        for reader in readers:
            del self._opening[reader]
        return readers

    def _attach_failed(self, error: TenureError) -> None:
        """Try again. A refusal ends the readers that are opening; the others outlast a rollback."""
        self._owner.attaches.done()
        self.trouble = str(error)
        is_refusal = FeedError | UnhandledMessageError | ActorFailedError | MessageError
        if isinstance(error, is_refusal | UnknownTypeError):
            text = f"cannot subscribe to {self}: {self.trouble}"
            for reader in self._answered():
                reader.fail(error if isinstance(error, UnknownTypeError) else FeedError(text))
        delay_s = doubled_s(RETRY_S, self._failures, RETRY_MAX_S)
        self._failures += 1
        self._owner.requests.later(delay_s, self._owner.attaches.add, self._attach)

    def _leave_link(self) -> None:
        link, self.link = self.link, None
        if link is not None:
            del link.subscriptions[self]
            link.drop(self.number, self._version)

    def _note_stray(self, link: HostLink, version: int) -> None:
        self._strays = {**(self._strays or {}), link: version}

    def _drop_strays(self, version_max: int) -> None:
        strays, self._strays = self._strays, None
        for link, version in (strays or {}).items():
            if link is not self.link:
                link.drop(self.number, min(version, version_max))

    def detached(self, why: str, *, is_expired: bool = False) -> None:
        """Look for the feed again. If the link `is_expired`, its names have been reported gone."""
        assert self.link is not None
        del self.link.subscriptions[self]
        self.link = None
        self.trouble = why
        self._names.start_over()
        if is_expired:
            self._names.roster.clear()
        self._owner.requests.runtime.count("feeds: resumptions")
        self._attach_soon()
        self._wake(None)

    # Items

    def updated(self, link: HostLink, update: Update) -> None:
        """Take the news of a poll."""
        if link is self.link:
            self._apply(update)
        elif (self._is_attaching or self._is_on_stand_in) and not update.is_ended:
            # It may have overtaken the reply that names this link, or the silent host is back.
            self._note_stray(link, update.version)
            self._names.start_over()
            self._attach_soon()
        else:
            self._is_stale |= self._is_attaching
            self._names.start_over()
            link.drop(self.number, update.version)

    def _apply(self, update: Update) -> None:
        cache, shelf, position, page = self._owner.cache, self.shelf, update.position, None
        former = self.position
        if update.records:
            page = DecodedPage(position.last - len(update.records), update.records, self.decode)
        if update.serial > self._serial:
            stamp = page.stamps[0] if page else position.stamp
            if self.is_durable and stamp != former.stamp:
                cache.clear(shelf)  # another writer's history may differ
            self._serial = update.serial
            self.position = position
        self._names.updated(update)
        while shelf and self._is_trimmed(oldest := next(iter(shelf.values()))):
            cache.remove(oldest)
        if page is not None:
            cache.add(shelf, page)
        if page is not None or self.position != former:  # a join must not wake every reader
            self._wake(page)
        if update.is_ended and self.link is not None:
            self.link.drop(self.number, update.version)
            self.detached("the feed has moved")

    def _is_trimmed(self, page: DecodedPage) -> bool:
        """The items of a former host stay until its successor has some, for a busy reader."""
        first, last, stamp = self.position
        if self.is_durable or page.stamps[0] == stamp:
            return page.end < first
        return last - first > len(page.items)

    @property
    def cache(self) -> Cache:
        """The budget of this process's pages."""
        return self._owner.cache

    def read(self, after: int, count: int) -> None:
        """Fetch a page of up to `count` items after an offset, and wake the readers."""
        if after not in self._reading and self.link is not None:
            self._reading.add(after)
            self._owner.reads.add(functools.partial(self._read, after, count))

    def _read(self, after: int, count: int) -> None:
        owner, link, until = self._owner, self.link, min(self.position.last, after + count)

        def retry() -> None:
            self._reading.discard(after)
            self._wake(None)

        def failed(error: TenureError) -> None:
            owner.reads.done()
            self.trouble = str(error)
            owner.requests.later(REREAD_S, retry)

        def replied(reply: Records) -> None:
            owner.reads.done()
            self._reading.discard(after)
            self._wake(self._page_of(after, reply) if link is self.link else None)

        if link is None:
            owner.reads.done()
            retry()
        else:
            request = Read(owner.process, self.number, after, until)
            owner.requests.ask(link.ref, request, replied, failed, is_watched=self.has_stand_ins)

    def _page_of(self, after: int, reply: Records) -> DecodedPage:
        first, last, stamp = self.position
        if reply.after > after:  # the items in between have been deleted
            self.position = Position(max(first, min(reply.after, last) + 1), last, stamp)
        page = DecodedPage(reply.after, reply.records, self.decode)
        page.failure = reply.error
        if page.items:
            self._owner.cache.add(self.shelf, page)
        return page

    def __str__(self) -> str:
        return f"the feed {self.feed!r} of {self.path}"
