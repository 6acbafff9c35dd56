"""The timers of real event loops expire in a replay exactly if they did in the first run."""

import asyncio
import contextlib

import pytest

from node import ActorSystem, Entity, Run, command, job
from tests.node.network.zeromq.stage import on_both_loops
from tests.support.waiting import PATIENCE_S


class Expense(Entity[bool], name="replayed-expense", shard_count=1):
    def __init__(self, entity_id, seen):
        self.seen = seen

    @command
    def submit(self) -> None:
        self.settle.start("settle")

    @command
    def approve(self) -> None:
        self.state = True

    @job(drain_s=0)
    async def settle(self, run: Run) -> None:
        loop, is_replay = asyncio.get_running_loop(), self.state
        async with asyncio.timeout(10 * PATIENCE_S) as outer:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(2 * PATIENCE_S) as inner:
                    if not is_replay:  # a replay that waited for the timeout would fail the test
                        inner.reschedule(loop.time() + 0.05)
                    await run.wait("manager", lambda: self.state)
            await run.sleep("pause", 0.01)
        self.seen.put_nowait((inner.expired(), outer.expired()))
        await run.wait("director", bool)


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.asyncio_versions
@on_both_loops
async def test_only_the_timeout_that_had_expired_fires(tmp_path):
    journal, seen = f"sqlite:///{tmp_path}/journal.db", asyncio.Queue()
    for _ in range(2):
        async with ActorSystem(port=0, found=True, journal=journal) as system:
            expense = system.host(Expense, seen)["7"]
            await expense.submit()
            assert await asyncio.wait_for(seen.get(), PATIENCE_S) == (True, False)
            await expense.approve()
