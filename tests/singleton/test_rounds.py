"""Each peer of a hand-over has its own timeout, and nothing of a void round is used."""

import pytest

from gossip.effects import Paused, PeerMessage
from singleton.effects import StartInstance
from singleton.messages import AnswerKind, HandOverState
from tests.singleton.worlds import (
    TYPE,
    A,
    answer_from,
    ask_from,
    machine,
    started,
    view,
)


def test_a_silent_peer_does_not_end_the_wait_for_one_that_is_still_stopping():
    made, _ = machine("b", view("b", unreachable="a"))
    for second in range(1, 30):
        assert started(made.handle(answer_from("c", AnswerKind.STOPPING), second)) == []
        assert started(made.tick(second + 0.5)) == []
    assert started(made.handle(answer_from("c", AnswerKind.NONE), 30.0)) == [1]


@pytest.mark.parametrize(
    ("interruption", "state"), [(None, b"state"), (Paused(3.0), None), (ask_from("a"), None)]
)
def test_handed_state_is_dropped_if_another_member_may_have_hosted_since(interruption, state):
    made, _ = machine("b", view("b", unreachable="a"))
    made.handle(PeerMessage(A, HandOverState(TYPE, 0, b"state")), 0.1)
    if interruption is not None:
        made.handle(interruption, 3.2)
    number = 1 if interruption is None else 2
    made.handle(answer_from("a", AnswerKind.NONE, to_round=number), 3.3)
    effects = made.handle(answer_from("c", AnswerKind.NONE, to_round=number), 3.3)
    assert [each.state for each in effects if isinstance(each, StartInstance)] == [state]
