"""The region machine: terms, hosting, routes, hand-off and leaving.

Guards I-104, I-107, I-109, I-110, I-112 to I-114, I-116, I-117, I-119, I-120.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from gossip.membership import Cause, NodeId, Status
from sharding.effects import CloseShards, DrainRoute, Evacuated, FailAsks, OpenShards
from sharding.events import (
    CoordinatorAt,
    EvacuateRequested,
    RegionNotAdmitted,
    RegionRequested,
    RouteDrained,
    ShardsClosed,
)
from sharding.messages import (
    NO_TERM,
    AskReport,
    BeginHandOff,
    Claims,
    HandOff,
    HandOffBegun,
    Homes,
    HomesAre,
    HostShards,
    RegionRefused,
    Report,
    ShardsStarted,
    ShardsStopped,
    Term,
    TermRefused,
    WantHomes,
)
from tests.sharding.regions import asked_for, begin, homes, wanted
from tests.sharding.worlds import (
    TYPE,
    A,
    B,
    C,
    RegionDriver,
    member,
    orders,
    published,
    routes,
    sent,
    view,
)

STOP = EvacuateRequested(TYPE)


def stopped(effects: list[object]) -> list[tuple[NodeId, tuple[int, ...]]]:
    """Return the shards that it reported as stopped."""
    return [(to, message.shards) for to, message in sent(effects, ShardsStopped)]


# terms


def test_report_groups_shards_by_allocation_term_and_state() -> None:
    driver = RegionDriver()
    driver.host(1, 2)
    driver.hand_off(2)
    driver.term = Term(2, A)
    driver.hear("a", AskReport(TYPE, driver.term))
    driver.host(5)
    later = Term(7, C)
    driver.hear("c", AskReport(TYPE, later))
    (report,) = sent(driver.out, Report)
    claims = (
        Claims(Term(1, A), (1,)),
        Claims(Term(1, A), (2,), stopping=True),
        Claims(Term(2, A), (5,)),
    )
    assert report == (C, Report(TYPE, later, 8, hosts=True, is_region=True, claims=claims))
    assert driver.machine.accepted == later


@pytest.mark.parametrize(
    "message",
    [
        AskReport(TYPE, Term(4, A)),
        HostShards(TYPE, Term(4, A), (1,)),
        HandOff(TYPE, Term(4, A), (0,)),
        BeginHandOff(TYPE, Term(4, A), (0,)),
        HomesAre(TYPE, Term(4, A), (Homes(C, (0,)),)),
        RegionRefused(TYPE, Term(4, A), "why"),
    ],
)
def test_earlier_term_is_refused_with_the_current_one(message: object) -> None:
    """I-110."""
    driver = RegionDriver(term=5)
    driver.host(0)
    driver.hear("a", message)
    assert sent(driver.out, TermRefused) == [(A, TermRefused(TYPE, Term(5, A)))]
    assert len(driver.out) == 1
    assert driver.machine.owned() == {0: False}


def test_of_equal_numbers_the_greater_node_wins() -> None:
    driver = RegionDriver(term=5)
    driver.hear("c", AskReport(TYPE, Term(5, C)))
    driver.host(1)
    assert sent(driver.out, TermRefused) == [(A, TermRefused(TYPE, Term(5, C)))]
    assert driver.machine.owned() == {}


@pytest.mark.parametrize("kind", [HostShards, HandOff, BeginHandOff])
def test_command_before_the_report_is_refused(kind: Any) -> None:
    driver = RegionDriver(term=5)
    driver.host(0)
    driver.hear("a", kind(TYPE, Term(6, A), (0, 1)))
    assert driver.out == []
    assert driver.machine.owned() == {0: False}
    assert driver.machine.counters["sharding: orders before the report refused"] == 1


@pytest.mark.parametrize("kind", [HostShards, HandOff, BeginHandOff])
def test_command_from_a_node_other_than_the_terms_is_refused(kind: Any) -> None:
    """I-117."""
    driver = RegionDriver(term=5)
    driver.host(0)
    driver.hear("c", kind(TYPE, driver.term, (0, 1)))
    assert driver.out == []
    assert driver.machine.owned() == {0: False}
    assert driver.machine.counters["sharding: directives of others refused"] == 1


def test_unknown_input_is_ignored() -> None:
    driver = RegionDriver()
    driver.hear("a", "nonsense")
    driver.hear("a", ShardsStarted(TYPE, driver.term, (1,)))
    driver.take("nonsense")
    assert driver.machine.counters["sharding: not for a region"] == 3


def test_shards_out_of_range_are_left_out() -> None:
    """I-107."""
    driver = RegionDriver()
    driver.host(-1, 8, 3)
    assert sent(driver.out, ShardsStarted) == [(A, ShardsStarted(TYPE, driver.term, (3,)))]
    begin(driver, -1, 8)
    driver.hand_off(-1, 8)
    homes(driver, C, -1, 8)
    assert orders(driver.out, CloseShards) == []
    assert driver.machine.owned() == {3: False}
    assert driver.machine.homes() == {3: B}


# hosting


def test_host_command_opens_once_and_is_confirmed_each_time() -> None:
    driver = RegionDriver()
    started = [(A, ShardsStarted(TYPE, driver.term, (1, 2)))]
    driver.host(1, 2)
    assert orders(driver.out, OpenShards) == [OpenShards(TYPE, (1, 2))]
    assert sent(driver.out, ShardsStarted) == started
    assert ((1, 2), B) in routes(driver.out)
    driver.host(1, 2)
    assert orders(driver.out, OpenShards) == []
    assert sent(driver.out, ShardsStarted) == started


def test_stopping_shard_is_not_restarted() -> None:
    """I-112: it is reallocated after its stop is reported."""
    driver = RegionDriver()
    driver.host(1)
    driver.hand_off(1)
    driver.host(1)
    assert driver.out == []
    assert driver.machine.owned() == {1: True}
    driver.take(ShardsClosed(TYPE, (1,)))
    assert stopped(driver.out) == [(A, (1,))]
    driver.host(1)
    assert orders(driver.out, OpenShards) == [OpenShards(TYPE, (1,))]


def test_a_stop_is_confirmed_only_when_all_entities_have_ended() -> None:
    """I-112, I-113: even if the command is repeated."""
    driver = RegionDriver(hand_off_timeout_s=3.0)
    driver.host(1, 2)
    driver.hand_off(1, 2)
    assert orders(driver.out, CloseShards) == [CloseShards(TYPE, (1, 2), 3.0)]
    assert stopped(driver.out) == []
    driver.hand_off(1, 2)
    assert driver.out == []
    driver.take(ShardsClosed(TYPE, (2,)))
    assert stopped(driver.out) == [(A, (2,))]
    assert driver.machine.owned() == {1: True}
    driver.hand_off(1, 2)
    assert stopped(driver.out) == [(A, (2,))]


def test_absent_shard_is_reported_as_stopped() -> None:
    """I-113."""
    driver = RegionDriver()
    driver.hand_off(4)
    assert stopped(driver.out) == [(A, (4,))]


def test_shard_allocated_elsewhere_stops_and_reports_it() -> None:
    """I-109: a later term gave it to another node."""
    driver = RegionDriver()
    driver.host(1, 2)
    driver.term = Term(2, A)
    driver.hear("a", AskReport(TYPE, driver.term))
    homes(driver, C, 1)
    assert orders(driver.out, CloseShards) == [CloseShards(TYPE, (1,), 0.0)]  # at once
    assert ((1,), C) in routes(driver.out)
    homes(driver, C, 1)
    assert orders(driver.out, CloseShards) == []
    driver.take(ShardsClosed(TYPE, (1,)))
    assert stopped(driver.out) == [(A, (1,))]
    assert ((1,), None) not in routes(driver.out)  # its home is still c


def test_stale_home_does_not_stop_a_newer_allocation() -> None:
    """I-113: both are from the same term."""
    driver = RegionDriver()
    driver.host(1)
    homes(driver, C, 1)
    assert orders(driver.out, CloseShards) == []
    assert driver.machine.owned() == {1: False}


def test_absent_shard_announced_as_local_is_reported_as_stopped() -> None:
    """I-116: the first report was lost, and the shard would never be reallocated."""
    driver = RegionDriver()
    homes(driver, B, 1)
    assert stopped(driver.out) == [(A, (1,))]
    assert routes(driver.out) == []
    assert driver.machine.homes() == {}


def test_superseded_command_is_ignored() -> None:
    """I-113: a reconnect can reorder messages."""
    driver = RegionDriver()
    host = HostShards(TYPE, driver.term, (1,), number=3)
    stop = HandOff(TYPE, driver.term, (1,), number=5)
    driver.hear("a", host)
    driver.hear("a", stop)
    driver.take(ShardsClosed(TYPE, (1,)))
    assert sent(driver.out, ShardsStopped) == [
        (A, ShardsStopped(TYPE, driver.term, (1,), number=5))
    ]
    driver.hear("a", host)
    assert driver.out == []
    assert driver.machine.owned() == {}
    driver.hear("a", replace(host, number=7))
    assert sent(driver.out, ShardsStarted) == [(A, ShardsStarted(TYPE, driver.term, (1,), 7))]
    driver.hear("a", stop)
    assert driver.out == []
    assert driver.machine.owned() == {1: False}
    assert driver.machine.counters["sharding: late orders"] == 2
    driver.term = Term(2, A)
    driver.hear("a", AskReport(TYPE, driver.term))
    driver.hand_off(1)  # numbers restart with each term
    assert orders(driver.out, CloseShards) == [CloseShards(TYPE, (1,), 10.0)]


# homes


def test_announced_home_sets_the_route_and_ends_the_requests() -> None:
    driver = RegionDriver()
    wanted(driver, 1)
    assert asked_for(driver.out) == [(A, (1,))]
    assert (A, (1,)) in asked_for(driver.pass_s(0.6))
    homes(driver, C, 1)
    assert routes(driver.out) == [((1,), C)]
    assert asked_for(driver.pass_s(10.0)) == []


def test_home_requests_are_repeated_until_answered() -> None:
    """I-114: with backoff up to 2 s."""
    driver = RegionDriver()
    wanted(driver, 1)
    asked = asked_for(driver.pass_s(20.0))
    assert set(asked) == {(A, (1,))}
    assert 10 <= len(asked) <= 16


def test_full_map_removes_unlisted_homes() -> None:
    driver = RegionDriver()
    homes(driver, C, 1, 2)
    homes(driver, C, 1, whole=True)
    assert ((2,), None) in routes(driver.out)
    assert driver.machine.homes() == {1: C}


def test_pending_requests_go_to_the_first_coordinator() -> None:
    driver = RegionDriver(term=0)
    wanted(driver, 3)
    assert driver.out == []
    driver.take(CoordinatorAt(TYPE, A))
    assert sent(driver.out, WantHomes) == [(A, WantHomes(TYPE, NO_TERM, (3,)))]


def test_region_announces_itself_until_asked_to_report() -> None:
    driver = RegionDriver(term=0)
    driver.take(CoordinatorAt(TYPE, A))
    assert asked_for(driver.out) == [(A, ())]
    assert len(asked_for(driver.pass_s(3.0))) >= 4
    driver.hear("a", AskReport(TYPE, Term(1, A)))
    assert asked_for(driver.pass_s(10.0)) == []


# unreachable homes


def test_messages_for_an_unreachable_home_are_buffered() -> None:
    """I-119: the route returns when the home does."""
    driver = RegionDriver()
    homes(driver, C, 1)
    driver.take(view(me="b", unreachable="c"))
    assert routes(driver.out) == [((1,), None)]
    wanted(driver, 1)
    assert routes(driver.out) == []
    homes(driver, C, 1)
    assert routes(driver.out) == [((1,), None)]
    driver.take(view(me="b"))
    assert routes(driver.out) == [((1,), C)]
    assert asked_for(driver.pass_s(10.0)) == []


def test_departed_home_is_requested_again() -> None:
    driver = RegionDriver()
    homes(driver, C, 1)
    driver.take(view(me="b", unreachable="c"))
    wanted(driver, 1)
    driver.take(view("a b", me="b", gone={C: Cause.CRASHED}))
    assert routes(driver.out) == [((1,), None)]
    assert (A, (1,)) in asked_for(driver.out)


# hand-off


def test_begin_is_confirmed_after_the_route_drains() -> None:
    driver = RegionDriver()
    homes(driver, C, 1, 2)
    begin(driver, 1)
    assert routes(driver.out) == [((1,), None)]
    (drain,) = orders(driver.out, DrainRoute)
    assert drain.home == C
    assert sent(driver.out, HandOffBegun) == []
    begin(driver, 1)  # a duplicate, while still draining
    assert driver.out == []
    driver.take(RouteDrained(TYPE, drain.number))
    assert sent(driver.out, HandOffBegun) == [(A, HandOffBegun(TYPE, driver.term, (1,)))]
    driver.take(RouteDrained(TYPE, drain.number))
    assert driver.out == []
    begin(driver, 1)
    assert sent(driver.out, HandOffBegun) == [(A, HandOffBegun(TYPE, driver.term, (1,)))]


def test_begin_is_confirmed_immediately_without_a_remote_route() -> None:
    driver = RegionDriver()
    driver.host(1)
    begin(driver, 1, 2)
    assert sent(driver.out, HandOffBegun) == [(A, HandOffBegun(TYPE, driver.term, (1, 2)))]
    assert orders(driver.out, DrainRoute) == []
    assert driver.machine.owned() == {1: False}


def test_begin_of_shards_at_two_homes_waits_for_both() -> None:
    driver = RegionDriver("a b c d")
    homes(driver, C, 1)
    homes(driver, A, 2)
    begin(driver, 1, 2, 3)
    drains = {drain.home: drain.number for drain in orders(driver.out, DrainRoute)}
    assert sent(driver.out, HandOffBegun) == [(A, HandOffBegun(TYPE, driver.term, (3,)))]
    driver.take(RouteDrained(TYPE, drains[C]))
    assert sent(driver.out, HandOffBegun) == [(A, HandOffBegun(TYPE, driver.term, (1,)))]
    driver.take(RouteDrained(TYPE, drains[A]))
    assert sent(driver.out, HandOffBegun) == [(A, HandOffBegun(TYPE, driver.term, (2,)))]


def test_moving_shard_is_buffered_until_its_new_home_is_announced() -> None:
    """I-114."""
    driver = RegionDriver()
    homes(driver, C, 1)
    begin(driver, 1)
    wanted(driver, 1)
    assert routes(driver.out) == []
    homes(driver, A, 1)
    assert routes(driver.out) == [((1,), A)]
    wanted(driver, 1)
    assert routes(driver.out) == [((1,), A)]


def test_lost_announcement_of_a_move_is_requested() -> None:
    """I-114: otherwise its messages would wait forever."""
    driver = RegionDriver()
    homes(driver, C, 1)
    begin(driver, 1)
    wanted(driver, 1)
    assert (A, (1,)) in asked_for(driver.pass_s(3.0))


def test_a_new_term_ends_a_hand_off_of_an_older_one() -> None:
    """I-111: buffering for an abandoned move ends."""
    driver = RegionDriver()
    homes(driver, C, 1)
    begin(driver, 1)
    (drain,) = orders(driver.out, DrainRoute)
    wanted(driver, 1)
    driver.term = Term(2, A)
    driver.hear("a", AskReport(TYPE, driver.term))
    assert asked_for(driver.out) == [(A, (1,))]
    driver.take(RouteDrained(TYPE, drain.number))
    assert driver.out == []
    homes(driver, C, 1, whole=True)
    assert routes(driver.out) == [((1,), C)]


# leaving


def test_a_leaver_asks_for_its_shards_to_be_moved() -> None:
    driver = RegionDriver(leave_timeout_s=5.0)
    driver.host(1)
    driver.take(STOP)
    assert sent(driver.out, WantHomes) == [(A, WantHomes(TYPE, driver.term, (), leaving=True))]
    assert orders(driver.out, CloseShards) == []
    assert sent(driver.pass_s(1.0), WantHomes) != []
    driver.hand_off(1)
    driver.take(ShardsClosed(TYPE, (1,)))
    assert stopped(driver.out) == [(A, (1,))]
    assert orders(driver.out, Evacuated) == [Evacuated(TYPE)]
    assert driver.machine.is_evacuated
    assert not driver.machine.needs_contact


def test_leaver_without_shards_still_announces_it() -> None:
    """I-116: otherwise it would get shards, because it has the fewest."""
    driver = RegionDriver()
    driver.take(STOP)
    assert sent(driver.out, WantHomes) == [(A, WantHomes(TYPE, driver.term, (), leaving=True))]
    assert orders(driver.out, Evacuated) == [Evacuated(TYPE)]
    assert driver.pass_s(60.0) == []


def test_leaver_refuses_new_shards() -> None:
    driver = RegionDriver()
    driver.take(STOP)
    driver.host(1)
    assert orders(driver.out, OpenShards) == []
    assert sent(driver.out, ShardsStarted) == []
    refused = ShardsStopped(TYPE, driver.term, (1,), refused=True)
    assert sent(driver.out, ShardsStopped) == [(A, refused)]


def test_duplicate_of_a_refused_command_is_refused() -> None:
    """I-109: the shard may be elsewhere by now. A later command or term is accepted."""
    driver = RegionDriver()
    driver.take(STOP)
    order = HostShards(TYPE, driver.term, (3,), 7)
    driver.hear("a", order)
    driver.take(RegionRequested(TYPE, driver.settings))
    for _ in range(2):
        driver.hear("a", order)
        assert orders(driver.out, OpenShards) == []
        ((_, again),) = sent(driver.out, ShardsStopped)
        assert (again.refused, again.shards, again.number) == (True, (3,), 7)
    driver.hear("a", HostShards(TYPE, driver.term, (3, 4), 8))
    assert orders(driver.out, OpenShards) == [OpenShards(TYPE, (3, 4))]
    driver.hear("a", order)
    assert sent(driver.out, ShardsStopped) == [], "it has it by now"
    other = RegionDriver()
    other.take(STOP)
    other.hear("a", order)
    other.take(RegionRequested(TYPE, other.settings))
    other.hear("a", AskReport(TYPE, Term(2, A)))
    other.hear("a", HostShards(TYPE, Term(2, A), (3,), 7))
    assert orders(other.out, OpenShards) == [OpenShards(TYPE, (3,))]


def test_a_leaver_without_others_stops_at_once() -> None:
    driver = RegionDriver("b")
    driver.host(1)
    driver.take(STOP)
    assert orders(driver.out, CloseShards) == [CloseShards(TYPE, (1,), 5.0)]


def test_leaver_stops_when_the_last_other_member_goes() -> None:
    driver = RegionDriver("a b")
    driver.host(1)
    driver.take(STOP)
    assert orders(driver.out, CloseShards) == []
    driver.take(view([member("a", status=Status.LEAVING), member("b")], me="b"))
    assert orders(driver.out, CloseShards) == [CloseShards(TYPE, (1,), 5.0)]


def test_leaver_stops_its_shards_after_the_timeout() -> None:
    driver = RegionDriver(leave_timeout_s=2.0)
    driver.host(1)
    driver.take(STOP)
    assert orders(driver.pass_s(1.9), CloseShards) == []
    assert orders(driver.pass_s(0.2), CloseShards) == [CloseShards(TYPE, (1,), 2.0)]
    assert driver.machine.counters["sharding: stopped without a move"] == 1
    assert orders(driver.pass_s(60.0), CloseShards) == []


def test_forced_shutdown_stops_all_shards_without_a_move() -> None:
    driver = RegionDriver()
    driver.host(1)
    driver.take(EvacuateRequested(TYPE, at_once=True))
    assert orders(driver.out, CloseShards) == [CloseShards(TYPE, (1,), 5.0)]
    assert sent(driver.out, WantHomes) == []


def test_restarted_region_reports_and_hosts_again() -> None:
    driver = RegionDriver()
    driver.take(STOP)
    driver.take(RegionRequested(TYPE, driver.settings))
    assert sent(driver.out, WantHomes) == [(A, WantHomes(TYPE, NO_TERM))]
    driver.hear("a", AskReport(TYPE, driver.term))
    ((_, report),) = sent(driver.out, Report)
    assert (report.hosts, report.leaving) == (True, False)
    driver.host(1)
    assert sent(driver.out, ShardsStarted) != []
    assert not driver.machine.is_evacuated


def test_region_restarted_as_a_proxy_keeps_evacuating() -> None:
    driver = RegionDriver()
    driver.host(1)
    driver.take(STOP)
    driver.take(RegionRequested(TYPE, replace(driver.settings, hosts=False)))
    driver.hear("a", AskReport(TYPE, driver.term))
    ((_, report),) = sent(driver.out, Report)
    assert (report.hosts, report.leaving) == (False, True)


def test_a_proxy_hosts_nothing() -> None:
    driver = RegionDriver(hosts=False)
    driver.host(1)
    assert orders(driver.out, OpenShards) == []
    assert not driver.machine.needs_contact


# refused


def test_refused_region_reports_once_and_requests_nothing() -> None:
    """I-104: with its count, homes would belong to other shards."""
    driver = RegionDriver()
    wanted(driver, 1)
    refused = RegionRefused(TYPE, driver.term, "it has 8 shards, the cluster has 16")
    driver.hear("a", refused)
    assert [fact.explain for fact in published(driver.out, RegionNotAdmitted)] == [refused.why]
    assert [refused.why in order.why for order in orders(driver.out, FailAsks)] == [True]
    driver.hear("a", refused)
    assert driver.out == []
    assert "16" in driver.machine.explain()
    assert asked_for(wanted(driver, 2)) == []
    driver.hear("a", AskReport(TYPE, Term(2, A)))
    assert asked_for(driver.out) == []
    assert sent(driver.pass_s(60.0), WantHomes) == []


def test_refusal_stands_while_the_coordinator_is_the_same() -> None:
    driver = RegionDriver()
    driver.hear("a", RegionRefused(TYPE, driver.term, "why"))
    assert driver.take(CoordinatorAt(TYPE, A)) == []
    assert driver.machine.refused_why


def test_refused_region_is_admitted_by_a_matching_coordinator() -> None:
    driver = RegionDriver()
    driver.hear("a", RegionRefused(TYPE, driver.term, "why"))
    wanted(driver, 1)
    driver.take(CoordinatorAt(TYPE, C))
    assert asked_for(driver.out) == [(C, (1,))]
    assert orders(driver.out, FailAsks) == [FailAsks(TYPE, "")]


def test_non_hosting_reason_is_shown_until_a_shard_arrives() -> None:
    """I-104: the coordinator may have restarted with matching settings."""
    driver = RegionDriver()
    driver.hear("a", RegionRefused(TYPE, driver.term, "it has another store", may_send=True))
    assert "hosts nothing: it has another store" in driver.machine.explain()
    driver.host(0)
    assert "hosts nothing" not in driver.machine.explain()
