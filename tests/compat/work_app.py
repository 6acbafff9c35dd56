"""The actors behind the recorded state, stored work, feeds and projections of release 0.3.

Names, fields and values must not change. While `is_stuck` is set, jobs wait and some handlers
raise, so that the recorded journal has unfinished work of every kind.
"""

import asyncio
import datetime as dt
from dataclasses import dataclass, field
from zoneinfo import ZoneInfo

from node import (
    Ask,
    DomainError,
    DurableActor,
    EntityType,
    Feed,
    JobEnded,
    PersistentActor,
    SingletonType,
    Undeliverable,
    job,
    message,
    on,
)
from tests.compat.journal_app import SAMPLE, Noted, Sampled

CLUSTER = "compat"
BERLIN = ZoneInfo("Europe/Berlin")
DEADLINE = dt.datetime(2200, 7, 1, 12, 30, tzinfo=BERLIN)
JOBS = ("saga", "done", "failed", "cancelled")

OFFICE = EntityType("office", shard_count=4)
TILL = EntityType("till", shard_count=4)
METER = EntityType("meter", shard_count=4)
VAULT = SingletonType("vault")


class ShortError(DomainError, name="work.short"):
    missing: int


@message("work.add", idempotency_key="key")
class Add(Ask[int]):
    amount: int
    key: str | None = None
    can_stick: bool = False


@message("work.added")
class Added:
    amount: int


@message("work.begin")
class Begin(Ask[None]):
    what: str


@message("work.pay")
class Pay(Ask[None]):
    till: str | None  # None for the vault
    add: Add


@message("work.publish")
class Publish(Ask[int]):
    text: str


@message("work.saga")
class Saga:
    till: str


@message("work.quick")
class Quick:
    outcome: str


@message("work.step")
class Step:
    run_key: str
    replies: list[int]


@message("work.ring")
class Ring:
    key: str


@dataclass
class Amounts:
    amounts: list[int] = field(default_factory=list)


@dataclass
class Desk:
    sample: Sampled | None = None
    steps: list[Step] = field(default_factory=list)
    ended: dict[str, tuple[str, Noted | None, int | None]] = field(default_factory=dict)
    refused: list[tuple[int, int]] = field(default_factory=list)
    rang: dict[str, tuple[dt.datetime, str]] = field(default_factory=dict)


@message("work.view")
class View:
    desk: Desk
    active: list[str]
    pending: int
    subscribers: list[str]


@message("work.look", read_only=True)
class Look(Ask[View]):
    pass


@message("work.count", read_only=True)
class Count(Ask[list[int]]):
    pass


class StuckError(Exception):
    pass


class Till(PersistentActor[Amounts]):
    def __init__(self, is_stuck):
        self.is_stuck = is_stuck
        self.state = Amounts()

    def apply(self, event: Added):
        self.state.amounts.append(event.amount)

    @on(Add)
    def add(self, command):
        if command.can_stick and self.is_stuck:
            raise StuckError
        balance = sum(self.state.amounts) + command.amount
        if balance < 0:
            raise ShortError(-balance)
        self.persist(Added(command.amount))
        return balance

    @on(Count)
    def count(self, query):
        return self.state.amounts


class TillEntity(Till):
    def __init__(self, _entity_id, is_stuck):
        super().__init__(is_stuck)


class Meter(TillEntity):
    snapshot_every = 3
    retain_events = 1


class Office(DurableActor[Desk]):
    notes = Feed[Noted](keep=3)

    def __init__(self, _entity_id, is_stuck):
        self.is_stuck = is_stuck
        self.state = Desk()

    def raise_if_stuck(self):
        if self.is_stuck:
            raise StuckError

    @on(Begin)
    def begin(self, command):
        if command.what == "sample":
            self.state.sample = SAMPLE
        elif command.what == "saga":
            self.jobs.start("saga", Saga("saga"))
        elif command.what == "schedules":
            self.reminders.at("at", DEADLINE, Ring("at"))
            self.reminders.cron("cron", "0 2 1 1 *", Ring("cron"), zone=BERLIN.key)
        else:
            self.jobs.start(command.what, Quick(command.what))
            if command.what == "cancelled":
                self.jobs.cancel("cancelled")

    @job(Saga, drain_s=0)
    async def saga(self, saga, run):
        """The till could afford the refused step by the time that it is repeated."""
        till = self.context.entities(TILL)[saga.till]
        try:
            replies = [await till.ask(Add(-5, f"{run.key}/debit"), 60)]
        except ShortError as error:
            replies = [-error.missing]
        replies.append(await till.ask(Add(20, f"{run.key}/credit"), 60))
        await run.commit(Step(run.key, replies))
        if self.is_stuck:
            await asyncio.Event().wait()
        return Noted("saga")

    @job(Quick)
    async def quick(self, quick, run):
        if not self.is_stuck:
            return Noted("a finished job ran again")
        if quick.outcome == "failed":
            raise ShortError(7)
        return Noted(quick.outcome)

    @on(Step)
    def step(self, step):
        self.state.steps.append(step)

    @on(JobEnded)
    def ended(self, ended):
        self.raise_if_stuck()
        self.state.ended[ended.key] = (
            ended.outcome,
            ended.result,
            ended.error and ended.error.missing,
        )

    @on(Pay)
    def pay(self, command):
        if command.till is None:
            self.outbox.send(self.context.singleton(VAULT), command.add)
        else:
            self.outbox.send(self.context.entities(TILL)[command.till], command.add)

    @on(Undeliverable)
    def returned(self, refused):
        self.raise_if_stuck()
        self.state.refused.append((refused.message.amount, refused.error.missing))

    @on(Ring)
    def ring(self, reminder):
        due_at = self.reminders.due_at
        self.state.rang[reminder.key] = (due_at.astimezone(dt.UTC), str(due_at.tzinfo))

    @on(Publish)
    def publish(self, command):
        self.notes.publish(Noted(command.text))
        return self.notes.offset

    @on(Look)
    def look(self, query):
        active = [key for key in ("at", "cron") if self.reminders.is_active(key)]
        active += [key for key in JOBS if self.jobs.is_active(key)]
        return View(self.state, active, self.outbox.pending(), sorted(self.notes.subscribers()))


def setup(system, *, is_stuck=False):
    """Start all types, and return the offices, tills and meters, and the vault."""
    sharding = system.cluster.sharding
    return (
        sharding.start(OFFICE, actor=Office, args=(is_stuck,)),
        sharding.start(TILL, actor=TillEntity, args=(is_stuck,)),
        sharding.start(METER, actor=Meter, args=(is_stuck,)),
        system.cluster.singleton.start(VAULT, actor=Till, args=(is_stuck,)),
    )


async def create_table(database):
    await database.execute("DROP TABLE IF EXISTS seen")
    await database.execute("CREATE TABLE seen (till TEXT, seq INTEGER)")


async def insert_rows(page, database):
    for erased in page.erasures:
        await database.execute("DELETE FROM seen WHERE till = $1", erased.entity_id)
    for entry in page:
        await database.execute("INSERT INTO seen VALUES ($1, $2)", entry.entity_id, entry.seq)
