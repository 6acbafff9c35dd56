"""Whatever holds a datetime gives it back with its regional zone, also after a restart."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pydantic

from node import (
    DurableMap,
    Entity,
    Feed,
    PersistentEntity,
    Run,
    command,
    job,
    message,
    query,
)
from node.testkit import World
from tests.node.operations.states.editor import StateEditor

BERLIN = ZoneInfo("Europe/Berlin")
MONDAY = datetime(2027, 3, 22, 9, tzinfo=BERLIN)  # summer time begins on Sunday


class Lesson(pydantic.BaseModel):
    at: pydantic.AwareDatetime | None = None


@message("zones.booked")
class Booked:
    at: datetime


class Course(Entity[Lesson], name="zones.course"):
    times = DurableMap[str, datetime]()
    booked = Feed[datetime](keep=5)

    @command
    def book(self, at: datetime) -> datetime:
        self.state.at = at
        self.times["entry"] = at
        self.booked.publish(at)
        self.reminders.once("later", 3600, self.note.message("reminder", at))
        return at

    @command
    def note(self, name: str, at: datetime) -> None:
        self.times[name] = at

    @job
    async def wait(self, run: Run, at: datetime) -> list[datetime]:
        async def choose() -> datetime:
            return MONDAY

        chosen = await run.step("choose", choose)
        await run.sleep("pause", 3600)
        return [at, chosen]

    @command
    def begin(self, at: datetime) -> None:
        self.wait.start("wait", at)

    @query
    def show(self) -> list[datetime]:
        return [self.state.at, self.times["entry"], self.times["reminder"]]


class Diary(PersistentEntity[list[datetime]], name="zones.diary"):
    snapshot_every = 2

    def __init__(self, entity_id: str) -> None:
        self.state = []

    def apply(self, event: Booked) -> None:
        self.state.append(event.at)

    @command
    def book(self, at: datetime) -> list[datetime]:
        self.persist(Booked(at))
        return self.state


def test_every_stored_or_sent_time_keeps_its_zone():
    async def write(client):
        course, diary = client.entities(Course)["a"], client.entities(Diary)["a"]
        await course.book.options(key="first")(MONDAY)
        await course.begin(MONDAY)
        for _ in range(3):
            await diary.book(MONDAY)

    async def read(client):
        course, diary = client.entities(Course)["a"], client.entities(Diary)["a"]
        async with course.subscribe(Course.booked, after=0) as items:
            _, item = await anext(items)
        receipt = await course.book.options(key="first")(MONDAY.astimezone(UTC))
        results = await course.wait.result("wait")
        return [item, receipt, *results, *await course.show(), *await diary.book(MONDAY)]

    with World(seed=1, nodes="a", setup=[Course, Diary]) as world:
        client = world.until_all_up().client("web")
        world.run(write(client), node="web")
        world.run_for(s=1)
        world.restart("a")
        world.until_all_up().skip(s=3700)
        assert list(map(repr, world.run(read(client), node="web"))) == [repr(MONDAY)] * 11


@dataclass
class Plan:
    next: datetime = MONDAY
    hours: tuple[int, ...] = ()


class Digest(Entity[Plan], name="zones.digest"):
    @command
    def send(self) -> None:
        self.state.hours += (self.context.wall_time().astimezone(BERLIN).hour,)
        self.state.next += timedelta(weeks=1)
        self.reminders.at("send", self.state.next + timedelta(minutes=1), self.send.message())

    @query
    def hours(self) -> tuple[int, ...]:
        return self.state.hours


def test_a_passivated_entity_keeps_its_hour_when_summer_time_begins():
    start = MONDAY - timedelta(weeks=1)
    with World(seed=1, nodes="a", setup=[Digest], wall_time=start) as world:
        digest = world.until_all_up().system().entities(Digest)["ann"]
        world.run(digest.send())
        world.skip(s=22 * 86_400)
        assert world.run(digest.hours()) == (9, 9, 9)


APP = """
from datetime import datetime
from node import *

class T(Entity[list[datetime]], name="migrated"):
    @command
    def add(self, at: datetime) -> list[datetime]:
        self.state.append(at)
        return self.state
"""


def test_an_operator_can_move_an_export_to_another_entity(tmp_path, monkeypatch, capsys):
    with World(seed=1, nodes="a") as world:
        site = StateEditor(world, tmp_path, monkeypatch, capsys)
        site.deploy(APP)
        site.call("ann", "add", MONDAY)
        site.call("bob", "add", MONDAY.astimezone(UTC))
        exported = site.get("ann")
        assert exported["state"] == ["2027-03-22T09:00:00+01:00[Europe/Berlin]"]
        site.set("bob", exported, "--if-seq", "1")
        assert repr(site.call("bob", "add", MONDAY)) == repr([MONDAY] * 2)
