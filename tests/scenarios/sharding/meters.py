"""Remembered entities that record their starts, and the clusters that host them."""

from __future__ import annotations

from typing import Any

from node import Actor, ActorSystem, Ask, Entities, message, on
from node.entity_stores.store import MemoryEntityStore
from node.testkit import World

SHARDS = 12
TYPE = "meter"


@message("story.meter.read")
class Read(Ask[int]):
    """The reply is how often this instance has been read."""


@message("story.meter.retire")
class Retire(Ask[bool]):
    """Passivate the entity."""


@message("story.meter.break")
class Break(Ask[bool]):
    """Stop the entity without passivating it."""


class Meter(Actor):
    """Counts reads and records its construction in `born`."""

    def __init__(self, meter_id: str, born: list[str]) -> None:
        self.count = 0
        born.append(meter_id)

    @on(Read)
    def read(self, _msg: Read) -> int:
        self.count += 1
        return self.count

    @on(Retire)
    def retire(self, _msg: Retire) -> bool:
        self.context.passivate()
        return True

    @on(Break)
    def stop_by_itself(self, _msg: Break) -> bool:
        self.context.stop(self.context.self)
        return True


class Meters(World):
    """Every node hosts the type, with one store for all."""

    actor: type[Actor] = Meter

    def __init__(
        self,
        nodes: str = "a b c",
        store: MemoryEntityStore | None = None,
        *,
        start: dict[str, Any] | None = None,
        **more: Any,
    ) -> None:
        self.settings_of_type = start or {}
        self.store = store or MemoryEntityStore()
        self.born: list[str] = []
        self.meters: dict[str, Entities[Any]] = {}
        super().__init__(7, nodes=nodes, setup=self.host, one_host=True, **more)

    def host(self, system: ActorSystem) -> None:
        self.meters[self.here().name] = system.cluster.sharding.start(
            type_name=TYPE,
            actor=self.actor,
            args=(self.born,),
            shard_count=SHARDS,
            remember=self.store,
            **self.settings_of_type,
        )

    def ask(self, node: str, meter_id: str, msg: Ask[Any]) -> Any:
        return self.run(self.meters[node][meter_id].ask(msg, timeout_s=30), node=node, within_s=40)

    def ready(self, count: int) -> list[str]:
        """Run until the shards are balanced, then start `count` meters and return their ids."""
        self.until_all_up()
        self.run_until(self.is_even, within_s=30)
        names = [f"m-{number}" for number in range(count)]
        for name in names:
            assert self.ask("a", name, Read()) == 1
        return names

    def is_even(self) -> bool:
        """Return whether all shards are allocated evenly."""
        counts = [
            len(row["here"])
            for node in self.running
            for row in node.system.cluster.sharding.state()
        ]
        return sum(counts) == SHARDS and max(counts) - min(counts) <= 1

    def living(self) -> int:
        """Count the entities on all running nodes."""
        return sum(
            row["entities_here"]
            for node in self.running
            for row in node.system.cluster.sharding.state()
        )

    def stored(self) -> set[str]:
        """Return the ids in the store."""
        return {
            entity_id
            for shard in range(SHARDS)
            for entity_id in self.run(self.store.load(TYPE, shard), node=self.running[0].name)
        }


class Apart(Meters):
    """Node c has a separate store."""

    def host(self, system: ActorSystem) -> None:
        name = self.here().name
        self.meters[name] = system.cluster.sharding.start(
            type_name=TYPE,
            actor=Meter,
            args=(self.born,),
            shard_count=SHARDS,
            remember=MemoryEntityStore() if name == "c" else self.store,
        )
