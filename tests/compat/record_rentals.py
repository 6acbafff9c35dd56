"""Write the data of `rentals_app` into the journal of `record_work.py`, and then crash."""

from __future__ import annotations

import asyncio
import sys
import tempfile
from functools import partial
from pathlib import Path

from tests.compat import rentals_app as app
from tests.compat.auctions_app import FUTURE, closing_time
from tests.compat.claims_app import member
from tests.compat.record_claims import run_and_crash

SETTLE_S = 5  # for the commits that store each wait, status and walk


def host(deploy, system, _is_stuck):
    system.host(app.Renter, deploy)
    system.host(app.Rental, deploy)
    app.host_bikes(system, *(["LARGE"] if deploy == "first" else []))


async def write_first(system):
    await system.entities(app.Renter)["r"].subscribe()
    for name in app.BIKES:
        await system.cluster.sharding.get(app.BIKE)[name].ask(app.Register(), 60)
    rentals = system.entities(app.Rental)
    await rentals["left"].begin("leaving")
    moves = {"extended": (closing_time(), FUTURE), "shortened": (FUTURE, closing_time())}
    for name, (first, _) in moves.items():
        await rentals[name].end_at(first)
        await rentals[name].begin("moving")
    await asyncio.sleep(SETTLE_S)
    for name, (_, moved) in moves.items():
        await rentals[name].end_at(moved)
    await asyncio.sleep(SETTLE_S)


async def write_second(system):
    await system.entities(app.Renter)["r"].look()
    for name in ("left", "extended", "shortened"):
        await system.entities(app.Rental)[name].look()
    await system.cluster.projections.get(f"table.{app.TABLE}").caught_up(60)
    await asyncio.sleep(SETTLE_S)


async def main(journal_url):
    with tempfile.TemporaryDirectory() as scratch:
        async with member(journal_url, Path(scratch), host=partial(host, "first")) as system:
            await write_first(system)
    await run_and_crash(journal_url, partial(host, "second"), write_second)


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1]))
