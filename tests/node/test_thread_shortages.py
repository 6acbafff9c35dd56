"""SQLite stores and `asyncio.to_thread` while no thread can start."""

import asyncio
import os
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

from lease import LeaseUnavailableError, from_url
from node.actors import default_executor
from node.journal.errors import JournalUnavailableError
from node.journal.sqlite import SqliteJournal
from tests.support.task_limits import task_shortage
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.linux("limits tasks"), pytest.mark.asyncio_versions, pytest.mark.core]

STORES = {
    "lease": (lambda path: from_url(f"sqlite://{path}"), lambda store: store.read("a")),
    "journal": (SqliteJournal, lambda store: store.compact()),
}


@pytest.mark.parametrize("kind", STORES)
async def test_a_store_is_unavailable_until_its_thread_can_start(kind, tmp_path):
    make, use = STORES[kind]
    store, unused = make(tmp_path / "a.db"), make(tmp_path / "b.db")
    with task_shortage(os.getpid()):
        for each in (store, unused):
            with pytest.raises((LeaseUnavailableError, JournalUnavailableError), match="thread"):
                await use(each)
        await unused.close()
    await use(store)
    await store.close()
    assert not (tmp_path / "b.db").exists()


@pytest.fixture
async def executor(monkeypatch):
    monkeypatch.setattr(default_executor, "RETRY_S", 0.01)
    loop = asyncio.get_running_loop()
    default_executor.follow_calls(loop)
    loop.set_default_executor(executor := ThreadPoolExecutor(8))
    return executor


def in_thread(function, *args):
    default_executor.IN_MEMBER.set(True)
    return asyncio.get_running_loop().run_in_executor(None, function, *args)


async def test_delayed_calls_run_once_unless_cancelled(executor):
    made = []
    with task_shortage(os.getpid()):
        calls = [in_thread(made.append, "cancelled"), in_thread(made.append, "once")]
        calls += [in_thread(abs, -1), in_thread(int, "x")]
        calls[0].cancel()
        await asyncio.sleep(0.05)
        assert executor._work_queue.qsize() == len(calls), "the wait adds no copies"
    await until(lambda: all(call.done() for call in calls))
    executor.shutdown()
    assert made == ["once"]
    assert calls[2].result() == 1
    assert isinstance(calls[3].exception(), ValueError)


async def test_a_delayed_call_takes_a_thread_that_becomes_free(executor):
    go = threading.Event()
    busy = in_thread(go.wait, PATIENCE_S)
    with task_shortage(os.getpid()):
        delayed = in_thread(abs, -1)
        go.set()
        await until(lambda: busy.done() and delayed.done())
    assert delayed.result() == 1


async def test_an_executor_that_was_shut_down_fails_its_calls(executor):
    with task_shortage(os.getpid()):
        delayed = in_thread(abs, -1)
        executor.shutdown()
    await until(delayed.done)
    assert "shutdown" in str(delayed.exception())
    with pytest.raises(RuntimeError, match="shutdown"):
        in_thread(abs, -1)
