"""Erasing commands and tables beside the latest release, in an upgrade and across a rollback."""

import asyncio
import contextlib
import os
import sys
from collections import defaultdict

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from node import ActorSystem
from tests.compat import release, tables_app
from tests.compat.journals import url as url
from tests.postgresql.conftest import schema
from tests.scenarios.persistence.tenants import with_table
from tests.support.rolling_upgrade import Deployment, old_source, version_of
from tests.support.tables import fetch, maps, member
from tests.support.waiting import PATIENCE_S

__all__ = ["old_source", "schema"]

pytestmark = pytest.mark.slow
PROGRAM = """
import asyncio, sys
from node import ActorSystem
from tests.scenarios.persistence.tenants import Tenant

async def main():
    journal, port = sys.argv[1], int(sys.argv[2])
    async with ActorSystem(port=port, found=True, journal=journal, protection="none") as system:
        tenants = system.host(Tenant)
        for each in "abcdefgh":
            await tenants[each].run(sys.argv[3])
        print("ready", flush=True)
        await asyncio.to_thread(sys.stdin.read)

asyncio.run(main())
"""


@contextlib.asynccontextmanager
async def old_member(source, url, code):
    """Yield the address of a member that has run `code` in eight entities."""
    port, pipe = free_port(), asyncio.subprocess.PIPE
    command = sys.executable, "-c", PROGRAM, url, str(port), code
    variables = os.environ | release.environment(source)
    process = await asyncio.create_subprocess_exec(*command, env=variables, stdin=pipe, stdout=pipe)
    try:
        assert await asyncio.wait_for(process.stdout.readline(), PATIENCE_S) == b"ready\n"
        yield f"127.0.0.1:{port}"
    finally:
        process.stdin.close()
        await process.communicate()


async def test_a_table_follows_both_releases_and_an_erasure_outlasts_a_rollback(url, tmp_path):
    source = release.extract(tmp_path, release.LATEST)
    async with (
        old_member(source, url, "self.invoices['k'] = 'old'") as seed,
        ActorSystem(port=0, seeds=[seed], journal=url, protection="none") as system,
    ):
        tenants = with_table(system)
        assert await maps(system) == {each: {"k": "old"} for each in "abcdefgh"}
        for each in "abcdefgh":
            await tenants[each].run("self.invoices['k'] = 'mix'")
        assert await maps(system) == {each: {"k": "mix"} for each in "abcdefgh"}
    async with member(url) as system:
        tenants = with_table(system)
        for each in "abcdefgh":
            await tenants[each].run("self.invoices['k'] = 'new'; self.state.price += 1")
        await tenants["a"].run("self.erase()")
        assert await maps(system) == {each: {"k": "new"} for each in "bcdefgh"}
    report = "self.invoices['k'] = f'{self.state.price} {len(self.invoices)}'"
    async with old_member(source, url, report):
        pass
    async with member(url) as system:
        with_table(system)
        assert await maps(system) == {each: {"k": "1 1"} for each in "bcdefgh"} | {
            "a": {"k": "0 0"}
        }


@pytest.mark.parametrize(
    "url",
    ["sqlite", pytest.param("postgresql", marks=[pytest.mark.postgresql, pytest.mark.core])],
    indirect=True,
)
def test_tables_and_referring_rows_survive_a_rolling_upgrade_under_load(url, old_source, tmp_path):
    """The oldest member writes the table, so each release writes it beside the other's entities."""

    def sql(text):
        return asyncio.run(fetch(url, text))

    def last_rounds(since=0):
        return {each["shop"]: each["rounds"] for each in cluster.named("restocked", since)}

    def wait_for_whole_maps():
        """Wait until the table has two more rounds of each shop, of which one replaces its map."""
        since = len(cluster.read_events())
        count = len(cluster.clients) * tables_app.SHOPS_PER_CLIENT
        cluster.wait("every shop is restocked", lambda: len(last_rounds(since)) == count)
        wanted = {shop: rounds + 2 for shop, rounds in last_rounds().items()}

        def has_rounds():
            if not sql(has_table):
                return False
            found = dict(sql("SELECT id, state FROM shops"))
            return all(int(found.get(shop, 0)) >= rounds for shop, rounds in wanted.items())

        cluster.wait("the table follows", has_rounds)

    async def read_entities(ids):
        async with tables_app.connect(seeds) as client:
            found = {each: await client.entities(tables_app.Shop)[each].contents() for each in ids}
        return {each: contents for each, contents in found.items() if contents is not None}

    def read_tables():
        entries = defaultdict(dict)
        for shop, product, price in sql("SELECT * FROM shops_map"):
            entries[shop][product] = int(price)
        states = {shop: int(state) for shop, state in sql("SELECT id, state FROM shops")}
        return {shop: (states.get(shop), entries[shop]) for shop in {*states, *entries}}

    has_table = (
        "SELECT 1 FROM sqlite_master WHERE name = 'shops'"
        if url.startswith("sqlite:")
        else "SELECT 1 WHERE to_regclass('shops') IS NOT NULL"
    )
    flags = [f"--store={url}", f"--journal={url}", "--cluster-name=tenure"]
    with Members(tmp_path) as members:
        cluster = Deployment(members, old_source, flags, application=tables_app, has_seeds=False)
        for slot in "abc":
            cluster.start(slot, "old")
        seeds = [each.address for each in cluster.running.values()]
        for version in ("old", "new"):
            cluster.start_client(version, seeds)
        wait_for_whole_maps()
        key = "FOREIGN KEY (shop, product) REFERENCES shops_map ON DELETE CASCADE"
        sql(f"CREATE TABLE offers (shop text, product text, {key})")
        offers = {(shop, product) for shop in last_rounds() for product in tables_app.STAPLES}
        insert = f"INSERT INTO offers VALUES {', '.join(map(repr, offers))}"
        # The old release deletes and inserts again the rows to which none refers yet. An insert
        # that has waited for such a deletion fails, so this one waits for the whole page.
        after_page = f"DO $$ BEGIN LOCK shops_map IN SHARE MODE; {insert}; END $$"
        sql(insert if url.startswith("sqlite:") else after_page)
        for slot, version in [("a", "new"), ("b", "new"), ("c", "new"), ("c", "old")]:
            wait_for_whole_maps()
            cluster.terminate(slot)
            cluster.start(slot, version)
        wait_for_whole_maps()
        cluster.stop_clients()

        rounds = last_rounds()
        entities = asyncio.run(read_entities([*rounds, *(f"{shop}-stall" for shop in rounds)]))
        assert {shop: entities[shop][0] for shop in rounds} == rounds
        cluster.wait("the tables equal the entities", lambda: read_tables() == entities)
        assert sql("SELECT id FROM shops WHERE error IS NOT NULL") == []
        assert set(sql("SELECT * FROM offers")) == offers
        cluster.terminate(*"cba")
    assert {(version_of(each["member"]), *each["sources"]) for each in cluster.named("exited")} == {
        (version, str(source)) for version, source in cluster.sources.items()
    }
