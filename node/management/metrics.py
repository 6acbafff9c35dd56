"""Render a member's counters and gauges in the Prometheus text format.

A counter `x` becomes `tenure_x_total`. prometheus_client is imported on first use.
"""

from __future__ import annotations

import math
import re
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from prometheus_client import Metric

    from node.system.actor_system import ActorSystem

CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8"


def exposition(system: ActorSystem) -> bytes:
    """Render the current metrics of `system` and its process, without the global registry."""
    from prometheus_client import CollectorRegistry, ProcessCollector, generate_latest
    from prometheus_client.registry import Collector

    class Snapshot(Collector):
        def collect(self) -> Iterable[Metric]:
            yield from _counters(system.counters())
            yield from _gauges(system)

    registry = CollectorRegistry()
    registry.register(Snapshot())
    ProcessCollector(registry=registry)
    return generate_latest(registry)


def metric_name(counter: str) -> str:
    """Prefix a counter's name with `tenure_` and replace invalid characters with `_`."""
    return "tenure_" + re.sub(r"\W+", "_", counter.strip(), flags=re.ASCII).lower()


def _counters(counters: Mapping[str, float]) -> Iterable[Metric]:
    from prometheus_client.core import CounterMetricFamily

    for name, value in sorted(counters.items()):
        text = f"{name.replace('_', ' ')}, since this process started"
        yield CounterMetricFamily(metric_name(name), text, value=value)


def _gauges(system: ActorSystem) -> Iterable[Metric]:
    from prometheus_client.core import GaugeMetricFamily

    def gauge(name: str, text: str, value: float) -> Metric:
        return GaugeMetricFamily(f"tenure_{name}", text, value=value)

    state: dict[str, Any] = system.cluster.state()
    members = state["members"]
    by_status = GaugeMetricFamily("tenure_members", "members by status", labels=["status"])
    for status, count in sorted(Counter(member["status"] for member in members).items()):
        by_status.add_metric([status], count)
    yield by_status
    unreachable = sum(not member["reachable"] for member in members)
    suspects = sum(member["suspect"] for member in members)
    yield gauge("members_suspect", "members that this member suspects", suspects)
    silent = sum(member["unresponsive"] for member in members)
    yield gauge("members_unresponsive", "suspects that still complete handshakes", silent)
    yield gauge("local_health_score", "local health; 0 is healthy", state["local_health"])
    yield gauge("members_unreachable", "members that any member cannot reach", unreachable)
    yield gauge("converged", "1 while the membership view is converged", bool(state["converged"]))
    links = sum(
        lane["lane"] == "control" and lane["state"] == "up" for lane in state.get("lanes", ())
    )
    yield gauge("control_links_open", "established outgoing control connections", links)
    yield gauge("ready", "1 while /health/ready returns 200", system.ready()[0])
    downing = state["downing"]
    if downing is not None:
        yield gauge("downing_doomed", "members about to be downed", len(downing["doomed"]))
        contact = downing["contact"]
        if contact is not None:
            yield gauge("contact_wanted", "1 while this member needs contact", contact["asked"])
            yield gauge("contact_held", "1 while this member has contact", contact["held"])
            for_s = math.inf if contact["for_s"] is None else contact["for_s"]
            yield gauge("contact_remaining_s", "seconds until contact expires", for_s)
    running = GaugeMetricFamily(
        "tenure_singleton_running", "1 while the instance runs on this member", labels=["singleton"]
    )
    unproven = GaugeMetricFamily(
        "tenure_singleton_unproven",
        "other members that may still be running an instance",
        labels=["singleton"],
    )
    for row in system.cluster.singletons_state():
        running.add_metric([row["name"]], row["instance_id"] is not None)
        unproven.add_metric([row["name"]], len(row["unproven"]))
    yield running
    yield unproven
    yield from _sharding(system)
    yield from _leases(system)
    if (journal := system.journal_state()) is not None:
        yield gauge("journal_available", "1 while the journal works here", not journal["problem"])
        yield gauge("journal_excluded", "1 if the journal cannot be used", journal["excluded"])
        yield gauge("journal_actors", "persistent actors on this member", journal["actors"])
        yield gauge("journal_pending_bytes", "unconfirmed commits", journal["pending_bytes"])


def _sharding(system: ActorSystem) -> Iterable[Metric]:
    from prometheus_client.core import GaugeMetricFamily

    shards = GaugeMetricFamily("tenure_shards", "shards on this member", labels=["type"])
    entities = GaugeMetricFamily("tenure_entities", "entities on this member", labels=["type"])
    held = GaugeMetricFamily(
        "tenure_shard_messages_held", "messages buffered for a shard", labels=["type"]
    )
    for row in system.cluster.sharding.state():
        shards.add_metric([row["type"]], len(row["here"]))
        entities.add_metric([row["type"]], row["entities_here"])
        held.add_metric([row["type"]], row["held"])
    yield shards
    yield entities
    yield held


def _leases(system: ActorSystem) -> Iterable[Metric]:
    from prometheus_client.core import GaugeMetricFamily, SummaryMetricFamily

    held = GaugeMetricFamily("tenure_lease_held", "1 while this member holds it", labels=["lease"])
    remaining = GaugeMetricFamily(
        "tenure_lease_remaining_s", "seconds until the lease expires", labels=["lease"]
    )
    took = SummaryMetricFamily(
        "tenure_lease_acquire_s", "seconds taken to acquire the lease", labels=["lease"]
    )
    for name, leases in sorted(system.leases.by_name().items()):
        held.add_metric([name], any(lease.check_alive() for lease in leases))
        remaining.add_metric([name], max(lease.remaining_s() for lease in leases))
        grants = sum(lease.counts["grants"] for lease in leases)
        took.add_metric([name], grants, sum(lease.acquire_s_sum for lease in leases))
    yield held
    yield remaining
    yield took
