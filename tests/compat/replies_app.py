"""A member or a client of two releases of an application, which `APP_VERSION` selects.

`member JOURNAL [SEED]` prints its address, and leaves when its input ends. `client SEED` prints
the replies that it gets through that member alone. `viewer SEED` prints how subscriptions end.
"""

import asyncio
import json
import os
import sys
from dataclasses import asdict, dataclass

from node import ActorSystem, Client, Entity, Feed, FeedGapError, TenureError, command, query

IS_NEW = os.environ["APP_VERSION"] == "new"


@dataclass
class AccountV1:
    price: float = 0.0


@dataclass
class AccountV2:
    cents: int = 0


@dataclass
class Fee:
    amount: int = 0


def to_cents(old: AccountV1) -> AccountV2:
    return AccountV2(round(old.price * 100))


def times_100(old: Fee) -> Fee:
    return Fee(old.amount * 100)


Account = AccountV2 if IS_NEW else AccountV1


class Tenant(Entity[Account], name="tenant", upgrades=[to_cents] * IS_NEW):
    @command
    def fill(self) -> Account:
        self.state = Account(19.99)
        return self.state


class Tariff(Entity[Fee], name="tariff", upgrades=[times_100] * IS_NEW):
    news = Feed[str]()

    @command
    def fill(self) -> list[Fee]:
        self.state = Fee(2)
        self.news.publish("filled")
        return [self.state]

    @command
    def delete(self) -> None:
        self.erase()

    @query
    def cursor(self) -> str:
        return self.news.cursor


class Till(Entity[None], name="till"):
    @command
    async def read(self) -> list[int]:
        account = await self.context.entities(Tenant)["x"].fill()
        fees = await self.context.entities(Tariff)["x"].fill()
        return [account.cents, fees[0].amount]


async def member(journal: str, seed: str = "") -> None:
    joining = {"seeds": [seed]} if seed else {"found": True}
    async with ActorSystem(port=0, journal=journal, protection="none", **joining) as system:
        system.host(Tenant)
        await system.host(Tariff)["x"].cursor.options(timeout_s=120)()
        tills = system.host(Till) if IS_NEW else None
        await system.cluster.up()
        print(system.cluster.self_id.address, flush=True)  # noqa: T201
        if tills is not None:
            print(json.dumps(await tills["x"].read.options(timeout_s=120)()), flush=True)  # noqa: T201
        await asyncio.to_thread(sys.stdin.read)


async def client(seed: str) -> None:
    async with Client(seeds=[seed], connect_timeout_s=120) as connected:
        try:
            account = await connected.entities(Tenant)["x"].fill.options(timeout_s=120)()
            (fee,) = await connected.entities(Tariff)["x"].fill.options(timeout_s=120)()
            print(json.dumps(asdict(account) | asdict(fee)), flush=True)  # noqa: T201
        except TenureError as error:
            print(json.dumps(str(error)), flush=True)  # noqa: T201


async def viewer(seed: str) -> None:
    async with Client(seeds=[seed], connect_timeout_s=120) as connected:
        tariff, seen = connected.entities(Tariff)["erased"], []
        for _ in range(2):
            await tariff.fill.options(timeout_s=120)()
            try:
                async with tariff.subscribe("news", timeout_s=120) as news:
                    async for offset, _item in news:
                        seen.append(offset)
                        await tariff.delete.options(timeout_s=120)()
            except FeedGapError:
                seen.append("gap")
        print(json.dumps(seen), flush=True)  # noqa: T201


if __name__ == "__main__":
    asyncio.run({"member": member, "client": client, "viewer": viewer}[sys.argv[1]](*sys.argv[2:]))
