"""The read that gives contact under `downing="store"`: its commit, its lock and its procedure."""

import asyncio

import asyncpg
import pytest

from lease import postgresql_tables as lease_tables
from tests.lease.membership_record import FIRST, SECOND, request
from tests.postgresql.requests import acquire, cancelling_standby_waits, renew, until
from tests.postgresql.roles import granted, role_url
from tests.support.checklist import check, shows
from tests.support.servers.postgresql import Postgresql

__all__ = ["granted", "role_url"]

pytestmark = [pytest.mark.postgresql, pytest.mark.core]

AS_IN_0_6 = "DROP PROCEDURE tenure_leases_confirm_v1"
WAITING = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'"


async def test_a_deposed_primary_confirms_no_read_and_blocks_no_request(open_store):
    """Each request gets as far as its commit, while the earlier ones still hold their locks."""
    with Postgresql(tcp=True) as old, Postgresql(tcp=True, standby_of=old) as new:
        old.require_standby()
        url = old.url("options=-c%20synchronous_commit%3Doff")
        first = await request(open_store(url), "shop", FIRST)
        assert (await request(open_store(url), "shop")).record == FIRST
        new.ask("SELECT pg_promote()")
        sent = []
        for write in (None, None, SECOND, None):
            sent.append(asyncio.create_task(request(open_store(url), "shop", write, first)))
            await until(lambda: sent[-1].done() or len(old.ask(WAITING)) == len(sent))
            assert not any(each.done() for each in sent)
        async with cancelling_standby_waits(old):
            for problem in await asyncio.gather(*sent):
                assert "may not be replicated" in problem
        assert (await request(open_store(new.url()), "shop")).record == FIRST


async def test_a_read_sees_a_write_that_overtook_another_reader(server, url, schema, open_store):
    store = open_store(url)
    first = await request(store, "shop", FIRST)
    reader = await asyncpg.connect(server.url())
    try:
        await reader.execute(f"BEGIN; SELECT FROM {schema}.tenure_leases FOR KEY SHARE")
        await request(store, "shop", SECOND, first)
        assert (await request(store, "shop")).record == SECOND
    finally:
        await reader.close()


async def test_the_owner_adds_the_procedure_on_first_use(url, sql, open_store):
    store = open_store(url)
    held = await acquire(store)
    sql(AS_IN_0_6)
    replies = await asyncio.gather(*(request(open_store(url), "shop") for _ in range(3)))
    assert [reply.version for reply in replies] == [None] * 3
    assert (await renew(store, held)).token == held.token


async def test_a_restricted_role_needs_the_setup_script_only_for_this_strategy(
    granted, role_url, schema, sql, open_store, capsys
):
    async def checked(strategy):
        flags = ("--store", role_url, "--cluster-name", "tenure", "--downing", strategy)
        return (await asyncio.to_thread(check, capsys, *flags))["lease-store"]

    sql(AS_IN_0_6)
    store = open_store(role_url)
    assert await renew(store, await acquire(store)) == await store.read("job")
    assert shows(await checked("witness-majority"), "ok", "use the tables")
    assert shows(await checked("store"), "failed", "run the setup script")
    assert "run the setup script" in await request(store, "shop")

    sql(lease_tables.SCHEMA.script(schema))
    assert shows(await checked("store"), "ok", "use the tables")
    await request(store, "shop", FIRST)
    assert (await request(store, "shop")).record == FIRST
