"""Every rule of the coordinator: terms, rebuild, claims, allocation, moves, rebalance.

Guards I-104, I-105, I-107 to I-114, I-116 to I-118, I-120, I-128, I-129.
"""

from __future__ import annotations

import math
from collections import Counter
from typing import Any

import pytest

from gossip.effects import PeerMessage
from gossip.membership import Cause, NodeId, Status
from sharding.coordinator import Phase
from sharding.events import (
    Lead,
    RebalanceRequested,
    Resign,
    ShardsMoved,
    ShardsNotProven,
    TermBegan,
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
    RebalanceAsk,
    RegionRefused,
    Report,
    ShardsStarted,
    ShardsStopped,
    Term,
    TermRefused,
    WantHomes,
)
from tests.sharding.worlds import (
    TYPE,
    A,
    B,
    C,
    CoordinatorDriver,
    D,
    member,
    node,
    published,
    sent,
    view,
)

FORMER = Term(1, C)
EARLIER = Term(1, B)
NO_DOWNING: dict[str, Any] = {"downing": False, "hand_over_timeout_s": 5.0}


def wants(
    driver: CoordinatorDriver, name: str, *shards: int, leaving: bool = False
) -> list[object]:
    """Request homes in the current term."""
    return driver.hear(name, WantHomes(TYPE, driver.term, shards, leaving))


def running(driver: CoordinatorDriver, *names: str) -> None:
    """Start shard 0 on the first node, 1 on the second, and so on."""
    for name in "abc":
        mine = tuple(shard for shard, at in enumerate(names) if at == name)
        driver.report(name, *([Claims(FORMER, mine)] if mine else []))
    assert driver.phase() is Phase.LEADING


def told_homes(effects: list[object]) -> dict[NodeId, dict[int, NodeId]]:
    """Return the homes announced to each node."""
    return {
        to: {shard: homes.node for homes in message.homes for shard in homes.shards}
        for to, message in sent(effects, HomesAre)
    }


def begins(effects: list[object]) -> dict[NodeId, tuple[int, ...]]:
    """Return the moves announced to each node."""
    return {to: message.shards for to, message in sent(effects, BeginHandOff)}


class Permission:
    """A `may_act` that turns False after a number of calls."""

    def __init__(self, left: float = math.inf) -> None:
        self.left = left

    def __call__(self) -> bool:
        self.left -= 1
        return self.left >= 0


# terms


@pytest.mark.parametrize(("floor", "number"), [(0, 1), (6, 7), (41, 42)])
def test_a_term_is_greater_than_its_floor(floor: int, number: int) -> None:
    """The floor is the fencing token, or the term that the local region has accepted."""
    driver = CoordinatorDriver(floor=floor)
    assert driver.term == Term(number, A)
    assert sorted(driver.asked()) == [A, B, C]


def test_a_term_never_goes_back() -> None:
    driver = CoordinatorDriver(floor=6)
    driver.take(Resign(TYPE))
    driver.take(Lead(TYPE, 0))
    assert driver.term == Term(8, A)


def test_refusal_starts_a_term_above_the_accepted_one() -> None:
    """I-110."""
    driver = CoordinatorDriver()
    driver.report("a")
    driver.hear("b", TermRefused(TYPE, Term(9, C)))
    assert driver.term == Term(10, A)
    assert sorted(driver.asked()) == [A, B, C]
    assert len(published(driver.out, TermBegan)) == 1
    driver.hear("c", TermRefused(TYPE, Term(9, C)))
    assert driver.term == Term(10, A)  # the second refusal changes nothing


def test_rival_coordinators_outbid_each_other_with_a_pause() -> None:
    """At level none, both lead during a partition."""
    driver = CoordinatorDriver(retry_s=0.5)
    for number in (9, 19):
        driver.hear("b", TermRefused(TYPE, Term(number, C)))
    assert driver.term == Term(20, A)
    driver.hear("b", TermRefused(TYPE, Term(29, C)))
    assert driver.term == Term(20, A)
    assert driver.pass_s(0.4) == []
    driver.pass_s(0.2)
    assert driver.term == Term(30, A)


@pytest.mark.parametrize("kind", [ShardsStarted, HandOffBegun, ShardsStopped])
def test_reply_to_an_older_term_is_ignored(kind: Any) -> None:
    driver = CoordinatorDriver(floor=6)
    running(driver, "b")
    driver.hear("b", kind(TYPE, Term(6, A), (0,)))
    assert driver.out == []
    assert driver.machine.counters["sharding: late answers"] == 1


def test_report_for_an_older_term_is_ignored() -> None:
    driver = CoordinatorDriver(floor=6)
    driver.report("a")
    driver.report("b")
    driver.report("c", term=Term(6, A))
    assert driver.phase() is Phase.REBUILDING


def test_unknown_event_is_ignored() -> None:
    driver = CoordinatorDriver()
    assert driver.take("nonsense") == []
    assert driver.hear("b", "nonsense") == []


# rebuild


def test_nothing_is_allocated_before_all_have_reported() -> None:
    """Known shards keep working meanwhile."""
    driver = CoordinatorDriver()
    driver.report("a", Claims(FORMER, (0,)))
    wants(driver, "a", 0, 5)
    assert told_homes(driver.out) == {A: {0: A}}
    driver.report("b")
    wants(driver, "b", 5)
    assert driver.given() == {}
    assert "10.0.0.3" in driver.machine.explain(driver.now)
    driver.report("c")
    assert driver.given() == {5: B}
    assert told_homes(driver.out) == {key: {0: A} for key in (A, B, C)}


