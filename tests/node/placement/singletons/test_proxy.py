"""The singleton proxy: buffering, forwarding and message order (I-53 to I-58, part of I-60)."""

from __future__ import annotations

import pytest

from gossip.membership import NodeId
from node.actors.events import Why
from node.actors.mailbox import Delivery
from node.actors.supervision import StopCause
from node.errors import AskTimeoutError, DeadActorError, MessageError
from node.placement.singletons import PREFIX
from node.placement.singletons.proxy import (
    DRAIN_TIMEOUT_S,
    HOPS_MAX,
    RETRY_S,
    DrainMark,
)
from singleton.effects import RouteSingleton
from tests.node.placement.singletons.trio_of_members import TYPE, A, B, C, Trio
from tests.support.runtimes import Add, Greet


@pytest.fixture
def trio() -> Trio:
    return Trio()


def test_messages_wait_for_the_first_host_and_keep_their_order(trio: Trio) -> None:
    """I-53: this includes messages sent to a host whose instance has not started yet."""
    trio.route(B, A, C)
    trio.greet(A, "a1", "a2")
    trio.greet(B, "b1")
    trio.run_for(0.1)
    trio.greet(A, "a3")
    trio.run_for(0.1)
    assert trio.log == []
    assert trio.proxies[B].get(TYPE).buffer.count == 4
    trio.start(B)
    assert trio.log == []
    trio.route(B, B)
    trio.settle()
    assert trio.log == ["b1", "a1", "a2", "a3"]
    assert trio.letters == []


@pytest.mark.slow
@pytest.mark.core
def test_reply_to_a_forwarded_ask_goes_directly_to_the_caller(trio: Trio) -> None:
    """I-57."""
    trio.start(B)
    trio.route(B, A, B)
    trio.route(A, C)
    answer = trio.run(trio.ref(C).ask(Add(3)))
    assert answer == 3
    assert trio.frames == [(C, A), (A, B), (B, C)]


def test_late_reply_is_dropped_at_the_caller(trio: Trio) -> None:
    trio.start(B)
    trio.route(B)
    trio.delay_s[B, A] = 0.55
    with pytest.raises(AskTimeoutError):
        trio.run(trio.ref(A).ask(Add(1), timeout_s=0.5))
    trio.run_for(0.1)
    assert trio.log == ["+1"]
    assert trio.nodes[A].counters["late answers"] == 1


def test_conflicting_routes_do_not_cause_a_forwarding_loop(trio: Trio) -> None:
    """At the hop limit the message is buffered. It then makes one hop per `RETRY_S` or new
    route."""
    trio.route(B, A)
    trio.route(A, B)
    trio.greet(A, "once")
    trio.run_for(RETRY_S / 2)
    assert trio.frames == [(A, B), (B, A), (A, B)]
    assert len(trio.frames) == HOPS_MAX
    assert trio.proxies[B].get(TYPE).buffer.count == 1
    trio.run_for(20 * RETRY_S)
    assert len(trio.frames) <= HOPS_MAX + 21
    trio.start(C)
    trio.route(C)
    trio.run_for(0.1)
    assert trio.log == ["once"]


def test_message_at_the_hop_limit_is_retried_without_a_route_change(
    trio: Trio,
) -> None:
    trio.route(B, A)
    trio.start(B)
    trio.proxies[A].deliver(C, Delivery(Greet("looped"), None, None, PREFIX + TYPE, hops=HOPS_MAX))
    trio.route(B, B)
    trio.run_for(RETRY_S + 0.1)
    assert trio.log == ["looped"]


def test_message_at_the_hop_limit_does_not_block_others(trio: Trio) -> None:
    trio.start(A)
    trio.route(A, A, B)
    at_hop_limit = Delivery(Greet("looped"), None, None, PREFIX + TYPE, hops=HOPS_MAX)
    trio.proxies[B].deliver(C, at_hop_limit)
    trio.greet(B, "fresh")
    trio.run_for(0.1)
    assert trio.log == ["fresh"]


