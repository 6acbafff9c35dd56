"""`@command(cron=…)` and `@command(every_s=…)`: which actors get them, and what deploys do."""

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

from node import (
    ActorFailedError,
    DomainError,
    Entity,
    Feed,
    PersistentEntity,
    Settings,
    Singleton,
    command,
    message,
    query,
)
from node.journal.store import Name, Span
from node.testkit import World
from tests.support.work_commands import Operator

NIGHTLY = {"cron": "0 2 * * *"}
TYPE = "declared.rental"
DAY_S = 86_400


def time(text):
    return datetime.fromisoformat(f"2030-01-{text}").replace(tzinfo=UTC)


class Ledger(Entity[int], name="declared.ledger", shard_count=1):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


class Rental(Entity[int], name=TYPE, shard_count=2):
    def __init__(self, _id, site):
        self.site = site

    @command
    def begin(self) -> None:
        self.state += 1

    @command
    def refuse(self) -> None:
        self.state += 1
        raise DomainError("no")

    @command
    def end(self) -> None:
        self.erase()

    @command
    def remind(self, how: str) -> bool:
        was_active = self.reminders.is_active("fee")
        if how == "cancel":
            self.reminders.cancel("fee")
        elif how == "once":
            self.reminders.once("fee", 3600, self.bill.message())
        else:
            self.reminders.cron("fee", "0 2 * * *", self.charge.message())
        return was_active

    @query
    def look(self) -> int:
        return self.state

    @command(internal=True)
    async def charge(self) -> None:
        await self.work()

    @command(internal=True)
    async def bill(self) -> None:
        await self.work()

    async def work(self):
        site = self.site
        if site.pays:
            await self.context.entities(Ledger)["all"].add()
        if site.error:
            raise site.error
        site.runs.append(f"{self.context.entity_id} {self.context.wall_time():%d %H:%M}")


def code(method="charge", *, pre_start=None, **timing):
    async def scheduled(self) -> None:
        await self.work()

    body = {method: command(**timing)(scheduled)} | ({"pre_start": pre_start} if pre_start else {})
    return type(Rental)("Rental", (Rental,), body)


def set_fee(self):
    if self.exists:
        self.reminders.cron("fee", "0 2 * * *", self.charge.message())


class Rentals(World):
    """It begins at noon of 1 January. Its entities passivate at once."""

    def __init__(self, cls, names="x"):
        self.cls, self.runs, self.error, self.pays = cls, [], None, False
        super().__init__(1, "a", setup=self.host, wall_time=time("01 12:00"))
        self.until_all_up()
        for name in names:
            self.run(self.rental(name).begin())

    def host(self, system):
        system.host(self.cls, self, idle_s=1)
        system.host(Ledger)

    def rental(self, name="x"):
        return self.system().entities(Rental)[name]

    def go_to(self, when):
        self.skip(time(when) - self.wall_time)
        return self.runs

    def change(self, when, cls, called=""):
        self.go_to(when)
        self.cls = cls
        self.deploy(self.host)
        for name in called:
            self.run(self.rental(name).look())

    def rows(self, name="x"):
        async def read():
            head = await self.journal.head(Name("tenure", TYPE, name.encode()))
            return (await self.journal.load([Span(head, head.seq)]))[0].reminders

        return self.run(read())


def test_only_an_entity_that_exists_has_the_schedule():
    """Covers I-1922."""
    with Rentals(code(**NIGHTLY), "xe") as site:
        site.run(site.rental("queried").look())
        with pytest.raises(DomainError):
            site.run(site.rental("refused").refuse())
        site.run(site.rental("never").end())
        site.run(site.rental("e").end())
        site.run(site.rental("e").look())
        assert site.go_to("03 12:00") == ["x 02 02:00", "x 03 02:00"]
        site.run(site.rental("e").begin())
        assert site.run(site.system().journal.erase(TYPE, "x"))
        assert site.go_to("04 12:00")[2:] == ["e 04 02:00"]


@message("declared.used")
class Used:
    pass


