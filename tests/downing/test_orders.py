"""Manual downing: how an operator's order is forwarded and carried out."""

from __future__ import annotations

import pytest

from downing.events import (
    MarkDown,
)
from downing.messages import (
    OrderDown,
    ProposeDown,
    StopOrder,
)
from gossip.membership import Cause
from tests.downing.cases import node_of
from tests.downing.driven import Driven

GRACE_S = 2.2 * 1.02  # for the cleanup of cancelled handlers, with the margin for clocks


def test_level_none_downs_an_unreachable_member_on_the_order_alone() -> None:
    side = Driven("a b c", strategy="none")
    side.see("a b | c")
    side.go(60.0)
    assert side.marked == ""
    assert not side.has_ended
    side.order("c")
    assert side.marked == "c"
    assert side.of(MarkDown)[0].cause is Cause.ORDERED


def test_level_none_waits_for_a_reachable_member_to_stop() -> None:
    side = Driven("a b c", strategy="none")
    side.order("c")
    side.go(3.0)
    assert side.marked == ""
    assert all(order.by_operator for order in side.sent(StopOrder, "c"))
    side.stopping = {"c"}
    side.go(0.3)
    assert side.marked == "c"
    assert side.of(MarkDown)[0].cause is Cause.LEFT


def test_level_none_downs_a_member_that_does_not_stop_in_time() -> None:
    side = Driven("a b c", strategy="none")
    side.order("c")
    side.go(19.9)
    assert side.marked == ""
    side.go(0.2)
    assert side.marked == "c"
    assert side.of(MarkDown)[0].cause is Cause.ORDERED


def test_order_under_a_strategy_waits_for_promises_and_grants() -> None:
    """The subject has received grants until now."""
    side = Driven("a b c d e")
    side.quiet_s = {"b": 0.1, "c": 0.1, "d": 0.1}
    side.order("e")
    side.go(2.4 + GRACE_S)
    assert side.marked == ""
    side.go(0.1)
    assert side.marked == "e"
    assert side.of(MarkDown)[0].cause is Cause.ORDERED


def test_order_completes_as_soon_as_the_subject_has_stopped() -> None:
    side = Driven("a b c d e")
    side.quiet_s = dict.fromkeys("bcd", 0.1)
    side.stopping = {"e"}
    side.order("e")
    side.go(0.1)
    assert side.marked == "e"
    assert side.of(MarkDown)[0].cause is Cause.LEFT


def test_non_leader_forwards_an_order_until_it_is_done() -> None:
    side = Driven("a b c d e", me="b")
    side.order("e")
    side.go(1.0)
    assert len(side.sent(OrderDown, "a")) >= 4
    side.forget()
    side.see("b c d e | a")
    side.go(0.6)
    assert side.sent(OrderDown) == []
    assert side.sent(ProposeDown), "it leads now, and carries it out itself"


@pytest.mark.parametrize("subject", ["a", "b"])
def test_former_leader_forwards_the_order_it_began(subject: str) -> None:
    """Its reminder alone would not doom the subject."""
    side = Driven("a b c d e", me="e")
    side.see("a b c d | e")
    side.order(subject)
    side.go(1.0)
    side.see("a b c d e")
    side.go(0.1)
    assert side.sent(OrderDown, "a") == [OrderDown(node_of(subject))]
    side.go(60.0)
    side.forget()
    side.go(5.0)
    assert side.sent(OrderDown) == []


def test_unfinished_order_expires_after_a_minute() -> None:
    side = Driven("a b c d e")
    side.silent = {"b"}
    side.order("e")
    side.go(59.0)
    assert "e:25520" in side.machine.explain(side.now)
    assert side.marked == ""
    side.go(2.0)
    side.forget()
    side.silent = {"b"}
    side.go(5.0)
    assert side.marked == ""


def test_leader_exits_when_it_is_ordered_down() -> None:
    own = Driven("a b c")
    own.order("a")
    sent = Driven("a b c")
    sent.hear("b", OrderDown(node_of("a")))
    for side in (own, sent):
        assert side.ended is not None
        assert side.ended.code == 11
