"""Non-durable feeds, and the topics that are built on them."""

from __future__ import annotations

import asyncio

import pytest

from node import MessageError, Reset
from tests.node.services.feeds.rooms import Board, Line, Listener, Room, Type, chat


@pytest.mark.parametrize("actor", [Board, pytest.param(Room, marks=pytest.mark.slow)])
def test_one_reset_follows_a_failover(actor: type) -> None:
    with chat(actor) as room:
        listener = room.listen(feed=Room.marks)
        room.ask(Type(["a", "b"]))
        assert listener.until(2) == ["a", "b"]
        last = listener.got[-1][0]
        assert room.listen(feed="marks", after=last - 1).until(1) == ["b"]
        room.world.crash(room.host())
        room.world.run_for(s=20)
        room.ask(Type(["c"]))
        assert listener.until(4) == ["a", "b", Reset(), "c"]
        assert room.listen(feed="marks", after=last).until(2) == [Reset(), "c"]


def test_a_topic_connects_members_and_clients() -> None:
    with chat() as room:
        world = room.world
        topics = {"web": room.clients["web"].topic("news")}
        listeners = [Listener(world, "web", topics["web"].subscribe())]
        for node in "abc":
            topics[node] = world[node].call(world.system(node).cluster.topic, "news")
            listeners.append(Listener(world, node, topics[node].subscribe()))
        items = [Line("x"), "text", {"n": [1]}, None]
        for count, (node, item) in enumerate(zip(topics, items, strict=True), 1):
            world.run(topics[node].send(item), node=node)
            for listener in listeners:
                listener.until(count)
        assert [[item for _, item in each.got] for each in listeners] == [items] * 4
        late = Listener(world, "web", topics["web"].subscribe())
        world["web"].call(topics["web"].publish, "new")
        assert late.until(1) == ["new"]
        for wrong in (object(), bytes(2 << 20)):
            with pytest.raises(MessageError):
                topics["web"].publish(wrong)


@pytest.mark.slow
def test_ending_a_subscription_to_a_lost_host_reports_no_lost_tell(caplog) -> None:
    with chat() as room:
        world, client = room.world, room.clients["web"]

        async def leave_during_an_outage() -> None:
            async with client.topic("news").subscribe():
                world.after(0, world.cut, "web")
                await asyncio.sleep(0.1)
            await asyncio.sleep(30)
            await client.close()

        world.run(leave_during_an_outage(), node="web")
    assert "tell" not in caplog.text
