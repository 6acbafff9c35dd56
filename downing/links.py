"""Detect failed links between members that are otherwise reachable, and choose an end to down.

The failure detector does not call such members unreachable, because indirect probes succeed. Actor
messages are never relayed, though, so the two ends cannot exchange them. Each end reports the link
to the decider, which downs one end once the link has failed for long enough. A blocked data port
(`gossip.data_ports`) is reported in the same way, by the end that cannot connect.

Both classes are driven by messages and have no timers. Part of `downing.machine`.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass

from downing.settings import DowningSettings
from downing.view import age_key
from gossip.events import LinkChanged
from gossip.membership import MembershipView, NodeId, Status

WATCH_AFTER_ROUNDS = 3
REPORT_AFTER_ROUNDS = 10
DOWN_AFTER = 4  # times down_after_s
REPORTS_MAX = 4096


@dataclass(slots=True)
class _Detour:
    """Consecutive ping rounds that a peer answered only through another member."""

    rounds: int
    seq: int
    helper: NodeId


@dataclass(slots=True)
class _Report:
    first_at: float
    last_at: float


class OwnLinks:
    """The state of this member's direct links, as contact pings show it."""

    def __init__(self) -> None:
        self._probed_indirectly: set[NodeId] = set()
        self._data_blocked: set[NodeId] = set()
        self._detours: dict[NodeId, _Detour] = {}

    @property
    def needs_pings(self) -> bool:
        """True while a link appears to have failed."""
        return bool(self._probed_indirectly or self._data_blocked) or any(
            detour.rounds >= WATCH_AFTER_ROUNDS for detour in self._detours.values()
        )

    @property
    def doubted(self) -> set[NodeId]:
        """The peers whose direct link may have failed."""
        return {*self._probed_indirectly, *self._data_blocked, *self._detours}

    def changed(self, event: LinkChanged) -> None:
        """The failure detector found that a link has failed or recovered."""
        failed = self._data_blocked if event.data_port else self._probed_indirectly
        if event.works:
            failed.discard(event.peer)
        else:
            failed.add(event.peer)

    def answered(self, peer: NodeId, seq: int, via: NodeId | None) -> bool:
        """Note a reply to a ping. Return True if the link should be reported now."""
        if via is None:
            self._detours.pop(peer, None)
            return peer in self._data_blocked
        detour = self._detours.setdefault(peer, _Detour(0, 0, via))
        if seq <= detour.seq:
            return False
        detour.rounds = detour.rounds + 1
        detour.seq = seq
        detour.helper = via
        return detour.rounds >= REPORT_AFTER_ROUNDS

    def helper_for(self, peer: NodeId) -> NodeId | None:
        """A member that can relay to `peer`, or None if the direct link works."""
        detour = self._detours.get(peer)
        return detour.helper if detour and detour.rounds >= WATCH_AFTER_ROUNDS else None

    def keep_only(self, members: Collection[NodeId]) -> None:
        """Forget every other peer."""
        self._probed_indirectly.intersection_update(members)
        self._data_blocked.intersection_update(members)
        self._detours = {peer: each for peer, each in self._detours.items() if peer in members}


class LinkReports:
    """The failed links that members have reported to this member as the decider."""

    def __init__(self, settings: DowningSettings) -> None:
        self._expiry_s = settings.contact_s
        self._patience_s = DOWN_AFTER * settings.down_after_s
        self._reports: dict[frozenset[NodeId], _Report] = {}

    def reported(self, one: NodeId, other: NodeId, now: float) -> bool:
        """Note a report. Return True if the link has been reported without a break long enough."""
        self._reports = {
            link: each
            for link, each in self._reports.items()
            if now < each.last_at + self._expiry_s
        }
        link = frozenset((one, other))
        if link not in self._reports and len(self._reports) >= REPORTS_MAX:
            return False
        report = self._reports.setdefault(link, _Report(now, now))
        report.last_at = now
        return now >= report.first_at + self._patience_s

    def end_to_down(
        self, ends: Collection[NodeId], view: MembershipView, can_spare: Callable[[NodeId], bool]
    ) -> NodeId:
        """Prefer the end that the strategy can spare, then the one on the smaller side of a cut,
        the one with more failed links, and the younger one. A restarted member is the youngest, so
        it does not displace its peer."""
        peers: defaultdict[NodeId, set[NodeId]] = defaultdict(set)
        alive = {member.id for member in view.members if member.status < Status.DOWN}
        for one, other in self._reports:
            if one in alive and other in alive:
                peers[one].add(other)
                peers[other].add(one)

        def rank(end: NodeId) -> tuple[object, ...]:
            # Members report only a few links each. Counting those would down parts of both sides.
            side = _side_of(end, peers)
            if side is None:
                return can_spare(end), len(peers[end]), age_key(view.by_id[end])
            return can_spare(end), -len(side), min(age_key(view.by_id[node]) for node in side)

        return max(ends, key=rank)


def _side_of(end: NodeId, peers: Mapping[NodeId, set[NodeId]]) -> set[NodeId] | None:
    """The group of `end`, if the failed links connected to it all run between two groups."""
    is_near, ahead = {end: True}, [end]
    while ahead:
        node = ahead.pop()
        for peer in peers[node]:
            if peer not in is_near:
                is_near[peer] = not is_near[node]
                ahead.append(peer)
            elif is_near[peer] == is_near[node]:
                return None
    return {node for node, near in is_near.items() if near}
