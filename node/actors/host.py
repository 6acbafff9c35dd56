"""What a cell and its parts need of the `Runtime`, which implements and documents it."""

from __future__ import annotations

import contextvars
from collections import deque
from collections.abc import Callable
from typing import Any, Protocol, TypeVar

from node.actors.ask import Asker
from node.actors.carrier import Carrier, OutputGate
from node.actors.diagnostics import Diagnostics
from node.actors.events import Why
from node.actors.mailbox import Bounds, Delivery
from node.actors.outcomes import Outcomes, Repeat
from node.actors.publishing import Publishing
from node.actors.ref import ActorRef
from node.actors.supervision import StopReason, Supervision

C = TypeVar("C")  # `Cell`
C_contra = TypeVar("C_contra", contravariant=True)


class Checks(Protocol):
    """`node.monitoring.mistakes` implements and documents it."""

    def entity_class(self, cls: type) -> None: ...
    def started(self, cell: Any, args: tuple[object, ...]) -> None: ...
    def rested(self, cell: Any) -> None: ...
    def ending(self, cell: Any) -> None: ...


class Watching(Protocol[C_contra]):
    """`node.actors.watches` implements and documents it."""

    def watch(self, cell: C_contra, ref: ActorRef[Any]) -> None: ...
    def unwatch(self, cell: C_contra, ref: ActorRef[Any]) -> None: ...


class Admitting(Protocol[C_contra]):
    """`node.actors.overload.admission` implements and documents it."""

    def admits(self, delivery: Delivery, actor: type[Any], cell: C_contra | None) -> bool: ...
    def expired(self, delivery: Delivery, cell: C_contra) -> None: ...


class Host(Carrier[ActorRef[Any]], Protocol[C]):
    """The run queue, the registry of actors, and the reports about them."""

    context: contextvars.Context
    wall_clock: Callable[[], float]
    checks: Checks | None
    diagnostics: Diagnostics
    outcomes: Outcomes
    publishing: Publishing[C]
    turns: deque[Callable[[], None]]
    is_idle: bool
    looked_at: float
    until: float
    stop_timeout_s: float
    blocked_after_s: float
    output: OutputGate[ActorRef[Any]] | None

    @property
    def watches(self) -> Watching[C]: ...
    @property
    def admission(self) -> Admitting[C]: ...
    def ready(self, turn: Callable[[], None]) -> None: ...
    def pump_soon(self) -> None: ...
    def step(self) -> None: ...
    def hold_output(self, gate: OutputGate[ActorRef[Any]]) -> int: ...
    def release_output(self, thread: int) -> None: ...
    def create_cell(
        self,
        cls: type[Any],
        args: tuple[object, ...],
        parent: C | None,
        name: str | None,
        supervision: Supervision | None,
        bounds: Bounds,
        persistence_id: str | None,
    ) -> C: ...
    def stop(self, ref: ActorRef[Any], *, drain: bool = True) -> None: ...
    def begin_copy(self, cell: C, item: object, asker: Asker) -> Repeat | None: ...
    def cell_gone(self, cell: C, reason: StopReason) -> None: ...
    def entity_of(self, path: str) -> tuple[str, int] | None: ...
    def send(self, ref: ActorRef[Any], delivery: Delivery) -> None: ...
    def dead_letter(self, item: object, path: str, why: Why, detail: str = "") -> None: ...
    def actor_failed(self, cell: C, error: BaseException, during: str, outcome: str) -> None: ...
    def loop_blocked(self, path: str, handler: str, took_s: float, messages_max: int) -> None: ...
    def turn_failed(self, turn: Callable[[], None], error: Exception) -> None: ...
    def interrupt(self, error: KeyboardInterrupt) -> None: ...
