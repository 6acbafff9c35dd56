"""The downing machine of one node: when it wins, loses, waits, stops others and exits.

Views are drawn as in `tests.downing.pictures`, and the machine runs on `a` or `me`. By default a
view must be stable for 5 s, and a grant lasts 2.5 s.
"""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import settings as hypothesis_settings
from hypothesis import strategies as st

from downing.events import (
    ArbiterDenied,
    ArbiterExtended,
    ArbiterGranted,
    ArbiterUnknown,
    AskArbiter,
    ContactChanged,
    ContactWanted,
    DowningDecided,
    DowningDoubted,
    DowningUnsettled,
    MarkDown,
    NoteDoomed,
    NothingRuns,
)
from downing.messages import (
    ContactAck,
    ContactPing,
    Grant,
    OrderDown,
    PromiseDown,
    ProposeDown,
    SideLost,
    StopOrder,
    Stopped,
)
from gossip.effects import Paused
from gossip.events import Exit
from gossip.membership import Cause, MembershipView
from tests.conftest import HowMany
from tests.downing.cases import node_of
from tests.downing.driven import Driven

LEASE = "lease-majority"
GRACE_S = 2.2 * 1.02  # for the cleanup of cancelled handlers, with the margin for clocks


# winning


def test_decision_waits_for_a_stable_view() -> None:
    """Covers I-88."""
    side = Driven("a b c d e")
    side.see("a b c | d e")
    side.go(4.99)
    assert side.marked == ""
    side.go(0.02)
    assert side.marked == "d e"
    assert side.of(MarkDown)[0].cause is Cause.DOWNED
    (decided,) = side.of(DowningDecided)
    assert decided.kind == "down-unreachable"
    assert "3 of 5 members reachable" in decided.explain


def test_each_view_change_restarts_the_wait() -> None:
    """Covers I-88."""
    side = Driven("a b c d e")
    side.see("a b c d | e")
    side.go(4.0)
    side.see("a b c | d e")
    side.go(4.9)
    assert side.marked == ""
    side.go(0.2)
    assert side.marked == "d e"
    assert len(side.of(MarkDown)) == 1


def test_same_partition_is_decided_again_after_healing() -> None:
    """Covers I-91."""
    side = Driven("a b c d e")
    for _ in range(3):
        side.see("a b c | d e")
        side.go(4.5)
        side.see("a b c d e")
        side.go(1.0)
    assert side.marked == ""
    side.see("a b c | d e")
    side.go(5.01)
    assert side.marked == "d e"


def test_no_side_wins_while_a_member_is_unknown() -> None:
    """A reachable member may only be unreported so far."""
    side = Driven("a b c d e")
    side.silent = {"d"}
    side.see("a b c d | e")
    side.go(15.0)
    assert side.marked == ""
    assert not side.has_ended
    assert "no reply from d" in side.machine.explain(side.now)
    side.silent = set()
    side.go(0.6)
    assert side.marked == "e"


def test_reply_to_a_ping_from_before_the_change_does_not_count() -> None:
    side = Driven("a b c d e", wanted=True)
    side.late = {"d"}
    side.go(0.6)
    side.late, side.silent = set(), {"d"}
    side.see("a b c d | e")
    assert side.kept
    side.deliver()
    side.go(8.0)
    assert side.marked == ""
    assert "no reply from d" in side.machine.explain(side.now)


def test_only_the_leader_of_a_side_decides() -> None:
    side = Driven("a b c d e", me="b")
    side.see("a b c | d e")
    side.go(10.0)
    assert side.marked == ""
    assert side.sent(ProposeDown) == []
    assert side.of(DowningDecided) == []
    assert "a:25520 decides" in side.machine.explain(side.now)


