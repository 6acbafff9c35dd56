"""The caller's member: it watches the copies of asks, and sends them to a stand-in.

An overdue copy starts an inquiry into the member that has it. Silence fails the copy, so that
`node.actors.calls.retrying`, here or in a client, sends the next one, which is diverted. If the
recipient is moving, the inquiries go to all hosts of its type, and a silent one counts as its host.

An ask that was in flight on a process when that ended may be the cause. It is *held back*: it waits
for the successor, so that it cannot end a second member before the cluster has removed the first.
"""

from collections.abc import Callable
from itertools import islice
from typing import Any

from gossip.events import Inquired
from gossip.membership import NodeId
from node.actors.calls.ask import WITHDRAWN, LocalAsk, Presence, request_id
from node.actors.calls.posts import Post
from node.actors.interfaces import kind_of
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime
from node.errors import AuthorityLostError, HostLostError
from node.placement.stand_ins.context import CHECK_S, PREFIX, Ticker
from node.placement.stand_ins.events import HostAnswered, HostSilent
from node.placement.stand_ins.lookout import Lookout
from node.placement.stand_ins.offers import Offers
from node.placement.stand_ins.silences import Change
from node.serialization.messages import KEYED
from node.serialization.schema import CHECKS

CHECKED_MAX = 500  # copies per check; those of a longer backlog take turns
HELD_BACK_S = 120.0  # longer than a failover
HELD_BACK_MAX, KEY_CHARACTERS_MAX = 100_000, 512


def _identity(ask: LocalAsk, path: str, message: object) -> tuple[str, object]:
    """A caller that tries again after a timeout makes a new request, but keeps its key."""
    key = getattr(message, KEYED.get(type(message), ""), None)
    return path, request_id(ask) if key is None else str(key)[:KEY_CHARACTERS_MAX]


class Diversion:
    """Implements `node.actors.interfaces.Diverting`. `serve` takes a copy for a local stand-in."""

    def __init__(
        self,
        runtime: Runtime,
        offers: Offers,
        lookout: Lookout,
        serve: Callable[[Delivery], None],
    ) -> None:
        self.prefixes: tuple[str, ...] = ()
        # With the recipient's path, the stand-in's member, the number of the previous check, and
        # the message.
        self.covered: dict[LocalAsk, tuple[str, NodeId | None, int, object]] = {}
        self._held_back: dict[tuple[str, object], float] = {}  # by `_identity`, until when
        self._silent = lookout.silences.silent
        self._runtime = runtime
        self._offers = offers
        self._lookout = lookout
        self._serve = serve
        self._checks = 0
        self._ticker = Ticker(runtime, self._check)

    def cover(self, ask: LocalAsk, path: str, message: object, original: Any = None) -> bool:
        """Watch a copy of an ask. Return True if it was diverted, and must not be routed.

        Raises `MessageError`.
        """
        runtime, cls = self._runtime, type(message)
        if (
            self._held_back
            and self._held_back.get(_identity(ask, path, message), 0.0) > runtime.clock()
        ):
            return False
        host = self._lookout.host(path) if self._silent else None
        deputy = None if host is None else self._deputy(path, host, message)
        self.covered[ask] = path, deputy, self._checks, message
        if not self._ticker.is_running:
            self._ticker.start()
        if host is None or deputy is None:
            return False
        CHECKS[cls](message)
        runtime.count("stand-ins: asks")
        self._lookout.needed(host)
        delivery = Delivery(message, None, ask, f"{PREFIX}{host.uid}{path}", original=original)
        if deputy == runtime.here:
            runtime.remote.check(delivery)
            self._serve(delivery)
        else:
            runtime.remote.send(deputy, delivery)
        return True

    def _deputy(self, path: str, host: NodeId, message: object) -> NodeId | None:
        for_work = type(message) is Post or type(message) in self._runtime.publishing.handlers
        return self._lookout.deputy(path, host, for_work=for_work)

    def presence(self, path: str, node: NodeId) -> Presence:
        """Return what is known of a member that had a copy for `path`."""
        if kind_of(path) not in self._offers.able:
            return Presence.LIVE
        if self._offers.is_lost(node):
            return Presence.GONE
        self._lookout.needed(node)  # a held ask has no copy to show that
        is_silent = node in self._silent or self._offers.is_unreachable(node)
        return Presence.SILENT if is_silent else Presence.LIVE

    def disconnected(self, node: NodeId) -> None:
        """Hold back the asks that a member had when it closed a connection."""
        if not self._lookout.disconnected(node):
            return
        for ask, (path, *_, message) in list(self.covered.items()):
            if ask.corr and ask.node == node and not ask.future.done():
                del self.covered[ask]
                self.hold_back(ask, path, message)

    def hold_back(self, ask: LocalAsk, path: str, message: object) -> None:
        """Divert no further copy of an ask."""
        now, held = self._runtime.clock(), self._held_back
        while held and (len(held) >= HELD_BACK_MAX or next(iter(held.values())) <= now):
            del held[next(iter(held))]
        held.setdefault(_identity(ask, path, message), now + HELD_BACK_S)
        self._runtime.count("stand-ins: asks held back")

    def inquired(self, result: Inquired) -> None:
        """Apply the result of an inquiry."""
        runtime, node = self._runtime, result.peer
        change = self._lookout.inquired(result)
        if change is Change.FALSE_ALARM:
            runtime.count("stand-ins: false alarms")
            runtime.events.publish(HostAnswered(node))
        elif change is Change.FELL_SILENT:
            oldest = self._checks
            for ask, (path, deputy, since, _) in list(self.covered.items()):
                if (deputy or self._lookout.host(path)) == node:
                    oldest = min(oldest, since)
                    self._take_from(node, ask)
            runtime.count("stand-ins: silences")
            runtime.log("a member is silent, so its asks go to stand-ins", node.address)
            runtime.events.publish(HostSilent(node, (self._checks - oldest) * CHECK_S))

    def _take_from(self, node: NodeId, ask: LocalAsk) -> None:
        """Fail a copy that waits for a silent member, if the next one can go elsewhere."""
        if ask.future.done():
            return
        path, deputy, _, message = self.covered[ask]
        if deputy is None and self._deputy(path, node, message) is None:
            return
        text = f"{path}: {node.address} is silent, and may have processed the message"
        ask.late_at = WITHDRAWN
        if ask.corr and ask.node == node:
            ask.fail(HostLostError.of(node, text, is_confirmed=False))
        else:
            ask.fail(AuthorityLostError(text))

    def _check(self) -> bool:
        lookout = self._lookout
        suspects: set[NodeId] = set()
        moving: set[str] = set()
        for ask, entry in list(islice(self.covered.items(), CHECKED_MAX)):
            self.covered.pop(ask, None)
            if ask.future.done():
                continue
            path, deputy, since, _ = self.covered[ask] = entry
            # A client that comes here may have waited for the host itself already.
            is_overdue = since < self._checks or ask.is_remote
            if since < self._checks and deputy is None and lookout.is_moving(path):
                moving.add(kind_of(path))
            if is_overdue and (node := deputy or lookout.host(path)):
                suspects.add(node)
                lookout.needed(node)
                if node in self._silent:
                    self._take_from(node, ask)
        self._checks += 1
        if moving:
            hosts = {node for kind in moving for node in self._offers.hosts(kind)}
            suspects.update(lookout.sample(hosts))
        lookout.suspect(suspects)
        return bool(self.covered)