def test_silent_members_are_asked_repeatedly() -> None:
    """I-128: with downing, for as long as they are members."""
    driver = CoordinatorDriver(retry_s=0.5)
    driver.report("a")
    driver.report("b")
    asked = [to for to, _ in sent(driver.pass_s(60.0), AskReport)]
    assert asked.count(C) == len(asked) >= 100
    assert driver.phase() is Phase.REBUILDING


def test_shard_requested_during_a_rebuild_stays_at_its_home() -> None:
    """I-108: a requests shard 3 before b, its home, has reported."""
    driver = CoordinatorDriver()
    driver.report("a")
    driver.report("c")
    wants(driver, "a", 3)
    driver.report("b", Claims(FORMER, (3,)))
    assert driver.states() == {3: ("running", B)}
    assert driver.given() == {}
    wants(driver, "c", 4)
    assert driver.given() == {4: A}


def test_member_without_the_type_reports_and_gets_no_shards() -> None:
    driver = CoordinatorDriver()
    driver.report("a")
    driver.report("b", is_region=False, hosts=False, shard_count=0)
    driver.report("c", hosts=False)
    wants(driver, "c", 0, 1, 2)
    assert driver.given() == {0: A, 1: A, 2: A}
    driver.started("a", 0)
    assert sorted(told_homes(driver.out)) == [A, C]


SETTLED = [Cause.LEFT, Cause.CRASHED, Cause.NEVER_UP]


@pytest.mark.parametrize("cause", SETTLED)
@pytest.mark.parametrize("downing", [True, False])
def test_member_proven_gone_is_not_waited_for(cause: Cause, downing: bool) -> None:
    driver = CoordinatorDriver(downing=downing)
    driver.report("a")
    driver.report("b")
    driver.take(view("a b", gone={C: cause}))
    assert driver.phase() is Phase.LEADING


@pytest.mark.parametrize("cause", [Cause.DOWNED, Cause.ORDERED])
@pytest.mark.parametrize("is_listed", [True, False])
def test_downed_member_counts_as_stopped_only_with_downing(cause: Cause, is_listed: bool) -> None:
    """With downing its contact has expired. At level none it may keep running."""
    members = [member("a"), member("b")]
    if is_listed:
        members.append(member("c", status=Status.DOWN, cause=cause))
    gone = {} if is_listed else {C: cause}
    for downing, phase in ((True, Phase.LEADING), (False, Phase.REBUILDING)):
        driver = CoordinatorDriver(downing=downing)
        driver.report("a")
        driver.report("b")
        driver.take(view(members, gone=gone))
        assert driver.phase() is phase


def test_member_gone_without_proof_is_waited_for_and_then_reported() -> None:
    """A new process at its address proves nothing."""
    driver = CoordinatorDriver(hand_over_timeout_s=5.0)
    running(driver, "c")
    wants(driver, "a", 7)
    driver.take(view("a b", gone={C: Cause.SUPERSEDED}))
    assert driver.given() == {}
    out = driver.pass_s(4.9)
    assert published(out, ShardsNotProven) == []
    assert [order.shards for _, order in sent(out, HostShards) if 0 in order.shards] == []
    out = driver.pass_s(0.2)
    assert published(out, ShardsNotProven) == [ShardsNotProven(TYPE, (C,), 5.0)]
    assert {s for _, order in sent(out, HostShards) for s in order.shards} >= {0}


def test_late_proof_ends_the_wait() -> None:
    driver = CoordinatorDriver()
    running(driver, "c")
    driver.take(view("a b", gone={C: Cause.SUPERSEDED}))
    assert driver.given() == {}
    driver.take(view("a b", gone={C: Cause.CRASHED}))
    assert driver.given() == {0: A}
    assert published(driver.pass_s(60.0), ShardsNotProven) == []


@pytest.mark.parametrize("when", ["before it leads", "while it is suspended"])
def test_member_gone_without_proof_before_the_term_is_waited_for(when: str) -> None:
    """Only the previous coordinator knew what this region had."""
    allowed = Permission()
    driver = CoordinatorDriver(may_act=allowed, lead=False, hand_over_timeout_s=5.0)
    if when != "before it leads":
        driver.take(Lead(TYPE, 0))
        running(driver, "c")
        allowed.left = 0
        driver.pass_s(2.0)
    driver.take(view("a b", gone={C: Cause.SUPERSEDED}))
    allowed.left = math.inf
    driver.take(Lead(TYPE, 0)) if when == "before it leads" else driver.pass_s(0.3)
    driver.report("a")
    driver.report("b")
    wants(driver, "a", 0)
    assert driver.given() == {}
    assert "10.0.0.3" in driver.machine.explain(driver.now)
    out = driver.pass_s(5.1)
    assert published(out, ShardsNotProven) == [ShardsNotProven(TYPE, (C,), 5.0)]
    assert [order.shards for _, order in sent(out, HostShards)][:1] == [(0,)]


# level none


