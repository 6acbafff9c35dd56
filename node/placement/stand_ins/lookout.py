"""Make the inquiries of one member, and choose the stand-ins' members from their results.

An overdue ask starts an urgent inquiry. Stored work and subscribers send nothing that could be
overdue, so a member also makes routine ones: into the hosts whose deputy it is, and those whose
feeds it follows.
"""

import asyncio
import math
from collections.abc import Callable
from dataclasses import dataclass

from gossip.events import Inquire, Inquired
from gossip.inquiry import ranked
from gossip.membership import NodeId
from node.actors.calls.ask import LocalAsk
from node.actors.interfaces import kind_of
from node.actors.runtime import Runtime
from node.errors import HostLostError
from node.placement.stand_ins.briefing import Briefing
from node.placement.stand_ins.context import Ticker, is_moving, last_host, last_hosts
from node.placement.stand_ins.offers import SINGLETON, Offers
from node.placement.stand_ins.silences import Change, Silences

ROUTINE_S = 0.3
SWEPT_MAX = 12  # inquiries at a time into members that may not matter; more take turns


class Lookout:
    """`lasted` is called whenever a further silence has become lasting."""

    def __init__(
        self,
        runtime: Runtime,
        offers: Offers,
        feed: Callable[[object], None],
        lasted: Callable[[], None],
    ) -> None:
        self.silences = Silences()
        self.briefing = Briefing(runtime, offers, self.silences)
        self._runtime = runtime
        self._offers = offers
        self._feed = feed
        self._lasted = lasted
        self._polls: dict[LocalAsk, NodeId] = {}
        self._turn = 0
        self._routine: asyncio.TimerHandle | None = None
        self._ticker = Ticker(runtime, self._check)

    # Choices

    def host(self, path: str) -> NodeId | None:
        """Return the member that `path` waits for. In a move, any silent host counts."""
        offers, kind = self._offers, kind_of(path)
        if kind not in offers.able:  # a prefix also matches longer names
            return None
        host = last_host(self._runtime, offers, path)
        silent = [node for node in self.silences.silent if offers.allows(kind, node)]
        return min(silent) if silent and host not in silent and self.is_moving(path) else host

    def is_moving(self, path: str) -> bool:
        """Return whether `path` is between hosts, and its last instance is not still here."""
        runtime = self._runtime
        if kind_of(path) not in self._offers.able or not is_moving(runtime, self._offers, path):
            return False
        assert runtime.stand_ins is not None
        return runtime.cell_at(path, 0) is None or runtime.stand_ins.runs(path)

    def deputy(self, path: str, host: NodeId, *, for_work: bool) -> NodeId | None:
        """Return the member that stands in for `host`: for calls, or else also for all work."""
        silent, kind = self.silences.silent, kind_of(path)
        if host not in silent:
            return None
        if for_work and not (host in self.silences.lasting and kind in self._offers.able):
            return None
        deputies = self._offers.deputies(kind, host)
        alive = [node for node in deputies if node in silent[host] and node not in silent]
        former = last_host(self._runtime, self._offers, path)
        if former in alive:
            return former  # early in a move, it still has the real instance
        return ranked(alive, path, 1)[0] if alive else None

    def has_survived(self, uid: int, host: NodeId) -> bool:
        """Return whether a member is known not to have been lost with or after `host`."""
        node = self._offers.node_of(str(uid))
        if node is None or node in self.silences.silent:
            return False
        return node in self.silences.silent.get(host, ()) or self._offers.has_left(node)

    # Inquiries

    def suspect(self, nodes: set[NodeId], *, is_routine: bool = False) -> None:
        """Inquire into these members, and into which of their deputies are alive."""
        for node in sorted(nodes - {self._runtime.here}):
            deputies = (self._offers.deputies(kind, node) for kind in self._offers.able)
            also_ask = frozenset[NodeId]().union(*deputies)
            self._feed(Inquire(node, also_ask, is_routine, self.silences.trusts_dial(node)))

    def sample(self, nodes: set[NodeId]) -> list[NodeId]:
        """Return at most `SWEPT_MAX` of these members, and others the next time."""
        self._turn += 1
        return ranked(nodes, self._turn, SWEPT_MAX)

    def inquired(self, result: Inquired) -> Change:
        """Apply the result of an inquiry."""
        change = self.silences.inquired(result, self._runtime.loop.time())
        if result.witnesses:
            self._runtime.reprieve.extend()
            self._ticker.start()
        return change

    def needed(self, node: NodeId) -> None:
        """Keep watching a member while it is silent."""
        self.silences.needed(node, self._runtime.loop.time())

    def disconnected(self, node: NodeId) -> bool:
        """Note that a connection was closed. Return whether its process may just have ended."""
        offers = self._offers
        if not offers.able or offers.is_leaving(node) or offers.has_left(node):
            return False
        self._ticker.start()
        return self.silences.disconnected(node, self._runtime.loop.time())

    def watch_poll(self, node: NodeId, poll: LocalAsk) -> None:
        """Fail a subscriber's poll once the silence of its member is lasting."""
        if self._routine is not None:
            self._polls[poll] = node

    def _check(self) -> bool:
        if self.silences.ripen(self._runtime.loop.time()):
            self._lasted()
        for poll, node in list(self._polls.items()) if self.silences.lasting else ():
            if node in self.silences.lasting:
                poll.fail(HostLostError.of(node, f"{node.address} is silent", is_confirmed=False))
        self.suspect(self.silences.watched)
        return self._runtime.reprieve.check() or bool(self.silences.watched)

    def keep_watch(self) -> None:
        """Make routine inquiries for as long as any type has stand-ins."""
        runtime = self._runtime
        if self._routine is None and self._offers.able and not runtime.is_closing:
            context = runtime.context.copy()
            self._routine = runtime.loop.call_later(ROUTINE_S, self._make_round, context=context)

    def _make_round(self) -> None:
        runtime, offers = self._runtime, self._offers
        self._routine = None
        self._polls = {poll: node for poll, node in self._polls.items() if not poll.future.done()}
        if runtime.is_closing:
            return
        others = set(self._polls.values())
        if runtime.gate.until - runtime.gate.clock() < runtime.gate.longest_s / 2:
            others |= offers.live  # any of them may be why contact is running out
        nodes: set[NodeId] = set()
        for kind in offers.able:
            hosts = set(filter(None, last_hosts(runtime, offers, kind)))
            if not hosts:
                self.briefing.request(kind)
            if runtime.here not in offers.able[kind] and offers.has_opted_in(kind, runtime.here):
                others |= hosts  # this member may be about to become their deputy
            if not hosts <= offers.able[kind] or (not hosts and kind.startswith(SINGLETON)):
                others |= self.silences.watched  # a move may be waiting for any of them
            hosts |= offers.able[kind] & offers.reachable
            nodes.update(each for each in hosts if runtime.here in offers.deputies(kind, each))
        nodes.update(self.sample(others))
        for node in nodes:
            self.needed(node)
        self.suspect(nodes, is_routine=True)
        self.keep_watch()


@dataclass(slots=True)
class HostAbsence:
    """Implements `node.actors.interfaces.Absence` for the stand-in at one path."""

    _lookout: Lookout
    host: NodeId
    is_lasting: bool = False

    @property
    def ended_at(self) -> float:
        return self._lookout.silences.ended_at.get(self.host, -math.inf)

    def is_alive(self, uid: int) -> bool:
        return self._lookout.has_survived(uid, self.host)
