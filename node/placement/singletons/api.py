"""The public API of cluster singletons, `system.cluster.singleton`."""

from __future__ import annotations

import asyncio
import functools
import math
import zlib
from collections.abc import Callable
from dataclasses import dataclass, fields, replace
from typing import (
    TYPE_CHECKING,
    Any,
    Literal,
    TypedDict,
    Unpack,
    cast,
    overload,
)

from gossip.membership import NodeId
from lease.delays import Delay, seconds
from node.actors.actor import Actor, ActorClass
from node.actors.declaring.keywords import by_keyword
from node.actors.declaring.spawning import is_persistent
from node.actors.flow.limits import bounds_of
from node.actors.gating.interpreter_check import check_interpreter
from node.actors.ref import ActorRef
from node.actors.supervision import Escalate, Restart, Resume, Stop, Supervision
from node.control.core import NodeCore, ProxyRequested
from node.control.leases.store_names import StoreNames
from node.errors import SettingsError
from node.placement.singletons import PREFIX
from node.placement.singletons.declaration import SingletonType, resolve_singleton
from node.placement.singletons.host import SingletonHost, SingletonKind
from node.placement.singletons.proxy import SingletonProxies
from node.placement.stand_ins.refusals import check_stand_ins
from node.serialization.definitions import note_started
from node.serialization.lazy_imports import resolve_in_class
from node.serialization.signatures import signature_of
from node.settings.process_ends import is_self_fencing
from singleton.events import (
    MoveRequested,
    SingletonStateChanged,
    StartRequested,
    StopRequested,
)
from singleton.machine import SingletonMachine
from singleton.settings import SingletonSettings, terms_of

if TYPE_CHECKING:
    from lease import Lease, LeaseBackend
    from node.actors.runtime import Runtime
    from node.control.leases.registry import Leases
    from node.placement.singletons.leases import SingletonLeases
    from node.settings.model import Settings

MOVE_RESEND_S = 0.5
MOVE_KEPT_S = 5.0  # of a move's timeout, or half of it, which jobs leave for the hand-over


class SingletonOptions(TypedDict, total=False):
    """The options that `Singletons.start` and `ActorSystem.host` share."""

    hand_over_timeout_s: Delay | None
    buffer_size: int | None
    restart_on_termination: bool
    lease: str | bool | LeaseBackend | None
    acquire_retry_interval_s: Delay | None
    on_lease_lost: Literal["stop", "drain"]
    supervision: Supervision | None
    mailbox_max: int | None