def test_at_level_none_silence_ends_the_wait_with_a_warning() -> None:
    driver = CoordinatorDriver(**NO_DOWNING)
    driver.report("a")
    wants(driver, "a", 0)
    out = driver.pass_s(4.9)
    assert sent(out, HostShards) == []
    assert published(out, ShardsNotProven) == []
    out = driver.pass_s(0.2)
    assert published(out, ShardsNotProven) == [ShardsNotProven(TYPE, (B, C), 5.0)]
    assert [(to, order.shards) for to, order in sent(out, HostShards)][:1] == [(A, (0,))]


def test_at_level_none_an_unreachable_home_gets_the_same_timeout() -> None:
    driver = CoordinatorDriver(**NO_DOWNING)
    running(driver, "c", "b")
    driver.take(view(unreachable="c"))
    assert published(driver.pass_s(4.9), ShardsNotProven) == []
    out = driver.pass_s(0.2)
    assert published(out, ShardsNotProven) == [ShardsNotProven(TYPE, (C,), 5.0)]
    assert driver.states()[0][1] in (A, B)
    assert driver.states()[1] == ("running", B)


@pytest.mark.parametrize("again", [False, True])
def test_at_level_none_a_home_that_returns_in_time_keeps_its_shards(again: bool) -> None:
    """I-108: even without a further change of membership."""
    driver = CoordinatorDriver(**NO_DOWNING)
    running(driver, "c")
    driver.take(view(unreachable="c"))
    driver.pass_s(3.0)
    driver.take(view())
    if again:
        driver.take(view())
    driver.report("a")
    driver.report("b")
    driver.report("c", Claims(FORMER, (0,)))
    assert driver.phase() is Phase.LEADING
    out = driver.pass_s(60.0)
    assert published(out, ShardsNotProven) == []
    assert driver.states() == {0: ("running", C)}


def test_at_level_none_a_home_that_returns_during_suspension_keeps_its_shards() -> None:
    """The next term includes it."""
    allowed = Permission()
    driver = CoordinatorDriver(may_act=allowed, **NO_DOWNING)
    running(driver, "c")
    driver.take(view(unreachable="c"))
    allowed.left = 0
    driver.pass_s(1.0)
    driver.take(view())
    allowed.left = math.inf
    driver.pass_s(0.3)
    driver.all_report("a b")
    driver.report("c", Claims(FORMER, (0,)))
    assert driver.phase() is Phase.LEADING
    assert published(driver.pass_s(60.0), ShardsNotProven) == []
    assert driver.states() == {0: ("running", C)}


def test_at_level_none_an_expired_wait_does_not_restart() -> None:
    """Otherwise each change of membership would restart it."""
    driver = CoordinatorDriver("a b c d", **NO_DOWNING)
    driver.report("a")
    driver.report("b")
    driver.pass_s(3.0)
    driver.report("c", Claims(FORMER, (0,)))
    driver.take(view("a b c d", unreachable="c"))
    driver.pass_s(2.5)  # the wait for d has ended, but not for c
    assert driver.phase() is Phase.REBUILDING
    driver.take(view([member(name, incarnation=1) for name in "abcd"], unreachable="c"))
    driver.pass_s(3.0)
    assert driver.phase() is Phase.LEADING


def test_member_reachable_again_begins_a_new_term() -> None:
    """Commands to it were lost, and at level none it may have led meanwhile."""
    for settings in (dict[str, Any](downing=True), NO_DOWNING):
        driver = CoordinatorDriver(**settings)
        running(driver, "c")
        driver.take(view(unreachable="c"))
        driver.take(view())
        assert driver.term == Term(2, A)
        assert sorted(driver.asked()) == [A, B, C]


# claims


@pytest.mark.parametrize("first", ["b", "c"])
def test_of_two_claims_the_later_term_wins_and_the_other_stops_first(first: str) -> None:
    """I-108: regardless of the order of the reports."""
    driver = CoordinatorDriver(floor=6)
    claims = {"b": Claims(Term(4, C), (0,)), "c": Claims(Term(3, C), (0,))}
    told: list[object] = []
    for name in (first, "c" if first == "b" else "b"):
        told += driver.report(name, claims[name])
    told += driver.report("a")
    assert driver.states() == {0: ("running", B)}
    assert {to for to, _ in sent(told, HandOff)} == {C}
    assert all(homes == {} for homes in told_homes(told).values())
    wants(driver, "a", 0)
    assert told_homes(driver.out) == {}
    driver.stopped("c", 0)
    assert told_homes(driver.out) == {key: {0: B} for key in (A, B, C)}


def test_stop_is_resent_to_a_loser_until_it_confirms() -> None:
    driver = CoordinatorDriver(retry_s=0.5)
    driver.report("a")
    driver.report("b", Claims(Term(4, C), (0,)))
    driver.report("c", Claims(Term(3, C), (0,)))
    told = [to for to, _ in sent(driver.pass_s(2.1), HandOff)]
    assert told == [C] * 4
    driver.stopped("c", 0)
    assert sent(driver.pass_s(5.0), HandOff) == []


def test_a_loser_that_is_gone_need_not_confirm() -> None:
    driver = CoordinatorDriver(floor=6)
    driver.report("a")
    driver.report("b", Claims(Term(4, C), (0,)))
    driver.report("c", Claims(Term(3, C), (0,)))
    driver.take(view("a b", gone={C: Cause.CRASHED}))
    assert told_homes(driver.out) == {key: {0: B} for key in (A, B)}


