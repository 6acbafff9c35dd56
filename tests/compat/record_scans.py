"""Write the data of `scans_app` into the journal of `record_work.py`, and then crash."""

from __future__ import annotations

import asyncio
import sys

from tests.compat import scans_app as app
from tests.compat.billing_app import hanging
from tests.compat.record_claims import run_and_crash
from tests.support.waiting import until


async def write(system):
    await system.entities(app.Scan)["crashed"].begin()
    await until(lambda: hanging == {"crashed"})
    await asyncio.sleep(2)  # for the commits that store each step and status


if __name__ == "__main__":
    asyncio.run(run_and_crash(sys.argv[1], app.host, write))
