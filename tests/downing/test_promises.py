"""Promises and rounds: which members must promise, and when a promise takes effect."""

from __future__ import annotations

import math
from collections.abc import Collection

import pytest

from downing.messages import ProposeDown
from downing.promises import Promises, Round
from downing.settings import DowningSettings
from gossip.effects import Send
from gossip.membership import NodeId
from tests.downing.cases import node_of

SETTINGS = DowningSettings()
QUIET_S = SETTINGS.quiet_needed_s
A, B, C, D, E = (node_of(name) for name in "abcde")


def always(promisers: Collection[NodeId]) -> bool:
    """Treat every set as a surviving side."""
    return True


class Asked:
    """A round of `a`, by default about `e`."""

    def __init__(self, *subjects: NodeId) -> None:
        self.sent: list[Send] = []
        self.round = Round(3, frozenset(subjects or (E,)), SETTINGS, self.sent.append)

    def ask(self, *members: NodeId, now: float = 0.0, helpers: tuple[NodeId, ...] = ()) -> None:
        """Send the proposal to the side."""
        self.round.ask(members, list(helpers), now)

    def promise(self, sender: NodeId, quiet_s: float, now: float, *about: NodeId) -> bool:
        """Deliver a promise."""
        return self.round.promised(sender, [(node, quiet_s) for node in about or (E,)], now)

    def marked(self, now: float, own_at: float = 0.0) -> list[NodeId]:
        """The members that may be marked down, if every set survives."""
        return self.round.may_mark(dict.fromkeys(self.round.subjects, own_at), always, now)


# a round


def test_every_asked_member_must_promise() -> None:
    asked = Asked()
    asked.ask(B, C, D)
    assert [send.to for send in asked.sent] == [B, C, D]
    assert asked.sent[0].message == ProposeDown(3, (E,))
    for node in (B, C):
        asked.promise(node, 10.0, 0.1)
        assert asked.marked(0.1) == []
        assert node not in asked.round.silent
    assert asked.round.silent == [D]
    asked.promise(D, 10.0, 0.1)
    assert asked.marked(0.1) == [E]


def test_many_silent_members_are_asked_again_in_turn() -> None:
    silent = [NodeId(f"peer{number}", 1, 1) for number in range(40)]
    asked, repeated = Asked(), []
    asked.ask(*silent)
    for repeat in range(1, 6):
        asked.sent.clear()
        asked.ask(*silent, now=repeat * SETTINGS.ack_timeout_s, helpers=(B, C, D))
        assert len(asked.sent) <= 32
        repeated += [send.to for send in asked.sent if send.via is None]
    assert sorted(repeated) == sorted(silent)


def test_remaining_quiet_time_counts_from_the_arrival_of_the_promise() -> None:
    asked = Asked()
    asked.ask(B)
    asked.promise(B, 1.0, 5.0)
    asked.ask(B, now=5.0)
    ready_at = 5.0 + QUIET_S - 1.0
    assert asked.round.due(5.0) == pytest.approx(ready_at)
    assert asked.marked(ready_at - 0.001) == []
    assert asked.marked(ready_at + 0.001) == [E]


def test_deciders_own_last_grant_is_awaited() -> None:
    asked = Asked()
    asked.ask(B)
    asked.promise(B, 10.0, 0.0)
    assert asked.marked(1.0, own_at=1.5) == []
    assert asked.marked(1.5, own_at=1.5) == [E]


def test_repeated_promise_does_not_change_the_wait() -> None:
    asked = Asked()
    asked.ask(B)
    asked.promise(B, 0.5, 0.0)
    asked.promise(B, 10.0, 0.1)
    asked.promise(B, 0.0, 0.2)
    assert asked.marked(QUIET_S - 0.51) == []
    assert asked.marked(QUIET_S - 0.49) == [E]


def test_promisers_must_be_a_surviving_side() -> None:
    asked = Asked()
    asked.ask(B, C)
    asked.promise(B, 10.0, 0.0)
    asked.promise(C, 10.0, 0.0)
    seen: list[set[NodeId]] = []

    def survives(promisers: Collection[NodeId]) -> bool:
        seen.append(set(promisers))
        return False

    assert asked.round.may_mark({E: 0.0}, survives, 1.0) == []
    assert seen == [{B, C}]


