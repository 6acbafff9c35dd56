"""A reference to a sharded entity that looks up the entity's location on every send."""

from __future__ import annotations

from threading import get_ident
from typing import TYPE_CHECKING, Any

from lease.delays import Delay
from node.actors.calls.execution import EXECUTION, cancel_caller, is_dropped
from node.actors.ref import ActorRef
from node.errors import MessageError
from node.placement.entities.entity import escaped
from node.serialization.messages import KEYED, READ_ONLY, REPEATED, AskOf
from node.serialization.payloads import require_wire_name

if TYPE_CHECKING:
    from gossip.membership import NodeId
    from node.actors.calls.ask import LocalAsk
    from node.actors.mailbox import Delivery
    from node.actors.runtime import Runtime
    from node.placement.entities.region import Region


class EntityRef[M](ActorRef[M]):
    """The ref of the entity `entity_id`, wherever it runs. It never expires and can be sent.

    Its messages must be `@message` classes. They are buffered while the entity's shard is moving
    or has no host yet.
    """

    __slots__ = ("_away", "_passivation", "_region", "entity_id", "shard_id")
    _runtime: Runtime

    def __init__(self, runtime: Runtime, region: Region, entity_id: str) -> None:
        self.shard_id = region.shard_of(entity_id)
        super().__init__(runtime, None, region.prefix + escaped(entity_id), 0)
        self.entity_id = entity_id
        self._region = region
        self._passivation = region.lifecycle.passivation
        self._away: ActorRef[Any] | None = None  # the ref at its most recent remote host

    def _locate(self) -> ActorRef[Any]:
        """Return a ref to the entity's mailbox or host, or one that calls `route`."""
        if get_ident() != self._runtime._thread and self._runtime.check_thread():
            return super()  # type: ignore[return-value]  # a held message is located when it leaves
        region = self._region
        shard = region.here[self.shard_id]
        if shard is not None:
            entity = shard.entities.get(self.entity_id)
            if entity is not None:
                cell = entity.cell
                if cell is not None and not cell.closed:
                    passivation = self._passivation
                    entity.used = passivation.tick
                    if passivation.lru is not None:
                        passivation.lru.move_to_end(entity)
                    return cell.ref
        else:
            home = region.homes[self.shard_id]
            if home is not None:
                away = self._away
                if away is None or (away._node is not home and away._node != home):
                    away = self._away = ActorRef(self._runtime, home, self.path, 0)
                return away
        return super()  # type: ignore[return-value]  # ActorRef's methods, bound to this ref

    def route(self, delivery: Delivery) -> None:
        """Pass a message straight to the region. For internal use."""
        _check_registered(type(delivery.message))
        try:
            self._region.send(self.shard_id, self.entity_id, delivery)
        except MessageError:
            raise
        except Exception:  # noqa: BLE001 - a routing bug must not fail the sender
            self._runtime.routing_failed(delivery)

    def tell(self, message: M, sender: ActorRef[Any] | None = None) -> None:
        """Send a message without waiting; see `ActorRef.tell`."""
        if type(message) not in _REGISTERED:
            _check_registered(type(message))
        if EXECUTION.get() is None or not is_dropped(message):
            self._locate().tell(message, sender)

    async def send(
        self,
        message: M,
        sender: ActorRef[Any] | None = None,
        timeout_s: Delay | None = None,
    ) -> None:
        """Send a message with backpressure; see `ActorRef.send`."""
        if type(message) not in _REGISTERED:
            _check_registered(type(message))
        await super().send(message, sender, timeout_s)

    def post(self, delivery: Delivery) -> None:
        """Send a message with its credit to the entity's current location. For internal use."""
        self._locate().post(delivery)

    def destination(self) -> NodeId | None:
        return self._region.homes[self.shard_id]

    def window_group(self) -> str:
        """All entities of a type share one budget."""
        return self._region.prefix

    async def ask[T](self, message: AskOf[M, T], timeout_s: Delay = 5.0) -> T:
        """Send a message and return the reply; see `ActorRef.ask`."""
        if type(message) not in _REGISTERED:
            _check_registered(type(message))
            key = KEYED.get(type(message))
            if type(message) in READ_ONLY or (key and getattr(message, key) is not None):
                return await super().ask(message, timeout_s)  # each attempt calls `dispatch`
        if EXECUTION.get() is not None and is_dropped(message):
            await cancel_caller()
        return await self._locate().ask(message, timeout_s)

    def dispatch(self, message: object, pending: LocalAsk) -> None:
        """Send one attempt of an ask to the entity's current location. For internal use."""
        if pending.ticket and self._region.here[self.shard_id] is not None:
            super().dispatch(message, pending)  # through the region, which decides on admission
        else:
            self._locate().dispatch(message, pending)


_REGISTERED: set[type] = set()  # except the classes that `ask` may repeat


def _check_registered(cls: type) -> None:
    """Reject a class that cannot be sent to another member, even while the entity is local."""
    require_wire_name(cls)
    if cls not in REPEATED:
        _REGISTERED.add(cls)
