"""The caller's member: it watches the copies of asks, and sends them to a stand-in.

An overdue copy starts an inquiry into the member that has it. Silence fails the copy, so that
`node.actors.retrying`, here or in a client, sends the next one, which is diverted. If the recipient
is moving, the inquiries go to all hosts of its type, and a silent one counts as its host.
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import islice
from typing import Any

from gossip.events import Inquire, Inquired
from gossip.inquiry import ranked
from gossip.membership import NodeId
from node.actors.ask import WITHDRAWN, LocalAsk
from node.actors.carrier import Presence
from node.actors.mailbox import Delivery
from node.actors.posts import Post
from node.actors.runtime import Runtime
from node.errors import AuthorityLostError, HostLostError
from node.routing.stand_ins.context import CHECK_S, PREFIX, Ticker, is_moving, last_host
from node.routing.stand_ins.events import HostAnswered, HostSilent
from node.routing.stand_ins.offers import Offers, kind_of
from node.routing.stand_ins.silences import Change, Silences
from node.serialization.schema import CHECKS

CHECKED_MAX = 500  # copies per check; those of a longer backlog take turns
SWEPT_MAX = 12  # inquiries per check for the sake of moves; more members take turns


class Diversion:
    """Implements `node.actors.carrier.Diverting`. `serve` takes a copy for a local stand-in."""

    def __init__(
        self,
        runtime: Runtime,
        offers: Offers,
        feed: Callable[[object], None],
        serve: Callable[[Delivery], None],
    ) -> None:
        self.prefixes: tuple[str, ...] = ()
        # With the recipient's path, the stand-in's member, and the number of the previous check.
        self.covered: dict[LocalAsk, tuple[str, NodeId | None, int]] = {}
        self.silences = Silences()
        self._runtime = runtime
        self._offers = offers
        self._feed = feed
        self._serve = serve
        self._checks = 0
        self._ticker = Ticker(runtime, self._check)

    def cover(self, ask: LocalAsk, path: str, message: object, original: Any = None) -> bool:
        """Watch a copy of an ask. Return True if it was diverted, and must not be routed.

        Raises `MessageError`.
        """
        runtime, cls = self._runtime, type(message)
        if cls is Post or cls in runtime.publishing.handlers:
            return False
        host = self._host(path) if self.silences.silent else None
        deputy = None if host is None else self._deputy(path, host)
        self.covered[ask] = path, deputy, self._checks
        if not self._ticker.is_running:
            self._ticker.start()
        if host is None or deputy is None:
            return False
        CHECKS[cls](message)
        runtime.count("stand-ins: asks")
        self.silences.needed(host, runtime.clock())
        delivery = Delivery(message, None, ask, f"{PREFIX}{host.uid}{path}", original=original)
        if deputy == runtime.here:
            runtime.remote.check(delivery)
            self._serve(delivery)
        else:
            runtime.remote.send(deputy, delivery)
        return True

    def presence(self, path: str, node: NodeId) -> Presence:
        """Return what is known of a member that had a copy for `path`."""
        if kind_of(path) not in self._offers.able:
            return Presence.LIVE
        if self._offers.is_lost(node):
            return Presence.GONE
        self.silences.needed(node, self._runtime.clock())  # a held ask has no copy to show that
        is_silent = node in self.silences.silent or self._offers.is_unreachable(node)
        return Presence.SILENT if is_silent else Presence.LIVE

    def _host(self, path: str) -> NodeId | None:
        """Return the member that a copy for `path` waits for."""
        offers, kind = self._offers, kind_of(path)
        if kind not in offers.able:  # a prefix also matches longer names
            return None
        host = last_host(self._runtime, offers, path)
        silent = [node for node in self.silences.silent if offers.allows(kind, node)]
        return min(silent) if silent and host not in silent and self._is_moving(path) else host

    def _is_moving(self, path: str) -> bool:
        runtime = self._runtime
        if kind_of(path) not in self._offers.able or not is_moving(runtime, self._offers, path):
            return False
        assert runtime.stand_ins is not None
        # An instance that is still draining here takes local messages.
        return runtime.cell_at(path, 0) is None or runtime.stand_ins.runs(path)

    def _deputy(self, path: str, host: NodeId) -> NodeId | None:
        silent = self.silences.silent
        if host not in silent:
            return None
        deputies = self._offers.deputies(kind_of(path), host)
        alive = [node for node in deputies if node in silent[host] and node not in silent]
        former = last_host(self._runtime, self._offers, path)
        if former in alive:
            return former  # early in a move, it still has the real instance
        return ranked(alive, path, 1)[0] if alive else None

    def inquired(self, result: Inquired) -> None:
        """Apply the result of an inquiry."""
        runtime, node = self._runtime, result.peer
        change = self.silences.inquired(result, runtime.clock())
        if result.witnesses:
            self._ticker.start()
        if change is Change.FALSE_ALARM:
            runtime.count("stand-ins: false alarms")
            runtime.events.publish(HostAnswered(node))
        elif change is Change.FELL_SILENT:
            oldest = self._checks
            for ask, (path, deputy, since) in list(self.covered.items()):
                if (deputy or self._host(path)) == node:
                    oldest = min(oldest, since)
                    self._take_from(node, ask, path, deputy)
            runtime.count("stand-ins: silences")
            runtime.log("a member is silent, so its asks go to stand-ins", node.address)
            runtime.events.publish(HostSilent(node, (self._checks - oldest) * CHECK_S))

    def _take_from(self, node: NodeId, ask: LocalAsk, path: str, deputy: NodeId | None) -> None:
        """Fail a copy that waits for a silent member, if the next one can go elsewhere."""
        if ask.future.done() or (deputy is None and self._deputy(path, node) is None):
            return
        text = f"{path}: {node.address} is silent, and may have processed the message"
        ask.late_at = WITHDRAWN
        if ask.corr and ask.node == node:
            ask.fail(HostLostError.of(node, text, is_confirmed=False))
        else:
            ask.fail(AuthorityLostError(text))

    def _check(self) -> bool:
        now, suspects = self._runtime.clock(), self.silences.watched
        moving: set[str] = set()
        for ask, entry in list(islice(self.covered.items(), CHECKED_MAX)):
            self.covered.pop(ask, None)
            if ask.future.done():
                continue
            path, deputy, since = self.covered[ask] = entry
            # A client that comes here may have waited for the host itself already.
            is_overdue = since < self._checks or ask.is_remote
            if since < self._checks and deputy is None and self._is_moving(path):
                moving.add(kind_of(path))
            if is_overdue and (node := deputy or self._host(path)):
                suspects.add(node)
                self.silences.needed(node, now)
                if node in self.silences.silent:
                    self._take_from(node, ask, path, deputy)
        self._checks += 1
        if moving:
            hosts = {node for kind in moving for node in self._offers.hosts(kind)}
            suspects.update(ranked(hosts, str(self._checks), SWEPT_MAX))
        for node in sorted(suspects - {self._runtime.here}):
            deputies = (self._offers.deputies(kind, node) for kind in self._offers.able)
            self._feed(Inquire(node, frozenset[NodeId]().union(*deputies)))
        return bool(self.covered or suspects)
