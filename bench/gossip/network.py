"""A fast simulated network of `GossipMachine`s, driven like `node.control.driver` drives them.

It adds the control lane to `bench.harness.network`: connection attempts, kept links and their
heartbeats. The same seed gives the same trace.
"""

from __future__ import annotations

import math
import random
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, replace

from bench.harness import network
from gossip.effects import Paused, Publish, Send
from gossip.events import (
    CloseLinks,
    Dial,
    Dialled,
    DialOutcome,
    Exit,
    KeepLinks,
    LinkLost,
    PeerFrame,
    Started,
    TakeIdentity,
)
from gossip.machine import GossipMachine
from gossip.membership import Member, NodeId, Status
from gossip.messages import Gossip, Head, JoinChallenge, Welcome
from gossip.settings import GossipSettings
from node.network.transport import wire

PORT = 25520
DELAY_S = (0.0002, 0.001)
DIAL_ROUND_TRIPS = 2  # Round trips before a new link's first frame: TCP and the handshake.
LINKS_MAX = 32  # Control links per node besides the kept ones; least recently used goes first.
LINK_IDLE_S = 30.0
HEARTBEAT_TIMEOUT_S = (3.0, 4.0)  # A kept link closes after this much silence.
PACKET_HEADER_BYTES = 40  # of TCP and IP
CLUSTER_ID = 7 << 32 | 7
WALL_S = 1_700_000_000

# Receives the member's index, each event that it publishes, and the time.
Watcher = Callable[[int, object, float], None]


@dataclass(frozen=True, slots=True, kw_only=True)
class Conditions:
    """Properties of the network. `delay_s` is the range of one-way delays and `loss` a probability.

    With `measures_pauses`, a resumed member handles a `Paused` event, then waiting frames, then
    timers, like the real driver. Without it, timers come first.
    """

    delay_s: tuple[float, float] = DELAY_S
    loss: float = 0.0
    measures_pauses: bool = True
    counts_bytes: bool = False


class _Member(network.Process[GossipMachine]):
    """One process, which notices its pauses like the real driver."""

    net: Network

    def __init__(self, net: Network, index: int, machine: GossipMachine) -> None:
        super().__init__(net, machine)
        self.index = index
        self._checked_at = 0.0

    def handle(self, event: object) -> None:
        if self.is_running:
            self._detect_pause()
            self.net.events += 1
            super().handle(event)

    def tick(self) -> None:
        self._detect_pause()
        self.net.events += 1
        super().tick()

    def resumed(self, inbox: list[object]) -> None:
        self._detect_pause()
        if not self.net.conditions.measures_pauses and self.deadline <= self.clock:
            self.tick()
        super().resumed(inbox)
        if self.clock - self.paused_at >= HEARTBEAT_TIMEOUT_S[0]:
            # From its point of view, its own heartbeats went unanswered too.
            for peer in sorted(self.net.kept[self.index]):
                self.handle(LinkLost(self.net.ids[peer]))

    def _detect_pause(self) -> None:
        # Report each pause once, by measuring from the previous check at the earliest.
        net = self.net
        gap_s = net.now - max(self.deadline, self._checked_at)
        self._checked_at = net.now
        if gap_s > net.settings.probe_interval_s and net.conditions.measures_pauses:
            self.perform(self.machine.handle(Paused(gap_s), net.now))

    def perform(self, effects: list[object]) -> None:
        net = self.net
        frames: dict[NodeId, list[object]] = {}
        for effect in effects:
            if type(effect) is Send:
                frames.setdefault(effect.to, []).append(effect.message)
            elif type(effect) is Publish:
                for watcher in net.watchers:
                    watcher(self.index, effect.fact, net.now)
            else:
                net.perform_command(self.index, effect)
        for to, messages in frames.items():
            frame = PeerFrame(net.ids[self.index], self.machine.head, tuple(messages))
            net.send_frame(self.index, to, frame)