def test_member_without_a_base_never_wins() -> None:
    """It exits so that it does not block the others, unless it can adopt their base."""
    side = Driven("a b c d e", agreed=False)
    side.see("a b c | d e", digest=5)
    side.go(4.9)
    assert not side.has_ended
    side.go(0.2)
    assert side.marked == ""
    assert side.ended is not None
    assert side.ended.code == 10
    told = Driven("a b c d e", agreed=False)
    told.see("a b c | d e", digest=5)
    told.go(3.0)
    told.hear("b", ContactPing(1, 5))
    told.go(6.0)
    assert told.marked == "d e"


# the joint count


def test_shrunken_view_is_also_counted_in_the_base() -> None:
    """2 of the remaining 4 are only 2 of the 5 in the base."""
    side = Driven("a b c d e", me="b")
    side.see("b d | c e ax", leader="b")
    side.go(5.1)
    assert side.marked == ""
    assert side.ended is not None
    assert side.ended.code == 10
    assert "too few of the 5 members" in side.ended.reason


def test_unconfirmed_leader_action_does_not_shrink_the_electorate() -> None:
    """Only a knows that c is exiting: it has 1 of 2 in its view, but 1 of 3 in the base."""
    side = Driven("a b c-")
    side.see("a | b c!")
    side.go(5.1)
    assert side.marked == ""
    assert side.ended is not None
    assert "too few of the 3 members" in side.ended.reason


def test_other_side_counts_the_leaver_and_wins() -> None:
    """b and the leaving c are 2 of 3 in the base, which a needs too."""
    side = Driven("a b c-", me="b")
    side.see("b c- | a")
    side.go(5.1)
    assert (side.marked, side.has_ended) == ("a", False)


def test_restarted_processes_do_not_count_for_their_predecessors() -> None:
    """After a pause, a has admitted one new peer and the old ones are gone."""
    side = Driven("a b c", wanted=True)
    side.go(1.0)
    assert side.contact_s > 0
    side.silent = {"b", "c"}
    side.see("a d?")
    side.go(5.0)
    assert side.contact_s <= 0
    side.see("a d")
    side.go(5.0)
    assert side.contact_s <= 0, "a and d are 2 of 2, but 1 of the 3 that all agreed on"


def test_base_seen_by_a_peer_is_adopted() -> None:
    side = Driven("a b c", wanted=True)
    side.see("a b c d e", digest=77)
    side.see("a b | c d e", digest=77)
    side.hear("b", ContactPing(1, 76))  # the digest of another member list
    assert "3 members" not in side.machine.explain(side.now)
    adopted = Driven("a b c")
    adopted.see("a b c d e", digest=77)
    adopted.hear("b", ContactPing(1, 77))
    adopted.see("a b | c d e")
    adopted.go(5.1)
    assert adopted.ended is not None
    assert "2 of 5" in adopted.ended.reason


# losing


def test_losing_member_exits_by_its_own_timer() -> None:
    side = Driven("a b c d e", me="b")
    side.see("a b | c d e")
    side.go(4.99)
    assert not side.has_ended
    side.go(0.02)
    assert side.ended is not None
    assert side.ended.code == 10
    for words in ("keep-majority", "2 of 5", "c:25520, d:25520, e:25520"):
        assert words in side.ended.reason


def test_unknown_members_count_as_lost_when_checking_for_a_loss() -> None:
    """The records show 3 of 5, but c is silent."""
    side = Driven("a b c d e")
    side.silent = {"c"}
    side.see("a b c | d e")
    side.go(5.1)
    assert side.ended is not None
    assert side.ended.code == 10
    assert "no reply from c" in side.ended.reason


def test_reply_from_an_unknown_member_resets_the_exit_timer() -> None:
    side = Driven("a b c d e")
    side.silent = {"c"}
    side.see("a b c | d e")
    side.go(4.5)
    side.silent = set()
    side.go(1.0)
    assert not side.has_ended
    side.go(5.0)
    assert not side.has_ended
    assert side.marked == "d e"


def test_healing_resets_the_exit_timer() -> None:
    side = Driven("a b c d e")
    side.see("a b | c d e")
    side.go(4.8)
    side.see("a b c d e")
    side.go(0.1)
    side.see("a b | c d e")
    side.go(4.9)
    assert not side.has_ended
    side.go(0.2)
    assert side.ended is not None


