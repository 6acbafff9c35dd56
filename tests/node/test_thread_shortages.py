"""SQLite stores and `asyncio.to_thread` while no thread can start."""

import asyncio
import os
from concurrent.futures import ThreadPoolExecutor

import pytest

from lease import LeaseUnavailableError, from_url
from node.actors.gating import default_executor
from node.journal.errors import JournalUnavailableError
from node.journal.sqlite import SqliteJournal
from tests.support.task_limits import task_shortage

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


async def test_a_call_that_got_no_thread_fails_and_does_not_run_later():
    loop = asyncio.get_running_loop()
    default_executor.follow_calls(loop)
    default_executor.IN_MEMBER.set(True)
    loop.set_default_executor(ThreadPoolExecutor(1))
    made = []
    with task_shortage(os.getpid()), pytest.raises(RuntimeError, match="thread"):
        await asyncio.to_thread(made.append, "failed")
    await asyncio.to_thread(made.append, "repeated")
    assert made == ["repeated"]