@dataclass(eq=False, repr=False)
class Singletons:
    """`system.cluster.singleton`: actors of which the cluster runs one instance."""

    _runtime: Runtime
    _host: SingletonHost
    _proxies: SingletonProxies
    _held: SingletonLeases
    _settings: Settings
    _leases: Leases
    _core: NodeCore
    _feed: Callable[[object], None]

    def __post_init__(self) -> None:
        self.store_names = StoreNames()
        self._leased_as: dict[str, object] = {}  # the `lease` argument of each leased type
        self._proxies.reach = self._reach
        self._proxies.role_of = self._role_of

    @overload
    def start[M](
        self,
        declared: SingletonType[M],
        /,
        *,
        actor: ActorClass[()],
        **options: Unpack[SingletonOptions],
    ) -> ActorRef[M]: ...
    @overload
    def start[M, *Args](
        self,
        declared: SingletonType[M],
        /,
        *,
        actor: ActorClass[*Args],
        args: tuple[*Args],
        **options: Unpack[SingletonOptions],
    ) -> ActorRef[M]: ...
    @overload
    def start(
        self,
        /,
        *,
        type_name: str,
        actor: type[Actor],
        args: tuple[object, ...] = (),
        role: str | None = None,
        **options: Unpack[SingletonOptions],
    ) -> ActorRef[Any]: ...
    @by_keyword('start(TYPE, actor=Class, args=(…)), or type_name="name" in place of TYPE')
    def start(
        self,
        declared: SingletonType[Any] | None = None,
        /,
        *,
        type_name: str | None = None,
        actor: Any,
        args: tuple[object, ...] = (),
        role: str | None = None,
        hand_over_timeout_s: Delay | None = None,
        buffer_size: int | None = None,
        restart_on_termination: bool = True,
        lease: str | bool | LeaseBackend | None = None,
        acquire_retry_interval_s: Delay | None = None,
        on_lease_lost: Literal["stop", "drain"] = "stop",
        supervision: Supervision | None = None,
        mailbox_max: int | None = None,
    ) -> ActorRef[Any]:
        """Make this member a candidate to host `actor(*args)`, and return the singleton's ref.

        The ref works at once, wherever the instance runs, and a repeated call returns the same one.
        docs/leader.md has the guarantees. `declared` takes the place of `type_name` and `role`.

        Args:
            role: Only members with this role host the singleton.
            hand_over_timeout_s: At protection level none, how long a new host waits for members
                that do not reply. After that, both sides of a partition run an instance.
            buffer_size: The limit for tells and asks that wait for a host; more are dead letters.
            restart_on_termination: Whether an instance that stops by itself is restarted here,
                after a backoff.
            lease: The instance runs only while it holds this lease: True for the system's store, a
                store's URL, a `Lease` or `LeaseBackend`, False for none, or None to follow
                `Settings.protection`. A member with a different store, name, TTL or role is not
                eligible. The instance takes no new message in the lease's last `drain_s`.
            acquire_retry_interval_s: The interval between attempts to acquire a held lease, and
                the wait from an instance's termination until its lost lease is requested again.
            on_lease_lost: "stop" returns the unhandled messages to the proxy for the next instance.
                "drain" handles them with `authority.held` False, *while another instance may
                already run*, unless the loss was noticed late or the member has no contact.
            supervision: Handles the instance's failures, as in `ActorSystem.spawn`. If a failing
                message stops the instance, its other messages go to the next one.
            mailbox_max: The limit for the instance's mailbox. Beyond it a tell becomes a dead
                letter, an ask fails with `MailboxFullError`, and `send` waits.

        Raises:
            SettingsError: An argument is invalid, or conflicts with an earlier start, or the
                singleton has a lease and self-fencing cannot work on this system.
            TypeError: The actor's constructor does not accept `args`, or `supervision` is invalid.
        """
        hand_over_timeout_s = seconds(hand_over_timeout_s)
        acquire_retry_interval_s = seconds(acquire_retry_interval_s)
        self._runtime.check_thread()
        type_name, role = resolve_singleton(declared, type_name, role)
        _check_actor(type_name, actor, args, supervision, mailbox_max)
        check_stand_ins(self._runtime, actor)
        chosen_lease = self._chosen_lease(lease)
        kind = SingletonKind(actor, tuple(args), role, chosen_lease, supervision, mailbox_max)
        self._check_unchanged(type_name, kind)
        settings = self._settings.singleton(role)
        chosen: dict[str, Any] = {
            "hand_over_timeout_s": hand_over_timeout_s,
            "buffer_size": buffer_size,
            "acquire_retry_interval_s": acquire_retry_interval_s,
        }
        try:
            settings = replace(
                settings,
                terms=terms_of(role),
                on_lease_lost=on_lease_lost,
                restart_on_termination=restart_on_termination,
                leased=kind.lease is not None,
                **{name: value for name, value in chosen.items() if value is not None},
            )
        except ValueError as error:
            raise SettingsError(f"singleton {type_name!r}: {error}") from error
        self._check_lease(type_name, kind)
        if kind.lease is not None:
            self._add_lease(type_name, kind)
            if is_self_fencing(self._settings) and self._may_host(kind):
                self._held.add_fence(type_name, actor, on_lease_lost)
            settings = self._under_lease(type_name, kind, settings, role)
        self._host.kinds[type_name] = kind
        proxy = self._proxies.get(type_name, buffer_size=settings.buffer_size)
        self._offer(type_name, kind, settings)
        return proxy.ref

    def _check_unchanged(self, type_name: str, kind: SingletonKind) -> None:
        known = self._host.kinds.get(type_name)
        if known is not None and known != kind:
            differs = " and ".join(
                each.name
                for each in fields(kind)
                if getattr(known, each.name) != getattr(kind, each.name)
            )
            raise SettingsError(
                f"type_name={type_name!r} is already started with a different {differs} "
                f"({known.actor.__qualname__}); use another name for the second singleton"
            )

    def _offer(self, type_name: str, kind: SingletonKind, settings: SingletonSettings) -> None:
        """Become a candidate. For a persistent actor that waits until the journal is agreed."""
        start = functools.partial(self._feed, StartRequested(type_name, settings))
        if self._may_host(kind):
            resolve_in_class(kind.actor)
        if self._may_host(kind) and self._runtime.stand_ins is not None:
            self._runtime.stand_ins.offer(PREFIX + type_name, kind)
        if not self._needs_journal(kind):
            start()
            return
        persistence = self._runtime.persistence()
        if not persistence.is_hosting(type_name):
            self.follow(type_name, kind.role)
        stop = functools.partial(self._feed, StopRequested(type_name, is_by_user=False))
        persistence.host(type_name, type_name, kind.actor, start, stop)

    def _needs_journal(self, kind: SingletonKind) -> bool:
        return is_persistent(kind.actor) and self._may_host(kind)

    def _may_host(self, kind: SingletonKind) -> bool:
        return kind.role in (None, *self._settings.roles)

    def _chosen_lease(self, lease: object) -> object:
        """Return the lease to use, or None. A backend counts even if it is falsy."""
        given = self._settings.leases_singletons if lease is None else lease
        return (given or None) if isinstance(given, int | str) else given

    def _check_lease(self, type_name: str, kind: SingletonKind) -> None:
        """Refuse another lease, because the one from the first start may still be held."""
        known = self._leased_as.get(type_name)
        if known is not None and known != kind.lease:
            raise SettingsError(
                f"type_name={type_name!r} was started here with a different lease, which a member "
                "keeps until it exits; pass the same lease, or restart the member"
            )

    def _add_lease(
        self, type_name: str, kind: SingletonKind, *, is_coordinator: bool = False
    ) -> None:
        """Create the lease at the first start."""
        if type_name not in self._held.leases:
            check_interpreter(self._settings, has_lease=True)
            lease = self._lease_of(type_name, kind.lease, is_coordinator=is_coordinator)
            self._held.add(type_name, lease)
            self._leased_as[type_name] = kind.lease

    def _under_lease(
        self, type_name: str, kind: SingletonKind, settings: SingletonSettings, who: str | None
    ) -> SingletonSettings:
        """Add the lease to the configuration that all candidates must share. `who` describes the
        eligible members.
        """
        lease = self._held.leases[type_name]
        self.store_names.restarts[type_name] = lambda: self._offer(
            type_name, kind, self._under_lease(type_name, kind, settings, who)
        )
        store, named = self.store_names.shared(lease.store.identity), lease.settings
        terms = terms_of(who, store=store, lease=named.name, ttl_s=named.ttl_s)
        return replace(settings, terms=terms, lease_ttl_s=named.ttl_s)

    def _lease_of(self, type_name: str, given: object, *, is_coordinator: bool) -> Lease:
        # Type names contain no slash, so this cannot collide with another lease.
        name = f"{self._settings.cluster_name}/singleton/{type_name}"
        if given is True or isinstance(given, str):
            store = None if given is True else given
            return self._leases.lease(name, store=store, is_coordinator=is_coordinator)
        from lease.backend import why_no_backend

        if (why := why_no_backend(given)) is not None:
            raise SettingsError(
                f"singleton {type_name!r}: lease must be True, the URL of a store, a Lease, or an "
                f"object with acquire, release, check_alive and on_lost: {why}"
            )
        for other, used in self._leased_as.items():
            if used is given:
                raise SettingsError(
                    f"singleton {type_name!r}: this lease object already guards {other!r}, whose "
                    "release would end both: pass a separate lease for each"
                )
        return self._leases.manage(name, cast("LeaseBackend", given))

    def coordinator(
        self,
        type_name: str,
        *,
        role: str | None,
        lease: str | bool | LeaseBackend | None,
        shards: str,
        agreement: str = "",
    ) -> Callable[[], None]:
        """Validate a sharded type's coordinator, and return a function that starts it.

        The coordinator is a singleton whose instance is a state machine in `node.control.core`.
        Raises `SettingsError` without side effects.
        """
        kind = SingletonKind(Actor, (), role, self._chosen_lease(lease))
        who = f"{role or 'all'} with {shards}"
        if agreement:
            who = f"{who}, {zlib.crc32(agreement.encode()):08x}"  # every member record has it
        settings = replace(
            self._settings.singleton(role), terms=terms_of(who), leased=kind.lease is not None
        )
        self._check_lease(type_name, kind)
        if kind.lease is not None:
            self._add_lease(type_name, kind, is_coordinator=True)
            if kind.lease is True and self._settings.strategy() is not None:
                self._held.bind(type_name)
            settings = self._under_lease(type_name, kind, settings, who)

        def start() -> None:
            self._host.kinds[type_name] = kind
            self._feed(StartRequested(type_name, settings))

        return start

    def follow(self, type_name: str, role: str | None) -> None:
        """Track a singleton's location without hosting it or sending to it."""
        self._feed(ProxyRequested(type_name, self._settings.singleton(role)))

    def _role_of(self, type_name: str) -> list[str | None]:
        machine = self._core.singletons.get(type_name)
        return [] if machine is None else [machine.role]

    def _reach(self, type_name: str, role: str | None) -> ActorRef[Any]:
        if type_name in self._core.singletons:
            return self._proxies.get(type_name).ref
        return self.start_proxy(type_name=type_name, role=role)

    @overload
    def start_proxy[M](self, declared: SingletonType[M], /) -> ActorRef[M]: ...
    @overload
    def start_proxy(self, /, *, type_name: str, role: str | None = None) -> ActorRef[Any]: ...
    @by_keyword('start_proxy(TYPE) or start_proxy(type_name="name", role=…)')
    def start_proxy(
        self,
        declared: SingletonType[Any] | None = None,
        /,
        *,
        type_name: str | None = None,
        role: str | None = None,
    ) -> ActorRef[Any]:
        """Return the ref of a singleton without hosting it. Raises `SettingsError`."""
        self._runtime.check_thread()
        type_name, role = resolve_singleton(declared, type_name, role)
        settings = self._settings.singleton(role)
        proxy = self._proxies.get(type_name, buffer_size=settings.buffer_size)
        self._feed(ProxyRequested(type_name, settings))
        return proxy.ref

    @by_keyword('move(type_name="name", to="host:port")')
    async def move(self, *, type_name: str, to: str | None = None, timeout_s: Delay = 30.0) -> str:
        """Move the instance to the member at `host:port`, and return the new host's address.

        Without `to`, the oldest other candidate takes it. Any member that knows the singleton may
        call this. Running jobs first get their `drain_s`, as far as `timeout_s` allows. The
        instance then drains its mailbox while new messages are buffered, and it does not move back
        by itself.

        Raises:
            LookupError: The target is not eligible, or did not take over.
            TimeoutError: The move did not finish within `timeout_s`.
        """
        timeout_s = seconds(timeout_s)
        self._runtime.check_thread()
        machine = self._core.singletons.get(type_name)
        if machine is None:
            raise LookupError(f"unknown singleton {type_name!r}; use a member that started it")
        able = {node.address: node for node in machine.movable()}
        host = machine.host
        if host is not None and to == host.address:
            return to
        if host is None or not able or (to is not None and to not in able):
            who = f"to {to}: " if to is not None and host is not None else ""
            why = f"it can move to {', '.join(able) or 'no other member'}"
            if host is None:
                why = f"it has no host now: {machine.explain(self._runtime.gate.clock())}"
            raise LookupError(f"{type_name} was not moved; {who}{why}")
        target = able[to] if to is not None else next(iter(able.values()))
        drain_s = math.inf if timeout_s is None else max(timeout_s / 2, timeout_s - MOVE_KEPT_S)
        try:
            async with asyncio.timeout(timeout_s):
                await self._request_until_moved(machine, target, drain_s)
        except TimeoutError:
            explain = machine.explain(self._runtime.gate.clock())
            raise TimeoutError(
                f"{type_name} is not at {target.address} after {timeout_s:g} s: {explain}"
            ) from None
        return target.address

    async def _request_until_moved(
        self, machine: SingletonMachine, target: NodeId, drain_s: float
    ) -> None:
        """Repeat the request, which is not acknowledged, until the host has acted on it. It is not
        repeated after that, because each failed attempt leaves seconds without an instance.
        """
        name, was_tried = machine.type_name, False
        moved: asyncio.Future[None] = asyncio.get_running_loop().create_future()

        def check(host: NodeId | None) -> None:
            nonlocal was_tried
            is_tried = machine.is_promised_to(target)
            was_tried |= is_tried
            if host is None or moved.done():
                return
            if host == target:
                moved.set_result(None)
            elif target not in (machine.host, *machine.movable()):
                why = f"that member is no longer eligible, and {host.address} hosts it"
                moved.set_exception(LookupError(f"{name} was not moved to {target.address}: {why}"))
            elif was_tried and not is_tried:
                why = f"that member did not take over in time, and {host.address} hosts it"
                moved.set_exception(LookupError(f"{name} was not moved to {target.address}: {why}"))

        def changed(fact: SingletonStateChanged) -> None:
            if fact.type_name == name:
                check(fact.host)

        unsubscribe = self._runtime.events.subscribe(SingletonStateChanged, changed)
        try:
            while not moved.done():
                if machine.host is not None and not was_tried:
                    self._feed(MoveRequested(name, target, drain_s))
                await asyncio.wait([moved], timeout=MOVE_RESEND_S)
                check(machine.host)
        finally:
            unsubscribe()
        moved.result()

    @by_keyword('stop(type_name="name")')
    def stop(self, *, type_name: str) -> None:
        """Withdraw this member as a candidate until the next `start`. A local instance stops, and
        another member takes over. An unknown name is ignored.
        """
        self._runtime.check_thread()
        self._stop(type_name, is_by_user=True)

    def _stop(self, type_name: str, *, is_by_user: bool) -> None:
        self.store_names.restarts.pop(type_name, None)
        if kind := self._host.kinds.pop(type_name, None):
            if self._needs_journal(kind):
                self._runtime.persistence().withdraw(type_name)
            self._feed(StopRequested(type_name, is_by_user))


