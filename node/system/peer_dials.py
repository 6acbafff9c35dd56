"""Find out which peers the network still reaches, without the event loop and without waiting."""

from __future__ import annotations

import contextlib
import errno
import socket
from collections.abc import Iterable

from gossip.membership import NodeId

_ACCEPTED = (0, errno.EISCONN, errno.ECONNRESET)


class PeerDials:
    """One TCP connection to each peer's control port. It sends nothing.

    A peer is in neither set while its machine is silent.
    """

    def __init__(self, peers: Iterable[NodeId]) -> None:
        self.accepted: set[NodeId] = set()
        self.refused: set[NodeId] = set()
        self._pending: dict[NodeId, socket.socket] = {}
        for peer in peers:
            family = socket.AF_INET6 if ":" in peer.host else socket.AF_INET
            try:
                self._pending[peer] = socket.socket(family)
                self._pending[peer].setblocking(False)
            except OSError:  # a lack of descriptors is no sign of a partition
                self.accepted.add(peer)
        self.poll()

    def poll(self) -> None:
        """Add the replies that have arrived."""
        for peer, dial in list(self._pending.items()):
            # The first call starts the connection, and each later one reports its state.
            with contextlib.suppress(OSError):
                code = dial.connect_ex((peer.host, peer.port))
                if code in _ACCEPTED or code == errno.ECONNREFUSED:
                    (self.accepted if code in _ACCEPTED else self.refused).add(peer)
                    self._pending.pop(peer).close()

    def close(self) -> None:
        """Give up the connections that have had no reply."""
        for dial in self._pending.values():
            dial.close()
