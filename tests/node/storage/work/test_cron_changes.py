"""A change of a cron schedule's time or zone neither doubles nor loses a run."""

import random
from collections import defaultdict
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from node import Entity, command, query
from node.storage.formats import records
from node.storage.work import schedules
from node.testkit import World
from tests.node.persistence.workers import Task

BERLIN, NEW_YORK, HOWE = "Europe/Berlin", "America/New_York", "Australia/Lord_Howe"


def time(text):
    return datetime.fromisoformat(f"2030-{text}").replace(tzinfo=UTC)


def timing(text):
    """Split "0 2 * * *, Europe/Berlin" into the expression and the zone."""
    expression, _, zone = text.partition(", ")
    return expression, zone or "UTC"


class Rental(Entity[None], name="cron-changes.rental", shard_count=1):
    def __init__(self, _id, world):
        self.state, self.world = None, world

    def pre_start(self):
        self.schedule.inline(self.world.cron)

    @command
    def schedule(self, cron: str) -> None:
        expression, zone = timing(cron)
        self.reminders.cron("fee", expression, self.charge.message(), zone=zone)

    @query
    def look(self) -> None:
        pass

    @command(internal=True)
    def charge(self) -> None:
        self.world.keys.append(self.reminders.due_at.isoformat())
        if self.world.is_broken:
            raise KeyError("receipt")
        self.world.charged[self.context.entity_id].append(self.context.wall_time())


class Rentals(World):
    """Rentals that passivate at once, so each call or run meets the code of the latest `change`."""

    def __init__(self, start, cron, names=("called", "idle")):
        self.cron, self.is_broken = cron, False
        self.charged, self.keys = defaultdict(list), []
        super().__init__(1, "a", setup=self.host, wall_time=time(start))
        self.until_all_up().call_all(names)

    def host(self, system):
        system.host(Rental, self, idle_s=1)

    def call_all(self, names):
        for name in names:
            self.run(self.system().entities(Rental)[name].look())

    def go_to(self, when):
        self.skip((time(when) if isinstance(when, str) else when) - self.wall_time)

    def change(self, when, cron, called=("called",)):
        self.go_to(when)
        self.cron = cron
        self.call_all(called)

    def runs(self, name):
        return ", ".join(f"{each:%d %H:%M}" for each in self.charged[name])


