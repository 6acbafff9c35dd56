"""The messages and state that a stopping singleton or entity leaves to its successor."""

from collections.abc import Callable
from dataclasses import dataclass

from node.actors.actor import Actor
from node.actors.events import Terminated
from node.actors.flow.credits import KEPT
from node.actors.mailbox import Delivery, Signal
from node.actors.supervision import StopCause

HANDS_OVER = frozenset({StopCause.HANDED_OVER, StopCause.LEAVING, StopCause.STOPPED})
"""Graceful stops: no other instance can have run yet, so the state is current."""
GOES = HANDS_OVER | {StopCause.LEASE_LOST}
"""Stops after which another instance takes over, on this node or another."""


@dataclass
class HandOver:
    """Connects an actor to its predecessor and successor.

    `hand_back` receives the messages that were still queued at the stop. `state` holds the
    predecessor's state until it is restored, and this actor's state after it has stopped.
    `is_shared` is set when all entities of a region use one object: no state is passed, and
    every queued message is handed back, whichever instance it was addressed to.
    """

    hand_back: Callable[[list[Delivery]], None]
    state: bytes | None = None
    is_shared: bool = False

    def restore(self, actor: Actor) -> None:
        """Pass the predecessor's state, if any, to `actor`. It is offered only once."""
        state, self.state = self.state, None
        if state is not None:
            actor.restore_from_hand_over(state)

    def save(self, actor: Actor) -> None:
        """Keep the state of `actor` for its successor."""
        if not self.is_shared:
            state = actor.serialize_for_hand_over()
            if state is not None and not isinstance(state, bytes):
                raise TypeError(f"expected bytes or None, got {type(state).__name__}")
            self.state = state

    def return_messages(self, items: list[object], path: str) -> list[object]:
        """Hand back the mailbox items that a successor at `path` may handle; return the rest.

        They all get a credit, so that no buffer on the way refuses them.
        """
        back, rest = list[Delivery](), list[object]()
        for item in items:
            if isinstance(item, Delivery):
                is_private = isinstance(item.message, Terminated) or item.path != path
                if is_private or (item.uid and not self.is_shared):
                    rest.append(item)
                else:
                    item.uid = 0
                    item.credit = item.credit or KEPT
                    item.is_backlog = True
                    back.append(item)
            elif not self.is_shared or isinstance(item, Signal):
                rest.append(item)
            else:
                back.append(Delivery(item, None, None, path, credit=KEPT, is_backlog=True))
        if back:
            self.hand_back(back)
        return rest
