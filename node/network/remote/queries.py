"""Drop the queries of other members when their callers no longer wait.

A member remembers each query that it has received by the id of its copy, and also where it has
forwarded it, so a withdrawal follows the query to any queue. A lost one only lets the query run.
"""

from dataclasses import dataclass
from typing import Any

from gossip.membership import NodeId
from node.actors.calls.ask import WITHDRAWN, RemoteAsk, request_from
from node.actors.runtime import Runtime
from node.errors import MessageError
from node.network.remote.codec import WITHDRAW
from node.network.remote.links import Links

QUERIES_MAX = 65_536
KEPT_MAX_S = 600.0


@dataclass(slots=True)
class _Received:
    asker: RemoteAsk
    until: float
    forwarded_to: NodeId | None = None


class RemoteQueries:
    """The received queries that have no reply. It implements `node.actors.flow.sweeps.Queue`."""

    def __init__(self, runtime: Runtime, links: Links) -> None:
        self._runtime = runtime
        self._links = links
        self._received: dict[bytes, _Received] = {}

    def received(self, asker: RemoteAsk) -> None:
        """Remember a query."""
        if asker.request is not None and len(self._received) < QUERIES_MAX:
            until = self._runtime.clock() + min(KEPT_MAX_S, asker.life_s)
            self._received[asker.request] = _Received(asker, until)
            self._runtime.sweeper.watch(self)

    def forwarded(self, asker: RemoteAsk, node: NodeId) -> None:
        """Note that an ask is sent on, and that `asker` stands for it if it comes back."""
        if (entry := self._received.get(asker.request or b"")) is not None:
            entry.asker = asker
            entry.forwarded_to = node

    def withdraw(self, node: NodeId, request: bytes) -> None:
        """Tell a member that the copy which it was sent is no longer needed."""
        if node in self._links.cached:
            self._links.notify(node, (WITHDRAW, request, None))

    def read(self, _node: NodeId, raw: list[Any]) -> None:
        """Handle a withdrawal. Raises `MessageError` if it is malformed."""
        if (request := request_from(raw[1])) is None:
            raise MessageError("a withdrawal without a request id")
        if (entry := self._received.pop(request, None)) is not None:
            entry.asker.late_at = WITHDRAWN
            if entry.forwarded_to is not None:
                self.withdraw(entry.forwarded_to, request)

    def sweep(self, now: float) -> int:
        self._received = {
            request: entry
            for request, entry in self._received.items()
            if now < entry.until and not entry.asker.is_done
        }
        return len(self._received)
