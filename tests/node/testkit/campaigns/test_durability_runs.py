"""The persistence simulation detects whatever happens before its commit is durable."""

from collections import Counter

import pytest

from node import Settings
from node.journal.memory import MemoryJournal
from node.testkit.campaigns.durability_sabotage import SABOTAGES
from node.testkit.campaigns.persistence import PersistentWorld
from node.testkit.campaigns.persistence_checker import Verdict
from node.testkit.campaigns.persistence_transfer_checker import Stored, StoredStep
from node.testkit.campaigns.persistence_witness import Witness
from node.testkit.campaigns.sabotage import sabotage

EVIDENCE_OF = {
    "tell-before-commit": "tell before",
    "post-before-commit": "post before",
    "post-before-refusal": "differ from the opening total",  # only a crash shows it
    "job-before-commit": "job start before",
    "cancel-before-commit": "job cancellation before",
    "register-before-commit": "retention may pass",
}
FIRST_SEED = {"post-before-commit": 1, "post-before-refusal": 22, "register-before-commit": 4}
"""The search for a bug skips the seeds that are known to miss it."""


@pytest.mark.slow
@pytest.mark.parametrize("bug", SABOTAGES)
def test_an_effect_before_its_commit_is_found(bug):
    def violations(seed):
        with PersistentWorld(seed, Settings(downing="none"), 3) as world:
            return " ".join(world.run_scenario().violations)

    first = FIRST_SEED.get(bug, 0)
    seeds = range(first, first + 20)
    with sabotage(bug):
        assert any(EVIDENCE_OF[bug] in violations(seed) for seed in seeds)


@pytest.mark.parametrize(
    ("copies", "is_drained", "anomalies"),
    [(1, True, 0), (2, False, 1), (0, True, 1), (0, False, 0)],
)
def test_a_projected_step_must_count_once(copies, is_drained, anomalies):
    verdict, witness = Verdict(), Witness(MemoryJournal(), "tenure", print)
    stored = Stored([StoredStep("1", "t", "sent")], Counter(), 0)
    witness.check(verdict, stored, [("1", "t", "sent")] * copies, is_drained=is_drained)
    assert len(verdict.describe()) == verdict.anomalies["misprojected"] == anomalies