def test_joining_member_exits_with_its_side() -> None:
    side = Driven("a b c d?", me="d")
    side.see("d? | a b c")
    side.go(5.1)
    assert side.ended is not None
    assert side.ended.code == 10


# pauses of this process


def test_short_pause_extends_the_wait() -> None:
    """Covers I-87."""
    side = Driven("a b c d e")
    side.see("a b c | d e")
    side.go(3.0)
    side.now += 1.5
    side.handle(Paused(1.5))
    side.go(1.9)
    assert side.marked == ""
    side.go(0.2)
    assert side.marked == "d e"


def test_long_pause_restarts_the_wait_on_both_sides() -> None:
    for picture in ("a b c | d e", "a b | c d e"):
        side = Driven("a b c d e")
        side.see(picture)
        side.go(4.0)
        side.now += 6.0
        side.handle(Paused(6.0))
        side.go(4.9)
        assert side.marked == ""
        assert not side.has_ended
        side.go(0.2)
        assert side.marked == "d e" or side.ended is not None


def test_repeated_short_pauses_only_delay_the_decision() -> None:
    """A handler blocks for 0.6 s every 4 s."""
    side = Driven("a b c d e")
    side.see("a b c | d e")
    for _ in range(3):
        side.go(3.4)
        side.now += 0.6
        side.handle(Paused(0.6))
    assert side.marked == "d e"


def test_own_pauses_do_not_count_as_unsettled() -> None:
    side = Driven("a b c d e")
    side.silent = {"d"}
    side.see("a b c d | e")
    for _ in range(4):
        side.go(1.0)
        side.now += 4.5
        side.handle(Paused(4.5))
    side.go(15.0)
    assert side.of(DowningUnsettled) == []
    side.go(2.0)
    assert len(side.of(DowningUnsettled)) == 1


# promise rounds, as the decider


def test_decider_waits_for_the_last_grants_to_expire() -> None:
    """c granted e contact 0.5 s ago, which leaves 2 s and the grace period."""
    side = Driven("a b c d e")
    side.quiet_s = {"c": 0.5}
    side.see("a b c | d e")
    side.go(5.0 + 2.5 * 1.02 + GRACE_S - 0.5 - 0.01)
    assert side.marked == ""
    side.go(0.02)
    assert side.marked == "d e"


def test_decider_waits_for_the_promise_of_every_reachable_member() -> None:
    side = Driven("a b c d e")
    side.see("a b c d | e")
    side.go(4.9)
    side.silent = {"d"}
    side.go(3.0)
    assert side.marked == ""
    assert "waiting for the promise of d" in side.machine.explain(side.now)
    side.silent = set()
    side.go(0.3)
    assert side.marked == "e"


def test_healing_after_a_promise_does_not_save_the_subject() -> None:
    side = Driven("a b c d e")
    side.quiet_s = {"c": 0.5}
    side.see("a b c | d e")
    side.go(5.1)
    assert {node.host for node in side.machine.doomed} == {"d", "e"}
    assert side.of(NoteDoomed)[-1].members == {node_of("d"), node_of("e")}
    side.see("a b c d e")
    side.hear("d", ContactPing(5, 0))
    assert side.sent(ContactAck, "d")[0].grant is Grant.PROMISED
    assert side.sent(StopOrder, "d")
    assert side.marked == ""
    side.stopping = {"d", "e"}
    side.go(0.3)
    assert sorted(side.marked.split()) == ["d", "e"]
    assert {each.cause for each in side.of(MarkDown)} == {Cause.LEFT}


def test_further_silent_member_does_not_stop_a_round() -> None:
    side = Driven("a b c d e")
    side.quiet_s = {"c": 0.0}
    side.see("a b c d | e")
    side.go(5.5)
    side.see("a b c | d e")
    side.go(2.1 + GRACE_S)
    assert side.marked == "e"
    side.quiet_s = {}
    side.go(4.8)
    assert side.marked == "e"
    side.go(0.3)
    assert side.marked == "e d"


