"""Durable feeds: every item once and in order, and only after its commit."""

from __future__ import annotations

import pytest

from node import FeedError, FeedGapError, FeedTimeoutError, Reset, Settings
from node.journal.store import Name, Range
from tests.node.services.feeds.rooms import Line, RefusedError, Room, Say, Type, chat
from tests.support.marks import slow_after_first


def test_members_and_clients_get_the_kept_items_after_their_offset() -> None:
    with chat() as room:
        early = room.listen()
        room.say(*"abcdefghijkl")  # more than it keeps, which a waiting subscriber still gets
        assert early.until(12) == list("abcdefghijkl")
        assert early.got[0] == (1, Line("a"))
        oldest = [room.listen(node) for node in ("a", "b", "c", "web")]
        middle, end = room.listen(after=10), room.listen("b", "lines", after="end")
        with pytest.raises(RefusedError):
            room.ask(Say(["dropped"], fails=True))
        room.say("m")
        assert [each.until(11) for each in oldest] == [list("cdefghijklm")] * 4
        assert middle.until(3) == list("klm")
        assert end.until(1) == ["m"]
        assert end.got == [(13, Line("m"))]
        for after, why in ((2, "deleted"), (14, "beyond the end")):
            error = room.listen(after=after).error
            assert isinstance(error, FeedGapError)
            assert (error.first, error.last) == (4, 13)
            assert why in str(error)
        unknown = room.listen(feed="nothing").error
        assert type(unknown) is FeedError
        assert "marks, lines" in str(unknown)


@pytest.mark.parametrize(
    "fault", slow_after_first(["crash", "silent crash", "leave", "pause", "partition"])
)
def test_a_subscription_resumes_on_the_next_host(fault: str) -> None:
    with chat() as room:
        world = room.world
        room.say("1")
        host, other = room.host(), room.other()
        listeners = [room.listen(name="ann"), room.listen(other, name="bob")]
        room.say("2")
        if fault.endswith("crash"):
            world.crash(host, silent=fault != "crash")
        elif fault == "leave":
            world.leave(host)
        elif fault == "pause":
            world.pause(host, s=60)
        else:
            world.partition(f"{host} | " + " ".join(name for name in "abc" if name != host))
        room.say("3", node=other)
        room.say("4", node=other)
        assert [each.until(4) for each in listeners] == [list("1234")] * 2
        world.run_for(s=12)
        assert room.changes == ["+ann", "+bob"]


def test_a_subscriber_without_a_host_times_out() -> None:
    with chat() as room:
        listener = room.listen(timeout_s=5)
        room.world.run_for(s=20)  # an idle feed is no reason
        assert listener.error is None
        room.world.crash(["a", "b", "c"])
        room.world.run_until(lambda: listener.error is not None, within_s=11)
        assert isinstance(listener.error, FeedTimeoutError)


@pytest.mark.slow
@pytest.mark.core
def test_a_subscription_neither_prevents_passivation_nor_restarts_the_entity() -> None:
    with chat(idle_s=2) as room:
        listeners = [room.listen(), room.listen(feed=Room.marks)]
        room.say("1")
        room.world.run_for(s=30)
        assert room.log == ["start"]
        assert room.world.system(room.host()).cluster.sharding.state()[0]["entities_here"] == 0
        room.say("2")
        assert listeners[0].until(2) == ["1", "2"]
        room.world.run_for(s=5)
        room.world.leave(room.host())
        room.world.run_for(s=5)
        room.say("3")
        assert listeners[0].until(3) == ["1", "2", "3"]


def test_no_item_is_delivered_before_it_is_durable() -> None:
    with chat() as room:
        world = room.world
        listeners = [room.listen(), room.listen(feed=Room.marks)]
        faults = world.journal_faults(room.host())
        faults.unavailable = True
        world["web"].call(room.ref().tell, Say(["1"]))
        world["web"].call(room.ref().tell, Type(["t"]))
        world.run_for(s=3)
        assert [each.got for each in listeners] == [[], []]
        faults.unavailable, faults.lost_replies = False, 2
        assert [each.until(1) for each in listeners] == [["1"], ["t"]]


@pytest.mark.slow
def test_a_paused_subscriber_gets_a_gap_and_delays_no_other() -> None:
    with chat() as room:
        world = room.world
        quick, behind, lost = room.listen(), room.listen("web2"), room.listen("web3")
        world.pause("web2", s=13)
        world.pause("web3", s=15)
        world.run_for(s=12)
        room.say(*"abcdefghij")
        assert quick.until(10) == behind.until(10) == list("abcdefghij")
        room.say("k")
        world.run_until(lambda: lost.error is not None)
        assert isinstance(lost.error, FeedGapError)
        assert lost.got == []