def test_unsent_messages_wait_for_the_next_host(trio: Trio) -> None:
    """The host has died, but the failure has not been detected yet."""
    trio.start(A)
    trio.route(A)
    trio.cut |= {(C, A)}
    trio.greet(C, "c1")
    asked = trio.loop.create_task(trio.ref(C).ask(Add(1)))
    trio.settle()
    trio.greet(C, "c2")
    trio.run_for(2.0)
    assert trio.proxies[C].get(TYPE).buffer.count == 3
    trio.start(B)
    trio.route(B, B, C, in_reach=False)
    trio.run_for(0.1)
    assert trio.log == ["c1", "+1", "c2"]
    assert asked.result() == 1
    assert trio.letters == []


def test_unsent_messages_are_retried(trio: Trio) -> None:
    """There is one attempt per `RETRY_S`, so a restored link needs no new route."""
    trio.start(A)
    trio.route(A)
    trio.cut |= {(C, A)}
    trio.greet(C, "c1", "c2")
    trio.run_for(10 * RETRY_S - 0.01)
    assert len(trio.frames) == 2 * 10
    trio.cut.clear()
    trio.greet(C, "c3")
    trio.run_for(RETRY_S)
    assert trio.log == ["c1", "c2", "c3"]


def test_message_that_cannot_be_forwarded_is_buffered_again(trio: Trio) -> None:
    """C asks through A, whose link to the host B is down."""
    trio.start(B)
    trio.route(B, A, B)
    trio.route(A, C)
    trio.cut |= {(A, B)}
    asked = trio.loop.create_task(trio.ref(C).ask(Add(2)))
    trio.run_for(0.1)
    assert trio.proxies[A].get(TYPE).buffer.count == 1
    trio.cut.clear()
    trio.run_for(RETRY_S)
    assert asked.result() == 2


def test_message_returned_after_a_route_change_takes_the_new_route(trio: Trio) -> None:
    trio.start(B)
    trio.route(A)
    trio.cut |= {(C, A)}
    trio.greet(C, "c1")
    trio.route(B, B, C, in_reach=False)
    trio.run_for(0.1)
    assert trio.log == ["c1"]


def planned_move(trio: Trio, *, slow_s: float) -> None:
    """Move the singleton from A to B over a slow link while C keeps sending."""
    trio.start(A)
    trio.route(A)
    trio.greet(C, "c1")
    trio.run_for(0.1)
    trio.delay_s[A, B] = slow_s
    trio.stop(A)
    trio.route(B, A)
    trio.greet(C, "c2", "c3")  # C still routes to A
    trio.run_for(0.01)
    trio.start(B)
    trio.route(B, B, C)
    trio.greet(C, "c4", "c5")
    trio.run_for(2.0)


def test_order_is_kept_over_a_planned_move(trio: Trio) -> None:
    """Messages forwarded by the former host arrive before those sent directly to the new one."""
    planned_move(trio, slow_s=0.3)
    assert trio.log == ["c1", "c2", "c3", "c4", "c5"]
    assert trio.letters == []


def test_drain_timeout_gives_up_message_order(trio: Trio) -> None:
    planned_move(trio, slow_s=1.5 * DRAIN_TIMEOUT_S)
    assert trio.log == ["c1", "c4", "c5", "c2", "c3"]


def test_no_drain_after_a_crash(trio: Trio) -> None:
    trio.start(A)
    trio.route(A)
    trio.greet(C, "c1")
    trio.run_for(0.1)
    trio.start(B)
    trio.lossy |= {(C, A)}
    trio.route(B, B, C, in_reach=False)
    trio.greet(C, "c2")
    trio.run_for(0.005)
    assert trio.log == ["c1", "c2"]


def test_no_drain_when_nothing_was_sent_to_the_former_host(trio: Trio) -> None:
    trio.start(A)
    trio.route(A)
    trio.run_for(0.1)
    trio.start(B)
    trio.route(B)
    trio.greet(C, "c1")
    trio.run_for(0.005)
    assert trio.frames == [(C, B)]
    assert trio.log == ["c1"]


def test_unsendable_drain_marker_delays_nothing(trio: Trio) -> None:
    trio.start(A)
    trio.route(A)
    trio.greet(C, "c1")
    trio.run_for(0.1)
    trio.cut |= {(C, A)}
    trio.start(B)
    trio.route(B, B, C)
    trio.greet(C, "c2")
    trio.run_for(0.005)
    assert trio.log == ["c1", "c2"]


