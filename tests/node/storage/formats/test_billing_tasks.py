"""Three maintenance tasks of a billing service, each a release of at most ten new lines."""

import difflib
from datetime import UTC, datetime, timedelta

import pytest

from node.testkit import World
from tests.node.persistence.tenants import Releases

FIRST = """
from dataclasses import replace

class RefusedError(DomainError, name="billing-tasks.refused"):
    pass

@dataclass(frozen=True)
class Invoice:
    cents: int
    units: int
    status: str = "open"

@dataclass
class Account:
    name: str = ""
    email: str = ""
    price: float = 0.0
    quota: int = 0
    used: int = 0

class T(Entity[Account], name="billing-tasks"):
    invoices = DurableMap[str, Invoice]()
    usage = Feed[int](keep=100)

    @command
    def register(self, account: Account) -> None:
        self.state = account
        self.reminders.cron("bill", "0 0 1 * *", self.bill.message())

    @command
    def bill(self) -> None:
        month = f"{self.context.wall_time():%Y-%m}"
        self.invoices[month] = Invoice(round(self.state.price * 100), self.state.used)
        self.state.used = 0
        self.usage.publish(0)
        self.collect.start(month)

    @job(attempts=None)
    async def collect(self, run: Run) -> None:
        if self.state.name.startswith("broke"):
            raise RefusedError

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        status = "paid" if ended.outcome == "done" else "overdue"
        self.invoices[ended.key] = replace(self.invoices[ended.key], status=status)

def setup(system):
    system.host(T)
"""

TO_CENTS = {
    "price: float = 0.0": "price: int = 0",
    "round(self.state.price * 100)": "self.state.price",
    'class T(Entity[Account], name="billing-tasks"):': """
@dataclass
class AccountV1(Account):
    price: float = 0.0

def from_v1(old: AccountV1) -> Account:
    return Account(old.name, old.email, round(old.price * 100), old.quota, old.used)

class T(Entity[Account], name="billing-tasks", upgrades=[from_v1]):""",
}
LIST_OVERDUE = {
    "system.host(T)": '''system.host(T, table="tenants")

OVERDUE = """SELECT id, sum(CAST(value ->> 'cents' AS bigint)) FROM tenants_map
    WHERE value ->> 'status' = 'overdue' GROUP BY id ORDER BY id"""'''
}
DELETE = {
    "def setup": """
    @command
    def delete(self) -> None:
        self.erase()

def setup"""
}


@pytest.mark.slow
def test_cents_overdue_tenants_and_deletion(tmp_path):
    def deploy(changes):
        """Return the number of added or changed lines."""
        nonlocal source
        before = source.splitlines()
        for old, new in changes.items():
            source = source.replace(old, new)
        releases.deploy(source)
        lines = difflib.ndiff(before, source.splitlines())
        return sum(line.strip().startswith("+ ") for line in lines)

    def overdue():
        world.run_for(s=5)
        return world.database().execute(releases.app.OVERDUE).fetchall()

    source = FIRST
    with World(seed=1, nodes="a", wall_time=datetime(2027, 1, 31, tzinfo=UTC)) as world:
        releases = Releases(world, tmp_path)
        releases.deploy(source)
        for name in ("acme", "broke-1", "broke-2"):
            releases.call(name, "register", releases.app.Account(name, "", 19.99))
        world.skip(timedelta(days=2))
        assert deploy(TO_CENTS) == 8
        assert deploy(LIST_OVERDUE) == 3
        assert overdue() == [("broke-1", 1999), ("broke-2", 1999)]
        prices = world.database().execute("SELECT state ->> 'price' FROM tenants").fetchall()
        assert prices == [(1999,)] * 3
        assert deploy(DELETE) == 3
        releases.call("broke-1", "delete")
        world.skip(timedelta(days=30))
        assert overdue() == [("broke-2", 3998)]
        assert releases.stored("broke-1") is None
