"""The campaign of `relays`. CI plays a few seeds, and `make test-all` more."""

import pytest

from tests.scenarios.downing import relays
from tests.scenarios.downing.changing import CHART, DOWNING, WITNESS

pytestmark = pytest.mark.slow

SETTINGS = {"majority": DOWNING, "witness": WITNESS, "chart": CHART}


@pytest.mark.core
@pytest.mark.parametrize(
    ("name", "seed"),
    [("witness", 1), ("witness", 11), ("witness", 29), ("majority", 1)],
)
def test_seeds_that_need_the_rules_about_joiners(name, seed):
    violations, ending = relays.play(seed, SETTINGS[name])
    assert violations == []
    assert ending != "stuck"


@pytest.mark.core
def test_successor_does_not_yield_to_a_joiner_of_the_downed_side():
    """In this run, the two sides have removed each other and are of equal size."""
    assert relays.play(32, WITNESS) == ([], "hosting")


@pytest.mark.parametrize("name", SETTINGS)
def test_random_link_faults_around_joiners(name, how_many):
    """A run may end the cluster, since the winners can stop before their successor is up."""
    seeds = range(how_many(short=30, long=1000))
    outcomes = {seed: relays.play(seed, SETTINGS[name]) for seed in seeds}
    assert {
        s: each for s, each in outcomes.items() if each.violations or each.ending == "stuck"
    } == {}
    assert sum(each.ending == "hosting" for each in outcomes.values()) >= len(seeds) / 5
