"""Which control links the transport keeps open, and which it closes."""

from __future__ import annotations

import asyncio
from collections.abc import Callable

import pytest

from gossip.membership import NodeId
from node.network.transport.lanes import Lane
from node.network.zeromq.listener import Listener
from tests.node.network.zeromq.stage import (
    HEAD,
    HOST,
    WAIT_S,
    Node,
    Stage,
    descriptors_fall_to,
    hello,
    limits,
    on_both_loops,
    open_descriptors,
    process,
)
from tests.support.patience import NEVER_S
from tests.support.waiting import until

pytestmark = pytest.mark.slow


def states(node: Node, lane: Lane = Lane.CONTROL) -> dict[NodeId, str]:
    """Peer → state of each outgoing link."""
    return {r.peer: r.state for r in node.transport.link_records() if r.lane is lane}


# Kept links


@on_both_loops
async def test_frozen_process_is_detected_only_on_kept_links() -> None:
    """A stopped process keeps its sockets, so only a heartbeat detects it."""
    quick = limits(heartbeat_interval_s=0.1, heartbeat_timeout_s=0.3, keep_delay_s=0.0)
    async with Stage() as stage:
        a, other = await stage.node(1, limits=quick), await stage.node(2, limits=quick)
        with process() as child:
            peer = child.id(5)
            a.transport.send_control(peer, b"without heartbeats at first")
            other.transport.send_control(peer, b"never with heartbeats")
            await a.transport.flush(WAIT_S)
            await other.transport.flush(WAIT_S)
            a.transport.keep_links([peer])
            links = a.transport._control
            assert links is not None
            await until(lambda: links.has_heartbeat(peer))
            assert not a.inbox.lost
            child.stop()
            await a.inbox.until(lambda: a.inbox.lost)
            assert a.inbox.lost == [(peer, Lane.CONTROL)]
            assert not other.inbox.lost
            assert states(other) == {peer: "up"}


@on_both_loops
async def test_kept_link_is_redialled_silently_until_the_peer_listens() -> None:
    async with Stage() as stage:
        a = await stage.node(1, limits=limits(keep_delay_s=0.0))
        with process() as child:
            peer = child.id(5)
            a.transport.keep_links([peer])
            await until(lambda: states(a) == {peer: "up"})
            child.kill()
            await a.inbox.until(lambda: a.inbox.lost)
            dialled = a.transport.counters()["control_links_dialled"]
            await until(lambda: a.transport.counters()["control_links_dialled"] >= dialled + 2)
            child.reap()
        b = await stage.node(5, port=peer.port)
        await until(lambda: states(a) == {peer: "up"})
        a.transport.send_control(b.id, b"here you are")
        await b.inbox.until_control(1)
        assert b.inbox.control == [(a.id, HEAD + b"here you are")]
        assert a.inbox.lost == [(peer, Lane.CONTROL)]
        a.transport.close_links(peer)
        await asyncio.sleep(0.2)  # longer than a first pause between two dials
        assert states(a) == {}


