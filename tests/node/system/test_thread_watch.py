"""Which shortages of threads end a member."""

import asyncio

import pytest

from lease.connections.shortages import refused_store_threads
from node.system.thread_watch import ThreadWatch
from node.testkit import World


@pytest.mark.parametrize(
    ("refused_at", "ready_at", "fails"),
    [
        (range(30), 999, True),
        (range(30), 0, True),
        (range(40, 70), 999, True),
        (range(8), 999, False),
        ([*range(8), *range(30, 38)], 999, False),
        (range(40, 70), 20, False),
    ],
    ids=["lasting", "ready too early", "late", "passing", "passing twice", "after the start"],
)
def test_only_a_lasting_shortage_at_the_start_ends_a_member(refused_at, ready_at, fails):
    """Covers I-1825."""

    async def watch():
        reasons, second = [], 0
        ThreadWatch(lambda: second >= ready_at, reasons.append)
        for second in range(80):
            refused_store_threads.count += second in refused_at
            await asyncio.sleep(1)
        return reasons

    with World(seed=1) as world:
        assert len(world.run(watch(), within_s=100)) == fails
