"""The member that may down others early dials them, and no other member does."""

import pytest

from downing.messages import ProposeDown
from gossip.events import DialsWanted
from tests.downing.cases import node_of
from tests.downing.driven import Driven


def dials(side):
    return " ".join(node.host for each in side.of(DialsWanted) for node in each.members)


@pytest.mark.parametrize(("me", "dialled"), [("a", "e"), ("b", ""), ("e", "")])
def test_only_the_decider_of_a_quorum_dials(me, dialled):
    side = Driven("a b c d e", me=me)
    side.see("a b c d | e")
    side.go(3)
    assert dials(side) == dialled


def test_a_member_is_dialled_once_each_time_that_it_is_lost():
    side = Driven("a b c d e")
    for picture in ("a b c d | e", "a b c | d e", "a b c e | d", "a b c | d e"):
        side.see(picture)
        side.go(0.5)
    assert dials(side) == "e d e"


def test_a_new_leader_dials_the_members_that_were_lost_before():
    side = Driven("a b c d e", me="b")
    side.see("a b c d | e")
    side.see("b c d | a e")
    side.go(0.5)
    assert dials(side) == "a e"


def test_the_next_member_dials_in_place_of_a_doomed_leader():
    side = Driven("a b c d e", me="b")
    side.silent = {"c"}  # which keeps the promises incomplete
    side.see("b c d e | a", leader="c")
    side.hear("c", ProposeDown(1, (node_of("a"),)))
    side.see("a b c d | e")
    side.go(0.5)
    assert dials(side) == "e"
