"""The interface between a member and its sockets, implemented by ZeroMQ and by the simulator."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import TYPE_CHECKING, Any, Protocol

from gossip.frozen import frozen
from gossip.membership import NodeId
from node.network.transport.chunking import Piece, Streams
from node.network.transport.client_links import AcceptClient
from node.network.transport.interning import Names
from node.network.transport.lanes import Lane
from node.serialization.shape_tables import ReceivedShapes

if TYPE_CHECKING:
    from gossip.events import DialOutcome


class LinkMemory:
    """The receiver's state for one incoming data connection: interned names and partial messages.

    `cells` (actors and entities) and `unpackers` are fast lookups by target and tag number. `names`
    has every definition.
    """

    __slots__ = ("cells", "names", "shapes", "streams", "unpackers")

    def __init__(self, message_bytes_max: int) -> None:
        self.names: dict[int, object] = {}
        self.cells: dict[int, Any] = {}
        self.unpackers: dict[int, Callable[[Any], object]] = {}
        self.shapes = ReceivedShapes()
        self.streams = Streams(message_bytes_max)


class DataLink(Protocol):
    """An outgoing data connection to one peer. After a failed connection attempt it reports itself
    as full until an attempt succeeds, so that senders fail at once.

    `version` is the negotiated protocol version. `names` holds the interned names. While
    `is_streaming` is true, messages may overtake each other and so must not depend on `names`.
    """

    version: int
    names: Names
    is_streaming: bool
    urgent_count: int  # asks and replies in the current frame, counted by the sender
    takes_short: bool  # true if the link is open, has capacity, and is not streaming
    is_ended: bool

    @property
    def is_full(self) -> bool:
        """Whether the link refuses further messages."""

    @property
    def is_busy(self) -> bool:
        """Whether the link is full only because of its queue."""

    @property
    def takes_answers(self) -> bool:
        """Whether the link has capacity for replies."""

    def send(self, payload: bytes, item: object, key: str) -> None:
        """Queue a message for the recipient `key`; the link must not be full. If the message is
        never sent, `Inbox.data_dropped` receives `item`.
        """

    def send_short(self, payload: bytes, item: object) -> None:
        """Queue a message in short form; `takes_short` must be true."""

    def hurry(self) -> None:
        """Flush now instead of at the end of this loop iteration."""

    def send_piece(self, piece: Piece, item: object) -> None:
        """Queue a large message that fits in one chunk; `takes_short` must be true."""

    def send_large(self, envelope: bytes, parts: Sequence[bytes], item: object, key: str) -> None:
        """Queue a large message to be sent in chunks (`node.network.transport.chunking`)."""

    def revise(self, replace: Callable[[object], bytes | None]) -> int:
        """Offer each queued item to `replace`, which returns None to keep its message, or the bytes
        to send in its place, if any. Return the number of messages left."""

    async def room(self) -> None:
        """Wait until the link accepts messages again or has ended."""


@frozen
class LinkRecord:
    """The state of an outgoing link: "up", "dialling", or "failing" after a failed attempt."""

    peer: NodeId
    lane: Lane
    state: str
    waiting_bytes: int


class Inbox(Protocol):
    """The receiver of a transport's callbacks, all of which run on the event loop."""

    def control_head(self) -> bytes:
        """Return the header for a control frame that is about to be sent."""

    def data_head(self, version: int, is_piece: bool) -> bytes:
        """Return the header for a data frame that is about to be sent."""

    def control_frame(self, sender: NodeId, frame: bytes) -> None:
        """Handle a control frame, header included, from a peer that completed the handshake."""

    def data_frame(self, sender: NodeId, frame: bytes, memory: LinkMemory) -> None:
        """Handle a data frame: a header followed by one or more msgpack envelopes."""

    def data_piece(
        self, sender: NodeId, frame: bytes, data: memoryview, memory: LinkMemory
    ) -> None:
        """Handle one chunk of a large message; `frame` holds the frame and chunk headers."""

    def turn_begin(self) -> None:
        """Prepare for a batch of frames; `turn_end` follows in the same callback."""

    def turn_end(self) -> None:
        """Finish a batch of frames, and run the actors that it woke."""

    def link_lost(self, peer: NodeId, lane: Lane) -> None:
        """Handle the end (EOF or RST) of an established outgoing link."""

    def frame_refused(self, lane: Lane, reason: str, detail: str) -> None:
        """Count invalid input by `reason`, and log it once per reason."""

    def data_dropped(self, peer: NodeId, item: object) -> None:
        """Handle a queued item whose link ended or never connected."""


