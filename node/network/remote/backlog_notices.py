"""Tell the other members that the backlog of a singleton or shard is still on its way.

`node.placement.routing.transfer` decides what to announce. A notice lists all announcements of its
sender, and is repeated, so a lost one does no harm. No member waits for long: an announcement
lapses if its backlog makes no progress, and a notice if it is not repeated.
"""

import asyncio
import contextvars
from collections.abc import Callable, Iterable
from typing import Any

from gossip.membership import NodeId
from node.actors.runtime import Runtime
from node.errors import MessageError
from node.network.remote.codec import BACKLOG_NOTICE
from node.network.remote.links import Links

REPEAT_S = 0.5
NOTICE_S = 3.0  # how long a notice counts
STALLED_S = 10.0  # how long an announcement outlasts its backlog's last progress

Key = tuple[str, int]  # a singleton's path and 0, or a region's prefix and a shard


class BacklogNotices:
    """The backlogs that this member and others announce. `peers` returns the reachable members."""

    def __init__(self, runtime: Runtime, links: Links) -> None:
        self.peers: Callable[[], Iterable[NodeId]] = tuple
        self._runtime = runtime
        self._links = links
        self._context = contextvars.Context()
        self._own: dict[Key, float] = {}  # with the time at which each lapses
        self._others: dict[NodeId, tuple[set[Key], float]] = {}  # likewise, by last notice
        self._listeners: dict[str, Callable[[int], None]] = {}
        self._has_notified = False  # the last notice was not empty, so an empty one must follow
        self._timer: asyncio.Handle | None = None
        self._is_due = False  # `_timer` runs in the next iteration

    # As the former host

    def announce(self, path: str, number: int) -> None:
        """Announce a backlog, or renew the announcement because the backlog has made progress."""
        is_new = (path, number) not in self._own
        self._own[path, number] = self._runtime.loop.time() + STALLED_S
        if is_new:
            self._tick_soon()

    def withdraw(self, path: str, number: int) -> None:
        """End an announcement, because its backlog has arrived."""
        if self._own.pop((path, number), None) is not None:
            self._tick_soon()

    def is_announced(self, path: str, number: int) -> bool:
        """Return whether this member has announced the backlog."""
        return (path, number) in self._own

    def announced_paths(self) -> set[str]:
        """Return the paths for which this member has announced a backlog."""
        return {path for path, _ in self._own}

    def send_now(self) -> list[NodeId]:
        """Send a notice now, and return the members that will read it."""
        by_path: dict[str, list[int]] = {}
        for path, number in self._own:
            by_path.setdefault(path, []).append(number)
        self._has_notified = bool(by_path)
        notice = (BACKLOG_NOTICE, by_path, None)
        return [node for node in self.peers() if self._links.notify(node, notice)]

    # As any other member

    def announcer(self, path: str, number: int) -> NodeId | None:
        """Return the member whose backlog must arrive first, if there is one."""
        for node, (keys, _) in self._others.items():
            if (path, number) in keys:
                return node
        return None

    def listen(self, path: str, ended: Callable[[int], None]) -> None:
        """Call `ended(number)` whenever another member's announcement for `path` ends."""
        self._listeners[path] = ended

    def read(self, node: NodeId, raw: list[Any]) -> None:
        """Handle a notice. Raises `MessageError` if it is malformed."""
        by_path = raw[1]
        if type(by_path) is not dict or not all(
            type(path) is str and type(numbers) is list and set(map(type, numbers)) <= {int}
            for path, numbers in by_path.items()
        ):
            raise MessageError("a backlog notice without paths and shards")
        self._replace(node, {(path, n) for path, numbers in by_path.items() for n in numbers})
        self._tick_later()

    def node_removed(self, node: NodeId) -> None:
        """End the announcements of a former member."""
        self._replace(node, set())

    def _replace(self, node: NodeId, keys: set[Key]) -> None:
        before, _ = self._others.pop(node, (set(), 0.0))
        if keys:
            self._others[node] = keys, self._runtime.loop.time() + NOTICE_S
        for path, number in sorted(before - keys):
            if path in self._listeners:
                self._runtime.isolate(self._listeners[path], number)

    # The timer

    def _tick_soon(self) -> None:
        if not self._is_due and not self._links.is_closed:
            self.close()
            self._is_due = True
            self._timer = self._runtime.loop.call_soon(self._tick, context=self._context)

    def _tick_later(self) -> None:
        if self._timer is None and (self._own or self._others) and not self._links.is_closed:
            self._timer = self._runtime.loop.call_later(REPEAT_S, self._tick, context=self._context)

    def _tick(self) -> None:
        self._timer = None
        self._is_due = False
        now = self._runtime.loop.time()
        self._own = {key: until for key, until in self._own.items() if until > now}
        if self._own or self._has_notified:
            self.send_now()
        for node in [node for node, (_, until) in self._others.items() if until <= now]:
            self._replace(node, set())
        self._tick_later()

    def close(self) -> None:
        """Cancel the timer."""
        if self._timer is not None:
            self._timer.cancel()