class Network(network.Network):
    """Members 0 to n-1, each on its own host. `now` is the virtual time in seconds."""

    steps_max = math.inf

    def __init__(
        self,
        members: int,
        *,
        settings: GossipSettings | None = None,
        seed: int = 1,
        conditions: Conditions | None = None,
    ) -> None:
        self.settings = settings or GossipSettings()
        self.conditions = conditions or Conditions()
        faults = network.Faults(delay_s=self.conditions.delay_s, loss=self.conditions.loss)
        super().__init__(random.Random(seed), faults)
        self.size = members
        self.watchers: list[Watcher] = []
        self.ids: list[NodeId] = [NodeId(host_of(i), PORT, 0) for i in range(members)]
        self.host_is_up = [True] * members
        self.exits: dict[int, Exit] = {}
        self.events = 0  # State machine steps so far.
        self.frames_sent = [0] * members
        self.frames_received = [0] * members
        self.bytes_sent = [0] * members
        self.messages_sent: Counter[str] = Counter()
        self._members: dict[int, _Member] = {}  # Those that were ever started.
        self._index: dict[NodeId, int] = {node: i for i, node in enumerate(self.ids)}
        self._stalled = [False] * members
        self._outboxes: list[list[tuple[NodeId, PeerFrame]]] = [[] for _ in range(members)]
        self.kept: list[frozenset[int]] = [frozenset()] * members
        self._links: list[dict[int, float]] = [{} for _ in range(members)]
        self._last_encoded: tuple[object, int] = (None, 0)
        self._deaf = [False] * members
        self._egress_loss = [0.0] * members
        self._ingress_loss = [0.0] * members
        self._side: list[int] | None = None
        self._has_faults = False

    def start(self, index: int, seeds: tuple[int, ...]) -> None:
        """Start a process at this address and let it join through the seeds."""
        member = self._newcomer(index)
        addresses = tuple((host_of(seed), PORT) for seed in seeds)
        self._run_process(index, self._machine(member))
        self.feed(index, Started(addresses, wall_s=WALL_S))

    def warm_up(self) -> None:
        """Start all processes as members of a converged cluster, without simulating the joins."""
        ups = tuple(
            replace(self._newcomer(index), status=Status.UP, up_number=index + 1)
            for index in range(self.size)
        )
        view = Gossip(members=ups)
        for index, up in enumerate(ups):
            guide = ups[0 if index else -1].id
            machine = self._machine(replace(up, status=Status.JOINING, up_number=0))
            self._run_process(index, machine)
            effects = machine.handle(Started(((guide.host, guide.port),)), self.now)
            for message in (JoinChallenge(1), Welcome(CLUSTER_ID, view)):
                frame = PeerFrame(guide, Head(CLUSTER_ID), (message,))
                effects += machine.handle(frame, self.now)
            self._members[index].perform([one for one in effects if type(one) is not Send])
            self._members[index].arm()

    def _newcomer(self, index: int) -> Member:
        uid = self.rng.getrandbits(64) or 1
        return Member(
            id=NodeId(host_of(index), PORT, uid),
            name=f"m{index:04d}",
            data_port=PORT + 1,
            boot_id=f"{index:08x}-0000-4000-8000-{index:012x}",
            net_ns=4026531840,
            pid_ns=4026531836,
            pid=1000 + index,
            start_ticks=100_000 + index,
        )

    def _machine(self, member: Member) -> GossipMachine:
        return GossipMachine(
            member,
            cluster_name="bench",
            settings=self.settings,
            rng=random.Random(self.rng.getrandbits(64)),
        )

    def _run_process(self, index: int, machine: GossipMachine) -> None:
        self._index.pop(self.ids[index], None)
        node = machine.self_id
        self.ids[index] = node
        self._index[node] = self._index[NodeId(node.host, node.port, 0)] = index
        self.host_is_up[index] = True
        self.exits.pop(index, None)
        self._links[index].clear()
        self.kept[index] = frozenset()
        if index in self._members:
            self._members[index].is_running = False
        self._members[index] = _Member(self, index, machine)

    def machine(self, index: int) -> GossipMachine:
        """Return a member's state machine. Raises LookupError if it was never started."""
        if index not in self._members:
            raise LookupError(f"member {index} was never started: start it, or warm_up()")
        return self._members[index].machine

    def feed(self, index: int, event: object) -> None:
        """Deliver an event to a member if it is running."""
        self._members[index].handle(event)

    def _take(self, index: int, event: object) -> None:
        self._members[index].take(event)

    def _runs(self, index: int) -> bool:
        return index in self._members and self._members[index].is_running

    def crash(self, index: int, *, sockets_close: bool) -> None:
        """Kill a process. With `sockets_close` its links close and connections are refused; without
        it the host goes silent.
        """
        self._members[index].is_running = False
        self.host_is_up[index] = sockets_close
        if not sockets_close:
            self._watch_kept_links(index)
            return
        for other in self.living():
            if self._has_link(other, index) and not self._is_cut(index, other):
                self.after(self.delay_s(), self._take, other, LinkLost(self.ids[index]))

    def freeze(self, index: int) -> None:
        """Pause a process, including its heartbeats. Its input is queued."""
        self._members[index].pause()
        self._watch_kept_links(index)

    def thaw(self, index: int) -> None:
        """Resume a process as `Conditions.measures_pauses` describes."""
        self._members[index].resume()

    def block(self, index: int, for_s: float) -> None:
        """Freeze now, thaw after `for_s` seconds."""
        self.freeze(index)
        self.after(for_s, self.thaw, index)

    def stall(self, index: int, for_s: float) -> None:
        """Queue a member's input and output while its timers run, like Lifeguard's blocked
        members."""
        self._stalled[index] = True
        self.after(for_s, self._unstall, index)

    def _unstall(self, index: int) -> None:
        self._stalled[index] = False
        outbox, self._outboxes[index] = self._outboxes[index], []
        member = self._members[index]
        inbox, member.inbox = member.inbox, []
        for to, frame in outbox:
            self.send_frame(index, to, frame)
        for event in inbox:
            member.handle(event)

    def deafen(self, index: int, *, is_deaf: bool = True) -> None:
        """Start or stop dropping all frames to a member."""
        self._deaf[index] = is_deaf
        self._note_faults()
        if is_deaf:
            self._watch_kept_links(index)

    def lose(self, index: int, *, egress: float = 0.0, ingress: float = 0.0) -> None:
        """Drop these fractions of a member's outgoing and incoming frames."""
        self._egress_loss[index], self._ingress_loss[index] = egress, ingress
        self._note_faults()

    def partition(self, side_of: list[int] | None) -> None:
        """Assign each member to a side of a partition. None heals it."""
        self._side = side_of
        self._note_faults()
        if side_of is not None:
            self._watch_kept_links()

    def _note_faults(self) -> None:
        self._has_faults = (
            self._side is not None
            or any(self._deaf)
            or any(self._egress_loss)
            or any(self._ingress_loss)
        )

    def _watch_kept_links(self, index: int | None = None) -> None:
        """Close the kept links of one or all members that are still silent after the timeout."""

        def check() -> None:
            for one in range(self.size):
                for peer in sorted(self.kept[one]):
                    if index in (None, one, peer) and self._is_silent(one, peer):
                        self.after(0.0, self._take, one, LinkLost(self.ids[peer]))

        self.after(self.rng.uniform(*HEARTBEAT_TIMEOUT_S), check)

    def _is_silent(self, one: int, peer: int) -> bool:
        if not self._runs(one) or self._members[one].is_paused:
            return False
        other = self._members[peer]
        frozen_s = self.now - other.paused_at if other.is_paused else 0.0
        return (
            not self.host_is_up[peer]
            or frozen_s >= HEARTBEAT_TIMEOUT_S[0]
            or self._is_cut(one, peer)
            or self._is_cut(peer, one)
        )

    def _is_cut(self, sender: int, to: int) -> bool:
        return self._deaf[to] or (self._side is not None and self._side[sender] != self._side[to])

    def _loss(self, sender: int, to: int) -> float:
        kept = 1.0 - self.faults.loss
        if self._has_faults:
            if self._is_cut(sender, to):
                return 1.0
            kept *= (1.0 - self._egress_loss[sender]) * (1.0 - self._ingress_loss[to])
        return 1.0 - kept

    def perform_command(self, index: int, effect: object) -> None:
        match effect:
            case Dial():
                self._dial(index, effect)
            case KeepLinks():
                peers = (self._index.get(node) for node in effect.peers)
                self.kept[index] = frozenset(peer for peer in peers if peer is not None)
            case CloseLinks():
                peer = self._index.get(effect.peer)
                if peer is not None:
                    self._links[index].pop(peer, None)
            case TakeIdentity():
                self._index.pop(self.ids[index], None)
                self.ids[index] = effect.new_id
                self._index[effect.new_id] = index
            case Exit():
                # The step's other effects still happen, because the driver flushes before exiting.
                self.exits[index] = effect
                self.after(0.0, self._ended, index, effect)

    def _ended(self, index: int, effect: Exit) -> None:
        if self._runs(index) and self.exits.get(index) is effect:
            self.crash(index, sockets_close=True)

    def send_frame(self, sender: int, to: NodeId, frame: PeerFrame) -> None:
        if self._stalled[sender]:
            self._outboxes[sender].append((to, frame))
            return
        index = self._index.get(to)
        self.frames_sent[sender] += 1
        if self.conditions.counts_bytes:
            self._count_bytes(sender, frame)
        if index is None:
            return
        links = self._links[sender]
        delay_s = self.delay_s()
        known = links.pop(index, None)
        if known is None or self.now - known > LINK_IDLE_S:
            if len(links) >= LINKS_MAX:
                del links[next(iter(links))]
            if index not in self.kept[sender]:
                delay_s += 2 * DIAL_ROUND_TRIPS * self.delay_s()
        links[index] = self.now
        if (self.faults.loss or self._has_faults) and (
            self.rng.random() < self._loss(sender, index)
        ):
            return
        self.at(self.arrival_s(sender, index, delay_s), self._arrive, index, to.uid, frame)

    def _arrive(self, index: int, uid: int, frame: PeerFrame) -> None:
        """Deliver a frame to the process with `uid`; 0 matches any process at the address."""
        if self._runs(index) and uid in (0, self.ids[index].uid):
            self.frames_received[index] += 1
            if self._stalled[index]:
                self._members[index].inbox.append(frame)
            else:
                self._members[index].take(frame)

    def _count_bytes(self, sender: int, frame: PeerFrame) -> None:
        count = PACKET_HEADER_BYTES + wire.HEAD.size
        for message in frame.messages:
            last, size = self._last_encoded
            if message is not last:
                size = len(wire.encode(message))
                self._last_encoded = (message, size)
            count += size
            self.messages_sent[type(message).__name__] += 1
        self.bytes_sent[sender] += count

    def _has_link(self, index: int, to: int) -> bool:
        used_at = self._links[index].get(to, -math.inf)
        return to in self.kept[index] or self.now - used_at <= LINK_IDLE_S

    def _dial(self, index: int, effect: Dial) -> None:
        peer = self._index.get(NodeId(effect.peer.host, effect.peer.port, 0))
        if (
            peer is None
            or not self.host_is_up[peer]
            or self._stalled[index]
            or self._is_cut(index, peer)
            or self._is_cut(peer, index)
            or self.rng.random() < self._loss(index, peer)
            or self.rng.random() < self._loss(peer, index)
        ):
            outcome, after_s = DialOutcome.UNKNOWN, self.settings.dial_timeout_s
        else:
            if not self._runs(peer):
                outcome = DialOutcome.REFUSED
            elif self._members[peer].is_paused or self._stalled[peer]:
                outcome = DialOutcome.ACCEPTED
            else:
                outcome = DialOutcome.ANSWERED
            after_s = 2 * self.delay_s()
        data = outcome if effect.data_port else None
        self.after(after_s, self._take, index, Dialled(effect.peer, effect.attempt, outcome, data))

    def living(self) -> list[int]:
        return [index for index in range(self.size) if self._runs(index)]

    def index_of(self, node: NodeId) -> int | None:
        """Return the index of a process, or None if another one has replaced it."""
        return self._index.get(node)


def host_of(index: int) -> str:
    """Return a member's IP address. Addresses sort by index."""
    return f"10.{100 + (index >> 8)}.{100 + (index >> 4 & 15)}.{100 + (index & 15)}"
