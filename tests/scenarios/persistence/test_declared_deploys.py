"""Seeded deploys of a nightly schedule, on running and passivated entities and a singleton."""

import random
from collections import Counter
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from node import Entity, Settings, Singleton, command, query
from node.operations.work.rescheduling import reschedule_page
from node.testkit import World
from tests.support.schedule_deploys import Code, deploys

TIMES = [(2, "UTC"), (3, "UTC"), (2, "Europe/Berlin")]  # 02:00, 03:00 and 01:00 in UTC
FIRST_DAY = datetime(2030, 1, 1, tzinfo=UTC)
MOMENTS_H = (0.5, 1.5, 2.5, 3.5, 12)
NIGHT_H = 4
DAYS = 10


class Fees:
    """Its state lists the committed runs: `due_at`, the method, and the code that hosted it."""

    @command
    def begin(self) -> None:
        if self.code.form == "pre_start":
            self.set_fee()

    @query
    def runs(self) -> list[tuple[datetime, str, str, str, int]]:
        return self.state

    @command(internal=True)
    def charge(self) -> None:
        self.note("charge")

    @command(internal=True)
    def bill(self) -> None:
        self.note("bill")

    def note(self, method):
        self.state.append((self.reminders.due_at, method, *self.code))

    def set_fee(self):
        hour, zone = TIMES[self.code.time]
        call = getattr(self, self.code.method).message()
        self.reminders.cron("fee", f"0 {hour} * * *", call, zone=zone)


Runs = list[tuple[datetime, str, str, str, int]]


class Rental(Fees, Entity[Runs], name="declared-deploys.rental", shard_count=4):
    pass


class Office(Fees, Singleton[Runs], name="declared-deploys.office"):
    pass


def implementation(base, code):
    def scheduled(self) -> None:
        self.note(code.method)

    def pre_start(self):
        if self.exists or base is Office:
            self.set_fee()

    hour, zone = TIMES[code.time]
    body = {"code": code}
    if code.form == "declared":
        body[code.method] = command(cron=f"0 {hour} * * *", zone=zone)(scheduled)
    elif code.form == "pre_start":
        body["pre_start"] = pre_start
    return type(base)(base.__name__, (base,), body)


class Rentals(World):
    def __init__(self, seed, code):
        self.codes = dict.fromkeys("ab", code)
        settings = Settings(downing="keep-majority")
        start = FIRST_DAY - timedelta(hours=12)
        super().__init__(seed, "a b", setup=self.host, settings=settings, wall_time=start)
        self.until_all_up()

    def host(self, system):
        code = self.codes[system.settings.name]
        system.host(implementation(Rental, code), idle_s=30)
        system.host(implementation(Office, code))

    def replace(self, name, code):
        self.leave(name)
        self.codes[name] = code
        self.restart(name)
        self.until_all_up()

    def actor(self, name):
        system = self.system("a")
        return system.singleton(Office) if name == "office" else system.entities(Rental)[name]

    def reschedule(self):
        persistence = self.system("a").reporter.sources.persistence()
        page = self.run(reschedule_page(persistence, "declared-deploys.rental", "", 30), node="a")
        assert not page["failed"]


def play(seed):
    """Return each actor's runs, and the nights in which it must have had one."""
    rng = random.Random(seed)
    first = Code(rng.choice(("declared", "pre_start")))
    plan, waiting = deploys(rng, first, len(TIMES)), []
    owed = {name: set() for name in ("office", "called", "idle", "idle-2")}
    with Rentals(seed, first) as site:
        for name in owed:
            site.run(site.actor(name).begin(), node="a")
        for day in range(DAYS):
            forms = {code.form for code in site.codes.values()}
            for hours in MOMENTS_H:
                site.skip(FIRST_DAY + timedelta(days=day, hours=hours) - site.wall_time)
                is_overdue = hours > NIGHT_H and "none" in forms  # its rows are kept for a week
                if not waiting and (is_overdue or rng.random() < 0.4):
                    deploy = next(plan)
                    if deploy.reschedules:
                        site.reschedule()
                    waiting = [(name, deploy.code) for name in rng.sample("ab", 2)]
                # A rolling deploy may last through a night.
                for _ in range(min(len(waiting), rng.choice((1, 2, 2)))):
                    site.replace(*waiting.pop())
                    site.run(site.actor("called").runs(), node="a")
                if hours < NIGHT_H:
                    forms |= {code.form for code in site.codes.values()}
            for nights in owed.values() if "none" not in forms else ():
                nights.add(day)
            is_declared = {code.form for code in site.codes.values()} == {"declared"}
            if is_declared and not waiting and rng.random() < 0.3:
                site.run(site.actor(f"new-{day}").begin(), node="a")
                owed[f"new-{day}"] = set()
        return {name: (site.run(site.actor(name).runs(), node="a"), owed[name]) for name in owed}


def check(seed):
    for name, (runs, owed) in play(seed).items():
        where = f"seed {seed}, {name}: {runs}"
        for due_at, method, form, declared, time in runs:
            assert form != "none", f"undeclared; {where}"
            assert method == declared, f"undeclared; {where}"
            hour, zone = TIMES[time]
            is_its_time = due_at.astimezone(ZoneInfo(zone)).hour == hour
            assert is_its_time or form == "pre_start", f"at a former time; {where}"
        nights = Counter((due_at - FIRST_DAY).days for due_at, *_ in runs)
        assert set(nights.values()) <= {1}, f"doubled; {where}"
        assert owed <= nights.keys(), f"lost {owed - nights.keys()}; {where}"


@pytest.mark.slow
@pytest.mark.core
def test_no_run_is_doubled_lost_or_undeclared(how_many):
    """Covers I-1920 and I-1921."""
    for seed in range(how_many(short=3, long=200)):
        check(seed)
