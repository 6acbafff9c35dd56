"""Stored walks on both stores, across restarts, a time under an earlier release, and a copy."""

import asyncio
import contextlib
import os
import subprocess
import sys

import pytest

from node.cli.entry import main
from node.journal.store import Name, Range
from node.storage.formats.history import Record
from tests.compat import release
from tests.compat.journals import url
from tests.postgresql.conftest import schema
from tests.scenarios.persistence.orders import TYPE, change, count_reads, hosting, ids
from tests.scenarios.persistence.plans import Buy, in_state, plan
from tests.support.tables import fetch, member
from tests.support.waiting import PATIENCE_S, until

__all__ = ["schema", "url"]

pytestmark = [pytest.mark.slow, pytest.mark.core]
IDS = ids(20)
PROGRAM = """
import asyncio, sys
from node import ActorSystem
from tests.scenarios.persistence.orders import TYPE, Order, Plain, change, hosting, ids

def scaled(old: int) -> int:
    return 10 * old

class Scaled(Order, upgrades=[scaled]):
    pass

async def main():
    async with ActorSystem(port=0, found=True, journal=sys.argv[1]) as system:
        hosting(Plain, None)(system)
        await change(system, ids(20), amount=0, note="old")
        await change(system, ["007"], note="")
        await system.journal.erase(TYPE, "019")

async def migrate():
    async with ActorSystem(port=0, found=True, journal=sys.argv[1]) as system:
        hosting(Scaled)(system)
        await system.cluster.projections.get("table.orders").caught_up()

asyncio.run(globals()[sys.argv[2]]())
"""
BUY_GOLD = """
import asyncio, sys
from node import ActorSystem
from tests.scenarios.persistence.plans import Buy, in_state, plan

async def main():
    async with ActorSystem(port=0, found=True, journal=sys.argv[1]) as system:
        accounts = system.cluster.sharding.start(type_name="account", actor=in_state(plan("GOLD")))
        await accounts["1"].ask(Buy("GOLD"), 60)

asyncio.run(main())
"""


@contextlib.asynccontextmanager
async def settled(url):
    """Yield a member that has ended its walks."""
    async with member(url) as system:
        hosting()(system)
        table = system.cluster.projections.get("table.orders")
        visits = system._runtime.persistence()._history._visits
        await until(lambda: TYPE in visits and len(visits[TYPE].shards) == 6)
        await table.caught_up(PATIENCE_S)
        yield system
        await table.caught_up(PATIENCE_S)


def journal_of(system):
    return system._runtime.persistence().client.journal


async def test_only_the_first_start_after_an_earlier_release_walks(url, tmp_path, monkeypatch):
    """Covers I-993."""

    async def run_old(function):
        command = [sys.executable, "-c", PROGRAM, url, function]
        await asyncio.to_thread(subprocess.run, command, env=old, check=True, timeout=PATIENCE_S)

    async def states(url):
        return sorted(int(state) for (state,) in await fetch(url, "SELECT state FROM orders"))

    old = os.environ | release.environment(release.extract(tmp_path))
    async with settled(url) as system:
        await change(system, IDS)
        reads = count_reads(monkeypatch, type(journal_of(system)))
    await run_old("main")
    async with settled(url) as system:
        assert await fetch(url, "SELECT value FROM orders_map") == [('"old"',)] * 19
        head = await journal_of(system).head(Name("tenure", TYPE, b"007"))
        (rows,) = await journal_of(system).values([Range(head, b"Ur", b"Us", 1)])
        assert Record.decode(rows[0][1]).next_seq == head.seq
    await run_old("migrate")
    assert await states(url) == [10] * 18 + [20]
    reads.clear()
    async with settled(url):
        assert await states(url) == [1] * 18 + [2]
        assert len(reads) >= 19
    reads.clear()
    async with settled(url):
        assert len(reads) <= 2  # the sample of the map, and that of the audit
    copy = f"sqlite://{tmp_path}/copy.db"
    assert await asyncio.to_thread(main, ["journal", "copy", url, copy]) == 0
    async with settled(copy):
        assert await states(copy) == [1] * 18 + [2]


async def test_a_stored_search_does_not_hide_what_an_earlier_release_writes(url, tmp_path):
    def host(system, *tiers):
        return system.cluster.sharding.start(type_name="account", actor=in_state(plan(*tiers)))

    async def stored(system, key):
        async with asyncio.timeout(PATIENCE_S):
            while not getattr(await journal_of(system).head(Name("tenure", "", key)), "seq", 0):
                await asyncio.sleep(0.02)

    async with member(url) as system:
        await host(system, "GOLD")["0"].ask(Buy(), PATIENCE_S)
        await stored(system, b"entities/account")
    async with member(url) as system:
        host(system)
        await stored(system, b"searches/entities/account")
    old = os.environ | release.environment(release.extract(tmp_path))
    command = [sys.executable, "-c", BUY_GOLD, url]
    await asyncio.to_thread(subprocess.run, command, env=old, check=True, timeout=PATIENCE_S)
    async with member(url) as system:
        host(system)
        await until(lambda: "no member 'GOLD'" in system.ready()[1])
