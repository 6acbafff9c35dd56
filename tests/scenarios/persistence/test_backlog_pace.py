"""A backlog slows down for the journal, but not for its entities, and holds one page at a time."""

import asyncio

import pytest

from node.journal.store import Name
from node.storage.due import poller, turns
from tests.scenarios.persistence.subscriptions import Herd, Subscription

WINDOW, PAGE = 4, 10


@pytest.fixture(autouse=True)
def _small_limits(monkeypatch):
    monkeypatch.setattr(turns, "WINDOW", WINDOW)
    monkeypatch.setattr(poller, "PAGE", PAGE)


def test_a_slow_journal_gets_one_window_and_the_backlog_holds_one_page():
    with Herd("reminder", 4 * PAGE, limit=None) as herd:
        faults = herd.journal_faults("a")
        faults.busy = {Name("tenure", "subscription", name.encode()) for name in herd.names}
        herd.until_all_up().run_for(s=4.0)
        persistence = herd.system().runtime.persistence()
        assert len(persistence.executors) == WINDOW
        (queue,) = persistence.poller.sources["subscription"].queues.values()
        assert len(queue.waiting) <= PAGE
        faults.busy = set()
        herd.run_until(herd.is_done, within_s=10)


def test_senders_whose_recipients_hang_do_not_hold_up_the_others(monkeypatch):
    async def pre_start(self):
        if self.world.is_open and self.counter[1] == "ledger" and len(hanging) < WINDOW:
            hanging.append(self.name)
            await asyncio.sleep(600)

    hanging = []
    monkeypatch.setattr(Subscription, "pre_start", pre_start)
    with Herd("outbox", 3 * WINDOW, limit=None) as herd:
        herd.run_until(lambda: len(herd.done) == 2 * WINDOW, within_s=3)
        assert herd.done.keys() == set(herd.names) - set(hanging)
