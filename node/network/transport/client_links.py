"""The interfaces of a client's connection: its own socket, and the member's link and session.

Unlike a link between members, a client's connection carries frames in both directions.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:
    from node.network.transport.shared_keys import DialKeys

# A member's frames begin differently, so one port can serve both members and clients.
CLIENT_HELLO = b"\xc1client"
CLIENT_DATA = b"\xc1>"


class ClientSocket(Protocol):
    """A client's end of its connection to a member. It never reconnects."""

    def connect(self, number: str, port: int, keys: DialKeys | None) -> None:
        """Start connecting to a numeric address. Frames can be sent at once."""

    def send(self, frame: bytes) -> None:
        """Queue a frame. It is dropped if the connection has ended."""

    def close(self) -> None:
        """Close the socket without calling `ended`. Idempotent."""


class ClientSockets(Protocol):
    """Creates the sockets of one client."""

    def socket(
        self, receive: Callable[[bytes], None], ended: Callable[[str, bool], None]
    ) -> ClientSocket:
        """Return a socket that calls `receive(frame)`, and at last `ended(why, is_refusal)`."""

    def close(self) -> None:
        """Release what the sockets shared. Close every socket first."""


class ClientLink(Protocol):
    """A member's end of a client's connection."""

    is_data_lane: bool

    def send(self, frame: bytes) -> bool:
        """Queue a frame without limit. Return False if the connection has ended."""

    def close(self) -> None:
        """End the connection and drop its unsent frames."""


class ClientSession(Protocol):
    """The receiver of one client's frames."""

    def receive(self, data: bytes) -> None:
        """Handle a frame, without its prefix."""

    def close(self, reason: str) -> None:
        """End the session and its link. `reason` is a counter key."""


AcceptClient = Callable[[ClientLink, bytes], ClientSession]
"""Opens a session for a link and the content of its first frame."""