@pytest.mark.parametrize("how", ["stops", "is gone"])
def test_a_winner_that_ends_before_its_loser_leaves_the_shard_with_it(how: str) -> None:
    """I-108, I-120: the shard is free only once both have stopped."""
    driver = CoordinatorDriver("a b c d", floor=6)
    driver.report("a")
    driver.report("d")
    driver.report("b", Claims(Term(4, C), (0,), stopping=True))
    driver.report("c", Claims(Term(3, C), (0,)))
    if how == "stops":
        driver.stopped("b", 0)
    else:
        driver.take(view("a c d", gone={B: Cause.CRASHED}))
    assert driver.given() == {}
    assert driver.states() == {0: ("stopping", C)}
    assert {to for to, _ in sent(driver.pass_s(1.0), HandOff)} == {C}
    driver.stopped("c", 0)
    assert driver.given() == {0: A}


def test_stopping_claim_must_finish_before_reallocation() -> None:
    """The hand-off began in an earlier term."""
    driver = CoordinatorDriver()
    driver.report("a")
    driver.report("b", Claims(FORMER, (0,), stopping=True))
    assert driver.told_to_stop() == {0: [B]}
    driver.report("c")
    wants(driver, "a", 0)
    assert driver.given() == {}
    assert told_homes(driver.out) == {}
    driver.stopped("b", 0)
    assert driver.given() == {0: A}


def test_claim_never_overrides_an_allocation_of_this_term() -> None:
    """I-108: the late claimant stops."""
    driver = CoordinatorDriver("a b")
    driver.all_report("a b")
    wants(driver, "a", 0)
    driver.started("a", 0)
    driver.take(view())
    assert driver.asked() == [C]
    driver.report("c", Claims(driver.term, (0,)))
    assert driver.states() == {0: ("running", A)}
    assert driver.told_to_stop() == {0: [C]}
    driver = CoordinatorDriver("a b")
    driver.all_report("a b")
    wants(driver, "a", 0)
    driver.take(view())
    driver.report("c", Claims(Term(9, C), (0,)))
    assert driver.states() == {0: ("starting", A)}
    assert driver.told_to_stop() == {0: [C]}
    driver.started("a", 0)
    assert told_homes(driver.out) == {}
    driver.stopped("c", 0)
    assert told_homes(driver.out) == {key: {0: A} for key in (A, B, C)}


def test_second_report_does_not_undo_later_decisions() -> None:
    """I-113."""
    driver = CoordinatorDriver()
    running(driver, "b")
    wants(driver, "b", leaving=True)
    for name in "abc":
        driver.begun(name, 0)
    driver.stopped("b", 0)
    assert driver.states() == {0: ("starting", A)}
    driver.report("b", Claims(FORMER, (0,)), leaving=True)
    assert driver.states() == {0: ("starting", A)}
    assert driver.told_to_stop() == {}


def test_new_report_can_enable_hosting() -> None:
    """A proxy becomes a host, or a leaving region is started again."""
    driver = CoordinatorDriver("a b")
    driver.report("a", hosts=False)
    driver.report("b", hosts=False, leaving=True)
    wants(driver, "a", 0)
    assert driver.given() == {}
    driver.hear("b", WantHomes(TYPE, NO_TERM))
    assert driver.asked() == [B]
    driver.report("b")
    assert driver.given() == {0: B}


def test_claims_out_of_range_are_ignored() -> None:
    """I-107."""
    driver = CoordinatorDriver()
    driver.report("a")
    driver.report("b", Claims(FORMER, (-1, 8, 1 << 40, 3)))
    driver.report("c")
    assert driver.states() == {3: ("running", B)}
    assert driver.machine.counters["sharding: shards out of range"] == 3
    wants(driver, "a", -1, 8, 1 << 40)
    assert driver.out == []
    driver.started("a", 8)
    driver.stopped("a", -1)
    driver.begun("a", 8)
    assert driver.states() == {3: ("running", B)}


# shard count


def test_region_with_another_shard_count_is_refused() -> None:
    """I-104, I-105: the coordinator's count applies."""
    driver = CoordinatorDriver()
    driver.report("b", Claims(FORMER, (3,)), shard_count=16)
    ((to, refused),) = sent(driver.out, RegionRefused)
    assert to == B
    assert "16" in refused.why
    assert "8" in refused.why
    driver.report("a")
    driver.report("c")
    assert driver.states() == {}
    wants(driver, "a", 0, 1, 2)
    assert set(driver.given().values()) == {A, C}
    driver.started("a", 0)
    assert sorted(told_homes(driver.out)) == [A, C]


def test_refused_region_gets_no_homes_and_starts_no_shards() -> None:
    """I-104: with its count, a shard number means other entities."""
    driver = CoordinatorDriver()
    driver.report("b", shard_count=16)
    driver.report("a")
    driver.report("c", Claims(FORMER, (3,)))
    wants(driver, "b", 3, 4)
    assert told_homes(driver.out) == {}
    assert driver.given() == {}
    assert [to for to, _ in sent(driver.out, RegionRefused)] == [B]


# authority


