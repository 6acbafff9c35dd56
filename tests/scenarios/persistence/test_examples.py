"""The scheduler and projection examples on a simulated cluster."""

import sqlite3
from contextlib import closing

import pytest

from examples import scheduler
from examples.scheduler import projection
from node import Settings
from node.testkit import World


class FlakyGateway(scheduler.Gateway):
    """The real gateway. The reply to its first payment is lost."""

    has_failed = False

    def charge(self, customer, cents, *, key):
        payment = super().charge(customer, cents, key=key)
        if not self.has_failed:
            self.has_failed = True
            raise ConnectionError("the gateway did not reply")
        return payment


@pytest.mark.parametrize("interrupt", [False, True])
def test_invoices_are_charged_once_through_a_lost_reply_and_a_partition(tmp_path, interrupt):
    gateway = FlakyGateway(str(tmp_path / "gateway.db"))

    def setup(system):
        scheduler.start(system, gateway)
        projection.start(system)

    def charged(node):
        page = world.run(world.system(node).journal.read("scheduler"), node=node)
        events = (entry.event for entry in page.entries)
        return sorted(event.cents for event in events if isinstance(event, scheduler.Charged))

    settings = Settings(protection="downing+lease", lease="sqlite:leases.db", lease_ttl_s=3)
    with World(1, "a b c", settings=settings, setup=setup, interrupt=interrupt) as world:
        world.until_all_up().run_for(s=3)
        assert 0 < len(charged("a")) < 5
        host = next(n.name for n in world.running if n.system.journal_state()["actors"])
        others = [name for name in "abc" if name != host]
        world.partition(f"{host} | {' '.join(others)}")
        world.run_for(s=25)
        assert charged(others[0]) == [100, 200, 300, 400, 500]
        revenue = world.database(projection.STORE).execute("SELECT * FROM revenue")
        assert dict(revenue) == {"a": 600, "b": 900}
    with closing(sqlite3.connect(tmp_path / "gateway.db")) as database:
        totals = "SELECT count(*), sum(cents), max(requests) > 1 FROM payments"
        assert database.execute(totals).fetchone() == (5, 1500, True)
