"""Members that are lost in turn, and joiners that keep crashing, do not stop the majority."""

import re
from dataclasses import replace

import pytest

from downing.events import ArbiterGranted, AskArbiter, ReleaseArbiter
from downing.messages import ContactPing, ProposeDown
from downing.strategies import WitnessMajority
from tests.downing import driven
from tests.downing.cases import node_of
from tests.downing.driven import Driven
from tests.downing.pictures import parts_of, views_of

STRATEGIES = [
    "keep-majority", "static-quorum:quorum_size=4", "keep-oldest", "keep-referee:referee=a:25520",
    "lease-majority", "witness-majority",
]  # fmt: skip


@pytest.fixture(autouse=True)
def _members_are_witnesses(monkeypatch):
    """Without this label, `witness-majority` would follow `lease-majority`."""

    def labelled(picture):
        label = WitnessMajority.label
        return [[replace(m, types=(*m.types, label)) for m in part] for part in parts_of(picture)]

    monkeypatch.setattr(driven, "parts_of", labelled)


def pairs(records):
    return tuple((node_of(by), node_of(of)) for by, of in records.split())


def see_records(side, picture, records):
    side.see(picture)
    side.handle(replace(side.view, records=pairs(records)))


def grant_lease(side):
    for ask in side.of(AskArbiter):
        side.handle(ArbiterGranted(ask.attempt, side.now + 10.0))
    side.go(0.1)


@pytest.mark.parametrize("strategy", STRATEGIES)
@pytest.mark.parametrize("records", ["fe gf bg", "ge gf bg", "fe bf cg", "fg gf fe bf"])
def test_members_whose_only_accusers_were_lost_too_are_downed(strategy, records):
    side = Driven("a b c d e f g", strategy=strategy)
    see_records(side, "a b c d | e f g", records)
    side.go(5.1)
    grant_lease(side)
    assert (side.marked, side.ended) == ("e f g", None)


@pytest.mark.parametrize("strategy", [each for each in STRATEGIES if each != "lease-majority"])
def test_last_words_do_not_save_a_losing_side(strategy):
    side = Driven("a b c d e f g", me="e", strategy=strategy)
    see_records(side, "a b c d | e f g", "ba cb dc fd")
    side.go(5.1)
    assert side.marked == ""
    assert side.has_ended


@pytest.mark.parametrize(("heard", "left"), [("", "ad ae"), ("d", "ed ae"), ("e", "ed ae")])
def test_a_record_becomes_ours_only_if_both_of_its_ends_are_silent(heard, left):
    view = replace(views_of("a b c | d e")[0], records=pairs("ed ae"))
    assert view.without_last_words([node_of(name) for name in heard]).records == pairs(left)


@pytest.mark.parametrize("strategy", STRATEGIES)
def test_joiners_admitted_during_a_partition_neither_delay_nor_outvote_the_majority(strategy):
    side = Driven("a b c d e", strategy=strategy)
    side.see("a b c d | e")
    lost = ""
    for joiner in "fghij":
        side.see(f"a b c d {joiner}? | e {lost}")
        side.go(0.5)
        lost += f" {joiner}?"
        side.see(f"a b c d | e {lost}")
        side.go(0.52)
    grant_lease(side)
    assert (side.marked, side.ended) == ("e", None)


@pytest.mark.parametrize("earlier", [["a b c d e f?"], ["a b c d f? | e", "a b c d e f?"]])
def test_a_joiner_that_may_be_up_elsewhere_is_downed_by_promises(earlier):
    side = Driven("a b c d e")
    for picture in [*earlier, "a b c d f? | e"]:
        side.see(picture)
    side.go(3.0)
    side.see("a b c d | e f?")
    side.go(1.9)
    assert side.marked == ""
    side.go(0.2)
    assert side.marked == "e f"
    assert node_of("f") in side.sent(ProposeDown, "b")[-1].subjects


def test_a_leaving_member_cannot_rule_out_a_promotion():
    side = Driven("a- b c d e")
    side.see("a- b c d f? | e")
    side.go(3.0)
    side.see("a- b c d | e f?")
    side.go(2.1)
    assert side.marked == "e f"


def test_a_joiner_that_is_lost_alone_gets_the_whole_wait():
    side = Driven("a b c")
    side.see("a b c | d?")
    side.go(4.9)
    assert side.marked == ""
    side.go(0.2)
    assert side.marked == "d"


def test_lost_joiners_do_not_count_for_the_other_side():
    side = Driven("a b c", me="b")
    side.see("a b c d? e?")
    side.see("b c | a d? e?")
    side.go(5.1)
    assert (side.marked, side.has_ended) == ("a d e", False)


