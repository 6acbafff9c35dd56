"""A task that changes `self.state` fails at once, and one that only reads it never does."""

import asyncio
from dataclasses import dataclass

import pytest

from node import Entity, Singleton, command, query
from node.testkit import World

pytestmark = pytest.mark.asyncio_versions

SCENE = {}


@dataclass
class Progress:
    position: int = 0
    starts: int = 0
    bonus: int = 0


class Ingest(Singleton[Progress], name="task-changes.ingest"):
    def pre_start(self) -> None:
        SCENE["starts"] += 1
        SCENE["start"](self)

    @command
    def begin(self) -> None:
        SCENE["command"](self)

    @command
    def save(self, position: int) -> None:
        self.state.position = position

    @query
    def position(self) -> int:
        return self.state.position

    def advance(self):
        SCENE["mails"].append(self.state.position)
        self.state.position += 1

    async def once(self):
        await asyncio.sleep(0.1)
        self.advance()

    async def consume(self):
        for _ in range(1000):
            try:
                await self.once()
            except Exception:  # noqa: BLE001 - as a consumer does, which must not save it
                continue

    async def gathering(self):
        for _ in range(1000):
            await asyncio.gather(self.once(), return_exceptions=True)

    async def grouping(self):
        async with asyncio.TaskGroup() as group:
            group.create_task(self.consume())

    async def launching(self):
        self.task = asyncio.create_task(self.consume())
        await asyncio.Event().wait()

    async def delegating(self):
        await Library().run(self.advance)

    async def calling_back(self):
        for _ in range(1000):
            await asyncio.sleep(0.1)
            asyncio.get_running_loop().call_soon(self.advance)
            await asyncio.sleep(0.01)

    def bare(self):
        self.task = asyncio.create_task(self.consume())


class Library:
    async def run(self, handle):
        await asyncio.gather(self.read(handle))

    async def read(self, handle):
        for _ in range(1000):
            await asyncio.sleep(0.1)
            handle()


def ingesting(start=lambda _: None, in_command=None):
    SCENE.update(start=start, command=in_command, starts=0, mails=[])
    return World(1, "a", setup=[Ingest])


def supervised(method):
    return lambda actor: actor.context.create_task(getattr(actor, method)(), supervised=True)


def reports(world):
    assert all("changed outside a handler" in each.text for each in world.failures)
    return [(each.type_name, each.during, each.outcome) for each in world.failures]


HELPERS = ["gathering", "grouping", "launching", "delegating", "calling_back"]


@pytest.mark.parametrize(
    ("start", "name"),
    [
        (lambda actor: actor.context.create_task(actor.consume()), "consume"),
        (Ingest.bare, "consume"),
        *((supervised(name), name) for name in ["consume", "once", *HELPERS]),
    ],
)
def test_a_task_of_the_start_that_changes_the_state_goes_to_supervision(start, name):
    with ingesting(start) as world:
        world.until_all_up().run_until(lambda: SCENE["mails"])
        world.run_for(s=0.15)
        assert reports(world)[:1] == [("PersistError", f"task Ingest.{name}", "restart")]
        world.run_for(s=5)
        # Each instance has got to one entry, so supervision's backoff bounds the repeats.
        assert len(SCENE["mails"]) <= SCENE["starts"] < 10
        assert set(reports(world)) == {("PersistError", f"task Ingest.{name}", "restart")}
        assert world.run(world.system("a").singleton(Ingest).position()) == 0


@pytest.mark.parametrize(
    ("in_command", "name"),
    [
        (lambda actor: actor.context.create_task(actor.consume()), "consume"),
        (lambda actor: actor.context.create_task(actor.once()), "once"),
        (lambda actor: actor.context.create_task(actor.launching()), "launching"),
        (Ingest.bare, "consume"),
    ],
)
def test_an_unsupervised_task_that_changes_the_state_ends(in_command, name):
    with ingesting(in_command=in_command) as world:
        ingest = world.until_all_up().system("a").singleton(Ingest)
        world.run(ingest.begin())
        world.run_for(s=2)
        assert reports(world) == [("PersistError", f"task Ingest.{name}", "resume")]
        assert (SCENE["mails"], SCENE["starts"], world.run(ingest.position())) == ([0], 1, 0)


class Eager(Entity[int], name="task_changes.eager"):
    def pre_start(self) -> None:
        self.context.create_task(self.connect())

    async def connect(self) -> None:
        self.state += 1

    @command
    def add(self) -> int:
        self.state += 10
        return self.state


def test_a_task_that_changes_the_state_at_once_does_not_starve_the_waiting_calls():
    with World(1, "a", setup=[Eager]) as world:
        eager = world.until_all_up().system("a").entities(Eager)["one"]
        assert world.run(eager.add()) == 10
        world.run_for(s=3)
        assert 0 < len(world.failures) < 10


def test_a_task_that_saves_its_change_afterwards_is_reported_and_skips_no_entry():
    async def consume(actor):
        await actor.once()
        await actor.context.singleton(Ingest).save(actor.state.position)
        await asyncio.Event().wait()

    def start(actor):
        actor.context.create_task(consume(actor), supervised=True)

    with ingesting(start) as world:
        world.until_all_up().run_for(s=5)
        position = world.run(world.system("a").singleton(Ingest).position())
        assert {each[0] for each in reports(world)} == {"PersistError"}
        assert 1 < position <= len(set(SCENE["mails"]))


class Reader(Singleton[Progress], name="task-changes.reader"):
    async def pre_start(self) -> None:
        SCENE["began_at"].append(self.state.position)
        self.context.create_task(self.watch(), supervised=True)
        await asyncio.sleep(0.01)
        self.task = asyncio.create_task(self.consume())
        self.state.starts += 1

    async def watch(self) -> None:
        while self.state.position < 1000:
            await asyncio.sleep(0.005)

    async def consume(self) -> None:
        for _ in range(1000):
            await asyncio.sleep(0.1)
            await self.context.singleton(Reader).save(self.state.position + 1)

    @command
    async def save(self, position: int) -> None:
        await asyncio.sleep(0.01)
        self.state.position = position
        self.award.inline(str(position))

    @command(key="name")
    def award(self, name: str) -> None:
        self.state.bonus += 1


@pytest.mark.slow
@pytest.mark.core
def test_a_task_may_read_the_state_beside_commands_that_change_it():
    SCENE["began_at"] = began_at = []
    with World(1, "a b", setup=[Reader], supervised=True) as world:
        for name in "ab":
            world.journal_faults(name).delay_s = 0.02
        world.until_all_up().run_for(s=5)
        world.crash("a")
        world.run_until(lambda: len(began_at) == 2)
        world.run_for(s=2)
        assert world.failures == []
        assert began_at[1] > 10
