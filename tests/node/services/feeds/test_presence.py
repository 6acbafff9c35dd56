"""`subscribers()`, `Joined` and `Left`."""

from __future__ import annotations

import asyncio

import pytest

from node import FeedTimeoutError, Restart, Resume, Stop
from node.services.feeds.host import markers, presence
from node.services.feeds.protocol import Attach, NameChange
from node.services.feeds.subscriber.shared import SharedSubscription
from sharding.settings import shard_of
from tests.node.services.feeds.lobbies import Lobby
from tests.node.services.feeds.rooms import Board, Room, Say, Who, chat

KINDS = pytest.mark.parametrize(("actor", "feed"), [(Room, "lines"), (Board, "marks")])


@pytest.mark.slow
@KINDS
def test_a_name_is_present_from_its_first_subscription_to_its_last(actor: type, feed: str) -> None:
    with chat(actor, idle_s=2) as room:
        world = room.world
        tabs = [room.listen(node, feed, name="ann") for node in ("web", "web", "a")]
        room.listen("web", feed)
        room.listen("web2", feed, name="bob")
        assert room.ask(Who(feed)) == ["ann", "bob"]
        for tab in tabs:
            world.run_for(s=5)  # it is passivated meanwhile
            assert room.changes == ["+ann", "+bob"]
            tab.stop()
        world.run_for(s=0.1)
        assert room.changes[2:] == ["-ann"]
        world.pause("web2", s=15)
        world.run_for(s=7)
        assert room.ask(Who(feed)) == ["bob"]
        world.run_for(s=5)
        assert room.ask(Who(feed)) == []
        world.run_for(s=10)
        assert room.changes[3:] == ["-bob", "+bob"]
        world.run(room.clients["web2"].close(), node="web2")
        world.run_for(s=0.1)
        assert room.changes[5:] == ["-bob"]


@KINDS
@pytest.mark.parametrize("fault", ["crash", pytest.param("leave", marks=pytest.mark.slow)])
def test_only_those_who_do_not_return_after_a_move_have_left(
    actor: type, feed: str, fault: str
) -> None:
    with chat(actor) as room:
        world = room.world
        room.listen("web", feed, name="ann")
        room.listen(room.host(), feed, name="bob")
        world.run_for(s=1)
        getattr(world, fault)(room.host())
        world.run_for(s=14)
        assert room.changes == ["+ann", "+bob", "-bob"]
        assert room.ask(Who(feed)) == ["ann"]


@KINDS
def test_the_list_is_complete_throughout_a_graceful_move(actor: type, feed: str) -> None:
    with chat(actor) as room:
        world, lists = room.world, []
        room.listen("web", feed, name="ann")
        room.listen("web2", feed, name="bob")
        host, other = room.host(), room.other()

        async def poll() -> None:
            while world[host].running:
                lists.append(await ref.ask(Who(feed), 30))
                await asyncio.sleep(0.001)

        ref = room.ref(other)
        task = world[other].call(world[other].loop.create_task, poll())
        world.leave(host)
        world.run_until(task.done)
        assert room.log.count("start") == 2
        assert {tuple(each) for each in lists} == {("ann", "bob")}


def marked(room) -> list[str]:
    listing = room.world.journal.streams(None, f"{markers.TYPE_PREFIX}room")
    heads = room.world.run(listing, node=room.members[0])
    return [head.name.entity_id.decode() for head in heads]


@pytest.mark.slow
def test_rooms_report_those_who_were_lost_with_all_members(monkeypatch) -> None:
    monkeypatch.setattr(markers, "PAGE", 2)
    ids = ["a/b%", "r", "s", "t", "\N{GRINNING FACE}" * 256]
    with chat(idle_s=1) as room:
        world = room.world
        for each in ids:
            room.listen(room=each, name="ann")
        room.listen(room="unnamed")
        world.run_for(s=3)
        assert marked(room) == ids
        world.crash(["a", "b", "c", "web"])
        world.restart(["a", "b", "c"], after_s=1)
        world.run_until(lambda: room.changes.count("-ann") == len(ids), within_s=30)
        world.run_for(s=3)
        assert marked(room) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("actor", "feed", "fault"),
    [(Room, "lines", "crash"), (Room, "lines", "leave"), (Board, "marks", "leave")],
)
@pytest.mark.core
def test_the_only_subscriber_has_left_if_it_ends_with_the_host(actor, feed, fault) -> None:
    with chat(actor) as room:
        room.ask(Who(feed))
        room.listen(room.host(), feed, name="ann")
        room.world.run_for(s=0.1)
        getattr(room.world, fault)(room.host())
        room.world.run_until(lambda: room.changes == ["+ann", "-ann"], within_s=30)