def test_order_is_kept_when_the_sender_becomes_the_host(trio: Trio) -> None:
    """The drain marker and an ask in flight return to the node that sent them."""
    trio.start(A)
    trio.route(A)
    trio.greet(C, "c1")
    trio.run_for(0.1)
    trio.stop(A)
    trio.route(C, A)
    asked = trio.loop.create_task(trio.ref(C).ask(Add(7)))
    trio.settle()
    trio.start(C)
    trio.route(C, C)
    trio.greet(C, "c2")
    trio.run_for(0.1)
    assert trio.log == ["c1", "+7", "c2"]
    assert asked.result() == 7


def test_two_moves_in_a_row_keep_the_order_too(trio: Trio) -> None:
    trio.start(A)
    trio.route(A)
    trio.greet(C, "c1")
    trio.run_for(0.1)
    trio.stop(A)
    trio.route(None)
    trio.greet(C, "c2")
    trio.run_for(0.1)
    trio.start(B)
    trio.route(B)
    trio.greet(C, "c3")
    trio.run_for(0.1)
    trio.stop(B)
    trio.route(None)
    trio.start(A)
    trio.greet(C, "c4")
    trio.route(A)
    trio.greet(C, "c5")
    trio.run_for(0.1)
    assert trio.log == ["c1", "c2", "c3", "c4", "c5"]
    assert trio.letters == []


def test_forwarded_messages_keep_their_order_when_the_route_changes(trio: Trio) -> None:
    """C's route does not change, so A has to drain."""
    trio.route(A, C)
    trio.route(B, A)
    trio.greet(C, "c1")
    trio.run_for(0.1)
    trio.start(A)
    trio.route(A, A)
    trio.greet(C, "c2")
    trio.run_for(0.1)
    trio.route(A, B)
    trio.run_for(0.1)
    assert trio.log == ["c1", "c2"]


def test_time_without_a_host_does_not_count_towards_the_drain_timeout(trio: Trio) -> None:
    trio.route(A, C)
    trio.greet(C, "c1")
    trio.route(B, C)
    trio.route(None, C)
    trio.greet(C, "c2")
    trio.run_for(2 * DRAIN_TIMEOUT_S)
    trio.start(B)
    trio.route(B, B, C)
    trio.run_for(0.1)
    trio.route(B, A)
    trio.run_for(0.1)
    assert trio.log == ["c1", "c2"]


@pytest.mark.slow
def test_message_survives_more_hops_than_the_wire_format_can_count(trio: Trio) -> None:
    trio.route(B, A)
    trio.route(A, B)
    trio.greet(A, "once")
    trio.run_for(300 * RETRY_S)
    trio.start(C)
    trio.route(C)
    trio.run_for(2 * DRAIN_TIMEOUT_S)
    assert trio.log == ["once"]


def test_forwarded_message_does_not_wait_for_the_local_drain(trio: Trio) -> None:
    """The drain marker may be queued behind it, so buffering it could deadlock."""
    trio.start(A)
    trio.route(A)
    trio.greet(C, "c1")
    trio.run_for(0.1)
    trio.start(B)
    trio.delay_s[C, A] = 0.5
    trio.route(B, B, C)
    trio.proxies[C].deliver(A, Delivery(Greet("foreign"), None, None, PREFIX + TYPE, hops=1))
    trio.greet(C, "c2")
    trio.run_for(0.1)
    assert trio.log == ["c1", "foreign"]
    trio.route(B, A)
    trio.run_for(1.0)
    assert trio.log == ["c1", "foreign", "c2"]


def test_drain_marker_is_answered_without_reaching_the_actor(trio: Trio) -> None:
    trio.start(B)
    trio.route(B)
    assert trio.run(trio.ref(A).ask(DrainMark())) is True
    trio.ref(A).tell(DrainMark())
    trio.run_for(0.1)
    assert trio.log == []
    assert trio.letters == []


