"""The scheduler example, with a host that is killed between its first charge and the commit."""

import asyncio
import os
import signal
from pathlib import Path

from examples import scheduler

DIRECTORY = Path(os.environ["DIRECTORY"])


class CrashingGateway(scheduler.Gateway):
    def charge(self, customer, cents, *, key):
        payment = super().charge(customer, cents, key=key)
        if not (DIRECTORY / "crashed").exists():
            (DIRECTORY / "crashed").write_text(key)
            os.kill(os.getpid(), signal.SIGKILL)
        return payment


def setup(system):
    gateway = CrashingGateway(str(DIRECTORY / "gateway.db"))
    system.host(scheduler.Scheduler, gateway, lease=True)
    system.billing = asyncio.create_task(bill(system))


async def bill(system):
    """The host is also the only seed, so it must not crash before the others have joined."""
    await system.cluster.up(3, timeout_s=300)
    system.host(scheduler.Billing)
