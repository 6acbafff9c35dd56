import functools

import pytest

from node.jobs import attempt as job_executions
from node.journal.memory import MemoryJournal


@pytest.fixture
def short_receipts(monkeypatch):
    """Receipts last 100 s, because simulating a day of retries takes minutes."""
    expire = functools.partialmethod(MemoryJournal.expire_receipts, 100)
    monkeypatch.setattr(MemoryJournal, "expire_receipts", expire)
    monkeypatch.setattr(job_executions, "RECALLED_AFTER_S", 10)