@pytest.mark.parametrize(("picture", "releases"), [("a b c | d", True), ("b c d | a", False)])
def test_a_holder_leaves_the_lease_to_its_new_leader(picture, releases):
    side = Driven("b c d e", me="b", strategy="lease-majority", wanted=True)
    side.see("b c d | e")
    side.go(5.1)
    grant_lease(side)
    side.see("a b c d", agreed=True)
    side.go(1.0)
    assert side.of(ReleaseArbiter) == []
    side.see(picture)
    side.go(3.0)
    assert bool(side.of(ReleaseArbiter)) is releases
    assert (side.contact_s <= 0) is releases


COUNTING_JOINERS = [
    "keep-majority", "keep-oldest", "keep-referee:referee=z:25520", "witness-majority",
]  # fmt: skip


@pytest.mark.parametrize("strategy", COUNTING_JOINERS)
@pytest.mark.parametrize("is_agreed", [True, False])
@pytest.mark.parametrize(("me", "promoted"), [("b", "d"), ("c", "d"), ("b", "a")])
def test_dead_joiners_do_not_side_with_one_that_dies_just_after_its_promotion(
    strategy, is_agreed, me, promoted
):
    side = Driven("b c", me=me, strategy=strategy)
    side.silent = {"e", "f", promoted}
    side.see("b c e? f?", agreed=True)
    side.see(f"b c e? f? {promoted}?")
    side.see(f"b c e? f? {promoted}", agreed=is_agreed)
    side.see(f"b c | e? f? {promoted}")
    side.go(5.1)
    assert side.ended is None
    assert sorted(side.marked.split()) == (sorted(["e", "f", promoted]) if me == "b" else [])


@pytest.mark.parametrize("strategy", COUNTING_JOINERS)
def test_joiners_do_not_count_for_a_member_that_has_an_older_base(strategy):
    """Lost `a` may have promoted them and have the base `a b`, but it has held `a b c` too."""
    side = Driven("a b", me="b", strategy=strategy)
    side.silent = {"d", "e"}
    side.see("a b d? e?", agreed=True)
    side.see("a b c d? e?", agreed=True)
    side.see("b c | a d? e?")
    side.go(5.1)
    assert (side.marked, side.has_ended) == ("a d e", False)


def test_a_member_that_hosts_nothing_sends_no_pings():
    side = Driven("a b c", me="b")
    side.go(10.0)
    assert side.sent(ContactPing) == []


@pytest.mark.parametrize(("me", "exit_s"), [("c", 10.0), ("a", 5.0)])
def test_a_voter_without_a_base_gives_its_leader_time_to_down_the_lost(me, exit_s):
    """`d` came up together with this member, and crashed before the voters agreed on that."""
    side = Driven("a b c d e", me=me, agreed=False)
    side.see("a b c e | d")
    side.go(exit_s - 0.1)
    assert not side.has_ended
    assert side.contact_s <= 0
    side.go(0.2)
    assert side.has_ended


@pytest.mark.parametrize(
    ("side", "joiners", "is_marked"),
    [("b c r s", "", True), ("b c r s-", "j? k? l? m?", True), ("b c r", "", False)],
)
def test_a_side_is_judged_again_if_a_voter_drops_out_of_its_round(side, joiners, is_marked):
    run = Driven("a b c x y", me="b", wanted=True)
    run.go(1)
    run.silent = {"x", "j", "k", "l", "m"}
    run.see(f"a {side} x y", agreed=True)
    run.go(0.05)
    run.see(f"a {side} x y {joiners}")
    run.go(0.05)
    run.see(f"{side} y | a x {joiners}")
    run.go(4.9)
    run.silent.add("y")
    run.go(2.8)
    assert run.sent(ProposeDown)
    assert not run.marked

    run.see(f"{side} | a x y {joiners}")
    run.go(2.5)
    assert bool(run.marked) is is_marked


@pytest.mark.parametrize("strategy", ["keep-majority", "witness-majority"])
@pytest.mark.parametrize(
    "records", ["ed fe gf bg", "ed ad fe ae af ag", "gd ge gf ag", "de ad bf bg"]
)
def test_a_side_that_loses_to_members_lost_in_turn_does_not_blame_links(strategy, records):
    side = Driven("a b c d e f g", strategy=strategy)
    see_records(side, "a b c | d e f g", records)
    side.go(5.1)
    assert re.search("3 of 7 members reachable|too few of the 7 members", side.ended.reason)
    assert "indirectly" not in side.ended.reason
