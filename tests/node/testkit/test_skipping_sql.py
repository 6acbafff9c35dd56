"""`World.skip` leaves out the polls of an idle `SqlOutbox`."""

import asyncio
from datetime import timedelta

from node import SqlOutbox
from node.storage.sql.sqlite import StandInTables
from node.testkit import World
from tests.support.sql_app import Book, Order, app

DAY_S = 24 * 3600


def test_days_take_few_polls_and_a_call_in_between_is_on_time(monkeypatch):
    exchange = StandInTables.exchange
    polls = []

    async def counted(self, request):
        polls.append(request)
        assert len(polls) < 1000
        return await exchange(self, request)

    async def send():
        await asyncio.sleep(0.05)  # so the poll that follows each jump has ended
        database.execute("BEGIN")
        await system.send_in(database, book.add.message(1))
        database.commit()
        await asyncio.sleep(10)
        return await book.values()

    async def script(run):
        await run.sleep("rest", DAY_S + 100)
        return await run.step("send", send)

    monkeypatch.setattr(StandInTables, "exchange", counted)
    monkeypatch.setattr(app, "script", script)
    with World(seed=1, nodes="a", setup=[Book, Order, SqlOutbox]) as world:
        system = world.until_all_up().system()
        database = world.database()
        book = system.entities(Book)["x"]
        order = system.entities(Order)["1"]
        world.run(order.begin())
        world.skip(s=timedelta(days=1.5))
        assert world.run(order.bill.result("bill")) == "[1]"
        assert world.failures == []
