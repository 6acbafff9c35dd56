"""Seeded campaigns of the singleton simulation, and the `simulate` command.

`make test-all` runs 13 seeds; `make test-long` runs 5,000, and 10,000 under a lease.
"""

from __future__ import annotations

import pytest

from node.settings.model import Settings
from node.testkit.campaigns import command as simulate
from node.testkit.campaigns.sabotage import OF_FEEDS, OF_PERSISTENCE, SABOTAGES
from tests.conftest import HowMany
from tests.support.marks import long_after

pytestmark = pytest.mark.slow

PARTS = 8


@pytest.mark.parametrize("part", long_after(1, range(PARTS)))
@pytest.mark.core
def test_faults_cause_no_violation(part: int, how_many: HowMany) -> None:
    """The seeds are split into parts so that they can run in parallel."""
    seeds = range(part, how_many(short=100, long=5_000), PARTS)
    settings = Settings(downing="keep-majority")
    runs = simulate.run_all(settings, seeds, nodes=None, planted=None, jobs=1)
    bad = [f"seed {run.seed} ({run.kind}): {run.violations}" for run in runs if run.violations]
    assert bad == []
    assert len(runs) == len(seeds)


@pytest.mark.parametrize("strategy", ["keep-oldest", "static-quorum:quorum_size=3", "down-all"])
def test_other_strategies_cause_no_violation(strategy: str, how_many: HowMany) -> None:
    seeds = range(how_many(short=5, long=500))
    runs = simulate.run_all(Settings(downing=strategy), seeds, nodes=5, planted=None, jobs=1)
    assert [(run.seed, run.violations) for run in runs if run.violations] == []


@pytest.mark.parametrize(("quorum", "seed", "nodes"), [(2, 19, 3), (4, 10, 4)])
def test_drawn_size_fits_a_static_quorum(quorum, seed, nodes):
    settings = Settings(downing=f"static-quorum:quorum_size={quorum}")
    (run,) = simulate.run_all(settings, [seed], nodes=None, planted=None, jobs=1)
    assert (run.nodes, run.violations) == (nodes, [])


def test_size_that_a_static_quorum_excludes_is_refused(capsys):
    assert simulate.main(["--downing", "static-quorum:quorum_size=3", "--nodes", "6"]) == 2
    assert "only with 3 to 5 members" in capsys.readouterr().err


@pytest.mark.parametrize("part", long_after(3, range(PARTS)))
@pytest.mark.core
def test_lease_store_faults_cause_no_violation(part: int, how_many: HowMany) -> None:
    seeds = range(part, how_many(short=40, long=10_000), PARTS)
    settings = Settings(downing="keep-majority")
    runs = simulate.run_all(settings, seeds, nodes=5, planted=None, jobs=1, leased=True)
    assert [(run.seed, run.violations) for run in runs if run.violations] == []


@pytest.mark.parametrize("strategy", ["keep-majority", "witness-majority", "lease-majority"])
def test_discovery_through_a_partitioned_store_causes_no_violation(
    strategy: str, how_many: HowMany
) -> None:
    flags = [f"--downing={strategy}", f"--seeds={how_many(short=3, long=300)}", "--nodes=4"]
    assert simulate.main([*flags, "--discovery=lease", "--jobs=1"]) == 0


def test_downed_members_exit_although_a_joiner_links_them_to_the_only_survivor():
    flags = ["--protection=downing", "--downing=witness-majority", "--first=57"]
    assert simulate.main([*flags, "--seeds=1", "--jobs=1"]) == 0


@pytest.mark.parametrize(
    ("flags", "level", "strategy"),
    [
        ("", "downing", "keep-majority"),
        ("--protection=downing+lease", "downing+lease", "witness-majority"),
        ("--discovery=lease", "downing+lease", "witness-majority"),
        ("--discovery=lease --protection=downing", "downing", "witness-majority"),
        ("--downing=store", "downing+lease", "store"),
        ("--downing=keep-oldest", "downing", "keep-oldest"),
        ("--protection=none --subject=sharding", "none", "none"),
        ("--downing=none --subject=sharding", "none", "none"),
    ],
)
def test_the_command_has_the_defaults_of_a_member_and_prints_what_ran(
    flags, level, strategy, monkeypatch, capsys
):
    def record(settings, *_, leased, **__):
        ran.append((settings.downing, leased))
        return []

    ran = []
    monkeypatch.setattr(simulate, "run_all", record)
    assert simulate.main(flags.split()) == 0
    assert ran == [(strategy, level == "downing+lease")]
    assert f"level {level}, strategy {strategy}," in capsys.readouterr().out


def test_two_of_seven_that_outlive_proven_crashes_are_no_healthy_majority():
    assert simulate.main(["--first=226", "--seeds=1", "--jobs=1"]) == 0


@pytest.mark.parametrize(
    ("strategy", "seed"),
    [("keep-oldest", 1028), ("down-all", 1012)],
    ids=["oldest-leaves-during-a-pause", "heal-during-the-shutdown"],
)
def test_members_that_the_strategy_cannot_keep_are_no_surviving_side(strategy, seed):
    (run,) = simulate.run_all(Settings(downing=strategy), [seed], nodes=12, planted=None, jobs=1)
    assert run.violations == []


FOUND_BY = {
    "no-contact": 9,
    "no-joint": 357,
    "no-quiet": 43,
    "block-without-grants": 8,
    "block-without-deadline": 8,
    "refusal-is-proof": 78,
    "crash-is-a-vote": 62,
    "pause-is-an-exit": 71,
    "silence-is-contact": 62,
    "found-by-seeds-only": 2,
    "no-store-limit": 5,
    "no-gate": 9,
    "gate-per-message": 186,
    "ungated-children": 186,
    "candidate-answers": 99,
    "digest-without-reachability": 20,
    "nonce-per-process": 15,
    "early-release": 1,
    "rebuild-without-report": 12,
    "term-from-up-number": 54,
    "last-words-count": 210,
    "joiners-count": 36,
    "elect-from-memory": 21,
}
"""A seed that detects each bug. After changing the scenarios, rerun `simulate`."""


@pytest.mark.parametrize("fault", sorted(SABOTAGES.keys() - OF_PERSISTENCE - OF_FEEDS))
def test_each_injected_bug_is_detected(fault: str, capsys: pytest.CaptureFixture[str]) -> None:
    seed = FOUND_BY[fault]
    assert simulate.main([f"--sabotage={fault}", f"--first={seed}", "--seeds=1", "--jobs=1"]) == 0
    assert f"found by seed {seed}" in capsys.readouterr().out
    assert seed < 1000


@pytest.mark.parametrize(
    ("flags", "word"),
    [
        (["--downing", "none"], "protection='none' needs --subject"),
        (["--downing", "none", "--protection", "downing"], "conflicts with downing='none'"),
        (["--downing", "keep-majority:role=core"], "omit the role"),
        (["--nodes", "2"], "no side is a majority"),
        (["--seeds", "0"], "'0': expected an integer from 1"),
    ],
)
def test_unsupported_options_exit_with_2(
    flags: list[str], word: str, capsys: pytest.CaptureFixture[str]
) -> None:
    try:
        code = simulate.main(flags)
    except SystemExit as ended:
        code = int(ended.code or 0)
    assert code == 2
    assert word in capsys.readouterr().err
