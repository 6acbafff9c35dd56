"""The actors behind the recorded steps, results, versions, erasures and tables of release 0.5.

Names, parameters and values must not change. While `is_stuck` is set, stored work hangs or fails.
With `FIRST_VERSION` in the environment amounts are euros, and otherwise cents.
"""

import asyncio
import os
from dataclasses import dataclass

from node import DurableMap, Entity, Run, command, current_key, job, query
from tests.compat.journal_app import SAMPLE, Noted, Sampled
from tests.compat.work_app import ShortError, StuckError

TABLE = "billing_tenants"
hanging = set()  # the ids of the entities whose work hangs in this process


@dataclass
class AccountV1:
    amount: int = 0


@dataclass
class Account:
    """It has the fields of the first version, so only the stored version tells them apart."""

    amount: int = 0


def to_cents(euros: int) -> int:
    return euros * 100


def from_v1(old: AccountV1) -> Account:
    return Account(to_cents(old.amount))


UPGRADES = [] if "FIRST_VERSION" in os.environ else [from_v1, DurableMap.upgrade(to_cents)]


async def hang_if_stuck(entity):
    if entity.is_stuck:
        hanging.add(entity.context.entity_id)
        await asyncio.Event().wait()


class Tenant(Entity[Account], name="billing-tenant", shard_count=2, upgrades=UPGRADES):
    invoices = DurableMap[str, int]()

    def __init__(self, _entity_id, is_stuck):
        self.is_stuck = is_stuck

    @command
    def register(self, amount: int) -> Account:
        """Store the state's class in a reply, a reminder and a result."""
        self.state.amount = amount
        self.invoices["registered"] = amount
        self.reminders.once("remind", 1e10, self.remind.message(Account(amount)))
        self.quote.start("quote", Account(amount))
        return self.state

    @command
    def remind(self, account: Account) -> None:
        self.invoices["reminded"] = account.amount

    @command
    def begin_audit(self) -> None:
        self.audit.start("audit")

    @command
    def delete(self) -> None:
        self.erase()

    @job
    async def quote(self, run: Run, account: Account) -> Account:
        return account

    @job(attempts=None, drain_s=0)
    async def audit(self, run: Run) -> Account:
        def read() -> Account:
            assert self.is_stuck, "a stored step ran again"
            return Account(self.state.amount)

        account = await run.step("read", read)
        await hang_if_stuck(self)
        return account

    @query
    def look(self) -> tuple[int, dict[str, int]] | None:
        return (self.state.amount, dict(self.invoices)) if self.exists else None


class Notebook(Entity[list[str]], name="billing-notebook", shard_count=2):
    def __init__(self, _entity_id, is_stuck):
        self.is_stuck = is_stuck

    @command
    def note(self, text: str, can_stick: bool = False) -> int:
        if can_stick and self.is_stuck:
            raise StuckError
        self.state.append(text)
        return len(self.state)

    @command
    def delete(self, farewell: str) -> list[str]:
        heir = self.context.entities(Notebook)["heir"]
        self.outbox.send(heir, heir.note.message(farewell, can_stick=True))
        notes = list(self.state)
        self.erase()
        return notes

    @query
    def look(self) -> list[str] | None:
        return self.state if self.exists else None


class Worker(Entity[list[str]], name="billing-worker", shard_count=2):
    """Its id says which work it stores. Its calls go to the notebook with the same id."""

    def __init__(self, entity_id, is_stuck):
        self.id = entity_id
        self.is_stuck = is_stuck

    @property
    def notebook(self):
        return self.context.entities(Notebook)[self.id]

    @command
    def begin(self) -> None:
        match self.id:
            case "steps":
                self.steps.start("job")
            case "handler":
                self.reminders.once("reminder", 0, self.ring.message())
            case "results":
                for outcome in ("done", "refused", "failed", "cancelled"):
                    self.end.start(outcome, outcome)
                self.jobs.cancel("cancelled")

    @command
    def note(self, text: str) -> None:
        self.state.append(text)

    @command
    async def ring(self) -> None:
        await self.call_twice_and_hang()
        self.state.append("rang")

    async def call_twice_and_hang(self) -> list[int]:
        """Equal calls have keys of their own, which the next run must derive again."""
        replies = [await self.notebook.note("inner") for _ in range(2)]
        await self.notebook.note.options(key=f"{current_key()}/own")("own key")
        await hang_if_stuck(self)
        return replies

    @job(attempts=None, drain_s=0)
    async def steps(self, run: Run) -> tuple[Sampled, Noted, int, int, int, list[int]]:
        def once(value):
            assert self.is_stuck, "a stored step ran again"
            if isinstance(value, Exception):
                raise value
            return value

        def annotated() -> Sampled:
            return once(SAMPLE)

        async def unfinished() -> tuple[int, list[int]]:
            return await run.step("inner", once, 5), await self.call_twice_and_hang()

        sample = await run.step("annotated", annotated)
        noted = await run.step("by name", once, Noted("by name"))
        try:
            missing = await run.step("refused", once, ShortError(7))
        except ShortError as error:
            missing = error.missing
        count = await run.step("call", self.notebook.note, "call")
        await run.step("commit", run.commit, self.note.message("commit"))
        return sample, noted, missing, count, *await run.step("unfinished", unfinished)

    @job(attempts=1)
    async def end(self, run: Run, outcome: str) -> Sampled:
        assert self.is_stuck, "a finished job ran again"
        if outcome == "refused":
            raise ShortError(7)
        if outcome == "failed":
            raise StuckError("for good")
        return SAMPLE

    @query
    def look(self) -> list[str]:
        return self.state


def setup(system, *, is_stuck=False):
    system.host(Tenant, is_stuck, table=TABLE)
    system.host(Notebook, is_stuck)
    system.host(Worker, is_stuck)
