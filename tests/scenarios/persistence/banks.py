"""A cluster that projects its accounts, and the means to erase one or find a stuck entry."""

from node import Settings
from node.testkit import World
from tests.node.persistence.accounts import Account, Deposit
from tests.node.services.projections import views

STORE = "postgresql://app@db.invalid/views"


class Bank(World):
    def __init__(self, nodes="a", level="downing", actor=Account, seed=1, **options):
        super().__init__(seed, nodes, settings=Settings(protection=level), setup=self.set_up)
        self.options = {"handler": views.add, "reset": views.reset, "store": STORE, **options}
        self.actor, self.accounts, self.handles = actor, {}, {}

    def set_up(self, system):
        name, cluster = system.settings.name, system.cluster
        source = cluster.sharding.start(type_name="account", actor=self.actor, shard_count=6)
        self.accounts[name] = source
        self.handles[name] = cluster.projections.start(name="totals", source=source, **self.options)

    def deposit(self, entity_id, amount, node="a"):
        return self.run(self.accounts[node][entity_id].ask(Deposit(amount), 30), node=node)

    def totals(self, node="a"):
        self.run(self.handles[node].caught_up(90), node=node)
        return self.stored()

    def stored(self):
        return dict(self.database(STORE).execute("SELECT * FROM totals"))

    def status(self, node="a"):
        return self.run(self.handles[node].status(), node=node)

    def hosts(self):
        return [n.name for n in self.running if n.call(n.system.cluster.projections.state)]

    def isolate(self, name):
        self.partition(f"{name} | {' '.join(n.name for n in self if n.name != name)}")

    def readers(self):
        return self.run(self.journal.readers("tenure", "account"))


class Forgetting(Account):
    snapshot_every, retain_events = 2, 0


def erase(bank, entity_id):
    bank.run(bank.system("a").journal.erase("account", entity_id))


def stuck_at(bank, node="a"):
    status = bank.status(node)
    return status.entity_id, status.seq, status.is_erasure
