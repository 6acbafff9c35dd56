"""What each event costs under the production page's settings. The manual's table has the bounds."""

import re

import pytest

from tests.docs.pages import section
from tests.scenarios.days.app import Desk
from tests.scenarios.days.day import Cost, cost_of
from tests.scenarios.days.events import EVENTS
from tests.scenarios.days.fleet import Fleet, production_settings

STRATEGIES = ("witness-majority", "store")
CRASHES = ("Crash loop: a container is killed three times", "Machine lost")


def documented():
    """The bounds by event and strategy. A cell has one number, or one for each strategy."""
    text = section("docs/protection-levels.md", "What to expect")
    rows = [line.strip("| ").split(" | ") for line in text.splitlines() if line.startswith("|")][2:]
    [after_crash] = re.findall(r"entities wait at most (\S+) s", text)
    rows = [
        (event, wait, after_crash if event in CRASHES else wait, *cells)
        for event, wait, *cells in rows
    ]
    return {
        (event, strategy): Cost(*(float(cell.split("/")[place]) for cell in cells))
        for event, *cells in rows
        for strategy, place in zip(STRATEGIES, (0, -1), strict=True)
    }


def test_the_table_has_each_event_and_begins_with_the_recommended_strategy():
    assert list(documented()) == [(event, each) for event in EVENTS for each in STRATEGIES]
    assert set(CRASHES) <= set(EVENTS)
    assert production_settings().downing == STRATEGIES[0]


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize("strategy", STRATEGIES)
@pytest.mark.parametrize("event", EVENTS)
def test_an_event_costs_what_the_manual_says(event, strategy, how_many):
    seeds = range(1, 1 + how_many(short=1, long=3))
    costs = [cost_of(EVENTS[event], strategy, seed) for seed in seeds]
    worst, bounds = Cost(*map(max, zip(*costs, strict=True))), documented()[event, strategy]
    assert all(cost <= bound for cost, bound in zip(worst, bounds, strict=True)), (worst, bounds)
    assert worst.wait_s >= bounds.wait_s / 2 - 2, "the manual overstates the wait"
    assert bool(worst.repeated_steps) == bool(bounds.repeated_steps)


def test_a_database_restart_neither_cancels_nor_suspends_a_step():
    with Fleet(seed=1) as fleet:
        desks, names = fleet.connect().entities(Desk), "012345678"
        for name in names:
            fleet.run(desks[name].begin("long"), node="web")
        fleet.run_for(s=1)
        fleet.lose_database(s=5)
        assert all(fleet.now - spans[0].last_at < 1 for spans in fleet.outside.spans.values())
        fleet.outside.may_finish = True
        for name in names:
            fleet.run(desks[name].long.result(f"long {name}"), node="web", within_s=5)
        assert [len(spans) for spans in fleet.outside.spans.values()] == [1] * len(names)