def test_messages_are_buffered_after_an_instance_stops_itself(trio: Trio) -> None:
    """They arrive before the singleton manager has updated the route."""
    trio.start(A)
    trio.route(A)
    trio.stop(A)
    trio.greet(B, "b1")
    trio.greet(A, "a1")
    trio.run_for(0.1)
    trio.route(None, A)
    trio.greet(A, "a2")
    trio.start(A)
    trio.route(A, A)
    trio.settle()
    assert trio.log == ["a1", "b1", "a2"]
    assert trio.letters == []


def test_queued_messages_are_handled_before_the_stop(trio: Trio) -> None:
    """I-27."""
    trio.start(A)
    trio.route(A, A)
    trio.greet(A, *map(str, range(100)))
    trio.stop(A)
    trio.settle()
    assert trio.log == [str(number) for number in range(100)]


def test_message_for_a_type_without_a_proxy_is_a_dead_letter(trio: Trio) -> None:
    """I-41: a peer may wrongly consider this node the host."""
    trio.nodes[A].ref_at(B, PREFIX + "unknown").tell(Greet("hello"))
    trio.proxies[B].route(RouteSingleton("unknown", A, 1))
    trio.run_for(0.1)
    assert [letter.recipient for letter in trio.letters] == ["10.0.0.2:25520/singleton/unknown"]
    trio.cut |= {(A, B)}
    trio.nodes[A].ref_at(B, PREFIX + "unknown").tell(Greet("hello"))
    trio.run_for(0.1)
    assert trio.letters[1].why is Why.NOT_SENT


def test_unregistered_message_is_refused_wherever_the_host_is(trio: Trio) -> None:
    trio.start(A)
    trio.route(A)

    class Unregistered:
        """Lacks the @message decorator."""

    for node in (A, B):
        with pytest.raises(MessageError):
            trio.ref(node).tell(Unregistered())


def test_each_type_has_one_proxy(trio: Trio) -> None:
    """I-59."""
    proxies = trio.proxies[A]
    assert proxies.get(TYPE) is proxies.get(TYPE)
    assert proxies.get(TYPE, buffer_size=7).buffer.size == 7
    assert proxies.get("other") is not proxies.get(TYPE)


def test_asks_without_a_host_fail_at_once_when_the_node_leaves(trio: Trio) -> None:
    """Tells and asks from other nodes stay buffered."""
    trio.greet(A, "held")
    held = trio.loop.create_task(trio.ref(A).ask(Add(1), timeout_s=60.0))
    foreign = trio.loop.create_task(trio.nodes[B].ref_at(A, PREFIX + TYPE).ask(Add(2)))
    trio.run_for(0.01)
    trio.proxies[A].fail_held("this node leaves")
    later = trio.loop.create_task(trio.ref(A).ask(Add(3), timeout_s=60.0))
    trio.settle()
    for asking in (held, later):
        assert isinstance(asking.exception(), DeadActorError)
        assert str(asking.exception()) == f"singleton/{TYPE}: this node leaves"
    assert not foreign.done()
    trio.start(C)
    trio.route(C)
    answered = trio.loop.create_task(trio.ref(A).ask(Add(4)))
    trio.run_for(0.1)
    assert trio.log == ["held", "+2", "+4"]
    assert (foreign.result(), answered.result()) == (2, 6)


@pytest.mark.slow
def test_asks_for_a_stopped_local_instance_fail_when_the_node_leaves(trio: Trio) -> None:
    trio.start(A)
    trio.route(A)
    trio.stop(A)
    trio.settle()
    asking = trio.loop.create_task(trio.ref(A).ask(Add(1), timeout_s=60.0))
    trio.settle()
    assert not asking.done()
    trio.proxies[A].fail_held("this node leaves")
    trio.settle()
    assert isinstance(asking.exception(), DeadActorError)


def test_lost_drain_marker_is_not_a_dead_letter(trio: Trio) -> None:
    for path in (PREFIX + TYPE, PREFIX + "unknown", "/user/nobody"):
        trio.nodes[A].dead_letter(Delivery(DrainMark(), None, None, path), path, Why.SHUTDOWN)
    assert trio.letters == []
    assert trio.nodes[A].counters == {"own messages lost: shutdown": 3}


# Messages that a stopping instance returns to the proxy


