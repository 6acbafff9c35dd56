# mypy: disable-error-code="import-not-found, misc, untyped-decorator"
"""Workflows of DBOS transactions, called without a queue. Usage: `python -m MODULE URL`."""

import sys

import uvloop
from dbos import DBOS, AsyncSQLAlchemyDatasource

from bench.persistence.sql_calls import invoices


async def main(url: str) -> None:
    engine = invoices.engine_at(url)
    DBOS(config={"name": "bench", "system_database_url": url, "run_admin_server": False})
    source = await AsyncSQLAlchemyDatasource.create(url, engine=engine)

    @source.transaction(isolation_level="READ COMMITTED")  # as in tenure's steps
    async def write() -> int:
        return await invoices.write(source.sql_session())

    @DBOS.workflow()
    async def bill(_caller: int) -> list[int]:
        return [await write() for _ in range(invoices.STEPS)]

    DBOS.launch()
    await invoices.serve(engine, bill)


if __name__ == "__main__":
    uvloop.run(main(*sys.argv[1:]))
