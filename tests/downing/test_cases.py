"""Reference cases, each with one view and its expected decision."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from tests.downing.cases import (
    Case,
    decide_case,
    load,
    member_of,
    run_case,
    situation_of,
    strategy_of,
    view_of,
)
from tests.support.marks import slow_after_first

# The reference downs all members in these cases, because the other side may count joiners or
# leavers differently. Here that side also needs a quorum of the base, so this one can survive.
GUESSED = ("KM-26", "KM-29", "KM-61", "KO-12", "KO-17", "KO-22", "KO-28", "KR-05")
SURVIVORS = {
    "KM-S13": ["c", "d", "e"],
    "KM-S15": ["a", "b", "e"],
    "KO-S6": ["c", "e"],
    "KO-S9": ["d", "e"],
    "KO-S11": ["a", "b", "c", "d"],
    "KO-S14": ["b", "c", "d"],
}


def without_guess(case: Case) -> Case:
    if case["id"] not in GUESSED:
        return case
    assert case["expect"]["decision"] == "down-all"
    kind = "down-unreachable"
    return case | {"expect": {"decision": kind, "proposal": kind, "downed": case["unreachable"]}}


GIVEN = [*map(without_guess, load("sbr-cases.json"))]
CASES = [*GIVEN, *map(without_guess, load("keep-referee-cases.json"))]
GONE = ("exiting", "down")
SCENARIOS = json.loads((Path(__file__).parent / "sbr-cases.json").read_text())["scenarios"]

each_case = pytest.mark.parametrize("case", CASES, ids=[case["id"] for case in CASES])


@each_case
def test_machine_decides_each_case_as_expected(case: Case) -> None:
    expected = {name: case["expect"][name] for name in ("decision", "downed")}
    assert run_case(case) == expected


@each_case
def test_strategy_and_fallbacks_alone_give_the_same_decision(case: Case) -> None:
    expected = {name: case["expect"][name] for name in ("decision", "downed")}
    assert decide_case(case) == expected


@each_case
def test_strategy_proposes_the_expected_kind_delay_and_order(case: Case) -> None:
    view, situation = view_of(case), situation_of(case)
    if situation.quarantined_by or situation.is_unstable or not view.unreachable:
        return
    if not (situation.is_leader and situation.is_stable):
        return
    proposal = strategy_of(case).decide(view)
    assert proposal.kind == case["expect"]["proposal"], proposal.why
    assert proposal.delay == case["expect"].get("acquire_delay", "none"), proposal.why
    assert view.self_id not in proposal.downed[:-1]


@each_case
def test_indirectly_connected_members_are_those_of_the_case(case: Case) -> None:
    derived = {node.host for node in view_of(case).indirectly_connected}
    assert derived == set(case["indirectly_connected"])


@pytest.mark.parametrize("scenario", SCENARIOS, ids=[each["id"] for each in SCENARIOS])
def test_decisions_of_all_sides_leave_the_expected_survivors(
    scenario: dict[str, Any],
) -> None:
    """Each decision affects only its own side. If views differ, the older one is the base."""
    survivors: set[str] = set()
    cases = [case for case in GIVEN if case["id"] in scenario["cases"]]
    oldest = min(cases, key=lambda case: sum(member_of(each).status for each in case["members"]))
    for case in (case | {"base": oldest["members"]} for case in cases):
        side = next(side for side in scenario["sides"] if case["self"] in side)
        gone = {entry["name"] for entry in case["members"] if entry["status"] in GONE}
        downed = run_case(case)["downed"]
        if downed != [case["self"]]:  # it lacks a quorum of the base, and so does its whole side
            survivors |= {*side} - gone - {*downed}
    assert sorted(survivors) == SURVIVORS.get(scenario["id"], scenario["survivors"])


@pytest.mark.parametrize("answer", slow_after_first(["denied", "error", "not-called"]))
def test_held_lease_is_not_requested_again(answer: str) -> None:
    for case in (case for case in GIVEN if case["strategy"] == "lease-majority"):
        held = {**case, "lease": {"acquire": answer, "already_held": True}}
        granted = {**case, "lease": {"acquire": "granted", "already_held": False}}
        assert run_case(held) == run_case(granted)


@each_case
def test_only_the_leader_of_a_stable_view_decides(case: Case) -> None:
    """Instability and quarantine are the exceptions."""
    situation = situation_of(case)
    if situation.is_unstable or situation.quarantined_by:
        return
    for missing in ("self_is_leader", "stable_after_elapsed"):
        assert run_case({**case, missing: False}) == {"decision": "none", "downed": []}


@each_case
def test_unstable_view_downs_all_members_even_without_leadership(case: Case) -> None:
    if "quarantined_by" in case:
        return
    result = run_case({**case, "unstable": True, "self_is_leader": False})
    living = [entry["name"] for entry in case["members"] if entry["status"] not in GONE]
    assert result == {"decision": "down-all", "downed": living}


def test_quarantine_by_a_non_member_is_ignored() -> None:
    case = next(case for case in GIVEN if "quarantined_by" in case)
    assert run_case({**case, "quarantined_by": "z"}) == {"decision": "none", "downed": []}


def test_referee_file_has_six_cases() -> None:
    own = load("keep-referee-cases.json")
    assert [case["id"] for case in own] == [f"KR-0{number}" for number in range(1, 7)]
    assert {key for case in own for key in case} <= {key for case in GIVEN for key in case}
