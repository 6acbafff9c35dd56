"""A parcel tracker with a slow method and a hot entity. The latest release can run it too."""

import asyncio
import contextlib

from node import Entity, TenureError, command

HOT = "<img src=x onerror=window.attacked=1>"
ODD_IDS = ("x" * 255 + "y", "evil\u202egnp.exe")


class Parcel(Entity[int], name="packet", shard_count=4):
    @command
    def scan(self) -> None:
        self.state += 1

    @command
    async def redirect(self) -> None:
        await asyncio.sleep(0.5)

    @command
    def lose(self) -> None:
        raise KeyError


async def load(system):
    await system.cluster.up(timeout_s=300)
    parcels = system.entities(Parcel)
    for number in range(600):
        with contextlib.suppress(TenureError):
            for _ in range(10):
                await parcels[HOT].scan()
            await parcels[ODD_IDS[number % 2]].redirect()
            await parcels[str(number % 8)].scan()
            await parcels["lost"].lose()


def setup_with_load(system):
    system.host(Parcel)
    system.loading = asyncio.create_task(load(system))
