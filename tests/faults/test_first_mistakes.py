"""The errors for a new user's mistakes name the mistake."""

import pytest

from node import (
    Actor,
    Ask,
    BlockingClient,
    Client,
    Entity,
    EntityType,
    SingletonType,
    WrongThreadError,
    message,
    on,
)
from node.errors import MessageError, UnhandledMessageError
from node.testkit import World


@message("first-mistakes.add", entity_id="name")
class Add(Ask[int]):
    name: str


class Adder(Actor):
    def __init__(self, name):
        pass

    @on(Add)
    async def add(self, add):
        return 1


async def start(system):
    return system.cluster.sharding.start(type_name="adder", actor=Adder, shard_count=1)


def test_a_class_in_place_of_a_message(caplog):
    with World(nodes="a") as world:
        world.until_all_up()
        local, entities = world.spawn(Adder, "a"), world.run(start(world.system()))
        with pytest.raises(UnhandledMessageError, match=r"Add\(…\) instead of Add"):
            world.run(local.ask(Add))
        assert "the class Add" in caplog.records[-1].type
        with pytest.raises(MessageError, match=r"Add\(…\) instead of Add"):
            world.run(entities.ask(Add))
        with pytest.raises(MessageError, match="got a class: create an instance"):
            world.run(entities["a"].ask(Add))


def test_positional_arguments_get_their_keywords():
    with World(nodes="a") as world:
        cluster = world.until_all_up().system().cluster
        for call, arguments, keyword in (
            (cluster.singleton.start, (SingletonType("a"), Adder), "actor="),
            (cluster.singleton.start, ("a", Adder), "type_name="),
            (cluster.singleton.stop, ("a",), "type_name="),
            (lambda name: world.run(cluster.singleton.move(name)), ("a",), "type_name="),
            (cluster.sharding.start, (EntityType("a"), Adder), "actor="),
            (cluster.sharding.start_daemons, ("a", Adder, 3), "count="),
            (cluster.sharding.start_proxy, ("a", 3), "shard_count="),
            (cluster.projections.start, ("a", "b", print), "handler="),
            (Client, ("127.0.0.1:1",), "seeds="),
            (BlockingClient, ("127.0.0.1:1",), "seeds="),
            (world.run_for, (1,), "s="),
        ):
            with pytest.raises(TypeError, match=f"too many positional .*{keyword}"):
                call(*arguments)


def test_a_constructor_without_the_id():
    class Till(Entity[int], name="till-without-id"):
        def __init__(self, bank):
            self.bank = bank

    with World(nodes="a") as world, pytest.raises(TypeError, match=r"__init__\(self, entity_id"):
        world.until_all_up().system().host(Till, "bank")


def test_a_client_call_on_the_wrong_node():
    with World(nodes="a") as world:
        world.run(start(world.until_all_up().system()))
        adder = world.client("web").entities("adder")["1"]
        with pytest.raises(WrongThreadError, match="pass node="):
            world.run(adder.ask(Add("1")))
