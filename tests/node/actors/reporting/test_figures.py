"""The recent figures forget old calls, and find a hot actor among very many in bounded memory."""

import pytest

from bench.persistence.database.counting import CallCounter
from node.actors.reporting.figures import ACTORS_MAX, BOUNDS_S, OK, PERIOD_S, Figures
from node.actors.reporting.meters import Histogram


@pytest.mark.parametrize(("periods", "calls"), [(0.9, 3), (1.9, 3), (2.1, 2), (3.1, 0), (50, 0)])
def test_recent_figures_cover_one_to_two_periods(periods, calls):
    figures = Figures(0.0, ())
    for at in (0.1, *([1.2, 1.3] if periods > 1 else [0.2, 0.3])):
        figures.handled("cart", int, OK, "/a", 1.0, at * PERIOD_S)
    methods, actors = figures.recent(periods * PERIOD_S)
    assert [*methods.values()] == ([(calls, 0, calls)] if calls else [])
    assert actors.calls == ({"/a": calls} if calls else {})
    assert periods * PERIOD_S - actors.began_at < 2 * PERIOD_S


def test_a_hot_and_a_slow_actor_outlast_many_others():
    """Covers I-1021."""
    figures = Figures(0.0, ())
    figures.handled("cart", int, OK, "/slow", 1.0, 1.0)
    for number in range(5 * ACTORS_MAX):
        figures.handled("cart", int, OK, f"/{number}", 0.001, 1.0)
        if number % 100 == 99:
            figures.handled("cart", int, OK, "/hot", 0.0, 1.0)
    _, actors = figures.recent(1.0)
    assert len(actors.calls) <= ACTORS_MAX
    assert actors.busiest(1) == ["/hot", "/slow"]
    assert actors.calls["/hot"] == 5 * ACTORS_MAX // 100


def test_a_run_costs_one_python_call_and_lands_in_its_bucket():
    figures, counter, expected = Figures(0.0, ()), CallCounter(), Histogram(BOUNDS_S)
    durations = [0.0, *BOUNDS_S, 0.003, 7200.0] * 200
    counter.switch(is_on=True)
    for took_s in durations:
        figures.handled("cart", int, OK, "/a", took_s, 1.0)
    assert counter.switch(is_on=False) < 1.05 * len(durations)
    for took_s in durations:
        expected.observe(took_s)
    (outcomes,) = figures.methods().values()
    assert (outcomes[OK].counts, outcomes[OK].sum) == (expected.counts, pytest.approx(expected.sum))
