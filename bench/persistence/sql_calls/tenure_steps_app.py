"""Jobs of SQL steps, on a member in the caller's process. Usage: `python -m MODULE URL`."""

from __future__ import annotations

import sys

import uvloop
from sqlalchemy.ext.asyncio import async_sessionmaker

from bench.persistence.database.workloads import RECOMMENDED, new_key
from bench.persistence.sql_calls import invoices
from node import ActorSystem, Entity, Run, SqlOutbox, command, job

Session = async_sessionmaker()


class Customer(Entity[None], name="bench-sql-customer"):
    @command
    def begin(self, key: str) -> None:
        self.bill.start(key)

    @job()
    async def bill(self, run: Run) -> list[int]:
        return [
            await run.transaction(f"invoice/{step}", Session.begin, invoices.write)
            for step in range(invoices.STEPS)
        ]


async def main(url: str) -> None:
    engine = invoices.engine_at(url)
    Session.configure(bind=engine)
    async with ActorSystem(port=0, store=url, **RECOMMENDED) as system:
        customers = system.host(Customer)
        system.host(SqlOutbox)
        await system.cluster.up(1)

        async def run_job(caller: int) -> list[int]:
            key = new_key()
            await customers[str(caller)].begin(key)
            return await customers[str(caller)].bill.result(key)

        await invoices.serve(engine, run_job)


if __name__ == "__main__":
    uvloop.run(main(*sys.argv[1:]))
