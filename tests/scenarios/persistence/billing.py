"""A cluster that keeps a table of tenants, and a version that migrates their invoices."""

from node import Ask, DurableActor, DurableMap, message, on
from node.journal.store import Name
from node.testkit import World
from tests.scenarios.persistence.tenants import Account, Tenant, maps_in, with_table

FILL = "self.invoices.update({str(n): 'open' for n in range(%d)})"


class Billing(World):
    def __init__(self, setup=with_table, nodes="a", seed=1):
        super().__init__(seed, nodes, setup=setup, one_host=True)
        self.tenants = self.until_all_up().client("web").entities(Tenant)

    def do(self, entity_id, code):
        self.run(self.tenants[entity_id].run(code), node="web")

    def catch_up(self, name="table.tenants"):
        projection = self.system("a").cluster.projections.get(name)
        self.run(projection.caught_up(), node="a")

    def rows(self, query):
        self.catch_up()
        return self.database().execute(query).fetchall()

    def maps(self):
        return maps_in(self.rows("SELECT id FROM tenants"), self.rows("SELECT * FROM tenants_map"))

    def replace(self, node, setup):
        self.leave(node)
        self.setup = setup
        self.restart(node)
        self.until_all_up()


def name_of(entity_id):
    return Name("tenure", "tables.tenant", entity_id.encode())


def to_cents(old: Account) -> tuple[int, dict[str, str]]:
    if old.price < 0:
        raise ValueError("a negative price")
    return int(old.price * 100), old.old


def to_length(old: str) -> int:
    return len(old)


@message("tables.forget")
class Forget(Ask[None]):
    key: str


class Migrated(DurableActor[int], upgrades=[to_cents, DurableMap.upgrade(to_length)]):
    invoices = DurableMap[str, int]()

    @on(Forget)
    def forget(self, request):
        del self.invoices[request.key]


def migrated(system):
    source = system.cluster.sharding.start(type_name="tables.tenant", actor=Migrated, shard_count=4)
    system.cluster.projections.table(name="tenants", source=source)
