"""While a commit is held, no subscriber learns of what it contains."""

import asyncio

import pytest

from node import on
from node.journal.store import Name
from tests.node.services.feeds.rooms import Line, RefusedError, Room, Say, Type, chat

ROOM = Name("tenure", "room", b"r")


def hold(room, *, is_held=True):
    for node in room.members:
        room.world.journal_faults(node).busy = {ROOM} if is_held else set()


def start(room, request):
    return room.world["web"].call(lambda: asyncio.ensure_future(room.ref().ask(request, 60)))


class Mixing(Room):
    """Each message has a commit, whichever feed it publishes to."""

    @on(Type)
    def type(self, request):
        self.lines.publish(Line("typed"))
        self.marks.publish(request.texts[0])
        if request.texts[0] == "refused":
            raise RefusedError


def test_a_non_durable_item_waits_for_the_commit_and_is_dropped_with_it():
    with chat(Mixing) as room:
        listener = room.listen(feed=Room.marks)
        with pytest.raises(RefusedError):
            room.ask(Type(["refused"]))
        hold(room)
        start(room, Type(["held"]))
        room.world.run_for(s=1)
        assert listener.got == []
        hold(room, is_held=False)
        assert listener.until(1) == ["held"]


def test_offsets_continue_without_a_gap_after_a_handler_that_published_and_raised():
    with chat() as room:
        room.say("1")
        listener = room.listen()
        with pytest.raises(RefusedError):
            room.ask(Say(["lost", "also lost"], fails=True))
        room.say("2")
        listener.until(2)
        late = room.listen("web2")
        late.until(2)
        assert listener.got == late.got == [(1, Line("1")), (2, Line("2"))]


def test_the_first_subscriber_behind_a_held_commit_gets_only_what_is_stored():
    async def read(got):
        async with room.ref().subscribe(Room.lines, after=1) as items:
            async for entry in items:
                got.append(entry)

    with chat() as room:
        world, got = room.world, []
        room.say("1")
        hold(room)
        start(room, Say(["held"]))
        world.run_for(s=0.1)
        task = world["web"].call(lambda: asyncio.ensure_future(read(got)))
        world.run_for(s=1)
        assert got == []
        hold(room, is_held=False)
        world.run_for(s=0.5)
        assert got == [(2, Line("held"))]
        world["web"].call(task.cancel)
        world.run_until(task.done)
