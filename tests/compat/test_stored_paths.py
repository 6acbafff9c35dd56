"""Jobs keep their paths, and values their zones and meanings, after their release has crashed.

`record_trips.py` wrote the data. Each test starts a member on a copy of it.
"""

from __future__ import annotations

import json
import time
from datetime import timedelta

import pytest
import pytest_asyncio

from node import ActorSystem, JobNotFoundError
from tests.compat import tickets_app
from tests.compat import trips_app as app
from tests.compat.claims_app import member, tenure
from tests.compat.record import FOLDERS
from tests.compat.record_trips import TURNS
from tests.compat.record_work import look_until
from tests.compat.stored_work import clock_after_sleep, due_us, stored
from tests.compat.work_app import CLUSTER
from tests.support.waiting import until

pytestmark = pytest.mark.core

__all__ = ["due_us", "stored"]


@pytest.fixture(params=list(FOLDERS)[13:])
def folder(request):
    return FOLDERS[request.param]


@pytest_asyncio.fixture
async def system(stored, folder):
    async with ActorSystem(port=0, found=True, journal=stored.journal, cluster_name=CLUSTER) as it:
        it.runtime.wall_clock = clock_after_sleep(folder)
        yield it


@pytest.mark.slow
async def test_each_job_ends_on_its_path_and_repeats_no_call(system, tmp_path):
    """The sleep that has lost its race is overdue by now."""
    ledger = tickets_app.Ledger(tmp_path)
    for kind in tickets_app.KINDS:
        for call in tickets_app.expected_calls(kind, 1).elements():
            ledger.add(kind, call)
    tickets = system.host(tickets_app.Ticket, ledger)
    await tickets_app.play(tickets, ledger, dict.fromkeys(tickets_app.KINDS, 1))
    await tickets_app.finish(tickets, ledger, dict.fromkeys(tickets_app.KINDS, TURNS))


async def test_a_datetime_keeps_its_zone_wherever_it_is_stored(system):
    trip = system.host(app.Trip)["t"]
    found = [*await trip.look(), await trip.plan.options(key="plan")(app.TIMES)]
    await trip.leave()
    found += await trip.travel.result("job")
    for times in found:
        assert [(str(each), each.tzinfo) for each in times] == [
            ("2027-03-22 09:00:00+01:00", app.BERLIN),
            ("2027-10-31 02:30:00+01:00", app.BERLIN),
        ]
        assert str(times[0] + timedelta(days=7)) == "2027-03-29 09:00:00+02:00"


async def test_the_recorded_code_reads_the_values_that_it_has_given_a_meaning(system):
    assert await system.host(app.fare_class("EUR"))["f"].look() == "500 EUR"
    assert await system.host(app.purse_class(app.to_cents, app.add_fee))["p"].look() == 507


async def test_a_changed_default_is_refused(system):
    system.host(app.fare_class("USD"))
    await until(lambda: "__former_defaults__" in system.ready()[1])


async def test_a_moved_upgrade_is_refused(system):
    system.host(app.purse_class(app.add_fee, app.to_cents))
    await until(lambda: "has moved from position" in system.ready()[1])


async def test_a_kept_run_uses_up_the_new_time_of_its_night(stored, tmp_path, capsys):
    """At 02:30, the next run is that of 03:00 in the following night."""
    ahead_s = app.BEFORE_THE_FEE.timestamp() + 1800 - time.time()
    options = {"host": lambda *_: None, "wall_clock": lambda: time.time() + ahead_s}
    async with member(stored.journal, tmp_path, **options) as system:
        room = system.host(app.Room, app.NEW_CRON, None)["r"]
        assert await look_until(room, bool) == ["01 02:00"]
        capsys.readouterr()
        assert await tenure(system, "inspect", "trips-room/r", "--json") == 0
    (row,) = json.loads(capsys.readouterr().out)["reminders"]["rows"]
    assert row["due_in_s"] == pytest.approx(24.5 * 3600, abs=900)


async def test_an_erasure_without_an_event_still_hides_the_result_of_a_job(system):
    visit = system.host(app.Visit)["v"]
    with pytest.raises(JobNotFoundError):
        await visit.greet.result("job")
    assert (await system.journal.read("trips-visit")).entries == []
    await visit.begin("again")
    assert await visit.greet.result("job") == "again"
