# mypy: disable-error-code="import-not-found, misc, untyped-decorator"
"""Durable casty actors, which store their latest state and no events.

Usage: `python -m bench.persistence.peers.casty writes URL SECONDS COUNT`.
"""

import contextlib
import sqlite3
import sys
from dataclasses import dataclass

import uvloop
from casty import ActorSystem, Askable, Context, actor
from casty.stores import SQL

from bench.harness.session import say
from bench.persistence.timing import ENTITIES, NOTE, rate_of, require


@dataclass(frozen=True)
class Deposit(Askable[int]):
    cents: int
    note: str


@dataclass(frozen=True)
class State:
    total: int = 0
    note: str = ""


@actor(initial=State(), durable="write")
async def account(context: Context[State, Deposit]) -> None:
    async for deposit in context.inbox:
        await context.state.set(State(context.state.value.total + deposit.cents, deposit.note))
        deposit.reply_to.tell(context.state.value.total)


async def main(url: str, for_s: float) -> None:
    if url.startswith("sqlite:"):
        with contextlib.closing(sqlite3.connect(url.removeprefix("sqlite://"))) as file:
            file.execute("PRAGMA journal_mode=WAL")  # as the other two libraries do
        url += "?mode=rwc"
    totals = [0] * ENTITIES

    async def deposit(number: int) -> None:
        await refs[number].ask(Deposit(1, NOTE))
        totals[number] += 1

    async with SQL(url) as store:
        async with ActorSystem(store=store) as system:
            refs = [system.ref(account, str(number)) for number in range(ENTITIES)]
            await rate_of(ENTITIES, deposit, 0.0)
            one = await rate_of(1, deposit, for_s)
            many = await rate_of(ENTITIES, deposit, for_s)
        async with ActorSystem(store=store) as system:
            found = await system.ref(account, "0").ask(Deposit(0, NOTE))
            require("the recovered balance", found, totals[0])
    say(one=one, many=many)


if __name__ == "__main__":
    uvloop.run(main(sys.argv[2], float(sys.argv[3])))