def last_heard(side: Driven, names: str) -> None:
    """Let these unreachable members answer exactly one round of pings."""
    for name in names.split():
        ping = side.sent(ContactPing, to=name)[-1]
        side.hear(name, ContactAck(ping.seq, Grant.UNREACHABLE, ping.base_digest))


@pytest.mark.parametrize("names", ["d", "d e"])
@pytest.mark.parametrize(("heard_s", "marked_s"), [(1.0, 5.01), (4.9, 7.5)])
def test_unreachable_member_that_replied_once_is_not_awaited(
    names: str, heard_s: float, marked_s: float
) -> None:
    """I-88: Its renewed silence changes no view, so only time ends the wait."""
    side = Driven("a b c d e")
    side.see("a b c | d e")
    side.go(heard_s)
    last_heard(side, names)
    side.go(marked_s - heard_s)
    assert side.marked == "d e"


def test_unreachable_member_that_replied_once_keeps_no_side_alive() -> None:
    side = Driven("a b c d e")
    side.see("a b | c d")
    side.go(3.0)
    last_heard(side, "c")
    side.go(8.0)
    assert side.marked == ""
    assert side.has_ended


# promise rounds, as a promiser


def proposed(me: str = "b", by: str = "a", about: str = "e") -> Driven:
    """A member of the winning side that has been asked to promise."""
    side = Driven("a b c d e", me=me)
    side.see("a b c d | e")
    side.go(5.1)
    side.hear(by, ProposeDown(7, tuple(node_of(name) for name in about.split())))
    return side


def test_promise_reports_the_last_grant_and_is_permanent() -> None:
    side = Driven("a b c d e", me="b")
    side.hear("e", ContactPing(1, 0))
    side.go(1.0)
    side.see("a b c d | e")
    side.hear("a", ProposeDown(7, (node_of("e"),)))
    (promise,) = side.sent(PromiseDown, "a")
    assert promise.round == 7
    assert promise.promises[0][0] == node_of("e")
    assert promise.promises[0][1] == pytest.approx(1.0, abs=0.01)
    side.see("a b c d e")
    for seq in range(2, 5):
        side.go(30.0)
        side.hear("e", ContactPing(seq, 0))
    assert [ack.grant for ack in side.sent(ContactAck, "e")] == [Grant.GIVEN] + [Grant.PROMISED] * 3


def test_grant_depends_on_the_askers_status_in_the_view() -> None:
    side = Driven("a b c d e", me="b")
    side.see("a b c d | e")
    for name in ("c", "e", "z"):
        side.hear(name, ContactPing(1, 0))
    grants = [side.sent(ContactAck, name)[0].grant for name in ("c", "e", "z")]
    assert grants == [Grant.GIVEN, Grant.UNREACHABLE, Grant.GONE]


@pytest.mark.parametrize("by", ["c", "d"])
def test_proposal_of_a_non_leader_is_ignored(by: str) -> None:
    side = proposed(by=by)
    assert side.sent(PromiseDown) == []
    assert side.machine.ignored["proposal of one that does not lead"] == 1


def test_next_member_leads_when_all_lower_ones_are_subjects() -> None:
    side = proposed(me="c", by="b", about="a e")
    assert len(side.sent(PromiseDown, "b")) == 1


def test_doomed_member_decides_nothing() -> None:
    side = proposed(me="c", by="b", about="a e")
    side.see("a b c d | e")
    side.hear("a", ProposeDown(1, (node_of("d"),)))
    assert side.sent(PromiseDown, "a") == []
    side.hear("a", StopOrder(False, "why"))
    assert not side.has_ended