def test_authority_is_checked_before_each_allocation() -> None:
    """If it ends during a batch, nothing of the batch is sent."""
    allowed = Permission()
    driver = CoordinatorDriver(may_act=allowed)
    driver.all_report()
    allowed.left = 3  # the message, and two shards
    wants(driver, "a", 0, 1, 2, 3)
    assert driver.machine.counters["sharding: allocated"] == 2
    assert driver.out == []
    assert driver.phase() is Phase.SUSPENDED
    assert driver.states() == {}


def test_suspended_coordinator_sends_nothing_and_ignores_messages() -> None:
    """I-128, I-129."""
    allowed = Permission()
    driver = CoordinatorDriver(may_act=allowed, authority_poll_s=0.2, eager=True)
    running(driver, "b", "c")
    allowed.left = 0
    for effects in (
        wants(driver, "a", 5),
        driver.started("a", 2),
        driver.stopped("b", 0),
        driver.take(RebalanceRequested(TYPE)),
        driver.take(view("a b", gone={C: Cause.CRASHED})),
        driver.take(view("a b", unreachable="b")),
        driver.pass_s(30.0),
    ):
        assert effects == []
    assert driver.phase() is Phase.SUSPENDED
    assert "no authority" in driver.machine.explain(driver.now)


def test_view_change_checks_authority_too() -> None:
    allowed = Permission()
    driver = CoordinatorDriver(may_act=allowed)
    running(driver, "b", "c")
    wants(driver, "c", leaving=True)
    driver.begun("a", 1)
    driver.begun("c", 1)
    allowed.left = 0
    assert driver.take(view("a c d", gone={B: Cause.CRASHED})) == []
    assert driver.phase() is Phase.SUSPENDED


def test_regained_authority_begins_a_new_term() -> None:
    """Pending allocations are dropped and regions report again."""
    allowed = Permission()
    driver = CoordinatorDriver(may_act=allowed)
    driver.all_report()
    wants(driver, "a", 0)
    assert driver.given() == {0: A}
    allowed.left = 0
    driver.pass_s(1.0)
    allowed.left = math.inf
    out = driver.pass_s(0.3)
    assert driver.term == Term(2, A)
    assert {to for to, _ in sent(out, AskReport)} == {A, B, C}
    driver.hear("a", ShardsStarted(TYPE, Term(1, A), (0,)))
    assert driver.states() == {}


def test_first_term_waits_for_authority() -> None:
    allowed = Permission(0)
    driver = CoordinatorDriver(may_act=allowed)
    assert driver.out == []
    allowed.left = math.inf
    assert {to for to, _ in sent(driver.pass_s(0.3), AskReport)} == {A, B, C}


def test_resigning_clears_state_and_timers() -> None:
    """I-129: a passive coordinator must not move anything."""
    driver = CoordinatorDriver(eager=True)
    running(driver, "b", "c", "a")
    wants(driver, "b", leaving=True)
    driver.take(view(unreachable="c"))
    assert driver.machine.deadline < math.inf
    assert driver.take(Resign(TYPE)) == []
    assert driver.machine.deadline == math.inf
    assert driver.machine.tick(1e6) == []
    assert driver.states() == {}
    assert wants(driver, "a", 0) == []
    assert driver.machine.explain(driver.now) == "the coordinator is not here"


# allocation


def test_shards_go_to_the_node_with_the_fewest() -> None:
    driver = CoordinatorDriver()
    running(driver, "a", "a", "b")
    wants(driver, "a", 3, 4, 5)
    assert Counter(node for _, node in driver.states().values()) == {A: 2, B: 2, C: 2}


def test_commands_of_one_step_to_one_node_are_merged() -> None:
    driver = CoordinatorDriver()
    driver.all_report()
    wants(driver, "a", *range(6))
    assert len(sent(driver.out, HostShards)) == 3


def test_a_home_is_announced_once_it_has_been_confirmed() -> None:
    driver = CoordinatorDriver()
    driver.all_report()
    wants(driver, "b", 0)
    assert told_homes(driver.out) == {}
    driver.started("b", 0)  # not the shard's home
    assert driver.out == []
    driver.started("a", 0)
    assert told_homes(driver.out) == {key: {0: A} for key in (A, B, C)}
    assert published(driver.out, ShardsMoved) == [ShardsMoved(TYPE, (0,), A)]
    driver.started("a", 0)
    assert driver.out == []


def test_host_command_is_resent_until_confirmed() -> None:
    driver = CoordinatorDriver(retry_s=0.5)
    driver.all_report()
    wants(driver, "b", 0)
    assert len(sent(driver.pass_s(2.1), HostShards)) == 4
    driver.started("a", 0)
    assert sent(driver.pass_s(5.0), HostShards) == []


@pytest.mark.parametrize(
    "of_b", [{"status": Status.JOINING}, {"status": Status.WEAKLY_UP}, {"status": Status.LEAVING}]
)
def test_only_members_that_are_up_get_shards(of_b: dict[str, Any]) -> None:
    driver = CoordinatorDriver("a b")
    driver.take(view([member("a"), member("b", **of_b)]))
    driver.all_report("a b")
    wants(driver, "b", *range(4))
    assert set(driver.given().values()) == {A}


def test_unreachable_member_gets_no_shard() -> None:
    driver = CoordinatorDriver("a b")
    driver.all_report("a b")
    driver.take(view("a b", unreachable="b"))
    wants(driver, "b", *range(4))
    assert set(driver.given().values()) == {A}


