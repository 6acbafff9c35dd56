"""Collect a member's counters, and decide whether it is ready."""

from __future__ import annotations

from collections import Counter

from gossip.membership import Status
from node.leases.registry import Leases
from node.system.assembly import ClusterNode


def counters(node: ClusterNode) -> Counter[str]:
    """Return the counters of the driver, the state machines and the transport."""
    core, downing = node.core, node.core.downing
    counts = Counter(node.daemon.counters)
    counts.update(core.counters)
    counts.update(core.gossip.counters)
    for name, count in (*downing.counters.items(), *downing.ignored.items()):
        if count or downing.strategy is not None:
            counts[f"downing: {name}"] += count
    for machine in core.singletons.values():
        counts.update(machine.ignored)
    for region in core.regions.values():
        counts.update(region.counters)
    for coordinator in core.coordinators.values():
        counts.update(coordinator.counters)
    counts.update(node.transport.counters())
    return counts


def readiness(node: ClusterNode, leases: Leases) -> tuple[bool, str]:
    """Return whether the member is up, and its most important problem if it has one."""
    view, state = node.cluster.view, node.cluster.state()
    if view is None:
        return False, state["explain"]
    me = view.by_id.get(view.self_id)
    if me is None or me.status is not Status.UP:
        return False, f"not up yet: {state['explain']}"
    contact = state["downing"]["contact"]
    if contact is not None and contact["asked"] and not contact["held"]:
        return True, f"up, but singletons and entities are suspended: {contact['explain']}"
    if silent := leases.silent_stores():
        return True, f"up, but a lease store does not answer: {', '.join(silent)}"
    if troubles := node.cluster.sharding.troubles():
        return True, f"up, but {troubles[0]}"
    if view.blocked_by and view.unreachable:
        return True, f"up, but {state['explain']}"
    if view.suspects and (why := node.core.gossip.explain(node.runtime.clock())) != "converged":
        return True, f"up, but {why}"
    return True, "up"
