"""When a new member takes its vote. Ages follow the alphabet, and `+` has noted one voter."""

from dataclasses import replace

import pytest

from downing.events import ShowVote
from downing.strategies import parse
from downing.view import NEW_VOTE, NO_VOTE
from downing.votes import ESTABLISHED_AFTER_S, awaiting_vote, first_label
from tests.downing.driven import Driven
from tests.downing.pictures import names_of, parts_of


def labels(side):
    return [effect.label for effect in side.of(ShowVote)]


@pytest.mark.parametrize(
    ("strategy", "picture", "votes"),
    [
        ("keep-majority", "a b c z'", True),
        ("keep-majority", "a b c d+ z'", True),
        ("keep-majority", "a b c d+ e+ z'", False),
        ("keep-majority", "a b c d' e' z'", False),  # those two take theirs at the same time
        ("keep-majority", "a b c d+ e+- z'", True),
        ("keep-majority", "a b c- d+ z'", False),
        ("keep-majority", "a+ b+ c+ d+ z'", True),  # none is established
        ("keep-majority", "a z'", False),  # with the lower address it would win the tie
        ("witness-majority", "a z'", True),
        ("witness-majority", "a b+ z'", False),
        ("keep-majority:role=core", "a* b* c d e f+* z'*", False),
        ("keep-majority:role=core", "a* b* c+ d+ e+ z'*", True),
    ],
)
def test_new_member_votes_while_the_established_stay_a_majority(strategy, picture, votes):
    side = Driven(picture, me="z", strategy=strategy)
    side.go(0.3)
    assert [label.startswith(NEW_VOTE) for label in labels(side)] == [True] * votes
    side.go(ESTABLISHED_AFTER_S - 0.4)
    assert "" not in labels(side)
    side.go(0.2)
    assert labels(side)[votes:] == [""]


def test_replacement_takes_over_the_vote_of_a_member_that_has_left():
    side = Driven("a b+ c+ z'", me="z")
    side.go(0.3)
    assert labels(side) == []
    a, b, *rest = side.view.members
    side.handle(replace(side.view, members=(a, replace(b, types=(f"{NEW_VOTE}4",)), *rest)))
    assert labels(side) == [f"{NEW_VOTE}4"]


@pytest.mark.parametrize(
    ("picture", "voters"), [("a b c d' e' f'", 5), ("a b c d' e-", 4), ("a' b' d' e'", 4)]
)
def test_new_voter_notes_the_number_of_voters(picture, voters):
    side = Driven(picture, me="d")
    side.go(0.3)
    assert labels(side) == [f"{NEW_VOTE}{voters}"]


def test_member_changes_its_record_only_after_the_others_have_learned_of_its_base():
    side = Driven("a b c z'", me="z", agreed=False)
    side.go(1.0)
    side.see("a b c z'", agreed=True)
    side.go(0.1)
    assert labels(side) == []
    side.go(0.2)
    assert labels(side) == [f"{NEW_VOTE}4"]


@pytest.mark.parametrize(
    ("strategy", "label"),
    [("none", ""), ("keep-oldest", ""), ("lease-majority", ""), ("keep-majority", NO_VOTE)],
)
def test_only_the_majority_strategies_delay_votes(strategy, label):
    assert first_label(parse(strategy)) == label


@pytest.mark.parametrize(
    ("picture", "waiting"), [("a b+ c' d'?", "c"), ("a+ b' c'", ""), ("a< b c'", "")]
)
def test_members_are_shown_as_waiting_only_while_they_are_not_counted(picture, waiting):
    (members,) = parts_of(picture)
    assert names_of(sorted(awaiting_vote(parse("keep-majority"), members))) == waiting


@pytest.mark.parametrize(
    ("picture", "survives"),
    [("a f' g' | b c", False), ("a | b f' g'", True)],  # b c need no lease; a tie of the voters
)
def test_lease_needs_half_of_the_voters_whatever_the_members_without_a_vote(picture, survives):
    ours, theirs = parts_of(picture)
    members = [replace(m, types=(*m.types, "witness-majority")) for m in (*ours, *theirs)]
    side = {member.id for member in ours}
    assert parse("witness-majority").survives_with_lease(members, side) is survives
