"""The tests that every database of projection positions must pass."""

import asyncio
from types import SimpleNamespace

import pytest

from node import ActorSystem, Entry, Page
from node.services.projections.positions import DatabasePositions, Progress, open_database
from tests.node.persistence.accounts import Account, Deposit, Deposited
from tests.node.services.projections import views

START, ONE, TWO = (Progress("account", position) for position in (0, 1, 1 << 60))
PAGE = Page([Entry("1", 1, Deposited(5))])


class StoreContract:
    """Needs a fixture `url`."""

    @pytest.fixture
    async def connect(self, url):
        opened = []

        def connect(name="totals", timeout_s=60):
            database = open_database(url, SimpleNamespace(stand_in_database=None), timeout_s)
            opened.append(DatabasePositions(database, "tenure", name))
            return opened[-1]

        yield connect
        for each in opened:
            await each.close()

    @pytest.fixture
    async def positions(self, connect):
        positions = connect()
        assert await positions.load() == Progress()
        assert await positions.replace(Progress(), START, views.reset, [])
        return positions

    async def total(self, positions):
        async with positions._database.transaction() as database:
            return await database.fetchval("SELECT sum(cents) FROM totals")

    async def test_only_one_of_two_instances_commits_a_page(self, connect, positions):
        other, is_inside, may_end = connect(), asyncio.Event(), asyncio.Event()

        async def waits(database):
            is_inside.set()
            await may_end.wait()

        assert not await other.replace(Progress(), START, views.reset, [])
        first = asyncio.create_task(positions.replace(START, TWO, views.Flawed(waits), [PAGE]))
        await is_inside.wait()
        second = asyncio.create_task(other.replace(START, ONE, views.add, [PAGE]))
        await asyncio.wait([second], timeout=0.05)
        may_end.set()
        assert (await first, await second, await other.load()) == (True, False, TWO)
        assert (await self.total(other), await connect("other").load()) == (5, Progress())
        await other.forget()
        assert not await positions.replace(TWO, ONE, views.add, [PAGE])

    @pytest.mark.parametrize(
        "flaw", [views.raises, views.hangs, views.commits, views.rolls_back, views.hides_an_error]
    )
    async def test_a_failed_page_leaves_nothing(self, connect, positions, flaw):
        with pytest.raises(Exception, match=r"on purpose|transaction|^$"):
            async with asyncio.timeout(0.1 if flaw is views.hangs else 60):
                await positions.replace(START, ONE, views.Flawed(flaw), [PAGE])
        assert (await connect().load(), await self.total(positions)) == (START, None)
        assert await positions.replace(START, ONE, views.add, [PAGE])
        assert await self.total(positions) == 5

    async def test_a_member_keeps_a_read_model_in_the_database_of_its_journal(self, url, connect):
        for total in (5, 10):
            async with ActorSystem(port=0, found=True, journal=url) as system:
                cluster = system.cluster
                accounts = cluster.sharding.start(type_name="account", actor=Account, shard_count=1)
                view = cluster.projections.start(
                    name="totals", source=accounts, handler=views.add, reset=views.reset, store=url
                )
                await accounts["1"].ask(Deposit(5), 60)
                await view.caught_up(60)
                assert await self.total(connect()) == total
                await view.rebuild()
                await view.caught_up(60)
                assert await self.total(connect()) == total
