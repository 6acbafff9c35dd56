"""The examples of deleting and querying in docs/stored-data.md."""

import sqlite3

import pytest

from node.testkit import World
from tests.docs.pages import block, load

PAGE = "docs/stored-data.md"


@pytest.mark.slow
@pytest.mark.skipif(sqlite3.sqlite_version_info < (3, 38), reason="the query uses ->>")
def test_an_overdue_customer_is_listed_until_its_trial_expires():
    app = load(PAGE, "erase", "table")
    with World(1, "a", setup=app.setup).until_all_up() as world:
        ann = world.system().entities(app.Customer)["ann"]

        def overdue():
            world.run(world.system().cluster.projections.get("table.customers").caught_up())
            return world.database().execute(block(PAGE, "overdue")).fetchall()

        world.run(ann.start_trial("Ann"))
        for month, status in enumerate(["overdue", "paid", "overdue"]):
            world.run(ann.record(str(month), app.Bill(250, status)))
        assert overdue() == [("ann", 500)]
        world.skip(s=31 * 86_400)
        with pytest.raises(app.UnknownCustomerError):
            world.run(ann.record("3", app.Bill(1, "overdue")))
        assert overdue() == []
