"""The lease and entity store contracts against a real server, directly and through PgBouncer."""

from __future__ import annotations

import asyncio
import os

import pytest

from lease import from_url
from lease.conformance import LeaseStoreContract
from node.entity_stores import postgresql as remembered_postgresql
from node.entity_stores.urls import entity_store_of
from node.errors import EntityStoreUnavailableError
from tests.lease.membership_record import MembershipRecordTests
from tests.lease.races import small_or_whole
from tests.node.entity_stores.contract import KIND, ODD_IDS, SHARD, EntityStoreContract
from tests.postgresql.requests import eventually

pytestmark = pytest.mark.postgresql

# The repeat on the stock event loop leaves out PgBouncer, which does not depend on the loop.
ROUTES = ["url"] if os.environ.get("TENURE_TEST_LOOP") == "asyncio" else ["url", "pooled_url"]


class Connected:
    """Runs each test of a contract on both routes to the server."""

    @pytest.fixture(autouse=True, params=ROUTES)
    def _connected(self, request, server, schema, sql, tmp_path):
        self.server, self.schema, self.sql = server, schema, sql
        self.url = request.getfixturevalue(request.param)
        (tmp_path / "url").write_text(self.url)  # for the processes that a test starts

    async def restart_server(self):
        await asyncio.to_thread(self.server.restart)
        probe = from_url(self.url)
        await eventually(lambda: probe.read("probe"))  # PgBouncer reconnects after a delay
        await probe.close()


@small_or_whole
@pytest.mark.core
class TestLeaseStore(Connected, MembershipRecordTests, LeaseStoreContract):
    async def make_store(self):
        return from_url((self.folder / "url").read_text())

    async def delete_record(self, name):
        await asyncio.to_thread(self.sql, "DELETE FROM tenure_leases WHERE name = :'n'", n=name)

    async def edit_metadata(self, name):
        edit = "ALTER TABLE tenure_leases ADD note text; UPDATE tenure_leases SET note = 'ours'"
        await asyncio.to_thread(self.sql, edit)

    async def back_up(self):
        assert "tenure_leases" in await asyncio.to_thread(self.server.dump, self.schema)

    async def damage_record(self, name):
        damage = (
            "UPDATE tenure_leases SET holder = '\\U99999999\\', token = -1, ttl_s = 'NaN', "
            "acquired_at = 'infinity' WHERE name = :'n'"
        )
        await asyncio.to_thread(self.sql, damage, n=name)


class TestEntityStore(Connected, EntityStoreContract):
    module = remembered_postgresql

    def new_store(self):
        return entity_store_of(self.url)

    async def test_ids_survive_a_server_crash(self, store, other):
        await store.update(KIND, SHARD, add=ODD_IDS)
        await self.restart_server()
        assert await other.load(KIND, SHARD) == set(ODD_IDS)

    @pytest.mark.parametrize("command", ["TRUNCATE", "DROP TABLE"])
    async def test_an_emptied_table_is_reported_as_one_loss(self, store, command):
        await store.update(KIND, SHARD, add=["a"])
        self.sql(f"{command} tenure_entities")
        await store.update(KIND, SHARD, add=["b"])
        assert [await store.losses(), await store.losses()] == [1, 1]

    async def test_an_id_that_is_not_utf8_is_reported(self, store):
        await store.update(KIND, SHARD, add=["a"])
        self.sql("UPDATE tenure_entities SET entity_id = '\\xff'")
        with pytest.raises(EntityStoreUnavailableError, match="not UTF-8"):
            await store.load(KIND, SHARD)

    async def test_a_closed_store_is_unavailable(self, store):
        await store.close()
        with pytest.raises(EntityStoreUnavailableError, match="closed by this process"):
            await store.load(KIND, SHARD)
