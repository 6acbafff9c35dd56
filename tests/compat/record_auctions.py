"""Write the data of `auctions_app` into the journal of `record_work.py`, and then crash."""

from __future__ import annotations

import asyncio
import sys
from datetime import UTC, datetime

from tests.compat import auctions_app as app
from tests.compat.billing_app import hanging
from tests.compat.claims_app import tenure
from tests.compat.record_claims import run_and_crash
from tests.compat.record_work import look_until
from tests.support.waiting import until


async def write_repairs_and_keys(system):
    deposit = system.entities(app.Deposit)["d"]
    await deposit.add(1)
    assert await tenure(system, *app.REPAIR_ALL) == 0
    await deposit.add_hundredfold(3)
    assert await tenure(system, *app.repair_until(datetime.now(UTC))) == 0
    assert await deposit.look() == 5
    for caller in ("änn", None):
        assert (await app.post(system, caller, 1, "first")).is_success


async def write_limits(system):
    def tickets():
        found = [ledger.status.inline() for ledger in system.runtime.persistence().limits]
        return sum(each.running + each.waiting for each in found)

    assert await tenure(system, "limits", "set", app.LIMIT, "--running=1") == 0
    assert await tenure(system, "limits", "pause", f"{app.LIMIT}/paused") == 0
    for count, name in enumerate([*app.QUEUE, "paused"], 1):
        await system.entities(app.Lot)[name].begin("queued" if name in app.QUEUE else name)
        await until(lambda count=count: tickets() == count)
    await until(lambda: hanging == {"holder"})


async def write(system):
    await write_repairs_and_keys(system)
    await write_limits(system)
    lots = system.entities(app.Lot)
    await lots["following"].note(app.FUTURE.isoformat())
    for name in ("race", "due", "distant", "following"):
        await lots[name].begin(name)
    assert await look_until(lots["race-log"], bool) == ["sleep failure step last"]
    await asyncio.sleep(5)  # for the commits that store each wait and status


if __name__ == "__main__":
    asyncio.run(run_and_crash(sys.argv[1], app.host, write))
