"""Everything that a member takes from outside: clock, randomness, sockets, processes and stores.

`node.control.environment.real` implements it for production and `node.testkit` for simulation.
"""

from __future__ import annotations

import random
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Protocol

from gossip.frozen import frozen
from gossip.membership import NodeId
from node.network.transport.client_links import ClientSockets
from node.network.transport.interface import Transport

if TYPE_CHECKING:
    import sqlite3

    from gossip.lineage import Lineage, Memory
    from lease import LeaseStore
    from node.entity_stores.store import EntityStore
    from node.journal.store import Journal


@frozen
class HostFacts:
    """The kernel's identification of this process, published in its member record."""

    boot_id: str
    net_ns: int
    pid_ns: int
    pid: int
    start_ticks: int


class ProcessWatch(Protocol):
    """Notification that a process on this machine has exited (a pidfd on Linux)."""

    def watch(self, peer: NodeId, pid: int, start_ticks: int, ended: Callable[[], None]) -> bool:
        """Call `ended` once the process has exited. Returns False if it cannot be watched."""

    def unwatch(self, peer: NodeId) -> None:
        """Stop watching; unknown peers are ignored."""

    def close(self) -> None:
        """Stop watching all processes."""


class StateStore(Protocol):
    """Keeps the cluster's member list across restarts (`--state-dir`)."""

    def load(self) -> tuple[str, ...]:
        """Return the `host:port` of each remembered member."""

    def recall(self) -> Memory:
        """Return the remembered members with their lineage. It never raises: unreadable state is
        marked as incomplete."""

    def save(self, addresses: tuple[str, ...], lineage: Lineage = ...) -> None:
        """Replace the stored list. It never raises: a failure is logged."""

    def close(self) -> None:
        """Release the state, so that another process may take it over."""


def open_store(url: str) -> LeaseStore:
    """Return the lease store for `url`. Raises `ValueError` for an unknown scheme."""
    from lease import from_url  # imported lazily

    return from_url(url)


def open_entity_store(url: str) -> EntityStore:
    """Return the store for a sharded type's `remember=` URL. Raises `SettingsError`."""
    from node.entity_stores.urls import entity_store_of  # imported lazily

    return entity_store_of(url, key="remember")


def open_journal(url: str) -> Journal:
    """Return the journal for `url`, without connecting to it or creating it."""
    from node.journal.urls import journal_from_url  # imported lazily

    return journal_from_url(url)


@dataclass(slots=True)
class Environment:
    """A member's outside dependencies. `clock` is CLOCK_BOOTTIME, or virtual time, in seconds."""

    clock: Callable[[], float]
    rng: random.Random
    transport: Transport | None  # None for a local system without sockets
    processes: ProcessWatch
    state: StateStore
    host: HostFacts
    wall_clock: Callable[[], float] = time.time  # Unix time, for display and schedules
    open_store: Callable[[str], LeaseStore] = open_store
    open_entity_store: Callable[[str], EntityStore] = open_entity_store
    open_journal: Callable[[str], Journal] = open_journal
    is_real_time: bool = False  # the loop may be watched from a thread
    stand_in_database: Callable[[str], sqlite3.Connection] | None = None  # the application's own
    # The actors' clocks, if they include the time that a simulation has skipped. The state
    # machines, the leases and the gate always use `clock` and `wall_clock`.
    actor_clock: Callable[[], float] | None = None
    actor_wall_clock: Callable[[], float] | None = None


@dataclass(slots=True)
class ClientEnvironment:
    """A client's outside dependencies."""

    clock: Callable[[], float]
    rng: random.Random
    open_sockets: Callable[[], ClientSockets]
    open_store: Callable[[str], LeaseStore] = open_store
    actor_clock: Callable[[], float] | None = None  # of calls, as in `Environment`
