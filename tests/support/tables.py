"""Starts a member on a real journal, and reads its tables with SQL."""

import contextlib
from types import SimpleNamespace

from node import ActorSystem
from node.services.projections.positions import open_database
from tests.scenarios.persistence.tenants import maps_in
from tests.support.waiting import PATIENCE_S


def member(url):
    return ActorSystem(port=0, found=True, journal=url)


async def fetch(url, query):
    database = open_database(url, SimpleNamespace(stand_in_database=None), PATIENCE_S)
    async with contextlib.AsyncExitStack() as stack:
        stack.push_async_callback(database.close)
        connection = await stack.enter_async_context(database.transaction())
        return [tuple(row) for row in await connection.fetch(query)]


async def rows(system, query):
    await system.cluster.projections.get("table.tenants").caught_up(PATIENCE_S)
    return await fetch(system.settings.journal, query)


async def maps(system):
    states = await rows(system, "SELECT id FROM tenants")
    return maps_in(states, await rows(system, "SELECT id, key, value FROM tenants_map"))
