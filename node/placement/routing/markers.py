"""Drain markers. A link keeps order, so a marker's reply shows that all before it has arrived."""

import asyncio
from collections.abc import Callable

from gossip.membership import NodeId
from node.actors.calls.ask import LocalAsk
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime
from node.serialization.schema import answer_schema

DRAIN_TIMEOUT_S = 1.0  # how long newer messages wait for a marker before order is given up


class Marker:
    """One marker on its way to `node`. `then` is called once it has arrived, failed or timed out,
    and never before the constructor has returned."""

    def __init__(
        self, runtime: Runtime, node: NodeId, delivery: Delivery, then: Callable[[], None]
    ) -> None:
        self._runtime = runtime
        self._then: Callable[[], None] | None = then
        self._timer: asyncio.TimerHandle | None = None
        schema = answer_schema(type(delivery.message))
        self._ask = delivery.asker = LocalAsk(runtime.loop.create_future(), schema)
        self._ask.future.add_done_callback(self._ended)
        runtime.forward(delivery, node)

    def time_out_in(self, timeout_s: float | None) -> None:
        """Start the timeout afresh, or stop it. A new marker has none."""
        if self._timer is not None:
            self._timer.cancel()
        if timeout_s is not None:
            self._timer = self._runtime.loop.call_later(timeout_s, self._ask.complete, True)

    def cancel(self) -> None:
        """Do not call `then`."""
        self._then = None
        self.time_out_in(None)

    def _ended(self, _future: object) -> None:
        self.time_out_in(None)
        self._runtime.remote.forget(self._ask)
        if self._then is not None:
            self._then()