def test_shard_waits_for_an_eligible_member() -> None:
    driver = CoordinatorDriver("a b")
    driver.report("a", hosts=False)
    driver.report("b", hosts=False)
    wants(driver, "a", 0)
    assert driver.given() == {}
    assert "1 wait" in driver.machine.explain(driver.now)
    driver.take(view())
    driver.report("c")
    assert driver.given() == {0: C}


def test_eager_types_have_all_their_shards_allocated() -> None:
    """I-124."""
    driver = CoordinatorDriver(eager=True)
    driver.all_report()
    assert sorted(driver.given()) == list(range(8))
    assert sorted(Counter(driver.given().values()).values()) == [2, 3, 3]


def test_request_from_another_term_triggers_a_report() -> None:
    driver = CoordinatorDriver()
    running(driver, "b")
    driver.hear("c", WantHomes(TYPE, Term(77, C), (0,)))
    assert driver.asked() == [C]
    assert told_homes(driver.out) == {}


def test_shards_of_a_crashed_member_are_reallocated() -> None:
    driver = CoordinatorDriver()
    running(driver, "c", "c")
    driver.take(view("a b", gone={C: Cause.CRASHED}))
    assert driver.given() == {0: A, 1: B}


# moves


def test_move_buffers_then_stops_then_starts() -> None:
    driver = CoordinatorDriver()
    running(driver, "b")
    wants(driver, "b", leaving=True)
    assert begins(driver.out) == dict.fromkeys((A, B, C), (0,))
    driver.begun("a", 0)
    driver.begun("a", 0)
    driver.begun("b", 0)
    assert driver.told_to_stop() == {}
    driver.begun("c", 0)
    assert driver.told_to_stop() == {0: [B]}
    wants(driver, "a", 0)
    assert told_homes(driver.out) == {}
    driver.stopped("c", 0)  # not the shard's home
    assert driver.given() == {}
    driver.stopped("b", 0)
    assert driver.given() == {0: A}
    driver.stopped("b", 0)
    assert driver.out == []
    driver.started("a", 0)
    assert told_homes(driver.out) == {key: {0: A} for key in (A, B, C)}


def test_each_step_of_a_move_is_resent() -> None:
    driver = CoordinatorDriver(retry_s=0.5, begin_timeout_s=60.0)
    running(driver, "b")
    wants(driver, "b", leaving=True)
    driver.begun("a", 0)
    out = driver.pass_s(2.1)
    assert Counter(to for to, _ in sent(out, BeginHandOff)) == {B: 4, C: 4}
    driver.begun("b", 0)
    driver.begun("c", 0)
    assert [to for to, _ in sent(driver.pass_s(2.1), HandOff)] == [B] * 3


def test_region_that_does_not_confirm_buffering_times_out() -> None:
    driver = CoordinatorDriver(begin_timeout_s=2.0)
    running(driver, "b")
    wants(driver, "b", leaving=True)
    driver.begun("a", 0)
    driver.begun("b", 0)
    assert sent(driver.pass_s(1.9), HandOff) == []
    assert [to for to, _ in sent(driver.pass_s(0.2), HandOff)] == [B]
    assert driver.machine.counters["sharding: regions did not begin in time"] == 1


def test_home_that_does_not_stop_is_waited_for_indefinitely() -> None:
    """I-120: a second copy is never started."""
    driver = CoordinatorDriver()
    running(driver, "b")
    wants(driver, "b", leaving=True)
    for name in "abc":
        driver.begun(name, 0)
    assert sent(driver.pass_s(600.0), HostShards) == []
    assert driver.states() == {0: ("stopping", B)}


def test_move_does_not_wait_for_an_unreachable_region() -> None:
    driver = CoordinatorDriver()
    running(driver, "b")
    driver.take(view(unreachable="c"))
    wants(driver, "b", leaving=True)
    assert sorted(begins(driver.out)) == [A, B]


def test_move_does_not_wait_for_a_departed_region() -> None:
    driver = CoordinatorDriver()
    running(driver, "b")
    wants(driver, "b", leaving=True)
    driver.begun("a", 0)
    driver.begun("b", 0)
    driver.take(view("a b", gone={C: Cause.CRASHED}))
    assert driver.told_to_stop() == {0: [B]}


def test_crash_of_the_home_ends_a_move() -> None:
    driver = CoordinatorDriver()
    running(driver, "b")
    wants(driver, "b", leaving=True)
    driver.take(view("a c", gone={B: Cause.CRASHED}))
    assert driver.given() == {0: A}


def test_the_shards_of_a_leaver_move_to_others() -> None:
    """I-144: including shards reported in a new term and shards that are still starting."""
    driver = CoordinatorDriver()
    driver.report("a")
    driver.report("c")
    driver.report("b", Claims(FORMER, (0, 1)), leaving=True)
    assert begins(driver.out) == dict.fromkeys((A, B, C), (0, 1))
    for name in "abc":
        driver.begun(name, 0, 1)
    driver.stopped("b", 0, 1)
    assert driver.given() == {0: A, 1: C}
    wants(driver, "c", leaving=True)
    assert driver.told_to_stop() == {1: [C]}
    driver.stopped("c", 1)
    assert driver.given() == {1: A}


