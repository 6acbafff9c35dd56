"""A second thread uses the control lane, while the event loop is blocked or running."""

import asyncio
import threading

import pytest

from gossip.membership import NodeId
from node.network.transport.client_links import CLIENT_DATA, CLIENT_HELLO
from node.network.transport.lanes import Lane
from node.network.zeromq import sharing
from tests.node.network.zeromq.secure_stage import KeyedStage, say, stranger
from tests.node.network.zeromq.stage import HEAD, HOST, Stage, hello, on_both_loops
from tests.support.waiting import block_until, until

PEER = NodeId(HOST, 9, 1)


def read(lane, count):
    """Block the loop until the lane has read this many frames."""
    found = []
    block_until(lambda: found.extend(lane.read_ahead(lambda: True)) or len(found) >= count)
    return found


async def linked(a, b):
    a.transport.send_control(b.id, b"1")
    b.transport.send_control(a.id, b"1")
    await until(lambda: a.inbox.control and b.inbox.control)
    a.inbox.control.clear()
    b.inbox.control.clear()


@on_both_loops
async def test_the_loop_gets_what_the_thread_has_read():
    async with Stage() as stage:
        node = await stage.node(2)
        dealer, lane = stage.raw(node), node.transport.side_lane()
        dealer.send(hello(PEER))
        dealer.send(b"first")
        await node.inbox.until_control(1)
        dealer.send(b"second")
        dealer.send_multipart([b"of", b"three", b"parts"])
        dealer.send(CLIENT_DATA + b"of a client")
        dealer.send(b"last")
        assert read(lane, 2) == [(PEER, b"second"), (PEER, b"last")]
        await node.inbox.until_control(4)
        frames = [frame for _, frame in node.inbox.control]
        assert frames == [b"first", b"second", CLIENT_DATA + b"of a client", b"last"]
        assert sum(node.inbox.refused.values()) == 1


async def test_only_a_process_that_the_loop_has_accepted_has_a_name():
    async with Stage() as stage:
        node = await stage.node(2)
        lane, first = node.transport.side_lane(), stage.raw(node)
        first.send(hello(PEER))
        first.send(b"first")
        await node.inbox.until_control(1)
        for peer, routing_id, sender in [
            (PEER, b"", PEER),
            (PEER, b"chosen", None),
            (NodeId(HOST, 9, 7), b"", None),
        ]:
            dealer = stage.raw(node, routing_id=routing_id)
            dealer.send(hello(peer, link_number=2))
            dealer.send(b"again")
            assert read(lane, 2)[-1] == (sender, b"again")


async def test_the_thread_sends_only_on_a_link_that_has_sent_its_hello():
    async with Stage() as stage:
        a, b = await stage.node(1), await stage.node(2)
        lane = a.transport.side_lane()
        a.transport.send_control(b.id, b"1")
        lane.send(b.id, b"too early")
        assert not lane.is_linked(b.id)
        await b.inbox.until_control(1)
        assert not lane.is_linked(b.id)  # no reply could arrive
        await linked(a, b)
        await until(lambda: lane.is_linked(b.id))
        lane.send(b.id, b"from the thread")
        await b.inbox.until(lambda: (a.id, b"from the thread") in b.inbox.control)
        assert not b.inbox.refused


async def test_the_unread_frames_are_limited(monkeypatch):
    monkeypatch.setattr(sharing, "UNREAD_BYTES_MAX", 10_000)
    async with Stage() as stage:
        node = await stage.node(2)
        dealer, lane = stage.raw(node), node.transport.side_lane()
        dealer.send(hello(PEER))
        dealer.send(b"first")
        await node.inbox.until_control(1)
        for _ in range(30):
            dealer.send(b"x" * 4_000)
        found = []
        block_until(lambda: found.extend(lane.read_ahead(lambda: True)) or (None, b"") in found)
        assert len(found) == 3 + 1
        await node.inbox.until_control(31)


