"""Jobs that write with async SQLAlchemy, which needs no thread. Each step is one transaction.

Set `DATABASE_URL`, create the table `invoices (order_id int UNIQUE)`, and start the members with
`--app examples.invoicing:setup`.
"""

import os
from collections.abc import AsyncIterator

from sqlalchemy import text
from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine

from node import ActorSystem, Entity, Run, command, job

Session = async_sessionmaker()


async def add_invoice(order_id: int) -> None:
    async with Session.begin() as session:
        insert = text("INSERT INTO invoices (order_id) VALUES (:id) ON CONFLICT DO NOTHING")
        await session.execute(insert, {"id": order_id})  # `order_id` is unique


class Invoicing(Entity[None], name="invoicing"):
    @command
    def submit(self, order_id: int) -> None:
        self.bill.enqueue("orders", order_id)

    @job(attempts=None)
    async def bill(self, run: Run, order_id: int) -> None:
        await run.step("invoice", add_invoice, order_id)


async def setup(system: ActorSystem) -> AsyncIterator[None]:
    engine = create_async_engine(
        os.environ["DATABASE_URL"],  # postgresql+asyncpg://…
        pool_pre_ping=True,  # replaces the connections that a database restart has broken
        connect_args={"server_settings": {"idle_in_transaction_session_timeout": "15s"}},
    )
    Session.configure(bind=engine)
    system.host(Invoicing)
    yield
    await engine.dispose()
