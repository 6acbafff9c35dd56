"""The recent figures forget old calls, and find a hot actor among very many in bounded memory."""

import pytest

from bench.persistence.database.counting import CallCounter
from node.actors.figures import ACTORS_MAX, OK, PERIOD_S, Figures


@pytest.mark.parametrize(("periods", "calls"), [(0.9, 3), (1.9, 3), (2.1, 2), (3.1, 0), (50, 0)])
def test_recent_figures_cover_one_to_two_periods(periods, calls):
    figures = Figures(0.0, ())
    for at in (0.1, *([1.2, 1.3] if periods > 1 else [0.2, 0.3])):
        figures.handled("cart", int, "/a", OK, at * PERIOD_S - 1, at * PERIOD_S)
    methods, actors = figures.recent(periods * PERIOD_S)
    assert [*methods.values()] == ([(calls, 0, calls)] if calls else [])
    assert actors.calls == ({"/a": calls} if calls else {})
    assert periods * PERIOD_S - actors.began_at < 2 * PERIOD_S


def test_a_hot_and_a_slow_actor_outlast_many_others():
    """Covers I-1021."""
    figures = Figures(0.0, ())
    figures.handled("cart", int, "/slow", OK, 0.0, 1.0)
    for number in range(5 * ACTORS_MAX):
        figures.handled("cart", int, f"/{number}", OK, 0.999, 1.0)
        if number % 100 == 99:
            figures.handled("cart", int, "/hot", OK, 1.0, 1.0)
    _, actors = figures.recent(1.0)
    assert len(actors.calls) <= ACTORS_MAX
    assert actors.busiest(1) == ["/hot", "/slow"]
    assert actors.calls["/hot"] == 5 * ACTORS_MAX // 100


def test_counting_a_run_is_one_python_call():
    figures, counter = Figures(0.0, ()), CallCounter()
    figures.handled("cart", int, "/a", OK, 0.0, 1.0)
    counter.switch(is_on=True)
    figures.handled("cart", int, "/b", OK, 0.0, 1.0)
    assert counter.switch(is_on=False) == 2  # with the switch itself