def test_next_decider_completes_the_previous_decision() -> None:
    """a crashed after our promise about e, so the wait does not restart."""
    side = proposed()
    side.forget()
    side.see("b c d | a e")
    side.go(0.1)
    assert node_of("e") in side.sent(ProposeDown, "c")[0].subjects
    assert side.marked == "e"
    side.go(5.0)
    assert side.marked == "e a"


def test_open_promise_is_repeated_to_the_leader() -> None:
    side = proposed(me="c")
    side.forget()
    side.go(3.5)
    told = side.sent(PromiseDown, "a")
    assert len(told) >= 3
    assert all(each.round == 0 for each in told)


def test_single_reminder_does_not_doom_a_healthy_member() -> None:
    side = Driven("a b c d e")
    reminder = PromiseDown(0, ((node_of("e"), 3.0),))
    side.hear("b", reminder)
    side.go(1.0)
    assert side.machine.doomed == frozenset()
    side.hear("b", reminder)
    assert side.machine.doomed == frozenset()
    side.quiet_s = {"d": 0.1}
    side.hear("c", reminder)
    assert side.machine.doomed == {node_of("e")}
    assert side.sent(StopOrder, "e")
    side.go(3.0 + GRACE_S)
    assert side.marked == "e"


@pytest.mark.parametrize("doubt", ["unreachable", "suspect"])
def test_single_reminder_dooms_a_suspected_member(doubt: str) -> None:
    side = Driven("a b c d e")
    side.quiet_s = {"d": 0.1}
    if doubt == "unreachable":
        side.see("a b c d | e")
    else:
        side.see("a b c d e", suspects="e")
    side.hear("b", PromiseDown(0, ((node_of("e"), 3.0),)))
    assert side.machine.doomed == {node_of("e")}


def test_promise_of_a_down_member_or_non_member_is_ignored() -> None:
    side = Driven("a b c d e")
    side.hear("z", PromiseDown(0, ((node_of("e"), 3.0),)))
    side.hear("z", OrderDown(node_of("e")))
    side.hear("z", ProposeDown(1, (node_of("e"),)))
    side.hear("z", StopOrder(True, "x"))
    side.hear("z", SideLost("x"))
    side.hear("z", Stopped())
    side.hear("z", ContactAck(1, Grant.PROMISED, 0))
    assert not side.has_ended
    assert side.machine.doomed == frozenset()
    assert sum(side.machine.ignored.values()) == 7


# stop orders


def test_stop_order_of_the_leader_causes_an_exit_and_a_confirmation() -> None:
    side = Driven("a b c d e", me="e")
    side.hear("a", StopOrder(True, "an operator ordered it"))
    assert side.ended is not None
    assert side.ended.code == 11
    assert side.sent(Stopped) == []
    side.handle(NothingRuns())
    assert side.sent(Stopped, "a")
    side.hear("a", StopOrder(True, "again"))
    assert len(side.sent(Stopped, "a")) == 2
    assert len({exit_.reason for _, exit_ in side.effects if exit_ is side.ended}) == 1


def test_stop_order_of_a_non_leader_needs_two_confirming_promises() -> None:
    side = Driven("a b c d e", me="e", wanted=True)
    side.grants = {"c": Grant.PROMISED}
    side.hear("b", StopOrder(False, "your side lost"))
    side.go(1.0)
    assert not side.has_ended
    side.grants = {"c": Grant.PROMISED, "d": Grant.PROMISED}
    side.hear("b", StopOrder(False, "your side lost"))
    side.go(1.0)
    assert side.ended is not None
    assert side.ended.code == 10


def test_two_refusals_do_not_stop_a_member_that_survives_without_them() -> None:
    side = Driven("a b c d e", me="e", wanted=True)
    side.grants = {"c": Grant.PROMISED, "d": Grant.PROMISED}
    side.go(10.0)
    assert not side.has_ended
    side.grants |= {"b": Grant.PROMISED}
    side.go(1.0)
    assert side.ended is not None
    assert side.ended.code == 10


