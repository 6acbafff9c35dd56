"""Decide whether a process that has found no cluster may bootstrap one.

A process bootstraps only when all of these hold:

1. Its seed names resolve, and have resolved to the same addresses for `seed_stable_s`.
2. Every seed and every other candidate has replied that it has no cluster either. A candidate is a
   process that asked us, or one of our peers, and that is a seed or remembers a cluster.
3. Every member that any of these remembers is accounted for (see `gossip.lineage`).
4. At least `min_contacts` processes have replied, including itself.
5. It has the lowest address among them.

Silence never counts as a reply. `gossip.joining` exchanges the messages and reports them here.
With discovery through the lease store, the store decides instead of these rules.
"""

import ipaddress
import math
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from gossip.events import Address
from gossip.lineage import Memory, combine, is_same_member, parse_address
from gossip.membership import NodeId
from gossip.messages import JoinRequest, LookingToo
from gossip.state import GossipState

NAMED_MAX = 8
VACANT_PROBES = 1.5  # times `island_probe_s`; see `_is_absent`


@dataclass(slots=True)
class _Peer:
    """What we know about the process at one address. All fields are instants."""

    added_at: float
    replied_at: float = -math.inf  # it replied to our request, so it knows that we are waiting
    asked_at: float = -math.inf  # it sent us a request, but may not know about us yet
    refused_at: float = -math.inf  # our own kernel refused a connection to it
    refused_since: float = math.inf  # the first of those refusals since we last heard from it
    candidate_until: float = -math.inf  # it is a candidate, according to itself or to a peer
    relay_until: float = -math.inf  # it is a candidate according to itself

    @property
    def heard_at(self) -> float:
        return max(self.replied_at, self.asked_at)


