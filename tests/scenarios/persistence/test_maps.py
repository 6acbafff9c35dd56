"""Durable maps in a cluster: faults, deploys, listing and inspection."""

import asyncio
import random

import pytest

from node import Settings
from node.testkit import World
from tests.node.persistence.accounts import ask
from tests.node.persistence.instance.glances import Glance
from tests.node.persistence.notebooks import FILL, FILLED, Do, Notebook, See, Untagged, notebook
from tests.support.entity_commands import Operator


def cluster(classes, seed=1, **settings):
    def setup(system):
        actor = classes[system.settings.name]
        system.cluster.sharding.start(type_name="book", actor=actor, shard_count=4)

    return World(seed, " ".join(classes), setup=setup, settings=Settings(**settings))


@pytest.mark.slow
def test_through_random_faults_every_read_is_a_prefix_of_one_history(how_many):
    for seed in range(how_many(short=3, long=200)):
        classes = dict.fromkeys("abc", notebook(int, str))
        with cluster(classes, seed, protection="none") as world:
            run_faults(world, random.Random(seed))


def run_faults(world, dice):
    """At level none, a partition gives an entity two instances."""
    view = "[self.state, list(self.lines.values())]"
    written, seen, done = [], [], []

    async def write(name):
        while not done:
            key = f"{name}{len(written)}"
            await book.ask(Do(f"self.lines[self.state] = {key!r}; self.state += 1", key), 300)
            written.append(key)
            await asyncio.sleep(3 * dice.random())

    async def read():
        while not done:
            seen.append(await book.ask(Glance(view), 300))
            await asyncio.sleep(dice.random())

    world.until_all_up()
    book = world.client().entities("book")["a"]
    callers = world["client"].call(lambda: asyncio.gather(write("x"), write("y"), read()))
    for name in dice.sample("abc", 3):
        faults = world.journal_faults(name)
        faults.delay_s, faults.lost_replies, faults.lost_requests = dice.random() / 4, 2, 2
        world.run_for(s=4)
        faults.unavailable = True
        world.run_for(s=3)
        if dice.random() < 0.5:
            world.crash(name)
            world.run_for(s=5)
            world.restart(name)
        else:
            world.partition(f"{name} | {' '.join(sorted(set('abc') - {name}))}")
            world.run_for(s=15)
            world.heal(name)
        world.journal_faults(name).unavailable = False
        world.until_all_up()
    done.append(True)
    world.run_until(callers.done, within_s=300)
    callers.result()
    count, history = ask(world, book, See(view), node="client", timeout_s=60)
    assert sorted(history) == sorted(written)
    assert count == len(written) > 5
    assert all(keys == history[:state] for state, keys in seen)


def test_a_member_that_cannot_read_one_entry_hosts_nothing_until_it_is_gone():
    classes = {"a": Notebook, "b": Notebook}
    with cluster(classes, protection="none") as world:  # either of the two survives a crash
        world.until_all_up()
        books = world.client().entities("book")
        for entity_id in "xyz":
            ask(world, books[entity_id], FILL, node="client")
        ask(world, books["y"], Do("self.lines[2] = Line('b', ['tag'])"), node="client")
        world.crash("b")
        classes["b"] = notebook(int, Untagged)
        world.restart("b")
        world.run_for(s=20)
        state = world.system("b").journal_state
        assert "entry 2 of the map lines of tenure/book/y" in state()["problem"]
        assert ask(world, books["y"], See(), node="client") == FILLED
        ask(world, books["y"], FILL, node="client")
        world.run_until(lambda: not state()["problem"])
        world.crash("a")
        assert ask(world, books["y"], See(), node="client", timeout_s=60) == FILLED


def test_an_entity_with_only_entries_is_listed_and_inspected(tmp_path, monkeypatch, capsys):
    async def ids():
        return [each async for each in books.ids()]

    with cluster({"a": Notebook, "b": Notebook}) as world:
        world.until_all_up()
        books = world.client().entities("book")
        ask(world, books["read"], See(), node="client")
        ask(world, books["x"], Do("for n in range(30): self.lines[n] = Line('hush')"), "client")
        assert world.run(ids(), node="client") == ["x"]
        operator = Operator(world, "a", tmp_path, monkeypatch, capsys)
        shown = operator.run("inspect", "book/x")
        assert 'map (10 of 30):\n  0: {"text": "hush", "tags": []}' in shown
        hidden = operator.run("inspect", "book/x", token=False)
        assert "map (0 of 30)" in hidden
        assert "hush" not in hidden
        world.run(world.system("a").journal.erase("book", "x"), node="a")
        assert world.run(ids(), node="client") == []
