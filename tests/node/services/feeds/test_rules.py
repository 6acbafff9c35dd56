"""Kinds of actors and items, wrong use, limits and the cost of an idle subscription."""

from __future__ import annotations

import asyncio
import uuid
from dataclasses import dataclass, field

import pytest

from node import (
    Actor,
    DeadActorError,
    DurableActor,
    Feed,
    FeedError,
    MessageError,
    PersistError,
    Settings,
    UnknownTypeError,
    message,
    on,
)
from node.management.metrics import exposition
from node.services.feeds.host import kept, publisher
from node.services.feeds.host import service as host
from node.services.feeds.protocol import Attach
from node.services.feeds.subscriber import pages
from node.services.feeds.subscriber import service as subscriber
from node.testkit import World
from tests.node.services.feeds.rooms import Board, Line, Listener, Room, Say, Type, Who, chat


@dataclass
class Texts:
    texts: list[str] = field(default_factory=list)


class Diary(DurableActor[Texts]):
    """It takes every message in a behaviour, and publishes from an async handler."""

    entries = Feed[str]()

    def __init__(self) -> None:
        self.state = Texts()

    def pre_start(self) -> None:
        self.context.become(self.write)

    async def write(self, request: Say) -> None:
        self.entries.publish("before")
        await asyncio.sleep(0.1)
        self.state.texts += request.texts
        self.entries.publish(" ".join(self.state.texts))


def test_the_feed_of_a_durable_singleton_follows_its_moves() -> None:
    def setup(system) -> None:
        system.cluster.singleton.start(type_name="diary", actor=Diary)

    with World(seed=1, nodes="a b", setup=setup) as world:
        diary = world.until_all_up().client("web").singleton("diary")
        listener = Listener(world, "web", diary.subscribe(Diary.entries))
        for text, to in (("x", "b"), ("y", "a"), ("z", "b")):
            world.run(diary.ask(Say([text], key=text)), node="web")
            singletons = world.system("a").cluster.singleton
            world.run(singletons.move(type_name="diary", to=world[to].address), node="a")
        assert listener.until(6) == ["before", "x", "before", "x y", "before", "x y z"]
        assert not world.failures


def test_wrong_declarations_and_arguments_are_refused() -> None:
    with pytest.raises(ValueError, match="keep=0"):
        Feed(keep=0)
    with pytest.raises(TypeError, match="durable=False"):
        type("Plain", (Actor,), {"lines": Feed()})
    with chat() as room:
        ref, world = room.ref(), room.world
        for wrong in ({"after": -1}, {"after": "1-x"}, {"name": ""}, {"timeout_s": 0}):
            with pytest.raises(ValueError, match=next(iter(wrong))):
                ref.subscribe(Room.lines, **wrong)
        with pytest.raises(TypeError, match="invalid feed"):
            ref.subscribe(Line)
        with pytest.raises(TypeError, match="not a singleton or an entity"):
            world.spawn(Board, "", [], node="a").subscribe(Board.marks)
        with pytest.raises(RuntimeError, match="async with"):
            world.run(anext(ref.subscribe(Room.lines)), node="web")
        nothing = room.clients["web"].entities("nothing")["1"].subscribe("lines")
        assert isinstance(Listener(world, "web", nothing).error, UnknownTypeError)

        room.say("1")
        actor = world.system(room.host()).runtime.cell_at("/sharding/room/r", 0).actor
        for item, error in ((Line("x"), PersistError), ("x", MessageError)):
            with pytest.raises(error):
                world[room.host()].call(actor.lines.publish, item)
        with pytest.raises(MessageError, match="limit"):
            world[room.host()].call(actor.marks.publish, "x" * (1 << 20))

        listener = room.listen()
        world.run(room.clients["web"].close(), node="web")
        assert isinstance(listener.error, DeadActorError)


def test_each_limit_refuses_only_the_subscription_beyond_it(monkeypatch) -> None:
    monkeypatch.setattr(publisher, "NAMES_MAX", 1)
    monkeypatch.setattr(host, "SUBSCRIPTIONS_MAX", 2)
    monkeypatch.setattr(subscriber, "FEEDS_MAX", 1)
    with chat() as room:
        accepted = [room.listen(name="ann"), room.listen("a", name="ann")]
        refused = {
            "named subscribers": room.listen(name="bob"),
            "subscriptions already": room.listen("b"),
            "feeds already": room.listen(room="other"),
        }
        for text, listener in refused.items():
            assert type(listener.error) is FeedError
            assert text in str(listener.error)
        room.say("1")
        assert [each.until(1) for each in accepted] == [["1"], ["1"]]
        assert room.ask(Who()) == ["ann"]
        unchecked = Attach("lines", 1, 1, 1, ["x" * 2000], [], 0)  # too long for a journal's key
        assert "invalid name" in room.ask(unchecked).refusal


