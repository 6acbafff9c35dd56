"""The actors behind the recorded schedule marks, finished walks and moved deadlines.

Names, parameters and values must not change. The deploys "first" and "second" have written the
data. The tests run "good" and "bad", which set no schedules. Every job of "bad" raises at once.
"""

import enum
from dataclasses import make_dataclass
from datetime import datetime, timedelta

from node import Ask, DurableActor, DurableMap, Entity, Run, command, job, message, on, query
from tests.compat.auctions_app import closing_time
from tests.compat.work_app import StuckError

YEAR_S = 365 * 86_400
BIKE, TABLE = "rental-bike", "rental_bikes"
BIKES = ("a", "b", "c")


class Renter(Entity[list[str]], name="rental-renter", shard_count=2):
    def __init__(self, _entity_id, deploy):
        self.deploy = deploy

    def pre_start(self):
        if self.deploy == "first":
            self.reminders.every("former", YEAR_S, self.bill.message("former"))
        if self.deploy in ("first", "second"):
            self.reminders.cron(
                "start", "0 0 29 2 *", self.bill.message("start"), zone="Asia/Tokyo"
            )

    @command
    def subscribe(self) -> None:
        self.reminders.every("handler", YEAR_S, self.bill.message("handler"))

    @command(internal=True)
    def bill(self, key: str) -> None:
        self.state.append(key)

    @query
    def look(self) -> list[str]:
        return self.state


class Rental(Entity[str], name="rental-rental", shard_count=2):
    """The state is the time at which the rental ends."""

    def __init__(self, _entity_id, deploy):
        self.deploy = deploy

    @command
    def end_at(self, time: datetime) -> None:
        self.state = time.isoformat()

    @command
    def begin(self, name: str) -> None:
        getattr(self, name).start("job")

    @command
    def look(self) -> str:
        """Unlike a query, this makes the jobs replay."""
        return self.state

    @job(attempts=1)
    async def moving(self, run: Run) -> str:
        """After the failed replay of "second", only its log has the moved deadline."""
        if self.deploy in ("second", "bad"):
            raise StuckError(f"the {self.deploy} deploy")
        await run.sleep("end", until=lambda: datetime.fromisoformat(self.state))
        return self.state

    @job(attempts=1)
    async def leaving(self, run: Run) -> str:
        """Under "second", it leaves a wait that has no deadline."""
        if self.deploy == "bad":
            raise StuckError("the bad deploy")
        if self.deploy == "first":
            await run.wait("approval", lambda: self.state)
        await run.sleep("end", until=closing_time())
        return "ended"


@message("rental-register")
class Register(Ask[None]):
    pass


def host_bikes(system, *sizes, has_options=True):
    """A member that lacks one of the first deploy's `sizes` must search the states for it."""
    size = enum.Enum("Size", ["SMALL", *sizes])
    frame = make_dataclass("Frame", [("size", size)])
    options = {"history": timedelta(days=36_500)} if has_options else {}

    class Bike(DurableActor[list[frame]], **options):
        parts = DurableMap[str, int]()

        @on(Register)
        def register(self, _request):
            self.state = [frame(size.SMALL)]
            self.parts["wheels"] = 2

    bikes = system.cluster.sharding.start(type_name=BIKE, actor=Bike, shard_count=2)
    if has_options:
        system.cluster.projections.table(name=TABLE, source=bikes)