def test_a_refused_shard_is_given_to_another() -> None:
    """The command reached a region that had just begun to leave."""
    driver = CoordinatorDriver("a b")
    driver.all_report("a b")
    wants(driver, "b", 0, 1)
    assert driver.given() == {0: A, 1: B}
    number = driver.numbers[B, 1]
    driver.hear("b", ShardsStopped(TYPE, driver.term, (1,), refused=True, number=number))
    assert driver.given() == {1: A}
    wants(driver, "b", 2)
    assert driver.given() == {2: A}


def test_refusing_region_may_host_after_a_new_report() -> None:
    """It may have been started again. A duplicate refusal changes nothing."""
    driver = CoordinatorDriver("a b")
    driver.all_report("a b")
    wants(driver, "b", 0, 1)
    number = driver.numbers[B, 1]
    refused = ShardsStopped(TYPE, driver.term, (1,), refused=True, number=number)
    driver.hear("b", refused)
    assert [to for to, _ in sent(driver.out, AskReport)] == [B]
    driver.report("b")
    driver.hear("b", refused)
    assert sent(driver.out, AskReport) == []
    wants(driver, "b", 2)
    assert driver.given() == {2: B}


def test_last_leaving_host_stops_its_shards_without_waiting() -> None:
    """Their messages wait until a member hosts the type again."""
    driver = CoordinatorDriver("a b")
    driver.report("a", hosts=False)
    driver.report("b", Claims(FORMER, (0,)), leaving=True, hosts=False)
    assert begins(driver.out) == {A: (0,), B: (0,)}
    driver.begun("a", 0)
    driver.begun("b", 0)
    driver.hear("b", ShardsStopped(TYPE, driver.term, (0,), number=driver.numbers[B, 0]))
    assert driver.states() == {}
    driver.take(view("a b c"))
    driver.report("c")
    assert driver.given() == {0: C}


def test_region_with_another_entity_store_may_send_but_not_host() -> None:
    """I-104: the shards that it still hosts are moved away."""
    driver = CoordinatorDriver("a b", agreement="one store")
    driver.report("a", agreement="one store")
    driver.report("b", Claims(FORMER, (0,)), agreement="another store")
    (refused,) = [m for to, m in sent(driver.out, RegionRefused) if to == B]
    assert refused.may_send
    assert "another store" in refused.why
    assert "one store" in refused.why
    assert begins(driver.out) == {A: (0,), B: (0,)}
    wants(driver, "b", 1)
    assert driver.given() == {1: A}


def test_reply_to_an_earlier_command_does_not_confirm_a_later_one() -> None:
    """I-113: the region stopped the shard, got it again, and must stop it again."""
    driver = CoordinatorDriver("b")
    driver.report("b", Claims(FORMER, (0,), stopping=True))
    stopped = ShardsStopped(TYPE, driver.term, (0,), number=driver.numbers[B, 0])
    driver.hear("b", stopped)
    assert driver.given() == {0: B}
    started = ShardsStarted(TYPE, driver.term, (0,), driver.numbers[B, 0])
    driver.hear("b", stopped)
    assert driver.states() == {0: ("starting", B)}
    driver.hear("b", started)
    driver.hear("b", stopped)
    assert driver.states() == {0: ("running", B)}
    driver.take(view("a b"))
    driver.report("a")
    wants(driver, "b", leaving=True)
    driver.begun("a", 0)
    driver.begun("b", 0)
    driver.hear("b", stopped)
    driver.hear("b", started)
    assert driver.states() == {0: ("stopping", B)}
    driver.stopped("b", 0)
    assert driver.given() == {0: A}


def test_unexpected_stop_is_confirmed_with_a_hand_off() -> None:
    """I-113, I-116: a late message must not cause two homes, nor a true one leave none."""
    driver = CoordinatorDriver()
    running(driver, "b")
    driver.stopped("b", 0)
    assert driver.given() == {}
    assert driver.told_to_stop() == {0: [B]}
    driver.stopped("b", 0)
    assert driver.given() == {0: A}


# rebalance


def test_rebalance_proceeds_one_round_at_a_time() -> None:
    driver = CoordinatorDriver(rebalance_interval_s=1.0, rebalance_relative_limit=0.25)
    running(driver, *"aaaaaaaa")
    assert sent(driver.pass_s(0.9), BeginHandOff) == []
    out = driver.pass_s(0.2)
    ((_, moved), *_) = sent(out, BeginHandOff)
    assert len(moved.shards) == 2
    assert sent(driver.pass_s(1.5), BeginHandOff)  # only resends
    assert [s for s, (state, _) in driver.states().items() if state != "running"] == [*moved.shards]
    for name in "abc":
        driver.begun(name, *moved.shards)
    driver.stopped("a", *moved.shards)
    assert sorted(driver.given().values()) == [B, C]


def test_nothing_moves_when_the_spread_is_even() -> None:
    driver = CoordinatorDriver()
    running(driver, *"aaabbbcc")
    assert sent(driver.pass_s(60.0), BeginHandOff) == []


@pytest.mark.parametrize(
    "seen",
    [
        view(unreachable="c"),
        view([*map(member, "abc"), member("d", status=Status.JOINING)]),
        view([member("a"), member("b"), member("c", status=Status.LEAVING)]),
    ],
)
def test_no_rebalance_while_membership_is_unstable(seen: Any) -> None:
    driver = CoordinatorDriver()
    running(driver, *"aaaaaaaa")
    driver.take(seen)
    assert sent(driver.pass_s(30.0), BeginHandOff) == []
    driver.take(RebalanceRequested(TYPE))
    assert driver.out == []
    assert driver.machine.counters["sharding: rebalance put off"] == 1


