"""Find out which peers the network still reaches, without the event loop and without waiting."""

from __future__ import annotations

import contextlib
import errno
import socket
from collections.abc import Iterable

from gossip.membership import NodeId

# A refusal or a reset has crossed the network too.
_REPLIES = (errno.EISCONN, errno.ECONNREFUSED, errno.ECONNRESET, errno.EPIPE, 0)


class PeerDials:
    """One TCP connection to each peer's control port. It sends nothing."""

    def __init__(self, peers: Iterable[NodeId]) -> None:
        self._peers = set(peers)
        self._silent: dict[NodeId, socket.socket] = {}
        for peer in self._peers:
            family = socket.AF_INET6 if ":" in peer.host else socket.AF_INET
            with contextlib.suppress(OSError):  # a lack of descriptors is no sign of a partition
                self._silent[peer] = socket.socket(family)
                self._silent[peer].setblocking(False)
        self.replied()

    def replied(self) -> set[NodeId]:
        """Return the peers whose machines have replied so far."""
        for peer, dial in list(self._silent.items()):
            # The first call starts the connection, and each later one reports its state.
            with contextlib.suppress(OSError):
                if dial.connect_ex((peer.host, peer.port)) in _REPLIES:
                    self._silent.pop(peer).close()
        return self._peers - self._silent.keys()

    def close(self) -> None:
        """Give up the connections that have had no reply."""
        for dial in self._silent.values():
            dial.close()
