"""Keep a backlog ahead of newer messages.

A *backlog* is what a former host did not handle and passes to its successor. Newer messages take a
shorter way, so the former host announces its backlog (`node.network.remote.backlog_notices`), and
they wait until it withdraws the announcement. On the former host, a key goes through these steps:

1. It is announced: by `expect` while the instance still runs, by `announce_now` once it has
   stopped, or at the latest when the first messages leave.
2. Each flush that passes messages on renews the announcement.
3. A marker follows the last message. When it has arrived, the announcement is withdrawn.

A move without a backlog needs none of this.
"""

import functools
from collections.abc import Callable, Iterable

from gossip.membership import NodeId
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime
from node.network.remote.backlog_notices import STALLED_S
from node.network.remote.endpoint import Remote
from node.placement.routing.markers import DRAIN_TIMEOUT_S, Marker


class BacklogTransfer:
    """The backlogs of the keys at `path`, whose router replies to messages of the class `mark`.

    `length(key)` counts the messages of a key's backlog that are held here. `ended(key)` is called
    when another member's announcement ends; the key is whatever that member sent.
    """

    def __init__(
        self,
        runtime: Runtime,
        path: str,
        mark: type,
        *,
        length: Callable[[int], int],
        ended: Callable[[int], None],
    ) -> None:
        assert isinstance(runtime.remote, Remote)
        self.length = length
        self.confirming: set[int] = set()  # keys whose last message has left, with a marker behind
        self._expected: set[int] = set()  # keys whose local instance may still leave a backlog
        self._runtime = runtime
        self._notices = runtime.remote.backlog_notices
        self._path = path
        self._mark = mark
        self._notices.listen(path, ended)

    def follow(
        self, node: NodeId, timeout_s: float | None, then: Callable[[], None], hops: int = 0
    ) -> Marker:
        """Call `then` once everything sent to `node` so far has arrived, or after the timeout."""
        delivery = Delivery(self._mark(), None, None, self._path.removesuffix("/"), 0, hops)
        marker = Marker(self._runtime, node, delivery, then)
        marker.time_out_in(timeout_s)
        return marker

    def sender(self, key: int) -> NodeId | None:
        """Return the other member that has announced a backlog for the key, if one has."""
        return self._notices.announcer(self._path, key)

    def is_announced(self, key: int) -> bool:
        """Return whether this member has announced a backlog for the key."""
        return self._notices.is_announced(self._path, key)

    @property
    def is_sending(self) -> bool:
        """Whether this member has announced a backlog for any key."""
        return self._path in self._notices.announced_paths()

    def expect(self, key: int) -> None:
        """Announce a backlog while the local instance drains its mailbox, however long it takes."""
        self._expected.add(key)
        self._notices.announce(self._path, key)
        self._runtime.sweeper.watch(self)

    def sweep(self, now: float) -> int:
        """Renew the announcements made by `expect`; see `node.actors.flow.sweeps.Queue`."""
        for key in sorted(self._expected):
            self._notices.announce(self._path, key)
        return len(self._expected)

    def settle(self, key: int) -> None:
        """Expect nothing more, and withdraw the announcement unless messages have yet to arrive."""
        self._expected.discard(key)
        if not self.length(key) and key not in self.confirming:
            self._notices.withdraw(self._path, key)

    def announce_now(self, keys: Iterable[int], then: Callable[[], None]) -> None:
        """Announce backlogs, and call `then` once every reachable member knows of them."""
        for key in keys:
            self._notices.announce(self._path, key)
        peers = self._notices.send_now()
        left = len(peers) + 1

        def informed() -> None:
            nonlocal left
            left -= 1
            if not left:
                then()

        for node in peers:
            self.follow(node, DRAIN_TIMEOUT_S, informed)
        informed()

    def flushed(self, key: int, home: NodeId | None, had: int) -> None:
        """Note a flush to `home` (None: this member), before which `length(key)` was `had`."""
        left = self.length(key)
        is_emptied = not left and key not in self._expected and self.is_announced(key)
        if left >= had and not is_emptied:  # its asks may all have expired before the flush
            return
        self._expected.discard(key)
        if home is None:
            self._notices.withdraw(self._path, key)
            return
        self._notices.announce(self._path, key)
        if not left and key not in self.confirming:
            self.confirming.add(key)
            self.follow(home, STALLED_S, functools.partial(self._confirmed, key))

    def _confirmed(self, key: int) -> None:
        self.confirming.discard(key)
        if not self.length(key):  # otherwise the link has returned some
            self._notices.withdraw(self._path, key)
