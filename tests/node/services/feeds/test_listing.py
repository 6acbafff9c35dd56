"""`ids()` and entities that store nothing but a feed."""

from __future__ import annotations

from node.placement.entities import id_pages
from tests.node.services.feeds.rooms import Say, Who, chat


def test_ids_lists_the_entities_with_items_or_names_until_they_are_erased(monkeypatch) -> None:
    monkeypatch.setattr(id_pages, "VALUES_TOGETHER", 2)
    with chat() as room:
        world = room.world
        for name in ("erased", "x", "y", "z"):
            room.say("1", room=name)
        room.listen(room="named", name="ann")
        room.listen(room="only-read")
        room.ask(Who(), room="only-asked")
        room.ask(Say([], key="k"), room="only-a-receipt")
        world.run(world.system("a").journal.erase("room", "erased"), node="a")

        async def listed() -> list[str]:
            return [each async for each in room.clients["web"].entities("room").ids()]

        assert world.run(listed(), node="web") == ["named", "x", "y", "z"]
