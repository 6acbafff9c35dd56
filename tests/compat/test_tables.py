"""Erasing commands and tables beside the latest release, and across a rollback to it."""

import asyncio
import contextlib
import os
import sys

import pytest

from bench.harness.ports import free_port
from node import ActorSystem
from tests.compat import release
from tests.postgresql.conftest import schema
from tests.scenarios.persistence.tenants import with_table
from tests.support.tables import maps, member
from tests.support.waiting import PATIENCE_S

__all__ = ["schema"]

pytestmark = pytest.mark.slow
PROGRAM = """
import asyncio, sys
from node import ActorSystem
from tests.scenarios.persistence.tenants import Tenant

async def main():
    async with ActorSystem(port=int(sys.argv[2]), found=True, journal=sys.argv[1]) as system:
        tenants = system.host(Tenant)
        for each in "abcdefgh":
            await tenants[each].run(sys.argv[3])
        print("ready", flush=True)
        await asyncio.to_thread(sys.stdin.read)

asyncio.run(main())
"""


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def url(request, tmp_path, schema):
    if request.param == "sqlite":
        return f"sqlite://{tmp_path}/journal.db"
    return request.getfixturevalue("server").url(f"schema={schema}")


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
