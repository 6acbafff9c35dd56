"""A connection between two simulated processes, shared by their transports and the network."""

from __future__ import annotations

import math
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Protocol

from gossip.membership import NodeId
from node.network.transport.interface import LinkMemory
from node.network.transport.lanes import Lane
from node.network.transport.outbox import ControlOutbox, DataOutbox

if TYPE_CHECKING:
    from node.network.transport.client_links import AcceptClient
    from node.testkit.processor import Processor

DELAY_S = (0.0002, 0.001)


@dataclass(slots=True, eq=False)
class Path:
    """One direction between two nodes. It carries the links that `source` dials to `target`.

    `delay_s` is a frame's minimum and maximum delay. `loss` and `duplicate` are probabilities per
    frame. `reorder` lets frames overtake each other. A cut blocks frames and dials, but does not
    affect links in the other direction.
    """

    source: str
    target: str
    delay_s: tuple[float, float] = DELAY_S
    loss: float = 0.0
    duplicate: float = 0.0
    reorder: bool = False
    cut_at: float = math.inf
    is_severed: bool = False  # the cut also catches frames in flight
    rejects: bool = False  # the cut resets links and refuses dials, as the port of a dead process
    blocked_ports: set[int] = field(default_factory=set)  # see `SimNetwork.block_port`
    links: dict[Link, None] = field(default_factory=dict)
    dialling: dict[Link, None] = field(default_factory=dict)
    held: list[tuple[Link, bytes]] = field(default_factory=list)

    @property
    def is_cut(self) -> bool:
        """Whether the path is cut."""
        return self.cut_at < math.inf


@dataclass(slots=True, eq=False)
class Place:
    """A node's network endpoint, which survives restarts."""

    name: str
    host: str
    powered: bool = True


class Endpoint(Protocol):
    """A process as the network sees it; `node.testkit.transport` implements and documents it."""

    place: Place
    data_port: int
    versions: tuple[int, int]
    incoming: dict[Link, None]
    ended: bool
    when_ended: dict[object, Callable[[], None]]
    accept_client: AcceptClient | None
    processor: Processor | None
    overheard: list[tuple[Link, bytes]] | None

    @property
    def resumes_at(self) -> float: ...
    def interrupt(self, callback: Callable[..., object], *args: object) -> None: ...
    def established(self, link: Link, target: Endpoint) -> None: ...
    def refused(self, link: Link) -> None: ...
    def receive(self, link: Link, frame: bytes) -> None: ...
    def arrived(self, link: Link) -> None: ...
    def lose(self, link: Link) -> None: ...


class PieceFrame(bytes):
    """A two-part frame joined into one; the second part begins at `half`."""

    half: int


class Link:
    """A one-way connection. `target` is the process that accepted it."""

    outbox: ControlOutbox | DataOutbox

    def __init__(
        self, owner: Endpoint, path: Path, peer: NodeId, lane: Lane, port: int, memory: LinkMemory
    ) -> None:
        self.owner = owner
        self.peer = peer
        self.lane = lane
        self.lane_name = lane.value
        self.port = port
        self.path = path
        self.introduced_as = peer  # the owner's id, once established
        self.number = 0
        self.is_broken = False
        self.accepted = False  # the target accepted it as the owner's latest link
        self.target: Endpoint | None = None
        self.memory = memory  # the reader's state
        self.flying = 0  # bytes sent but not yet read
        self.last_arrival = 0.0
        self.has_heartbeat = False
        self.sent_at = 0.0  # on the owner's clock
        self.unacked_since = math.inf  # when the first undelivered frame was sent
        self.dirty = False
        self.is_closing = False  # the connection has ended, and the owner's loop is yet to hear
        self.ended = False
