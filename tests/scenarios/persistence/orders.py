"""An application with history and a table, and a meter of the entities that a journal reads."""

import asyncio
from collections import Counter
from datetime import timedelta

from node import Ask, DurableActor, DurableMap, message, on

TYPE = "walks.order"


@message("walks.change")
class Change(Ask[None]):
    amount: int = 0
    note: str = ""


class Plain(DurableActor[int]):
    notes = DurableMap[str, str]()

    @on(Change)
    def change(self, request):
        self.state += request.amount
        if request.note:
            self.notes["last"] = request.note


class Order(Plain, history=timedelta(days=8)):
    pass


def hosting(actor=Order, table="orders"):
    def setup(system):
        source = system.cluster.sharding.start(type_name=TYPE, actor=actor, shard_count=6)
        if table:
            system.cluster.projections.table(name=table, source=source)

    return setup


def ids(count):
    return [f"{number:03}" for number in range(count)]


async def change(system, entity_ids, amount=1, note="new"):
    orders = system.cluster.sharding.get(TYPE)
    await asyncio.gather(*(orders[each].ask(Change(amount, note), 60) for each in entity_ids))


def count_reads(monkeypatch, journal_class):
    """Return a counter of the ranges that are read, by id.

    The audit of a table is shrunk to one entity at a start, because its pages would cover a test's.
    """
    reads = Counter()
    values = journal_class.values

    def counted(journal, ranges):
        names = (each.head.name for each in ranges)
        reads.update(name.entity_id.decode() for name in names if name.type_name == TYPE)
        return values(journal, ranges)

    monkeypatch.setattr(journal_class, "values", counted)
    monkeypatch.setattr("node.services.projections.sweeps.SAMPLED", 1, raising=False)
    monkeypatch.setattr("node.services.projections.upkeep.AUDIT_PAUSE_S", 1e9)
    return reads
