"""A message that is repeated while its first commit is held is handled once, and is not lost."""

import asyncio

import pytest

from node.journal.memory import MemoryJournal
from node.journal.store import Name
from node.storage.due import poller
from node.storage.work import inbox
from node.testkit import World
from tests.node.persistence.accounts import Pay, account, ask, restart, start
from tests.node.persistence.workers import Do, Durable, Endless, Script, texts, worker
from tests.node.storage.work.sending import send

RECIPIENT = Name("tenure", "worker", b"b")


@pytest.mark.parametrize("count", [2, 30], ids=["looked up", "while all keys are loaded"])
def test_a_key_is_used_from_its_handler_on(world, count, monkeypatch):
    async def load_slowly(journal, *args):
        found = await receipt_keys(journal, *args)
        await asyncio.sleep(0.1)
        return found

    receipt_keys = MemoryJournal.receipt_keys
    monkeypatch.setattr(MemoryJournal, "receipt_keys", load_slowly)
    log, faults = [], world.journal_faults()
    ref = account(world, log)
    ask(world, ref, Pay("old", 0))
    ref = restart(world, ref, log)
    world.run_for(s=0.1)
    faults.busy = {Name("tenure", "account", b"1")}
    faults.delay_s = 0.01
    keys, asks = [str(number) for number in range(count)], []
    for key in keys * 2:
        asks.append(start(world, ref, Pay(key, 1)))
        world.run_for(s=0.015)
    faults.busy = set()
    world.run_for(s=1)
    assert [key for what, key in log if what == "pay"] == ["old", *keys]
    assert [each.result() for each in asks] == [*range(1, count + 1)] * 2


def test_a_repeated_post_is_not_acknowledged_before_the_first_is_durable(world):
    def spawn():
        return worker(world, Script()), worker(world, Script(), "b")

    a, b = spawn()
    world.run_for(s=0.1)
    world.journal_faults().busy = {RECIPIENT}
    send(world, a, b, ["1"])
    world.run_until(lambda: world.system().counters().get("outbox: repeats"))
    world.run_for(s=1)
    world.crash(0)
    world.journal_faults().busy = set()
    world.start(0)
    a, b = spawn()
    world.run_for(s=5)
    assert texts(world, b) == ["1"]


def test_a_recipient_with_more_senders_than_it_remembers_handles_each_post_once(world, monkeypatch):
    monkeypatch.setattr(inbox, "MARKS_MAX", 1)
    b = worker(world, Script(), "b")
    world.run_for(s=0.1)
    world.journal_faults().busy = {RECIPIENT}
    for name in "xyz":
        send(world, worker(world, Script(), name), b, [name])
    world.run_for(s=15)
    world.journal_faults().busy = set()
    world.run_for(s=15)
    assert texts(world, b) == ["x", "y", "z"]


def test_the_job_of_an_entity_that_stops_slowly_resumes_without_a_periodic_scan(monkeypatch):
    monkeypatch.setattr(poller, "RESCAN_ROWS_PER_S", 0.001)  # as with many running jobs
    attempts = []
    steps = {
        "start": lambda actor: actor.jobs.start("job", Endless()),
        "stop": lambda actor: actor.context.stop(actor.context.self),
    }

    async def work(_actor, _request, _run):
        attempts.append(world.now)
        await asyncio.sleep(1000)

    def setup(system):
        args = (Script(work=work, steps=steps),)
        system.cluster.sharding.start(type_name="worker", actor=Durable, args=args, shard_count=1)

    with World(seed=1, nodes="a", setup=setup).until_all_up() as world:
        b = world.system().cluster.sharding.get("worker")["b"]
        ask(world, b, Do("start"))
        world.run_for(s=2)
        world.journal_faults().busy = {RECIPIENT}
        start(world, b, Do("stop"))
        world.run_for(s=3)
        world.journal_faults().busy = set()
        world.run_until(lambda: len(attempts) == 2, within_s=5)
