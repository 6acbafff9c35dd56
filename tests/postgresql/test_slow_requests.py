"""A request that times out does not cost its connection while the server accepts no login."""

import asyncio

import asyncpg
import pytest
import pytest_asyncio

from lease import LeaseUnavailableError
from node.entity_stores.urls import entity_store_of
from tests.lease.membership_record import FIRST, request
from tests.postgresql.relays import Relay, lose_a_request, pass_the_late_reply
from tests.postgresql.requests import acquire, eventually, renew, until
from tests.postgresql.roles import granted, role_url

__all__ = ["granted", "role_url"]

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


@pytest_asyncio.fixture
async def blocker(role_url):
    connection = await asyncpg.connect(role_url.partition("?")[0])
    yield connection
    await connection.close()


async def test_a_store_works_again_after_a_stall_without_logins(
    granted, role_url, blocker, schema, sql, open_store
):
    store = open_store(role_url)
    await request(store, "shop", FIRST)
    held = await renew(store, await acquire(store))
    sql(f"ALTER ROLE {schema} NOLOGIN")

    def read():
        return store._read_as_renewal("shop/membership")

    for _ in range(2):
        async with blocker.transaction():
            await blocker.execute(f"LOCK TABLE {schema}.tenure_leases")
            with pytest.raises(TimeoutError):
                await asyncio.wait_for(read(), 0.1)
            with pytest.raises(LeaseUnavailableError):
                await read()
        # The late reply must not be taken for that of another request.
        held = await eventually(lambda held=held: renew(store, held))
        assert held == await store.read("job")
        assert (await request(store, "shop")).record == FIRST


async def test_a_write_that_was_not_sent_before_its_timeout_is_never_sent(server, url, open_store):
    async with Relay(server.port) as relay:
        store = open_store(f"{url}&port={relay.port}", entity_store_of)
        await open_store(url, entity_store_of).update("t", 0, add=["a"])
        assert await store.load("t", 0) == {"a"}
        relay.gate.clear()  # the first update must prepare its statement
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(store.update("t", 0, remove=["a"]), 0.1)
        await pass_the_late_reply(relay)
        relay.refusals = 100
        await store.update("t", 0, add=["b"])
        assert await store.load("t", 0) == {"a", "b"}


async def test_a_new_login_closes_the_slow_connection(pooler, url, connect):
    """The client cannot end a pooler's connection on the server."""
    async with Relay(pooler.port) as relay:
        journal = connect(f"{url}&port={relay.port}&sslmode=disable")
        await journal.identity()
        await lose_a_request(relay, journal)
        await journal.identity()
        await until(relay.writers[0].is_closing)


@pytest.mark.parametrize("ending", ["login", "close"])
async def test_a_slow_connection_does_not_leak(url, open_store, ending):
    client = open_store(url)._client
    slow = await client.connection()
    with pytest.raises(LeaseUnavailableError, match="no reply"):
        await client.ask_primary("pg_sleep(20)", timeout_s=0.2)
    assert not slow.is_closed()
    await (client.connect() if ending == "login" else client.close())
    was_closed = slow.is_closed()
    slow.terminate()  # a leaked request would block the end of the event loop
    assert was_closed
