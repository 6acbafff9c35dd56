"""The interface between a member's listeners and the gateway that serves clients.

Unlike a link between members, a client's connection carries frames in both directions.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Protocol

# A member's frames begin differently, so release 0.1 refuses these as "no-hello".
CLIENT_HELLO = b"\xc1client"
CLIENT_DATA = b"\xc1>"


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
