"""A sharded cart type and a world that hosts it, shared by the entity tests."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from typing import Any

from node import Actor, ActorRef, ActorSystem, Ask, Settings, message, on
from node.actors.supervision import StopReason
from node.placement.entities.handle import Entities
from node.testkit import World
from sharding.settings import shard_of

TYPE = "cart"
COUNT = 8


@message("regions.put", entity_id="cart_id")
class Put:
    """A number to record."""

    cart_id: str
    number: int = 0


@message("regions.count")
class Count(Ask[int]):
    """Request the number of messages that this instance has counted."""


@message("regions.who")
class Who(Ask[str]):
    """Request the entity's identity."""


@message("regions.where", entity_id="cart_id")
class Where(Ask[str]):
    """Request the name of the entity's node."""

    cart_id: str


@message("regions.rest")
class Rest:
    """Passivate the entity, which then spends `s` seconds in post_stop."""

    s: float = 0.0


@message("regions.hang")
class Hang:
    """The handler never returns."""


@message("regions.child")
class Child(Ask[str]):
    """Answered by a child of the entity."""


@message("regions.give")
class Give:
    """Carries a ref to an entity."""

    to: ActorRef[Put]
    number: int


@message("regions.end")
class End:
    """Stop the entity, or make it fail."""

    fails: bool = False


class Helper(Actor):
    """A child of an entity."""

    @on(Child)
    def child(self, msg: Child) -> str:
        return f"{self.context.entity_id}/{self.context.shard_id}"


class Cart(Actor):
    """Records its lifecycle and messages in the world."""

    def __init__(self, cart_id: str, carts: Carts) -> None:
        carts.built.append(cart_id)
        if cart_id.startswith("broken"):
            raise ValueError("it cannot be built")
        self.cart_id = cart_id
        self.carts = carts
        self.count = 0
        self.rests_s = 0.0

    def pre_start(self) -> None:
        self.node = self.carts.here().name
        self.carts.alive.append((self.cart_id, self.node))

    async def post_stop(self, reason: StopReason) -> None:
        await asyncio.sleep(self.rests_s)
        self.carts.alive.remove((self.cart_id, self.node))

    @on(Put)
    def put(self, msg: Put) -> None:
        self.count += 1
        self.carts.taken.append((msg.cart_id, msg.number))
        alive = [cart_id for cart_id, _ in self.carts.alive]
        self.carts.acting.append(alive.count(self.cart_id))

    @on(Count)
    def counted(self, msg: Count) -> int:
        self.count += 1
        return self.count

    @on(Who)
    def who(self, msg: Who) -> str:
        return f"{self.context.entity_id} of {self.context.shard_id}"

    @on(Where)
    def where(self, msg: Where) -> str:
        return self.node

    @on(Rest)
    def rest(self, msg: Rest) -> None:
        self.rests_s = msg.s
        self.context.passivate()

    @on(Hang)
    async def hang(self, msg: Hang) -> None:
        await asyncio.get_running_loop().create_future()

    @on(Child)
    async def child(self, msg: Child) -> str:
        return await self.context.spawn(Helper).ask(msg)

    @on(End)
    def end(self, msg: End) -> None:
        if msg.fails:
            raise ValueError("it was to fail")
        self.context.stop(self.context.self)


class Carts(World):
    """A world in which every node starts the cart type."""

    def __init__(
        self,
        nodes: str = "a b c",
        *,
        absent: str = "",
        protection: str | None = None,
        **settings: Any,
    ) -> None:
        self.on: dict[str, Entities[Any]] = {}
        self.built: list[str] = []
        self.alive: list[tuple[str, str]] = []
        self.taken: list[tuple[str, int]] = []
        self.acting: list[int] = []
        self.start_settings: dict[str, Any] = {"shard_count": COUNT, **settings}
        shared = Settings(protection=protection)
        super().__init__(5, nodes, settings=shared, setup=self.begin, absent=absent, seeds="a")

    def begin(self, system: ActorSystem) -> None:
        self.on[self.here().name] = system.cluster.sharding.start(
            type_name=TYPE, actor=Cart, args=(self,), **self.start_settings
        )

    def tell(self, name: str, cart_id: str, message: object) -> None:
        self[name].call(self.on[name][cart_id].tell, message)

    def ask(self, name: str, cart_id: str, message: Ask[Any], **how: Any) -> Any:
        return self.run(self.on[name][cart_id].ask(message, **how), node=name)

    def home(self, cart_id: str, asked_at: str = "a") -> str:
        """Return the name of the node that hosts the entity."""
        name: str = self.ask(asked_at, cart_id, Where(cart_id), timeout_s=30.0)
        return name

    def state(self, name: str) -> dict[str, Any]:
        """Return the node's `/shards` entry."""
        (state,) = self.system(name).cluster.sharding.state()
        return state

    def spread(self) -> Carts:
        """Run until all members are up and the shards are allocated evenly."""
        self.until_all_up()
        ids = [an_id(shard) for shard in range(self.start_settings["shard_count"])]
        for cart_id in ids:
            self.home(cart_id)
        fewest = len(ids) // len(self.running)
        names = [node.name for node in self.running]
        self.run_until(lambda: all(len(self.state(name)["here"]) >= fewest for name in names))
        self.run_for(s=1.0)
        return self


def an_id(shard: int, count: int = COUNT) -> str:
    """Return an entity id in `shard`."""
    return next(f"c{n}" for n in range(10_000) if shard_of(f"c{n}", count) == shard)


def id_at(world: Carts, name: str) -> str:
    """Return an entity id whose shard is on node `name`."""
    shard: int = world.state(name)["here"][0]
    return an_id(shard)


def send_numbers(
    world: Carts, cart_id: str, *names: str, every_s: float = 0.01
) -> Callable[[], int]:
    """Send 1, 2, … to an entity from each node. Return a function that stops and returns the
    count."""
    count = 0
    runs = True

    def send() -> None:
        nonlocal count
        if runs:
            count += 1
            for name in names:
                if world[name].running:
                    world.tell(name, cart_id, Put(name, count))

    def stop() -> int:
        nonlocal runs
        runs = False
        return count

    world.every(every_s, send)
    return stop


def received_from(world: Carts, name: str) -> list[int]:
    """Return the numbers received from node `name`, in order of arrival."""
    return [number for sender, number in world.taken if sender == name]


class Keeps(Actor):
    """Implements the hand-over hooks of a singleton."""

    def __init__(self, cart_id: str) -> None:
        self.cart_id = cart_id
        self.restored = b""

    def serialize_for_hand_over(self) -> bytes | None:
        return self.cart_id.encode()

    def restore_from_hand_over(self, state: bytes) -> None:
        self.restored = state

    @on(Who)
    def who(self, msg: Who) -> str:
        return self.restored.decode()

    @on(Rest)
    def rest(self, msg: Rest) -> None:
        self.context.passivate()


def start(world: Carts, name: str, **settings: Any) -> Entities[Any]:
    """Start the cart type on node `name`, possibly again."""
    given = {"shard_count": COUNT, "type_name": TYPE, "actor": Cart, "args": (world,), **settings}
    entities: Entities[Any] = world[name].call(world.system(name).cluster.sharding.start, **given)
    return entities


def proxy(world: World, name: str, **settings: Any) -> Entities[Any]:
    given = {"shard_count": COUNT, "type_name": TYPE, **settings}
    sharding = world.system(name).cluster.sharding
    entities: Entities[Any] = world[name].call(sharding.start_proxy, **given)
    return entities
