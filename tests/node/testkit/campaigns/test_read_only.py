"""Simulations without a journal run in a read-only directory, as in a container."""

import os

import pytest

from node.cli import failover, main

pytestmark = [pytest.mark.slow, pytest.mark.core]


@pytest.fixture(autouse=True)
def read_only(monkeypatch):
    """Root may write anywhere, so permission bits would not do."""
    access = os.access
    monkeypatch.setattr(os, "access", lambda path, mode: not mode & os.W_OK and access(path, mode))


def test_failover(monkeypatch):
    monkeypatch.setattr(failover, "PHASES", (0,))
    monkeypatch.setattr(failover, "_CELLS", [("leave", "downing+lease")])
    assert main(["failover", "--preset=fast", "--json", "--timeout-s=3600"]) == 0


@pytest.mark.parametrize("subject", ["singleton", "sharding"])
def test_simulate(subject):
    flags = f"--subject {subject} --protection downing+lease --nodes 3 --seeds 1 --jobs 1"
    assert main(["simulate", *flags.split()]) == 0