@on_both_loops
async def test_the_loop_may_run_between_any_two_calls_of_the_thread():
    """Covers I-1875."""
    count, stop, sent = 3_000, threading.Event(), []
    async with Stage() as stage:
        a, b = await stage.node(1), await stage.node(2)
        await linked(a, b)
        lane = a.transport.side_lane()

        def interfere():
            while not stop.is_set() and len(sent) < 1_000_000:
                for _, frame in lane.read_ahead(lambda: True):
                    lane.send(b.id, b"echo")
                    sent.append(frame)
                lane.is_linked(b.id)
                stop.wait(0.0001)

        thread = asyncio.create_task(asyncio.to_thread(interfere))
        try:
            for number in range(count):
                a.transport.send_control(b.id, b"%d," % number)
                b.transport.send_control(a.id, b"%d," % number)
                await asyncio.sleep(0)
            b.transport.send_control(a.id, b"end")
            await a.inbox.until(lambda: a.inbox.control and a.inbox.control[-1][1].endswith(b"end"))
            await until(lambda: any(b"%d," % (count - 1) in frame for _, frame in b.inbox.control))
            await a.transport.close()  # beside the thread
        finally:
            stop.set()
            await thread
    expected = b"".join(b"%d," % number for number in range(count))
    assert a.inbox.control_bytes() == expected + b"end"
    frames = (frame.removeprefix(HEAD) for _, frame in b.inbox.control if frame != b"echo")
    assert b"".join(frames) == expected
    assert not a.inbox.refused
    assert not b.inbox.refused


@pytest.mark.parametrize("is_known", [True, False])
async def test_the_thread_names_only_a_process_whose_key_has_a_connection(tmp_path, is_known):
    """Covers I-1875."""
    async with KeyedStage(tmp_path) as stage:
        a, b = await stage.pair()
        if is_known:
            await linked(a, b)
        lane = a.transport.side_lane()
        dealer, _ = stage.dealer(a.id.port, own=b.keys.pair, server=a.transport.public_key)
        say(dealer, hello(b.id, meant_uid=a.id.uid, link_number=99))
        say(dealer, b"again")
        assert read(lane, 2)[-1] == (b.id if is_known else None, b"again")
        await a.inbox.until(lambda: (b.id, b"again") in a.inbox.control)


async def test_a_client_with_a_trusted_key_is_not_taken_for_a_newcomer(tmp_path):
    """A sole member stops renewing its record for a newcomer, and then exits."""
    async with KeyedStage(tmp_path) as stage:
        a, b = await stage.pair()
        lane = a.transport.side_lane()
        dealer, _ = stage.dealer(a.id.port, own=b.keys.pair, server=a.transport.public_key)
        for frame in (CLIENT_HELLO, CLIENT_DATA, b"of no client"):
            say(dealer, frame)
        assert read(lane, 1) == [(None, b"of no client")]


async def test_an_unknown_key_does_not_keep_a_known_one_waiting(tmp_path):
    """Covers I-1875."""
    async with KeyedStage(tmp_path) as stage:
        a, b = await stage.pair()
        await linked(a, b)
        lane = a.transport.side_lane()
        stage.dealer(a.id.port, own=stranger(), server=a.transport.public_key)
        assert read(lane, 1) == [(None, b"")]
        dealer, _ = stage.dealer(a.id.port, own=b.keys.pair, server=a.transport.public_key)
        say(dealer, hello(b.id, meant_uid=a.id.uid, link_number=99))
        say(dealer, b"again")
        block_until(lambda: (b.id, b"again") in lane.read_ahead(lambda: True))
        await a.inbox.until_refused(1, "unknown-key")


async def test_the_thread_does_not_wait_for_a_loop_that_is_held_inside_a_call():
    async with Stage() as stage:
        a, b = await stage.node(1), await stage.node(2)
        await linked(a, b)
        lane, results = a.transport.side_lane(), []

        def use_lane():
            lane.send(b.id, b"dropped")
            results.extend([lane.read_ahead(lambda: True), lane.is_linked(b.id)])

        with a.transport._contexts[Lane.CONTROL]._lock:
            threading.Thread(target=use_lane, daemon=True).start()
            block_until(lambda: results)
        assert results == [[], False]
