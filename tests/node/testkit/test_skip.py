"""`World.skip`: actors see all of the time, and the cluster does not notice the jumps."""

import asyncio
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta

import pytest

from node import (
    Actor,
    Ask,
    AskTimeoutError,
    DurableActor,
    JobEnded,
    Settings,
    Singleton,
    command,
    job,
    message,
    on,
)
from node.testkit import World, WorldError

HOUR, DAY = 3600.0, 86_400.0
MONDAY = datetime(2030, 1, 7, tzinfo=UTC)
LEVELS = {
    "none": Settings(protection="none"),
    "downing": Settings(protection="downing"),
    "store": Settings(protection="downing+lease", store="sqlite:store.db"),
}


@message("skip.arrange")
class Arrange(Ask[None]):
    what: str


@message("skip.note")
class Note:
    what: str


@message("skip.nap")
class Nap:
    pass


@message("skip.count", idempotency_key="key")
class Count(Ask[int]):
    key: str


@dataclass
class Notes:
    seen: list[str] = field(default_factory=list)


class Diary(DurableActor[Notes]):
    def __init__(self, name="", log=None):
        self.state, self.log = Notes(), log
        log.append(("start", self.context.wall_time()))

    @on(Arrange)
    def arrange(self, command):
        match command.what:
            case "hourly":
                self.reminders.every("hourly", HOUR, Note("hourly"))
            case "morning":
                self.reminders.cron("morning", "0 9 * * *", Note("morning"))
            case "nap":
                self.jobs.start("nap", Nap())
            case what:
                self.reminders.once(what, 3 * DAY, Note(what))

    @on(Note)
    def note(self, note):
        self.log.append((note.what, self.context.wall_time()))
        if note.what == "failing" and len(times(self.log, "failing")) < 5:
            raise ValueError("not yet")
        self.state.seen.append(note.what)

    @on(Count)
    def count(self, _):
        self.state.seen.append("count")
        return len(self.state.seen)

    @job(Nap)
    async def nap(self, request, run):
        self.log.append(("nap", self.context.wall_time()))
        await asyncio.sleep(2 * DAY)

    @on(JobEnded)
    def ended(self, ended):
        self.log.append((ended.outcome, self.context.wall_time()))


def times(log, what):
    return [(at - MONDAY).total_seconds() for each, at in log if each == what]


class Diaries(World):
    def __init__(self, level="downing", seed=1):
        super().__init__(seed, 3, settings=LEVELS[level], setup=self.set_up, wall_time=MONDAY)
        self.log, self.own_log, self.projected = [], [], []

    def set_up(self, system):
        cluster = system.cluster
        source = cluster.sharding.start(type_name="d", actor=Diary, args=(self.log,), shard_count=4)
        cluster.singleton.start(type_name="own", actor=Diary, args=("", self.own_log))
        cluster.projections.start(name="p", source=source, handler=self.project)

    def project(self, page):
        self.projected += [self.now] * len(page)

    def ask(self, name, command, node="a"):
        return self.run(self.system(node).cluster.sharding.get("d")[name].ask(command), node=node)

    def callbacks(self):
        return sum(node.loop.callbacks for node in self)


@pytest.mark.slow
@pytest.mark.parametrize("level", LEVELS)
def test_a_week_passes_for_the_actors_and_not_for_the_cluster(level):
    with Diaries(level).until_all_up() as world:
        client = world.client("web")
        for what in ("morning", "once", "nap"):
            world.ask(what, Arrange(what))
        began_at, before = world.now, world.callbacks()
        world.skip(s=10)
        views = world.views()
        world.skip(timedelta(weeks=1, seconds=-10))
        assert world.now == pytest.approx(began_at + 7 * DAY, abs=1e-6)
        assert world.callbacks() - before < 10_000  # a week of `run_for` has tens of millions
        mornings = [day * DAY + 9 * HOUR for day in range(7)]
        assert times(world.log, "morning") == pytest.approx(mornings, abs=1.1)
        assert times(world.log, "once") == pytest.approx([began_at + 3 * DAY], abs=1.1)
        assert times(world.log, "done") == pytest.approx([began_at + 2 * DAY], abs=1.1)
        assert world.projected[-1] == pytest.approx(mornings[-1], abs=1.1)
        assert len(times(world.log, "start")) == 3 + 7 + 1  # passivated in between
        assert (len(times(world.log, "nap")), len(world.own_log)) == (1, 1)
        assert (world.views(), world.failures, world.dead_letters) == (views, [], [])
        assert world.run(client.entities("d")["x"].ask(Count("1")), node="web") == 1


