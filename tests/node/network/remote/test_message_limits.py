"""A message that a receiver would reject fails at the sender, and its neighbours arrive."""

import asyncio
import enum
from typing import Any

import pytest

from node import (
    Actor,
    ActorFailedError,
    ActorRef,
    ActorSystem,
    Ask,
    MessageError,
    Settings,
    message,
)
from node.actors.calls.ask import LocalAsk
from node.actors.mailbox import Delivery
from node.network.remote import codec
from node.network.remote.codec import ITEMS_MAX
from node.serialization.schema import answer_schema
from node.testkit import World
from tests.node.network.remote.releases import releases
from tests.support.runtimes import B, Pair

pytestmark = pytest.mark.slow

MIB = 1024 * 1024


@message("limits.carry")
class Carry(Ask[int]):
    value: Any = None
    numbers: tuple[int, ...] = ()


@message("limits.fetch")
class Fetch(Ask[Any]):
    name: str


@message("limits.fetch-int")
class FetchInt(Ask[int]):
    pass


def nested(depth):
    return [nested(depth - 1)] if depth else 0


TOO_MUCH = {
    "list": (lambda: [0] * (ITEMS_MAX + 1), "the limit is 1048576"),
    "nested list": (lambda: {"a": [1, [None] * (ITEMS_MAX + 1)]}, "the limit is 1048576"),
    "str": (lambda: "x" * 8 * MIB, "frame_bytes_max"),
    "bytes": (lambda: bytes(8 * MIB), "frame_bytes_max"),
    "depth": (lambda: nested(33), "deeper than 32"),
    "int": (lambda: 2**64, "64 bits"),
    "surrogate": (lambda: "\ud800", "surrogates not allowed"),
}


class Sink(Actor):
    def __init__(self, _entity_id=""):
        self.count = 0

    def receive(self, msg):
        if isinstance(msg, Fetch):
            return TOO_MUCH[msg.name][0]()
        if isinstance(msg, FetchInt):
            return 2**64
        self.count += 1
        return self.count


@pytest.fixture
def world():
    with World(seed=1, nodes="a b") as world:
        world.until_all_up()
        world.spawn(Sink, name="sink", node="b")
        yield world


def remote(world, path="/user/sink"):
    return world["a"].system.resolve(world["b"].address + path)


def hosted_on_b(world):
    """Refs on a to a singleton and an entity that b is about to host."""
    a, b = world.system("a").cluster, world.system("b").cluster
    world["b"].call(b.singleton.start, type_name="sink", actor=Sink)
    world["b"].call(b.sharding.start, type_name="sink", actor=Sink)
    return [
        world["a"].call(a.singleton.start_proxy, type_name="sink"),
        world["a"].call(a.sharding.start_proxy, type_name="sink")["1"],
    ]


@pytest.mark.parametrize(
    "name", [pytest.param(n, marks=[pytest.mark.slow] * ("list" in n)) for n in TOO_MUCH]
)
def test_message_over_a_limit_raises_at_the_sender(world, name):
    make, error = TOO_MUCH[name]
    bad, refs = Carry(make()), [remote(world), *hosted_on_b(world)]
    for count in (2, 4):  # at first the proxy and the region have to buffer
        for ref in refs:
            world["a"].call(ref.tell, Carry())
            with pytest.raises(MessageError, match=error):
                world["a"].call(ref.tell, bad)
        for ref in refs:
            assert world.run(ref.ask(Carry(), 30), node="a") == count
    for ref in refs:
        with pytest.raises(MessageError, match=error):
            world.run(ref.ask(bad), node="a")
    assert world.dead_letters == []


def test_collection_limit_is_exact_and_names_the_field(world):
    ref = remote(world)
    assert world.run(ref.ask(Carry(numbers=(0,) * ITEMS_MAX)), node="a") == 1
    with pytest.raises(MessageError, match=r"limits\.carry, field numbers: .* 1048577 items"):
        world.run(ref.ask(Carry(numbers=(0,) * (ITEMS_MAX + 1))), node="a")
    with pytest.raises(MessageError, match=r"limits\.carry, field value: .* 1048577 items"):
        world.run(ref.ask(Carry(dict.fromkeys(range(ITEMS_MAX + 1)))), node="a")


@pytest.mark.parametrize(
    ("annotation", "value"),
    [
        ("set[int]", "set(many)"),
        ("list[list[int]]", "[[], many]"),
        ("tuple[int, list[int]]", "(1, many)"),
        ("dict[str, list[int]]", "{'k': many}"),
        ("dict[float, list[int]]", "{1.5: many}"),
        ("dict[float, int]", "dict.fromkeys(many, 0)"),
        ("dict[tuple[int, ...], int]", "{tuple(many): 0}"),
        ("list[Box] | None", "[Box(many)]"),
        ("list[Box | set[int]]", "[Box(many)]"),
    ],
)
def test_long_collection_is_found_wherever_its_type_allows_one(monkeypatch, annotation, value):
    monkeypatch.setattr(codec, "ITEMS_MAX", 100)
    with releases() as registry:
        app = registry.load(
            f"""
            @message("limits.box")
            class Box: items: list[int]
            @message("limits.typed")
            class Typed(Ask[{annotation}]): value: {annotation}
            many = list(range(1000, 1101))
            value = {value}
            """
        )
    pair = Pair()
    pair.runtime.remote._short_bytes_max = pair.runtime.remote._replies._short_bytes_max = 100
    with pytest.raises(MessageError, match="101 items"):
        pair.to_far("/user/x").tell(app.Typed(app.value))
    with pytest.raises(MessageError, match="101 items"):
        pair.runtime.remote._replies.send_reply(B, 1, app.Typed, app.value)


