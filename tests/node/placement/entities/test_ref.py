"""An entity ref behaves the same whether the entity is local or remote."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from node import Actor, ActorSystem, Ask, Entities, MessageError, message, on
from node.testkit import World

TYPE = "note"
FORCE_S = 1.0


@message("test.entity.sleep")
class Sleep:
    """Blocks the entity for an hour."""


@message("test.entity.note")
class Note:
    """A number to record."""

    number: int


@message("test.entity.read")
class Read(Ask[list[int]]):
    """Request the numbers that this instance has recorded."""


class Unnamed:
    """Lacks the @message decorator."""


class Notes(Actor):
    def __init__(self, entity_id: str) -> None:
        self.numbers: list[int] = []

    @on(Sleep)
    async def sleep(self, _msg: Sleep) -> None:
        await asyncio.sleep(3600)

    @on(Note)
    def note(self, msg: Note) -> None:
        self.numbers.append(msg.number)

    @on(Read)
    def read(self, _msg: Read) -> list[int]:
        return self.numbers


class Two(World):
    """Two nodes that host the type."""

    def __init__(self, **more: Any) -> None:
        self.notes: dict[str, Entities[Any]] = {}
        self.more: dict[str, Any] = {"shard_count": 8, "hand_off_timeout_s": FORCE_S, **more}
        super().__init__(5, nodes="a b", setup=self.host, one_host=True)
        self.until_all_up()

    def host(self, system: ActorSystem) -> None:
        self.notes[self.here().name] = system.cluster.sharding.start(
            type_name=TYPE, actor=Notes, **self.more
        )

    def one_on(self, name: str) -> str:
        """Return the id of a running entity on node `name`."""
        for number in range(50):
            entity_id = f"n{number}"
            ref = self.notes[name][entity_id]
            self.read(name, entity_id)
            if ref.shard_id in self.system(name).cluster.sharding.state()[0]["here"]:
                return entity_id
        raise AssertionError(f"none of 50 entities lives on {name}")

    def tell(self, name: str, entity_id: str, *messages: Any) -> None:
        """Send all messages from node `name` in one step."""

        async def tell() -> None:
            for each in messages:
                self.notes[name][entity_id].tell(each)

        self.run(tell(), node=name)

    def vacate(self, name: str) -> None:
        """Stop hosting the type on node `name`."""
        system = self.system(name)

        async def stop() -> None:
            system.cluster.sharding.stop(type_name=TYPE)

        self.run(stop(), node=name)

    def read(self, name: str, entity_id: str) -> list[int]:
        asked = self.notes[name][entity_id].ask(Read(), timeout_s=30)
        found: list[int] = self.run(asked, node=name, within_s=40)
        return found


@pytest.mark.parametrize("sender", ["a", "b"])
def test_messages_of_a_force_stopped_entity_go_to_its_successor_in_order(sender: str) -> None:
    with Two() as world:
        entity_id = world.one_on("a")
        world.read(sender, entity_id)
        world.tell(sender, entity_id, Sleep(), *map(Note, range(5)))
        world.run_for(s=FORCE_S / 4)
        world.vacate("a")
        world.run_for(s=FORCE_S * 10)
        assert world.read("b", entity_id) == [0, 1, 2, 3, 4]


def test_ask_to_a_force_stopped_entity_is_answered_by_its_successor() -> None:
    with Two() as world:
        entity_id, system = world.one_on("a"), world.system("a")
        world.tell("a", entity_id, Sleep(), Note(7))

        async def ask_and_stop() -> object:
            asked = asyncio.ensure_future(world.notes["a"][entity_id].ask(Read(), timeout_s=30))
            await asyncio.sleep(0.1)
            system.cluster.sharding.stop(type_name=TYPE)
            return await asked

        assert world.run(ask_and_stop(), node="a", within_s=40) == [7]


@pytest.mark.parametrize("sender", ["a", "b"])
def test_unregistered_message_is_refused_wherever_the_entity_is(sender: str) -> None:
    with Two() as world:
        entity_id = world.one_on("a")
        with pytest.raises(MessageError, match="not a registered message"):
            world.tell(sender, entity_id, Unnamed())


@pytest.mark.parametrize("sender", ["a", "b"])
def test_local_and_remote_messages_reset_the_idle_timeout(sender: str) -> None:
    with Two(idle_s=4.0) as world:
        entity_id = world.one_on("a")
        for number in range(10):
            world.tell(sender, entity_id, Note(number))
            world.run_for(s=1)
        assert world.read("a", entity_id) == list(range(10))
        world.run_for(s=10)
        assert world.read(sender, entity_id) == []


def test_messages_follow_an_entity_that_moves() -> None:
    with Two() as world:
        entity_id = world.one_on("a")
        world.tell("b", entity_id, *map(Note, range(3)))
        assert world.read("b", entity_id) == [0, 1, 2]
        world.vacate("a")
        world.run_for(s=5)
        for number in range(3):
            world.tell("ab"[number % 2], entity_id, Note(number))
            world.run_for(s=1)
        assert world.read("a", entity_id) == world.read("b", entity_id) == [0, 1, 2]


def test_remote_tells_update_the_least_recently_used_order() -> None:
    with Two(entities_max=2, shard_count=1) as world:
        world.read("a", "n0")
        is_a = world.system("a").cluster.sharding.state()[0]["here"]
        other = "b" if is_a else "a"
        for entity_id in ("n1", "n2"):
            world.tell(other, entity_id, Note(1))
        world.run_for(s=1)
        world.tell(other, "n1", Note(2))
        world.run_for(s=1)
        world.tell(other, "n3", Note(3))
        world.run_for(s=1)
        assert world.read(other, "n1") == [1, 2]
        assert world.read(other, "n2") == []
