"""The actors behind the recorded zones, defaults, changed schedule and filler event of 0.14.

Names, parameters and values must not change.
"""

from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from pydantic import BaseModel

from node import DurableMap, Entity, Run, command, job, query

BERLIN = ZoneInfo("Europe/Berlin")
# A time just before the clocks change, and the second of two times that read the same.
TIMES = [
    datetime(2027, 3, 22, 9, tzinfo=BERLIN),
    datetime(2027, 10, 31, 2, 30, fold=1, tzinfo=BERLIN),
]
OLD_CRON, NEW_CRON = "0 2 * * *", "0 3 * * *"
BEFORE_THE_FEE = datetime.fromisoformat("2030-01-01 01:59:59Z")


class Plan(BaseModel):
    times: list[datetime] = []


class Trip(Entity[Plan], name="trips-trip", shard_count=2):
    stops = DurableMap[int, datetime]()

    @command
    def plan(self, times: list[datetime]) -> list[datetime]:
        self.state.times = times
        for number, each in enumerate(times):
            self.stops[number] = each
        self.travel.start("job", times)
        return times

    @command
    def leave(self) -> None:
        self.state.times = []

    @query
    def look(self) -> list[list[datetime]]:
        return [self.state.times, [each for _, each in self.stops.range(limit=10)]]

    @job
    async def travel(self, run: Run, times: list[datetime]) -> list[list[datetime]]:
        def planned() -> list[datetime]:
            return self.state.times

        stored = await run.step("planned", planned)
        await run.wait("departure", lambda: not self.state.times)
        return [times, stored]


class Visit(Entity[None], name="trips-visit", shard_count=2):
    """It stores no event, so the erasure of its job's result needs a filler."""

    @command
    def begin(self, text: str) -> None:
        self.greet.start("job", text)

    @command
    def delete(self) -> None:
        self.erase()

    @job
    async def greet(self, run: Run, text: str) -> str:
        return text


class Room(Entity[list[str]], name="trips-room", shard_count=2):
    """The runs of its schedule fail while `cron` is stuck."""

    def __init__(self, _entity_id, cron, failures):
        self.cron = cron
        self.failures = failures

    def pre_start(self):
        self.reminders.cron("fee", self.cron, self.charge.message())

    @command(internal=True)
    def charge(self) -> None:
        due_at = f"{self.reminders.due_at:%d %H:%M}"
        if self.failures is not None:
            self.failures.append(due_at)
            raise ConnectionError("the bank is down")
        self.state.append(due_at)

    @query
    def look(self) -> list[str]:
        return self.state


def to_cents(euros: int) -> int:
    return euros * 100


def add_fee(cents: int) -> int:
    return cents + 7


def fare_class(currency=None):
    """The first release has no currency, so the stored fare reads the default of a later one."""
    if currency is None:

        @dataclass
        class Price:
            cents: int = 0
    else:
        default = currency

        @dataclass
        class Price:
            cents: int = 0
            currency: str = default

    class Fare(Entity[Price], name="trips-fare", shard_count=2):
        @command
        def set(self, cents: int) -> None:
            self.state.cents = cents

        @query
        def look(self) -> str:
            return f"{self.state.cents} {getattr(self.state, 'currency', '')}"

    return Fare


def purse_class(*upgrades):
    class Purse(Entity[int], name="trips-purse", shard_count=2, upgrades=list(upgrades)):
        @command
        def set(self, amount: int) -> None:
            self.state = amount

        @query
        def look(self) -> int:
            return self.state

    return Purse
