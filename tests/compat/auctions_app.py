"""The actors behind the recorded limits, ordered outcomes, deadlines, repairs and strict keys.

Names, parameters and values must not change. Without `is_stuck`, the jobs pass other priorities
and deadlines, so only the stored ones give the expected results.
"""

import asyncio
import contextlib
from datetime import UTC, datetime, timedelta

import httpx
from fastapi import FastAPI

from node import Entity, Limit, Run, command, job, query
from node.web import router
from tests.compat.billing_app import hang_if_stuck
from tests.compat.claims_app import SLEEP_S
from tests.compat.work_app import StuckError

LIMIT = "auction-scans"
# The tenant and priority of each lot, in the order in which they ask. The first holds the permit.
QUEUE = {
    "holder": ("änn", 0),
    "older": ("änn", 0),
    "newer": ("änn", 0),
    "urgent": ("änn", 5),
    "other": ("bob", 0),
}
PAST, FUTURE = datetime(2000, 1, 1, tzinfo=UTC), datetime(2200, 1, 1, tzinfo=UTC)
REPAIR_ALL = ("state", "repair", "auction-deposit", f"{__name__}:double")


class Deposit(Entity[int], name="auction-deposit", shard_count=2, history=timedelta(days=36_500)):
    @command
    def add(self, amount: int, source: str = "") -> int:
        self.state += amount
        return self.state

    @command
    def add_hundredfold(self, amount: int) -> None:
        self.state += 100 * amount

    @query
    def look(self) -> int:
        return self.state


def double(state: int) -> int:
    return 2 * state


def correct(state: int, before: int, after: int) -> int:
    return state - (after - before) * 99 // 100


def repair_until(time):
    """The command that corrects the calls of `add_hundredfold`."""
    period = f"--since={PAST.isoformat()}", f"--until={time.isoformat()}"
    return *REPAIR_ALL[:-1], f"{__name__}:correct", *period, "--method=add_hundredfold"


class Lot(Entity[list[str]], name="auction-lot", shard_count=2):
    """The entity `log` notes the start and the end of each limited step."""

    def __init__(self, entity_id, is_stuck, limit):
        self.id = entity_id
        self.is_stuck = is_stuck
        self.limit = limit

    @command
    def note(self, text: str) -> None:
        self.state.append(text)

    @query
    def look(self) -> list[str]:
        return self.state

    @command
    def begin(self, name: str) -> None:
        getattr(self, name).start("job")

    async def scan(self) -> None:
        await hang_if_stuck(self)
        for event in ("starts", "ends"):
            await self.context.entities(Lot)["log"].note(f"{self.id} {event}")

    @job(attempts=None, drain_s=0)
    async def queued(self, run: Run) -> None:
        tenant, priority = QUEUE[self.id] if self.is_stuck else ("", 0)
        await run.limited(self.limit, tenant=tenant, priority=priority).step("scan", self.scan)

    @job(attempts=1)
    async def paused(self, run: Run) -> str:
        return await run.limited(self.limit, key="paused").step("scan", str, "scanned")

    @job(attempts=1)
    async def race(self, run: Run) -> list[str]:
        """Its tasks end in an order that is neither that of their starts nor of their names."""

        async def bid(place):
            assert self.is_stuck, "a stored step ran again"
            async with asyncio.timeout(60):
                while len(order) < place:
                    await asyncio.sleep(0.02)
            if place == 1:
                raise StuckError("outbid")

        async def bidder(name, place):
            with contextlib.suppress(StuckError):
                await run.step(name, bid, place)
            order.append(name)

        async def sleeper():
            await run.sleep("sleep", 0.01)
            order.append("sleep")

        order = []
        async with getattr(run, "parallel", contextlib.nullcontext)():
            await asyncio.gather(
                bidder("last", 3), bidder("failure", 1), sleeper(), bidder("step", 2)
            )
        await run.step("announce", self.context.entities(Lot)["race-log"].note, " ".join(order))
        await run.wait("sold", lambda: "sold" in self.state)
        return order

    @job(attempts=1)
    async def due(self, run: Run) -> str:
        await run.sleep("close", until=closing_time() if self.is_stuck else FUTURE)
        return "closed"

    @job(attempts=1)
    async def distant(self, run: Run) -> bool:
        deadline = FUTURE if self.is_stuck else PAST
        return bool(await run.wait("sold", lambda: "sold" in self.state, until=deadline))

    @job(attempts=1)
    async def following(self, run: Run) -> str:
        await run.sleep("close", until=lambda: datetime.fromisoformat(self.state[-1]))
        return self.state[-1]


def closing_time():
    return datetime.now(UTC) + timedelta(seconds=SLEEP_S)


async def post(system, caller, amount, source):
    """Call `add` with the same Idempotency-Key. Without a `caller`, the router is public."""

    async def user() -> str:
        return caller

    async def fill() -> str:
        return source

    web, guard = FastAPI(), {"user": user} if caller else {"public": True}
    web.include_router(
        router(system, Deposit, expose=[Deposit.add], fill={"source": fill}, **guard)
    )
    async with httpx.AsyncClient(transport=httpx.ASGITransport(web), base_url="http://app") as http:
        # The receipt has a hash of these bytes, and the spacing of `json=` differs between
        # versions of httpx.
        body = f'{{"amount":{amount}}}'
        headers = {"Idempotency-Key": "order-1", "Content-Type": "application/json"}
        return await http.post("/auction-deposit/routed/add", content=body, headers=headers)


def host(system, is_stuck):
    """The limit is declared here, because an import would add its type to every member."""
    system.host(Lot, is_stuck, Limit(LIMIT, running=5))
    system.host(Deposit)