# The changes by their time, then the runs in UTC of a rental that is called after each, and of one
# that is not. Each history begins at its first entry, and ends at its last.
HISTORIES = {
    "later": (
        {"01-01 12:00": "0 2 * * *", "01-02 12:00": "0 3 * * *", "01-04 12:00": ""},
        "02 02:00, 03 03:00, 04 03:00",
        "02 02:00, 03 02:00, 04 03:00",
    ),
    "earlier, to a time just past": (
        {"01-01 12:00": "0 3 * * *", "01-02 02:30": "0 2 * * *", "01-03 12:00": ""},
        "02 03:00, 03 02:00",
        "02 03:00, 03 02:00",
    ),
    "over midnight": (
        {"01-01 12:00": "0 23 * * *", "01-01 13:00": "0 1 * * *", "01-03 12:00": ""},
        "02 01:00, 03 01:00",
        "01 23:00, 03 01:00",
    ),
    "by twelve hours": (
        {"01-01 18:00": "0 0 * * *", "01-01 19:00": "0 12 * * *", "01-03 18:00": ""},
        "02 12:00, 03 12:00",
        "02 00:00, 03 12:00",
    ),
    "to another zone": (
        {"01-01 12:00": "0 2 * * *", "01-01 13:00": f"0 2 * * *, {NEW_YORK}", "01-03 12:00": ""},
        "02 07:00, 03 07:00",
        "02 02:00, 03 07:00",
    ),
    "into the hour that the clocks skip": (
        {"03-30 12:00": "0 0 * * *", "03-30 13:00": f"30 2 * * *, {BERLIN}", "04-01 12:00": ""},
        "31 01:00, 01 00:30",
        "31 00:00, 01 00:30",
    ),
    "into the hour that the clocks repeat": (
        {"10-26 12:00": "10 1 * * *", "10-27 00:45": f"30 2 * * *, {BERLIN}", "10-28 12:00": ""},
        "27 01:10, 28 01:30",
        "27 01:10, 28 01:30",
    ),
    "rolled back between the two times": (
        {
            "01-01 12:00": "0 2 * * *",
            "01-01 13:00": "0 3 * * *",
            "01-02 02:30": "0 2 * * *",
            "01-03 12:00": "",
        },
        "02 03:00, 03 02:00",
        "02 02:00, 03 03:00",
    ),
    "twice, to times just past": (
        {
            "01-01 12:00": "0 4 * * *",
            "01-02 03:30": "0 3 * * *",
            "01-02 03:40": "0 2 * * *",
            "01-03 12:00": "",
        },
        "02 04:00, 03 02:00",
        "02 04:00, 03 02:00",
    ),
    "while old and new hosts alternate": (
        {
            "01-01 12:00": "0 3 * * *",
            "01-02 01:50": "0 2 * * *",
            "01-02 01:55": "0 3 * * *",
            "01-02 02:05": "0 2 * * *",
            "01-02 02:10": "0 3 * * *",
            "01-02 02:15": "0 2 * * *",
            "01-03 12:00": "",
        },
        "02 03:00, 03 02:00",
        "02 03:00, 03 02:00",
    ),
    "to another day of the week": (
        {"01-05 12:00": "0 9 * * mon", "01-06 12:00": "0 9 * * wed", "01-17 12:00": ""},
        "09 09:00, 16 09:00",
        "07 09:00, 16 09:00",
    ),
    "to a day of the month that has passed": (
        {"01-02 12:00": "0 9 10 * *", "01-05 12:00": "0 9 1 * *", "02-11 12:00": ""},
        "10 09:00, 01 09:00",
        "10 09:00, 01 09:00",
    ),
    "from hourly to daily": (
        {"01-01 17:30": "0 * * * *", "01-01 17:40": "0 2 * * *", "01-02 12:00": ""},
        "02 02:00",
        "01 18:00, 02 02:00",
    ),
    "from daily to hourly": (
        {"01-01 12:00": "0 2 * * *", "01-01 23:30": "0 * * * *", "01-02 03:30": ""},
        "02 00:00, 02 01:00, 02 02:00, 02 03:00",
        "02 02:00, 02 03:00",
    ),
    "to five minutes from now, after today's run": (
        {"01-01 01:00": "0 2 * * *", "01-01 10:00": "5 10 * * *", "01-01 12:00": ""},
        "01 02:00",
        "01 02:00",
    ),
    "to a later day of the month, after that month's run": (
        {"01-25 12:00": "0 2 1 * *", "02-10 12:00": "0 2 15 * *", "03-20 00:00": ""},
        "01 02:00, 15 02:00",
        "01 02:00, 01 02:00",
    ),
    "twice, after today's run": (
        {
            "01-01 01:00": "0 2 * * *",
            "01-01 02:30": "0 3 * * *",
            "01-01 02:40": "0 4 * * *",
            "01-02 12:00": "",
        },
        "01 02:00, 02 04:00",
        "01 02:00, 02 02:00",
    ),
    "later, and back": (
        {
            "01-02 01:00": "0 2 * * *",
            "01-02 12:00": "0 3 * * *",
            "01-02 13:00": "0 2 * * *",
            "01-03 12:00": "",
        },
        "02 02:00, 03 02:00",
        "02 02:00, 03 02:00",
    ),
    "before its first run": (
        {"01-01 10:00": "0 9 * * *", "01-01 10:30": "0 17 * * *", "01-02 00:00": ""},
        "01 17:00",
        "",
    ),
    "to a further weekday, after this week's run": (
        {"01-06 12:00": "0 2 * * mon", "01-08 12:00": "0 2 * * mon,thu", "01-15 00:00": ""},
        "07 02:00, 10 02:00, 14 02:00",
        "07 02:00, 14 02:00",
    ),
    "to hourly, after today's run": (
        {"01-02 01:00": "0 2 * * *", "01-02 02:30": "0 * * * *", "01-02 04:30": ""},
        "02 02:00, 02 03:00, 02 04:00",
        "02 02:00",
    ),
    "to the evening before, after today's run": (
        {"01-02 01:00": "0 2 * * *", "01-02 12:00": "0 23 * * *", "01-03 12:00": ""},
        "02 02:00, 02 23:00",
        "02 02:00, 03 02:00",
    ),
}


@pytest.mark.core
@pytest.mark.parametrize("name", HISTORIES)
def test_the_runs_of_a_schedule_that_moves(name):
    history, called, idle = HISTORIES[name]
    first, *changes, (end, _) = history.items()
    with Rentals(*first) as world:
        for change in changes:
            world.change(*change)
        world.go_to(end)
        assert (world.runs("called"), world.runs("idle")) == (called, idle)


