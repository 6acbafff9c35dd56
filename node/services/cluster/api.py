"""The public API of membership, `system.cluster`, and the state that the HTTP API shows."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from downing.events import DownRequested
from downing.strategies import LeaseMajority
from gossip.data_ports import blocked_text
from gossip.events import BootstrapRequested, Exit
from gossip.membership import MembershipView, NodeId, Status
from lease.delays import Delay, seconds
from node.actors.supervision import times_failed
from node.base.exit_codes import REFUSED_AT_JOIN
from node.control.core import NodeCore
from node.errors import BootstrapRefusedError, JoinRefusedError, MemberEndedError
from node.logs import wall_time
from node.network.transport.interface import LinkRecord, Transport
from node.placement.entities.api import Sharding
from node.placement.singletons.api import Singletons
from node.placement.singletons.host import SingletonHost, SingletonKind
from node.services.feeds.topic_host import start_topics
from node.services.feeds.topics import Topic
from node.services.projections.api import Projections
from singleton.state import State

if TYPE_CHECKING:
    from node.actors.runtime import Runtime
    from node.placement.singletons.leases import SingletonLeases
    from node.settings.model import Settings

_FAULTS_SHOWN_MAX = 3
SUSPENDED = "suspended"
ACTING = (State.RUNNING, State.STARTING)
NO_LEASE = (
    "this member has no lease store, so its strategy cannot resolve a split brain; start all "
    "members with the same --lease URL"
)


@dataclass(eq=False, repr=False)
class Cluster:
    """`system.cluster`: membership, administration, singletons, sharding and projections."""

    _runtime: Runtime
    _core: NodeCore
    singleton: Singletons
    sharding: Sharding
    projections: Projections
    _host: SingletonHost
    _held: SingletonLeases
    _settings: Settings
    _transport: Transport
    _wall_clock: Callable[[], float]
    _feed: Callable[[object], None]

    def __post_init__(self) -> None:
        self._clock = self._runtime.gate.clock  # that of the state machines
        self._exit: Exit | None = None
        self._waiters: list[tuple[Callable[[MembershipView], bool], asyncio.Future[None]]] = []

    @property
    def self_id(self) -> NodeId:
        """This member's identity."""
        return self._core.gossip.self_id

    @property
    def view(self) -> MembershipView | None:
        """This member's view of the membership, or None before it has joined."""
        return self._core.gossip.view

    async def up(self, members: int = 1, *, timeout_s: Delay = 30.0) -> MembershipView:
        """Wait until this member is up and sees at least `members` members up.

        Raises:
            JoinRefusedError: The cluster refused this member.
            MemberEndedError: This member has left or was downed.
            TimeoutError: The time is up. The message says what is missing.
        """
        timeout_s = seconds(timeout_s)

        def enough(view: MembershipView) -> bool:
            ups = sum(member.status is Status.UP for member in view.members)
            me = view.by_id.get(view.self_id)
            return me is not None and me.status is Status.UP and ups >= members

        try:
            await self._wait(enough, timeout_s)
        except TimeoutError:
            explain = self._explain(self._clock())
            raise TimeoutError(f"not up within {timeout_s:g} s: {explain}") from None
        view = self.view
        assert view is not None
        return view

    def topic(self, name: str) -> Topic[Any]:
        """Return a cluster-wide topic. Raises `ValueError` unless `name` is a valid entity id."""
        return Topic(start_topics(self.sharding)[name])

    def bootstrap(self) -> None:
        """Bootstrap a new cluster now, without waiting for seeds or remembered members.

        Call it on one member only, and only if you are sure that no cluster of this name is
        running: otherwise both clusters run their singletons until they meet. The waiting members
        then join this one.

        Raises:
            BootstrapRefusedError: This member has a cluster, or a running one has just replied.
        """
        self._check_not_ended()
        refusal = self._core.gossip.bootstrap_refusal(self._clock())
        if refusal is not None:
            raise BootstrapRefusedError(f"cannot bootstrap: {refusal}")
        self._feed(BootstrapRequested())

    async def down(self, address: str, *, timeout_s: Delay = 30.0) -> None:
        """Down the member at `host:port`, and wait until it is down.

        A reachable member is notified first and gets time to stop gracefully. Downing this member
        itself returns at once and starts its shutdown.

        Raises:
            LookupError: No such member is known.
            TimeoutError: The member is not down within `timeout_s`.
        """
        timeout_s = seconds(timeout_s)
        self._runtime.check_thread()
        self._check_not_ended()
        view = self.view
        member = next((m for m in view.members if m.id.address == address), None) if view else None
        if member is None:
            known = ", ".join(m.id.address for m in view.members) if view else "none"
            raise LookupError(f"{address} is not a known member (the members are: {known})")
        node = member.id
        self._feed(DownRequested(node))
        if node == self.self_id:
            return
        try:
            await self._wait(lambda view: _is_down(view, node), timeout_s)
        except TimeoutError:
            explain = self._core.downing.explain(self._clock())
            raise TimeoutError(f"{address} is not down after {timeout_s:g} s: {explain}") from None

    async def _wait(self, wanted: Callable[[MembershipView], bool], timeout_s: float) -> None:
        self._check_not_ended()
        if self.view is not None and wanted(self.view):
            return
        self._runtime.check_thread()
        waiter: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._waiters.append((wanted, waiter))
        try:
            async with asyncio.timeout(timeout_s):
                await waiter
        finally:
            self._waiters = [item for item in self._waiters if item[1] is not waiter]
        self._check_not_ended()

    def _check_not_ended(self) -> None:
        if self._exit is None:
            return
        if self._exit.code == REFUSED_AT_JOIN:
            raise JoinRefusedError(self._exit.reason)
        raise MemberEndedError(f"this member has ended ({self._exit.reason}); start a new system")

    def ended(self, exit_: Exit) -> None:
        """Fail the callers that wait, and all later ones. For internal use."""
        self._exit = self._exit or exit_
        for _, waiter in self._waiters:
            if not waiter.done():
                waiter.set_result(None)

    def view_changed(self, view: MembershipView) -> None:
        """Wake the callers that wait for this view. For internal use."""
        for enough, waiter in self._waiters:
            if not waiter.done() and enough(view):
                waiter.set_result(None)

    def _explain(self, now: float) -> str:
        """Describe what membership waits for, and the latest connection refusals."""
        faults = [*self._transport.dial_faults().values()][-_FAULTS_SHOWN_MAX:]
        gossip = self._core.gossip
        faults += (blocked_text(*link) for link in gossip.blocked_ports()[:_FAULTS_SHOWN_MAX])
        return "; ".join([gossip.explain(now), *faults])

    def state(self) -> dict[str, Any]:
        """Return the state that `/cluster` shows. Uids are strings: JSON has no 64-bit integers."""
        gossip, view, now = self._core.gossip, self.view, self._clock()
        base: dict[str, Any] = {
            "cluster": self._settings.cluster_name,
            "cluster_id": None,
            "self": {"address": self.self_id.address, "uid": f"{self.self_id.uid:016x}"},
            "leader": None,
            "oldest": None,
            "converged": False,
            "blocked_by": [],
            "explain": self._explain(now),
            "local_health": gossip.local_health,
            "links": [],
            "lanes": [
                {
                    "peer": record.peer.address,
                    "lane": record.lane.value,
                    "state": record.state,
                    "waiting_bytes": record.waiting_bytes,
                }
                for record in sorted(self._transport.link_records(), key=_by_peer)
            ],
            "downing": self._downing_state(now),
            "members": [],
        }
        if view is None:
            return base
        oldest = view.oldest()
        return base | {
            "cluster_id": f"{view.cluster_id:016x}",
            "leader": view.leader.address if view.leader else None,
            "oldest": oldest.id.address if oldest else None,
            "converged": view.converged,
            "blocked_by": [node.address for node in gossip.blocked_by],
            "links": [
                *(_link(observer, subject) for observer, subject in gossip.failing_links()),
                *(_link(by, to) | {"data_port": port} for by, to, port in gossip.blocked_ports()),
            ],
            "members": [
                {
                    "address": member.id.address,
                    "uid": f"{member.id.uid:016x}",
                    "name": member.name,
                    "status": member.status.name.lower(),
                    "reachable": member.id not in view.unreachable,
                    "suspect": member.id in view.suspects,
                    "unresponsive": member.id in view.unresponsive,
                    "roles": list(member.roles),
                    "up_number": member.up_number,
                    "types": list(member.types),
                }
                for member in view.members
            ],
        }

    def _downing_state(self, now: float) -> dict[str, Any]:
        state = self._core.downing.state(now)
        if isinstance(self._core.downing.strategy, LeaseMajority) and self._settings.lease is None:
            state["warnings"] = [*state["warnings"], NO_LEASE]
        return state

    def singletons_state(self) -> list[dict[str, Any]]:
        """Return the state that `/singletons` shows.

        Only the host sets `instance_id` and `started_at`. An instance without authority is
        `suspended`. `unproven` lists members that did not reply and may also run an instance.
        """
        now, rows = self._clock(), []
        for name in sorted(self._core.singletons):
            machine = self._core.singletons[name]
            attempt = machine.running_attempt
            started_at = None
            state, explain = self.explain_singleton(name)
            if attempt:
                started_at = wall_time(self._wall_clock() - (now - machine.started_at))
            rows.append(
                {
                    "name": name,
                    "state": state,
                    "host": machine.host.address if machine.host else None,
                    "instance_id": instance_id(self.self_id, attempt) if attempt else None,
                    "started_at": started_at,
                    "unproven": [node.address for node in machine.unproven],
                    "explain": explain,
                }
            )
        return rows

    def singleton_kind(self, name: str) -> SingletonKind | None:
        """Return what a singleton was started with on this member. For internal use."""
        return self._host.kinds.get(name)

    def explain_singleton(self, name: str) -> tuple[str, str]:
        """Return a singleton's state as this member knows it, and an explanation."""
        machine, now = self._core.singletons.get(name), self._clock()
        if machine is None:
            return State.STANDBY.value, "it was started here a moment ago"
        state, explain = machine.state.value, machine.explain(now)
        why_not = ""
        if machine.state in ACTING:
            why_not = self.why_not_acting
            lease = self._held.leases.get(name)
            if not why_not and lease is not None and not lease.check_alive():
                why_not = f"its lease: {lease.explain()}"
        if why_not:
            runs = "runs here" if machine.state is State.RUNNING else "starts here"
            state, explain = SUSPENDED, f"{runs}, but is suspended: {why_not}"
        return state, explain + self._failures_of(name)

    @property
    def why_not_acting(self) -> str:
        """Why singletons and entities are suspended on this member; empty if they are not."""
        downing, now = self._core.downing, self._clock()
        if now < downing.contact_until:
            return ""
        return str(downing.state(now)["contact"]["explain"])

    def _failures_of(self, name: str) -> str:
        if name not in self._host.failures:
            return ""
        count, text = self._host.failures[name]
        return f"; {times_failed(count, text)}"


def instance_id(node: NodeId, attempt: int) -> str:
    """Return a cluster-wide unique id for an instance: its member's uid and the attempt number."""
    return f"{node.uid:016x}.{attempt}"


def _is_down(view: MembershipView, node: NodeId) -> bool:
    member = view.by_id.get(node)
    return member is None or member.status >= Status.DOWN


def _link(observer: NodeId, subject: NodeId) -> dict[str, object]:
    return {"observer": observer.address, "subject": subject.address, "reachable": False}


def _by_peer(record: LinkRecord) -> tuple[NodeId, str]:
    return record.peer, record.lane.value
