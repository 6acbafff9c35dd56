"""`reminders.at` and `reminders.cron`: the calendar, and its runs through failures and downtime."""

import itertools
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta, timezone
from zoneinfo import ZoneInfo

import pytest

from node import ActorFailedError, DurableActor, Resume, message, on
from node.storage.work import schedules
from node.testkit import World
from tests.node.persistence.accounts import Run, ask

BERLIN, HOWE, SANTIAGO = "Europe/Berlin", "Australia/Lord_Howe", "America/Santiago"
EVE = datetime(2026, 10, 24, 1, 59, 50, tzinfo=ZoneInfo(BERLIN))  # the clocks go back on the 25th
DAY_S = 86_400


@pytest.mark.parametrize(
    ("expression", "zone", "start", "expected"),
    [
        ("30 2 * * *", BERLIN, "03-28 12:00+01", "03-29 03:00+0200, 03-30 02:30+0200"),
        ("*/30 2 * * *", BERLIN, "03-28 12:00+01", "03-29 03:00+0200, 03-30 02:00+0200"),
        ("0 2,3 * * *", BERLIN, "03-28 12:00+01", "03-29 03:00+0200, 03-30 02:00+0200"),
        ("0 */2 * * *", BERLIN, "03-29 01:00+01", "03-29 03:00+0200, 03-29 04:00+0200"),
        ("15 30 2 * * *", BERLIN, "03-28 12:00+01", "03-29 03:00+0200, 03-30 02:30+0200"),
        ("30 2 * * *", BERLIN, "10-24 12:00+02", "10-25 02:30+0200, 10-26 02:30+0100"),
        ("30 2 * * *", BERLIN, "10-25 02:10+01", "10-26 02:30+0100"),
        ("0 */2 * * *", BERLIN, "10-25 01:00+02", "10-25 02:00+0200, 10-25 04:00+0100"),
        ("30 * * * *", BERLIN, "10-25 02:00+02", "10-25 02:30+0200, 10-25 02:30+0100"),
        ("30 * * * *", BERLIN, "03-29 01:00+01", "03-29 01:30+0100, 03-29 03:30+0200"),
        ("0 */1 * * *", BERLIN, "10-25 01:30+02", "10-25 02:00+0200, 10-25 02:00+0100"),
        ("30 0-23 * * *", BERLIN, "10-25 02:00+02", "10-25 02:30+0200, 10-25 02:30+0100"),
        ("0 30 0-9,10-23 * * *", BERLIN, "10-25 02:00+02", "10-25 02:30+0200, 10-25 02:30+0100"),
        ("30 0-23 * * *", BERLIN, "03-29 01:00+01", "03-29 01:30+0100, 03-29 03:30+0200"),
        ("30 0-22 * * *", BERLIN, "10-25 02:00+02", "10-25 02:30+0200, 10-25 03:30+0100"),
        ("10 2 * * *", HOWE, "10-03 12:00+10:30", "10-04 02:30+1100, 10-05 02:10+1100"),
        ("0 0 * * sun", SANTIAGO, "09-05 12:00-04", "09-06 01:00-0300, 09-13 00:00-0300"),
        ("0 9 L * *", "UTC", "02-01 00:00+00", "02-28 09:00+0000, 03-31 09:00+0000"),
    ],
)
def test_the_runs_of_an_expression(expression, zone, start, expected):
    first = schedules.recurring(
        expression, zone, datetime.fromisoformat(f"2026-{start}").timestamp()
    )
    runs = itertools.accumulate(
        expected.split(", ")[1:], lambda run, _: run.following(0), initial=first
    )
    assert ", ".join(f"{run.due_at:%m-%d %H:%M%z}" for run in runs) == expected


@message("schedules.charge")
class Charge:
    cents: int = 1


@message("schedules.charge-at")
class ChargeAt:
    when: str
    zone: str = ""


@dataclass
class Runs:
    times: list[str] = field(default_factory=list)


class Nightly(DurableActor[Runs]):
    def __init__(self, _entity_id, log, failures):
        self.log, self.failures = log, failures

    def pre_start(self):
        self.reminders.cron("fee", "0 2 * * *", Charge(), zone=BERLIN)

    @on(Charge)
    def charge(self, _charge):
        self.log.append((self.reminders.due_at.isoformat(), self.context.wall_time()))
        if self.failures:
            raise self.failures.pop()
        self.state.times.append(self.reminders.due_at.isoformat())

    @on(ChargeAt)
    def charge_at(self, request):
        when = datetime.fromisoformat(request.when)
        zone = ZoneInfo(request.zone) if request.zone else when.tzinfo
        self.reminders.at(request.when, when.replace(tzinfo=zone), Charge())

    @on(Run)
    def run(self, command):
        return command.work(self)


