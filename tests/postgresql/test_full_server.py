"""A takeover on a server that another program has filled, with and without the page's remedy."""

import contextlib

import asyncpg
import pytest

from lease import LeaseUnavailableError
from tests.docs.pages import block, page
from tests.postgresql.requests import acquire, renew
from tests.support.servers.postgresql import Postgresql

pytestmark = [pytest.mark.postgresql, pytest.mark.slow, pytest.mark.core]

PAGE = "docs/postgresql.md"
ROOM = 47


@pytest.fixture
def own_server():
    with Postgresql(tcp=True) as server:
        server.ask("CREATE ROLE web LOGIN")
        yield server


async def fill(stack, server, role):
    """Keep as many connections as the role may open, and return their number."""
    for count in range(200):
        try:
            connection = await asyncpg.connect(
                host=server.host, port=server.port, user=role, database="app"
            )
        except asyncpg.TooManyConnectionsError:
            return count
        stack.callback(connection.terminate)
    pytest.fail("the server has no limit")


async def test_standby_acquires_a_lease_on_a_full_server_but_cannot_renew_it(
    own_server, open_store
):
    standby = open_store(own_server.url())
    await standby.read("job")
    with contextlib.ExitStack() as stack:
        await fill(stack, own_server, "web")
        held = await acquire(standby)
        with pytest.raises(LeaseUnavailableError, match="TooManyConnectionsError"):
            await renew(standby, held)


async def test_limit_of_the_page_keeps_room_for_the_members(own_server, open_store):
    assert f"keep {ROOM} for the role `app`" in page(PAGE)
    own_server.ask(block(PAGE, "limit-other-roles"))
    standby = open_store(own_server.url())
    await standby.read("job")
    with contextlib.ExitStack() as stack:
        await fill(stack, own_server, "web")
        await renew(standby, await acquire(standby))
        assert await fill(stack, own_server, "app") == ROOM - 2  # the standby has two
