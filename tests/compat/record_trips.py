"""Write the data of `trips_app` and `tickets_app` into the journal of `record_work.py`.

Two releases of the application run in turn, each as a member that crashes.
"""

from __future__ import annotations

import asyncio
import subprocess
import sys
import tempfile
import time

from tests.compat import tickets_app
from tests.compat import trips_app as app
from tests.compat.record_claims import run_and_crash
from tests.support.waiting import until

TURNS = 2


async def charge_in_vain(system, cron):
    """Let the run of 02:00 begin and fail, so that a change of its schedule must keep it."""
    failures = []
    ahead_s = app.BEFORE_THE_FEE.timestamp() - time.time() + 2 * (cron == app.NEW_CRON)
    clock, system.runtime.wall_clock = system.runtime.wall_clock, lambda: time.time() + ahead_s
    await system.host(app.Room, cron, failures)["r"].look()
    await until(lambda: failures)
    assert set(failures) == {"01 02:00"}
    await asyncio.sleep(2)  # for the commit that stores its status
    system.runtime.wall_clock = clock


async def write_first(system):
    await system.host(app.fare_class())["f"].set(500)
    await system.host(app.purse_class())["p"].set(5)
    await charge_in_vain(system, app.OLD_CRON)


async def write_second(system):
    await charge_in_vain(system, app.NEW_CRON)
    assert await system.host(app.fare_class("EUR"))["f"].look() == "500 EUR"
    assert await system.host(app.purse_class(app.to_cents, app.add_fee))["p"].look() == 507
    await system.host(app.Trip)["t"].plan.options(key="plan")(app.TIMES)

    visit = system.host(app.Visit)["v"]
    await visit.begin("erased")
    await visit.greet.result("job")
    await visit.delete()

    with tempfile.TemporaryDirectory() as directory:
        ledger = tickets_app.Ledger(directory)
        tickets = system.host(tickets_app.Ticket, ledger)
        for kind in tickets_app.KINDS:
            await tickets[kind].begin(TURNS)
        await until(lambda: all(ledger.has_paused(kind, 0) for kind in tickets_app.KINDS))
        await asyncio.sleep(5)  # for the commits that store each wait and status
        for kind in tickets_app.KINDS:
            assert ledger.calls(kind) == tickets_app.expected_calls(kind, 1), kind


if __name__ == "__main__":
    journal_url, *is_first = sys.argv[1:]
    if not is_first:
        command = [sys.executable, "-m", __spec__.name, journal_url, "first"]
        subprocess.run(command, check=True, timeout=200)
    write = write_first if is_first else write_second
    asyncio.run(run_and_crash(journal_url, lambda *_: None, write))
