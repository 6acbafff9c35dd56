"""The examples of docs/feeds-reference.md run."""

from __future__ import annotations

import asyncio
import contextlib
import subprocess
import sys

import pytest

from node import ActorSystem, BlockingClient, FeedGapError, on
from tests.docs.pages import block, load, markers, output_of, type_check
from tests.node.feeds.rooms import Line, Room, Say, chat

PAGE = "docs/feeds-reference.md"
EXAMPLES = ["actor", "blocking", "closing", "chat", "topic"]
FORKING = """
import os, sys
from node import BlockingClient

with BlockingClient(seeds=[sys.argv[1]]).topic("news").subscribe(timeout_s=60):
    if (pid := os.fork()) == 0:
        sys.exit()  # the child leaves a block that its parent has opened
    assert os.waitpid(pid, 0)[1] == 0
"""


@pytest.mark.slow
def test_the_program_prints_what_is_shown() -> None:
    assert markers(PAGE, "python") == EXAMPLES
    assert output_of(block(PAGE, "chat")) == block(PAGE, "chat-output")


def test_the_moderator_and_the_topic_get_their_items() -> None:
    seen = []

    class Recording(load(PAGE, "actor").Moderator):
        @on(Line)
        def line(self, line: Line) -> None:
            seen.append(line.text)

    with chat() as room:
        world = room.world
        moderator = world.spawn(Recording, room.ref("b"), node="b")
        world.run_for(s=1)
        room.say("x", "y")
        world.run_until(lambda: seen == ["x", "y"])
        world.stop(moderator, node="b")
        world.run_until(lambda: not world.system("b").runtime.feeds.subscriptions)
        announcement = load(PAGE, "topic").announce(room.clients["web"])
        assert world.run(announcement, node="web") == "the doors are open"


@pytest.mark.slow
async def test_a_blocking_client_reads_feeds_and_topics(tmp_path) -> None:
    def read(seed: str) -> None:
        with BlockingClient(seeds=[seed], connect_timeout_s=60) as client:
            room = client.entities("room")["r"]
            room.ask(Say(["a", "b", "c"]), 60)
            events = load(PAGE, "blocking").server_sent_events(client, "r", "1")
            with contextlib.closing(events):
                data = (event for event in events if event.startswith("id"))
                (_, second, _, b), (_, third, _, c) = next(data).split(), next(data).split()
                assert (b, c) == ("b", "c")
            for cursor, offset in ((second, 2), (third, 3)):
                with room.subscribe(Room.lines, after=cursor) as lines:
                    assert (lines.offset, lines.cursor) == (offset, cursor)
            with room.subscribe(Room.lines, after="end") as lines:
                assert (lines.offset, lines.get(0.01)) == (3, None)
                room.tell(Say(["d"]))
                assert next(lines) == (4, Line("d"))
            assert list(lines) == []
            with pytest.raises(FeedGapError), room.subscribe(Room.lines, after=5):
                pass
            with client.topic("news").subscribe() as news:
                client.topic("news").publish(1)
                assert next(news)[1] == 1
        subprocess.run([sys.executable, "-c", FORKING, seed], check=True, timeout=200)

    async with ActorSystem(port=0, found=True, journal=f"sqlite:///{tmp_path}/j.db") as system:
        system.cluster.sharding.start(type_name="room", actor=Room, args=([],))
        await system.cluster.up()
        await asyncio.to_thread(read, system.cluster.self_id.address)


@pytest.mark.dev_extra
@pytest.mark.parametrize("spec_version", ["2.3", "2.4"])
@pytest.mark.parametrize("is_async", [False, True])
async def test_the_response_closes_its_generator_with_the_page(is_async, spec_version) -> None:
    from starlette.requests import ClientDisconnect

    closed, gone = [], asyncio.Event()

    def blocking():
        try:
            yield from "ab"
        finally:
            closed.append(True)

    async def asynchronous():
        with contextlib.closing(blocking()) as events:
            for event in events:
                yield event

    async def receive():
        await gone.wait()
        return {"type": "http.disconnect"}

    async def send(message):
        if message.get("body"):
            if spec_version == "2.4":
                raise OSError
            gone.set()
            await asyncio.Event().wait()

    response = load(PAGE, "closing").EventStream(asynchronous() if is_async else blocking())
    with contextlib.suppress(ClientDisconnect):
        await response({"type": "http", "asgi": {"spec_version": spec_version}}, receive, send)
    assert closed == [True]


@pytest.mark.slow
def test_the_examples_are_well_typed(tmp_path) -> None:
    type_check(tmp_path, *(block(PAGE, name) for name in EXAMPLES))
