"""The state machine that hosts and routes the shards of one entity type on one node.

It sets the routes and buffers that `node.placement.entities.region` uses for individual messages.
Three rules keep an entity on one node:

- A region starts a shard only on a command from the term that it has reported to.
- It gives up a shard only after all its entities have terminated.
- It refuses a command from an earlier term and tells the sender the current one.
"""

import math
from collections import Counter
from dataclasses import dataclass

from gossip.effects import PeerMessage, Publish, Send
from gossip.membership import MembershipView, NodeId, Status
from sharding.effects import (
    AbortShards,
    CloseShards,
    DrainJobs,
    DrainRoute,
    Evacuated,
    FailAsks,
    OpenShards,
    RouteShards,
)
from sharding.events import (
    CoordinatorAt,
    EvacuateRequested,
    JobsDrained,
    RegionNotAdmitted,
    RegionRequested,
    RouteDrained,
    ShardsClosed,
    ShardsWanted,
)
from sharding.messages import (
    NO_TERM,
    AskReport,
    BeginHandOff,
    Claims,
    DrainShards,
    HandOff,
    HandOffBegun,
    HomesAre,
    HostShards,
    RegionRefused,
    Report,
    ShardDrained,
    ShardsStarted,
    ShardsStopped,
    Term,
    TermRefused,
    WantHomes,
)
from sharding.settings import ShardingSettings

HELLO_S, HELLO_MAX_S = 0.1, 2.0
DRAINS_MAX = 4096


@dataclass(slots=True)
class _Owned:
    """A shard that this region hosts."""

    term: Term
    stopping: bool = False
    at_once: bool = False


@dataclass(slots=True)
class _Drain:
    """A move that waits for in-flight messages to reach the old home."""

    term: Term
    shards: tuple[int, ...]


def unhosted_report(message: AskReport) -> Report:
    """Return the report of a member that has not started the type."""
    return Report(message.type_name, message.term, 0, hosts=False, is_region=False)


