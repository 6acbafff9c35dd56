"""The subscriptions of one process, which is a member or a client."""

import functools
import itertools
from collections.abc import Callable
from typing import Any

from node.actors.calls.ask import TIMEOUT_MAX_S
from node.actors.runtime import Runtime
from node.actors.subscribing import After, Readable
from node.errors import DeadActorError
from node.services.feeds import cursors
from node.services.feeds.declaration import NAME_MAX, Declaration
from node.services.feeds.errors import FeedError
from node.services.feeds.items import decode_any
from node.services.feeds.protocol import Update
from node.services.feeds.subscriber.links import HostLink
from node.services.feeds.subscriber.pages import Cache
from node.services.feeds.subscriber.reader import Reader
from node.services.feeds.subscriber.requests import RequestLimit, Requests
from node.services.feeds.subscriber.shared import SharedSubscription
from node.settings.model import is_unicode

FEEDS_MAX = 50_000
ATTACHES_TOGETHER, READS_TOGETHER = 512, 32


class Subscriber:
    """Implements `Subscribing`. `process` identifies it to the hosts."""

    def __init__(self, runtime: Runtime) -> None:
        self.process = 0
        self.requests = Requests(runtime)
        self.attaches = RequestLimit(self.requests, ATTACHES_TOGETHER)
        self.reads = RequestLimit(self.requests, READS_TOGETHER)
        self.cache = Cache()
        self.subscriptions: dict[int, SharedSubscription] = {}
        self._by_feed: dict[tuple[str, str], SharedSubscription] = {}
        self._links: dict[tuple[int, int], HostLink] = {}
        self._numbers = itertools.count(1)
        self._runtime = runtime
        self._why_closed = ""

    def subscribe(
        self, path: str, feed: Readable[Any] | str, after: After, name: str | None, timeout_s: float
    ) -> Reader[Any]:
        check_arguments(feed, after, name, timeout_s)
        named, decode = (feed, decode_any) if isinstance(feed, str) else (feed.name, feed.decode)
        join = functools.partial(self._join, path, named, decode)
        return Reader(self._runtime, self.cache, join, decode, after, name, timeout_s)

    def _join(
        self, path: str, feed: str, decode: Callable[[bytes], Any], reader: Reader[Any]
    ) -> SharedSubscription:
        if self._why_closed:
            raise DeadActorError(f"{path}: {self._why_closed}")
        shared = self._by_feed.get((path, feed))
        if shared is None:
            if len(self.subscriptions) >= FEEDS_MAX:
                raise FeedError(f"this process reads {FEEDS_MAX} feeds already, which is its limit")
            self.process = self.process or self._runtime.rng.getrandbits(63) or 1
            shared = self._by_feed[path, feed] = SharedSubscription(
                self, self.next_number(), path, feed, decode
            )
            self.subscriptions[shared.number] = shared
        shared.add(reader)
        return shared

    def close(self, why: str) -> None:
        """Fail all subscriptions with `DeadActorError`, and tell their hosts."""
        self._why_closed = why
        for shared in list(self.subscriptions.values()):
            for reader in list(shared.readers):
                reader.fail(DeadActorError(f"{shared}: {why}"))
        for link in self._links.values():
            link.close()
        self.requests.close()

    # For the subscriptions and links

    def next_number(self) -> int:
        """Return a number that is higher than all before."""
        return next(self._numbers)

    def link(self, host: int, token: int) -> HostLink:
        """Return the link that a reply names, and start it if necessary."""
        if (host, token) not in self._links:
            self._links[host, token] = HostLink(self, host, token)
        return self._links[host, token]

    def updated(self, link: HostLink, update: Update) -> None:
        """Pass news to its subscription, or drop one that has ended here."""
        if shared := self.subscriptions.get(update.number):
            shared.updated(link, update)
        else:
            link.drop(update.number, update.version)

    def link_ended(self, link: HostLink) -> None:
        """Forget an link."""
        del self._links[link.host, link.token]

    def subscription_ended(self, shared: SharedSubscription) -> None:
        """Forget a subscription."""
        del self.subscriptions[shared.number], self._by_feed[shared.path, shared.feed]


def check_arguments(feed: object, after: object, name: object, timeout_s: object) -> None:
    """Raise `TypeError` or `ValueError` for an invalid argument of `subscribe`."""
    if not (_is_text(feed, NAME_MAX) or (isinstance(feed, Declaration) and feed.name)):
        raise TypeError(
            f"invalid feed {feed!r:.80}: expected the attribute of an actor class, as in "
            f"subscribe(Room.lines), or its name"
        )
    if after not in (None, "end"):
        cursors.decode(after)
    if name is not None and not _is_text(name, NAME_MAX):
        raise ValueError(f"invalid name={name!r:.80}: expected 1 to {NAME_MAX} characters, or None")
    if not isinstance(timeout_s, int | float) or not 0 < timeout_s < TIMEOUT_MAX_S:
        raise ValueError(f"invalid timeout_s={timeout_s!r:.80}: expected positive seconds")


def _is_text(value: object, length_max: int) -> bool:
    return isinstance(value, str) and 0 < len(value) <= length_max and is_unicode(value)
