"""A member's records of its entities and shards, and the mapping from entity ids to paths.

An entity is an actor at `/sharding/<type>/<escaped id>`.
"""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from node.actors.actor import Actor
from node.actors.cell import Cell
from node.actors.mailbox import Delivery, Signal
from node.actors.parts import State
from node.actors.supervision import StopReason, Supervision
from node.errors import MessageError
from node.placement.routing.hold_queue import Held
from node.serialization.payloads import class_for_message
from node.serialization.registry import entity_field

if TYPE_CHECKING:
    from node.entity_stores.store import EntityStore
    from node.placement.entities.lifecycle import EntityLifecycle
    from node.placement.entities.passivation import Passivation

PREFIX = "/sharding/"
ID_MAX = 256


def entity_id_of(message: object) -> str:
    """Return the entity id in a message. Raises `MessageError` if its class declares none."""
    name = entity_field(type(message))
    if name is None:
        if isinstance(message, type):
            raise MessageError(class_for_message(message.__name__))
        raise MessageError(
            f"{type(message).__name__} does not name its entity; declare it with @message('…', "
            "entity_id='field'), or use entities[entity_id].tell(…)"
        )
    entity_id: str = getattr(message, name)
    return entity_id


def escaped(entity_id: str) -> str:
    """Encode an entity id as one path segment, reversibly."""
    if "%" in entity_id or "/" in entity_id:
        return entity_id.replace("%", "%25").replace("/", "%2F")
    return entity_id


def unescaped(part: str) -> str:
    """Reverse `escaped`."""
    return part.replace("%2F", "/").replace("%25", "%") if "%" in part else part


class Entity:
    """One local entity. It has a cell's `closed`, `put` and `put_all`, so that
    `node.network.remote` can deliver to it directly."""

    __slots__ = ("cell", "failures", "held", "id", "shard", "used")

    def __init__(self, entity_id: str, shard: LocalShard) -> None:
        self.id = entity_id
        self.shard = shard
        self.cell: Cell | None = None  # None while it waits to be started
        self.used = 0  # the passivation tick of its last message
        self.failures = 0
        self.held: Held | None = None  # messages for its next instance

    def ended(self, reason: StopReason) -> None:
        """Handle the termination of its actor."""
        self.shard.lifecycle.entity_ended(self, reason)

    @property
    def closed(self) -> bool:
        """Whether its messages must go to the region, which buffers them."""
        cell = self.cell
        return cell is None or cell.closed

    @property
    def is_busy(self) -> bool:
        """Whether it has work and has not been asked to stop."""
        cell = self.cell
        if cell is None or cell.closed:
            return False
        if cell.state is State.BACKOFF:
            # A restart alone is no work, and stored work will start it again.
            return not all(isinstance(item, Signal) for item in cell.mailbox or ())
        return not cell.is_idle

    def put(self, item: Any) -> None:
        """Enqueue a message. The entity must not be closed."""
        cell, passivation = self.cell, self.shard.passivation
        assert cell is not None
        has_ticket = type(item) is Delivery and item.asker is not None and item.asker.ticket
        if has_ticket and not cell.runtime.admission.admits(item, cell.cls, cell):
            return
        self.used = passivation.tick
        if passivation.lru is not None:
            passivation.lru.move_to_end(self)
        cell.put(item)

    def put_all(self, messages: list[object]) -> None:
        """Enqueue several messages in order."""
        for each in messages:
            self.put(each)


@dataclass(slots=True, eq=False)
class LocalShard:
    """A shard that this member hosts."""

    number: int
    lifecycle: EntityLifecycle
    passivation: Passivation
    remembered: set[str]
    entities: dict[str, Entity] = field(default_factory=dict)
    closing: bool = False
    drains: bool = False  # messages that arrived before the hand-off are still handled here
    overtakable: set[str] = field(default_factory=set)  # paths with local messages buffered since
    force: asyncio.TimerHandle | None = None  # ends a hand-off that takes too long
    restore: asyncio.TimerHandle | None = None  # starts the next batch of remembered entities

    def cells(self) -> list[Cell]:
        """Return the cells of its running entities."""
        return [entity.cell for entity in self.entities.values() if entity.cell is not None]


@dataclass(slots=True)
class EntityKind:
    """How the entities of a type are built, as `actor(entity_id, *args)`, and remembered."""

    actor: type[Actor]
    args: tuple[object, ...]
    supervision: Supervision | None = None
    store: EntityStore | None = None
    mailbox_max: int | None = None
