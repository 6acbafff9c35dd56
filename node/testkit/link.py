"""A connection between two simulated processes, shared by their transports and the network."""

from __future__ import annotations

import math
from typing import TYPE_CHECKING

from gossip.membership import NodeId
from node.transport.interface import Lane, LinkMemory
from node.transport.outbox import ControlOutbox, DataOutbox

if TYPE_CHECKING:
    from node.testkit.transport import SimTransport


class PieceFrame(bytes):
    """A two-part frame joined into one; the second part begins at `half`."""

    half: int


class Link:
    """A one-way connection. `target` is the process that accepted it."""

    outbox: ControlOutbox | DataOutbox

    def __init__(
        self, owner: SimTransport, peer: NodeId, lane: Lane, port: int, memory: LinkMemory
    ) -> None:
        self.owner = owner
        self.peer = peer
        self.lane = lane
        self.lane_name = lane.value
        self.port = port
        self.path = owner.network.path_to(owner.place, peer.host, port)
        self.introduced_as = peer  # the owner's id, once established
        self.number = 0
        self.is_broken = False
        self.accepted = False  # the target accepted it as the owner's latest link
        self.target: SimTransport | None = None
        self.memory = memory  # the reader's state
        self.flying = 0  # bytes sent but not yet read
        self.last_arrival = 0.0
        self.has_heartbeat = False
        self.sent_at = 0.0  # on the owner's clock
        self.unacked_since = math.inf  # when the first undelivered frame was sent
        self.dirty = False
        self.ended = False
