"""Seeded campaigns of the sharding simulation. Injected bugs are in `test_partition_runs.py`.

`make test-all` runs 8 seeds; `make test-long` runs 5,000 at each level of downing.
"""

from __future__ import annotations

import pytest

from node.settings.model import Settings
from node.testkit.campaigns import command as simulate
from node.testkit.campaigns.sharded import GRACEFUL, ShardedWorld
from tests.conftest import HowMany
from tests.support.marks import long_after

pytestmark = pytest.mark.slow

PARTS = 8
DOWNING = Settings(downing="keep-majority")


@pytest.mark.parametrize("part", long_after(8, range(3 * PARTS)))
@pytest.mark.core
def test_sharding_faults_cause_no_violation(part: int, how_many: HowMany) -> None:
    """The seeds are split into parts so that they can run in parallel."""
    seeds = range(part, how_many(short=24, long=5_000), 3 * PARTS)
    runs = simulate.run_all(DOWNING, seeds, nodes=None, planted=None, jobs=1, subject="sharding")
    bad = [f"seed {run.seed} ({run.kind}): {run.violations}" for run in runs if run.violations]
    assert bad == []
    assert len(runs) == len(seeds)


class Graceful(ShardedWorld):
    """Draws only scenarios without faults."""

    kinds = GRACEFUL


def test_without_a_fault_each_message_is_handled_once_and_in_order(how_many: HowMany) -> None:
    bad = []
    for seed in range(how_many(short=8, long=1_000)):
        with Graceful(seed, DOWNING) as world:
            run = world.run_scenario()
        bad += [f"seed {seed} ({run.kind}): {words}" for words in run.violations]
    assert bad == []


@pytest.mark.parametrize("part", long_after(3, range(PARTS)))
def test_coordinator_lease_faults_cause_no_violation(part: int, how_many: HowMany) -> None:
    seeds = range(part, how_many(short=8, long=5_000), PARTS)
    runs = simulate.run_all(
        DOWNING, seeds, nodes=None, planted=None, jobs=1, leased=True, subject="sharding"
    )
    assert [(run.seed, run.kind, run.violations) for run in runs if run.violations] == []


def test_level_none_overlaps_and_then_converges(how_many: HowMany) -> None:
    seeds = range(how_many(short=8, long=1_000))
    runs = simulate.run_all(
        Settings(downing="none"), seeds, nodes=None, planted=None, jobs=1, subject="sharding"
    )
    assert [(run.seed, run.kind, run.violations) for run in runs if run.violations] == []
    assert any("overlap" in run.covered for run in runs)


def test_equal_seeds_give_equal_traces() -> None:
    hashes = []
    for _ in range(2):
        with ShardedWorld(8, DOWNING) as world:
            world.run_scenario()
            hashes.append(world.trace_hash())
    assert hashes[0] == hashes[1]


@pytest.mark.parametrize(
    ("flags", "code"),
    [
        (["--protection", "none"], 2),
        (["--protection", "none", "--subject", "sharding", "--seeds", "2", "--jobs", "1"], 0),
        (["--sabotage", "no-gate", "--subject", "sharding", "--seeds", "40", "--jobs", "1"], 0),
    ],
)
def test_command_accepts_the_sharding_subject(flags: list[str], code: int) -> None:
    assert simulate.main(flags) == code