def test_member_that_promised_to_down_the_decider_is_not_awaited() -> None:
    """I-88: It answers pings but ignores proposals."""
    side = Driven("a b c d e")
    side.grants = {"b": Grant.PROMISED}
    side.see("a b c d | e")
    side.go(5.1)
    assert side.marked == "e"
    assert not side.has_ended


def test_decider_exits_if_it_needs_a_member_that_promised_to_down_it() -> None:
    """Covers I-88."""
    side = Driven("a b c")
    side.grants = {"b": Grant.PROMISED}
    side.see("a b | c")
    side.go(4.9)
    assert not side.has_ended, "c may come back yet"
    side.go(1.0)
    assert side.marked == ""
    assert side.has_ended


def test_refused_member_does_not_wait_for_a_lease_outside_a_partition() -> None:
    """I-96: The lease replaces a missing grant only during a partition."""
    whole, split = (Driven("a b c", strategy=LEASE, wanted=True) for _ in range(2))
    split.see("a b | c")
    for side in (whole, split):
        side.grants = {"b": Grant.PROMISED}
        side.go(10.0)
    assert whole.has_ended
    assert not split.has_ended


def test_refusal_causes_no_exit_while_the_base_is_about_to_shrink() -> None:
    side = Driven("a b c d e", me="c", wanted=True)
    side.grants = {"b": Grant.PROMISED}
    side.see("a b c dx ex")
    side.go(1.0)
    assert not side.has_ended


# proven crashes


def prove(side: Driven, names: str) -> None:
    """These have crashed, and the rest agrees on a view without them."""
    gone = side.view.gone | {node_of(name): Cause.CRASHED for name in names.split()}
    members = tuple(member for member in side.view.members if member.id not in gone)
    side.handle(
        MembershipView(side.me, 2, members=members, gone=gone, leader=members[0].id, agreed=True)
    )
    side.go(1.0)


@pytest.mark.parametrize("lapse", ["none", "pause", "unanswered", "unreachable", "never asked"])
@pytest.mark.parametrize(
    ("strategy", "dead", "were_a_side"),
    [
        ("keep-majority", "b c", True),
        ("keep-majority", "b", False),
        ("keep-referee:referee=b:25520", "b", True),
        ("keep-referee:referee=a:25520", "b c", False),
        (LEASE, "b c", True),
        (LEASE, "b", False),
        ("down-all", "b c", False),
    ],
)
def test_member_exits_if_a_silent_crashed_side_may_have_downed_it(
    lapse: str, strategy: str, dead: str, were_a_side: bool
) -> None:
    """Covers I-88."""
    side = Driven("a b c", strategy=strategy, wanted=lapse != "never asked")
    side.go(1.0)
    side.silent = set(dead.split())
    if lapse == "unreachable":
        side.see("a c | b" if dead == "b" else "a | b c")
    side.go(1.0 if lapse in ("none", "pause") else 3.0)
    if lapse == "pause":
        side.now += 3.0
        side.handle(Paused(3.0))
    prove(side, dead)
    assert side.has_ended is (were_a_side and lapse != "none")
    side.handle(ContactWanted(True))
    side.go(1.0)
    assert (side.contact_s > 0) is not side.has_ended


def test_grant_from_before_a_pause_is_no_evidence_after_it() -> None:
    side = Driven("a b c", wanted=True)
    side.late = {"b", "c"}
    side.go(0.6)
    side.silent = {"b", "c"}
    side.now += 30.0
    side.handle(Paused(30.0))
    side.deliver()
    prove(side, "b c")
    assert side.has_ended


@pytest.mark.parametrize(("picture", "marked"), [("a- b | c", "c"), ("a- b- | c", "")])
def test_members_that_are_all_leaving_down_no_other_member(picture: str, marked: str) -> None:
    """The isolated member removes them without a vote and continues."""
    side = Driven("a b c")
    side.see(picture)
    side.order("c")
    side.go(4.0)
    assert side.marked == marked


