"""The processes of an application that migrates from euros to cents. Each prints lines of JSON.

`APP_VERSION` is "old", "new", or "interface", which declares the new version without functions.
The first argument names a coroutine. Members and `load` stop when their input ends.
"""

import asyncio
import json
import os
import sys
from dataclasses import dataclass

from node import (
    ActorFailedError,
    ActorSystem,
    BlockingClient,
    Client,
    DurableMap,
    Entity,
    Run,
    command,
    job,
    query,
)

VERSION = os.environ["APP_VERSION"]
PATIENCE_S = 120


@dataclass
class Money:
    amount: int = 0


def to_cents(old: Money) -> Money:
    return Money(100 * old.amount)


@dataclass
class Fee:
    amount: int = 0


def fee_to_cents(old: Fee) -> Fee:
    return Fee(100 * old.amount)


MIGRATIONS = [to_cents, DurableMap.upgrade(fee_to_cents)]
UPGRADES = {"old": [], "new": MIGRATIONS, "interface": [None, None]}[VERSION]
EURO = 100 if UPGRADES else 1


class Purse(Entity[Money], name="purse", shard_count=4, upgrades=UPGRADES):
    fees = DurableMap[str, Fee]()

    @command
    def add_euro(self) -> Money:
        self.state.amount += EURO
        self.fees["last"] = Fee(EURO)
        return self.state

    @command
    def begin(self) -> None:
        self.audit.start("key")

    @job
    async def audit(self, run: Run) -> Money:
        return self.state

    @query
    def fee(self) -> Fee:
        return self.fees["last"]

    @query
    def amount(self) -> int:
        return self.state.amount


class Till(Entity[None], name="till", shard_count=1):
    @command
    def begin(self) -> None:
        self.pay.start("key")

    @job(attempts=None, backoff_s=[0.1], drain_s=0)
    async def pay(self, run: Run) -> int:
        return (await run.step("pay", self.context.entities(Purse)["step"].add_euro)).amount


def report(value):
    print(json.dumps(value), flush=True)  # noqa: T201


async def outcome(call):
    try:
        return (await call).amount
    except ActorFailedError as error:
        return error.type_name


def system_of(journal, seed, port=0):
    joining = {"seeds": [seed]} if seed else {"found": True}
    return ActorSystem(port=port, journal=journal, protection="none", **joining)


async def member(journal, seed="", port="0"):
    async with system_of(journal, seed, int(port)) as system:
        await system.host(Purse)["ready"].amount.options(timeout_s=PATIENCE_S)()
        await system.cluster.up()
        report(system.cluster.self_id.address)
        await asyncio.to_thread(sys.stdin.read)


async def till(journal, seed):
    """Run a member that only calls purses, until its job has a result or an error."""
    async with system_of(journal, seed) as system:
        first = system.host(Till)["1"]
        if VERSION == "old":
            await first.begin.options(timeout_s=PATIENCE_S)()
        for _ in range(PATIENCE_S):
            try:
                found = await first.pay.result("key", timeout_s=1)
            except TimeoutError as error:
                if VERSION != "old" or "NewerReplyError" not in str(error):
                    continue
                found = "NewerReplyError"
            report([found, await system.entities(Purse)["step"].amount()])
            return


async def load(*seeds):
    """Report each time that every purse has got 20 more replies, all in the right unit."""

    async def add_twenty(purse, count):
        for euros in range(count + 1, count + 21):
            assert await purse.add_euro.options(timeout_s=PATIENCE_S)() == Money(100 * euros)

    async with Client(seeds=seeds, connect_timeout_s=PATIENCE_S) as client:
        purses = [client.entities(Purse)[str(number)] for number in range(4)]
        stop, count = asyncio.ensure_future(asyncio.to_thread(sys.stdin.read)), 0
        while not stop.done():
            await asyncio.gather(*(add_twenty(purse, count) for purse in purses))
            count += 20
            report(count)
            await asyncio.sleep(0.1)  # leaves the other processes a core
        report([await purse.amount() - 100 * count for purse in purses])


async def rolled_back(journal, seed):
    """Run a member that would host purses, if the others did not have a later version."""
    async with system_of(journal, seed) as system:
        purse = system.host(Purse)["rolled back"]
        report(await outcome(purse.add_euro.options(timeout_s=PATIENCE_S)()))


async def calls(seed, *names):
    """Report a command, its repeat, a job's result, a map's value, and a plain number."""
    async with Client(seeds=[seed], connect_timeout_s=PATIENCE_S) as client:
        for purse in (client.entities(Purse)[name] for name in names):
            add = purse.add_euro.options(key="once", timeout_s=PATIENCE_S)
            found = [await outcome(add()), await outcome(add())]
            await purse.begin()
            found += [await outcome(purse.audit.result("key")), await outcome(purse.fee())]
            report([*found, await purse.amount()])


async def web(seed):
    """Report the error of a blocking client, and the response of a router."""
    import httpx
    from fastapi import FastAPI

    from node.web import router

    def call():
        with BlockingClient(seeds=[seed], connect_timeout_s=PATIENCE_S) as client:
            return client.entities(Purse)["blocking"].add_euro()

    (error,) = await asyncio.gather(asyncio.to_thread(call), return_exceptions=True)
    report(str(error))
    async with Client(seeds=[seed], connect_timeout_s=PATIENCE_S) as client:
        app = FastAPI()
        app.include_router(router(client, Purse, expose=[Purse.add_euro], public=True))
        async with httpx.AsyncClient(transport=httpx.ASGITransport(app)) as http:
            response = await http.post("http://test/purse/web/add_euro", json={})
        report([response.status_code, response.json()["detail"]])


if __name__ == "__main__":
    asyncio.run(globals()[sys.argv[1]](*sys.argv[2:]))
