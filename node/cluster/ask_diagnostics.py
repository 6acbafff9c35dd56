"""Explain why an ask or a send to a singleton or an entity timed out."""

from __future__ import annotations

from typing import TYPE_CHECKING

from node.control.core import COORDINATOR_PREFIX, NodeCore
from node.entities.entity import PREFIX as ENTITIES
from node.entities.entity import unescaped
from node.singletons.proxy import PREFIX as SINGLETONS
from singleton.machine import State

if TYPE_CHECKING:
    from node.actors.ask import LocalAsk
    from node.actors.runtime import Runtime
    from node.cluster.api import Cluster
    from node.entities.region import Region
    from node.entities.router import Regions
    from node.singletons.proxy import SingletonProxies, SingletonProxy


class AskDiagnostics:
    """Builds the text of a timeout error from the state of the proxies and regions."""

    def __init__(
        self,
        runtime: Runtime,
        core: NodeCore,
        cluster: Cluster,
        proxies: SingletonProxies,
        regions: Regions,
    ) -> None:
        self._runtime = runtime
        self._core = core
        self._cluster = cluster
        self._proxies = proxies
        self._regions = regions

    def explain(self, ask: LocalAsk, path: str) -> tuple[str, str] | None:
        """Return the recipient and the cause, or None if `path` is an ordinary actor."""
        if path.startswith(SINGLETONS):
            proxy = self._proxies.find(path.removeprefix(SINGLETONS))
            if proxy is not None:
                return f"singleton {proxy.type_name}", _sent(ask) or self._of_singleton(proxy)
        elif path.startswith(ENTITIES):
            region, part = self._regions.parse(path)
            if region is not None and part and "/" not in part:
                whom = f"entity {region.type_name}/{part}"
                return whom, _sent(ask) or self._of_entity(region, unescaped(part))
        return None

    def explain_send(self, path: str) -> tuple[str, str] | None:
        """Return the recipient and why it has no host (empty if it has one), like `explain`."""
        if path.startswith(SINGLETONS):
            proxy = self._proxies.find(path.removeprefix(SINGLETONS))
            if proxy is not None:
                name = proxy.type_name
                why = "" if proxy.host else self._cluster.explain_singleton(name)[1]
                return f"singleton {name}", why
        elif path.startswith(ENTITIES):
            region, part = self._regions.parse(path)
            if region is not None and part and "/" not in part:
                host = region.host_of(region.shard_of(unescaped(part)))
                return f"entity {region.type_name}/{part}", "" if host else self._of_region(region)
        return None

    def _of_singleton(self, proxy: SingletonProxy) -> str:
        why = proxy.why_held
        if why:
            return f"buffered here; {why}"
        state, words = self._cluster.explain_singleton(proxy.type_name)
        cell = self._runtime.cell_at(SINGLETONS + proxy.type_name, 0)
        if cell is None or state != State.RUNNING.value:
            return f"buffered here; {words}"
        return cell.silence

    def _of_entity(self, region: Region, entity_id: str) -> str:
        if region.here[region.shard_of(entity_id)] is not None:
            suspended = self._cluster.why_not_acting
            if suspended:
                return f"buffered here; entities are suspended on this member: {suspended}"
        return region.why_waiting(entity_id) or f"buffered here; {self._of_region(region)}"

    def _of_region(self, region: Region) -> str:
        """Describe why a shard has no known host."""
        type_name = region.type_name
        machine = self._core.regions.get(type_name)
        if machine is None:
            return "the type was started here a moment ago"
        words = [machine.explain(), *region.lifecycle.troubles()]
        coordinator = self._core.coordinators.get(type_name)
        if machine.coordinator is None:
            words.append(self._cluster.explain_singleton(COORDINATOR_PREFIX + type_name)[1])
        elif machine.coordinator == self._runtime.here and coordinator is not None:
            words.append(f"coordinator: {coordinator.explain(self._runtime.clock())}")
        return ": ".join(words)


def _sent(ask: LocalAsk) -> str:
    """Name the member that the ask was sent to, if it left this process."""
    if not ask.corr or ask.node is None:
        return ""
    return f"sent to {ask.node.address}, which did not reply"
