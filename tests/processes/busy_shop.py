"""A shop with more failures, jobs, limits and blocking handlers than the dashboard's lists hold."""

import asyncio
import contextlib
import os
from pathlib import Path

from node import Actor, ActorFailedError, Entity, Limit, Run, command, job
from tests.processes.dashboard_app import MARKUP
from tests.support.c_calls import wait_in_c

FAILED, HEALTHY, KEYS, BLOCKERS, NIGHTS = 60, 28, 25, 12, 52
LAST_KEY = f"gateway/shop-{KEYS - 1:02}"
ODD_KEY = f"a+b&c=d {MARKUP}"
GATEWAY = Limit("gateway", running=1)


class Depot(Entity[None], name="depot", shard_count=6):
    @command
    def divide(self, by: int) -> float:
        return 1 / by

    @command
    def begin(self, method: str, keys: list[str]) -> None:
        for key in keys:
            getattr(self, method).start(key, key)

    @command
    def stop(self, key: str) -> None:
        self.jobs.cancel(key)

    @job(attempts=1)
    async def ship(self, run: Run, key: str) -> None:
        raise ConnectionError("the carrier is down")

    @job
    async def watch(self, run: Run, key: str) -> None:
        await asyncio.Event().wait()

    @job
    async def pay(self, run: Run, key: str) -> None:
        await run.limited(GATEWAY, key=key).step("pay", asyncio.sleep, 3600)

    @job(attempts=1)
    async def nightly(self, run: Run, key: str) -> None:
        if key == "stock-2027-01-07":
            raise LookupError("no stock file")
        if key == ODD_KEY:
            await asyncio.Event().wait()


class Gate(Entity[int], name="gate", shard_count=2):
    """Has no job, and forgets `__transient__`."""

    last_visitor = ""

    @command
    def enter(self, visitor: str) -> None:
        self.state += 1
        self.last_visitor = visitor


class Blocker(Actor):
    def pre_start(self):
        wait_in_c(0.15)  # in one call, because waits for a CPU between several would not count


async def call(method, *arguments):
    await method.options(timeout_s=300)(*arguments)


async def start_slow_jobs(system):
    depots = system.entities(Depot)
    await call(depots["north"].begin, "pay", [f"shop-{n:02}" for n in range(KEYS)])
    await call(depots["south"].begin, "watch", [str(n) for n in range(HEALTHY - KEYS)])


async def fail(system):
    depots = system.entities(Depot)
    with contextlib.suppress(ActorFailedError):
        await call(depots["east"].divide, 0)
    for number in range(0, FAILED, 10):
        await call(depots[str(number)].begin, "ship", [f"parcel-{number + n}" for n in range(10)])


async def run_nights(system):
    west = system.entities(Depot)["west"]
    await call(west.begin, "nightly", ["stock-2027-01-07", ODD_KEY])
    await call(west.stop, ODD_KEY)
    with contextlib.suppress(ActorFailedError):
        await west.nightly.result("stock-2027-01-07", timeout_s=300)
    await call(west.begin, "nightly", [f"night-{n}" for n in range(NIGHTS)])


async def make_mistakes(system):
    await call(system.entities(Gate)["front"].enter, "ann")
    for number in range(BLOCKERS):
        system.spawn(Blocker, name=f"blocker-{number}")
        await asyncio.sleep(0.2)


def take_order(part):
    """Return whether the test has created the part's file. Only one member can delete it."""
    with contextlib.suppress(FileNotFoundError):
        Path(os.environ["DIRECTORY"], part.__name__).unlink()
        return True
    return False


async def load(system):
    await system.cluster.up(timeout_s=300)
    for _ in range(6_000):
        for part in filter(take_order, (start_slow_jobs, fail, run_nights, make_mistakes)):
            await part(system)
        await asyncio.sleep(0.1)


def host(system):
    system.host(Depot)
    system.host(Gate)


def setup(system):
    host(system)
    system.cluster.projections.table(name="gates", source=Gate)
    system.loading = asyncio.create_task(load(system))
