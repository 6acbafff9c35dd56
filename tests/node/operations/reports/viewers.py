"""Read the dashboard's document in a simulated cluster."""

import asyncio
import json

from node import Actor, Ask, Settings, message, on
from node.operations.reports.overview import Overview

LEASED = Settings(protection="downing+lease", lease="sqlite:leases.db")


@message("overview.ping")
class Ping(Ask[int]):
    pass


@message("overview.block")
class Block:
    pass


class Worker(Actor):
    def __init__(self, entity_id=""):
        pass

    @on(Ping)
    def ping(self, msg):
        return 1

    @on(Block)
    async def block(self, msg):
        await asyncio.sleep(3600)


class Viewer:
    """Reads the overview on one node, as a browser would."""

    def __init__(self, world, node):
        self.world, self.node = world, node
        self.overview = Overview(world.system(node).reporter)

    def read(self, after_s=1.0):
        self.world.run_for(s=after_s)
        began = self.world.now
        state = self.world.run(self.overview.read(), node=self.node)
        assert self.world.now - began < 0.5
        return json.loads(json.dumps(state, allow_nan=False))

    def singleton(self, name="jobs", after_s=1.0):
        return by_name(self.read(after_s)["singletons"])[name]


def by_name(rows):
    return {row["name"]: row for row in rows}