class RegionMachine:
    """The region of one type on one node."""

    def __init__(self, type_name: str, self_id: NodeId, settings: ShardingSettings) -> None:
        self.type_name = type_name
        self.self_id = self_id
        self.accepted = NO_TERM
        self.coordinator: NodeId | None = None
        self.refused_why = ""
        self.hosts_not_why = ""
        self.counters: Counter[str] = Counter()
        self._settings = settings
        self._has_jobs = False  # the type's class declares jobs
        self._owned: dict[int, _Owned] = {}
        self._homes: dict[int, NodeId] = {}
        self._moving: set[int] = set()  # buffered until their move ends
        self._wanted: set[int] = set()
        self._orders: dict[int, int] = {}  # shard → number of its latest command in this term
        self._refused: dict[int, int] = {}  # shard → number of its latest refused command
        self._drains: dict[int, _Drain] = {}
        self._draining: dict[int, int] = {}  # shard → number of its latest pending drain
        self._drain_number = 0
        self._others: frozenset[NodeId] = frozenset()  # members that are up and reachable
        self._unreachable: frozenset[NodeId] = frozenset()
        self._leaving = False
        self._evacuated = False
        self._give_up_at = math.inf
        self._ask_at = math.inf
        self._wait_s = HELLO_S
        self._reported_to = NO_TERM
        self._out: list[object] = []

    def handle(self, event: object, now: float) -> list[object]:
        """Process one event and return the effects. Unknown events are only counted."""
        match event:
            case MembershipView():
                self._on_view(event, now)
            case RegionRequested():
                self._on_request(event, now)
            case CoordinatorAt():
                self._on_coordinator(event.host, now)
            case ShardsWanted():
                self._on_wanted(event.shards, now)
            case ShardsClosed():
                self._on_closed(event.shards)
                self._postpone_giving_up(now)
            case RouteDrained():
                self._on_drained(event.number)
            case JobsDrained():
                drained = ShardDrained(self.type_name, self.accepted, event.shard)
                self._send(self.accepted.node, drained)
            case EvacuateRequested():
                self._on_evacuate(event, now)
            case PeerMessage():
                self._on_message(event.sender, event.message, now)
            case _:
                self.counters["sharding: not for a region"] += 1
        return self._finish()

    def tick(self, now: float) -> list[object]:
        """Repeat requests, and stop the shards of a leaving node that has waited too long."""
        if now >= self._give_up_at:
            self._give_up_at = math.inf
            self.counters["sharding: stopped without a move"] += len(self._running())
            self._close(self._running())
        if now >= self._ask_at:
            self._ask(now)
        return self._finish()

    @property
    def deadline(self) -> float:
        """When `tick` is next due."""
        return min(self._ask_at, self._give_up_at)

    @property
    def needs_contact(self) -> bool:
        """True while entities run here or soon may. They need contact to run."""
        return bool(self._owned) or (self._settings.hosts and not self._leaving)

    @property
    def is_evacuated(self) -> bool:
        """True once evacuation has finished."""
        return self._evacuated

    def _running(self) -> tuple[int, ...]:
        return tuple(sorted(s for s, owned in self._owned.items() if not owned.stopping))

    def _on_request(self, event: RegionRequested, now: float) -> None:
        """Apply new settings after the type was started again. A proxy may become a host."""
        self._settings = event.settings
        self._has_jobs = event.has_jobs
        # If the type was stopped and is now a proxy, the remaining shards keep leaving.
        self._leaving = self._leaving and bool(self._owned) and not self._settings.hosts
        if not self._leaving:
            self._give_up_at = math.inf
        self._evacuated = False
        self._clear_refusal()
        self._reported_to = NO_TERM
        self._ask_soon(now)

    def _on_evacuate(self, event: EvacuateRequested, now: float) -> None:
        if not self._leaving:
            self._give_up_at = now + self._settings.leave_timeout_s
        self._leaving = True
        if event.at_once or not self._others:
            self._close(self._running())
        if not event.at_once:
            self._ask_soon(now)  # even without shards, so that none is allocated here

    def _on_wanted(self, shards: tuple[int, ...], now: float) -> None:
        unknown = []
        for shard in shards:
            home = self._homes.get(shard)
            if shard in self._moving or home is None or home in self._unreachable:
                unknown.append(shard)
            else:
                self._route((shard,), home)
        asked = tuple(shard for shard in unknown if shard not in self._moving)
        self._wanted.update(unknown)
        if asked and self.coordinator is not None and not self.refused_why:
            want = WantHomes(self.type_name, self._reported_to, asked, self._leaving)
            self._send(self.coordinator, want)
        if self._wanted:
            self._ask_at = min(self._ask_at, now + self._settings.retry_s)

    def _on_closed(self, shards: tuple[int, ...]) -> None:
        closed = tuple(shard for shard in shards if self._owned.pop(shard, None) is not None)
        lost = tuple(shard for shard in closed if self._homes.get(shard) == self.self_id)
        for shard in lost:
            del self._homes[shard]
        if lost:
            self._route(lost, None)
        if self.coordinator is not None:
            self._send_stopped(self.coordinator, self.accepted, closed)

    def _send_stopped(self, to: NodeId, term: Term, shards: tuple[int, ...]) -> None:
        numbers: dict[int, list[int]] = {}
        for shard in shards:
            numbers.setdefault(self._orders.get(shard, 0), []).append(shard)
        for number, those in sorted(numbers.items()):
            self._send(to, ShardsStopped(self.type_name, term, tuple(those), number=number))

    def _on_view(self, view: MembershipView, now: float) -> None:
        self._others = frozenset(
            member.id
            for member in view.members
            if member.status is Status.UP and member.id not in view.unreachable
        ) - {self.self_id}
        gone = self._forget_absent_homes(view)
        self._follow_reachability(view)
        if gone and self._wanted:
            self._ask_soon(now)
        if self._leaving and not self._others and self._running():
            self._close(self._running())  # no other node can take them

    def _forget_absent_homes(self, view: MembershipView) -> tuple[int, ...]:
        """Drop the routes to members that are down or removed, and return their shards."""
        present = {member.id for member in view.members if member.status < Status.DOWN}
        absent = set(self._homes.values()) - present
        gone = tuple(s for s, home in self._homes.items() if home in absent) if absent else ()
        for shard in gone:
            del self._homes[shard]
        if gone:
            self._route(gone, None)
        return gone

    def _follow_reachability(self, view: MembershipView) -> None:
        """Buffer for each home that has become unreachable, and send to each that has returned."""
        changed = self._unreachable ^ view.unreachable
        self._unreachable = view.unreachable
        for node in sorted(changed):
            hosted = tuple(s for s, home in self._homes.items() if home == node)
            hosted = tuple(s for s in hosted if s not in self._moving)
            if hosted:
                self._route(hosted, node)
            if node not in self._unreachable:
                self._wanted.difference_update(hosted)

    def _on_coordinator(self, host: NodeId | None, now: float) -> None:
        if host == self.coordinator:
            return
        self.coordinator = host
        if host is not None:
            self._clear_refusal()
            self._ask_soon(now)

    def _clear_refusal(self) -> None:
        """Forget a refusal, which may no longer apply."""
        if self.refused_why:
            self._out.append(FailAsks(self.type_name, ""))
        self.refused_why = self.hosts_not_why = ""

    def _ask_soon(self, now: float) -> None:
        self._wait_s = HELLO_S
        self._ask(now, force=True)

    def _ask(self, now: float, *, force: bool = False) -> None:
        """Announce this region and request missing homes, repeatedly until nothing is missing."""
        self._ask_at = math.inf
        if self.coordinator is None or self.refused_why:
            return
        is_known = self._reported_to.node == self.coordinator
        is_over = not self._wanted and not (self._leaving and self._owned)
        if is_known and is_over and not force:
            return
        # Includes moving shards, because the announcement of their new home may have been lost.
        shards = tuple(sorted(self._wanted))
        want = WantHomes(self.type_name, self._reported_to, shards, self._leaving)
        self._send(self.coordinator, want)
        self._ask_at = now + self._wait_s
        self._wait_s = min(2 * self._wait_s, HELLO_MAX_S)

    # commands from the coordinator

    def _on_message(self, sender: NodeId, message: object, now: float) -> None:
        term = getattr(message, "term", None)
        if not isinstance(term, Term):
            self.counters["sharding: not for a region"] += 1
            return
        if term.node != sender:
            self.counters["sharding: directives of others refused"] += 1
            return
        if term < self.accepted:
            self.counters["sharding: earlier terms refused"] += 1
            self._send(sender, TermRefused(self.type_name, self.accepted))
            return
        if isinstance(message, AskReport):
            self._accept(term, now)
            return
        if term != self.accepted:
            # The coordinator has no report from this region in that term.
            self.counters["sharding: orders before the report refused"] += 1
            return
        match message:
            case RegionRefused():
                self._on_refused(message)
            case HomesAre():
                self._on_homes(message)
            case HostShards():
                self._on_host(sender, message)
            case DrainShards() if self._has_jobs:
                shards = tuple(filter(self._is_shard, message.shards))
                self._out.append(DrainJobs(self.type_name, shards))
            case BeginHandOff():
                self._on_begin(sender, message)
            case HandOff():
                self._on_hand_off(sender, message, now)
            case _:
                self.counters["sharding: not for a region"] += 1

    def _accept(self, term: Term, now: float) -> None:
        """Report in this term. A new term cancels moves begun in earlier ones."""
        if term > self.accepted:
            self.accepted = term
            self._drains.clear()
            self._draining.clear()
            self._orders.clear()
            self._refused.clear()
            for shard in self._moving:
                self._homes.pop(shard, None)  # it may have moved
            self._wanted |= self._moving
            self._moving.clear()
        self._reported_to = term
        claims: dict[tuple[Term, bool], list[int]] = {}
        for shard, owned in sorted(self._owned.items()):
            claims.setdefault((owned.term, owned.stopping), []).append(shard)
        report = Report(
            self.type_name,
            term,
            self._settings.shard_count,
            hosts=self._settings.hosts and not self._leaving,
            is_region=True,
            leaving=self._leaving,
            claims=tuple(
                Claims(under, tuple(shards), stopping)
                for (under, stopping), shards in claims.items()
            ),
            agreement=self._settings.agreement,
            daemons=self._settings.daemons,
            has_jobs=self._has_jobs,
        )
        self._send(term.node, report)
        if self._wanted and not self.refused_why:
            shards = tuple(sorted(self._wanted))
            self._send(term.node, WantHomes(self.type_name, term, shards, self._leaving))
            self._ask_at = min(self._ask_at, now + self._settings.retry_s)

    def _on_refused(self, message: RegionRefused) -> None:
        if message.may_send:
            if self.hosts_not_why != message.why:
                self.hosts_not_why = message.why
                self._out.append(Publish(RegionNotAdmitted(self.type_name, message.why)))
            return
        if self.refused_why != message.why:
            self.refused_why = message.why
            self._out.append(Publish(RegionNotAdmitted(self.type_name, message.why)))
            self._out.append(FailAsks(self.type_name, f"not admitted: {message.why}"))

    def _on_homes(self, message: HomesAre) -> None:
        named: set[int] = set()
        for homes in message.homes:
            shards = tuple(filter(self._is_shard, homes.shards))
            named.update(shards)
            if homes.node == self.self_id:
                absent = tuple(s for s in shards if s not in self._owned)
                # The coordinator missed their stop. Repeat it, so that they are reallocated.
                self._send_stopped(message.term.node, message.term, absent)
                shards = tuple(s for s in shards if s in self._owned)
            else:
                self._displaced(shards, message.term)
            self._homes.update(dict.fromkeys(shards, homes.node))
            self._moving.difference_update(shards)
            if homes.node not in self._unreachable:
                self._wanted.difference_update(shards)
            if shards:
                self._route(shards, homes.node)
        if message.whole:
            nowhere = tuple(s for s in self._homes if s not in named and s not in self._owned)
            for shard in nowhere:
                del self._homes[shard]
            if nowhere:
                self._route(nowhere, None)

    def _displaced(self, shards: tuple[int, ...], term: Term) -> None:
        """Stop shards that a later term has allocated to another node."""
        orphans = tuple(s for s in shards if s in self._owned and self._owned[s].term < term)
        if orphans:
            self.counters["sharding: orphans stopped"] += len(orphans)
            self._close(orphans, at_once=True)

    def _on_host(self, sender: NodeId, message: HostShards) -> None:
        is_out = not self._settings.hosts or self._leaving
        refused = tuple(
            shard
            for shard in message.shards
            if shard not in self._owned
            and (is_out or message.number <= self._refused.get(shard, -1))
        )
        if refused:
            # The refusal is final: another node may host them when a duplicate command arrives.
            self._refused.update(dict.fromkeys(refused, message.number))
            self.counters["sharding: orders refused while leaving"] += 1
            answer = ShardsStopped(
                self.type_name, message.term, refused, refused=True, number=message.number
            )
            self._send(sender, answer)
        if not is_out:
            skipped = set(refused)
            wanted = tuple(shard for shard in message.shards if shard not in skipped)
            self._open(sender, message, wanted)

    def _open(self, sender: NodeId, message: HostShards, shards: tuple[int, ...]) -> None:
        opened, started = [], []
        for shard in self._not_superseded(shards, message.number):
            owned = self._owned.get(shard)
            if owned is not None and owned.stopping:
                continue  # the coordinator reallocates it once it has stopped
            if owned is None:
                self._owned[shard] = _Owned(message.term)
                opened.append(shard)
            else:
                owned.term = message.term
            started.append(shard)
            self._homes[shard] = self.self_id
            self._moving.discard(shard)
            self._wanted.discard(shard)
        if opened:
            self.hosts_not_why = ""  # the settings match again
            self._out.append(OpenShards(self.type_name, tuple(opened)))
            self._route(tuple(opened), self.self_id)
        if started:
            shards = tuple(started)
            self._send(sender, ShardsStarted(self.type_name, message.term, shards, message.number))

    def _not_superseded(self, shards: tuple[int, ...], number: int) -> tuple[int, ...]:
        """Drop shards that have had a later command. A reconnect can reorder messages."""
        known = tuple(filter(self._is_shard, shards))
        current = tuple(s for s in known if number >= self._orders.get(s, 0))
        self._orders.update(dict.fromkeys(current, number))
        self.counters["sharding: late orders"] += len(known) - len(current)
        return current

    def _on_begin(self, sender: NodeId, message: BeginHandOff) -> None:
        """Buffer messages for these shards, and confirm once in-flight ones have arrived."""
        shards = tuple(filter(self._is_shard, message.shards))
        elsewhere = tuple(s for s in shards if s not in self._owned and s not in self._moving)
        homes: dict[NodeId, list[int]] = {}
        for shard in filter(self._homes.__contains__, elsewhere):
            homes.setdefault(self._homes[shard], []).append(shard)
        self._moving.update(elsewhere)
        if elsewhere:
            self._route(elsewhere, None)
        fresh = set(elsewhere)
        begun = tuple(s for s in shards if s not in fresh and s not in self._draining)
        if not homes or len(self._drains) >= DRAINS_MAX:
            begun = (*begun, *elsewhere)
            homes = {}
        if begun:
            self._send(sender, HandOffBegun(self.type_name, message.term, begun))
        for home in sorted(homes):
            self._drain_number += 1
            self._drains[self._drain_number] = _Drain(message.term, tuple(homes[home]))
            self._draining.update(dict.fromkeys(homes[home], self._drain_number))
            self._out.append(DrainRoute(self.type_name, self._drain_number, home))
        nowhere = tuple(s for s in elsewhere if s not in self._homes) if homes else ()
        if nowhere:
            self._send(sender, HandOffBegun(self.type_name, message.term, nowhere))

    def _on_drained(self, number: int) -> None:
        drain = self._drains.pop(number, None)
        if drain is not None:
            for shard in drain.shards:
                if self._draining.get(shard) == number:
                    del self._draining[shard]
            self._send(drain.term.node, HandOffBegun(self.type_name, drain.term, drain.shards))

    def _on_hand_off(self, sender: NodeId, message: HandOff, now: float) -> None:
        """Stop the shards' entities. Idempotent."""
        shards = self._not_superseded(message.shards, message.number)
        absent = tuple(shard for shard in shards if shard not in self._owned)
        self._send_stopped(sender, message.term, absent)
        if any(s in self._owned and not self._owned[s].stopping for s in shards):
            self._postpone_giving_up(now)
        self._close(tuple(s for s in shards if s in self._owned), at_once=message.at_once)

    def _postpone_giving_up(self, now: float) -> None:
        """A leaving node keeps waiting for the coordinator while its shards move in waves."""
        if self._give_up_at < math.inf:
            self._give_up_at = now + self._settings.leave_timeout_s

    def _close(self, shards: tuple[int, ...], *, at_once: bool = False) -> None:
        if at_once:
            owned = self._owned
            if draining := tuple(s for s in shards if owned[s].stopping and not owned[s].at_once):
                self._out.append(AbortShards(self.type_name, draining))
            for shard in shards:
                owned[shard].at_once = True
        shards = tuple(shard for shard in shards if not self._owned[shard].stopping)
        if not shards:
            return
        for shard in shards:
            self._owned[shard].stopping = True
        force_after_s = self._settings.hand_off_timeout_s
        if self._leaving:
            force_after_s = min(force_after_s, self._settings.leave_timeout_s)
        if at_once:
            force_after_s = 0.0
        self._out.append(CloseShards(self.type_name, shards, force_after_s))

    def _is_shard(self, shard: int) -> bool:
        return 0 <= shard < self._settings.shard_count

    def _send(self, to: NodeId, message: object) -> None:
        self._out.append(Send(to, message))

    def _route(self, shards: tuple[int, ...], home: NodeId | None) -> None:
        """Set a route. Messages for an unreachable home are buffered, or they would be lost."""
        if home in self._unreachable:
            home = None
        self._out.append(RouteShards(self.type_name, shards, home))

    def _finish(self) -> list[object]:
        if self._leaving and not self._owned and not self._evacuated:
            self._evacuated = True
            self._give_up_at = math.inf
            self._out.append(Evacuated(self.type_name))
        effects, self._out = self._out, []
        return effects

    def owned(self) -> dict[int, bool]:
        """Return the shards hosted here, and whether each is stopping."""
        return {shard: owned.stopping for shard, owned in sorted(self._owned.items())}

    def homes(self) -> dict[int, NodeId]:
        """Return the known homes of shards."""
        return dict(sorted(self._homes.items()))

    def explain(self) -> str:
        """Describe the state and what the region is waiting for."""
        if self.refused_why:
            return f"not admitted: {self.refused_why}"
        if self._evacuated:
            return "nothing runs here any more"
        if self._leaving:
            return f"leaving: {len(self._owned)} shards are still here"
        if self.coordinator is None:
            return "no coordinator is known: known shards keep running, new ones wait"
        if self._reported_to.node != self.coordinator:
            return f"waiting for the coordinator at {self.coordinator.address} to request a report"
        if self._wanted:
            return f"asked {self.coordinator.address} where {len(self._wanted)} shards live"
        text = f"{len(self._owned)} shards here, {len(self._homes)} known"
        return f"{text}; hosts nothing: {self.hosts_not_why}" if self.hosts_not_why else text
