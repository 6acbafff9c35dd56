"""What refs, and the modules below them, need of the `Runtime` and the `Cell` above them."""

from __future__ import annotations

import asyncio
import enum
import random
from collections.abc import Callable, Collection, Mapping
from typing import Any, Protocol, TypeVar

from gossip.membership import NodeId
from node.actors.ask import LocalAsk
from node.actors.authority import Gate
from node.actors.backlog import Backlog
from node.actors.driving import Driven
from node.actors.flow.credits import Credit
from node.actors.flow.sweeps import Sweeper
from node.actors.mailbox import Bounds, Delivery
from node.actors.meters import Meters
from node.actors.overload.waiting import WaitingCalls
from node.actors.parts import Supervisor
from node.actors.subscribing import Subscribing
from node.actors.timer_wheel import TimerWheel
from node.actors.tracer import Tracer
from node.errors import TenureError

R_contra = TypeVar("R_contra", contravariant=True)  # `ActorRef`


class Scheduler(Protocol):
    """The runtime's loop, clock and reports."""

    loop: asyncio.AbstractEventLoop
    clock: Callable[[], float]
    gate: Gate
    sweeper: Sweeper

    def check_thread(self) -> object: ...
    def count(self, name: str, number: int = 1) -> None: ...
    def log(self, text: str, path: str, **fields: Any) -> None: ...
    def abandon(self, coroutine: Driven, path: str, what: str = ...) -> None: ...


class Recipient(Protocol):
    """A local actor; `node.actors.cell` implements and documents it."""

    path: str
    closed: bool
    bounds: Bounds
    lifecycle: Supervisor

    @property
    def runtime(self) -> Scheduler: ...
    @property
    def parent(self) -> object: ...
    @property
    def children(self) -> Collection[Recipient]: ...
    @property
    def waiting_count(self) -> int: ...
    @property
    def is_keeping_up(self) -> bool: ...
    def put(self, item: object) -> TenureError | None: ...
    def offer(self, item: object) -> asyncio.Future[None] | None: ...
    def push(self, item: object) -> None: ...


class OutputGate(Protocol[R_contra]):
    """Holds back a persistent actor's messages. Its `Transaction` implements this."""

    def hold(self, ref: R_contra, message: object, sender: R_contra | None) -> None: ...
    def before_await(self, ref: R_contra) -> None: ...


class Presence(enum.Enum):
    """What a client knows of a member that it has sent a request to."""

    LIVE = "live"
    SILENT = "silent"  # it is listed, but has no working connection
    GONE = "gone"  # the other members no longer list it


class Probing(Protocol):
    """Deadlock probes between members; `node.remote.credits` implements and documents it."""

    def probe(self, node: NodeId, origin: NodeId, number: int, path: str, hops: int) -> None: ...


class Sending(Protocol[R_contra]):
    """Messages to other members; `node.remote.endpoint` implements and documents it."""

    @property
    def credits(self) -> Probing: ...
    def post(self, ref: R_contra, delivery: Delivery) -> None: ...
    def tell(self, ref: R_contra, message: object, sender: R_contra | None) -> None: ...
    def ask(self, ref: R_contra, message: object, ask: LocalAsk) -> None: ...
    def check(self, delivery: Delivery) -> None: ...
    async def room(self, node: NodeId) -> None: ...
    def forget(self, ask: LocalAsk) -> None: ...
    def link_to(self, node: NodeId) -> object: ...
    def presence(self, node: NodeId) -> Presence: ...


class Locating(Protocol):
    """The whereabouts of singletons and entities; see `node.actors.routing.PathRouter`."""

    def host_of(self, path: str) -> NodeId | None: ...
    def explain(self, path: str, ask: LocalAsk | None) -> tuple[str, str] | None: ...


class Diverting(Protocol):
    """Sends asks to stand-ins; `node.routing.stand_ins.diversion` implements and documents it."""

    prefixes: tuple[str, ...]  # only the paths that start with one of these need `cover`
    covered: dict[LocalAsk, Any]  # a copy that has ended may be removed, to free it sooner

    def cover(self, ask: LocalAsk, path: str, message: object, original: Any = None) -> bool: ...
    def hold_back(self, ask: LocalAsk, path: str, message: object) -> None: ...
    def presence(self, path: str, node: NodeId) -> Presence: ...


class Capacity(Protocol[R_contra]):
    """Backpressure; `node.actors.flow.windows` implements and documents it."""

    @property
    def waiting(self) -> Mapping[Any, object]: ...
    async def send(
        self, ref: R_contra, key: tuple[NodeId | None, str, int], delivery: Delivery
    ) -> None: ...
    def dequeued(self, delivery: Delivery, mailbox_max: int) -> None: ...
    def reclaim(self, delivery: object) -> Credit | None: ...


class Carrier(Scheduler, Protocol[R_contra]):
    """The delivery of messages; `node.actors.runtime` implements and documents it."""

    _thread: int
    self_id: NodeId | None
    rng: random.Random
    meters: Meters
    tracer: Tracer | None
    ask_timers: TimerWheel
    backlog: Backlog
    waiting: WaitingCalls
    feeds: Subscribing | None
    diversion: Diverting | None

    @property
    def here(self) -> NodeId: ...
    @property
    def is_closing(self) -> bool: ...
    @property
    def remote(self) -> Sending[R_contra]: ...
    @property
    def windows(self) -> Capacity[R_contra]: ...
    def check_thread(self, awaits: bool = False) -> OutputGate[R_contra] | None: ...
    def isolate(self, callback: Callable[..., object], *args: object) -> None: ...
    def key_time_s(self) -> float | None: ...
    def should_yield(self) -> bool: ...
    def router(self, path: str, uid: int) -> Locating | None: ...
    def cell_at(self, path: str, uid: int) -> Recipient | None: ...
    def deliver(self, delivery: Delivery, node: NodeId | None = None) -> None: ...
    def explain(self, ref: R_contra, ask: LocalAsk) -> tuple[str, str]: ...
