"""What remains of a feed after a restart, an eviction or a doubtful request must still be right."""

from node import Restart
from node.services.feeds.host import kept
from node.services.feeds.items import OVERHEAD_BYTES
from node.services.feeds.subscriber.names import NameCopy
from tests.node.services.feeds.lobbies import Lobby
from tests.node.services.feeds.rooms import Board, Type, chat


def test_reports_that_wait_during_a_restart_are_delivered_once():
    with chat(Lobby, supervision=Restart()) as room:
        world = room.world
        for name in ("bad", "zoe"):
            room.listen(feed="lines", name=name)
        world.crash("web")
        world.run_until(lambda: room.changes, within_s=30)
        world.run_for(s=3)
        assert room.changes == ["-bad", "-zoe"]
        world.failures.clear()


def test_items_keep_their_offsets_when_the_members_budget_evicts_older_ones(monkeypatch):
    monkeypatch.setattr(kept, "MEMBER_BYTES_MAX", 3 * (OVERHEAD_BYTES + 1100))
    texts = [letter * 1000 for letter in "abc"]
    with chat(Board) as room:
        live = room.listen(feed="marks")
        room.ask(Type(texts))
        live.until(3)
        for other in range(20):
            room.ask(Type([]), room=str(other))
        neighbour = next(each for each in map(str, range(20)) if room.host(each) == room.host())
        room.ask(Type(["x" * 1000]), room=neighbour)
        late = room.listen("web2", "marks", after=None)
        assert late.until(2) == texts[1:]
        assert late.got == live.got[1:]


def test_doubt_during_a_request_outlasts_its_confirmation():
    """Only a request with all names makes the host send the roster changes that were missed."""
    names = NameCopy()
    names.take_change(1)
    names.start_over()
    names.confirm(1)
    assert names.take_change(2) is None
    names.confirm(2)
    assert names.take_change(3).base == 2