@pytest.mark.parametrize("event", [RebalanceRequested(TYPE), PeerMessage(B, RebalanceAsk(TYPE))])
def test_requested_rebalance_starts_immediately(event: object) -> None:
    driver = CoordinatorDriver(rebalance_interval_s=100.0)
    running(driver, *"aaaaaaaa")
    driver.take(event)
    assert begins(driver.out) != {}


def test_rendezvous_moves_a_shard_to_its_hashed_node() -> None:
    """I-125: it moves once that node is up, and then stays."""
    driver = CoordinatorDriver(
        "a b", allocation="rendezvous", rebalance_relative_limit=1.0, eager=True
    )
    driver.all_report("a b")
    for shard, (_, at) in driver.states().items():
        driver.started("ab"[at == B], shard)
    before = {shard: at for shard, (_, at) in driver.states().items()}
    driver.take(view())
    driver.report("c")
    moved = {s for _, order in sent(driver.pass_s(2.5), BeginHandOff) for s in order.shards}
    for name in "abc":
        driver.begun(name, *moved)
    for name in "ab":
        driver.stopped(name, *(s for s in moved if before[s] == node(name)))
    after = {shard: at for shard, (_, at) in driver.states().items()}
    assert {s for s in before if before[s] != after[s]} == moved
    assert {after[s] for s in moved} <= {C}
    assert 0 < len(moved) < 8


# bounds


def test_state_is_bounded_by_shards_and_members() -> None:
    """I-118: for any number of requests."""
    driver = CoordinatorDriver()
    driver.report("a", hosts=False)
    driver.report("b", hosts=False)
    driver.report("c", hosts=False)
    for _ in range(50):
        wants(driver, "b", *range(-100, 100))
    assert "8 wait" in driver.machine.explain(driver.now)
    assert driver.hear("d", WantHomes(TYPE, driver.term, tuple(range(100)))) != []
    assert driver.asked() == [D]


def test_a_coordinator_without_a_view_waits_for_one() -> None:
    driver = CoordinatorDriver("a", lead=False)
    driver.take(Lead(TYPE, 0))
    assert driver.asked() == [A]
    report = Report(TYPE, driver.term, 8, hosts=True, is_region=True)
    driver.hear("a", report)
    assert driver.phase() is Phase.LEADING
    assert sent(driver.out, HomesAre)[0] == (A, HomesAre(TYPE, driver.term, (), whole=True))
    wants(driver, "a", 0)
    driver.started("a", 0)
    assert told_homes(driver.out) == {A: {0: A}}
    assert sent(driver.out, HomesAre)[0][1].homes == (Homes(A, (0,)),)


# repeated report requests


def test_joiner_is_asked_until_it_reports() -> None:
    """I-112: the request or the report may be lost."""
    driver = CoordinatorDriver()
    running(driver, "a", "b", "c")
    driver.take(view("a b c d"))
    assert sent(driver.out, AskReport) == [(D, AskReport(TYPE, driver.term))]
    for _ in range(3):
        driver.pass_s(driver.settings.retry_s)
        assert sent(driver.out, AskReport) == [(D, AskReport(TYPE, driver.term))]
    driver.report("d", hosts=False)
    driver.pass_s(5.0)
    assert sent(driver.out, AskReport) == []


def test_departed_member_is_no_longer_asked() -> None:
    driver = CoordinatorDriver()
    running(driver, "a", "b", "c")
    driver.take(view("a b c d"))
    driver.take(view("a b c", gone={D: Cause.LEFT}))
    driver.pass_s(5.0)
    assert sent(driver.out, AskReport) == []


def test_refusing_region_is_asked_until_it_reports() -> None:
    """Until then its shards move away."""
    driver = CoordinatorDriver()
    running(driver, "a", "b", "c")
    driver.take(view())
    wants(driver, "a", 5)
    ((to, order),) = sent(driver.out, HostShards)
    refused = ShardsStopped(TYPE, driver.term, (5,), refused=True, number=order.number)
    driver.hear(chr(ord("a") + (A, B, C).index(to)), refused)
    for _ in range(2):
        assert (to, AskReport(TYPE, driver.term)) in sent(driver.out, AskReport)
        driver.pass_s(driver.settings.retry_s)


def test_non_hosting_region_is_asked_with_each_full_map() -> None:
    """Its reports may have been reordered around a restart."""
    driver = CoordinatorDriver()
    running(driver, "a", "b")
    driver.report("c", leaving=True, hosts=False)
    driver.pass_s(driver.settings.homes_interval_s)
    assert (C, AskReport(TYPE, driver.term)) in sent(driver.out, AskReport)


@pytest.mark.parametrize("hosts", [True, False])
def test_region_with_another_id_mapping_is_refused(hosts: bool) -> None:
    """I-104: one entity would be in two shards."""
    driver = CoordinatorDriver()
    running(driver, "a", "b", "c")
    driver.report("c", hosts=hosts, daemons=True)
    ((to, refused),) = sent(driver.out, RegionRefused)
    assert to == C
    assert (
        refused.why
        == f"it has 8 daemons of {TYPE}, the cluster has 8 shards: start all members alike"
    )
