"""What the state machines know about why a message to an entity waits."""

from __future__ import annotations

from typing import TYPE_CHECKING

from node.control.core import NodeCore
from sharding.settings import COORDINATOR_PREFIX

if TYPE_CHECKING:
    from node.actors.runtime import Runtime
    from node.placement.entities.region import Region
    from node.services.cluster.api import Cluster


class AskDiagnostics:
    """Implements `node.placement.entities.router.Diagnostics`."""

    def __init__(self, runtime: Runtime, core: NodeCore, cluster: Cluster) -> None:
        self._runtime = runtime
        self._core = core
        self._cluster = cluster

    def why_suspended(self) -> str:
        """Describe why this member's entities may not run; empty if they may."""
        return self._cluster.why_not_acting

    def why_hostless(self, region: Region) -> str:
        """Describe why a shard has no known host: first the causes, then the region's state."""
        type_name = region.type_name
        machine = self._core.regions.get(type_name)
        if machine is None:
            return "the type was started here a moment ago"
        if machine.refused_why:
            return machine.explain()
        words = [*region.lifecycle.troubles()]
        coordinator = self._core.coordinators.get(type_name)
        if machine.coordinator is None:
            words.append(self._cluster.explain_singleton(COORDINATOR_PREFIX + type_name)[1])
        elif machine.coordinator == self._runtime.here and coordinator is not None:
            words.append(f"coordinator: {coordinator.explain(self._runtime.gate.clock())}")
        return "; ".join([*words, machine.explain()])
