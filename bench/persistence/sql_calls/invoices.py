"""The SQL of the steps, and the loop that times them. It is the same for tenure and DBOS."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncEngine, AsyncSession, create_async_engine

from bench.harness.session import requests, say
from bench.persistence.timing import rate_of, require

STEPS = 10  # in one job
CALLERS_MAX = 16


def engine_at(url: str) -> AsyncEngine:
    """Return an engine on psycopg, with a connection for each caller."""
    return create_async_engine(url.replace("://", "+psycopg://", 1), pool_size=CALLERS_MAX)


async def write(session: AsyncSession) -> int:
    """Insert an invoice, and return its number."""
    return int(await session.scalar(text("INSERT INTO invoices DEFAULT VALUES RETURNING id")))


async def serve(engine: AsyncEngine, run_job: Callable[[int], Awaitable[list[int]]]) -> None:
    """Time a caller's jobs on request, and check that the table has exactly their invoices."""
    numbers: list[int] = []

    async def call(caller: int) -> None:
        numbers.extend(await run_job(caller))

    async with engine.begin() as connection:
        await connection.execute(text("CREATE TABLE invoices (id bigserial PRIMARY KEY)"))
    say(ready=True)
    async for request in requests():
        rate = await rate_of(request["callers"], call, request["for_s"])
        async with engine.begin() as connection:
            stored = await connection.scalars(text("SELECT id FROM invoices ORDER BY id"))
            require("the invoices", stored.all(), sorted(numbers))
        say(rate=STEPS * rate)
