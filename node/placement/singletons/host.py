"""Start and stop the singleton instances on this member."""

from __future__ import annotations

import functools
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from gossip.frozen import frozen
from node.actors.actor import Actor
from node.actors.events import ActorFailed
from node.actors.hand_over import HandOver
from node.actors.ref import ActorRef
from node.actors.supervision import StopCause, StopMode, StopReason, Supervision
from node.placement.singletons import PREFIX
from node.placement.singletons.proxy import SingletonProxies
from singleton.effects import StartInstance, StopInstance
from singleton.effects import StopCause as InstanceStop
from singleton.events import (
    InstanceFailed,
    InstanceStarted,
    InstanceStopped,
)

if TYPE_CHECKING:
    from node.actors.runtime import Runtime
    from node.placement.singletons.leases import SingletonLeases

_STOP_CAUSES = {
    InstanceStop.LEAVING: StopCause.LEAVING,
    InstanceStop.STOPPED: StopCause.STOPPED,
    InstanceStop.STOOD_DOWN: StopCause.HANDED_OVER,
    InstanceStop.LEASE_LOST: StopCause.LEASE_LOST,
}
_HURRY_EVERY_S = 0.1
_HURRY_HANDLED_MIN = 20  # messages per second; a slower drain saves few and risks the timeout


@frozen
class SingletonKind:
    """The arguments that a singleton was started with on this member."""

    actor: type[Actor]
    args: tuple[object, ...]
    role: str | None
    lease: object = None  # the `lease` argument
    supervision: Supervision | None = None
    mailbox_max: int | None = None


@dataclass(eq=False, repr=False)
class SingletonHost:
    """Starts and stops singleton instances as the state machines direct, and reports each outcome
    to `_feed`.
    """

    _runtime: Runtime
    _proxies: SingletonProxies
    _leases: SingletonLeases
    _feed: Callable[[object], None]

    def __post_init__(self) -> None:
        self.kinds: dict[str, SingletonKind] = {}
        self.failures: dict[str, tuple[int, str]] = {}  # count and last error, until a start
        self.is_shutdown_cancelled: Callable[[], bool] = lambda: False
        self._stopping: dict[tuple[str, int], tuple[float, int]] = {}  # since when, mailbox size
        self._refs: dict[tuple[str, int], ActorRef[Any]] = {}
        self._runtime.events.subscribe(ActorFailed, self._failed)

    def start_instance(self, effect: StartInstance) -> None:
        """Spawn the instance, and report a failure to do so as `InstanceFailed`."""
        name, attempt = effect.type_name, effect.attempt
        kind = self.kinds[name]
        key = (name, attempt)
        hand_over = HandOver(
            lambda deliveries: self._proxies.hand_back(name, deliveries), effect.state
        )
        fence = self._leases.fences.get(name)

        def ended(reason: StopReason) -> None:
            if fence is not None:
                # This comes before the machine can release the lease.
                fence.instance_ended(is_shutdown_cancelled=self.is_shutdown_cancelled())
            self._ended(key, reason, hand_over.state)

        self._runtime.singletons.add(PREFIX + name)
        try:
            if fence is not None:
                fence.arm()
            self._refs[key] = self._runtime.spawn_at(
                PREFIX + name,
                kind.actor,
                kind.args,
                gated=True,
                authority=self._leases.authority(name),
                hand_over=hand_over,
                supervision=kind.supervision,
                mailbox_max=kind.mailbox_max,
                on_started=lambda: self._started(name, attempt),
                on_stopped=ended,
            )
            if fence is not None:
                fence.instance_spawned()
        except Exception as error:  # noqa: BLE001  # the machine must learn of any failure
            if fence is not None:
                fence.disarm()
            self._runtime.singletons.discard(PREFIX + name)
            event = InstanceFailed(name, attempt, f"{type(error).__name__}: {error}")
            self._runtime.loop.call_soon(self._feed, event)

    def stop_instance(self, effect: StopInstance) -> None:
        """Ask the instance to stop. `InstanceStopped` follows after its `post_stop`."""
        key = (effect.type_name, effect.attempt)
        ref = self._refs.get(key)
        if ref is None or (cell := self._runtime.cell_at(ref.path, ref.uid)) is None:
            event = InstanceStopped(*key, effect.reason)
            self._runtime.loop.call_soon(self._feed, event)
            return
        self._stopping.setdefault(key, (self._runtime.loop.time(), len(cell.mailbox or ())))
        if effect.unguarded:
            self._leases.unguard(effect.type_name)
        reason = StopReason(_STOP_CAUSES[effect.cause], effect.reason)
        self._runtime.stop(ref, reason, at_once=effect.at_once)

    def hurry(self, last_at: float, *, has_successor: bool) -> None:
        """Cut the draining of stopping instances short, because the shutdown is running out of
        time.

        An instance stops after its current message if a successor can handle the rest, or if it
        drains too slowly. At `last_at` (loop time) it stops regardless, with its children.
        """
        loop, reason = self._runtime.loop, StopReason(StopCause.SHUTDOWN)
        is_last = loop.time() >= last_at
        for (name, attempt), (since, had) in sorted(self._stopping.items()):
            ref = self._refs[name, attempt]
            cell = self._runtime.cell_at(ref.path, ref.uid)
            if cell is None:
                continue
            count = len(cell.mailbox or ())
            is_slow = had - count < _HURRY_HANDLED_MIN * (loop.time() - since)
            if is_last:
                cell.stop(reason, StopMode.FINISH, subtree=True)
            elif is_slow or has_successor:
                cell.stop(reason, StopMode.FINISH)
        if self._stopping and not is_last:
            again = functools.partial(self.hurry, last_at, has_successor=has_successor)
            loop.call_later(_HURRY_EVERY_S, again)

    def _started(self, name: str, attempt: int) -> None:
        self.failures.pop(name, None)
        self._feed(InstanceStarted(name, attempt))

    def _failed(self, event: ActorFailed) -> None:
        """Count the failures that supervision handles, for `/singletons`."""
        if not event.path.startswith(PREFIX):
            return
        name, is_child, _ = event.path.removeprefix(PREFIX).partition("/")
        is_interrupted = (event.during, event.type_name) == ("post_stop", "KeyboardInterrupt")
        if is_interrupted and (fence := self._leases.fences.get(name)) is not None:
            fence.post_stop_interrupted(event.path)
        if not is_child:
            count = self.failures.get(name, (0, ""))[0]
            self.failures[name] = (count + 1, f"{event.type_name}: {event.text}")

    def _ended(self, key: tuple[str, int], reason: StopReason, state: bytes | None) -> None:
        self._refs.pop(key, None)
        self._runtime.singletons.discard(PREFIX + key[0])
        self._proxies.instance_ended(key[0])
        if key in self._stopping:
            del self._stopping[key]
            self._feed(InstanceStopped(*key, str(reason), state))
        else:
            self._feed(InstanceFailed(*key, str(reason)))
