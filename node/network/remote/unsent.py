"""The messages that wait in a link's queue: what stands for them there, and when they expire."""

import functools

from gossip.membership import NodeId
from node.actors.calls.ask import time_left_s
from node.actors.events import Why
from node.actors.flow.sweeps import is_expired
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime
from node.network.remote.links import Links

# A message in general form is queued as its `Delivery`. One in short form is queued as a tuple,
# which is cheaper: (TOLD, ref, message, sender), or (ASKED, ref, message, ask, definitions).
TOLD = sentinel("TOLD")
ASKED = sentinel("ASKED")


def delivery_of(item: object) -> Delivery | None:
    """Return the message that a queued item stands for, or None if it is something else."""
    if isinstance(item, Delivery):
        return item
    if isinstance(item, tuple) and item[0] is TOLD:
        return Delivery(item[2], item[3], None, item[1].path, item[1].uid)
    if isinstance(item, tuple) and item[0] is ASKED:
        return Delivery(item[2], None, item[3], item[1].path, item[1].uid)
    return None


class QueuedAsks:
    """The asks in the queues of all links. It implements `node.actors.flow.sweeps.Queue`."""

    def __init__(self, runtime: Runtime, links: Links) -> None:
        self._runtime = runtime
        self._links = links

    def sweep(self, now: float) -> int:
        expired: list[tuple[NodeId, object]] = []

        def replace(node: NodeId, item: object) -> bytes | None:
            if type(item) is tuple and item[0] is ASKED and time_left_s(item[3], now) <= 0:
                expired.append((node, item))
                definitions: bytes = item[4]  # later messages depend on them
                return definitions
            if is_expired(item, now):
                expired.append((node, item))
                return b""
            return None

        length = sum(
            link.revise(functools.partial(replace, node))
            for node, link in list(self._links.cached.items())
        )
        for node, item in expired:
            delivery = delivery_of(item)
            assert delivery is not None
            self._runtime.dead_letter(delivery, f"{node.address}{delivery.path}", Why.EXPIRED)
        return length