def test_an_erasure_deletes_the_items_and_keeps_the_numbering() -> None:
    with chat() as room:
        world = room.world
        listener = room.listen()
        room.say("1", "2")
        other = room.other()
        world.run(world.system(other).journal.erase("room", "r"), node=other)
        late = room.listen()  # its process has the items in its cache
        assert isinstance(room.listen(after=1).error, FeedGapError)
        room.say("3")
        assert late.until(1) == ["3"]
        assert (listener.texts, type(listener.error)) == (["1", "2"], FeedGapError)
        assert late.got[0][0] == 3


@pytest.mark.parametrize(("is_local", "wait_s"), [(True, 0), (False, 0), (False, 5)])
def test_an_erasure_drops_the_items_of_a_non_durable_feed(is_local: bool, wait_s: float) -> None:
    with chat(idle_s=2) as room:
        world, listener = room.world, room.listen(feed=Room.marks)
        room.say("stored")
        room.ask(Type(["1", "2"]))
        listener.until(2)  # the reply can overtake the items
        world.run_for(s=wait_s)  # the subscriber keeps the items of the passivated entity
        node = room.host() if is_local else room.other()
        world.run(world.system(node).journal.erase("room", "r"), node=node)
        late = [room.listen(name, Room.marks) for name in ("web", "a")]
        room.ask(Type(["3"]))
        world.run_until(lambda: all("3" in each.texts for each in late))
        # The news of another member's erasure may arrive after they have opened.
        assert all(each.texts in (["3"], [Reset(), "3"]) for each in late)
        assert listener.until(4) == ["1", "2", Reset(), "3"]


@pytest.mark.slow
@pytest.mark.parametrize("texts", ["x", "xy", "xyz"])
def test_a_subscriber_never_passes_into_the_history_of_a_restored_journal(texts: str) -> None:
    with chat() as room:
        world = room.world
        room.say("1")
        backup, writer = world.journal.backup(), room.host()
        listener = room.listen()
        room.say("2", "3")
        listener.until(3)
        world.pause("web", s=15)  # it learns nothing until new items have taken the offsets
        world.run_for(s=3)
        world.journal.restore(backup)
        room.say(*texts, node=writer)
        world.run_until(lambda: listener.error is not None)
        assert isinstance(listener.error, FeedGapError)
        assert listener.texts == ["1", "2", "3"]
        assert room.listen().until(1 + len(texts)) == ["1", *texts]


@pytest.mark.slow
def test_a_changed_keep_applies_to_the_stored_items(monkeypatch: pytest.MonkeyPatch) -> None:
    with chat(idle_s=1) as room:
        world = room.world

        def stored() -> list[int]:
            head = world.run(world.journal.head(Name("tenure", "room", b"r")))
            (rows,) = world.run(world.journal.values([Range(head, b"F", b"G")]))
            return [key[-1] for key, _ in rows]

        room.say(*"abcdefghijkl")
        assert stored() == list(range(3, 13))
        for keep, text, kept in ((3, "m", "klm"), (20, "n", "klmn")):
            monkeypatch.setattr(Room.lines, "keep", keep)
            world.run_for(s=3)
            assert room.listen().until(3)[:3] == list("jkl" if keep == 3 else "klm")
            room.say(text)
            assert room.listen().until(len(kept)) == list(kept)
        assert stored() == [11, 12, 13, 14]


@pytest.mark.slow
def test_an_idle_side_of_a_split_brain_serves_the_items_of_the_other() -> None:
    with chat(settings=Settings(downing="none"), idle_s=1) as room:
        world = room.world
        room.listen().stop()  # its stream stays empty, so the passivation removes it
        host, other = room.host(), room.other()
        listeners = [room.listen(host), room.listen(other)]
        world.partition(f"{host} | " + " ".join(name for name in "abc" if name != host))
        world.run_for(s=15)
        room.say("1", "2", node=other)
        assert [each.until(2) for each in listeners] == [["1", "2"]] * 2
        room.say("3", node=host)
        assert [each.until(3) for each in listeners] == [["1", "2", "3"]] * 2
        world.heal_all()
        world.run_for(s=5)
        room.say("4")
        assert [each.until(4) for each in listeners] == [["1", "2", "3", "4"]] * 2


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["crash", "leave"])
def test_the_loss_of_a_gateway_neither_ends_a_subscription_nor_starts_its_entity(fault) -> None:
    with chat(idle_s=1) as room:
        world = room.world
        room.say("1", node="a")
        host = room.host()
        world.partition(f"web | {host}")
        world.run_for(s=4)
        listener = room.listen(name="ann")
        listener.until(1)
        world.run_for(s=3)
        starts = room.log.count("start")
        gateway = next(
            name
            for name in room.members
            if name != host and world.system(name)._node.gateway.ask_count
        )
        getattr(world, fault)(gateway)
        world.run_for(s=12)
        assert room.log.count("start") == starts
        room.say("2")
        assert listener.until(2) == ["1", "2"]
        assert room.changes == ["+ann"]