class SideLane(Protocol):
    """The control lane, for a thread that runs while the event loop may be blocked.

    It uses only the connections that the loop has made or accepted. No method waits for a peer.
    """

    def read_ahead(self, has_time: Callable[[], bool]) -> list[tuple[NodeId | None, bytes]]:
        """Return the new frames of other members, each with its sender. The loop still gets them.

        A process that the loop has not accepted yet appears as the sender None.
        """

    def is_linked(self, peer: NodeId) -> bool:
        """Return whether links exist in both directions."""

    def send(self, to: NodeId, frame: bytes) -> None:
        """Send a whole frame at once, or drop it."""


class Transport(Protocol):
    """A member's sockets: one listener per lane, and one-way links that connect on first use.

    A link is keyed by the peer's full `NodeId`. Its handshake names the intended uid (0 for any),
    and a process with another uid drops everything on it. No peer can make a method raise.
    """

    host: str  # the address and the ports are the advertised ones
    control_port: int
    data_port: int
    is_mapped: bool  # after `bind`: connections may pass through a port mapping or a proxy
    versions: tuple[int, int]  # oldest and newest supported protocol version
    public_key: bytes  # empty without keys

    async def bind(self) -> None:
        """Bind both lanes and set the ports. Raises `AddressInUseError`."""

    def open(self, self_id: NodeId, inbox: Inbox) -> None:
        """Start delivering to `inbox`, after `bind`.

        A second call changes only the identity, and closes the links that used the previous one.
        """

    def serve_clients(self, accept: AcceptClient) -> None:
        """Pass the connections of clients on both lanes to `accept`, after `bind`."""

    def learn(
        self, peer: NodeId, data_port: int, protocol_max: int, public_key: bytes = b""
    ) -> None:
        """Record a peer's data port, newest protocol version and key from its member record.

        A record is refused if its key differs from the one that the peer's connections use.
        """

    def forget(self, peer: NodeId) -> None:
        """Forget a former member, so that another process at its address may use another key."""

    def key_of(self, peer: NodeId) -> bytes:
        """Return the key that the record of `peer` must have, or empty bytes if there is none."""

    def dial_faults(self) -> dict[str, str]:
        """Return, by `host:port`, the connection refusals that an operator must fix. A successful
        connection clears its entry.
        """

    def refusals(self) -> dict[str, str]:
        """Return the dial faults of the addresses at which a running process refuses this node."""

    def send_control(self, to: NodeId, payload: bytes) -> None:
        """Queue a msgpack message, to be sent in one frame with the others of this iteration."""

    def side_lane(self) -> SideLane:
        """Return the control lane for the use of one other thread, after `open`."""

    def keep_links(self, peers: Iterable[NodeId]) -> None:
        """Keep the control links to exactly these peers open, reconnecting as needed. Heartbeats
        end the link to a frozen process.

        Other control links close when idle or too numerous, without data loss or a `link_lost`
        call, and reconnect on the next send.
        """

    def data_link(self, to: NodeId) -> DataLink | None:
        """Return the data link to a peer, connecting if needed. Returns None if the peer's data
        port is unknown or the link limit is reached.
        """

    def counters(self) -> dict[str, int]:
        """Return the totals sent, received and dropped."""

    def link_records(self) -> list[LinkRecord]:
        """Return the state of every outgoing link."""

    def close_links(self, peer: NodeId) -> None:
        """Close the outgoing links to `peer` and drop their queues."""

    def close_data_link(self, peer: NodeId) -> None:
        """Like `close_links`, for the data lane only."""

    async def dial(self, host: str, port: int, timeout_s: float) -> DialOutcome:
        """Open a TCP connection, close it at once and return the outcome."""

    async def flush(self, timeout_s: float) -> None:
        """Wait at most `timeout_s` for all queues to be passed to the sockets."""

    async def close(self) -> None:
        """Close all sockets, the control listener last."""