def test_events_feed_items_and_singletons_without_state_have_it():
    ran = []

    class Ticks:
        def __init__(self, _id=""):
            self.state = 0

        @command(internal=True, every_s=timedelta(minutes=1))
        def tick(self) -> None:
            ran.append(type(self).__name__)

    class Meter(Ticks, PersistentEntity[int], name="declared.meter"):
        def apply(self, event: Used) -> None:
            pass

        @command
        def use(self) -> None:
            self.persist(Used())

    class Channel(Ticks, PersistentEntity[int], name="declared.channel"):
        news = Feed[Used]()

        def apply(self, event: Used) -> None:
            pass

        @command
        def use(self) -> None:
            self.news.publish(Used())

    class Office(Ticks, Singleton[int], name="declared.office"):
        pass

    with World(1, "a", setup=[Meter, Channel, Office]) as world:
        system = world.until_all_up().system()
        for cls in (Meter, Channel):
            world.run(system.entities(cls)["x"].use())
        world.skip(90)
        world.deploy([Meter, Channel, Office])
        world.skip(40)
    assert sorted(ran) == sorted(["Meter", "Channel", "Office"] * 2)


LATER, DAILY = {"cron": "0 3 * * *"}, {"every_s": DAY_S}
# The first timing, the time of a deploy, the second timing, and the runs until noon of 4 January.
CHANGES = {
    "later": (NIGHTLY, "01 13:00", LATER, "02 03:00, 03 03:00, 04 03:00"),
    "later, after the run": (NIGHTLY, "02 02:30", LATER, "02 02:00, 03 03:00, 04 03:00"),
    "zone": (NIGHTLY, "02 12:00", NIGHTLY | {"zone": "Etc/GMT+4"}, "02 02:00, 03 06:00, 04 06:00"),
    "rarer": (NIGHTLY, "01 13:00", {"cron": "0 2 4 * *"}, "04 02:00"),
    "longer interval": ({"every_s": 7200}, "01 13:00", {"every_s": 2 * DAY_S}, "03 12:00"),
    "to an interval": (NIGHTLY, "02 12:00", {"every_s": 2 * DAY_S}, "02 02:00, 04 02:00"),
    "from an interval": (DAILY, "02 12:30", {"cron": "0 13 * * *"}, "02 12:00, 03 13:00"),
    "removed": (NIGHTLY, "02 12:00", {}, "02 02:00"),
}


@pytest.mark.parametrize("called", ["", "x"])
@pytest.mark.parametrize("name", CHANGES)
def test_no_run_takes_place_at_a_former_time(name, called):
    """Covers I-1920."""
    old, when, new, runs = CHANGES[name]
    with Rentals(code(**old)) as site:
        site.change(when, code(**new), called)
        assert site.go_to("04 12:00") == [f"x {each}" for each in runs.split(", ")]


def test_a_passivated_entity_makes_up_for_a_time_that_has_moved_forward():
    with Rentals(code(**LATER)) as site:
        site.change("01 13:00", code(**NIGHTLY))
        assert site.go_to("03 12:00") == ["x 02 03:00", "x 03 02:00"]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (code(**NIGHTLY), code(**LATER)),
        (code(**NIGHTLY), code("bill", **NIGHTLY)),
        (code(pre_start=set_fee), code(**NIGHTLY)),
        (code(**NIGHTLY), code(pre_start=set_fee)),
    ],
)
def test_a_run_that_has_begun_ends_once_and_repeats_no_call(old, new):
    with Rentals(old) as site:
        site.change("01 13:00", old, "x")
        site.error, site.pays = KeyError("down"), True
        site.change("02 02:05", new, "x")
        site.error = None
        assert [each[:8] for each in site.go_to("02 12:00")] == ["x 02 02:"]
        assert site.run(site.system().entities(Ledger)["all"].add()) == 2


def test_a_rollback_resumes_a_removed_schedule_and_a_week_deletes_it():
    """Covers I-1921."""
    with Rentals(code(**NIGHTLY)) as site:
        site.change("01 13:00", code())
        site.change("08 12:00", code(**NIGHTLY))
        site.change("09 12:00", code())
        site.go_to("16 12:00")
        assert len(site.rows()) == 1
        assert site.go_to("18 12:00") == ["x 09 02:00"]
        assert not site.rows()


