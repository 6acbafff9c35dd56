"""Seeded simulations of persistent actors, and the injected bugs that they must detect."""

import json

import pytest

from node import Settings
from node.storage.due.poller import DuePoller
from node.testkit.campaigns import command as simulate
from node.testkit.campaigns.persistence import PersistentWorld
from node.testkit.campaigns.persistence_sabotage import SABOTAGES
from node.testkit.campaigns.sabotage import sabotage
from tests.support.marks import slow_after_first

SPLIT_BRAIN = 0
"""A seed in which two instances of one stream compete at level none."""


def play(seed, nodes=None):
    with PersistentWorld(seed, Settings(downing="none"), nodes) as world:
        return world.run_scenario(), world


@pytest.mark.parametrize("level", slow_after_first(["none", "downing", "downing+lease"]))
@pytest.mark.core
def test_no_level_has_a_violation(level, tmp_path, how_many):
    path = tmp_path / "runs.json"
    flags = ["--subject=persistence", f"--protection={level}", "--nodes=3", "--jobs=1"]
    flags += [f"--seeds={how_many(short=2, long=4)}", f"--json={path}"]
    assert simulate.main(flags) == 0
    result = json.loads(path.read_text())
    assert result["coverage_reminder"] == result["coverage_snapshot"] == 1.0


@pytest.mark.slow
@pytest.mark.core
def test_a_split_brain_keeps_one_history_and_its_seed_reproduces_it():
    (run, world), (_, again) = play(SPLIT_BRAIN), play(SPLIT_BRAIN)
    assert run.violations == []
    assert "fenced" in run.covered
    assert world.verdict.acknowledged > 100
    assert world.verdict.transfers > 20
    assert world.verdict.jobs > 10
    assert world.verdict.queued > 10
    assert world.verdict.filled > 10
    assert world.history.calls == again.history.calls


@pytest.mark.slow
def test_job_that_loses_authority_does_not_count_as_cancelled():
    flags = ["--subject=persistence", "--nodes=3", "--first=294", "--seeds=1", "--jobs=1"]
    assert simulate.main(flags) == 0


ANOMALY_OF = {
    "no-fence": "forked",
    "reply-before-commit": "lost",
    "forgotten-refusals": "declined_but_stored",
    "failed-but-rerouted": "orphaned",
    "unchecked-reads": "stale",
    "outbox-without-deduplication": "money",
    "superseded-job-commits": "superseded_commits",
    "queue-ignores-head": "queue_out_of_order",
}
FIRST_SEED = {
    "no-fence": 1,
    "reply-before-commit": 1,
    "forgotten-refusals": 2,
    "unchecked-reads": 1,
}
"""The search for a bug skips the seeds that are known to miss it."""
DEPLOY_ANOMALY_OF = {
    "deploy-drops-due-run": "runs_dropped",
    "unreadable-work-stops-actor": "unanswered",
    "unreadable-work-dropped": "work_unfinished",
    "stored-shard-count": "work_unfinished",
}
NO_JOURNAL_SEED = 6
DEPLOY_SEEDS = (2, 35, 11, 14, 8, 5, 20)


@pytest.mark.slow
@pytest.mark.parametrize("bug", [bug for bug in SABOTAGES if bug not in DEPLOY_ANOMALY_OF])
def test_an_injected_bug_causes_its_anomaly(bug):
    seeds = range(FIRST_SEED.get(bug, 0), 20)
    with sabotage(bug):
        assert any(play(seed, 3)[1].verdict.anomalies[ANOMALY_OF[bug]] for seed in seeds)


@pytest.mark.slow
@pytest.mark.parametrize(("bug", "anomaly"), DEPLOY_ANOMALY_OF.items())
def test_a_deploy_exposes_an_injected_bug(bug, anomaly, monkeypatch):
    monkeypatch.setattr("node.testkit.campaigns.persistence.DRAINED_WITHIN_S", 20.0)
    with sabotage(bug):
        assert any(play(seed, 3)[1].verdict.anomalies[anomaly] for seed in DEPLOY_SEEDS)


@pytest.mark.slow
@pytest.mark.core
def test_deploys_and_rollbacks_lose_no_stored_work():
    run, _ = play(DEPLOY_SEEDS[0], 3)
    assert run.violations == []
    assert run.covered >= {"mixed releases", "rollback", "parked", "new shard count"}


@pytest.mark.slow
def test_member_without_the_journal_must_give_up_its_actors():
    assert play(NO_JOURNAL_SEED, 3)[0].violations == []
    with sabotage("unfit-keeps-actors"):
        assert "(no journal)" in play(NO_JOURNAL_SEED, 3)[0].violations[0]


@pytest.mark.slow
def test_the_command_reports_an_injected_bug(capsys):
    assert simulate.main(["--sabotage=reply-before-commit", "--seeds=1", "--jobs=1"]) == 0
    assert "found by seed 0" in capsys.readouterr().out


@pytest.mark.slow
def test_reminders_that_wake_no_entity_are_reported(monkeypatch):
    async def never_poll(_self):
        pass

    monkeypatch.setattr(DuePoller, "run", never_poll)
    monkeypatch.setattr("node.testkit.campaigns.persistence.DRAINED_WITHIN_S", 90.0)
    monkeypatch.setattr(
        "node.testkit.campaigns.persistence.PAYER_PAUSE_S", 1e6
    )  # they would stall too
    found = (play(seed)[1].verdict.anomalies for seed in range(20))
    stalls = {"reminders_lost", "money", "steps_wrong", "job_endings", "miscounted"}
    stalls |= {"queue_unfinished", "orders_unfilled", "runs_dropped"}
    assert next(each for each in found if each["reminders_lost"]).keys() <= stalls


@pytest.mark.slow
def test_a_journal_that_stays_full_is_reported_as_a_stall(monkeypatch):
    heal = PersistentWorld._heal_journal

    def fill(world, names):
        heal(world, names)
        for name in names:
            world.journal_faults(name).full = world.healed

    monkeypatch.setattr(PersistentWorld, "_heal_journal", fill)
    monkeypatch.setattr("node.testkit.campaigns.persistence.DRAINED_WITHIN_S", 2.0)
    assert "final writes got no reply" in " ".join(play(SPLIT_BRAIN)[0].violations)
