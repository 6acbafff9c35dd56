"""The actors behind the recorded method calls, maps, job queues and cursors of release 0.4.

Names, parameters and values must not change. While `is_stuck` is set, stored work hangs or fails.
With `ROLLED_BACK` in the environment two methods are missing, so their stored calls are parked.
"""

import asyncio
import os
from dataclasses import dataclass, field
from uuid import UUID

from node import (
    DurableMap,
    Entity,
    Feed,
    JobEnded,
    PersistentSingleton,
    Run,
    Undeliverable,
    command,
    job,
    on,
    query,
)
from tests.compat.journal_app import SAMPLE, Noted, Sampled
from tests.compat.work_app import DEADLINE, Added, ShortError, StuckError

Key = tuple[str, int, bytes, UUID]
Value = Sampled | Noted
ENTRIES = [  # in order of key
    (("", -(2**63), b"", UUID(int=0)), SAMPLE),
    (("a", -1, b"\0\xff", UUID(int=1)), Noted("negative")),
    (("a", 2, b"\0", UUID(int=2)), Noted("two")),
    (("a", 10, b"\xff", UUID(int=3)), Noted("ten")),
    (("a\0é", 2**63 - 1, b"z", UUID(int=2**128 - 1)), Noted("last")),
]
OTHER_KEY = ("a", 5, b"", UUID(int=4))
hanging = set()  # the ids of the clerks whose work hangs in this process


class Shelf(Entity[None], name="calls-shelf", shard_count=2):
    entries = DurableMap[Key, Value]()

    @command
    def put(self, at: Key, value: Value | None) -> None:
        if value is None:
            del self.entries[at]
        else:
            self.entries[at] = value

    @command
    def clear(self) -> None:
        self.entries.clear()

    @query
    def get(self, at: Key) -> Value:
        return self.entries[at]

    @query
    def read(self, first: str | None = None) -> list[tuple[Key, Value]]:
        return self.entries.range(prefix=None if first is None else (first,))


class Diary(Entity[list[str]], name="calls-diary", shard_count=2):
    """Its state keeps the cursors that the release handed out."""

    lines = DurableMap[int, str]()
    news = Feed[str](keep=3)

    @command
    def write(self, text: str) -> None:
        self.news.publish(text)
        self.lines[self.news.offset] = text

    @command
    def keep(self, cursor: str | None = None) -> None:
        self.state.append(cursor or self.news.cursor)

    @query
    def read(self) -> tuple[dict[int, str], list[str]]:
        return dict(self.lines), self.state


class Ledger(PersistentSingleton[list[int]], name="calls-ledger"):
    def __init__(self, is_stuck):
        self.is_stuck = is_stuck
        self.state = []

    def apply(self, event: Added):
        self.state.append(event.amount)

    @command(name="book", former={"cents": "amount"})
    def add(self, amount: int, *, can_stick: bool = False) -> None:
        if can_stick and self.is_stuck:
            raise StuckError
        if amount < 0:
            raise ShortError(-amount)
        self.persist(Added(amount))

    @query
    def look(self) -> list[int]:
        return self.state


@dataclass
class Log:
    notes: list[tuple[str, Sampled | None]] = field(default_factory=list)
    ended: list[tuple[str, str, int | None]] = field(default_factory=list)  # text, outcome, attempt


class Clerk(Entity[Log], name="calls-clerk", shard_count=2):
    """Its id says which work it stores."""

    def __init__(self, entity_id, is_stuck):
        self.id = entity_id
        self.is_stuck = is_stuck
        self.state = Log()

    async def hang_if_stuck(self):
        if self.is_stuck:
            hanging.add(self.id)
            await asyncio.Event().wait()

    @command
    def begin(self) -> None:
        ledger = self.context.singleton(Ledger)
        match self.id:
            case "reminders":
                self.reminders.once("once", 1e10, self.note.message("once", SAMPLE))
                self.reminders.every("every", 1e10, self.note.message("every"))
                self.reminders.at("at", DEADLINE, self.note.message(text="at"))
            case "outbox":
                for amount in (1, 2, -9, 3):
                    self.outbox.send(ledger, ledger.add.message(amount, can_stick=amount == 2))
            case "job" | "postponed-job":
                self.work.start("job", self.id, SAMPLE)
            case "failing" | "spent":
                self.retry.start("job", self.id)
            case "postponed-reminder":
                self.reminders.once("reminder", 0, self.ring.message())
            case "parked":
                self.reminders.once("reminder", 0, self.new_command.message("reminder"))
                self.new_job.start("job", "job")

    @command
    def note(self, text: str, sample: Sampled | None = None) -> tuple[int, Sampled | None]:
        self.state.notes.append((text, sample))
        return len(self.state.notes), sample

    @command(key="number")
    def order(self, number: int) -> int:
        return self.note.inline(f"order {number}")[0]

    @command
    async def ring(self) -> None:
        await self.hang_if_stuck()
        self.note.inline("rang")

    @command
    def add_job(self, text: str) -> int:
        self.queued.enqueue("queue", text)
        return self.jobs.pending("queue")

    @job(drain_s=0)
    async def queued(self, run: Run, text: str) -> int:
        if text != "first":
            await self.hang_if_stuck()
        return run.attempt

    @job(attempts=None, drain_s=0)
    async def work(self, run: Run, text: str, sample: Sampled) -> int:
        witness = self.context.entities(Clerk)[f"witness of {text}"]
        await witness.note.options(key=f"{run.key}/note")(text, sample)
        await self.hang_if_stuck()
        return run.attempt

    @job(attempts=3, backoff_s=[0.01, 3600])
    async def retry(self, run: Run, text: str) -> int:
        if self.is_stuck or text == "spent":
            raise StuckError(f"attempt {run.attempt}")
        return run.attempt

    if "ROLLED_BACK" not in os.environ:

        @command
        async def new_command(self, text: str) -> None:
            await self.hang_if_stuck()
            self.note.inline(text)

        @job(drain_s=0)
        async def new_job(self, run: Run, text: str) -> int:
            await self.hang_if_stuck()
            return run.attempt

    @on(JobEnded)
    def ended(self, ended):
        self.state.ended.append((ended.request.text, ended.outcome, ended.result))

    @on(Undeliverable)
    def returned(self, refused):
        assert Ledger.add.matches(refused.message)
        self.note.inline(f"{refused.message.amount} lacks {refused.error.missing}")

    @query
    def look(self) -> Log:
        return self.state


def setup(system, *, is_stuck=False):
    system.host(Shelf)
    system.host(Diary)
    system.host(Ledger, is_stuck)
    system.host(Clerk, is_stuck)
