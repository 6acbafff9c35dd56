"""Tables and erasing commands on a SQLite journal."""

import asyncio
import sqlite3

import pytest

from node.cli.entry import main
from tests.scenarios.persistence import orders
from tests.scenarios.persistence.tenants import with_table
from tests.support.table_contract import (  # noqa: F401 - pytest collects them
    test_a_copy_has_erasures_with_their_receipts_and_outbox_and_fills_its_table,
    test_a_row_that_an_index_refuses_stops_no_other,
    test_a_table_of_the_application_is_left_alone,
    test_any_text_is_stored_and_stays_distinct,
    test_each_type_has_its_json_form,
    test_values_that_are_exchanged_are_no_conflict,
)
from tests.support.tables import maps, member, rows
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.slow


@pytest.fixture
def url(tmp_path):
    return f"sqlite://{tmp_path}/journal.db"


@pytest.mark.core
async def test_an_operator_rebuilds_a_table_with_the_command_of_the_manual(url):
    async with member(url) as system:
        orders.hosting(orders.Plain, "tenants")(system)
        await orders.change(system, ["a"])
        await rows(system, "UPDATE tenants SET state = '7'")
        ask = ["ask", "projection.table.tenants", "tenure.projection.rebuild"]
        flags = ["--seed", system.cluster.self_id.address, "--timeout-s", str(PATIENCE_S)]
        assert await asyncio.to_thread(main, [*ask, *flags]) == 0
        assert await rows(system, "SELECT state FROM tenants") == [("1",)]


@pytest.mark.core
async def test_a_table_changes_no_referring_row_although_sqlite_enforces_keys_by_default(
    url, monkeypatch
):
    def connect(*arguments, real=sqlite3.connect, **options):
        connection = real(*arguments, **options)
        connection.execute("PRAGMA foreign_keys = ON")  # as with SQLITE_DEFAULT_FOREIGN_KEYS=1
        return connection

    monkeypatch.setattr(sqlite3, "connect", connect)
    key = "FOREIGN KEY (id, key) REFERENCES tenants_map ON DELETE CASCADE"
    async with member(url) as system:
        tenant = with_table(system)["a"]
        await tenant.run("self.invoices.update(x='1', y='2')")
        await rows(system, f"CREATE TABLE notes (id, key, {key})")
        await rows(system, "INSERT INTO notes VALUES ('a', 'x')")
        await tenant.run("self.invoices.clear(); self.invoices['x'] = '3'")
        assert await maps(system) == {"a": {"x": "3"}}
        await system.cluster.projections.get("table.tenants").rebuild()
        assert await rows(system, "SELECT * FROM notes") == [("a", "x")]
