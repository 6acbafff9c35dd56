"""State, maps, reminders, job queues and the outbox agree with the model while members fail."""

import pytest

from node import Settings
from node.storage.maps.contents import Contents
from node.testkit.campaigns.sabotage import sabotage
from tests.scenarios.persistence.model.app import OPERATIONS, Box
from tests.scenarios.persistence.model.cluster import FAULTS, Boxes, check

CAUSES = {"call", "ring", "progress", "ended", "post", "returned"}


def play(seed, level="downing", faults=FAULTS):
    """Check one run, and return the kinds of handlers and operations that it committed."""
    with Boxes(seed, Settings(protection=level)) as world:
        models = check(world, world.call_through(faults))
    steps = [step for model in models.values() for step in model.steps]
    return {kind for step in steps for kind, *_ in (step.cause, *step.operations)}


def test_entities_agree_with_the_model():
    assert play(0) >= {*OPERATIONS, *CAUSES} - {"returned"}


@pytest.mark.slow
@pytest.mark.parametrize("stand_in", [False, True])
@pytest.mark.parametrize(("level", "extra"), [("downing", "crash"), ("none", "partition")])
def test_they_agree_with_stand_ins_and_in_a_split_brain(
    level, extra, stand_in, how_many, monkeypatch
):
    monkeypatch.setattr(Box, "stand_in", stand_in)
    seeds = range(1, 1 + how_many(short=2, long=100))
    covered = [play(seed, level, [*FAULTS, extra]) for seed in seeds]
    assert set().union(*covered) == {*OPERATIONS, *CAUSES}


def search():
    for seed in range(20):
        play(seed)


@pytest.mark.slow
def test_a_read_of_an_unconfirmed_map_is_found(monkeypatch):
    monkeypatch.setattr(Contents, "seen_by", lambda self, transaction: self.table)
    with pytest.raises(AssertionError, match="a read saw an uncommitted map"):
        search()


@pytest.mark.slow
def test_a_repeated_outbox_message_is_found():
    with (
        sabotage("outbox-without-deduplication"),
        pytest.raises(AssertionError, match="the outbox differs"),
    ):
        search()