@pytest.mark.parametrize("name", [*TOO_MUCH, "typed int"])
def test_reply_over_a_limit_fails_the_ask(world, name):
    ask, error = (Fetch(name), TOO_MUCH[name][1]) if name in TOO_MUCH else (FetchInt(), "64 bits")
    with pytest.raises(ActorFailedError, match=error):
        world.run(remote(world).ask(ask), node="a")


@pytest.mark.parametrize("bad", [Carry(2**64), Carry("x" * 8 * MIB), Carry(numbers=("a",))])
def test_failed_forward_fails_the_ask(world, bad):
    class Forwarder(Actor):
        def receive(self, _msg):
            self.context.forward(remote(world), bad)

    with pytest.raises(ActorFailedError, match="MessageError"):
        world.run(world.spawn(Forwarder, node="a").ask(Carry()), node="a")


def test_oversized_message_handed_back_by_a_local_instance_fails_its_ask(world):
    proxy, _ = hosted_on_b(world)
    world.run(proxy.ask(Carry(), 30), node="a")
    ask = LocalAsk(world["a"].loop.create_future(), answer_schema(Carry))
    delivery = Delivery(Carry(bytes(8 * MIB)), None, ask, proxy.path)
    world["a"].call(world["a"].system._node.proxies.hand_back, "sink", [delivery])
    assert isinstance(ask.error, MessageError)
    assert "frame_bytes_max" in str(ask.error)
    assert len(world.dead_letters) == 1


def test_invalid_path_or_sender_raises_at_the_sender(world):
    sink, call = remote(world), world["a"].call
    too_long, too_wide = remote(world, "/" + "x" * 1024), remote(world, "/" + "€" * 1000)
    for _ in range(2):
        for send, error in [
            (lambda: too_long.tell(Carry()), "at most 1024 characters"),
            (lambda: remote(world, "/\ud800").tell(Carry()), "valid Unicode"),
            (lambda: sink.tell(Carry(too_long)), "at most 1024 characters"),
            (lambda: sink.tell(Carry(too_wide)), "the limit is 2048"),
            (lambda: sink.tell(Carry(), too_wide), "the limit is 2048"),
            (lambda: sink.tell(Carry(), "me"), "expected an ActorRef"),
        ]:
            with pytest.raises(MessageError, match=error):
                call(send)
    assert world.run(sink.ask(Carry()), node="a") == 1


def test_singleton_and_entity_refs_can_be_the_sender(world):
    for sender in hosted_on_b(world):
        world["a"].call(remote(world).tell, Carry(), sender)
    assert world.run(remote(world).ask(Carry()), node="a") == 3


@pytest.mark.parametrize(
    "make", [lambda: [bytes(33_000)] * 300, lambda: "x" * 33 * MIB], ids=["parts", "envelope"]
)
def test_raised_frame_limit_is_the_only_limit_on_size(make):
    with World(seed=1, nodes="a b", settings=Settings(frame_bytes_max=40 * MIB)) as world:
        world.until_all_up()
        probe = world.probe("sink", node="b")
        sent = Carry(make())
        world["a"].call(remote(world).tell, sent)
        probe.expect(sent, within_s=30)


Huge = enum.Enum("Huge", [f"MEMBER_WITH_A_LONG_NAME_{n}" for n in range(4000)])


@message("limits.huge")
class HugeShape(Ask[int]):
    member: Huge
    ref: ActorRef[Any] | None = None


async def test_definitions_fit_the_smallest_frame_on_real_sockets():
    """libzmq closes the connection on an oversized frame, losing the messages in flight."""
    async with ActorSystem(port=0, found=True, frame_bytes_max=65536) as far:
        far.spawn(Sink, name="sink")
        address = far.cluster.self_id.address
        async with ActorSystem(port=0, seeds=[address], frame_bytes_max=65536) as near:
            await asyncio.gather(near.cluster.up(2), far.cluster.up(2))
            sink = near.resolve(f"{address}/user/sink")
            for n in range(200):  # each leaves the definition of a long path behind
                with pytest.raises(MessageError):
                    near.resolve(f"{address}/{n:01000}").tell(Carry(2**64))
            assert await sink.ask(Carry("x" * 61_000), 30) == 1
            assert await sink.ask(HugeShape(Huge(4000)), 30) == 2
            assert "data-links-lost" not in near.counters()


async def test_member_with_a_smaller_frame_limit_cannot_join():
    async with ActorSystem(port=0, found=True) as first:
        seeds = [first.cluster.self_id.address]
        async with ActorSystem(port=0, seeds=seeds, frame_bytes_max=65536) as second:
            ended = await asyncio.wait_for(second.terminated, 30)
    assert "frame_bytes_max=65536" in ended.reason
