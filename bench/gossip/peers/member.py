"""The tenure member of the process experiments: `--app bench.gossip.peers.member:setup`.

It records membership events and joins when the start barrier opens.
"""

from __future__ import annotations

from bench.harness.facts import Facts, wait_for_start
from gossip.events import MemberChanged, MemberRemoved, ReachabilityChanged
from gossip.membership import MembershipView, NodeId, Status
from node import ActorSystem

_STATUS_EVENTS = {
    Status.UP: "up",
    Status.LEAVING: "leaving",
    Status.EXITING: "exiting",
    Status.DOWN: "down",
}


class Observer:
    """Writes the system's membership events to the event file."""

    def __init__(self, system: ActorSystem, facts: Facts) -> None:
        self._facts = facts
        self._suspects: frozenset[NodeId] = frozenset()
        self._size = self._cluster_id = 0
        events = system.events
        events.subscribe(MemberChanged, self._changed)
        events.subscribe(MemberRemoved, self._removed)
        events.subscribe(ReachabilityChanged, self._reachability)
        events.subscribe(MembershipView, self._view)

    def _changed(self, fact: MemberChanged) -> None:
        who = str(fact.member.id)
        if fact.before is None:
            self._facts.write("known", who)
        event = _STATUS_EVENTS.get(fact.member.status)
        if event is not None:
            self._facts.write(event, who, fact.member.cause.name.lower())

    def _removed(self, fact: MemberRemoved) -> None:
        self._facts.write("removed", str(fact.id), fact.cause.name.lower())

    def _reachability(self, fact: ReachabilityChanged) -> None:
        self._facts.write("reachable" if fact.reachable else "unreachable", str(fact.id))

    def _view(self, view: MembershipView) -> None:
        if view.suspects != self._suspects:
            was, self._suspects = self._suspects, view.suspects
            for node in view.suspects - was:
                self._facts.write("suspect", str(node))
            for node in was - view.suspects:
                member = view.by_id.get(node)
                if node not in view.unreachable and member and member.status < Status.DOWN:
                    self._facts.write("recovered", str(node))
        if view.cluster_id != self._cluster_id:
            self._cluster_id = view.cluster_id
            self._facts.write("cluster", "-", f"{view.cluster_id:016x}")
        if len(view.members) != self._size:
            self._size = len(view.members)
            self._facts.write("size", "-", self._size)


async def setup(system: ActorSystem) -> None:
    facts = Facts(system.cluster.self_id.address)
    Observer(system, facts)
    facts.write("ready")
    await wait_for_start()
    facts.write("go")
