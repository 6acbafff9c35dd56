"""The rooms of examples/chat."""

from __future__ import annotations

from examples.chat import rooms
from node.testkit import World
from tests.node.services.feeds.rooms import Listener


def test_a_restart_of_the_web_server_leaves_the_history_alone(monkeypatch) -> None:
    monkeypatch.setattr(rooms.Room.lines, "keep", 5)
    with World(seed=1, nodes="a", setup=rooms, interrupt=True) as world:

        def serve(name: str) -> list[Listener]:
            lobby = world.client(name).entities(rooms.Room)["lobby"]
            feeds = [lobby.subscribe(rooms.Room.lines, name=f"user{n}") for n in range(10)]
            return [Listener(world, name, each) for each in feeds]

        lobby = world.until_all_up().system("a").entities(rooms.Room)["lobby"]
        notes = Listener(world, "a", lobby.subscribe(rooms.Room.notes, after="end"))
        serve("web")
        world.run(lobby.say("user0", "hello", "1"), node="a")
        world.crash("web")
        assert notes.until(20)[-1] == "user9 has left"
        assert [page.until(1) for page in serve("web2")] == [["hello"]] * 10
        assert notes.until(30)[-1] == "user9 has joined"
