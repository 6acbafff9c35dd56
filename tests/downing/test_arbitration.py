"""Arbitration under `lease-majority`: requesting, holding and releasing the lease."""

from __future__ import annotations

import pytest

from downing.events import (
    ArbiterDenied,
    ArbiterExtended,
    ArbiterGranted,
    ArbiterUnknown,
    AskArbiter,
    ReleaseArbiter,
    WatchArbiter,
)
from downing.messages import (
    SideLost,
)
from tests.downing.driven import Driven
from tests.downing.rounds import LEASE, leased


def test_only_the_leader_requests_the_lease_and_a_minority_waits() -> None:
    """Covers I-96."""
    assert leased("a b c | d e").of(AskArbiter)
    assert leased("a b c | d e", me="b").of(AskArbiter) == []
    minority = leased()
    assert minority.of(AskArbiter) == []
    minority.go(2.0)
    assert len(minority.of(AskArbiter)) == 1


def test_minority_with_the_lease_survives_while_it_is_held() -> None:
    side = leased()
    side.go(2.0)
    side.handle(ArbiterGranted(side.of(AskArbiter)[-1].attempt, side.now + 4.0))
    side.go(0.1)
    assert side.marked == "c d e"
    assert not side.has_ended
    assert 3.5 < side.contact_s <= 4.0
    side.go(1.0)
    assert side.contact_s < 3.0, "the lease alone says that it may act: b is 1 of 4 others"


def test_denied_lease_makes_the_whole_side_exit() -> None:
    """Covers I-96."""
    side = leased()
    side.go(2.0)
    side.handle(ArbiterDenied(side.of(AskArbiter)[-1].attempt, "c:25520"))
    assert side.ended is not None
    assert side.ended.code == 10
    assert "c:25520" in side.ended.reason
    assert side.sent(SideLost, "b")
    assert side.sent(SideLost, "c") == []
    follower = leased(me="b")
    follower.hear("a", SideLost("the lease was denied"))
    assert follower.ended is not None
    assert follower.ended.code == 10


def test_unavailable_store_suspends_the_side_and_is_retried() -> None:
    side = leased("a b c | d e")
    for round_ in range(1, 40):
        (ask,) = side.of(AskArbiter)[round_ - 1 :]
        side.handle(ArbiterUnknown(ask.attempt, "timed out"))
        side.go(1.01)
    assert not side.has_ended
    assert side.marked == ""
    assert side.contact_s <= 0
    assert "store does not reply (timed out)" in side.machine.explain(side.now)


def test_unavailable_store_does_not_count_as_unstable() -> None:
    side = Driven("a b c d e", strategy=LEASE, down_all_when_unstable_s=3.0)
    side.see("a b c | d e")
    side.go(5.01)
    for _ in range(20):
        side.handle(ArbiterUnknown(side.of(AskArbiter)[-1].attempt, "timed out"))
        side.go(1.01)
    assert not side.has_ended


def test_former_leader_stops_requesting_the_lease() -> None:
    side = leased("b c d | a e", me="b")
    side.handle(ArbiterUnknown(side.of(AskArbiter)[-1].attempt, "timed out"))
    side.see("a b c d | e")
    side.go(10.0)
    assert len(side.of(AskArbiter)) == 1


def test_late_reply_of_the_arbiter_is_ignored() -> None:
    side = leased("a b c | d e")
    attempt = side.of(AskArbiter)[-1].attempt
    side.see("a b c d e")
    side.go(0.1)
    assert side.of(ReleaseArbiter)
    side.handle(ArbiterGranted(attempt, side.now + 10.0))
    side.see("a b c | d e")
    side.go(4.9)
    assert side.marked == ""
    assert side.machine.ignored["late answer of the arbiter"] == 1


def test_lease_is_released_some_time_after_the_partition() -> None:
    """Covers I-97."""
    side = leased("a b c | d e")
    side.handle(ArbiterGranted(side.of(AskArbiter)[-1].attempt, side.now + 1e6))
    side.go(0.1)
    assert side.marked == "d e"
    side.see("a b c", agreed=True)
    side.go(39.0)
    assert side.of(ReleaseArbiter) == []
    side.go(2.0)
    assert len(side.of(ReleaseArbiter)) == 1
    assert side.contact_s > 0


@pytest.mark.parametrize("event", ["store outage", "second partition"])
def test_a_pending_release_of_the_lease_leaves_no_deadline_in_the_past(event: str) -> None:
    side = leased("a b c | d e")
    side.handle(ArbiterGranted(side.of(AskArbiter)[-1].attempt, side.now + 1e6))
    side.go(0.1)
    side.see("a b c", agreed=True)
    side.go(38.0)
    if event == "store outage":
        side.handle(ArbiterExtended(side.now - 1.0))
    else:
        side.see("a b | c")
    side.go(4.0)
    assert side.machine.deadline > side.now
    assert len(side.of(ReleaseArbiter)) == (event == "store outage")


def test_losing_the_arbiter_lease_ends_contact() -> None:
    """Covers I-97."""
    side = leased("a b c | d e")
    side.quiet_s = {"b": 0.0}
    side.handle(ArbiterGranted(side.of(AskArbiter)[-1].attempt, side.now + 10.0))
    side.go(0.5)
    assert side.contact_s > 5
    side.handle(ArbiterExtended(side.now - 1.0))
    assert side.contact_s <= 0
    side.go(5.0)
    assert side.marked == ""


def test_arbiter_is_watched_while_a_member_is_unreachable() -> None:
    side = Driven("a b c d e", strategy=LEASE)
    side.see("a b c d | e")
    side.see("a b c | d e")
    side.see("a b c d e")
    assert [order.wanted for order in side.of(WatchArbiter)] == [True, False]
