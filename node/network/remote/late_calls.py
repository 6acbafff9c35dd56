"""Tell another member that one of its calls began late; see `node.actors.overload.chains`.

The first two fields of a notice are padding, because the others are read by position.
"""

from math import inf
from typing import Any

from gossip.membership import NodeId
from node.actors.calls.ask import LocalAsk
from node.actors.runtime import Runtime
from node.network.remote.codec import LATE_CALL
from node.network.remote.links import Links


class LateCalls:
    """A notice that is lost only delays the limit."""

    def __init__(self, runtime: Runtime, links: Links, asks: dict[int, LocalAsk]) -> None:
        self._runtime = runtime
        self._links = links
        self._asks = asks

    def send(self, node: NodeId, corr: int, waited_s: float) -> None:
        """Notify a member to which there is a link."""
        if node in self._links.cached:
            self._links.notify(node, (LATE_CALL, inf, True, corr, waited_s))

    def read(self, node: NodeId, raw: list[Any]) -> None:
        """Handle a notice about a call that is still pending."""
        match raw[3:5]:
            case [int(corr), float(waited_s)] if corr in self._asks:
                self._runtime.admission.report_late(self._asks[corr], waited_s)