class Night(World):
    def __init__(self, *failures):
        super().__init__(1, wall_time=EVE)
        self.log, self.to_raise = [], list(failures)
        self.begin()

    def begin(self):
        args = ("", self.log, self.to_raise)
        self.ref = self.spawn(Nightly, *args, persistence_id="nightly", supervision=Resume())

    def down_for(self, s):
        self.crash(0)
        self.run_for(s=s)
        self.restart(0)
        self.run_for(s=0.1)
        self.begin()

    def do(self, work):
        return ask(self, self.ref, Run(work))

    def runs(self, after_s):
        self.run_for(s=after_s)
        return self.do(lambda actor: actor.state.times)


def test_missed_runs_become_one_and_every_delivery_has_the_same_time():
    with Night() as world:
        assert (world.runs(9), world.runs(2)) == ([], ["2026-10-24T02:00:00+02:00"])
        assert abs(world.log[0][1] - EVE - timedelta(seconds=10)) < timedelta(seconds=0.1)
        world.to_raise += [ValueError()] * 3
        world.down_for(3.5 * DAY_S)
        assert len(world.runs(2)) == 1
        world.down_for(60)
        assert world.runs(10)[1:] == ["2026-10-25T02:00:00+02:00"]
        assert [due for due, _ in world.log[1:]] == ["2026-10-25T02:00:00+02:00"] * 4
        following = datetime(2026, 10, 28, 2, tzinfo=ZoneInfo(BERLIN))
        world.down_for((following - world.wall_time).total_seconds() - 5)
        assert (len(world.runs(4)), world.runs(2)[2:]) == (2, [following.isoformat()])


def test_a_clock_that_goes_back_repeats_no_run():
    with Night() as world:
        world.run_for(s=5)
        world.jump_wall_clock(0, s=-30)
        world.down_for(1)
        assert world.runs(120) == ["2026-10-24T02:00:00+02:00"]


def test_other_arguments_replace_a_schedule():
    with Night() as world:
        world.do(lambda it: it.reminders.cron("fee", "0 2 * * *", Charge(), zone=UTC))
        assert world.runs(20) == []
        world.do(lambda it: it.reminders.cron("fee", "1 2 * * *", Charge(), zone=ZoneInfo(BERLIN)))
        assert world.runs(60) == ["2026-10-24T02:01:00+02:00"]


def test_a_single_run_starts_a_passivated_entity():
    log = []
    with World(1, "a", wall_time=EVE + timedelta(hours=1)).until_all_up() as world:
        start = world.system().cluster.sharding.start
        options = {"actor": Nightly, "args": (log, []), "shard_count": 1, "idle_s": 1}
        ref = world["a"].call(start, type_name="nightly", **options)["1"]
        soon = (world.wall_time + timedelta(seconds=20)).astimezone(timezone(timedelta(hours=-3)))
        world["a"].call(ref.tell, ChargeAt(soon.isoformat()))
        world["a"].call(ref.tell, ChargeAt("2026-03-29 02:30", BERLIN))  # past, and skipped
        world.run_for(s=15)
        assert world.system().journal_state()["actors"] == 0
        world.run_for(s=30)
        assert [due for due, _ in log] == ["2026-03-29T03:00:00+02:00", soon.isoformat()]


@pytest.mark.parametrize(
    ("work", "text"),
    [
        (lambda it: it.at("fee", datetime(2030, 1, 1), Charge()), "no time zone"),
        (lambda it: it.at("fee", 1.8e9, Charge()), "expected a datetime"),
        (lambda it: it.at("fee", datetime.max.replace(tzinfo=UTC), Charge()), "invalid when"),
        (lambda it: it.at("fee", datetime(9000, 1, 1, tzinfo=UTC), Charge()), "3,000 years"),
        (lambda it: it.cron("fee", "61 * * * *", Charge()), "Bad minute"),
        (lambda it: it.cron("fee", "@daily", Charge()), "Expected minute, hour"),
        (lambda it: it.cron("fee", "0 0 */20 2 1L", Charge()), "matches no time"),
        (lambda it: it.cron("fee", "0 2 * * *", Charge(), zone="Berlin"), "unknown time zone"),
        (lambda it: it.cron("fee", "0 2 * * *", Charge(), zone="../x"), "unknown time zone"),
        (lambda it: it.cron("fee", "0 2 * * *", Charge(), zone=None), "zone=None"),
        (lambda it: it.cron("fee", "0 3 * * *", "charge"), "not a registered message"),
        (lambda it: it.due_at, "only known in the handler"),
    ],
)
def test_invalid_arguments_leave_the_schedule_alone(work, text):
    with Night() as world:
        with pytest.raises(ActorFailedError, match=text):
            world.do(lambda actor: work(actor.reminders))
        assert len(world.runs(11)) == 1
