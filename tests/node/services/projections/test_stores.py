"""Positions in a real database. `tests/postgresql` repeats these tests on a server."""

import sqlite3
import threading

import pytest

from node import ActorSystem, ProjectionError, SettingsError
from tests.node.services.projections import views
from tests.node.services.projections.contract import ONE, PAGE, START, StoreContract


class TestSqlite(StoreContract):
    @pytest.fixture
    def url(self, tmp_path):
        return f"sqlite://{tmp_path}/view.db"

    async def test_a_plain_handler_runs_on_a_thread_and_cannot_commit(self, positions):
        threads = []

        def commits(page, database):
            threads.append((threading.current_thread(), type(database)))
            with database:
                views.add_plainly(page, database)

        with pytest.raises(ProjectionError, match="tried to end its transaction"):
            await positions.replace(START, ONE, commits, [PAGE])
        with pytest.raises(ProjectionError, match="returned a coroutine"):
            await positions.replace(START, ONE, lambda *given: views.add(*given), [PAGE])
        assert await positions.replace(START, ONE, views.add_plainly, [PAGE])
        ((thread, kind),) = threads
        assert (thread is threading.current_thread(), kind) == (False, sqlite3.Connection)
        assert await self.total(positions) == 5

    async def test_both_kinds_of_placeholder_work(self, positions):
        async with positions._database.transaction() as database:
            assert await database.fetchval("SELECT '$1' || ? -- $2", "a") == "$1a"
            row = await database.fetchrow("SELECT $2 AS two, $1 AS one, $2", 1, 2)
            assert (row["one"], tuple(row), await database.fetch("SELECT 1 WHERE 0")) == (
                1,
                (2, 1, 2),
                [],
            )
        with pytest.raises(ProjectionError, match="after its handler has ended"):
            await database.execute("DELETE FROM totals")

    async def test_a_missing_directory_is_refused_at_the_start(self, tmp_path):
        async with ActorSystem(port=0, found=True, journal="memory:") as system:
            with pytest.raises(SettingsError, match="there is no folder"):
                system.cluster.projections.start(
                    name="a", source="b", handler=views.add, store=f"sqlite://{tmp_path}/no/view.db"
                )
