"""Write the data of `billing_app` into the journal of `record_work.py`.

Run as a program, this module is a member that crashes. The first one has the first version.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import subprocess
import sys

from node import ActorSystem, TenureError
from tests.compat import billing_app as app
from tests.compat import release
from tests.compat.work_app import CLUSTER
from tests.support.waiting import until


async def register(tenant, amount):
    await tenant.register.options(key="register")(amount)
    await tenant.quote.result("quote")


async def write_first_version(system):
    tenants = system.entities(app.Tenant)
    for name, euros in (("dormant", 1), ("migrated", 2), ("erased", 3)):
        await register(tenants[name], euros)
    await tenants["migrated"].begin_audit()
    await until(lambda: app.hanging == {"migrated"})


async def write_second_version(system):
    tenants, workers = system.entities(app.Tenant), system.entities(app.Worker)
    await register(tenants["new"], 250)
    await tenants["new"].begin_audit()
    assert await tenants["migrated"].look() == (200, {"registered": 200})

    # The table misses an entity and an erasure.
    await system.cluster.projections.get(f"table.{app.TABLE}").caught_up(60)
    system.cluster.projections.stop(name=f"table.{app.TABLE}")
    await asyncio.sleep(2)
    await register(tenants["late"], 450)
    await tenants["erased"].delete()

    for name in ("steps", "handler", "results"):
        await workers[name].begin()
    for outcome in ("done", "refused", "failed", "cancelled"):
        with contextlib.suppress(TenureError):
            await workers["results"].end.result(outcome)

    notebooks = system.entities(app.Notebook)
    await notebooks["dated"].note("automatic")
    await notebooks["dated"].note.options(key="own")("keyed")
    for name in ("erased", "reborn"):
        await notebooks[name].note.options(key="note")("first life")
        await notebooks[name].delete.options(key="delete")(name)
    await notebooks["reborn"].note("second life")
    await until(lambda: app.hanging == {"migrated", "new", "steps", "handler"})


async def run_and_crash(journal_url):
    async with ActorSystem(port=0, found=True, journal=journal_url, cluster_name=CLUSTER) as system:
        app.setup(system, is_stuck=True)
        await until(lambda: system.runtime.journal_offset_s is not None)  # so that keys have dates
        await (write_second_version if app.UPGRADES else write_first_version)(system)
        await asyncio.sleep(2)  # for the commits that store each status
        assert str(release.ROOT) not in release.loaded_sources()
        os._exit(0)


def write(journal_url):
    for variables in ({"FIRST_VERSION": "1"}, {}):
        command = [sys.executable, "-m", __name__, journal_url]
        subprocess.run(command, env=os.environ | variables, check=True, timeout=300)


if __name__ == "__main__":
    asyncio.run(run_and_crash(sys.argv[1]))
