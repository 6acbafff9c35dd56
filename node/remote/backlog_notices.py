"""Tell the other members that the backlog of a singleton or shard is still on its way.

A member that passes unhandled messages to a successor *claims* their path. While it does, the
successor gets no newer messages, which would otherwise overtake the backlog. A notice lists all
claims of its sender, and is repeated, so a lost one does no harm. Nobody waits for long: a claim
lapses if its backlog makes no progress, and a notice if it is not repeated.
"""

from __future__ import annotations

import asyncio
import contextvars
from collections.abc import Callable, Iterable
from typing import Any

from gossip.membership import NodeId
from node.actors.ask import LocalAsk
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime
from node.errors import MessageError
from node.remote.codec import BACKLOG_NOTICE
from node.remote.links import Links
from node.serialization.schema import answer_schema

REPEAT_S = 0.5
NOTICE_S = 3.0
CLAIM_S = 10.0

Claim = tuple[str, int]  # a singleton's path and 0, or a region's prefix and a shard


class BacklogNotices:
    """This member's claims and those of the others. `peers` returns the reachable members."""

    def __init__(self, runtime: Runtime, links: Links) -> None:
        self.peers: Callable[[], Iterable[NodeId]] = tuple
        self._runtime = runtime
        self._links = links
        self._context = contextvars.Context()
        self._own: dict[Claim, float] = {}  # with the time at which each lapses
        self._others: dict[NodeId, tuple[set[Claim], float]] = {}
        self._listeners: dict[str, Callable[[int], None]] = {}
        self._is_announced = False  # the last notice had claims
        self._timer: asyncio.Handle | None = None
        self._is_due = False

    # As the former host

    def claim(self, path: str, number: int) -> None:
        """Make a claim, or renew it because its backlog has made progress."""
        is_new = (path, number) not in self._own
        self._own[path, number] = self._runtime.loop.time() + CLAIM_S
        if is_new:
            self._tick_soon()

    def withdraw(self, path: str, number: int) -> None:
        """End a claim, because its backlog has arrived."""
        if self._own.pop((path, number), None) is not None:
            self._tick_soon()

    def has_claim(self, path: str, number: int) -> bool:
        """Return whether this member has the claim."""
        return (path, number) in self._own

    def claimed_paths(self) -> set[str]:
        """Return the paths for which this member has a claim."""
        return {path for path, _ in self._own}

    def announce(self) -> list[NodeId]:
        """Send a notice now, and return the members that will read it."""
        by_path: dict[str, list[int]] = {}
        for path, number in self._own:
            by_path.setdefault(path, []).append(number)
        self._is_announced = bool(by_path)
        notice = (BACKLOG_NOTICE, by_path, None)
        return [node for node in self.peers() if self._links.notify(node, notice)]

    def follow(
        self, node: NodeId, path: str, marker: object, within_s: float, then: Callable[[], None]
    ) -> None:
        """Send a drain marker to `node`. Call `then` once it has arrived, failed or timed out."""
        loop = self._runtime.loop
        ask = LocalAsk(loop.create_future(), answer_schema(type(marker)))
        timer = loop.call_later(within_s, ask.complete, True)

        def ended(_: object) -> None:
            timer.cancel()
            self._runtime.remote.forget(ask)
            then()

        ask.future.add_done_callback(ended)
        self._runtime.forward(Delivery(marker, None, ask, path), node)

    # As any other member

    def claimant(self, path: str, number: int) -> NodeId | None:
        """Return the member whose backlog must arrive first, if there is one."""
        for node, (claims, _) in self._others.items():
            if (path, number) in claims:
                return node
        return None

    def listen(self, path: str, ended: Callable[[int], None]) -> None:
        """Call `ended(number)` whenever another member's claim for `path` ends."""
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
        """End the claims of a former member."""
        self._replace(node, set())

    def _replace(self, node: NodeId, claims: set[Claim]) -> None:
        before, _ = self._others.pop(node, (set(), 0.0))
        if claims:
            self._others[node] = claims, self._runtime.loop.time() + NOTICE_S
        for path, number in sorted(before - claims):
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
        self._timer, self._is_due = None, False
        now = self._runtime.loop.time()
        self._own = {claim: until for claim, until in self._own.items() if until > now}
        if self._own or self._is_announced:
            self.announce()
        for node in [node for node, (_, until) in self._others.items() if until <= now]:
            self._replace(node, set())
        self._tick_later()

    def close(self) -> None:
        """Cancel the timer."""
        if self._timer is not None:
            self._timer.cancel()
