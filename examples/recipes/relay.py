"""Start work only if your own SQL transaction commits.

A process that crashes between its COMMIT and a call loses the call. So insert a row into
`payments_due` in the same transaction, and let a singleton relay the rows. Open the pool in a
`setup` that yields, with a `command_timeout`, and call `system.host(Relay, pool)`.

Rows are delivered in any order. A crash before the DELETE repeats the call, which is harmless
within 24 hours because the row's id is the call's key.
"""

import asyncio
import logging

import asyncpg  # type: ignore[import-untyped]

from node import DomainError, Entity, Singleton, command, query

log = logging.getLogger(__name__)

TABLE = """
CREATE TABLE payments_due (
    id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
    due timestamptz NOT NULL DEFAULT now(),
    order_id text NOT NULL,
    cents bigint NOT NULL
);
CREATE INDEX ON payments_due (due);
"""
DUE = "SELECT * FROM payments_due WHERE due <= now() ORDER BY due LIMIT 100"
POSTPONE = "UPDATE payments_due SET due = now() + '1 minute' WHERE id = $1"


class Order(Entity[int], name="recipes.order"):
    """Stands for your own entity, whose command would start a job."""

    @command
    def pay(self, cents: int) -> None:
        if cents < 0:
            raise DomainError("negative")
        self.state += cents

    @query
    def paid(self) -> int:
        return self.state


class Relay(Singleton[None], name="recipes.relay"):
    def __init__(self, pool: asyncpg.Pool) -> None:
        self.state = None
        self.pool = pool

    def pre_start(self) -> None:
        self.context.create_task(self.poll(), supervised=True)

    async def poll(self) -> None:
        while True:
            try:
                while rows := await self.pool.fetch(DUE):
                    await asyncio.gather(*map(self.deliver, rows))
            except Exception:
                log.exception("the database is unavailable")
            await asyncio.sleep(0.5)

    async def deliver(self, row: asyncpg.Record) -> None:
        try:
            order = self.context.entities(Order)[row["order_id"]]
            await order.pay.options(key=str(row["id"]))(row["cents"])
        except Exception:
            log.exception("postponing payment %s", row["id"])
            await self.pool.execute(POSTPONE, row["id"])
        else:
            await self.pool.execute("DELETE FROM payments_due WHERE id = $1", row["id"])
