"""An interrupted flush, a leave and the end of an instance neither reorder nor drop messages."""

import pytest

from node.actors.mailbox import Delivery
from node.placement.routing import table
from node.placement.routing.hold_queue import HoldQueue
from tests.node.placement.singletons.trio_of_members import TYPE, A, B, Trio
from tests.support.runtimes import Add


@pytest.mark.parametrize("is_backlog", [False, True])
def test_messages_that_a_paused_flush_has_held_again_keep_their_order(is_backlog, monkeypatch):
    def route(key, node, delivery):
        if delivery.message in refused:
            routes.hold(key, node, delivery)
        else:
            sent.append(delivery.message)

    monkeypatch.setattr(table, "FORWARDED_TOGETHER", 2)
    trio, refused, sent = Trio(), {0, 1, 2}, []
    routes = table.RouteTable(
        trio.nodes[A],
        1,
        HoldQueue(trio.nodes[A], 100, print),
        trio.proxies[A].get(TYPE).transfer,
        route=route,
        retry=lambda key: routes.flush(key, B),
        is_backlog=lambda *_: is_backlog,
    )
    for number in range(8):
        routes.hold(0, None, Delivery(number, None, None, "/path"))
    routes.flush(0, B)
    refused.clear()
    trio.run_for(0.1)
    assert sent == [3, 4, 0, 1, 2, 5, 6, 7]


def test_a_leave_does_not_fail_an_ask_that_only_waits_for_the_link_to_its_host():
    trio = Trio()
    trio.start(B)
    trio.route(B)
    trio.cut.add((A, B))
    trio.loop.call_later(0.1, lambda: trio.proxies[A].fail_held("it leaves", is_leave=True))
    trio.loop.call_later(1.2, trio.cut.clear)
    assert trio.run(trio.ref(A).ask(Add(3))) == 3


def test_a_backlog_stays_announced_until_it_has_arrived_although_its_instance_has_ended():
    trio = Trio()
    trio.route(B)
    trio.delay_s[A, B] = 0.3
    transfer = trio.proxies[A].get(TYPE).transfer
    transfer.expect(0)
    transfer.flushed(0, B, had=1)
    trio.proxies[A].instance_ended(TYPE)
    trio.run_for(0.2)
    assert transfer.is_announced(0)
    trio.run_for(0.2)
    assert not transfer.is_announced(0)