def test_lease_majority_needs_grants_from_members_of_all_roles() -> None:
    """I-96: A side without the role may acquire the lease too."""
    side = Driven("a* b* c", strategy=f"{LEASE}:role=core", wanted=True)
    side.see("a* b* | c")
    side.go(3.0)
    assert side.contact_s <= 0


def test_loss_by_the_joint_count_is_not_reported_as_survival() -> None:
    side = Driven("a b c", me="b")
    side.see("ax b | c")
    side.go(6.0)
    (decided,) = side.of(DowningDecided)
    assert decided.kind == "down-reachable"
    assert "too few of the 3 members" in decided.explain


# contact


def test_gain_and_loss_of_contact_are_published() -> None:
    side = Driven("a b c d e", wanted=True)
    side.go(1.0)
    assert [fact.held for fact in side.of(ContactChanged)] == [True]
    side.silent = set("bcde")
    side.go(3.0)
    assert [fact.held for fact in side.of(ContactChanged)] == [True, False]
    assert side.machine.state(side.now)["contact"]["held"] is False
    assert "no grant from b:25520" in side.of(ContactChanged)[-1].explain


def test_leaving_member_needs_a_majority_of_other_members() -> None:
    leaver = Driven("a b c-", me="c", wanted=True)
    leaver.silent = {"a"}
    leaver.go(3.0)
    assert leaver.contact_s <= 0
    leaver.silent = set()
    leaver.go(1.0)
    assert leaver.contact_s > 0


def test_level_none_always_has_contact() -> None:
    side = Driven("a b c", strategy="none", wanted=True)
    side.see("a | b c")
    side.go(60.0)
    assert side.machine.contact_until == float("inf")
    assert side.sent(ContactPing) == []
    assert not side.has_ended


def test_cluster_below_its_quorum_is_suspended_but_not_downed() -> None:
    """Covers I-90."""
    side = Driven("a b", strategy="static-quorum:quorum_size=3", wanted=True)
    side.go(60.0)
    assert not side.has_ended
    assert side.contact_s <= 0
    assert "static-quorum" in side.of(DowningDoubted)[0].warnings[0]


def test_majority_decides_after_the_referee_has_left() -> None:
    side = Driven("b c d", me="b", strategy="keep-referee:referee=a:25520", wanted=True)
    side.go(1.0)
    assert side.contact_s > 0
    side.see("b c | d")
    side.go(5.1)
    assert side.marked == "d"


# unsettled views


def test_unsettled_view_is_reported_once() -> None:
    """Covers I-89."""
    side = Driven("a b c d e")
    for step in range(40):
        side.see("a b c d | e" if step % 2 else "a b c | d e")
        side.go(1.0)
    assert len(side.of(DowningUnsettled)) == 1
    assert side.when(DowningUnsettled)[0] == pytest.approx(20.0, abs=0.1)
    assert not side.has_ended
    assert side.marked == ""


def test_unsettled_view_downs_all_members_if_configured() -> None:
    side = Driven("a b c d e", down_all_when_unstable_s=7.0)
    for step in range(12):
        side.see("a b c d | e" if step % 2 else "a b c | d e")
        side.go(0.99)
    assert not side.has_ended
    side.go(1.0)
    assert side.ended is not None
    assert side.ended.code == 10
    assert "did not settle" in side.ended.reason
    assert side.of(DowningDecided)[-1].kind == "down-all"


def test_flapping_link_counts_as_unsettled() -> None:
    side = Driven("a b")
    for _ in range(9):
        side.see("a | b")
        side.go(1.0)
        side.see("a b")
        side.go(1.0)
    assert not side.of(DowningUnsettled)
    side.see("a | b")
    side.go(2.5)
    assert len(side.of(DowningUnsettled)) == 1
    side.see("a b")
    side.go(6.0)
    side.see("a | b")
    side.go(4.0)
    assert len(side.of(DowningUnsettled)) == 1


