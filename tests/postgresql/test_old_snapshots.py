"""A member reports a long-running snapshot in its journal's database."""

import asyncpg
import pytest

from node import ActorSystem
from node.management.metrics import families
from node.storage.commits import old_snapshots
from tests.node.persistence.accounts import Account, Deposit
from tests.support.servers.postgresql import PASSWORD, Postgresql
from tests.support.waiting import PATIENCE_S, until

pytestmark = pytest.mark.postgresql

WARNING = "an old snapshot in the journal's database slows down commits"


@pytest.fixture(scope="module")
def server():
    """A server of its own, because other tests leave transactions open."""
    with Postgresql(tcp=True) as started:
        started.ask("CREATE ROLE analyst LOGIN PASSWORD :'password'", password=PASSWORD)
        yield started


@pytest.mark.parametrize(
    ("database", "statement"),
    [
        ("app", "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1"),
        ("postgres", "BEGIN; SELECT pg_current_xact_id()"),
    ],
    ids=["report", "writer in another database"],
)
async def test_snapshot_of_another_role_is_reported_until_it_ends(
    server, url, monkeypatch, caplog, database, statement
):
    caplog.set_level("INFO", old_snapshots.__name__)
    for name, value in (("CHECK_EVERY_S", 0.05), ("WARN_AFTER_S", 0.1), ("WARN_TRANSACTIONS", 20)):
        monkeypatch.setattr(old_snapshots, name, value)
    other = await asyncpg.connect(server.url(user="analyst"), database=database)
    try:
        async with ActorSystem(journal=url) as system:
            account = system.spawn(Account, persistence_id="account/1")
            await account.ask(Deposit(1), PATIENCE_S)
            await other.execute(statement)
            for _ in range(20):
                await account.ask(Deposit(1), PATIENCE_S)
            await until(lambda: WARNING in caplog.text)
            state = system.journal_state()
            assert (state["snapshot_age_s"] >= 0.1, state["problem"]) == (True, "")
            gauges = {each.name: each.samples[0].value for each in families(system) if each.samples}
            assert gauges["tenure_journal_snapshot_age_transactions"] >= 20
            await other.execute("ROLLBACK")
            await until(lambda: "has ended" in caplog.text)
            await until(lambda: system.journal_state()["snapshot_age_s"] == 0)
        (warning,) = (each for each in caplog.records if each.message == WARNING)
        assert f"process {other.get_server_pid()} " in warning.fix
    finally:
        await other.close()