@on_both_loops
async def test_changing_the_kept_links_loses_nothing(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Its connection is replaced while frames are sent: each arrives once, and in order.

    This holds only if the peer reads the old connection while the sender pauses. The default pause
    is shorter than a busy machine can delay the peer, so the test uses a longer one.
    """
    monkeypatch.setattr("node.network.zeromq.links._REPLACED_AFTER_S", 0.5)
    quick = limits(keep_delay_s=0.0, unkept_idle_s=0.05)
    async with Stage() as stage:
        a, b = await stage.node(1, limits=quick), await stage.node(2)
        links = a.transport._control
        assert links is not None
        sent: list[bytes] = []

        async def send_until(fact: Callable[[], bool]) -> None:
            async with asyncio.timeout(WAIT_S):
                while not fact():
                    sent.append(b"%06d" % len(sent))
                    a.transport.send_control(b.id, sent[-1])
                    await asyncio.sleep(0.001)  # uvloop rounds anything shorter to zero

        for _ in range(3):
            await send_until(lambda: states(a) == {b.id: "up"})
            assert not links.has_heartbeat(b.id)
            a.transport.keep_links([b.id])
            await send_until(lambda: links.has_heartbeat(b.id))
            a.transport.keep_links([])
            await until(lambda: not states(a))
            await until(lambda: b.inbox.control_bytes().endswith(sent[-1]))
        assert b.inbox.control_bytes() == b"".join(sent)
        # A connection that is not made while the present one is busy is dialled again later.
        assert a.transport.counters()["control_links_dialled"] >= 6
        assert a.transport.counters()["control_links_closed_idle"] == 3
        assert a.transport.control_dropped_count == 0
        assert not a.inbox.lost
        assert not b.inbox.refused


@on_both_loops
async def test_changes_to_the_kept_links_are_debounced() -> None:
    """The set changes constantly while a cluster forms; only the last one is dialled."""
    async with Stage() as stage:
        a, b, c = await stage.node(1), await stage.node(2), await stage.node(3)
        for number in range(20):
            a.transport.keep_links([NodeId(HOST, b.id.port, 100 + number)])
        a.transport.keep_links([c.id])
        await until(lambda: states(a) == {c.id: "up"})
        assert a.transport.counters()["control_links_dialled"] == 1


# Idle links


@on_both_loops
async def test_idle_link_closes_silently_and_the_next_send_redials() -> None:
    async with Stage() as stage:
        a = await stage.node(1, limits=limits(idle_s=0.3, unkept_idle_s=0.05, keep_delay_s=0.0))
        b, c = await stage.node(2), await stage.node(3)
        a.transport.keep_links([c.id])
        a.transport.send_control(b.id, b"one")
        await b.inbox.until_control(1)
        await until(lambda: states(a) == {c.id: "up"})
        assert a.transport.counters()["control_links_closed_idle"] == 1
        a.transport.send_control(b.id, b"two")
        await b.inbox.until_control(2)
        assert b.inbox.control_bytes() == b"onetwo"
        assert not a.inbox.lost
        assert not b.inbox.refused


@on_both_loops
async def test_least_recently_used_link_is_evicted_without_loss(monkeypatch) -> None:
    monkeypatch.setattr("node.network.zeromq.links._QUIET_LINGER_MS", int(WAIT_S * 1000))
    async with Stage() as stage:
        a = await stage.node(1, limits=limits(control_links_max=3, keep_delay_s=0.0, recent_s=0.0))
        peers = [await stage.node(number) for number in range(2, 9)]
        kept = peers[0].id
        a.transport.keep_links([kept])
        await until(lambda: states(a) == {kept: "up"})
        for turn in range(1, 4):
            for peer in peers:
                a.transport.send_control(peer.id, b"x")
                await peer.inbox.until_control(turn)
        assert set(states(a)) == {kept, *(peer.id for peer in peers[-3:])}
        for peer in peers:  # all at once
            a.transport.send_control(peer.id, b"y")
        for peer in peers:
            await peer.inbox.until_control(4)
        await until(lambda: len(states(a)) <= 4)
        assert kept in states(a)
        assert not a.inbox.lost
        assert not any(peer.inbox.refused for peer in peers)
        assert a.transport.control_dropped_count == 0


async def test_links_that_are_used_in_turn_are_not_evicted() -> None:
    async with Stage() as stage:
        a = await stage.node(1, limits=limits(control_links_max=2, recent_s=WAIT_S))
        peers = [await stage.node(number) for number in range(2, 6)]
        for turn in range(1, 4):
            for peer in peers:
                a.transport.send_control(peer.id, b"x")
                await peer.inbox.until_control(turn)
        assert a.transport.counters()["control_links_dialled"] == len(peers)


@on_both_loops
async def test_link_with_queued_data_is_not_closed() -> None:
    """The peer is stopped, so its queue never drains."""
    limits_ = limits(control_links_max=1, idle_s=0.1, unkept_idle_s=0.05, keep_delay_s=NEVER_S)
    async with Stage() as stage:
        a, b = await stage.node(1, limits=limits_), await stage.node(2)
        with process() as child:
            peer = child.id(5)
            a.transport.send_control(peer, b"x")
            a.transport.keep_links([peer])  # or it could be closed as idle before its queue fills
            await a.transport.flush(WAIT_S)
            child.stop()
            payload = bytes(60_000)
            while a.transport.control_dropped_count == 0:  # fill the queue
                a.transport.send_control(peer, payload)
                await asyncio.sleep(0.001)
            a.transport.keep_links([])
            dropped_count = a.transport.control_dropped_count
            for turn in range(1, 4):
                a.transport.send_control(b.id, b"x")
                await b.inbox.until_control(turn)
                await until(lambda: states(a) == {peer: "up"})
            assert a.transport.control_dropped_count == dropped_count


@pytest.mark.linux("counts descriptors in /proc")
@on_both_loops
async def test_closed_connections_are_forgotten() -> None:
    async with Stage() as stage:
        a = await stage.node(1, limits=limits(redial_min_s=0.0))
        b = await stage.node(2)
        listener: Listener = b.transport._listeners[Lane.CONTROL]
        before = open_descriptors()
        for number in range(1, 1001):
            peer = NodeId(HOST, b.id.port, b.id.uid if number % 4 else 99)
            a.transport.send_control(peer, b"x")
            await a.transport.flush(WAIT_S)
            a.transport.close_links(peer)
        tables = (listener._introduced, listener._refused, listener._current, listener._routes)
        await until(lambda: not any(tables))
        await descriptors_fall_to(before)
        a.transport.send_control(b.id, b"last")
        await b.inbox.until(lambda: b.inbox.control[-1:] == [(a.id, HEAD + b"last")])


@on_both_loops
async def test_three_hundred_simultaneous_connections_are_accepted() -> None:
    """None of them is mistaken for a silent connection."""
    count = 300
    async with Stage() as stage:
        node = await stage.node(2)
        for uid in range(100, 100 + count):
            dealer = stage.raw(node)
            dealer.send(hello(NodeId(HOST, 9, uid)))
            dealer.send(b"%d" % uid)
        await node.inbox.until_control(count)
        assert {frame for _, frame in node.inbox.control} == {
            b"%d" % uid for uid in range(100, 100 + count)
        }
        assert not node.inbox.refused