@pytest.mark.slow
def test_an_hourly_reminder_and_a_backoff_keep_their_times():
    with Diaries().until_all_up() as world:
        world.ask("1", Arrange("hourly"))
        world.ask("2", Arrange("failing"))
        began_at = world.now
        world.skip(s=3 * DAY + 600)
        hours = [began_at + HOUR * hour for hour in range(1, 73)]
        assert times(world.log, "hourly") == pytest.approx(hours, abs=1.1)
        attempts = times(world.log, "failing")
        assert len(attempts) == 5
        assert 7 < attempts[-1] - attempts[0] < 30


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["partition", "scheduled"])
def test_a_failover_completes_before_time_is_left_out(fault):
    with Diaries("store").until_all_up() as world:
        for name in "1234":
            world.ask(name, Arrange("morning"))
        world.skip(s=HOUR)
        (host,) = (n.name for n in world if n.system.runtime.cell_at("/singleton/own", 0))
        if fault == "scheduled":
            world.after(DAY, world.crash, host)
        else:
            world.cut(host)
            world.after(20, world.heal_all)
        world.skip(s=2 * DAY)
        expected = [9 * HOUR] * 4 + [DAY + 9 * HOUR] * 4
        assert times(world.log, "morning") == pytest.approx(expected, abs=1.1)
        first, second = times(world.own_log, "start")
        assert second % DAY - first < HOUR + 60


@pytest.mark.slow
def test_time_passes_normally_during_an_outage_of_the_store():
    with Diaries("store").until_all_up() as world:
        world.skip(s=DAY)
        world.lease_store.down = True
        world.skip(s=20)
        assert not any(row["held_by_us"] for row in world.system("a").leases.state())


@pytest.mark.slow
def test_an_entity_is_passivated_when_it_would_be_without_jumps():
    def is_running(world):
        return any(node.system.runtime.cell_at("/sharding/d/1", 0) for node in world)

    with Diaries("none").until_all_up() as world:
        world.skip(s=DAY + 7)
        world.ask("1", Count("key"))
        world.skip(s=119)
        assert is_running(world)
        world.skip(s=17)
        assert not is_running(world)


@pytest.mark.slow
def test_receipts_expire_and_a_seed_gives_the_same_run():
    def play():
        with Diaries("none").until_all_up() as world:
            counts = [world.ask("1", Count("key"))]
            for s in (HOUR, DAY):
                world.skip(s=s)
                counts.append(world.ask("1", Count("key")))
            return counts, world.trace_hash()

    first = play()
    assert (first[0], first) == ([1, 1, 2], play())


class Ticker(Actor):
    def __init__(self, seen):
        self.seen = seen
        self.context.timers.every("tick", DAY, Nap())

    @on(Nap)
    def tick(self, _):
        self.seen.append(self.context.now())


@pytest.mark.slow
def test_timers_and_the_timeouts_of_asks_are_exact_without_a_cluster():
    with World(seed=1) as world:
        seen, began_at = [], world[0].loop.time() if world.system() else 0
        world.spawn(Ticker, seen)
        asking = world[0].loop.create_task(world.probe().ref.ask(Count("1"), HOUR))
        world.skip(s=HOUR - 1)
        assert not asking.done()
        world.skip(s=3 * DAY)
        assert isinstance(asking.exception(), AskTimeoutError)
        assert seen == pytest.approx([began_at + DAY * day for day in (1, 2, 3)], abs=1e-3)


@pytest.mark.parametrize("s", [-1, float("inf"), float("nan"), "1", timedelta(days=-1)])
def test_an_invalid_duration_is_refused(s):
    with World(seed=1) as world, pytest.raises(WorldError, match="invalid s="):
        world.skip(s=s)


class Nightly(Singleton[int], name="skip.nightly"):
    def pre_start(self) -> None:
        self.reminders.cron("bill", "0 2 * * *", self.bill.message())

    @command
    def bill(self) -> int:
        self.state += 1
        return self.state


def test_members_that_host_nothing_do_not_slow_a_skip():
    settings = Settings(protection="downing+lease", lease="sqlite:leases.db")
    with World(1, 3, settings=settings, setup=[Nightly], wall_time=MONDAY) as world:
        world.until_all_up().skip(s=40)
        before = sum(node.loop.callbacks for node in world)
        world.skip(s=100)
        assert sum(node.loop.callbacks for node in world) - before < 500
        world.skip(s=3 * DAY)
        assert world.run(world.client("web").singleton(Nightly).bill(), node="web") == 4
