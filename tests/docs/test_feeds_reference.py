"""The examples of docs/feeds.md run."""

from __future__ import annotations

import asyncio
import contextlib
import sqlite3
import subprocess
import sys

import pytest

from node import ActorSystem, BlockingClient, FeedGapError
from node.testkit import World
from tests.docs.pages import block, load, markers, type_check

PAGE = "docs/feeds.md"
EXAMPLES = ["chat", "poll", "resuming", "blocking", "closing", "pointer", "topic", "skipping"]
FORKING = """
import os, sys
from node import BlockingClient

with BlockingClient(seeds=[sys.argv[1]]).topic("news").subscribe(timeout_s=60):
    if (pid := os.fork()) == 0:
        sys.exit()  # the child leaves a block that its parent has opened
    assert os.waitpid(pid, 0)[1] == 0
"""


@pytest.fixture(scope="module")
def page():
    return load(PAGE, "chat", "poll", "resuming", "blocking", "pointer", "topic", "skipping")


def test_every_example_is_covered() -> None:
    assert markers(PAGE, "python") == EXAMPLES


def test_a_named_subscriber_is_announced(page) -> None:
    async def visit(lobby):
        async with lobby.subscribe(page.Room.lines, name="ann") as lines:
            joined = await anext(lines)
            await lobby.say("ann", "hello")
            return [joined, await anext(lines)]

    with World(1, "a", setup=[page.Room]) as world:
        lobby = world.until_all_up().client("web").entities(page.Room)["lobby"]
        assert world.run(visit(lobby), node="web") == [
            (1, page.Line("ann", "has joined")),
            (2, page.Line("ann", "hello")),
        ]


def test_a_long_poll_continues_from_its_cursor_until_a_gap(page) -> None:
    async def visit(room):
        line, cursor = await page.poll(room, None)
        assert line is None
        await room.say("ann", "hello")
        line, cursor = await page.poll(room, cursor)
        assert line.text == "hello"
        assert await page.poll(room, cursor) == (None, cursor)
        await asyncio.gather(*(room.say("bob", "more") for _ in range(499)))
        with pytest.raises(FeedGapError) as gap:
            await page.poll(room, cursor)
        assert (gap.value.first, gap.value.last) == (301, 500)

    with World(1, "a", setup=[page.Room]) as world:
        world.run(visit(world.until_all_up().system("a").entities(page.Room)["lobby"]))


def test_a_restart_hides_the_pointer_and_clears_the_cache(page, expect_warning) -> None:
    async def draw():
        async for text in page.follow(slide):
            drawn.append(text)  # noqa: PERF401 (the feed never ends)

    async def begin():
        tasks.extend(map(asyncio.create_task, (draw(), page.invalidate(client, cache))))
        await asyncio.sleep(3)
        await slide.point(1, 2)
        page.announce(client, "cup")

    expect_warning("tells may have been lost")
    drawn = []
    tasks = []
    cache = {"cup": 5, "pot": 9}
    with World(1, "a", setup=[page.Slide]) as world:
        client = world.until_all_up().client("web")
        slide = client.entities(page.Slide)["1"]
        world.run(begin(), node="web")
        world.run_until(lambda: drawn == ["move to (1, 2)"] and cache == {"pot": 9})
        world.restart("a")
        world.run_until(lambda: drawn[1:] == ["hide"] and not cache)


@pytest.mark.slow
async def test_a_blocking_client_reads_feeds_and_topics(page, tmp_path) -> None:
    def read(seed: str) -> None:
        with BlockingClient(seeds=[seed], connect_timeout_s=60) as client:
            room = client.entities(page.Room)["r"]
            for text in "abc":
                room.say("ann", text)
            events = page.server_sent_events(client, "r", "1")
            with contextlib.closing(events):
                data = (event for event in events if event.startswith("id"))
                (_, second, _, b), (_, third, _, c) = next(data).split(), next(data).split()
                assert (b, c) == ("b", "c")
            for cursor, offset in ((second, 2), (third, 3)):
                with room.subscribe(page.Room.lines, after=cursor) as lines:
                    assert (lines.offset, lines.cursor) == (offset, cursor)
            with room.subscribe(page.Room.lines, after="end") as lines:
                assert (lines.offset, lines.get(0.01)) == (3, None)
                room.say("ann", "d")
                assert next(lines) == (4, page.Line("ann", "d"))
            assert list(lines) == []
            with pytest.raises(FeedGapError), room.subscribe(page.Room.lines, after=5):
                pass
            with client.topic("news").subscribe() as news:
                client.topic("news").publish(1)
                assert next(news)[1] == 1
        subprocess.run([sys.executable, "-c", FORKING, seed], check=True, timeout=200)

    async with ActorSystem(port=0, found=True, journal=f"sqlite:///{tmp_path}/j.db") as system:
        system.host(page.Room)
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
    type_check(tmp_path, "\n\n".join(block(PAGE, name) for name in EXAMPLES))


def test_the_saved_cursor_is_past_a_bad_item(page, caplog, expect_warning) -> None:
    expect_warning("skipped item 2")
    numbers, cursors = [], [None]

    def handle(line):
        numbers.append(int(line.text))

    async def say_and_consume(lobby, text):
        await lobby.say("ann", text)
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(page.consume(lobby, cursors[-1], handle, cursors.append), 1)

    with World(1, "a", setup=[page.Room]) as world:
        lobby = world.until_all_up().client("web").entities(page.Room)["lobby"]
        for text in ("1", "two", "3"):
            world.run(say_and_consume(lobby, text), node="web")
    assert numbers == [1, 3]
    assert caplog.messages.count("skipped item 2") == 1


def test_a_restarted_subscriber_archives_each_line_once(page, tmp_path) -> None:
    def connect():
        return contextlib.closing(sqlite3.connect(tmp_path / "archive.db"))

    async def say_and_archive(room, room_id, texts):
        for text in texts:
            await room.say("ann", text)
        with connect() as database, contextlib.suppress(TimeoutError):
            await asyncio.wait_for(page.archive(room, room_id, database), 1)

    with connect() as database, World(1, "a", setup=[page.Room]) as world:
        database.execute("CREATE TABLE lines (id INTEGER PRIMARY KEY, room, text, cursor)")
        rooms = world.until_all_up().client("web").entities(page.Room)
        for room_id, texts in [("lobby", "ab"), ("lobby", ""), ("bar", "c"), ("lobby", "d")]:
            world.run(say_and_archive(rooms[room_id], room_id, texts), node="web")
        assert [text for (text,) in database.execute("SELECT text FROM lines")] == list("abcd")
