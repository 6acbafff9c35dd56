"""The contestants and the faults, in the order of the tables."""

from __future__ import annotations

from collections.abc import Iterable

from bench.failover.contest.contestants.advisory_lock import AdvisoryLock
from bench.failover.contest.contestants.base import Contestant
from bench.failover.contest.contestants.kubernetes_election import KubernetesElection
from bench.failover.contest.contestants.redis_lock import RedisLock
from bench.failover.contest.contestants.restate_cluster import RestateCluster
from bench.failover.contest.contestants.tenure_cluster import (
    EntityScheduler,
    StoredScheduler,
    TenureCluster,
)

PLANTED = "planted"  # It tests the checker.
SIBLINGS = "tenure-sibling"  # Its replicas share one machine, so it could not survive a lost one.
ON_REQUEST = (SIBLINGS, PLANTED)
CONTESTANTS: dict[str, Contestant] = {
    "tenure": TenureCluster("tenure, TTL 15 s"),
    "tenure-entity": TenureCluster("tenure, an entity", actor=EntityScheduler),
    "tenure-sidecar": TenureCluster("tenure, crash guard in a sidecar", crash_guard="sidecar"),
    SIBLINGS: TenureCluster("tenure, crash guard in a sibling", crash_guard="sibling"),
    "advisory": AdvisoryLock("Advisory lock, 15 s", 15),
    "redis": RedisLock("Redis lock, 15 s", 15),
    "election": KubernetesElection("Kubernetes election, 15 s"),
    "election-checked": KubernetesElection("Election with checks, 15 s", is_checked=True),
    "tenure-fast": TenureCluster("tenure `fast`, 4 s", "fast"),
    "tenure-entity-fast": TenureCluster("tenure `fast`, an entity", "fast", actor=EntityScheduler),
    "advisory-4": AdvisoryLock("Advisory lock, 4 s", 4),
    "redis-4": RedisLock("Redis lock, 4 s", 4),
    "tenure-stand-ins": TenureCluster("tenure with stand-ins, 15 s", actor=StoredScheduler),
    "restate": RestateCluster("Restate, three nodes"),
    PLANTED: AdvisoryLock("Lock with a planted overlap", 4, is_planted=True),
}
FAULTS = {
    "term": "SIGTERM",
    "process": "Process killed",
    "container": "Container killed",
    "lost": "Machine lost",
    "store": "Store cut off",
    "pause": "Paused",
    "block": "Code blocks",
}


def faults_of(name: str, chosen: Iterable[str]) -> list[str]:
    """Return the faults that apply to a contestant. Only a separate store can be cut off."""
    return [fault for fault in chosen if fault != "store" or CONTESTANTS[name].servers]