class Bootstrap:
    """The peers of a process that looks for a cluster, and what they have replied."""

    def __init__(self, state: GossipState) -> None:
        self._state = state
        self._valid_s = state.settings.answer_valid_s
        self._own: Address = state.self_id[:2]
        self._vacant_s = VACANT_PROBES * state.settings.island_probe_s
        if _is_loopback(state.self_id.host):
            self._vacant_s = 0.0
        self._peers: dict[Address, _Peer] = {}
        self._added: list[Address] = []
        self._memories: dict[Address, Memory] = {self._own: Memory()}
        self._remembered: list[NodeId] = []
        self._holders: dict[Address, list[tuple[NodeId, Address]]] = {}
        self._seeds: frozenset[Address] = frozenset()
        self._unresolved: tuple[str, ...] = ()
        self._changed_at = -math.inf
        self._resolved_at = 0.0
        self._hold_until = -math.inf
        self._store_obstacle: str | None = None

    @property
    def memory(self) -> Memory:
        """What this process remembers itself."""
        return self._memories[self._own]

    @property
    def is_seed(self) -> bool:
        """True if this process is one of its own seeds."""
        return self._own in self._seeds

    def knows(self, address: Address) -> bool:
        """Return True if the address is a peer."""
        return address in self._peers

    def peers(self, now: float) -> list[Address]:
        """Return the addresses to ask, after dropping those that no longer matter."""
        wanted = {*self._seeds, *(node[:2] for node in self._remembered)}
        self._peers = {
            address: peer
            for address, peer in self._peers.items()
            if address in wanted or now < peer.candidate_until or self._is_looking(peer, now)
        }
        self._added = []
        return sorted(self._peers)

    def take_added(self) -> list[Address]:
        """Return the peers that should be asked now."""
        added, self._added = self._added, []
        return added

    def looking(self, now: float) -> list[Address]:
        """Return the peers that are looking for a cluster too."""
        return sorted(a for a, peer in self._peers.items() if self._is_looking(peer, now))

    def candidates(self, now: float) -> tuple[str, ...]:
        """Return the candidates that asked us recently, for inclusion in our replies."""
        found = sorted(a for a, peer in self._peers.items() if now < peer.relay_until)
        return tuple(_text(address) for address in found[: self._state.settings.remembered_max])

    # inputs

    def remember(self, memory: Memory, now: float) -> None:
        """Record what this process has loaded from its state directory."""
        self._take_memory(self._own, memory, now)

    def resolved(
        self, seeds: Iterable[Address], unresolved: tuple[str, ...], now: float, *, may_change: bool
    ) -> None:
        """Record the current addresses of all seeds. `may_change` is False without DNS names."""
        current = frozenset(seeds)
        self._resolved_at = now
        if (current, unresolved) == (self._seeds, self._unresolved):
            return
        self._seeds = current
        self._unresolved = unresolved
        if may_change:
            self._changed_at = now
            self.discard_replies()  # they were given before we may have become a candidate
        for address in sorted(current):
            self._add(address, now)

    def defer_to_store(self, explain: str) -> None:
        """Never permit a bootstrap from now on, and give `explain` as the reason."""
        self._store_obstacle = explain

    def discard_replies(self) -> None:
        """Forget all replies, because they may be out of date."""
        for peer in self._peers.values():
            peer.replied_at = peer.refused_at = -math.inf

    def refused(self, address: Address, now: float) -> None:
        """Record that no process listens at an address of this host."""
        if peer := self._peers.get(address):
            if peer.refused_at <= max(peer.heard_at, now - self._valid_s):
                peer.refused_since = now
            peer.refused_at = now

    def asked(self, address: Address, request: JoinRequest, now: float) -> None:
        """Record the request of another process that has no cluster."""
        memory = Memory(request.remembered, request.lineage)
        self._take_memory(address, memory, now)
        is_candidate = request.is_seed or memory != Memory()
        peer = self._add(address, now) if is_candidate else self._peers.get(address)
        if peer is None:
            return
        if not self._is_looking(peer, now) and address not in self._added:
            self._added.append(address)  # it has just started, so ask it without delay
        peer.asked_at = now
        if is_candidate:
            # It may act on our reply for `valid_s`, so we must defer to it for longer.
            peer.candidate_until = now + 2 * self._valid_s
            peer.relay_until = now + self._valid_s

    def replied(self, address: Address, reply: LookingToo, now: float) -> None:
        """Record that a peer has no cluster either."""
        self._take_memory(address, Memory(reply.remembered, reply.lineage), now)
        for text in reply.candidates[: self._state.settings.remembered_max]:
            parsed = parse_address(text)
            candidate = None if parsed is None else self._add(parsed, now)
            if candidate is not None:
                candidate.candidate_until = max(candidate.candidate_until, now + self._valid_s)
        if address in self._peers:
            self._peers[address].replied_at = now

    def heard_cluster(self, now: float) -> None:
        """Record that a member of a running cluster has contacted us."""
        self._hold_until = now + self._state.settings.heard_cluster_hold_s

    def _add(self, address: Address, now: float) -> _Peer | None:
        if address == self._own or address in self._peers:
            return self._peers.get(address)
        if self._is_full(len(self._peers)):
            return None
        self._added.append(address)
        return self._peers.setdefault(address, _Peer(now))

    def _is_full(self, count: int) -> bool:
        is_full = count >= 4 * self._state.settings.remembered_max
        if is_full:
            self._state.counters["targets-dropped"] += 1
        return is_full

    def _take_memory(self, address: Address, memory: Memory, now: float) -> None:
        """A list stays after its sender has gone: it is still evidence of a cluster."""
        memory = Memory(memory.addresses[: self._state.settings.remembered_max], memory.lineage)
        known = self._memories.get(address, Memory())
        is_new = address not in self._memories
        if memory == known or (is_new and self._is_full(len(self._memories))):
            return
        self._memories[address] = memory
        self._remembered = combine(self._memories.values()).members()
        self._holders = defaultdict(list)
        for holder, (_, lineage) in self._memories.items():
            for node in lineage.former:
                self._holders[node[:2]].append((node, holder))
        for node in self._remembered:
            self._add(node[:2], now)

    # the decision

    def has_heard_cluster(self, now: float) -> bool:
        """Return True if a running cluster has contacted us recently."""
        return now < self._hold_until

    def obstacle(self, now: float) -> str | None:
        """Return why this process may not bootstrap now, or None if it may."""
        if self.has_heard_cluster(now):
            return "a running cluster has replied but has not admitted this member yet"
        if self._store_obstacle is not None:
            return self._store_obstacle
        if self._unresolved:
            return (
                f"the seed name {', '.join(self._unresolved)} does not resolve; the lookup is "
                f"repeated (check --seed and the DNS records; a headless Kubernetes Service needs "
                f"publishNotReadyAddresses: true)"
            )
        return (
            self._missing(now) or self._too_few(now) or self._unstable() or self._not_our_turn(now)
        )

    def _too_few(self, now: float) -> str | None:
        needed = self._state.settings.min_contacts
        count = 1 + sum(self._has_replied(address, now) for address in self._peers)
        if count >= needed:
            return None
        return (
            f"only {count} of the {needed} processes that --min-contacts requires are waiting; "
            f"start more seeds"
        )

    def _missing(self, now: float) -> str | None:
        damaged = [a for a, (_, lineage) in self._memories.items() if lineage.is_incomplete]
        if damaged:
            return (
                f"the state directory of {_named(damaged)} is unreadable or out of date; its "
                f"previous cluster may still be running"
            )
        lost = {node[:2] for node in self._remembered if not self._is_accounted_for(node, now)}
        if lost:
            return (
                f"no answer yet from {_named(lost)}; each member that is listed in a state "
                f"directory must reply, because its cluster may still be running"
            )
        candidates = (a for a, peer in self._peers.items() if now < peer.candidate_until)
        silent = [
            address
            for address in {*self._seeds, *candidates}
            if not self._has_replied(address, now) and not self._is_absent(address, now)
        ]
        if silent:
            return (
                f"no answer yet from {_named(silent)}; each seed must reply that it has no "
                f"cluster either"
            )
        return None

    def _unstable(self) -> str | None:
        stable_s = self._state.settings.seed_stable_s
        if self._resolved_at - self._changed_at >= stable_s:
            return None
        return f"the addresses of the seed names have not been stable for {stable_s:g} s yet"

    def _not_our_turn(self, now: float) -> str | None:
        looking = self.looking(now)
        if looking and looking[0] < self._own:
            return f"waiting for {_text(looking[0])}, the lowest address, to bootstrap"
        if self.is_seed:
            return None
        # A process that is not a seed may be unknown to the others, unless they all ask it.
        if looking and all(now - self._peers[a].asked_at <= self._valid_s for a in looking):
            return None
        absent = self._seeds.difference(looking)
        if absent:
            return f"no process is running at {_named(absent)}; start the seed, or correct --seed"
        return "this member is not one of its own seeds; it waits for a seed to bootstrap"

    def _is_accounted_for(self, member: NodeId, now: float) -> bool:
        """A closed port alone is not enough: the member may have been replaced by others."""
        address = member[:2]
        if self._has_replied(address, now):
            return True
        is_inherited = any(
            is_same_member(node, member) and self._has_replied(holder, now)
            for node, holder in self._holders.get(address, ())
        )
        peer = self._peers.get(address)
        if not is_inherited or peer is None or self._is_looking(peer, now):
            return False
        # If the state is only a copy, the original member gets time to reply.
        waited_s = now - peer.added_at
        return self._is_vacant(address, now) or waited_s >= self._state.settings.seed_stable_s

    def _has_replied(self, address: Address, now: float) -> bool:
        """A request is not a reply: its sender may have bootstrapped since it was sent."""
        peer = self._peers.get(address)
        if peer is None:
            return address == self._own
        return now - peer.replied_at <= self._valid_s

    def _is_vacant(self, address: Address, now: float) -> bool:
        peer = self._peers.get(address)
        if peer is None or peer.refused_at < peer.asked_at:
            return False
        return now - peer.refused_at <= self._valid_s

    def _is_absent(self, address: Address, now: float) -> bool:
        """A closed port may be a failed mapping, whose member still probes its seeds.

        A loopback address is of no use to a container, so a start there does not wait.
        """
        if not self._is_vacant(address, now):
            return False
        peer = self._peers[address]
        return peer.refused_at - peer.refused_since >= self._vacant_s

    def _is_looking(self, peer: _Peer, now: float) -> bool:
        return now - peer.heard_at <= self._valid_s and peer.heard_at >= peer.refused_at


def _is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _text(address: Address) -> str:
    return NodeId(*address, 0).address


def _named(addresses: Iterable[Address]) -> str:
    ordered = sorted(addresses)
    more = f" and {len(ordered) - NAMED_MAX} more" if len(ordered) > NAMED_MAX else ""
    return ", ".join(map(_text, ordered[:NAMED_MAX])) + more
