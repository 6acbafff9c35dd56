"""A projection that runs a script for each entry."""

import contextlib

from tests.scenarios.jobs.repeats.rig import Scripted, Wallet, cluster


@contextlib.contextmanager
def projecting(handler, **options):
    """Three wallets wait in the first page. The handler also gets the entity that it adds to."""
    handles = []

    def start(system):
        async def handle(page):
            await handler(page, system.entities(Scripted)["x"])

        handles.append(system.cluster.projections.start(name="sums", source=Wallet, handler=handle))

    with cluster(**options) as rig:
        for name in "123":
            rig.call(rig.of(Wallet, name).add(1))
        rig.classes = [start]
        rig.restart()
        yield rig, handles
