"""The examples of deleting and querying in docs/stored-data.md."""

import sqlite3

import pytest

from node.testkit import World
from tests.docs.pages import block, load

PAGE = "docs/stored-data.md"


@pytest.mark.slow
@pytest.mark.skipif(sqlite3.sqlite_version_info < (3, 38), reason="the query uses ->>")
def test_a_customer_is_listed_until_its_trial_ends():
    app = load(PAGE, "erase", "table")
    with World(1, "a", setup=app.setup).until_all_up() as world:
        customers = world.system().entities(app.Customer)

        def trials():
            world.run(world.system().cluster.projections.get("table.customers").caught_up())
            return world.database().execute(block(PAGE, "trials")).fetchall()

        for name in ("ann", "bob"):
            world.run(customers[name].start_trial())
        assert trials() == [("ann",), ("bob",)]
        world.run(customers["bob"].choose("gold"))
        assert trials() == [("ann",)]
        world.skip(s=31 * 86_400)
        with pytest.raises(app.UnknownCustomerError):
            world.run(customers["ann"].choose("gold"))
        assert trials() == []
        assert world.database().execute("SELECT id FROM customers").fetchall() == [("bob",)]


def test_deleting_old_customers_can_be_repeated():
    app = load(PAGE, "erase", "sweep")
    with World(1, "a", setup=[app.Customer]).until_all_up() as world:
        client = world.client("web")
        customers = client.entities(app.Customer)

        async def stored():
            return [each async for each in customers.ids()]

        for name in ("ann", "bob"):
            world.run(customers[name].start_trial(), node="web")
        for _ in range(2):
            world.run(app.delete_customers(client, ["ann"]), node="web")
            assert world.run(stored(), node="web") == ["bob"]
        world.run(customers["ann"].start_trial(), node="web")
        assert world.run(stored(), node="web") == ["ann", "bob"]