def test_downing_a_member_restarts_the_unsettled_timer() -> None:
    """Three crashes 5 s apart are decided one by one."""
    side = Driven("a b c d e", down_all_when_unstable_s=3.0)
    side.see("a b c d | e")
    side.go(5.1)
    assert side.marked == "e"
    side.see("a b c d | e")
    side.go(1.0)
    side.see("a b c | d e")
    side.go(5.1)
    assert side.marked == "e d"
    assert not side.has_ended


# arbitrary input

STEPS = st.lists(
    st.one_of(
        st.tuples(st.just("see"), st.sampled_from([
            "a b c d e", "a b c d | e", "a b c | d e", "a b | c d e", "a | b c d e",
            "a b c d- | e", "a b c! d | e", "a b c d e f?", "a b c", "a c d e | b",
        ])),
        st.tuples(st.just("go"), st.sampled_from([0.01, 0.3, 1.0, 3.0, 6.0])),
        st.tuples(st.just("pause"), st.sampled_from([0.5, 3.0, 7.0])),
        st.tuples(st.just("silent"), st.sampled_from(["", "b", "c", "b c", "b c d e"])),
        st.tuples(st.just("refuse"), st.sampled_from(["", "b", "b c"])),
        st.tuples(st.just("order"), st.sampled_from("abe")),
        st.tuples(st.just("remind"), st.sampled_from("be")),
        st.tuples(st.just("propose"), st.sampled_from("be")),
        st.tuples(st.just("stop"), st.sampled_from("abz")),
        st.tuples(st.just("want"), st.booleans()),
        st.tuples(st.just("arbiter"), st.sampled_from(["granted", "denied", "unknown", "over"])),
    ),
    max_size=14,
)  # fmt: skip


def play(steps: list[tuple[str, object]], me: str, strategy: str) -> Driven:
    """Apply these events in order."""
    side = Driven("a b c d e", me=me, strategy=strategy)
    for kind, what in steps:
        match kind, what:
            case "see", str():
                side.see(what)
            case "go", float():
                side.go(what)
            case "pause", float():
                side.now += what
                side.handle(Paused(what))
            case "silent", str():
                side.silent = set(what.split())
            case "refuse", str():
                side.grants = dict.fromkeys(what.split(), Grant.PROMISED)
            case "order", str():
                side.order(what)
            case "remind", str():
                for name in "bcd":
                    side.hear(name, PromiseDown(0, ((node_of(what), 1.0),)))
            case "propose", str():
                side.hear("a", ProposeDown(3, (node_of(what),)))
            case "stop", str():
                side.hear(what, StopOrder(False, "why"))
            case "want", bool():
                side.handle(ContactWanted(what))
            case "arbiter", str() if side.of(AskArbiter):
                attempt = side.of(AskArbiter)[-1].attempt
                side.handle({
                    "granted": ArbiterGranted(attempt, side.now + 8.0),
                    "denied": ArbiterDenied(attempt, "x"),
                    "unknown": ArbiterUnknown(attempt, "no answer"),
                    "over": ArbiterExtended(side.now - 1.0),
                }[what])  # fmt: skip
        # `go` fails on a deadline that stays in the past.
        side.go(0.0)
        assert side.machine.deadline > side.now
        side.machine.state(side.now)
    return side


@pytest.mark.slow
def test_random_events_are_deterministic_and_cause_at_most_one_exit(how_many: HowMany) -> None:

    @hypothesis_settings(max_examples=how_many(short=60, long=3000))
    @given(STEPS, st.sampled_from("ac"), st.sampled_from(["keep-majority", LEASE, "none"]))
    def check(steps: list[tuple[str, object]], me: str, strategy: str) -> None:
        first, again = play(steps, me, strategy), play(steps, me, strategy)
        assert first.effects == again.effects
        assert len({each.reason for each in first.of(Exit)}) <= 1
        if strategy == "none":
            assert first.sent(ContactPing) == []

    check()


def test_tick_before_the_first_view_does_nothing() -> None:
    side = Driven("a b c")
    side.forget()
    assert side.machine.tick(side.now) == []
