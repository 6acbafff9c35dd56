"""After a change of the coordinator, a region uses no home that a move may have changed."""

import pytest

from sharding.effects import DrainRoute
from sharding.events import RouteDrained
from sharding.messages import AskReport, Term
from tests.sharding.regions import asked_for, begin, homes, wanted
from tests.sharding.worlds import TYPE, A, C, RegionDriver, orders, routes


@pytest.mark.parametrize("is_drained", [False, True])
def test_messages_for_a_shard_that_was_moving_wait_for_the_new_coordinator(is_drained):
    driver = RegionDriver()
    homes(driver, C, 1, 2)
    (drain,) = orders(begin(driver, 1), DrainRoute)
    if is_drained:
        driver.take(RouteDrained(TYPE, drain.number))
    driver.hear("a", AskReport(TYPE, Term(2, A)))
    effects = wanted(driver, 1, 2)
    assert routes(effects) == [((2,), C)]
    assert asked_for(effects) == [(A, (1,))]
