"""An event hits a program's work, and the observation shows what it cost."""

import dataclasses

import pytest

from sharding.settings import shard_of
from tests.compare.observe import MissedError, observe, summary_of
from tests.compare.outside import Call
from tests.compare.programs import BESIDE_ANN, IDS
from tests.compare.programs.jobs import steps_in_turn


def test_calls_are_counted_by_service():
    calls = [
        Call("mail ann", "a", 0, 2, "done"),
        Call("mail bob", "b", 1, 3, "failed"),
        Call("mail ann", "b", 2, 4, "done"),
        Call("sms", "c", 0, 4),
    ]
    assert summary_of(calls) == {
        "calls": {"mail": 3, "sms": 1},
        "effects": {"mail": 1},
        "at_once": {"mail": 2, "sms": 1},
    }


def test_the_ids_are_in_the_shards_that_the_programs_assume():
    assert {shard_of(each, 3) for each in IDS} == {0, 1, 2}
    assert shard_of(BESIDE_ANN, 3) == shard_of("ann", 3)


@pytest.mark.slow
@pytest.mark.core
def test_a_crash_repeats_only_the_step_that_it_hits():
    observation = observe(steps_in_turn, "crash", seed=1)
    assert observation["calls"] == {"reserve": 1, "charge": 2, "ship": 1}
    assert observation["attempts"] == 2


@pytest.mark.slow
@pytest.mark.core
def test_an_event_that_would_miss_the_work_is_an_error():
    too_late = dataclasses.replace(steps_in_turn, during="", after="ship")
    with pytest.raises(MissedError, match="ship"):
        observe(too_late, "crash", seed=1)
