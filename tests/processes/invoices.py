"""Jobs that finish, fail and are parked.

The file `fixed` in `DIRECTORY` fixes them. With the file `orders`, the next member that starts
begins many jobs that fail.
"""

import asyncio
import os
from pathlib import Path

from node import Actor, Entity, Run, command, job
from tests.processes.dashboard_app import MARKUP

ODD_IDS = (
    'it\'s  "$(touch ran)" `touch ran`; !! \\ * ',
    "line\nbreak\t'\\n\xa0\u202e1 $(touch ran)",
    "--all/ü🙂%2F",
    MARKUP,
)
NIGHTS = 52  # more than a page
ORDERS = 545


def flag(name: str) -> Path:
    return Path(os.environ["DIRECTORY"], name)


class Invoice(Entity[None], name="invoice", shard_count=6):
    @command
    def begin(self, method: str, key: str) -> None:
        getattr(self, method).start(key)

    @job(attempts=1)
    async def send(self, run: Run) -> None:
        if not flag("fixed").exists():
            raise ConnectionError(f"the mail server has refused {MARKUP}")

    @job
    async def archive(self, run: Run) -> None:
        """Is parked, because its job does not join the task of its step."""
        if not flag("fixed").exists():
            await asyncio.gather(run.step("copy", asyncio.sleep, 0))

    @job
    async def nightly(self, run: Run) -> None:
        pass


class Order(Entity[None], name="order", shard_count=6):
    @command
    def pay(self) -> None:
        self.charge.start("charge")

    @job(attempts=1)
    async def charge(self, run: Run) -> None:
        raise ValueError("the card is declined")


class Scheduler(Actor):
    pass


async def start_invoices(system):
    invoices = system.entities(Invoice)
    for entity_id in ("acme", *ODD_IDS):
        await invoices[entity_id].begin.options(timeout_s=300)("send", "mail")
    for entity_id in ("old", "older"):
        await invoices[entity_id].begin.options(timeout_s=300)("archive", "archive")
    for night in range(NIGHTS):
        await invoices["globex"].begin.options(timeout_s=300)("nightly", f"night-{night}")
    await invoices["globex"].nightly.result(f"night-{NIGHTS - 1}", timeout_s=300)
    flag("started").touch()


async def start_jobs(system):
    await system.cluster.up(timeout_s=300)
    if system.settings.name == "c" and not flag("started").exists():
        await start_invoices(system)
    if flag("orders").exists():
        flag("orders").unlink()
        orders = [system.entities(Order)[str(number)] for number in range(ORDERS)]
        await asyncio.gather(*(order.pay.options(timeout_s=300)() for order in orders))


def setup(system):
    system.host(Invoice)
    system.host(Order)
    system.cluster.singleton.start(type_name="scheduler", actor=Scheduler)
    system.starting = asyncio.create_task(start_jobs(system))
