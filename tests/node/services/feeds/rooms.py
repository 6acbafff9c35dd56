"""Actors with feeds, and a task that collects a subscription's items in a world."""

from __future__ import annotations

import asyncio
import contextlib
from typing import Any

from node import Actor, Ask, DomainError, Feed, Joined, Left, PersistentActor, Settings, message, on
from node.testkit import World

PROTECTED = Settings(downing="keep-majority")


@message("feeds.line")
class Line:
    text: str


@message("feeds.say", idempotency_key="key")
class Say(Ask[None]):
    texts: list[str]
    key: str | None = None
    fails: bool = False


@message("feeds.type")
class Type(Ask[None]):
    texts: list[str]


@message("feeds.who")
class Who(Ask[list[str]]):
    feed: str = "lines"


class RefusedError(DomainError, name="feeds.refused"):
    pass


class Typing:
    """A mixin with a non-durable feed. `log` collects the starts and the changes of presence."""

    marks = Feed[str](keep=10, durable=False)

    def __init__(self, name: str, log: list[str]) -> None:
        self.log = log
        log.append("start")

    @on(Type)
    def type(self, request: Type) -> None:
        for text in request.texts:
            self.marks.publish(text)

    @on(Who)
    def who(self, request: Who) -> list[str]:
        return getattr(self, request.feed).subscribers()

    @on(Joined, Left)
    def changed(self, change: Joined | Left) -> None:
        self.log.append(f"{'+' if isinstance(change, Joined) else '-'}{change.name}")


class Board(Typing, Actor):
    pass


class Room(Typing, PersistentActor[None]):
    lines = Feed[Line](keep=10)

    @on(Say)
    def say(self, request: Say) -> None:
        for text in request.texts:
            self.lines.publish(Line(text))
        if request.fails:
            raise RefusedError


class Listener:
    """Reads a subscription in a task of the process `node`, until `stop` or an error."""

    def __init__(self, world: World, node: str, subscription: Any) -> None:
        self.world, self.node = world, node
        self.got: list[tuple[int, Any]] = []
        self.error: Exception | None = None
        self.is_open = False
        self.task = world[node].call(lambda: asyncio.ensure_future(self._read(subscription)))
        world.run_until(lambda: self.is_open or self.error is not None)

    async def _read(self, subscription: Any) -> None:
        try:
            async with subscription as items:
                self.is_open = True
                async for entry in items:
                    self.got.append(entry)
        except Exception as error:  # noqa: BLE001 - the test examines it
            self.error = error

    @property
    def texts(self) -> list[Any]:
        return [getattr(item, "text", item) for _, item in self.got]

    def until(self, count: int, within_s: float = 60) -> list[Any]:
        self.world.run_until(lambda: len(self.got) >= count or bool(self.error), within_s=within_s)
        assert self.error is None
        return self.texts

    def stop(self) -> None:
        self.world[self.node].call(self.task.cancel)
        self.world.run_until(self.task.done)


class Chat:
    """Three members that host the sharded type "room", and the client "web"."""

    def __init__(self, world: World, log: list[str]) -> None:
        self.world, self.log = world, log
        self.clients = {"web": world.client("web")}

    def ref(self, node: str = "web", room: str = "r") -> Any:
        if node.startswith("web"):
            if node not in self.clients:
                self.clients[node] = self.world.client(node)
            return self.clients[node].entities("room")[room]
        return self.world.system(node).cluster.sharding.get("room")[room]

    def ask(self, request: Any, node: str = "web", room: str = "r") -> Any:
        return self.world.run(self.ref(node, room).ask(request, 60), node=node, within_s=70)

    def say(self, *texts: str, node: str = "web", room: str = "r") -> None:
        self.ask(Say(list(texts), key=" ".join(texts)), node, room)

    def listen(self, node: str = "web", feed: Any = Room.lines, room: str = "r", **options: Any):
        return Listener(self.world, node, self.ref(node, room).subscribe(feed, **options))

    def host(self, room: str = "r") -> str:
        path = f"/sharding/room/{room}"
        for node in self.members:
            runtime = self.world.system(node).runtime
            if runtime.router(path, 0).host_of(path) == runtime.here:
                return node
        raise AssertionError("it has no host")

    @property
    def members(self) -> list[str]:
        return [name for name in "abc" if self.world[name].running]

    def other(self) -> str:
        return next(name for name in self.members if name != self.host())

    @property
    def changes(self) -> list[str]:
        return [each for each in self.log if each != "start"]


@contextlib.contextmanager
def chat(actor: type = Room, settings: Settings = PROTECTED, seed: int = 1, **options: Any):
    log: list[str] = []

    def setup(system: Any) -> None:
        system.cluster.sharding.start(
            type_name="room", actor=actor, args=(log,), shard_count=6, **options
        )

    with World(seed=seed, nodes="a b c", settings=settings, setup=setup) as world:
        yield Chat(world.until_all_up(), log)
        assert not world.failures