@pytest.mark.slow
@KINDS
def test_a_subscriber_that_closes_while_the_host_is_lost_has_left(actor, feed) -> None:
    with chat(actor) as room:
        ann, _bob, _cat = (room.listen("web", feed, name=name) for name in ("ann", "bob", "cat"))
        room.world.run_for(s=0.1)
        room.world.crash(room.host())
        ann.stop()
        room.world.run_for(s=12)
        assert room.changes == ["+ann", "+bob", "+cat", "-ann"]


def test_a_leftover_marker_is_removed_without_a_report() -> None:
    with chat() as room:
        room.listen(name="ann").stop()
        room.world.run_for(s=0.1)
        assert marked(room) == ["r"]
        room.world.crash(room.host())
        room.world.run_until(lambda: room.log.count("start") == 2, within_s=30)
        room.world.run_for(s=1)
        assert (marked(room), room.changes) == ([], ["+ann", "-ann"])


@pytest.mark.slow
def test_a_report_whose_handler_has_not_committed_is_repeated_after_a_crash() -> None:
    with chat(Lobby) as room:
        room.listen(feed="lines", name="ann")
        room.listen(feed="lines", name="slow").stop()
        room.world.run_until(lambda: room.changes == ["-slow"])
        room.world.run_for(s=1)
        room.world.crash(room.host())
        room.world.run_for(s=15)
        assert (room.changes, room.ask(Who())) == (["-slow", "-slow"], ["ann"])


def test_a_change_is_reported_although_the_actor_stops_before_its_turn() -> None:
    with chat(Lobby) as room:
        ann = room.listen(feed="lines", name="ann")
        room.world["web"].call(room.ref().tell, Say([]))
        room.world.run_for(s=0.5)
        ann.stop()
        room.world.run_until(lambda: room.changes == ["-ann"], within_s=10)


@pytest.mark.slow
@pytest.mark.parametrize("supervision", [Restart(), Resume(), Stop()])
def test_a_report_whose_handler_fails_is_not_repeated(supervision) -> None:
    with chat(Lobby, supervision=supervision) as room:
        world = room.world
        room.listen(feed="lines", name="bad").stop()
        world.run_for(s=5)
        assert len(world.failures) == 1
        world.failures.clear()
        world.crash(room.host())
        world.run_for(s=10)
        assert (room.changes, marked(room)) == (["-bad"], [])


@pytest.mark.slow
@KINDS
def test_a_join_handles_no_other_names(actor: type, feed: str, monkeypatch) -> None:
    with chat(actor) as room:
        for number in range(40):
            room.listen(("web", "web2")[number % 2], feed, name=f"user{number}")
        room.world.run_for(s=0.1)
        sent, size_of = [], presence.size_of_names

        def counting(names):
            sent.extend(names := list(names))
            return size_of(names)

        for module in ("presence", "links", "publisher"):
            monkeypatch.setattr(f"node.services.feeds.host.{module}.size_of_names", counting)
        connections = room.clients["web"]._dispatcher._connections.values()

        def traffic() -> int:
            return sum(c._writer.written_bytes + c._reader.read_bytes for c in connections)

        costs = []
        for more in (0, 40):
            for number in range(more):
                room.listen("web", feed, name=f"{number:0128}")
            room.world.run_for(s=0.1)
            before, sent[:] = traffic(), []
            room.listen("web", feed, name="guest").stop()
            room.world.run_for(s=0.01)
            costs.append(traffic() - before)
            assert set(sent) == {"guest"}
        assert costs[1] < 2 * costs[0]


def test_a_change_of_names_without_its_base_changes_nothing() -> None:
    with chat() as room:
        room.ask(Attach("lines", 1, 1, 1, ["ann"], [], 0))
        for base, version, names in ((5, 1, ["ann"]), (1, 6, ["bob"])):
            change = NameChange(base, 6, ["bob"], ["ann"])
            reply = room.ask(Attach("lines", 1, 1, 0, [], [], 0, True, change))
            assert (reply.update.version, room.ask(Who())) == (version, names)


@KINDS
def test_a_subscriber_that_gives_up_after_a_lost_reply_has_left(actor, feed, monkeypatch) -> None:
    async def give_up(subscription) -> None:
        with pytest.raises(FeedTimeoutError):
            await subscription.__aenter__()

    with chat(actor) as room:
        room.listen(feed=feed, room=neighbour())
        monkeypatch.setattr(SharedSubscription, "_attached", lambda *_: None)
        room.world.run(give_up(room.ref().subscribe(feed, name="ann", timeout_s=1)), node="web")
        room.world.run_until(lambda: room.changes == ["+ann", "-ann"], within_s=5)


def neighbour() -> str:
    """Return another room on the same member, whose subscriber keeps the link to it alive."""
    return next(name for name in map(str, range(100)) if shard_of(name, 6) == shard_of("r", 6))
