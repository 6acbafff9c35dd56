"""examples/stream.py through faults that need a simulated clock, with a list in place of Redis.

tests/postgresql/test_stream_example.py has the real servers.
"""

import asyncio
import importlib
from datetime import timedelta

import pytest

from node.testkit import World
from tests.docs.movements import expected, movements, observed, position_of

pytestmark = [pytest.mark.core, pytest.mark.dev_extra]


class Broker:
    """`reads` has the position of each read that found entries, and `asked` that of the last."""

    def __init__(self):
        self.entries = []
        self.reads = []
        self.asked = None

    def add(self, entries):
        self.entries += [(b"5-%d" % number, fields) for number, fields in enumerate(entries)]

    async def xread(self, streams, count, block):
        ((name, after),) = streams.items()
        self.asked = position_of(after.encode())
        batch = [entry for entry in self.entries if position_of(entry[0]) > self.asked][:count]
        self.reads += [self.asked] if batch else []
        await asyncio.sleep(0.001 if batch else block / 1000)
        return {name.encode(): batch} if batch else {}


@pytest.fixture
def stream():
    return importlib.import_module("examples.stream")


@pytest.fixture
def broker():
    return Broker()


@pytest.fixture
def world(stream, broker):
    def setup(system):
        system.host(stream.Stock)
        system.host(stream.Consumer, broker)

    with World(1, "a b c", setup=setup) as made:
        yield made.until_all_up()


@pytest.fixture
def in_mid_batch(world, stream, broker, monkeypatch):
    """Run until some products have all their entries of the second batch."""
    delivered, deliver = [], stream.Consumer.deliver

    async def counting(self, product, entries):
        await deliver(self, product, entries)
        delivered.append(len(broker.reads))

    monkeypatch.setattr(stream.Consumer, "deliver", counting)
    broker.add(movements(1, 250))
    world.run_until(lambda: delivered.count(2) >= 4)


def audit(world, broker):
    world.run_until(lambda: broker.asked == position_of(broker.entries[-1][0]), within_s=300)
    world.run_for(s=10)  # for the outboxes
    assert world.run(observed(world.client("web")), node="web") == expected(broker.entries)


@pytest.mark.usefixtures("in_mid_batch")
def test_a_batch_that_is_repeated_after_three_days_counts_once(world, broker):
    world.crash(["a", "b", "c"])
    world.skip(s=timedelta(days=3))
    world.restart(["a", "b", "c"])
    audit(world, broker)
    assert broker.reads[:3] == [(0, 0), (5, 99), (5, 99)]


@pytest.mark.usefixtures("in_mid_batch")
@pytest.mark.parametrize("member", "abc")
def test_a_crash_in_a_batch_changes_no_count(world, broker, member, expect_warning):
    expect_warning("unreachable")
    world.crash(member, silent=True)
    audit(world, broker)


@pytest.mark.usefixtures("in_mid_batch")
def test_an_outage_of_the_journal_sets_nothing_aside(world, broker, expect_warning):
    expect_warning("journal")
    for member in "abc":
        world.journal_faults(member).unavailable = True
    world.run_for(s=70)  # longer than a call is repeated
    for member in "abc":
        world.journal_faults(member).unavailable = False
    audit(world, broker)


def test_a_dismissed_refusal_does_not_return_with_a_late_call(world, stream, broker):
    broker.add([{b"product": b"tea", b"change": b"-1"}])
    consumer = world.client("web").singleton(stream.Consumer)
    tea = world.system("a").entities(stream.Stock)["tea"]
    world.run_for(s=10)
    reason = "refused: tea -1 (DomainError: out of stock)"
    assert world.run(consumer.rejected(), node="web") == [((5, 0), reason)]
    world.run(consumer.dismiss((5, 0)), node="web")
    world.run(tea.move((5, 0), -1), node="a")  # as from a former leader
    world.run(tea.refuse((5, 0), "again"), node="a")
    world.run_for(s=10)
    assert world.run(consumer.rejected(), node="web") == []
