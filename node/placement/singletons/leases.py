"""Hold the singletons' leases as the state machines direct, and gate their instances.

A leased instance may run only while its member has contact and the lease is held. A member without
contact neither acquires nor renews a lease, because it would only keep others waiting.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from typing import TYPE_CHECKING

from gossip.membership import Cause, MembershipView, Status
from lease.events import BondsChanged, LeaseAwaited, LeaseDenied, LeaseGranted
from lease.machine import State
from lease.settings import CLOCK_RATE_ERROR
from node.actors.gating.authority import Authority, Gate, LeasedAuthority
from node.actors.runtime import Runtime
from singleton.effects import DropLease, WantLease, WatchLease
from singleton.events import LeaseTold

if TYPE_CHECKING:
    from lease import Lease
    from node.actors.actor import Actor
    from node.placement.singletons.self_fencing import SelfFence

_WRITTEN_OFF = (Cause.DOWNED, Cause.ORDERED, Cause.LEFT, Cause.CRASHED)


class SingletonLeases:
    """At most one lease per singleton. Lease events go to `feed` as `LeaseTold`."""

    def __init__(self, runtime: Runtime, feed: Callable[[object], None], *, is_real: bool) -> None:
        self.leases: dict[str, Lease] = {}
        self.fences: dict[str, SelfFence] = {}
        self.tokens: dict[str, int] = {}  # each type's latest fencing token, kept after a release
        self._expiries: dict[str, float] = {}  # of other holders' records, as last read
        self._runtime = runtime
        self._feed = feed
        self._is_real = is_real
        self._bound: set[str] = set()
        self._bonds = BondsChanged()
        self._gates: dict[str, Gate] = {}
        self._authorities: dict[str, LeasedAuthority] = {}  # of each type's latest instance

    def add(self, type_name: str, lease: Lease) -> None:
        """Put a singleton under this lease."""
        self.leases[type_name] = lease
        lease._reserved = (
            f"guards the singleton {type_name!r}, so only its member releases and closes it: to "
            "step down, call system.cluster.singleton.move or stop"
        )
        runtime = self._runtime
        gate = self._gates[type_name] = Gate(runtime.gate.clock, runtime.ready, runtime.count)
        gate.extend(-math.inf)
        gate.longest_s = runtime.gate.longest_s
        # Another member can take the lease a margin after this one stops using it, less the drift.
        gate.grace_s = lease.settings.margin_s - 2 * CLOCK_RATE_ERROR * lease.settings.ttl_s
        if runtime.gate.longest_s < math.inf:
            gate.grace_s = min(gate.grace_s, runtime.gate.grace_s)

        def on_event(fact: object) -> None:
            if isinstance(fact, LeaseGranted) and lease.token is not None:
                self.tokens[type_name] = fact.token
            if isinstance(fact, LeaseDenied | LeaseAwaited):
                self._expiries[type_name] = runtime.clock() + fact.expires_in_s
            # The gate must close before anything learns that the lease is lost.
            self._update_gate(type_name)
            runtime.loop.call_soon(self._feed, LeaseTold(type_name, fact))

        lease.follow(on_event)
        lease.may_hold = lambda: runtime.gate.is_open_now
        # A lost holder's ttl counts from the first read, and a persistent type is offered only
        # after the join, which may first wait for a bootstrap.
        lease.watch(True)

    def add_fence(self, type_name: str, actor: type[Actor], on_lease_lost: str) -> None:
        """Apply self-fencing to a leased singleton's future instances, if it covers them.

        Raises `SettingsError` if it does, but cannot work in this process.
        """
        if not self._is_real:  # a simulation has no process to end
            return
        # This is imported lazily, like the package `lease`.
        from node.placement.singletons.self_fencing import SelfFence, check_timer, is_covered

        lease = self.leases[type_name]
        if not is_covered(actor, lease, on_lease_lost, self._runtime.clock):
            self.fences.pop(type_name, None)  # an earlier start may have had other arguments
        elif type_name not in self.fences:
            check_timer(type_name)
            self.fences[type_name] = SelfFence(self._runtime, type_name, lease)

    def bind(self, type_name: str) -> None:
        """Let a coordinator's lease end when its member is written off.

        That member has no contact, which a coordinator checks before each act. A singleton's code
        may block beyond its contact, so only the lease's own end is safe for it.
        """
        self._bound.add(type_name)
        self.leases[type_name]._open()._bind(self._bonds)

    def view_changed(self, view: MembershipView) -> None:
        """Tell the bound leases which members have been written off."""
        causes = view.gone | {m.id: m.cause for m in view.members if m.status is Status.DOWN}
        ended = frozenset(f"{n.uid:x}" for n, cause in causes.items() if cause in _WRITTEN_OFF)
        if (bonds := BondsChanged(f"{view.self_id.uid:x}", ended)) != self._bonds:
            self._bonds = bonds
            for type_name in self._bound:
                self.bind(type_name)

    def hand_back(self) -> None:
        """Let other code release and close the leases, because all actors have stopped."""
        self._bound.clear()
        for lease in self.leases.values():
            lease._reserved = ""

    def authority(self, type_name: str) -> Authority | None:
        """Return the authority for a new instance, or None if the type has no lease."""
        lease = self.leases.get(type_name)
        if lease is None:
            return None
        made = LeasedAuthority(self._gates[type_name], lease, self._runtime.gate)
        self._authorities[type_name] = made
        return made

    def may_act(self, type_name: str) -> bool:
        """Return whether a shard coordinator has contact and, if it needs one, its lease."""
        if not self._runtime.gate.is_open_now:
            return False
        lease = self.leases.get(type_name)
        return lease is None or lease.check_alive()

    def wait_s(self, type_name: str) -> float | None:
        """Return the time until a lease that this member waits for expires, unless renewed."""
        lease = self.leases.get(type_name)
        if lease is None or lease.state is not State.ACQUIRING:
            return None
        left_s = self._expiries.get(type_name, -math.inf) - self._runtime.clock()
        return left_s if left_s > 0 else None

    def unguard(self, type_name: str) -> None:
        """Let the latest instance drain its mailbox although its lease is lost."""
        if type_name in self._authorities:
            self._authorities[type_name].unguard()

    def set_contact(self, until: float) -> None:
        """Set the time until which this member has contact."""
        was_open = self._runtime.gate.is_open_now
        self._runtime.gate.extend(until)
        for type_name, lease in self.leases.items():
            self._update_gate(type_name)
            if not was_open and lease.state is State.ACQUIRING:
                lease.want()  # retry now: the last attempt was refused without contact

    def want(self, effect: WantLease) -> None:
        """Acquire the lease and keep renewing it."""
        self.leases[effect.type_name].want()

    def drop(self, effect: DropLease) -> None:
        """Release the lease."""
        self.leases[effect.type_name].unwant()

    def watch(self, effect: WatchLease) -> None:
        """Start or stop observing the lease's holder."""
        self.leases[effect.type_name].watch(effect.wanted)

    def _update_gate(self, type_name: str) -> None:
        lease = self.leases[type_name]
        self._gates[type_name].extend(min(self._runtime.gate.until, lease.valid_until))
