"""Many projections share one SQLite file with the journal."""

import asyncio
import types

import pytest

from node import ActorSystem, Entity, command
from node.services.projections import sqlite
from tests.support.tables import fetch
from tests.support.waiting import PATIENCE_S


class Counting(Entity[int]):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


async def test_projections_queue_instead_of_competing_for_the_lock(tmp_path, monkeypatch):
    async def write(number):
        async with databases[number].transaction() as connection:
            await connection.execute(f"CREATE TABLE t{number} (id)")
        order.append(number)

    monkeypatch.setattr(sqlite, "BUSY_TIMEOUT_S", PATIENCE_S)
    order, databases = [], [sqlite.SqliteFileDatabase(f"{tmp_path}/a.db") for _ in range(12)]
    await asyncio.gather(*map(write, range(12)))
    for each in databases:
        await each.close()
    assert order == list(range(12))


@pytest.mark.slow
async def test_many_tables_fill_while_calls_go_on(tmp_path):
    url, names = f"sqlite://{tmp_path}/journal.db", [f"shared{n}" for n in range(35)]
    classes = {n: types.new_class(n, (Counting,), {"name": n, "shard_count": 4}) for n in names}
    async with ActorSystem(port=0, found=True, journal=url) as system:
        for name, cls in classes.items():
            system.host(cls, table=name)
        for cls in classes.values():
            assert await system.entities(cls)["x"].add() == 1
        tables = (system.cluster.projections.get(f"table.{name}") for name in names)
        await asyncio.gather(*(each.caught_up(PATIENCE_S) for each in tables))
        query = " UNION ALL ".join(f"SELECT id, state FROM {name}" for name in names)
        assert await fetch(url, query) == [("x", "1")] * len(names)
