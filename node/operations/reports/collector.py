"""Collect the reports of all members on demand. Nothing is sent while no dashboard is open."""

from __future__ import annotations

import asyncio
import math
from dataclasses import dataclass
from typing import TYPE_CHECKING

from gossip.membership import NodeId, Status
from node.operations.reports.report import FailoverRow, Report

if TYPE_CHECKING:
    from node.operations.reporter import Reporter

INTERVAL_S = 0.8  # between two rounds, however many browsers poll
WAIT_S = 0.4  # for the replies of a round; later ones appear in the next
RESEND_S = 3.0  # for a member that did not reply
RATE_WINDOW_MAX_S = 10.0
FAILOVERS_MAX = 50


@dataclass(slots=True)
class Peer:
    """The last two reports of a member, which give its rates. Times are on the local clock."""

    report: Report | None = None
    previous: Report | None = None
    received_at: float = -math.inf
    asked_at: float = -math.inf
    is_asked: bool = False


class Collector:
    """The latest reports of the members. `failovers` outlive the member that reported them."""

    def __init__(self, reporter: Reporter) -> None:
        self.peers: dict[NodeId, Peer] = {}
        self.failovers: dict[tuple[NodeId, int], tuple[float, FailoverRow]] = {}  # with the time
        self._reporter = reporter
        self._clock = reporter.sources.runtime.clock
        self._round_at = -math.inf
        self._awaited: set[NodeId] = set()
        self._complete = asyncio.Event()
        reporter.receivers.append(self._received)

    async def refresh(self) -> None:
        """Start a round unless one is recent, and wait at most `WAIT_S` for its replies."""
        if self._clock() - self._round_at >= INTERVAL_S:
            self._begin_round()
        left_s = self._round_at + WAIT_S - self._clock()
        if self._awaited and left_s > 0:
            try:
                async with asyncio.timeout(left_s):
                    await self._complete.wait()
            except TimeoutError:
                return

    def _begin_round(self) -> None:
        cluster = self._reporter.sources.cluster
        view, here = cluster.view, cluster.self_id
        now = self._round_at = self._clock()
        members = () if view is None else view.members
        nodes = [here, *(member.id for member in members)]
        self.peers = {node: self.peers.get(node) or Peer() for node in nodes}
        self._awaited = set()
        self._complete.clear()
        self._store(here, self._reporter.report())
        for member in members:
            peer = self.peers[member.id]
            if member.id == here or member.status >= Status.DOWN:
                continue
            if not peer.is_asked or now - peer.asked_at >= RESEND_S:
                if not peer.is_asked:
                    self._awaited.add(member.id)  # a silent member delays only one round
                peer.is_asked = True
                peer.asked_at = now
                self._reporter.request(member.id)

    def _received(self, node: NodeId, report: Report) -> None:
        if node in self.peers:
            self._store(node, report)
            self._awaited.discard(node)
            if not self._awaited:
                self._complete.set()

    def _store(self, node: NodeId, report: Report) -> None:
        peer, now = self.peers[node], self._clock()
        latest = peer.report
        if latest is None or report.uptime_s > latest.uptime_s:
            is_recent = latest and report.uptime_s - latest.uptime_s <= RATE_WINDOW_MAX_S
            peer.previous = latest if is_recent else None
            peer.report = report
        peer.received_at = now
        peer.is_asked = False
        for row in report.failovers:
            at, _ = self.failovers.get((node, row.number), (now - row.ago_s, row))
            self.failovers[node, row.number] = at, row  # a count of stand-ins may have grown
        if len(self.failovers) > FAILOVERS_MAX:
            by_time = sorted(self.failovers.items(), key=lambda item: item[1][0])
            self.failovers = dict(by_time[-FAILOVERS_MAX:])
