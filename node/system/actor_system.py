"""ActorSystem: the one place where a node is built, started and ended.

Decides the order of start (bind, application, join) and of the end (refuse new work, singletons
stop, actors drain, the leave is announced and acknowledged, sockets close). Does not decide
anything about the cluster. Used by applications, the command line and the testkit; installs no
signal handler and never ends the process.
"""

from __future__ import annotations

import asyncio
import logging
import math
import os
import shlex
import socket
from collections import Counter
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from types import TracebackType
from typing import TYPE_CHECKING, Any, Self

from downing.events import (
    ContactChanged,
    DowningDecided,
    DowningDoubted,
    DowningUnsettled,
)
from downing.machine import DowningMachine
from downing.strategies import LeaseMajority
from gossip.events import (
    BootstrapBlocked,
    ClaimRefused,
    ClusterFounded,
    ClusterJoined,
    ConvergenceBlocked,
    Exit,
    HeardNobody,
    IslandMet,
    LeaveRequested,
    LinkChanged,
    LookingFor,
    MemberChanged,
    MemberRemoved,
    ReachabilityChanged,
    SettingAdopted,
    Started,
    SurvivorMet,
)
from gossip.machine import GossipMachine
from gossip.membership import Cause, Member, MembershipView, NodeId, Status
from node.actors.actor import Actor
from node.actors.events import EventStream
from node.actors.mailbox import WhenFull
from node.actors.ref import ActorRef
from node.actors.runtime import Runtime
from node.actors.supervision import Supervision
from node.cluster.api import NO_LEASE, Cluster, SingletonHost, Singletons, instance_id
from node.cluster.ask_diagnostics import Silence
from node.control.core import AllReleased, NodeCore
from node.control.driver import Daemon
from node.discovery.seeds import SeedResolver, own_address
from node.entities.api import Sharding
from node.entities.region import Regions
from node.environment.interface import Environment
from node.errors import SettingsError
from node.leases.arbiter import LeaseArbiter
from node.leases.registry import Leases
from node.leases.store_names import same_store
from node.remote.codec import HEADS_BYTES_MAX
from node.settings.model import Settings, settings_from
from node.singletons.leases import SingletonLeases
from node.singletons.proxy import SingletonProxies
from node.system.history import History
from node.transport.interface import DataLink, Lane, Transport
from sharding.events import RegionNotAdmitted, ShardsMoved, ShardsNotProven, TermBegan
from singleton.events import (
    FitnessChanged,
    InstanceChanged,
    LeaveStarted,
    SingletonStateChanged,
    StateTooLarge,
    TermsDiffer,
    UniquenessNotProven,
)
from singleton.machine import STATE_BYTES_MAX

if TYPE_CHECKING:
    from lease import Lease, LeaseStore
    from node.leases.crash_guard import Report

logger = logging.getLogger(__name__)

FLUSH_TIMEOUT_S = 1.0
NOT_STOPPED_EXIT = 70
HOSTED_PART = 0.75  # of the whole ordered shutdown, for what is unique; other actors have the rest
SENDING_PART = 0.9  # of the same, for what is still held; then the leave is announced
_NOT_STOPPED = "a singleton or a shard did not stop; the leave is not told"
_NOT_ACKNOWLEDGED = "left; the others did not acknowledge it in time"
FAIL_HELD_S = 1.0  # a successor is normally there within milliseconds
# After a hand-over what is on its way to us goes on to the new host, until nothing more comes.
FORWARD_S, FORWARD_ROUNDS_MAX = 0.1, 10
Hook = Callable[[], Awaitable[None] | None]


@dataclass(frozen=True, slots=True)
class Terminated:
    """How a system ended; `exit_code` is the one the command line would end its process with."""

    reason: str
    exit_code: int