def test_reachable_subject_need_not_promise_about_itself() -> None:
    asked = Asked(D, E)
    asked.ask(B, D, E)
    asked.promise(B, 10.0, 0.0, D, E)
    asked.promise(D, 10.0, 0.0, E)
    assert asked.marked(0.0) == [E]
    asked.promise(E, 10.0, 0.0, D)
    assert asked.marked(0.0) == [D, E]
    assert asked.round.silent == []


@pytest.mark.parametrize("quiet_s", [-1.0, -math.inf, math.nan])
def test_invalid_quiet_time_is_not_a_promise(quiet_s: float) -> None:
    asked = Asked()
    asked.ask(B)
    asked.promise(B, quiet_s, 0.0)
    assert asked.round.silent == [B]
    assert asked.marked(100.0) == []


def test_unrelated_promises_change_nothing() -> None:
    asked = Asked()
    asked.ask(B)
    assert asked.promise(B, 10.0, 0.0, D)
    assert asked.marked(0.0) == []
    assert not asked.promise(C, 10.0, 0.0)
    assert asked.marked(0.0) == []


def test_required_promises_follow_changes_of_the_side() -> None:
    asked = Asked()
    asked.ask(B, C)
    asked.promise(B, 10.0, 0.0)
    asked.ask(B, D, now=0.1)
    assert asked.round.silent == [D]
    asked.ask(B, now=0.2)
    assert asked.marked(0.2) == [E]


def test_proposal_is_repeated_and_then_relayed() -> None:
    asked = Asked()
    asked.ask(B, C, D, helpers=(B, C))
    asked.promise(B, 10.0, 0.0)
    asked.sent.clear()
    asked.ask(B, C, D, now=0.1, helpers=(B, C))
    assert asked.sent == []
    asked.ask(B, C, D, now=0.25, helpers=(B, C))
    assert {(send.to, send.via) for send in asked.sent} == {
        (C, None), (C, B), (D, None), (D, B), (D, C)
    }  # fmt: skip
    assert asked.round.due(0.25) == 0.5
    asked.promise(C, 10.0, 0.3)
    asked.promise(D, 10.0, 0.3)
    asked.ask(B, C, D, now=0.5, helpers=(B, C))
    assert asked.round.due(0.5) == math.inf


def test_survivor_of_two_needs_only_its_own_promise() -> None:
    asked = Asked(B)
    asked.ask()
    assert asked.marked(1.0, own_at=2.0) == []
    assert asked.marked(2.0, own_at=2.0) == [B]


# this member's promises


def test_promise_takes_effect_when_the_last_grant_expires() -> None:
    promises = Promises(SETTINGS)
    promises.promise([D, E], {E: 9.0}, now=10.0)
    assert promises.made == {D: 10.0, E: 9.0 + QUIET_S}
    assert promises.due(10.0) == 9.0 + QUIET_S
    assert promises.due(20.0) == math.inf


def test_a_promise_is_made_once() -> None:
    promises = Promises(SETTINGS)
    promises.promise([E], {}, now=1.0)
    promises.promise([E], {E: 0.9}, now=5.0)
    assert promises.made == {E: 1.0}


def test_reported_quiet_time_is_bounded() -> None:
    promises = Promises(SETTINGS)
    promises.promise([D, E], {E: 9.0}, now=10.0)
    told = promises.as_told(4, [C, D, E], {E: 9.0}, now=10.5)
    assert told.round == 4
    assert dict(told.promises) == {D: 2 * QUIET_S, E: 1.5}


def test_only_promised_subjects_are_reported() -> None:
    assert Promises(SETTINGS).as_told(4, [D, E], {}, now=1.0).promises == ()


def test_promises_are_kept_until_the_process_is_down() -> None:
    promises = Promises(SETTINGS)
    promises.promise([D, E], {}, now=1.0)
    promises.forget({D})
    assert set(promises.made) == {E}


def test_promises_are_bounded() -> None:
    promises = Promises(DowningSettings(subjects_max=2))
    promises.promise([C, D, E], {}, now=1.0)
    assert len(promises.made) == 2
