"""A call waits while no worker can start."""

import asyncio
import contextlib
import os
import resource
from functools import partial

import pytest

from node import WorkerError, Workers
from node.services.workers import pool
from node.services.workers.counters import CRASHES, worker_counters
from tests.node.services.workers.functions import fail
from tests.support.task_limits import task_shortage
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.linux("workers need Linux"), pytest.mark.slow, pytest.mark.core]


@contextlib.contextmanager
def lowered(kind, soft):
    limits = resource.getrlimit(kind)
    resource.setrlimit(kind, (soft, limits[1]))
    try:
        yield
    finally:
        resource.setrlimit(kind, limits)


SHORTAGES = {
    "no process": lambda: task_shortage(os.getpid()),
    "the keeper cannot fork": lambda: task_shortage(os.getpid(), free=1),
    "the keeper gets no timer": lambda: lowered(resource.RLIMIT_SIGPENDING, 0),
    "no descriptor": lambda: lowered(resource.RLIMIT_NOFILE, 3),
}


@pytest.fixture
def failures(monkeypatch):
    """The errors of all failed tries, including those that are not logged."""
    errors, warn = [], pool.ShortageLog.warn
    monkeypatch.setattr(pool, "RETRY_S", 0.01)
    monkeypatch.setattr(pool.ShortageLog, "warn", lambda *a: (errors.append(a[1]), warn(*a)))
    monkeypatch.setattr("lease.connections.shortages.REPORT_S", 10 * PATIENCE_S)
    return errors


@pytest.mark.parametrize("shortage", SHORTAGES)
async def test_calls_wait_with_one_warning_and_can_be_cancelled(shortage, failures, caplog):
    workers = Workers(2)
    with SHORTAGES[shortage]():
        first, *others = (asyncio.create_task(workers.run(abs, -n)) for n in range(3))
        await until(lambda: len(failures) >= 4 or first.done())
        first.cancel()
        await until(first.done)
        assert first.cancelled()
        assert not any(call.done() for call in others)
    await until(lambda: all(call.done() for call in others))
    assert [call.result() for call in others] == [1, 2]
    assert caplog.text.count("no worker can start") == 1
    assert worker_counters(asyncio.get_running_loop())[CRASHES] == 0


async def test_calls_share_the_workers_that_exist(failures, monkeypatch):
    monkeypatch.setattr(pool, "RETRY_S", 2 * PATIENCE_S)
    workers = Workers(3)
    pid = await workers.run(os.getpid)
    with task_shortage(os.getpid()):
        async with asyncio.timeout(PATIENCE_S):
            assert await asyncio.gather(*(workers.run(os.getpid) for _ in range(9))) == [pid] * 9
    assert failures


@pytest.mark.parametrize("setup", [partial(fail, BlockingIOError, 11, "no"), partial(os._exit, 1)])
async def test_a_failed_setup_is_not_taken_for_a_shortage(setup):
    async with asyncio.timeout(PATIENCE_S):
        with pytest.raises(WorkerError, match=r"setup|code 1"):
            await Workers(1, setup=setup).run(abs, -1)
