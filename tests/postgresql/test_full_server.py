"""A takeover needs no login, so it works on a server or pooler that another program has filled."""

import asyncio
import contextlib
import time
from pathlib import Path

import asyncpg
import pytest

from bench.harness.ports import free_ports
from examples.carts import AddItem, Cart
from node import ActorSystem, Singleton, command
from node.management.checklist.shared_database import JOURNAL_CONNECTIONS, LEASE_CONNECTIONS
from tests.docs.pages import block, page
from tests.postgresql.requests import PATIENCE_S, acquire, renew, until
from tests.support.servers.pgbouncer import PgBouncer
from tests.support.servers.postgresql import Postgresql

pytestmark = [pytest.mark.postgresql, pytest.mark.core, pytest.mark.linux("reads /proc")]

PAGE = "docs/postgresql.md"
ROOM = 47
PER_MEMBER = LEASE_CONNECTIONS + JOURNAL_CONNECTIONS
ESTABLISHED = "01"


class Tally(Singleton[int], name="full-server.tally"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


@pytest.fixture(scope="module")
def own_server():
    with Postgresql(tcp=True) as server:
        server.ask("CREATE ROLE web LOGIN")
        yield server


async def fill(stack, url=None, **login):
    """Keep as many connections as can be opened, and return their number."""
    for count in range(200):
        try:
            connection = await asyncpg.connect(url, database="app", ssl=False, **login)
        except asyncpg.TooManyConnectionsError, asyncpg.ProtocolViolationError:
            return count
        stack.callback(connection.terminate)
    pytest.fail("there is no limit")


def connections_to(port):
    """Return the local addresses of the open TCP connections to `port`."""
    rows = (line.split() for line in Path("/proc/net/tcp").read_text().splitlines()[1:])
    return {row[1] for row in rows if row[2].endswith(f":{port:04X}") and row[3] == ESTABLISHED}


async def until_settled(port, count):
    """Wait for `count` connections that are not being replaced, as they are after a restart."""
    since = {}

    def is_settled():
        found = frozenset(connections_to(port))
        first_seen_at = since.setdefault(found, time.monotonic())
        return len(found) == count and time.monotonic() > first_seen_at + 2

    await until(is_settled)


@pytest.mark.parametrize(
    ("route", "restarted", "full"),
    [
        ("direct", "server", "server"),
        ("pooled", "nothing", "pooler"),
        ("pooled", "pooler", "pooler"),
        ("pooled", "server", "server"),
    ],
)
async def test_successor_renews_its_lease_and_commits(own_server, schema, route, restarted, full):
    async with contextlib.AsyncExitStack() as stack:
        pooler = stack.enter_context(PgBouncer(own_server))
        port = pooler.port if route == "pooled" else own_server.port
        url = own_server.url(f"schema={schema}", port=port)
        # With seeds, because discovery's writes would open the connection for renewals.
        ports, members = free_ports(2), []
        options = {"seeds": [f"127.0.0.1:{ports[0]}"], "lease": url, "journal": url}
        for each in ports:
            member = ActorSystem(port=each, cluster_name="shop", lease_ttl_s=9, **options)
            members.append(await stack.enter_async_context(member))
            member.host(Tally)
            add = member.singleton(Tally).add.options(timeout_s=PATIENCE_S)
            assert await add() == len(members)
        await until_settled(port, 2 * PER_MEMBER)
        if restarted != "nothing":
            await asyncio.to_thread((pooler if restarted == "pooler" else own_server).restart)
            await until_settled(port, 2 * PER_MEMBER)

        if full == "pooler":
            await fill(stack, own_server.url(port=port))
        else:
            await fill(stack, host=own_server.host, port=own_server.port, user="web")
        move = members[0].cluster.singleton.move
        host = await move(type_name="full-server.tally", timeout_s=PATIENCE_S)
        (successor,) = (each for each in members if each.cluster.self_id.address == host)
        ((lease,),) = successor.leases.by_name().values()
        renewals = lease.counts["renewals"]
        assert await add() == 3
        await until(lambda: lease.counts["renewals"] > renewals)


async def test_member_without_a_shard_takes_over_remembered_entities(own_server, schema):
    started = asyncio.Queue()

    class Reporting(Cart):
        def pre_start(self):
            started.put_nowait(None)

    async with contextlib.AsyncExitStack() as stack, asyncio.timeout(3 * PATIENCE_S):
        url, ports, members = own_server.url(f"schema={schema}"), free_ports(2), []
        for port in ports:
            member = ActorSystem(port=port, seeds=[f"127.0.0.1:{ports[0]}"])
            members.append(await stack.enter_async_context(member))
            carts = member.cluster.sharding.start(
                type_name="cart", actor=Reporting, shard_count=1, remember=url
            )
        carts.tell(AddItem("c-1", "book"))
        await started.get()
        await until_settled(own_server.port, 2)
        # Not `fill`, because the member that leaves would make room.
        stack.callback(own_server.ask, "ALTER ROLE app CONNECTION LIMIT -1")
        own_server.ask("ALTER ROLE app CONNECTION LIMIT 0")
        (host,) = (each for each in members if each.cluster.sharding.state()[0]["here"])
        await host.leave()
        await started.get()


async def test_a_store_that_only_reads_keeps_the_connection_for_its_renewals(
    own_server, schema, open_store
):
    """So does a member that hosts no singleton, whose discovery only reads."""
    standby = open_store(own_server.url(f"schema={schema}"))
    await standby.read("job")
    await until_settled(own_server.port, LEASE_CONNECTIONS)
    with contextlib.ExitStack() as stack:
        await fill(stack, host=own_server.host, port=own_server.port, user="web")
        await renew(standby, await acquire(standby))


async def test_limit_of_the_page_keeps_room_for_the_members(own_server):
    assert f"keep {ROOM} for the role `app`" in page(PAGE)
    others = "SELECT count(*) FROM pg_stat_activity WHERE usename IN ('app', 'web')"
    await until(lambda: own_server.ask(others) == ["0"])
    login = {"host": own_server.host, "port": own_server.port}
    with contextlib.ExitStack() as stack:
        stack.callback(own_server.ask, "ALTER ROLE web CONNECTION LIMIT -1")
        own_server.ask(block(PAGE, "limit-other-roles"))
        await fill(stack, **login, user="web")
        assert await fill(stack, **login, user="app") == ROOM