def test_a_pre_start_with_another_time_takes_over_the_run_that_has_started_it():
    with Rentals(code(cron="0 1 * * *")) as site:
        site.change("01 13:00", code(pre_start=set_fee))
        assert site.go_to("03 12:00") == ["x 02 01:00", "x 03 02:00"]


def set_daily(self):
    self.reminders.every("fee", DAY_S, self.charge.message())


def set_afternoon(self):
    self.reminders.cron("fee", "0 13 * * *", self.charge.message())


@pytest.mark.parametrize(
    ("declared", "when", "pre_start", "runs"),
    [
        (DAILY, "02 12:30", set_afternoon, "02 12:00, 03 13:00"),
        (DAILY, "02 03:00", set_fee, "02 03:00, 03 02:00, 04 02:00"),
        (NIGHTLY, "03 01:00", set_daily, "02 02:00, 03 02:00, 04 02:00"),
    ],
)
def test_a_rollback_between_an_interval_and_a_cron_keeps_one_run_in_a_period(
    declared, when, pre_start, runs
):
    """Covers I-1921."""
    with Rentals(code(**declared)) as site:
        site.change(when, code(pre_start=pre_start), "x")
        assert site.go_to("04 11:00") == [f"x {each}" for each in runs.split(", ")]


def test_a_former_name_can_be_declared_again_beside_the_new_one():
    both = type(Rental)("Rental", (code(**LATER),), {"bill": vars(code("bill", **NIGHTLY))["bill"]})
    with Rentals(code(**NIGHTLY)) as site:
        site.change("01 13:00", code("bill", **NIGHTLY))
        site.change("02 12:00", both, "x")
        assert site.go_to("03 12:00") == ["x 02 02:00", "x 03 02:00", "x 03 03:00"]


def test_the_key_of_a_schedule_that_was_taken_over_is_free():
    """Covers I-1923."""
    with Rentals(code()) as site:
        site.run(site.rental().remind("cron"))
        site.change("01 13:00", code(**NIGHTLY))
        assert not site.run(site.rental().remind("cancel"))
        site.go_to("02 12:00")
        assert not site.run(site.rental().remind("once"))
        with pytest.raises(ActorFailedError, match=r"declares its own schedule.*'fee'"):
            site.run(site.rental().remind("cron"))
        site.change("03 12:00", code())
        assert site.go_to("05 12:00") == ["x 02 02:00", "x 02 13:00", "x 03 02:00"]


def test_a_declaration_takes_over_only_the_schedules_without_arguments_and_runs_once():
    """Covers I-2042."""
    runs = []

    def release(**timing):
        class Plan(Entity[int], name="declared.plan"):
            @command
            def begin(self) -> None:
                self.reminders.cron("fee", "0 2 * * *", self.charge.message())
                self.reminders.cron("renamed fee", "0 2 * * *", self.charge.message())
                self.reminders.cron("extra", "0 4 * * *", self.charge.message(5))
                self.reminders.at("late fee", time("02 06:00"), self.charge.message())

            @command(internal=True, **timing)
            def charge(self, cents: int = 100) -> None:
                runs.append(f"{self.context.wall_time():%d %H} {cents}")

        return Plan

    with World(1, "a", setup=[old := release()], wall_time=time("01 12:00")) as world:
        world.run(world.until_all_up().system().entities(old)["x"].begin())
        world.deploy([release(**NIGHTLY)])
        world.skip(2 * DAY_S)
    assert runs == ["02 02 100", "02 04 5", "02 06 100", "03 02 100", "03 04 5"]


def test_a_pre_start_that_awaits_and_cancels_the_old_key_loses_no_run():
    async def cancel(self):
        await asyncio.sleep(1)
        self.reminders.cancel("fee")

    with Rentals(code()) as site:
        site.run(site.rental().remind("cron"))
        site.change("01 13:00", code(pre_start=cancel, **LATER))
        assert site.go_to("03 12:00") == ["x 02 03:00", "x 03 03:00"]


def test_a_refused_run_is_skipped_once_the_next_is_due():
    with Rentals(code(cron="*/5 * * * *")) as site:
        site.error = DomainError("closed")
        site.go_to("01 12:13")
        site.error = None
        assert len(site.go_to("01 12:16")) == 2  # those of 12:10 and 12:15