class ActorSystem:
    """Actors of this process and, with `port`, its membership in a cluster.

    `ActorSystem(settings)` or `ActorSystem(port=…, seeds=[…])` with the fields of `Settings`;
    without `port` purely local, no sockets. Use it as `async with ActorSystem(…) as system`, or
    `system = await ActorSystem.start(…)` and `await system.leave()`. Raises `SettingsError` at
    construction.

    environment: what the node gets from outside; the testkit hands in a simulated one. report:
    tells a supervisor of the leases here, which gives them back after a crash.
    """

    def __init__(
        self,
        settings: Settings | None = None,
        *,
        environment: Environment | None = None,
        report: Report | None = None,
        **kwargs: Any,
    ) -> None:
        self._report = report
        self.settings = settings_from(settings, **kwargs)
        self._environment = environment
        self._loop: asyncio.AbstractEventLoop | None = None
        self._runtime: Runtime | None = None
        self._cluster: Cluster | None = None
        self._core: NodeCore | None = None
        self._daemon: Daemon | None = None
        self._transport: Transport | None = None
        self._rounds_forwarded = 0
        self._singleton_host: SingletonHost | None = None
        self._proxies: SingletonProxies | None = None
        self._regions: Regions | None = None
        self._history: History | None = None
        self._leases: Leases | None = None
        self._singleton_tokens: dict[str, int] = {}
        self._arbiter: LeaseArbiter | None = None
        self._terminated: asyncio.Future[Terminated] | None = None
        self._released: asyncio.Future[None] | None = None
        self._exit: asyncio.Future[Exit] | None = None
        self._ending: asyncio.Task[None] | None = None
        self._resolving: asyncio.Task[None] | None = None
        self._before_close: Hook | None = None
        self._member_at: dict[tuple[str, int], NodeId] = {}  # address → who is there
        self._counts: Counter[str] = Counter()

    # begin

    @classmethod
    async def start(
        cls,
        settings: Settings | None = None,
        *,
        environment: Environment | None = None,
        before_join: Hook | None = None,
        before_close: Hook | None = None,
        **kwargs: Any,
    ) -> Self:
        """Build and open a system; what `async with` does, for places that cannot use it."""
        system = cls(settings, environment=environment, **kwargs)
        await system.open(before_join=before_join, before_close=before_close)
        return system

    async def open(
        self, *, before_join: Hook | None = None, before_close: Hook | None = None
    ) -> None:
        """Bind the sockets, call `before_join`, then look for the cluster; does not wait for it.

        `before_close` is called in the end, when no actor runs any more, before the sockets close:
        what else the process serves goes there, for a closed control listener means that nothing
        of the process acts.

        Raises `AddressInUseError`, `NoSeedError`, `SettingsError`, and what `before_join` raises;
        nothing is left bound then.
        """
        if self._loop is not None:
            raise RuntimeError("this system was opened before; build a new one")
        loop = self._loop = asyncio.get_running_loop()
        self._terminated = loop.create_future()
        self._exit = loop.create_future()
        self._before_close = before_close
        environment = self._environment
        if environment is None:
            environment = self._environment = await self._real_environment(loop)
        self._leases = Leases(self.settings, environment, self._lease_owner, self._report)
        try:
            if environment.transport is None:
                self._runtime = self._make_runtime(loop, environment, None)
            else:
                await self._open_node(loop, environment, environment.transport)
            await _call(before_join)
            if self._daemon is not None:
                await self._look_for_cluster(self._daemon, environment)
        except BaseException:
            await self._close()
            raise

    async def _look_for_cluster(self, daemon: Daemon, environment: Environment) -> None:
        resolver = SeedResolver(self.settings.seeds, self.cluster.self_id.host)
        resolved = await resolver.start()
        remembered, lineage = environment.state.recall()
        if self.settings.found and remembered:
            logger.warning(
                "bootstrapping although a previous cluster is remembered; if it is still running, "
                "the smaller cluster will stop. Use --found for one start only",
                extra={"remembered": " ".join(remembered[:8])},
            )
        daemon.feed(
            Started(
                resolved.seeds,
                remembered,
                found=self.settings.found,
                wall_s=int(environment.wall_clock()),
                unresolved=resolved.unresolved,
                lineage=lineage,
                has_names=resolver.has_names,
            )
        )
        if resolver.has_names:
            following = resolver.follow(daemon.feed, lambda: self.cluster.view is not None)
            self._resolving = asyncio.create_task(following, name="resolve seeds")

    async def _real_environment(self, loop: asyncio.AbstractEventLoop) -> Environment:
        from node.environment.real import real_environment
        from node.transport.zeromq.links import LinkTiming
        from node.transport.zeromq.transport import TransportLimits

        settings = self.settings
        gossip = settings.gossip()
        host = settings.host
        if settings.port is not None:
            # The number is our identity: names that mean one address must not look like two.
            host = await own_address(host)
        return real_environment(
            loop=loop,
            host=host,
            port=settings.port,
            data_port=settings.data_port,
            insecure=settings.insecure,
            keys=settings.keys,
            frame_bytes_max=settings.frame_bytes_max,
            limits=TransportLimits(
                data_pending_bytes_max=settings.pending_bytes_max,
                timing=LinkTiming(
                    heartbeat_interval_s=gossip.heartbeat_interval_s,
                    heartbeat_timeout_s=gossip.heartbeat_timeout_s,
                ),
            ),
            state_dir=settings.state_dir,
            cluster_name=settings.cluster_name,
        )

    async def _open_node(
        self, loop: asyncio.AbstractEventLoop, environment: Environment, transport: Transport
    ) -> None:
        settings, rng = self.settings, environment.rng
        assert self._leases is not None
        await transport.bind()
        self._transport = transport
        self_id = NodeId(transport.host, transport.control_port, rng.getrandbits(64) or 1)
        if settings.history is not None:
            self._history = History(settings.history, node=self_id.address, clock=environment.clock)
        gossip = GossipMachine(
            self._own_record(self_id, environment, transport),
            cluster_name=settings.cluster_name,
            settings=settings.gossip(),
            rng=rng,
            agreement=settings.agreement(),
            equivalent=same_store,
        )
        strategy = settings.strategy()
        downing = self._make_downing(gossip)
        core = self._core = NodeCore(gossip, downing, rng)
        runtime = self._runtime = self._make_runtime(loop, environment, self_id)
        if strategy is not None:
            runtime.gate.extend(-math.inf)
            runtime.gate.longest_s = settings.downing_settings().contact_s
            runtime.gate.grace_s = settings.downing_settings().grace_s
        if isinstance(strategy, LeaseMajority) and settings.lease is None:
            logger.warning("the downing strategy does not fit", extra={"why": NO_LEASE})
        arbiter = self._arbiter = LeaseArbiter(
            None if settings.lease is None else self._leases,
            cluster_name=settings.cluster_name,
            self_id=self_id,
            ttl_s=settings.downing_settings().down_after_s,
            loop=loop,
            environment=environment,
        )
        proxies = self._proxies = SingletonProxies(runtime)
        singleton_leases = SingletonLeases(runtime)
        self._singleton_tokens = singleton_leases.tokens
        host = self._singleton_host = SingletonHost(runtime, proxies, singleton_leases)
        regions = self._regions = Regions(runtime)
        core.may_act = singleton_leases.may_act
        core.token_of = lambda singleton: singleton_leases.tokens.get(singleton, 0)
        self._daemon = Daemon(
            loop=loop,
            environment=environment,
            transport=transport,
            core=core,
            runtime=runtime,
            host=host,
            regions=regions,
            arbiter=arbiter,
            set_contact=singleton_leases.set_contact,
            pause_s=settings.gossip().probe_interval_s,
            dial_timeout_s=settings.gossip().dial_timeout_s,
            publish=self._published,
            exited=self._exited,
            renamed=self._renamed,
        )
        host.feed = singleton_leases.feed = regions.feed = self._daemon.feed
        arbiter.feed = self._daemon.feed
        singletons = Singletons(host, proxies, settings, self._leases, core, environment.clock)
        self._cluster = Cluster(
            core,
            singletons,
            Sharding(runtime, regions, singletons, settings, core, environment),
            host,
            settings,
            environment.clock,
            environment.wall_clock,
            transport.link_records,
            transport.dial_faults,
        )
        runtime.silence = Silence(runtime, core, self._cluster, proxies, regions, environment.clock)
        transport.open(self_id, self._daemon)
        logger.info(
            "bound",
            extra={"address": self_id.address, "data_port": transport.data_port},
        )
        self._write("bound", detail=f"{self_id.address} {transport.data_port}")

    def _own_record(
        self, self_id: NodeId, environment: Environment, transport: Transport
    ) -> Member:
        host = environment.host
        return Member(
            id=self_id,
            name=self.settings.name,
            roles=tuple(sorted(set(self.settings.roles))),
            protocol_min=transport.versions[0],
            protocol_max=transport.versions[1],
            data_port=transport.data_port,
            public_key=transport.public_key,
            boot_id=host.boot_id,
            net_ns=host.net_ns,
            pid_ns=host.pid_ns,
            pid=host.pid,
            start_ticks=host.start_ticks,
        )

    def _make_downing(self, gossip: GossipMachine) -> DowningMachine:
        settings = self.settings
        return DowningMachine(
            gossip.self_id,
            settings.strategy(),
            settings.downing_settings(),
            gossip.seen_by,
            has_store=settings.lease is not None,
        )

    def _make_runtime(
        self, loop: asyncio.AbstractEventLoop, environment: Environment, self_id: NodeId | None
    ) -> Runtime:
        return Runtime(
            loop=loop,
            clock=environment.clock,
            rng=environment.rng,
            self_id=self_id,
            data_link=self._data_link if self_id is not None else None,
            refused=self._data_refused,
            stop_timeout_s=self.settings.stop_timeout_s,
            envelope_bytes_max=self.settings.frame_bytes_max - HEADS_BYTES_MAX,
            blocked_after_s=self.settings.blocked_after_s,
        )

    async def __aenter__(self) -> Self:
        await self.open()
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        await self.leave()

    # use

    @property
    def runtime(self) -> Runtime:
        """The actors of this process. Raises RuntimeError before the system is open."""
        if self._runtime is None:
            raise RuntimeError("the system is not open: use `async with ActorSystem(…)`")
        return self._runtime

    @property
    def cluster(self) -> Cluster:
        """Membership and singletons. Raises `SettingsError` for a local system."""
        if self._cluster is None:
            raise SettingsError(
                "there is no cluster: open the system first, and give it port= and seeds="
            )
        return self._cluster

    @property
    def daemon(self) -> Daemon:
        """The shell of this node. Raises `SettingsError` for a local system."""
        if self._daemon is None:
            raise SettingsError("a local system has no daemon: give port= and seeds=")
        return self._daemon

    @property
    def events(self) -> EventStream:
        """Subscribe to dead letters, membership views, changes of members and singletons."""
        return self.runtime.events

    def spawn(
        self,
        cls: type[Actor],
        *args: object,
        name: str | None = None,
        supervision: Supervision | None = None,
        mailbox_max: int | None = None,
        when_full: WhenFull | None = None,
        stash_max: int | None = None,
    ) -> ActorRef[Any]:
        """Make an actor `cls(*args)` at `/user/<name>`; see `Runtime.spawn` for the bounds and for
        what it raises."""
        return self.runtime.spawn(
            cls,
            *args,
            name=name,
            supervision=supervision,
            mailbox_max=mailbox_max,
            when_full=when_full,
            stash_max=stash_max,
        )

    def lease(
        self,
        name: str,
        *,
        ttl_s: float | None = None,
        store: str | LeaseStore | None = None,
    ) -> Lease:
        """The lease `name` in the system's store (`lease=URL`), or in `store`: a URL, or a store.

        This member's address is the owner, `Settings.lease_ttl_s` the ttl unless given. Each call
        makes a holder of its own: keep the object. What is still held when the system has ended
        is released then. Raises `SettingsError` when there is no store, or a value cannot work.
        """
        if self._leases is None:
            raise RuntimeError("the system is not open: use `async with ActorSystem(…)`")
        self.runtime.check_thread()
        return self._leases.lease(name, ttl_s=ttl_s, store=store)

    @property
    def leases(self) -> Leases:
        """All leases of this system."""
        if self._leases is None:
            raise RuntimeError("the system is not open: use `async with ActorSystem(…)`")
        return self._leases

    def _lease_owner(self) -> str:
        if self._core is not None:
            return self._core.gossip.self_id.address
        return f"{socket.gethostname()}:{os.getpid()}"

    def stop(self, ref: ActorRef[Any]) -> None:
        """Order an actor of this process to stop; what is in its mailbox is handled first."""
        self.runtime.stop(ref)

    def resolve(self, address: str) -> ActorRef[Any]:
        """The ref for `/user/hello` (here) or `host:port/user/hello`. Raises ValueError."""
        return self.runtime.resolve(address)

    def counters(self) -> Mapping[str, int]:
        """What was counted since the start: dead letters, refused frames, pauses, …"""
        counts = Counter(self._counts)
        counts.update(self.runtime.counters)
        if self._daemon is not None and self._core is not None:
            counts.update(self._daemon.counters)
            counts.update(self._core.counters)
            counts.update(self._core.gossip.counters)
            downing = self._core.downing
            for counted in (downing.counters, downing.ignored):
                for name, count in counted.items():
                    if count or downing.strategy is not None:
                        counts[f"downing: {name}"] += count
            for machine in self._core.singletons.values():
                counts.update(machine.ignored)
            for region in self._core.regions.values():
                counts.update(region.counters)
            for coordinator in self._core.coordinators.values():
                counts.update(coordinator.counters)
        if self._leases is not None:
            counts.update(self._leases.counters())
        if self._transport is not None:
            counts.update(self._transport.counters())
        counts["event handler failures"] += self.runtime.events.failures
        return counts

    def ready(self) -> tuple[bool, str]:
        """Whether this node is a working member, and why. A leaving member is not ready."""
        if self._ending is not None:
            exit_ = self._exit
            if exit_ is not None and exit_.done() and not exit_.cancelled() and exit_.result().code:
                return False, f"ending: {exit_.result().reason}"
            return False, "leaving"
        if self._core is None:
            return True, "a local system"
        view = self._core.gossip.view
        if view is None:
            return False, self.cluster.state()["explain"]
        me = view.by_id.get(view.self_id)
        if me is None or me.status is not Status.UP:
            return False, f"not up yet: {self.cluster.state()['explain']}"
        contact = self.cluster.state()["downing"]["contact"]
        if contact is not None and contact["asked"] and not contact["held"]:
            return True, f"up, but what is unique here does not act: {contact['explain']}"
        silent = self._leases.silent_stores() if self._leases is not None else ()
        if silent:
            return True, f"up, but a lease store does not answer: {', '.join(silent)}"
        troubles = self.cluster.sharding.troubles()
        if troubles:
            return True, f"up, but {troubles[0]}"
        if view.blocked_by and view.unreachable:
            return True, f"up, but {self.cluster.state()['explain']}"
        if view.suspects and self._environment is not None:
            words = self._core.gossip.explain(self._environment.clock())
            if words != "converged":
                return True, f"up, but {words}"
        return True, "up"

    # end

    @property
    def terminated(self) -> Awaitable[Terminated]:
        """Completes when the system has ended, for whatever reason."""
        if self._terminated is None:
            raise RuntimeError("the system is not open: use `async with ActorSystem(…)`")
        return asyncio.shield(self._terminated)

    async def leave(self) -> None:
        """End in order; returns when everything has stopped. Called again, it waits for the same.

        Singletons stop, actors handle what is in their mailboxes, the leave is announced and
        acknowledged, the sockets close. An actor must not wait for it, since it waits for the
        actor: let it begin by `asyncio.create_task(system.leave())`.
        """
        if self._runtime is not None:
            self._runtime.check_thread()
        await asyncio.shield(self._end(None))

    def _end(self, exit_: Exit | None) -> asyncio.Task[None]:
        if self._loop is None:
            raise RuntimeError("the system is not open: use `async with ActorSystem(…)`")
        if self._ending is None:
            self._ending = self._loop.create_task(self._end_in_order(exit_))
        return self._ending

    def _exited(self, exit_: Exit) -> None:
        """Membership has ended: by our own leave, a refusal, or the others' decision."""
        if self._exit is not None and not self._exit.done():
            self._exit.set_result(exit_)
        self._end(exit_)

    async def _end_in_order(self, exit_: Exit | None) -> None:
        """exit_: why we must end; None: because we were asked to, so the others are told."""
        end = exit_ or Exit(0, "left")
        cut = Exit(NOT_STOPPED_EXIT, "the ordered shutdown was cut short; the leave is not told")
        self._write("leaving", detail=end.reason)
        shutdown_s = self.settings.shutdown_timeout_s
        begun = self.runtime.loop.time()
        until = begun + HOSTED_PART * shutdown_s
        try:
            async with asyncio.timeout(shutdown_s):
                released = self._daemon is None or await self._stop_singletons(self._daemon, until)
                self._fail_held_soon()
                # Twice: a handler may take its timeout, and post_stop after it.
                in_time = await self.runtime.stop_actors(2 * self.settings.stop_timeout_s)
                await self._send_last_words(begun + SENDING_PART * shutdown_s)
                # Late, but by itself, is stopped too.
                released |= in_time and self._released is not None and self._released.done()
                if not released:
                    if self._leases is not None:
                        self._leases.releases_at_close = False
                    # To announce a leave is to say that nothing unique runs here any more.
                    end = Exit(NOT_STOPPED_EXIT, _NOT_STOPPED)
                elif exit_ is None and self._daemon is not None:
                    cut = Exit(0, _NOT_ACKNOWLEDGED)
                    end = await self._announce_leave(self._daemon)
        except TimeoutError:
            end = exit_ or cut
            if self._leases is not None:
                self._leases.releases_at_close = False
            logger.error(
                "the ordered shutdown took too long and was cut short",
                extra={
                    "shutdown_timeout_s": self.settings.shutdown_timeout_s,
                    "not_ended": self.runtime.abandon_all(),
                },
            )
        # Only now: until all have seen the leave, one may take us for a host, a newcomer above all.
        self.runtime.close()
        await self._close()
        self._terminated_with(Terminated(end.reason, end.code))

    def _fail_held_soon(self) -> None:
        """Actors that wait for a singleton or an entity nobody hosts any more must not hold up the
        end."""
        if self._proxies is None or self._loop is None or self._core is None:
            return
        view = self._core.gossip.view
        why = "this node leaves, and no host took over"
        if view is None or len(view.members) < 2:
            self._fail_held(why)
        else:
            self._loop.call_later(FAIL_HELD_S, self._fail_held, why)

    def _fail_held(self, why: str) -> None:
        if self._proxies is not None and self._regions is not None:
            self._proxies.fail_held(why)
            self._regions.fail_held(why, besides=self._led_types())

    def _led_types(self) -> set[str]:
        """Sharded types that have a coordinator: what is for them gets a home."""
        regions = self._core.regions if self._core is not None else {}
        return {name for name, region in regions.items() if region.coordinator is not None}

    async def _stop_singletons(self, daemon: Daemon, until: float) -> bool:
        """True when all have stopped by `until` (loop time). A daemon that failed is not asked: all
        actors stop next."""
        if daemon.closed:
            return True
        assert self._loop is not None
        assert self._core is not None
        assert self._regions is not None
        assert self._singleton_host is not None
        had_shards = self._regions.has_any
        self._released = self._loop.create_future()
        daemon.feed(LeaveStarted())
        # Shards are moved, then stopped; singletons have two rounds for their mailboxes, and one
        # for the message they are at then.
        stop_s = self.settings.stop_timeout_s
        limit_s = min((5 if had_shards else 3) * stop_s, until - self._loop.time())
        spare_s = min(stop_s, limit_s / 2)
        last_at = self._loop.time() + limit_s - spare_s / 5
        hurry = self._loop.call_later(limit_s - spare_s, self._hurry, last_at)
        try:
            async with asyncio.timeout(limit_s):
                await asyncio.shield(self._released)
        except TimeoutError:
            logger.error("what is unique did not stop in time", extra=self._unique_left())
            return False
        finally:
            hurry.cancel()
        # Others may take us for the host though we are not: just after a move, or as the next one.
        is_sent_to = had_shards or any(m.is_offered for m in self._core.singletons.values())
        if is_sent_to or self._holds_for_a_host():
            await self._forward_the_rest(until - stop_s)  # the other actors have yet to stop
        return True

    def _hurry(self, last_at: float) -> None:
        assert self._regions is not None
        assert self._singleton_host is not None
        self._regions.end_drains()
        self._singleton_host.hurry(last_at)

    async def _send_last_words(self, until: float) -> None:
        """What actors told as they ended may be held for want of a host, too."""
        if self._daemon is not None and not self._daemon.closed and self._holds_for_a_host():
            await self._forward_the_rest(until)

    def _holds_for_a_host(self) -> bool:
        """True while messages wait here for what has a host or is about to get one, and we are a
        member that would hear of it."""
        assert self._core is not None
        assert self._proxies is not None
        assert self._regions is not None
        if self._exit is None or self._exit.done():
            return False
        held = self._proxies.held_types
        return bool(self._regions.held_types & self._led_types()) or any(
            machine.expects_host for name, machine in self._core.singletons.items() if name in held
        )

    async def _forward_the_rest(self, until: float) -> None:
        """Stay until nothing is held here or passes through any more: for a stop timeout in all,
        and no round begins after `until` (loop time) but the first."""
        assert self._core is not None
        assert self._proxies is not None
        assert self._regions is not None
        assert self._transport is not None
        view = self._core.gossip.view
        if view is None or len(view.members) < 2:
            return
        rounds_max = max(FORWARD_ROUNDS_MAX, round(self.settings.stop_timeout_s / FORWARD_S))
        for number in range(max(1, rounds_max - self._rounds_forwarded)):
            self._rounds_forwarded += 1
            before = self._proxies.forwarded_count, self._regions.forwarded_count
            await asyncio.sleep(FORWARD_S)
            after = self._proxies.forwarded_count, self._regions.forwarded_count
            is_quiet = after == before and not self._regions.held_types
            is_over = is_quiet or number + 1 >= FORWARD_ROUNDS_MAX
            if (is_over and not self._holds_for_a_host()) or self.runtime.loop.time() >= until:
                break
        if number:
            # The link to a new host may be dialled only now, and ends with our membership.
            await self._transport.flush(FLUSH_TIMEOUT_S)

    def _unique_left(self) -> dict[str, object]:
        assert self._core is not None
        assert self._cluster is not None
        machines, regions = self._core.singletons.values(), self._core.regions.items()
        return {
            "singletons": [m.type_name for m in machines if m.has_instance],
            "shards": {name: region.explain() for name, region in regions if region.owned()},
            "why": "; ".join(self._cluster.sharding.troubles()),
        }

    async def _announce_leave(self, daemon: Daemon) -> Exit:
        assert self._exit is not None
        daemon.feed(LeaveRequested())
        try:
            async with asyncio.timeout(self._leave_phase_s + FLUSH_TIMEOUT_S):
                return await self._exit
        except TimeoutError:
            return Exit(0, _NOT_ACKNOWLEDGED)

    @property
    def _leave_phase_s(self) -> float:
        """A leaver whose vote is needed stays until it is decided."""
        vote_s = 0.0 if self.settings.strategy() is None else self.settings.vote_timeout_s
        return self.settings.leave_timeout_s + vote_s

    async def _close(self) -> None:
        """Close everything; the control listener is the last thing of this process to go."""
        if self._resolving is not None:
            self._resolving.cancel()
        if self._proxies is not None:
            self._proxies.close()
        if self._regions is not None:
            self._regions.close()
        if self._runtime is not None and self._ending is None:
            await self._runtime.shutdown(self.settings.stop_timeout_s)
        interrupted: BaseException | None = None
        try:
            await _call(self._before_close)
        except Exception:
            logger.exception("before_close failed")
        except BaseException as error:  # noqa: BLE001 - raised again below
            interrupted = error  # also then no socket stays open
        if self._transport is not None:
            await self._transport.flush(FLUSH_TIMEOUT_S)
        if self._daemon is not None:
            self._daemon.close()
        if self._arbiter is not None:
            await self._arbiter.close()
        if self._cluster is not None:
            await self._cluster.sharding.close()
        if self._leases is not None:
            await self._leases.close()
        if self._environment is not None:
            self._environment.processes.close()
            self._environment.state.close()
        if self._history is not None:
            self._history.close()
        if self._transport is not None:
            await self._transport.close()
        if interrupted is not None:
            raise interrupted

    def _terminated_with(self, how: Terminated) -> None:
        assert self._terminated is not None
        if not self._terminated.done():
            self._terminated.set_result(how)

    # what the machines publish

    def _data_link(self, node: NodeId) -> DataLink | None:
        """The way to a node; to "whoever is there" at an address: to the member there."""
        assert self._transport is not None
        if node.uid == 0:
            node = self._member_at.get(node[:2], node)
        return self._transport.data_link(node)

    def _data_refused(self, reason: str, detail: str) -> None:
        if self._daemon is not None:
            self._daemon.frame_refused(Lane.DATA, reason, detail)

    def _renamed(self, new_id: NodeId) -> None:
        self.runtime.self_id = new_id

    def _published(self, fact: object) -> None:
        match fact:
            case MembershipView():
                self._member_at = {
                    member.id[:2]: member.id
                    for member in fact.members
                    if member.status < Status.DOWN
                }
                if self._proxies is not None:
                    self._proxies.set_member_count(len(self._member_at))
                self.cluster.view_changed(fact)
            case SettingAdopted():
                self.cluster.singleton.store_names.adopt(fact.own, fact.adopted)
            case AllReleased():
                if self._released is not None and not self._released.done():
                    self._released.set_result(None)
            case InstanceChanged():
                self._write_instance(fact)
            case UniquenessNotProven():
                self._warn_not_proven(fact)
            case TermsDiffer():
                self._warn_of_terms(fact)
            case FitnessChanged():
                level = logging.INFO if fact.is_fit else logging.WARNING
                words = "a singleton may be hosted here again" if fact.is_fit else "unfit to host"
                extra = {"singleton": fact.type_name, "why": fact.explain}
                logger.log(level, words, extra=extra)
                event = "fit" if fact.is_fit else "unfit"
                self._write(event, singleton=fact.type_name, detail=fact.explain)
            case StateTooLarge():
                logger.error(
                    "the state of a singleton is not handed over: it is too large",
                    extra={
                        "singleton": fact.type_name,
                        "bytes": fact.byte_count,
                        "bytes_max": STATE_BYTES_MAX,
                    },
                )
            case SingletonStateChanged():
                logger.info(
                    "singleton",
                    extra={
                        "singleton": fact.type_name,
                        "state": fact.state,
                        "host": fact.host.address if fact.host else None,
                        "explain": fact.explain,
                    },
                )
            case RegionNotAdmitted() | ShardsNotProven() | ShardsMoved() | TermBegan():
                self._sharding_fact(fact)
            case ContactChanged() | DowningDecided() | DowningUnsettled() | DowningDoubted():
                self._downing_fact(fact)
            case _:
                self._membership_fact(fact)
        self.runtime.events.publish(fact)

    def _sharding_fact(
        self, fact: RegionNotAdmitted | ShardsNotProven | ShardsMoved | TermBegan
    ) -> None:
        name = fact.type_name
        match fact:
            case RegionNotAdmitted():
                extra = {"sharded_type": name, "why": fact.explain}
                logger.error("a region is not admitted: its shards stay elsewhere", extra=extra)
                self._write("region_refused", singleton=name, detail=fact.explain)
            case ShardsNotProven():
                silent = " ".join(node.address for node in fact.silent_peers)
                logger.warning(
                    "shards are allocated anew although it is not proven that nobody runs them",
                    extra={
                        "sharded_type": name,
                        "silent_peers": silent,
                        "waited_s": round(fact.waited_s, 3),
                    },
                )
                self._write("shards_not_proven", singleton=name, detail=silent)
            case TermBegan():
                logger.info(
                    "a coordinator begins a term",
                    extra={"sharded_type": name, "term": fact.number, "why": fact.why},
                )
                self._write("term", singleton=name, detail=f"{fact.number} {fact.why}")
            case ShardsMoved():
                numbers = " ".join(map(str, fact.shards))
                self._write("shards", singleton=name, detail=f"{fact.node.address} {numbers}")

    def _downing_fact(
        self, fact: ContactChanged | DowningDecided | DowningUnsettled | DowningDoubted
    ) -> None:
        match fact:
            case ContactChanged():
                name = "authority_gained" if fact.held else "authority_lost"
                level = logging.INFO if fact.held else logging.WARNING
                self._say(name, fact.explain, level=level)
            case DowningDecided():
                nodes = " ".join(node.address for node in fact.downed)
                detail = f"{fact.kind}: {nodes or 'nobody'}: {fact.explain}"
                self._say("downing_decided", detail, level=logging.WARNING)
            case DowningUnsettled():
                logger.error(
                    "members are unreachable and nothing can be decided",
                    extra={"for_s": round(fact.for_s, 1), "explain": fact.explain},
                )
                self._write("downing_unsettled", detail=fact.explain)
            case DowningDoubted():
                for warning in fact.warnings:
                    logger.warning("the downing strategy does not fit", extra={"why": warning})

    def _membership_fact(self, fact: object) -> None:
        match fact:
            case MemberChanged():
                node, status = fact.member.id, fact.member.status.name.lower()
                if fact.member.status is Status.DOWN:
                    self.runtime.node_removed(node, left=fact.member.cause is Cause.LEFT)
                name = "downed" if fact.member.status is Status.DOWN else f"member_{status}"
                lost = fact.member.status is Status.DOWN and fact.member.cause is not Cause.LEFT
                self._say(
                    name,
                    f"{node.address} {node.uid:016x} {fact.member.cause.name.lower()}",
                    level=logging.WARNING if lost else logging.INFO,
                )
            case MemberRemoved():
                self.runtime.node_removed(fact.id, left=fact.cause is Cause.LEFT)
                detail = f"{fact.id.address} {fact.id.uid:016x} {fact.cause.name.lower()}"
                self._say("member_removed", detail)
            case ReachabilityChanged():
                if fact.reachable:
                    self.runtime.node_reachable(fact.id)
                name = "reachable" if fact.reachable else "unreachable"
                level = logging.INFO if fact.reachable else logging.WARNING
                self._say(name, f"{fact.id.address} {fact.id.uid:016x}", level=level)
            case LinkChanged():
                name = "link_works" if fact.works else "link_fails"
                level = logging.INFO if fact.works else logging.WARNING
                self._say(name, f"{fact.peer.address} {fact.peer.uid:016x}", level=level)
            case HeardNobody():
                logger.warning(
                    "no member says anything: most likely this node is cut off",
                    extra={"for_s": round(fact.for_s, 1)},
                )
            case ClusterFounded():
                if self.settings.state_dir is None:
                    logger.warning(
                        "bootstrapped a cluster without --state-dir; after a restart this member "
                        "cannot know that the cluster is still running, and may start a second one"
                    )
                self._say("founded", f"{fact.cluster_id:016x}")
            case ClusterJoined():
                self._say("joined", f"{fact.cluster_id:016x} {fact.by.address}")
            case IslandMet():
                self._say(
                    "island_met",
                    f"{fact.address} {fact.other_cluster_id:016x}",
                    level=logging.WARNING,
                )
            case SurvivorMet():
                logger.error(
                    "a part of this cluster has removed us, as we have removed it",
                    extra={
                        "member": fact.address,
                        "cause": fact.cause.name.lower(),
                        "its_size": fact.other_size,
                        "we_stop": fact.we_stop,
                    },
                )
                self._write("survivor_met", detail=f"{fact.address} {fact.other_size}")
            case ConvergenceBlocked():
                logger.warning("convergence is blocked", extra={"explain": fact.explain})
                self._write("blocked", detail=" ".join(node.address for node in fact.members))
            case LookingFor():
                self._say("looking", fact.explain)
            case BootstrapBlocked():
                self._warn_bootstrap_blocked(fact)
            case ClaimRefused():
                # A member of a moment ago is a stranger to who has not heard of it yet.
                usual = fact.reason == "no-standing"
                logger.log(
                    logging.INFO if usual else logging.WARNING,
                    "a claim about the membership is refused; further ones of this kind are only "
                    "counted",
                    extra={"reason": fact.reason, "peer": str(fact.sender)},
                )

    def _warn_bootstrap_blocked(self, fact: BootstrapBlocked) -> None:
        fix = "restart one member with --found (with --http, `python -m node bootstrap` works too)"
        if self.settings.http is not None:
            flags = ["--http", self.settings.http]
            if self.settings.http_token_file is not None:
                flags += ["--token-file", self.settings.http_token_file]
            fix = f"run `python -m node bootstrap {shlex.join(flags)}` for this member only"
        logger.warning(
            "bootstrap is blocked",
            extra={
                "for_s": round(fact.for_s),
                "explain": fact.explain,
                "fix": f"if you are sure that no cluster is running, {fix}",
            },
        )
        self._write("bootstrap_blocked", detail=fact.explain)

    def _say(self, event: str, detail: str, *, level: int = logging.INFO) -> None:
        logger.log(level, event.replace("_", " "), extra={"detail": detail})
        self._write(event, detail=detail)

    def _write(self, event: str, *, detail: str = "", singleton: str | None = None) -> None:
        if self._history is not None:
            self._history.write(event, detail=detail, singleton=singleton)

    def _write_instance(self, fact: InstanceChanged) -> None:
        if self._history is not None:
            token = self._singleton_tokens.get(fact.type_name)
            self._history.write(
                fact.event.value,
                singleton=fact.type_name,
                instance_id=instance_id(self.cluster.self_id, fact.attempt),
                token=None if token is None else str(token),
                detail=fact.detail,
            )

    def _warn_not_proven(self, fact: UniquenessNotProven) -> None:
        silent = ", ".join(node.address for node in fact.silent_peers)
        logger.warning(
            "hosting although uniqueness is not proven: silent peers may host too",
            extra={
                "singleton": fact.type_name,
                "silent_peers": silent,
                "waited_s": round(fact.waited_s, 3),
            },
        )
        self._write("not_proven", detail=f"{fact.type_name} {silent}")

    def _warn_of_terms(self, fact: TermsDiffer) -> None:
        if fact.other is None:
            logger.info("singleton terms agree again", extra={"singleton": fact.type_name})
            return
        logger.warning(
            "not hosted here: all members must start it with the same role and lease, and a "
            "sharded type with the same shards and remember=",
            extra={
                "singleton": fact.type_name,
                "other": fact.other.address,
                "differs": fact.explain,
            },
        )
        detail = f"{fact.other.address} {fact.explain}"
        self._write("terms_differ", singleton=fact.type_name, detail=detail)


async def _call(hook: Hook | None) -> None:
    if hook is not None:
        result = hook()
        if result is not None:
            await result
