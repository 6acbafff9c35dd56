"""What recovery and snapshots need of a `PersistentActor`, which is built on them."""

from typing import Any, ClassVar, Protocol

from node.actors.actor import Context


class EventSourced(Protocol):
    """`node.persistence.actor.PersistentActor` implements and documents it."""

    context: Context
    state: Any
    state_version: ClassVar[int]
    snapshot_every: ClassVar[int | None]
    retain_events: ClassVar[int | None]

    def apply(self, event: Any, /) -> None: ...
