"""A few of the faults of `bench guard-faults`, with real and with sabotaged sidecars."""

from collections import Counter

import pytest

from bench.workers.acts import WORKER
from bench.workers.campaigns import run_all
from bench.workers.guard_faults import Campaign

pytestmark = [pytest.mark.postgresql, pytest.mark.namespaces]


def counts_of(campaign, directory):
    run_all([campaign], directory)
    assert campaign.failures == []
    return sum(campaign.counts, Counter())


def test_nothing_acts_beside_a_successor_and_no_survivor_exits(tmp_path):
    counts = counts_of(Campaign("lan", 0, ["kill", "stall", "pause", "sidecar"]), tmp_path)
    assert counts.keys() <= {"proven", "begun"}, counts


def test_a_guard_that_ignores_the_lock_causes_late_acts(tmp_path):
    # A stalled sidecar sends no report, so it gets two chances.
    counts = counts_of(Campaign("lan", 0, ["pause", "pause"], is_sabotaged=True), tmp_path)
    assert counts[WORKER] > 0
