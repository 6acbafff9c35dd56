"""No generated job leaves its stored steps, and every correct or declared one ends."""

import logging

import pytest

from tests.scenarios.jobs.repeats import generated
from tests.support.marks import slow_after_first


@pytest.mark.parametrize("first", slow_after_first(range(4)))
def test_no_job_repeats_a_stored_step_or_takes_both_branches(first, how_many, caplog):
    """Covers I-1360."""
    caplog.set_level(logging.CRITICAL)
    seeds = range(first, how_many(short=4, long=60), 4)
    jobs = [each for seed in seeds for each in generated.play(seed)]
    assert {each.name: found for each in jobs if (found := generated.findings_of(each))} == {}
    assert {each.outcome for each in jobs if each.group not in generated.RIGHT} >= {"parked"}
