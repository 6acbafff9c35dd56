"""Method calls. A type checker must reject exactly the lines that end in `error`."""

import asyncio
from datetime import timedelta
from typing import assert_type

from node import (
    ActorSystem,
    BlockingClient,
    Client,
    Entity,
    Feed,
    Proxies,
    Run,
    Singleton,
    command,
    job,
    query,
)


class Rates(Singleton[float], name="typed-rates"):
    def __init__(self, initial: float) -> None:
        self.state = initial

    @query(name="get")
    def rate(self) -> float:
        return self.state

    @job
    def fetch(self, run: Run) -> bytes:
        return b""


class Account(Entity[int], name="typed-account"):
    lines = Feed[str]()

    @command
    def deposit(self, cents: int, *, note: str = "") -> int:
        self.move.start("key", "bob", cents=cents)
        self.move.start("key", cents, "bob")  # error
        self.tidy.enqueue("key")
        self.tidy.enqueue("key", 1)  # error
        self.reminders.once("key", 1, self.deposit.message(1))
        self.reminders.once("key", 1, self.deposit.message("1"))  # error
        self.outbox.send(self.context.entities(Account)["bob"], Account.deposit.message(1))
        self.exists()  # error
        return note  # error

    @command(former={"old": None})
    async def convert(self) -> float:
        return assert_type(await self.context.singleton(Rates).rate(), float)

    @job(attempts=None)
    async def move(self, run: Run, target: str, cents: int) -> float:
        accounts = assert_type(self.context.entities(Account), Proxies[Account])
        assert_type(await accounts[target].deposit.options(key=run.key)(cents), int)
        await accounts[target].deposit.options(key=run.key)(target)  # error
        assert_type(await run.commit(self.deposit.message(1)), int)
        assert_type(await run.step("give", accounts[target].deposit, cents, note="x"), int)
        assert_type(await run.step("text", hex, cents), str)
        await run.step("own", run.commit, self.deposit.message(1))
        await run.step("wrong", accounts[target].deposit, target)  # error
        return 1.0

    @job
    def tidy(self, run: Run) -> None: ...

    def note(self) -> str | None:
        return None

    @job
    async def settle(self, run: Run) -> list[str]:
        bob = self.context.entities(Account)["bob"]
        assert_type(await run.wait("funds", lambda: self.state), int | None)
        assert_type(await run.wait("more", lambda: self.state > 5, timedelta(days=3)), bool | None)
        assert_type(await run.wait("note", self.note, timeout_s=5), str | None)
        (await run.wait("unchecked", lambda: self.state)).bit_length()  # error
        await run.wait("value", self.state > 5)  # error
        await run.wait("late", self.note, "5")  # error
        run.wait("forgotten", self.note)  # error
        assert_type(await run.sleep("pause", timedelta(hours=1)), None)
        await run.sleep("seconds", 5)
        await run.sleep(5)  # error
        run.sleep("forgotten", 5)  # error
        assert_type(await run.result("moved", bob.move, "key"), float)
        assert_type(await run.result("tidied", bob.tidy, "key"), None)
        assert_type(await run.result("settled", bob.settle, "key"), list[str])
        rates = self.context.singleton(Rates)
        assert_type(await run.result("fetched", rates.fetch, "key"), bytes)
        await run.result("command", bob.deposit, "key")  # error
        await run.result("class", Account.move, "key")  # error
        await run.result("keyless", bob.move)  # error
        both = asyncio.gather(run.wait("a", self.note), run.result("b", bob.move, "key"))
        assert_type(await both, tuple[str | None, float])
        both_steps = asyncio.gather(run.step("c", hex, 1), run.sleep("d", 1))
        assert_type(await both_steps, tuple[str, None])
        assert_type(await asyncio.create_task(run.result("e", bob.move, "key")), float)
        assert_type(await run.gather(run.step("f", hex, 1)), tuple[str])
        pair = run.gather(run.wait("g", self.note), run.result("h", bob.move, "key"))
        nested = await run.gather(pair, run.sleep("i", 1))
        assert_type(nested, tuple[tuple[str | None, float], None])
        text, size = asyncio.create_task(run.step("j", hex, 1)), run.step("k", len, "")
        six = await run.gather(text, size, text, size, text, size)
        assert_type(six, tuple[str, int, str, int, str, int])
        assert_type(await run.gather(text, text, text, text, text, text, text), list[str])
        assert_type(await run.gather(*(run.step(each, hex, 1) for each in "lm")), list[str])
        assert_type(await asyncio.create_task(run.gather(text, size)), tuple[str, int])
        await run.gather([text, text])  # error
        await run.gather(text, return_exceptions=True)  # error
        return []


class Savings(Account):
    @command
    async def deposit(self, cents: int, *, note: str = "") -> int:
        return cents


async def in_a_client(client: Client) -> None:
    account = client.entities(Account)["alice"]
    assert_type(await account.deposit(5, note="x"), int)
    assert_type(await account.convert(), float)
    assert_type(await account.move.result("key"), float)
    assert_type(await client.singleton(Rates).rate(), float)
    await account.deposit("5")  # error
    await account.deposit()  # error
    await account.deposit(5, memo="x")  # error
    await account.depost(5)  # error
    (await account.deposit(5)).upper()  # error
    account.deposit(5)  # error
    client.entities(Rates)  # error
    client.singleton(Account)  # error
    async with account.subscribe(Account.lines, after="end") as lines:
        async for _, line in lines:
            assert_type(line, str)


def in_a_blocking_client(client: BlockingClient) -> None:
    account = client.entities(Account)["alice"]
    assert_type(account.deposit(5), int)
    assert_type(account.convert.options(timeout_s=1)(), float)
    assert_type(client.singleton(Rates).rate(), float)
    assert_type(list(client.entities(Account).ids()), list[str])
    account.deposit("5")  # error
    account.depost(5)  # error
    account.deposit(5).upper()  # error
    with account.subscribe(Account.lines) as lines:
        for _, line in lines:
            assert_type(line, str)


async def on_a_member(system: ActorSystem) -> None:
    assert_type(await system.host(Savings, idle_s=5)["alice"].deposit(5), int)
    assert_type(await system.host(Rates, 1.5).rate(), float)
    assert_type(await system.entities(Account)["alice"].deposit(5), int)
    assert_type(await system.singleton(Rates).rate(), float)
    system.host(Rates, "1.5")  # error
    system.host(Account, 1)  # error


def a_blocking_result(client: BlockingClient) -> None:
    assert_type(client.entities(Account)["alice"].move.result("key"), float)


class Listed(Entity[int], name="typed-listed"):
    @query
    def exists(self) -> bool:
        return self.state > 0


class Swept(Entity[int], name="typed-swept"):
    @command(internal=True, cron="0 2 * * *", zone="Europe/Berlin")
    def nightly(self) -> int:
        return self.often.inline()

    @command(every_s=timedelta(minutes=1))
    def often(self) -> int:
        return self.state


async def a_declared_schedule(client: Client) -> None:
    assert_type(await client.entities(Swept)["alice"].often(), int)
    command(every_s="1")  # error
    query(cron="0 2 * * *")  # error
