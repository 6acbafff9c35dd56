"""An erased entity leaves only the rows that the manual lists, and a limit's key leaves none."""

from collections import Counter
from datetime import timedelta

import pytest

from node import DurableMap, Entity, Feed, Limit, Run, command, job
from node.journal.rows import STREAM_TABLES
from node.services.limits.bounds import DECLARED, TYPE_NAME
from node.testkit import World

pytestmark = pytest.mark.slow
DAY_S = 86_400


class Stock(Entity[int], name="remains.stock", shard_count=2):
    @command
    def reserve(self, order_id: str) -> None:
        order = self.context.entities(Order)[order_id]
        self.outbox.send(order, order.note.message())


class Order(Entity[int], name="remains.order", shard_count=2, history=timedelta(days=30)):
    notes = DurableMap[int, str]()
    news = Feed[str]()

    def __init__(self, entity_id, limit):
        self.id = entity_id
        self.limit = limit

    @command
    def place(self) -> None:
        stock = self.context.entities(Stock)["main"]
        self.outbox.send(stock, stock.reserve.message(self.id))
        self.settle.enqueue("settle")

    @command
    def note(self) -> int:
        self.state += 1
        self.notes[self.state] = "reserved"
        self.news.publish("reserved")
        return self.state

    @job
    async def settle(self, run: Run) -> None:
        stock = self.context.entities(Stock)["main"]
        await run.limited(self.limit, key=self.id).step("reserve", stock.reserve, self.id)
        await run.wait("approval", lambda: self.state < 0)

    @command
    def delete(self) -> None:
        self.erase()


@pytest.fixture
def world():
    def setup(system):
        system.host(Order, Limit("remains", running=1), table="orders")
        system.host(Stock)

    with World(1, "a", setup=setup) as started:
        yield started.until_all_up()
    DECLARED.clear()


def place_and_erase(world, order_id, *, is_own=True):
    order = world.system().entities(Order)[order_id]
    world.run(order.place())
    world.run_for(s=5)
    assert world.run(order.note()) == 3
    world.run(order.delete() if is_own else world.system().journal.erase("remains.order", order_id))


def settle(world):
    world.skip(s=2 * DAY_S)
    world.run_for(s=200)


def rows(world):
    memory, tables = world.journal._memory, ("streams", "erasures", *STREAM_TABLES)

    def count(table):
        return memory.execute(f"SELECT count(*) FROM tenure_journal_{table}").fetchone()[0]

    return memory.transact(lambda: Counter({table: count(table) for table in tables}))


def ledgers(world):
    return [head.name.entity_id for head in world.run(world.journal.streams("tenure", TYPE_NAME))]


@pytest.mark.parametrize(
    ("is_own", "values"), [pytest.param(True, 4, marks=pytest.mark.core), (False, 3)]
)
def test_only_the_listed_rows_stay(world, is_own, values):
    place_and_erase(world, "first")
    settle(world)
    before = rows(world)
    place_and_erase(world, "second", is_own=is_own)
    settle(world)
    assert rows(world) - before == {"streams": 1, "erasures": 1, "values": values}
    assert ledgers(world) == [b"remains"]


@pytest.mark.core
@pytest.mark.parametrize("later_s", [0, 7200])
def test_a_removed_key_is_not_taken_for_a_loss_and_can_return(world, later_s):
    place_and_erase(world, "ann")
    world.run_for(s=100)
    world.run(world.journal.expire_receipts(0))
    world.run_for(s=200)
    assert ledgers(world) == [b"remains"]
    world.skip(s=later_s)
    world.journal_faults("a").lost_requests = 1
    world.run_for(s=30)
    place_and_erase(world, "ann")
    assert not world.system().counters()["journal: went back"]


class Draft(Entity[int], name="remains.draft", shard_count=2):
    @command
    def edit(self) -> None:
        self.state += 1

    @command
    def delete(self) -> None:
        self.erase()


@pytest.mark.core
def test_an_erased_entity_without_other_rows_keeps_its_stream_and_its_notice():
    with World(1, "a", setup=[Draft]) as world:
        draft = world.until_all_up().system().entities(Draft)["1"]
        world.run(draft.edit())
        world.run(draft.delete())
        settle(world)
        (head,) = world.run(world.journal.streams("tenure", "remains.draft"))
        assert head.seq == head.erased > 0
        assert rows(world)["erasures"] == 1
