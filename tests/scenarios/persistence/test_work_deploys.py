"""The stored work of entities: a start that ends its member, long waits, and new placements."""

import asyncio
import dataclasses

import pytest

from node import EntityType, Settings, SingletonType, job
from node.testkit import World
from tests.node.persistence.workers import Do, Durable, Endless, Note, Script, Task
from tests.support.marks import slow_after_first_row


async def wait_forever(*_):
    await asyncio.Event().wait()


def host(cls, script, **options):
    def setup(system):
        start = system.cluster.sharding.start
        start(type_name="worker", actor=cls, args=(script,), shard_count=1, **options)

    return setup


def step(world, name, entity_id="w", node="a", type_name="worker"):
    entities = world.system(node).cluster.sharding.get(type_name)
    return world.run(entities[entity_id].ask(Do(name), 30), node=node)


@pytest.mark.parametrize(
    ("work", "waiting"),
    slow_after_first_row(
        [
            (lambda actor: actor.reminders.every("r", 2, Note("rang")), 0),
            (
                lambda actor: actor.jobs.start("k", Endless()),
                1,
            ),  # its start waits, without an instance
            (lambda actor: actor.jobs.start("k", Task()), 1),
        ]
    ),
)
def test_a_start_that_ends_its_member_is_postponed_with_the_work_behind_it(work, waiting):
    poison, starts = [], []

    class Poisoned(Durable):
        async def pre_start(self):
            if poison:
                starts.append(world.now)
                await wait_forever()

    script = Script(wait_forever, steps={"set": work, "texts": lambda actor: actor.state.texts})
    with World(1, "a", setup=host(Poisoned, script)).until_all_up() as world:
        step(world, "set")
        poison.append(True)
        for lost in range(5):
            world.restart("a")
            world.until_all_up().run_for(s=4.0)
            assert len(starts) == min(lost + 1, 2)
        assert world.system("a").journal_state()["actors"] == waiting
        poison.clear()
        script.work = lambda *_: asyncio.sleep(0)
        world.skip(s=250.0)  # the start's postponement, and then that of its work
        assert step(world, "texts")


def test_an_entity_rests_during_a_long_backoff_and_returns_for_the_next_attempt():
    class Patient(Durable):
        @job(Task, backoff_s=40)
        async def task(self, _request, run):
            times.append(world.now)
            return 1 / (run.attempt - 1)

    times, script = [], Script(steps={"set": lambda actor: actor.jobs.start("k", Task())})
    with World(1, "a", setup=host(Patient, script, idle_s=2)).until_all_up() as world:
        step(world, "set")
        world.run_for(s=5.0)
        for _ in range(20):
            world.run_for(s=1.0)
            assert world.system("a").journal_state()["actors"] == 0
        world.run_until(lambda: script.ended)
    assert 30 <= times[1] - times[0] <= 42
    assert script.ended[0].outcome == "done"


class Roles(World):
    def settings_of(self, where):
        roles = ("back", "new") if self[where].name == "back" else ("front",)
        return dataclasses.replace(super().settings_of(where), roles=roles)


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (EntityType("ledger", shard_count=8, role="back"), {"shard_count": 3}),
        (EntityType("ledger", shard_count=8, role="back"), {"shard_count": 16, "role": "new"}),
        (SingletonType("ledger", role="back"), {"role": "new"}),
    ],
)
def test_an_outbox_message_arrives_after_the_placement_of_its_recipient_has_changed(before, after):
    ledger, booked = [before], []

    def send(actor):
        context, is_sharded = actor.context, isinstance(before, EntityType)
        ref = context.entities(ledger[0])["main"] if is_sharded else context.singleton(ledger[0])
        actor.outbox.send(ref, Note(context.entity_id))

    def setup(system):
        script = Script(steps={"send": send}, check=lambda _, note: booked.append(note.text))
        if system.settings.name == "front":
            host(Durable, script, role="front")(system)
        elif isinstance(before, EntityType):
            system.cluster.sharding.start(ledger[0], actor=Durable, args=(script,))
        else:
            system.cluster.singleton.start(ledger[0], actor=Durable, args=("", script))

    with Roles(1, "front back", settings=Settings(), setup=setup).until_all_up() as world:
        world.leave("back")
        step(world, "send", "stored", "front")
        world.leave("front")
        ledger[0] = dataclasses.replace(before, **after)
        world.restart(["front", "back"])
        world.until_all_up(within_s=120)
        world.run_until(lambda: booked, within_s=30.0)
        step(world, "send", "new", "front")
        world.run_until(lambda: len(booked) == 2)
    assert booked == ["stored", "new"]
