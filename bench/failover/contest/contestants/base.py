"""What the comparison needs from each tool."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable
from typing import TYPE_CHECKING

from bench.failover.contest import acts
from bench.harness.environments import Peer

if TYPE_CHECKING:
    from bench.failover.contest.deployment import Deployment
    from bench.failover.hosts_cluster import CrashGuard

START_TIMEOUT_S = 180.0


class Contestant(ABC):
    """A tool with its settings. `label` names it in the tables and the chart."""

    peer: Peer
    library: str  # The results state the version of this distribution.
    servers: tuple[str, ...] = ()  # These form its store, and are names of `install.sh`.
    has_calls = False
    is_supervised = False
    crash_guard: CrashGuard | None = None
    replaces_blocked_code = True  # Otherwise the fault `block` does not wait for a successor.
    renewal_s = acts.TICK_S
    settle_s = 1.0  # A fault waits this long after all replicas are ready.
    handover_s = 0.0  # A failover can go on this long, although a successor already acts.

    def __init__(self, label: str) -> None:
        self.label = label

    @abstractmethod
    def start(self, deployment: Deployment) -> None:
        """Start the store and the replicas."""

    def is_ready(self, deployment: Deployment) -> bool:
        """Return whether every replica could take over."""
        files = (acts.ready_file(deployment.directory, name) for name in deployment.addresses)
        return all(file.exists() for file in files)

    def is_guarded(self, fault: str) -> bool:
        """Return whether a late act under this fault fails the run."""
        return False

    def connect(self, deployment: Deployment) -> Callable[[], int]:
        """With `has_calls`: start any stored schedule, and return a call that counts up from 1."""
        raise NotImplementedError
