"""A subscription opens, resumes and closes while an async handler is running."""

from __future__ import annotations

import asyncio

from node import on
from tests.node.services.feeds.rooms import Board, Line, Room, Say, Type, Who, chat


class Streaming:
    @on(Type)
    async def type(self, request: Type) -> None:
        for text in request.texts:
            self.marks.publish(text)
            if isinstance(self, Room):
                self.lines.publish(Line(text))
            await asyncio.sleep(1)


class StreamingBoard(Streaming, Board):
    pass


class StreamingRoom(Streaming, Room):
    pass


def test_a_plain_actor_serves_a_reload_during_its_answer() -> None:
    with chat(StreamingBoard) as room:
        world = room.world
        first = room.listen(feed="marks", name="ann")
        world["web"].call(room.ref().tell, Type(list("abcdefgh")))
        first.until(2)
        first.stop()
        for node in ("web", "web2", room.host()):
            began = world.now
            second = room.listen(node, "marks", name="bob", after=first.got[0][0])
            assert second.until(1) == ["b"]
            assert world.now - began < 0.5
        assert "no such feed" in str(room.listen(feed="other").error)
        assert second.until(7) == list("bcdefgh")
        world.run_for(s=2)
        assert room.changes == ["+ann", "-ann", "+bob"]


def test_a_persistent_actor_shows_only_what_it_has_committed() -> None:
    with chat(StreamingRoom) as room:
        world = room.world
        room.say("old")
        world["web"].call(room.ref().tell, Type(list("abc")))
        began = world.now
        listener = room.listen(name="ann")  # it is queued before the handler begins
        world.run_for(s=1)
        assert (listener.texts, world.now - began < 1.5) == (["old"], True)
        assert listener.until(4) == ["old", *"abc"]
        world.run_for(s=0.1)
        assert (room.changes, room.ask(Who())) == (["+ann"], ["ann"])


def test_a_superseded_instance_does_not_reply_during_its_handler() -> None:
    with chat(StreamingRoom) as room:
        world = room.world
        room.say("erased")
        world["web"].call(room.ref().tell, Type(list("ab")))
        world.run_for(s=0.1)
        (head,) = world.run(world.journal.streams(None, "room"))
        (head,) = world.run(world.journal.claim([head.name]))
        world.run(world.journal.erase(head))
        listener = room.listen()
        room.say("new")
        assert listener.until(1) == ["new"]


def test_it_keeps_its_turn_behind_plain_handlers() -> None:
    with chat() as room:
        room.say("1")
        room.world["web"].call(room.ref().tell, Say(["2"]))
        listener = room.listen(after="end")
        room.say("3")
        assert listener.until(1) == ["3"]
