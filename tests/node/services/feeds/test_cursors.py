"""A cursor continues a subscription, and notices another history at the same offsets."""

from __future__ import annotations

import pytest

from node import Ask, FeedGapError, Reset, message, on
from node.services.feeds import cursors
from tests.node.services.feeds.rooms import Board, Room, Type, chat
from tests.support.marks import slow_after_first


@message("feeds.where")
class Where(Ask[str]):
    pass


class Located(Room):
    @on(Where)
    def where(self, _where: Where) -> str:
        return self.lines.cursor


def cursors_of(room, count: int, feed: str = "lines", **options) -> list[str]:
    """Return the cursor before the first item, and after each of `count`."""

    async def read() -> list[str]:
        async with room.ref().subscribe(feed, **options) as items:
            found = [items.cursor]
            for _ in range(count):
                await anext(items)
                found.append(items.cursor)
        assert items.cursor == found[-1]
        return found

    return room.world.run(read(), node="web")


def test_a_cursor_continues_after_its_item_whichever_host_wrote_it() -> None:
    with chat(Located) as room:
        assert room.ask(Where()) == cursors_of(room, 0)[0]
        room.say("1", "2")
        room.world.leave(room.host())
        room.world.run_for(s=3)
        room.say("3", "4")
        found = cursors_of(room, 4)
        assert room.ask(Where()) == found[-1] == cursors_of(room, 0, after="end")[0]
        assert cursors_of(room, 3) == found[:4]
        room.say("5")
        for offset, cursor in enumerate(found):
            for after in (cursor, offset, str(offset)):
                assert room.listen(after=after).until(5 - offset) == list("12345"[offset:])


@pytest.mark.parametrize("texts", slow_after_first(["x", "xy", "xyz"]))
def test_a_cursor_notices_a_restore(texts: str) -> None:
    with chat() as room:
        room.say("1")
        backup = room.world.journal.backup()
        room.say("2", "3")
        _, kept, _, lost = cursors_of(room, 3)
        room.world.journal.restore(backup)
        room.say(*texts)
        late = room.listen(after=lost)
        room.world.run_until(lambda: late.error is not None)
        assert (type(late.error), late.got) == (FeedGapError, [])
        assert room.listen(after=kept).until(len(texts)) == list(texts)


def test_the_cursor_of_a_non_durable_feed_gives_a_reset_on_another_host() -> None:
    with chat(Board) as room:
        room.ask(Type(["1", "2"]))
        cursor = cursors_of(room, 1, "marks")[-1]
        assert room.listen(feed="marks", after=cursor).until(1) == ["2"]
        foreign = cursors.encode(cursors.decode(cursor)[0], 7)
        assert room.listen(feed="marks", after=foreign).until(3) == [Reset(), "1", "2"]


@pytest.mark.parametrize("after", ["", "-1", "1-", "1-G", "1 ", "1\n", "٣", "9" * 19, True, 1.0])
def test_anything_else_is_refused(after: object) -> None:
    with pytest.raises(ValueError, match="invalid after"):
        cursors.decode(after)
