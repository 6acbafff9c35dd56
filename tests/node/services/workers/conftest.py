"""A busy machine may need longer for a worker's `finally` than production allows."""

import pytest

from node.services.workers import process


@pytest.fixture
def long_cleanup(monkeypatch):
    monkeypatch.setattr(process, "CLEANUP_S", 60.0)
