"""The examples on the lease pages run and behave as described."""

from __future__ import annotations

import asyncio
import sqlite3
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from examples import lease_backend
from examples.fenced_sqlite import SCHEMA, pay
from lease import Lease, LeaseSettings, LeaseStore, SqliteStore, StaleTokenError
from lease.conformance import LeaseStoreContract
from node import JournalUnavailableError, Settings
from node.journal.streams import Name
from node.testkit import World
from tests.docs.pages import block, load, markers, output_of
from tests.style.sources import ROOT
from tests.support.waiting import PATIENCE_S

LEASES, STORES = "docs/leases.md", "docs/custom-stores.md"


def test_first_example_is_a_complete_program(tmp_path: Path) -> None:
    pages = output_of(block(LEASES, "first-lease"), tmp_path).splitlines()
    assert [line.split(" under ")[0] for line in pages] == ["page 0", "page 1", "page 2"]


def test_every_example_is_covered_and_the_backend_example_runs(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    assert markers(LEASES, "python") == ["first-lease", "block"]
    assert markers(STORES, "python") == [
        *("store", "store-contract", "backend-contract"),
        "conformance",  # run by tests/node/journal/test_sqlite.py
        "faults",
    ]
    monkeypatch.setitem(sys.modules, "lease_backend", lease_backend)
    examples = load(STORES, "backend-contract")
    assert examples.TestTableLock.test_concurrent_acquires_have_one_winner


_CONTRACT: Any = load(STORES, "store", "store-contract").TestListStore


@pytest.mark.slow
class TestTheStoreOfThePage(_CONTRACT):  # type: ignore[misc]
    """The example store passes the contract."""

    poll_interval_s = 0.05

    async def make_store(self) -> LeaseStore:
        store: LeaseStore = await super().make_store()
        type(store).poll_interval_s = 0.05
        return store


assert issubclass(TestTheStoreOfThePage, LeaseStoreContract)


@pytest.mark.slow
def test_the_commands_of_the_page(tmp_path: Path) -> None:
    lines = block(LEASES, "commands").replace("python -m", f"{sys.executable} -m").splitlines()
    done = subprocess.run(
        ["bash", "-ec", "\n".join(lines)], cwd=tmp_path, capture_output=True, text=True,
        timeout=240, env={"PYTHONPATH": str(ROOT), "PATH": "/usr/bin:/bin"},
    )  # fmt: skip
    assert done.returncode == 0, done.stderr
    first, second, third = done.stdout.splitlines()
    assert first == "one at a time"
    assert second.startswith("report: free, last token ")
    assert '"held": false' in third


async def test_a_fenced_payment(tmp_path: Path) -> None:
    """A payment with a replaced holder's token is refused."""
    store = SqliteStore(tmp_path / "leases.db", request_timeout_s=PATIENCE_S)
    tokens = []
    for owner in ("first", "second"):
        lease = Lease(store, LeaseSettings(name="payments", owner=owner, ttl_s=15.0))
        assert await lease.acquire()
        assert lease.token is not None
        tokens.append(lease.token)
        await lease.release()
        await lease.close()
    await store.close()
    connection = sqlite3.connect(tmp_path / "bank.db", isolation_level=None)
    connection.executescript(SCHEMA)
    pay(connection, tokens[0], "p1", 100)
    pay(connection, tokens[1], "p2", 200)
    pay(connection, tokens[1], "p2", 200)
    with pytest.raises(StaleTokenError):
        pay(connection, tokens[0], "p3", 300)
    assert connection.execute("SELECT id FROM payments ORDER BY id").fetchall() == [
        ("p1",),
        ("p2",),
    ]
    connection.close()


def test_the_block_ends_at_the_holders_deadline(expect_warning) -> None:
    expect_warning("lease")
    tokens = []

    class Printer:
        async def print(self, page: int, token: int) -> None:
            tokens.append(token)
            world.lease_store.down = len(tokens) > 60
            await asyncio.sleep(1)

    print_report = load(LEASES, "block").print_report
    with World(1, "a", settings=Settings(lease="sqlite:leases.db")) as world:
        lease = world["a"].call(world.until_all_up().system().lease, "report")
        assert world.run(print_report(lease, Printer()), within_s=70) == "done"
        began = world.now
        assert world.run(print_report(lease, Printer()), within_s=70) == "interrupted"
        assert world.now - began == pytest.approx(12.5, abs=0.2)
    assert tokens[0] == tokens[59] < tokens[60]


async def test_each_connection_has_its_own_faults() -> None:
    example = load(STORES, "faults")
    name = Name("tenure", "cart", b"c-42")
    for connection, takes_effect in ((example.isolated, False), (example.unlucky, True)):
        with pytest.raises(JournalUnavailableError):
            await connection.claim([name])
        assert (await example.journal.head(name) is not None) == takes_effect