def test_a_subscriber_reads_again_what_no_buffer_could_hold(monkeypatch) -> None:
    monkeypatch.setattr(pages, "CACHE_BYTES_MAX", 50_000)
    monkeypatch.setattr(kept, "FEED_BYTES_MAX", 100_000)
    with chat(settings=Settings(frame_bytes_max=1 << 18)) as room:
        world, texts = room.world, [letter * 30_000 for letter in "abcdefgh"]
        listeners = [room.listen(), room.listen("a")]
        world.pause("web", s=1)
        for text in texts:
            room.ask(Say([text]), "a")
            room.ask(Type([text]), "a")
        assert [each.until(8) == texts for each in listeners] == [True, True]
        assert world.system(room.host()).counters()["feeds: pushes skipped"]
        assert room.listen(feed="marks").until(3) == texts[-3:]
        assert room.clients["web"].runtime.feeds.cache.size <= 50_000


def test_items_are_matched_by_field_name_and_an_unreadable_one_is_an_error() -> None:
    def version(annotations: dict[str, type], **defaults: object) -> type:
        cls = type("Mark", (), {"__annotations__": annotations, **defaults})
        return message("feeds.evolving")(cls)

    class Stamper(Actor):
        marks = Feed(durable=False)

        def __init__(self, _name: str, _log: list[str]) -> None:
            pass

        @on(Type)
        def publish(self, request: Type) -> None:
            self.marks.publish(version({"n": int})(1))
            self.marks.publish(version({"n": str})("two"))
            self.marks.publish(version({"new": str, "n": int})("y", 3))
            version({"n": int, "new": str}, new="default")

    async def read(subscription) -> list[object]:
        async with subscription as marks:
            _, first = await anext(marks)
            with pytest.raises(MessageError, match="cannot read item"):
                await anext(marks)
            _, third = await anext(marks)
        return [(first.n, first.new), (third.n, third.new)]

    with chat(Stamper) as room:
        room.ask(Type([]))
        marks = room.world.run(read(room.ref().subscribe("marks")), node="web")
        assert marks == [(1, "default"), (3, "y")]


@pytest.mark.slow
def test_an_item_is_sent_once_per_process_and_idle_feeds_add_no_traffic() -> None:
    def read_bytes() -> int:
        connections = room.clients["web"]._dispatcher._connections.values()
        return sum(each._writer.written_bytes + each._reader.read_bytes for each in connections)

    with chat() as room:
        world, idle = room.world, []
        for count in (10, 100):
            for number in range(count):
                room.listen(room=str(number))
            world.run_for(s=1)
            before = read_bytes()
            world.run_for(s=10)
            idle.append(read_bytes() - before)
        assert idle[1] <= 1.3 * idle[0]
        listeners = [room.listen(node) for node in ("web", "web2") for _ in range(20)]
        room.say("1")
        assert all(each.until(1) == ["1"] for each in listeners)
        metrics = exposition(world.system(room.host())).decode()
        assert "tenure_feeds_items_sent_total 2.0" in metrics
        assert 'tenure_feed_bytes{state="unsent"} 0.0' in metrics


def test_the_subscription_of_a_singleton_yields_nothing_without_authority() -> None:
    held: list[bool] = []

    class Follower(Actor):
        def __init__(self, ref) -> None:
            self.context.create_task(self.follow(ref))

        async def follow(self, ref) -> None:
            async with ref.subscribe(Room.lines) as lines:
                async for _ in lines:
                    held.append(self.context.authority.held)
                    if len(held) == 1:
                        self.context._cell.runtime.gate.extend(0.0)  # with items in hand

    with chat() as room:
        room.say("1", "2", "3")
        singletons = room.world.system("a").cluster.singleton
        start = {"type_name": "follower", "actor": Follower, "args": (room.ref("a"),)}
        room.world["a"].call(lambda: singletons.start(**start))
        room.world.run_until(lambda: len(held) == 3)
        assert held == [True] * 3


def test_an_item_that_is_published_without_authority_is_dropped() -> None:
    class Stalling(Board):
        @on(Type)
        def type(self, request: Type) -> None:
            if request.texts == ["stale"]:
                self.context._cell.runtime.gate.extend(0.0)  # as after a pause in the handler
            super().type(request)

    with chat(Stalling) as room:
        listener = room.listen(feed=Board.marks)
        for text in ("before", "stale", "after"):
            room.ask(Type([text]))
        assert listener.until(2) == ["before", "after"]


class Typed(Room):
    values = Feed[tuple[int, str] | uuid.UUID]()

    @on(Say)
    def say(self, request: Say) -> None:
        self.values.publish((1, "a"))
        self.values.publish(uuid.UUID(int=7))


@pytest.mark.parametrize("order", [1, -1])
def test_the_type_of_an_item_does_not_depend_on_the_other_readers_of_its_process(order) -> None:
    with chat(Typed) as room:
        listeners = [room.listen(feed=each) for each in ["values", Typed.values][::order]]
        named, typed = listeners[::order]
        room.say("now")
        assert typed.until(2) == [(1, "a"), uuid.UUID(int=7)]
        assert room.listen(feed=Typed.values).until(2) == typed.texts  # from the cache
        assert named.texts == [[1, "a"]]
        assert isinstance(named.error, MessageError)
        assert "subscribe with the feed in place of its name" in str(named.error)


def test_publishing_to_a_declaration_says_where_a_feed_belongs() -> None:
    for declaration in (Room.lines, Feed[Line]()):  # the second as if a constructor had made it
        with pytest.raises(AttributeError, match="declare it in the body of an actor class"):
            declaration.publish(Line("a"))