def _check_actor(
    type_name: str,
    actor: type[Actor],
    args: tuple[object, ...],
    supervision: Supervision | None,
    mailbox_max: int | None,
) -> None:
    check_actor(actor, args)
    check_strategy(supervision, "a singleton")
    check_mailbox_max(f"singleton {type_name!r}", mailbox_max)


def check_mailbox_max(what: str, mailbox_max: int | None) -> None:
    """Raise `SettingsError` for an invalid mailbox limit of the singleton or type `what`."""
    try:
        bounds_of(mailbox_max, None, None)
    except (TypeError, ValueError) as error:
        raise SettingsError(f"{what}: {error}") from None


def check_strategy(supervision: Supervision | None, what: str) -> None:
    """Raise `TypeError` for a strategy that an actor without siblings cannot have."""
    if supervision is not None and not isinstance(supervision, Restart | Stop | Resume | Escalate):
        raise TypeError(
            f"invalid supervision={supervision!r} for {what}: expected Restart(), Stop(), "
            "Resume() or Escalate()"
        )


def check_actor(actor: type[Actor], args: tuple[object, ...], *, takes_id: bool = False) -> None:
    """Raise `TypeError` now for what would otherwise fail much later, possibly on another
    member."""
    if not (isinstance(actor, type) and issubclass(actor, Actor)):
        raise TypeError(f"actor={actor!r} is not an Actor class; write actor=Counter, args=(…)")
    if not isinstance(args, tuple | list):
        raise TypeError(f"args={args!r} must be a tuple: write args=(…,)")
    note_started(actor)
    arguments = ("an-id", *args) if takes_id else args
    try:
        signature_of(actor).bind(*arguments)
    except TypeError as error:
        name = actor.__qualname__
        how = f" is built as {name}(entity_id, *args) with" if takes_id else ","
        fix = "; write __init__(self, entity_id, …), and take each of args" if takes_id else ""
        raise TypeError(f"actor={name}{how} args={tuple(args)!r}: {error}{fix}") from None
