"""The injected bugs replace functions by name, which a refactoring can move."""

import pytest

from node.testkit.campaigns.sabotage import SABOTAGES, sabotage


@pytest.mark.parametrize("bug", SABOTAGES)
def test_a_bug_replaces_existing_code_and_restores_it(bug):
    places = [(vars(owner), name) for owner, name, _ in SABOTAGES[bug][1]()]
    before = [names[name] for names, name in places]
    with sabotage(bug):
        assert [names[name] for names, name in places] != before
    assert [names[name] for names, name in places] == before
