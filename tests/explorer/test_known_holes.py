"""The explorer finds the holes that the previous release has, and each rule closes one."""

import pytest

from tests.explorer import faults, lists, rules
from tests.explorer.histories import Bounds
from tests.explorer.search import Search

pytestmark = [pytest.mark.slow, pytest.mark.virtual_time]

MAJORITY, WITNESS = "keep-majority", "witness-majority"


def core(*values):
    return pytest.param(*values, marks=pytest.mark.core, id=values[0])


def has_missed_an_agreement(situation):
    sides = situation.sides
    bases = [set(situation.bases(side)) for side in sides]
    return all(len(side.names) == 2 for side in sides) and bases[0].isdisjoint(bases[1])


def has_only_leavers_and_joiners(situation):
    return not any(lists.up(side.view) for side in situation.sides)


def has_missed_a_promotion(situation):
    one, other = situation.sides
    return bool(lists.up(one.view) & lists.joiners(other.view))


@pytest.mark.parametrize(
    ("strategy", "bounds", "is_meant"),
    [
        core(MAJORITY, Bounds(4, 2), has_missed_an_agreement),
        core(WITNESS, Bounds(3, 2), has_missed_a_promotion),
        (MAJORITY, Bounds(4, 4), has_only_leavers_and_joiners),
    ],
)
def test_previous_release_lets_two_sides_run(previous, strategy, bounds, is_meant):
    search = Search(strategy, bounds, faults.partitions, previous)
    assert next(search.violations(where=is_meant), None)


def test_previous_release_had_to_judge_the_members_that_have_promised(previous, tmp_path):
    """Without that, a member that dropped out of the round could hand the other side a quorum."""
    unfixed = rules.previous(tmp_path, [("enforcement.py", "return is_favoured and ", "return ")])
    search = Search(MAJORITY, Bounds(5, 2), faults.stragglers, unfixed)
    released = Search(MAJORITY, Bounds(5, 2), faults.stragglers, previous)
    assert any(not released.play(each.situation, each.fault) for each in search.violations())


ONLY_BASE_AND_VIEW = "[*self._held.values()][:: max(1, len(self._held) - 1)])"
# A rule, the edit that removes it, and a search that then finds a violation.
RULES = {
    "every electorate": (
        ("electorates.py", "iter(self._held.values())", f"iter({ONLY_BASE_AND_VIEW}"),
        (MAJORITY, Bounds(4, 2), faults.partitions),
    ),
    "no base for a joiner": (
        ("contact.py", "if me is None or not me.counts:", "if me is None:"),
        (MAJORITY, Bounds(4, 1, unheard=True), faults.partitions),
    ),
    "a staying member of the base": (
        ("enforcement.py", "for node in agreed)", "for node in side)"),
        (MAJORITY, Bounds(3, 2), faults.partitions),
    ),
    "dropped leavers are listed": (
        ("enforcement.py", "record(subjects | dropped)", "record(subjects)"),
        (WITNESS, Bounds(4, 1), faults.partitions),
    ),
    "a crash is not a vote": (
        ("crashes.py", "elif self._any_crashed and", "elif False and"),
        (MAJORITY, Bounds(3, 0), faults.crashes),
    ),
    "no takeover by a joiner": (
        ("crashes.py", "if is_abrupt and", "if False and"),
        (MAJORITY, Bounds(3, 2), faults.crashes),
    ),
}
LEADER_RULES = {
    "drops need a staying member": ("leader_steps.py", "return any(\n", "return True or any(\n"),
    "that member is known as up": ("leader_steps.py", "in state.known_up", "in members"),
    "no step past a silent leaver": ("leader_steps.py", "return not any(", "return True or any("),
}


@pytest.mark.core
@pytest.mark.parametrize("rule", RULES)
def test_two_sides_run_without_a_rule(tmp_path, rule):
    edit, search = RULES[rule]
    assert next(Search(*search, rules.current(tmp_path, [edit])).violations(), None)


@pytest.mark.parametrize("rule", LEADER_RULES)
def test_two_sides_of_leavers_run_without_a_rule_of_the_leader(tmp_path, rule):
    def needs_no_vote(situation):
        return all(lists.up(side.view) <= side.names for side in situation.sides)

    broken = rules.current(tmp_path, [LEADER_RULES[rule]])
    search = Search(MAJORITY, Bounds(4, 4), faults.partitions, broken)
    assert next(search.violations(where=needs_no_vote), None)


def test_mixed_cluster_is_less_safe_without_looking_ahead(previous, tmp_path):
    edit = "verdict.py", "return all(survives(members, side) for members in ahead)", "return True"
    broken = rules.current(tmp_path, [edit])
    search = Search(MAJORITY, Bounds(3, 2), faults.partitions, broken, previous)
    assert next(search.violations(), None)
