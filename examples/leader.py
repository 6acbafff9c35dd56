"""One leader copies an exchange's trades into PostgreSQL. `python leader.py` is the exchange."""

import asyncio
import contextlib
import itertools
import os
from collections.abc import AsyncIterator

import asyncpg  # type: ignore[import-untyped]

from node import Actor, ActorSystem

EXCHANGE = ("127.0.0.1", int(os.environ.get("EXCHANGE_PORT", "9100")))
TABLES = """
    CREATE TABLE IF NOT EXISTS fences (name text PRIMARY KEY, token bigint NOT NULL);
    CREATE TABLE IF NOT EXISTS trades (seq bigint PRIMARY KEY, cents bigint, token bigint)"""
# These return no row, and write nothing, once a leader with a higher token has run either.
CLAIM = """
    INSERT INTO fences VALUES ('ingest', $1) ON CONFLICT (name) DO UPDATE
    SET token = excluded.token WHERE fences.token <= excluded.token RETURNING token"""
ADD = f"WITH fence AS ({CLAIM}) INSERT INTO trades SELECT $2, $3, token FROM fence RETURNING seq"


@contextlib.asynccontextmanager
async def connect(url: str) -> AsyncIterator[asyncpg.Connection]:
    connection = await asyncpg.connect(url, timeout=10, command_timeout=10)
    try:
        yield connection
    finally:
        connection.terminate()  # `close` would wait for a silent server, and delay the stop


class Ingest(Actor):
    def __init__(self, database_url: str) -> None:
        self.database_url = database_url

    async def pre_start(self) -> None:
        self.token = self.context.authority.token
        self.database = await self.context.enter(connect(self.database_url))
        await self.database.execute(TABLES)
        await self.write(CLAIM)  # first, so that no earlier leader can add to what is read next
        last = await self.database.fetchval("SELECT coalesce(max(seq), 0) FROM trades")
        self.context.create_task(self.consume(last), supervised=True)

    async def consume(self, after: int) -> None:
        reader, writer = await asyncio.wait_for(asyncio.open_connection(*EXCHANGE), 10)
        with contextlib.closing(writer):
            writer.write(b"%d\n" % after)
            while True:
                line = await asyncio.wait_for(reader.readuntil(), 10)  # raises if it ends or stalls
                seq, cents = map(int, line.split())
                await self.write(ADD, seq, cents)

    async def write(self, statement: str, *values: int) -> None:
        if await self.database.fetchval(statement, self.token, *values) is None:
            raise RuntimeError(f"token {self.token} is stale: a later leader has written")


def setup(system: ActorSystem) -> None:
    url = os.environ["DATABASE_URL"]
    system.cluster.singleton.start(type_name="ingest", actor=Ingest, args=(url,), lease=True)


async def send_trades(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with contextlib.closing(writer), contextlib.suppress(ConnectionError, EOFError):
        for seq in itertools.count(int(await reader.readuntil()) + 1):
            writer.write(b"%d %d\n" % (seq, 100 + seq % 7))
            await writer.drain()
            await asyncio.sleep(0.1)


async def exchange() -> None:
    async with await asyncio.start_server(send_trades, *EXCHANGE) as server:
        await server.serve_forever()


if __name__ == "__main__":
    asyncio.run(exchange())