def store_no_last_run(monkeypatch):
    """Write rows as release 0.14 does."""
    monkeypatch.setattr(schedules.Schedule, "stored", property(lambda run: list(run[:5])))


@pytest.mark.core
@pytest.mark.parametrize("name", HISTORIES)
def test_a_row_without_its_last_run_counts_as_having_had_it(name, monkeypatch):
    store_no_last_run(monkeypatch)
    history, called, idle = HISTORIES[name]
    first, *changes, (end, _) = history.items()
    if name == "before its first run":  # the run that it had stays in its period
        end, called, idle = "01-03 00:00", "02 17:00", "02 09:00"
    with Rentals(*first) as world:
        for change in changes:
            world.change(*change)
        world.go_to(end)
        assert (world.runs("called"), world.runs("idle")) == (called, idle)


@pytest.mark.core
@pytest.mark.parametrize("stores_last_run", [True, False])
@pytest.mark.parametrize("seed", range(4))
def test_a_daily_schedule_runs_once_per_day_through_random_changes(
    seed, stores_last_run, monkeypatch
):
    """Each day's run is within five hours of 02:00 UTC, and some zones change their clocks."""
    if not stores_last_run:
        store_no_last_run(monkeypatch)
    rng, names, days = random.Random(seed), "abcd", 4
    start = ("03-08", "03-29", "10-25", "11-01")[seed % 4] + " 14:00"
    with Rentals(start, "0 2 * * *", names) as world:
        for day in range(days):
            night = time(start) + timedelta(days=day, hours=12)
            for minute in sorted(rng.sample(range(-352, 352, 5), 5)):
                world.go_to(night + timedelta(minutes=minute))
                zone = rng.choice(["UTC", BERLIN, NEW_YORK, HOWE, "Asia/Kolkata"])
                near = night + timedelta(minutes=rng.randrange(-240, 240, 5))
                world.cron = f"{near.astimezone(ZoneInfo(zone)):%M %H} * * *, {zone}"
                world.call_all(rng.sample(names, 2))
            world.go_to(night + timedelta(hours=12))
            assert [len(world.charged[name]) for name in names] == [day + 1] * len(names)


@pytest.mark.core
@pytest.mark.parametrize("crons", [["0 3 * * *"], [f"0 2 * * *, {NEW_YORK}", "0 4 * * *"]])
def test_a_failing_run_keeps_its_due_at_and_uses_up_the_new_time(crons):
    with Rentals("01-01 01:59", "0 2 * * *", ["called"]) as world:
        world.is_broken = True
        for cron in crons:
            world.skip(90)
            world.cron = cron
            world.deploy(world.host)
            world.call_all(["called"])
        world.is_broken = False
        world.go_to("01-01 12:00")
        assert len(world.charged["called"]) == 1
        assert len(world.keys) > 1
        assert set(world.keys) == {"2030-01-01T02:00:00+00:00"}


def test_a_command_replaces_a_schedule_at_once():
    with Rentals("01-01 02:30", "0 3 * * *", []) as world:
        world.run(world.system().entities(Rental)["called"].schedule("0 2 * * *"))
        world.cron = "0 2 * * *"
        world.go_to("01-02 12:00")
        assert world.runs("called") == "02 02:00"


@pytest.mark.parametrize(
    ("old", "new", "now", "twin"),
    [
        ("0 14 * * *", "0 2 * * *", "01-01 12:00", "01-01 02:00"),
        ("0 2 * * *", "0 20 * * *", "01-01 12:00", "01-01 20:00"),
        ("0 * * * *", "30 * * * *", "01-01 12:10", "01-01 13:30"),
        ("0 9 1 * *", "0 9 15 * *", "02-20 12:00", "03-15 09:00"),
        ("0 9 1 * *", "0 9 L * *", "02-20 12:00", "02-28 09:00"),
        ("0 9 * * 1-5", "0 10 * * 1-5", "01-05 12:00", "01-07 10:00"),
        ("10 1 * * *", f"20 * * * *, {BERLIN}", "10-26 12:00", "10-27 01:20"),
        ("0 9 * * *", "0 9 * * mon", "01-05 12:00", None),
        ("0 9,10 * * *", "0 10,11 * * *", "01-01 12:00", None),
    ],
)
def test_the_twin_of_a_run(old, new, now, twin):
    old, new = (schedules.recurring(*timing(each), time(now).timestamp()) for each in (old, new))
    assert new.twin_of(old) == (twin and time(twin).timestamp())


