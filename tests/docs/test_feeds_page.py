"""The examples of docs/feeds.md run."""

from __future__ import annotations

import asyncio
import contextlib
import subprocess
import sys

import pytest

from node import ActorSystem, BlockingClient, Client, FeedGapError
from node.testkit import World
from tests.docs.pages import block, load, markers, type_check

PAGE = "docs/feeds.md"
ROOMS = ["chat", "skipping", "topic"]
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
    return load(PAGE, *ROOMS)


def test_every_example_is_covered() -> None:
    assert markers(PAGE, "python") == ["board", "web", *ROOMS]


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


def test_an_announcement_drops_a_price_and_a_restart_clears_the_cache(page, expect_warning) -> None:
    async def begin():
        tasks.append(asyncio.create_task(page.invalidate(client, cache)))
        await asyncio.sleep(3)
        page.announce(client, "cup")

    expect_warning("tells may have been lost")
    tasks = []
    cache = {"cup": 5, "pot": 9}
    with World(1, "a") as world:
        client = world.until_all_up().client("web")
        world.run(begin(), node="web")
        world.run_until(lambda: cache == {"pot": 9})
        world.restart("a")
        world.run_until(lambda: not cache)


@pytest.mark.slow
async def test_a_blocking_client_reads_feeds_and_topics(page, tmp_path) -> None:
    def read(seed: str) -> None:
        with BlockingClient(seeds=[seed], connect_timeout_s=60) as client:
            room = client.entities(page.Room)["r"]
            for text in "abc":
                room.say("ann", text)
            with room.subscribe(page.Room.lines, after="1") as lines:
                assert lines.get(timeout_s=60) == (2, page.Line("ann", "b"))
                second = lines.cursor
                assert lines.get(timeout_s=60) == (3, page.Line("ann", "c"))
                third = lines.cursor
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


def test_a_viewer_that_falls_behind_reloads_the_board():
    async def fall_behind(board):
        async with contextlib.aclosing(app.watch(board)) as views:
            assert await anext(views) == {}
            await asyncio.gather(*(board.score("red") for _ in range(1001)))
            return await anext(views)

    app = load(PAGE, "board")
    with World(1, "a", setup=app) as world:
        board = world.until_all_up().system("a").entities(app.Board)["final"]
        assert world.run(fall_behind(board)) == {"red": 1001}


@pytest.mark.dev_extra
def test_a_websocket_gets_the_scores_until_it_closes(monkeypatch):
    async def browse():
        incoming = asyncio.Queue()
        outgoing = asyncio.Queue()
        scope = {"type": "websocket", "path": "/boards/final", "headers": [], "query_string": b""}
        async with web.lifespan(web.app):
            incoming.put_nowait({"type": "websocket.connect"})
            serving = asyncio.create_task(web.app(scope, incoming.get, outgoing.put))
            assert (await outgoing.get())["type"] == "websocket.accept"
            assert (await outgoing.get())["text"] == "{}"
            await web.score("final", "red")
            assert (await outgoing.get())["text"] == '{"red":1}'
            incoming.put_nowait({"type": "websocket.disconnect", "code": 1001})
            await serving

    boards = load(PAGE, "board")
    monkeypatch.setitem(sys.modules, "boards", boards)
    with World(1, "a", setup=boards) as world:
        world.until_all_up().add_process("web")
        web = load(PAGE, "web")
        web.client = Client(seeds=world.addresses)
        web.boards = web.client.entities(web.Board)
        world.run(browse(), node="web")


@pytest.mark.slow
def test_the_examples_are_well_typed(tmp_path) -> None:
    (tmp_path / "boards.py").write_text(block(PAGE, "board"))
    type_check(tmp_path, block(PAGE, "web"), "\n\n".join(block(PAGE, name) for name in ROOMS))
