"""Schedule marks, the marks of finished walks and waits' moved deadlines outlast their release.

`record_rentals.py` wrote the data. Each test starts members on a copy of it.
"""

from __future__ import annotations

import asyncio
import json
import math

import pytest

from node import ActorFailedError
from node.persistence.hosting import history_upkeep
from node.persistence.hosting.event_samples import Samples
from node.services.projections.entities import EntityReader
from tests.compat import rentals_app as app
from tests.compat.auctions_app import PAST
from tests.compat.claims_app import member, tenure
from tests.compat.record import FOLDERS
from tests.compat.record_work import look_until
from tests.compat.rentals_app import Rental, Renter
from tests.compat.stored_work import (
    clock_after_schedules,
    clock_after_sleep,
    due_us,
    nothing_is_due,
    stored,
)
from tests.support.tables import fetch
from tests.support.waiting import PATIENCE_S, until

pytestmark = pytest.mark.core

__all__ = ["due_us", "stored"]


@pytest.fixture(params=list(FOLDERS)[7:])
def folder(request):
    return FOLDERS[request.param]


@pytest.fixture
def deploy(stored, folder, tmp_path):
    after_sleep = clock_after_sleep(folder)

    def start(actor, name, clock=after_sleep):
        def host(system, _is_stuck):
            system.host(actor, name)

        return member(stored.journal, tmp_path, host=host, wall_clock=clock)

    return start


@pytest.fixture
def listed(capsys):
    async def rows(system, *arguments):
        capsys.readouterr()
        assert await tenure(system, "work", "list", *arguments, "--json") == 0
        return [json.loads(line) for line in capsys.readouterr().out.splitlines()]

    return rows


@nothing_is_due
async def test_a_schedule_keeps_the_mark_of_the_code_that_has_set_it(deploy, listed, capsys):
    async def orphans():
        return {row["key"] for row in await listed(system, "rental-renter", "--status=orphaned")}

    async def cancel(key):
        return await tenure(system, "work", "cancel", "rental-renter", "--schedule", key, "--all")

    async with deploy(Renter, "good") as system:
        await until(lambda: system.ready()[0])
        assert await orphans() == {"former"}
        await system.entities(Renter)["r"].look()
        assert await orphans() == {"former", "start"}
        for key, count in (("former", 1), ("start", 1), ("handler", 0)):
            assert await cancel(key) == 0  # an unmarked schedule would need --force
            assert f"{count} done" in capsys.readouterr().err
        assert await orphans() == set()


async def test_marked_schedules_run(deploy):
    async with deploy(Renter, "good", clock_after_schedules()) as system:
        billed = await look_until(system.entities(Renter)["r"], lambda keys: len(keys) >= 3)
    assert sorted(billed) == ["former", "handler", "start"]


async def test_a_failing_replay_is_excused_until_the_moved_deadline(deploy, listed):
    """By the first deadlines, "extended" would fail, and the other two would be excused."""
    async with deploy(Rental, "bad") as system, asyncio.timeout(PATIENCE_S):
        rentals = system.entities(Rental)
        for job in (rentals["shortened"].moving, rentals["left"].leaving):
            with pytest.raises(ActorFailedError, match="the bad deploy"):
                await job.result("job")
        while "the bad deploy" not in str(rows := await listed(system, "rental-rental/extended")):
            await asyncio.sleep(0.02)
        assert [row["status"] for row in rows] == ["failing"]


async def test_jobs_with_moved_deadlines_and_a_left_wait_finish(deploy):
    async with deploy(Rental, "good") as system, asyncio.timeout(PATIENCE_S):
        rentals = system.entities(Rental)
        assert await rentals["left"].leaving.result("job") == "ended"
        assert await rentals["shortened"].moving.result("job") == await rentals["shortened"].look()
        await rentals["extended"].end_at(PAST)
        assert await rentals["extended"].moving.result("job") == PAST.isoformat()


@pytest.fixture
def walks(monkeypatch):
    """The names of the walks that have run. That of history is never due for its daily repeat."""
    found = set()

    def watch(name, cls, method):
        original = getattr(cls, method)

        def watched(*arguments):
            found.add(name)
            return original(*arguments)

        monkeypatch.setattr(cls, method, watched)

    watch("history", history_upkeep.HistoryUpkeep, "_walk")
    watch("review", EntityReader, "outdated")
    watch("search", Samples, "_search_unreadable")
    monkeypatch.setattr(history_upkeep, "_every_s", lambda _: math.inf)
    monkeypatch.setattr(history_upkeep, "GATHER_S", 0.01)
    return found


@pytest.mark.parametrize(  # a copy of a journal has no tables
    "stored", ["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)], indirect=True
)
async def test_finished_walks_count_until_another_kind_of_host_has_run(stored, walks, tmp_path):
    def start(*sizes, **options):
        def host(system, _is_stuck):
            app.host_bikes(system, *sizes, **options)

        return member(stored.journal, tmp_path, host=host)

    async def walks_of_a_start():
        walks.clear()
        async with start() as system:
            visits = system.runtime.persistence()._history._visits
            await until(lambda: app.BIKE in visits and len(visits[app.BIKE].shards) == 2)
            await system.cluster.projections.get(f"table.{app.TABLE}").caught_up(PATIENCE_S)
        return walks

    async def ids_in_table():
        return {name for (name,) in await fetch(stored.journal, f"SELECT id FROM {app.TABLE}_map")}

    assert await walks_of_a_start() == set()
    assert await ids_in_table() == {*app.BIKES}
    async with start("LARGE", has_options=False) as system:
        await system.cluster.sharding.get(app.BIKE)["new"].ask(app.Register(), PATIENCE_S)
    assert await walks_of_a_start() == {"history", "review", "search"}
    assert await ids_in_table() == {*app.BIKES, "new"}
