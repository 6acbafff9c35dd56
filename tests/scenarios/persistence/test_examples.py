"""The scheduler and projection examples on a simulated cluster."""

import asyncio
import sqlite3
from contextlib import closing

import pytest

from examples import projection, scheduler
from node import Settings
from node.testkit import World

TOTALS = [("a", 600), ("b", 900)]


class InlineGateway(scheduler.Gateway):
    """The real gateway without its thread. Its first request fails, and replies are slow."""

    is_down = True

    async def charge(self, customer, cents, *, key):
        if self.is_down:
            self.is_down = False
            raise ConnectionError("the gateway is down")
        payment = self._charge(customer, cents, key)
        await asyncio.sleep(0.5)
        return payment


@pytest.fixture
def world(tmp_path):
    gateway = InlineGateway(str(tmp_path / "gateway.db"))

    def setup(system):
        system.spawn(scheduler.Billing, scheduler.start(system, gateway))

    settings = Settings(protection="downing+lease", lease="sqlite:leases.db", lease_ttl_s=3)
    with World(1, "a b c", settings=settings, setup=setup) as made:
        made.until_all_up()
        yield made


@pytest.fixture
def database():
    with closing(sqlite3.connect(":memory:")) as opened:
        yield opened


def totals(world, database, node="a"):
    world.run(projection.catch_up(world.system(node), database, limit=3), node=node)
    return database.execute("SELECT * FROM revenue ORDER BY customer").fetchall()


def test_jobs_are_charged_once_through_an_outage_and_a_partition(world, database, tmp_path):
    world.run_for(s=3)
    assert totals(world, database) not in ([], TOTALS)
    host = next(n.name for n in world.running if n.system.journal_state()["actors"])
    others = [name for name in "abc" if name != host]
    world.partition(f"{host} | {' '.join(others)}")
    world.run_for(s=25)
    assert totals(world, database, others[0]) == TOTALS
    with closing(sqlite3.connect(tmp_path / "gateway.db")) as gateway:
        assert gateway.execute("SELECT count(*), sum(cents) FROM payments").fetchone() == (5, 1500)


def test_a_projection_counts_neither_a_failed_nor_a_repeated_page(world, database):
    world.run_for(s=10)
    database.executescript(
        f"{projection.SCHEMA} CREATE TRIGGER fails BEFORE UPDATE ON revenue "
        "BEGIN SELECT raise(ABORT, 'disk full'); END"
    )
    with pytest.raises(sqlite3.IntegrityError, match="disk full"):
        totals(world, database)
    database.execute("DROP TRIGGER fails")
    assert totals(world, database) == TOTALS
    projection.store(database, 0, world.run(world.system("a").journal.read("scheduler")))
    assert totals(world, database) == TOTALS