def revoke_and_stop(trio: Trio, node: NodeId, cause: StopCause = StopCause.LEASE_LOST) -> None:
    """Revoke the authority of the instance on `node` and stop it."""
    trio.nodes[node].gate.extend(0.0)
    trio.stop(node, cause)
    trio.settle()


def test_unhandled_messages_go_to_the_next_instance_in_order(trio: Trio) -> None:
    """They precede later messages, and the next instance replies to the asks."""
    trio.start(A)
    trio.route(A)
    trio.nodes[A].gate.extend(0.0)
    trio.greet(A, "a1")
    asks = [trio.loop.create_task(trio.ref(node).ask(Add(1))) for node in (B, A)]
    trio.run_for(0.1)
    trio.greet(C, "c1")
    trio.run_for(0.1)
    trio.route(None)
    trio.greet(A, "a2")
    trio.greet(C, "c2")
    trio.stop(A, StopCause.LEASE_LOST)
    trio.settle()
    assert trio.log == []
    assert trio.proxies[A].get(TYPE).buffer.count == 5
    assert trio.nodes[A].counters["singleton: handed back"] == 4
    trio.start(C)
    trio.route(C)
    trio.run_for(0.1)
    assert sorted(trio.log) == ["+1", "+1", "a1", "a2", "c1", "c2"]
    assert trio.log.index("a1") < trio.log.index("a2")
    assert trio.log.index("c1") < trio.log.index("c2"), "c2 was buffered on the new host"
    assert sorted(ask.result() for ask in asks) == [1, 2]
    assert trio.letters == []


def test_returned_messages_are_forwarded_at_once_if_the_next_host_is_known(trio: Trio) -> None:
    trio.start(A)
    trio.route(A)
    trio.nodes[A].gate.extend(0.0)
    trio.greet(A, "a1", "a2")
    trio.settle()
    trio.start(B)
    trio.route(B)
    revoke_and_stop(trio, A)
    trio.run_for(0.1)
    assert trio.log == ["a1", "a2"]


def test_returned_messages_take_no_space_from_newer_ones(trio: Trio) -> None:
    proxy = trio.proxies[A].get(TYPE, buffer_size=3)
    trio.start(A)
    trio.route(A)
    trio.nodes[A].gate.extend(0.0)
    trio.greet(A, "1", "2")
    trio.settle()
    trio.route(None)
    trio.greet(A, "3", "4")
    revoke_and_stop(trio, A)
    trio.greet(A, "5", "6")
    assert proxy.buffer.count == 5
    assert [letter.message for letter in trio.letters] == [Greet("6")]


@pytest.mark.parametrize(
    ("cause", "letters"),
    [
        (StopCause.LEASE_LOST, 0),
        (StopCause.HANDED_OVER, 0),
        (StopCause.LEAVING, 0),
        (StopCause.STOPPED, 0),
        (StopCause.FAILED, 0),
        (StopCause.DOWNED, 1),
    ],
)
def test_messages_are_returned_if_another_instance_follows(
    trio: Trio, cause: StopCause, letters: int
) -> None:
    trio.start(A)
    trio.route(A)
    trio.nodes[A].gate.extend(0.0)
    trio.greet(A, "1")
    trio.settle()
    revoke_and_stop(trio, A, cause)
    assert len(trio.letters) == letters
    assert trio.proxies[A].get(TYPE).buffer.count == 1 - letters


def test_message_addressed_to_one_instance_is_not_forwarded(trio: Trio) -> None:
    instance = trio.start(A)
    trio.route(A)
    trio.nodes[A].gate.extend(0.0)
    instance.tell(Greet("you"))
    trio.greet(A, "anybody")
    trio.settle()
    revoke_and_stop(trio, A)
    assert [letter.message for letter in trio.letters] == [Greet("you")]
    assert trio.proxies[A].get(TYPE).buffer.count == 1


def test_returned_messages_without_a_proxy_are_dead_letters(trio: Trio) -> None:
    trio.proxies[A].hand_back("unknown", [Delivery(Greet("1"), None, None, PREFIX + "unknown")])
    assert [(letter.message, letter.why) for letter in trio.letters] == [(Greet("1"), Why.STOPPED)]
