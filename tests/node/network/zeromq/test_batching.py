"""When a link sends a message at once, and when it waits for the end of the turn."""

from __future__ import annotations

import asyncio

from tests.node.network.zeromq.stage import Stage, meet, on_both_loops, send_data


@on_both_loops
async def test_a_reply_lets_the_next_message_leave_at_once_and_a_burst_is_batched() -> None:
    async with Stage() as stage:
        a, b = await stage.node(1), await stage.node(2)
        meet(a, b)

        def frames_sent() -> int:
            return a.transport.counters()["data_frames_sent"]

        for count in range(1, 21):
            before = frames_sent()
            send_data(a.transport, b.id, b"ask")
            assert count == 1 or frames_sent() == before + 1
            await b.inbox.until(lambda count=count: len(b.inbox.data) == count)
            send_data(b.transport, a.id, b"reply")
            await a.inbox.until(lambda count=count: len(a.inbox.data) == count)

        for _ in range(100):
            send_data(a.transport, b.id, b"x")
        assert frames_sent() == 21
        await asyncio.sleep(0)
        assert frames_sent() == 22


@on_both_loops
async def test_lone_messages_without_replies_leave_within_one_iteration() -> None:
    async with Stage() as stage:
        a, b = await stage.node(1), await stage.node(2)
        meet(a, b)
        send_data(a.transport, b.id, b"first")
        await b.inbox.until(lambda: b.inbox.data)
        for count in range(2, 22):
            send_data(a.transport, b.id, b"tell")
            await asyncio.sleep(0)
            assert a.transport.counters()["data_frames_sent"] == count
            await b.inbox.until(lambda count=count: len(b.inbox.data) == count)


@on_both_loops
async def test_control_messages_of_one_step_share_a_frame_after_a_lone_one() -> None:
    async with Stage() as stage:
        a, b = await stage.node(1), await stage.node(2)
        a.transport.send_control(b.id, b"lone")
        await b.inbox.until(lambda: b.inbox.control)
        a.transport.send_control(b.id, b"grant ")
        a.transport.send_control(b.id, b"ping")
        await b.inbox.until(lambda: b.inbox.control_bytes().endswith(b"ping"))
        assert len(b.inbox.control) == 2
