"""Pass the rosters of non-durable feeds to their next host, in a graceful move.

The next host is not known yet, so all members get them and keep them briefly. The new instance can
then list its subscribers before the first of them has returned. If none returns, the member starts
the actor, so that it gets `Left`.
"""

from collections.abc import Callable, Iterable

from gossip.membership import MembershipView, Status
from node.actors.runtime import Runtime
from node.services.feeds.host.hosted_feed import GRACE_S, HostedFeed
from node.services.feeds.items import OVERHEAD_BYTES
from node.services.feeds.protocol import Rosters, host_path

KEPT_S = 10.0
ROSTERS_MAX = 100_000  # beyond it, a roster arrives with its first subscriber


class RosterExchange:
    """A member's side of that exchange. One message has about `page_bytes`.

    `wake(path, feed)` makes an actor open its feed.
    """

    def __init__(
        self,
        runtime: Runtime,
        view: Callable[[], MembershipView | None],
        page_bytes: int,
        wake: Callable[[str, str], None],
    ) -> None:
        self._runtime = runtime
        self._view = view
        self._page_bytes = page_bytes
        self._wake = wake
        self._rosters: dict[tuple[str, str], list[str]] = {}
        self._context = runtime.context.copy()

    def send(self, closing: Iterable[HostedFeed]) -> None:
        """Send the rosters of feeds that are about to close."""
        feeds, size = [], 0
        for hosted in closing:
            if names := sorted(hosted.presence.roster):
                feeds.append((hosted.path, hosted.name, names))
                size += len("    ".join([hosted.path, hosted.name, *names]).encode())
                size += OVERHEAD_BYTES
            if size >= self._page_bytes:
                self.broadcast(Rosters(feeds))
                feeds, size = [], 0
        if feeds:
            self.broadcast(Rosters(feeds))

    def broadcast(self, rosters: Rosters, *, spares_self: bool = False) -> None:
        """Send a message to all members."""
        view = self._view()
        for member in () if view is None else view.members:
            if member.status <= Status.UP and not (spares_self and member.id == self._runtime.here):
                self._runtime.ref_at(None, host_path(member.id.uid)).tell(rosters)

    def received(self, rosters: Rosters) -> None:
        """Keep the rosters of a message for `KEPT_S`."""
        if rosters.feeds and len(self._rosters) < ROSTERS_MAX:
            self._rosters.update({(path, name): names for path, name, names in rosters.feeds})
            self._runtime.loop.call_later(KEPT_S, self._expire, rosters, context=self._context)
            self._runtime.loop.call_later(GRACE_S, self._remind, rosters, context=self._context)

    def _remind(self, rosters: Rosters) -> None:
        """Wake the actors that may run here, and have not taken their rosters."""
        runtime = self._runtime
        for path, name, names in rosters.feeds:
            router = runtime.router(path, 0)
            if self._rosters.get((path, name)) is not names or router is None:
                continue
            if router.stream_at(path) is not None and router.host_of(path) in (None, runtime.here):
                self._wake(path, name)

    def _expire(self, rosters: Rosters) -> None:
        for path, name, names in rosters.feeds:
            if self._rosters.get((path, name)) is names:
                del self._rosters[path, name]

    def take(self, path: str, name: str) -> list[str] | None:
        """Return the roster that a feed had on its former host, if that is known."""
        return self._rosters.pop((path, name), None)
