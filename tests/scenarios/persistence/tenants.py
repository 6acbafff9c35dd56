"""An application with a table."""

import json
from dataclasses import dataclass, field
from decimal import Decimal

from node import DurableMap, Entity, command, query


@dataclass
class Account:
    price: Decimal = Decimal(0)
    old: dict[str, str] = field(default_factory=dict)


class Tenant(Entity[Account], name="tables.tenant", shard_count=4):
    invoices = DurableMap[str, str]()

    @command
    def run(self, code: str) -> None:
        exec(code, {"self": self, "Decimal": Decimal})

    @query
    def entries(self) -> dict[str, str] | None:
        return dict(self.invoices) if self.exists else None


def with_table(system):
    return system.host(Tenant, table="tenants")


def maps_in(states, entries):
    """Turn the rows of both tables into a dict of dicts. An orphaned entry raises."""
    found = {row[0]: {} for row in states}
    for entity_id, key, value in entries:
        found[entity_id][key] = json.loads(value)
    return found