def test_a_run_in_an_unknown_zone_has_no_twin():
    run = schedules.recurring("0 2 * * *", "UTC", 0.0)
    assert run.twin_of(run._replace(zone="No/Place")) is None


def test_the_time_that_a_run_uses_up_is_an_optional_fifth_field():
    old, new = (
        schedules.recurring(each, "UTC", 0.0)._replace(ran_at=None)
        for each in ("0 2 * * *", "0 3 * * *")
    )
    head = b"\x93\x91\xa0\xc0"
    at, offset, counts_as = (
        bytes.fromhex(each)
        for each in ("cb40bc200000000000", "cb0000000000000000", "cb40c5180000000000")
    )
    for run, expected in (
        (old, head + b"\x94" + at + b"\xa3UTC\xa90 2 * * *" + offset),
        (
            new.with_run_of(old, new.twin_of(old)),
            head + b"\x95" + at + b"\xa3UTC\xa90 3 * * *" + offset + counts_as,
        ),
    ):
        assert records.encode_reminder(Task(), None, run.stored)[1] == expected
        assert schedules.stored_schedule(expected) == run


def run_at(expression, now):
    return schedules.recurring(expression, "UTC", time(now).timestamp())


def test_a_late_run_also_uses_up_the_times_that_it_has_missed():
    after = run_at("0 2 * * *", "01-01 01:00").following(time("01-03 02:30").timestamp())
    assert run_at("0 3 * * *", "01-03 02:40").after_run_of(after).due_at == time("01-04 03:00")


def test_a_kept_run_without_a_twin_uses_up_no_time_of_a_later_change():
    hourly = run_at("0 * * * *", "01-01 17:30")
    kept = run_at("0 2 * * *", "01-01 18:00").with_run_of(hourly, None)
    after = kept.following(kept.at)
    assert run_at("0 3 * * *", "01-01 19:00").after_run_of(after).due_at == time("01-02 03:00")


@pytest.mark.parametrize(
    ("ran_at", "expected"), [(None, "01-02 03:00"), (schedules.NEVER, "01-01 03:00")]
)
def test_a_declaration_repeats_no_period_of_a_row_without_its_last_run(ran_at, expected):
    old = run_at("0 2 * * *", "01-01 02:10")._replace(ran_at=ran_at)
    assert run_at("0 3 * * *", "01-01 02:30").in_place_of(old).due_at == time(expected)


def test_the_time_for_which_a_kept_run_stands_has_had_no_run():
    old = run_at("0 3 * * *", "01-02 01:00")
    moved = run_at("0 2 * * *", "01-02 02:30")
    kept = moved.with_run_of(old, moved.twin_of(old))._replace(ran_at=None)
    assert kept.last_run() == time("01-01 02:00").timestamp()


@pytest.mark.parametrize("was_cron", [True, False])
def test_a_kept_run_without_its_last_run_is_not_taken_for_that(was_cron):
    """Release 0.14 has kept a run of 12:00 from an hourly schedule, or from an interval."""
    daily, due = run_at("0 11 * * *", "01-02 12:05"), run_at("0 * * * *", "01-02 11:30")
    kept = daily.with_run_of(due, None) if was_cron else daily.moved_to(due.at)
    declared = run_at("0 13 * * *", "01-02 11:59").in_place_of(kept._replace(ran_at=None))
    assert declared.due_at == time("01-02 13:00")


def test_the_last_run_of_an_interval_counts_through_two_changes():
    at = time("01-02 02:10").timestamp()
    first = run_at("0 2 * * *", "01-01 02:20").in_place_of_interval(at, 86400)
    assert run_at("0 3 * * *", "01-01 02:30").after_run_of(first).due_at == time("01-02 03:00")


def test_the_time_of_the_last_run_is_an_optional_sixth_field():
    first = schedules.recurring("0 2 * * *", "UTC", 0.0)
    second = first.following(7200.0)
    assert first.stored == [7200.0, "UTC", "0 2 * * *", 0.0, None, float("-inf")]
    assert second.stored == [93600.0, "UTC", "0 2 * * *", 0.0, None, 7200.0]
    for run in (first, second):
        data = records.encode_reminder(Task(), None, run.stored)[1]
        assert schedules.stored_schedule(data) == run
