"""Members that start on an empty or wrong PostgreSQL journal."""

import asyncio

import pytest

from bench.harness.relays import Relays
from node.journal.conformance import DONE, NAME, claim, commit
from tests.node.journal.starts import StartContract, adopt, visit
from tests.postgresql.requests import PATIENCE_S

pytestmark = pytest.mark.postgresql


class TestPostgresql(StartContract):
    @pytest.fixture
    def first(self, new_database):
        return new_database("_first")

    @pytest.fixture
    def second(self, new_database):
        return new_database("_second")


@pytest.mark.core
@pytest.mark.parametrize("has_schema", [False, True])
async def test_a_late_reply_from_before_the_setup_is_no_deleted_journal(
    server, schema, sql, connect, has_schema
):
    """One connection creates the tables while another's error about their absence is under way."""

    async def forward(_):
        pass

    async def hold_the_first_error(data):
        if b"does not exist" in data and not is_held.is_set():
            is_held.set()
            await released.wait()

    if has_schema:
        sql(f"CREATE SCHEMA {schema} AUTHORIZATION app")
    is_held, released, relays = asyncio.Event(), asyncio.Event(), Relays()
    gates = forward, hold_the_first_error
    port = await relays.listen(("127.0.0.1", 0), ("127.0.0.1", server.port), lambda: gates)
    try:
        journal = connect(server.url(f"schema={schema}&sslmode=disable", port=port))
        late = asyncio.create_task(journal.identity())
        await asyncio.wait_for(is_held.wait(), PATIENCE_S)
        assert await journal.head(NAME) is None
        released.set()
        assert await late == await journal.identity()
        assert await journal.append([commit(await claim(journal), b"a")]) == [DONE]
    finally:
        await relays.close()


@pytest.mark.core
async def test_adopt_ignores_a_record_in_the_journals_own_database(url, tmp_path):
    """Members neither read nor update it there, so it names a journal that none waits for."""
    assert await visit(f"sqlite://{tmp_path}/earlier.db", lease=url, cluster_name="tenure") == 1
    assert await visit(url, lease=url, cluster_name="tenure") == 1
    assert await adopt(url, "--yes", "--lease", url, "--replaces", "0" * 32) == 0