def test_an_override_keeps_replaces_or_ends_the_schedule():
    base = code(**NIGHTLY)

    def override(**timing):
        return type(base)("Rental", (base,), {"charge": vars(code(**timing))["charge"]})

    with Rentals(override()) as site:
        site.change("02 12:00", override(**DAILY), "x")
        site.change("03 12:00", override(cron=None))
        assert site.go_to("05 12:00") == ["x 02 02:00", "x 03 02:00"]


@pytest.mark.parametrize(
    ("options", "error", "text"),
    [
        ({"cron": "0 25 * * *"}, ValueError, "run: invalid cron expression '0 25"),
        ({"cron": "0 0 30 2 *"}, ValueError, "invalid cron expression"),
        ({"cron": ""}, ValueError, "invalid cron expression"),
        ({"cron": 5}, TypeError, "invalid cron expression 5"),
        (NIGHTLY | {"zone": "Mars"}, ValueError, "unknown time zone 'Mars'"),
        (NIGHTLY | DAILY, TypeError, "both cron= and every_s="),
        (DAILY | {"zone": "UTC"}, TypeError, "takes no zone="),
        ({"zone": "UTC"}, TypeError, "without cron="),
        *(({"every_s": x}, ValueError, "invalid every_s") for x in (0, "1", True, float("nan"))),
        (NIGHTLY | {"key": "day"}, TypeError, "a schedule and a key="),
    ],
)
def test_an_invalid_declaration_fails_with_its_class(options, error, text):
    with pytest.raises(error, match=text):

        class Wrong(Entity[None], name="declared.wrong"):
            @command(**options)
            def run(self, day: str = "") -> None:
                pass


def test_a_scheduled_command_takes_no_required_argument():
    with pytest.raises(TypeError, match="give cents a default"):

        class Wrong(Entity[None], name="declared.argument"):
            @command(**NIGHTLY)
            def run(self, cents: int) -> None:
                pass


@pytest.fixture
def operate(tmp_path, monkeypatch, capsys):
    return lambda world, node="a": Operator(world, node, tmp_path, monkeypatch, capsys)


def test_reschedule_reaches_all_stored_entities(operate, monkeypatch):
    """Covers I-1922."""
    monkeypatch.setattr("node.operations.work.rescheduling.PAGE_STREAMS", 2)
    with Rentals(code(), "uvwxy") as site:
        site.run(site.rental("u").end())
        site.run(site.rental("typo").look())
        site.change("01 13:00", code(**NIGHTLY), "v")
        assert site.go_to("02 12:00") == ["v 02 02:00"]
        assert f"4 started, 0 failed; 4 have {TYPE}.charge" in operate(site).run("reschedule", TYPE)
        assert sorted(site.go_to("03 12:00")[1:]) == [f"{each} 03 02:00" for each in "vwxy"]
        assert "no member hosts 'typo'" in operate(site).run("reschedule", "typo", code=66)


def test_reschedule_reports_an_unfinished_deploy_and_an_entity_that_cannot_start(operate):
    def fail(self):
        if self.context.entity_id == "broken" and self.exists:
            raise KeyError("broken")

    def setup(system):
        if (name := system.settings.name) != "gate":
            system.host(code(pre_start=fail, **(NIGHTLY if name == "a" else {})), None, idle_s=1)

    with World(1, "a b gate", setup=setup, settings=Settings(downing="keep-majority")) as world:
        rentals = world.until_all_up().system("a").entities(Rental)
        for name in ("broken", *"abcdefgh"):
            world.run(rentals[name].begin(), node="a")
        world.skip(10)
        text = operate(world, "gate").run("reschedule", TYPE, code=1)
    assert f"{TYPE}/broken: " in text
    assert "8 started, 1 failed" in text
    assert "finish the deploy" in text


def test_an_operator_discards_one_run_and_not_the_schedule(operate):
    with Rentals(code(**NIGHTLY)) as site:
        site.error = KeyError("down")
        site.go_to("02 02:01")
        operator = operate(site)
        (row,) = operator.items()
        assert (row["key"], row["status"]) == ("charge", "failing")
        operator.act("discard", row)
        site.error = None
        assert operator.items(TYPE, "--schedule", "charge") == []
        assert site.go_to("03 12:00") == ["x 03 02:00"]
