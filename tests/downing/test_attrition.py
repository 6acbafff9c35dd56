"""Members that are lost in turn, and joiners that keep crashing, do not stop the majority."""

from dataclasses import replace

import pytest

from downing.bases import ELECTORATES_MAX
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
        types = (WitnessMajority.label,)
        return [[replace(member, types=types) for member in part] for part in parts_of(picture)]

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


def test_joiners_from_before_the_last_change_of_voters_count_for_lost_voters():
    side = Driven("a b d? e?", me="b")
    side.see("a b c d? e?", agreed=True)
    side.hear("a", ContactPing(1, side.view.members_digest))
    side.see("b c | a d? e?")
    side.go(5.1)
    assert side.marked == ""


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


@pytest.mark.parametrize(("base", "marked"), [("ours", "a d e"), ("other", ""), (None, "")])
def test_joiners_count_for_the_other_side_unless_it_is_known_to_have_our_base(base, marked):
    side = Driven("a b c", me="b", agreed=False)
    side.silent = {"a"}
    side.see("a b c", agreed=True)
    if base:
        side.hear("a", ContactPing(1, side.view.members_digest + (base != "ours")))
    side.see("a b c d? e?")
    side.see("b c | a d? e?")
    side.go(5.1)
    assert side.marked == marked
    assert side.has_ended is not bool(marked)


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
def test_joiners_count_if_the_other_side_can_survive_in_a_base_that_they_may_have(strategy):
    """Lost `a` may have promoted them, and they may still count in the base `a b`."""
    side = Driven("a b", me="b", strategy=strategy)
    side.silent = {"d", "e"}
    side.see("a b d? e?", agreed=True)
    side.see("a b c d? e?", agreed=True)
    side.hear("a", ContactPing(1, side.view.members_digest))
    side.see("b c | a d? e?")
    side.go(5.1)
    assert (side.marked, side.has_ended) == ("", True)


@pytest.mark.parametrize("named", ["", "de"])
def test_a_new_member_does_not_know_the_bases_of_earlier_joiners(named):
    """While it was joining, the voters could agree on a list without its report."""
    side = Driven("a b? c f d? e?", me="b", agreed=False)
    side.silent = {"d", "e"}
    for name in named:
        side.hear(name, ContactPing(1, side.view.members_digest))
    side.see("a b c f d? e?", agreed=True)
    side.hear("a", ContactPing(1, side.view.members_digest))
    side.silent = {"a", "d", "e", "g"}
    side.see("a b c f d? e? g?")
    side.see("b c f | a d? e? g?")
    side.go(5.1)
    assert (side.marked, side.has_ended) == ("", True)


def test_a_forgotten_electorate_is_not_taken_for_a_harmless_one():
    side = Driven("a b", me="b")
    side.silent = {"d", "e"}
    side.see("a b d? e?", agreed=True)
    for digest in range(1, 2 * ELECTORATES_MAX):
        side.see("a b c d? e? g" + " f" * (digest % 2), digest=digest)
    side.see("a b c d? e?", agreed=True)
    side.hear("a", ContactPing(1, side.view.members_digest))
    side.see("b c | a d? e?")
    side.go(5.1)
    assert (side.marked, side.has_ended) == ("", True)


def test_a_member_that_hosts_nothing_learns_the_bases_of_the_voters_before_they_are_lost():
    side = Driven("a b c", me="b")
    side.go(10.0)
    assert len(side.sent(ContactPing)) == 2
    side.silent = {"a", "d", "e"}
    side.see("a b c d? e?")
    side.see("b c | a d? e?")
    side.go(5.1)
    assert (side.marked, side.ended) == ("a d e", None)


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
    [
        ("b c r s", "", True),
        ("b c r s", "j? k?", False),
        ("b c r s", "j? k? l? m?", False),
        ("b c r s-", "", False),
    ],
    ids=["plain", "two joiners", "four joiners", "a leaver"],
)
def test_a_side_is_judged_again_if_a_voter_drops_out_of_its_round(side, joiners, is_marked):
    """With `y`, the others have a quorum wherever the joiners are up or the leaver has left."""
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
