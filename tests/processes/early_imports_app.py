"""An application that uses most features, and prints each import that follows its setup.

Pass it to `--app`, or run it to embed it. It imports little itself, because that would hide a late
import of tenure's. SIGUSR1 starts the workload.
"""

import asyncio
import logging
import os
import signal
import sys
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import node

MAIL = node.Limit("mail", running=8)
IDS = [str(number) for number in range(12)]
CALL_S = 60.0
TASKS = []


@dataclass
class Basket:
    count: int = 0
    at: datetime | None = None


class Order(node.Entity[Basket], name="order"):
    changes = node.Feed[str](keep=10)

    @node.command
    def place(self, key: str) -> None:
        self.state.count += 1
        self.state.at = datetime.now(UTC)
        self.send.start(key)
        self.reminders.cron("tick", "* * * * * *", self.tick.message(), zone="UTC")
        self.reminders.once("later", timedelta(hours=1), self.tick.message())

    @node.command(internal=True)
    def tick(self) -> None:
        self.changes.publish("tick")
        self.reminders.cancel("tick")

    @node.command
    def fail(self) -> None:
        self.state.count = 1 // (self.state.count - self.state.count) + len("naïve")

    @node.job
    async def send(self, run: node.Run) -> int:
        await run.step("block", os.getpid)
        return await run.limited(MAIL).step("send", asyncio.sleep, 0, 7)


class Leader(node.Singleton[int], name="leader"):
    @node.command
    def add(self) -> int:
        self.state += 1
        return self.state


@node.message("early-imports.where")
class Where(node.Ask[int]):
    pass


class Device(node.Actor):
    def __init__(self, entity_id):
        pass

    @node.on(Where)
    def where(self, _):
        return os.getpid()


class Witness:
    def find_spec(self, name, path, target=None):
        say(f"imported late: {name}")


def say(text):
    os.write(1, f"{text}\n".encode())


async def use(system, devices, entity_id):
    order = system.entities(Order)[entity_id]
    async with order.subscribe(Order.changes, after="end") as changes:
        await order.place.options(timeout_s=CALL_S)("mail")
        await anext(changes)
    assert await order.send.result("mail") == 7
    await devices[entity_id].ask(Where(), CALL_S)


async def work(system, devices):
    ids = [f"{os.environ['MEMBER']}{each}" for each in IDS]
    await asyncio.gather(*(use(system, devices, each) for each in ids))
    await system.singleton(Leader).add.options(timeout_s=CALL_S)()
    [error] = await asyncio.gather(system.entities(Order)[ids[0]].fail(), return_exceptions=True)
    assert "ZeroDivisionError" in repr(error), repr(error)
    async with system.lease(ids[0]):
        say("worked")


def setup(system):
    directory = os.environ["DIRECTORY"]
    system.host(Order, table="orders")
    system.host(Leader)
    devices = system.cluster.sharding.start(
        type_name="device", actor=Device, remember=os.environ["REMEMBER"]
    )

    def begin():
        TASKS.append(asyncio.create_task(work(system, devices)))
        TASKS[0].add_done_callback(lambda task: task.result())

    asyncio.get_running_loop().add_signal_handler(signal.SIGUSR1, begin)
    sys.meta_path.insert(0, Witness())
    assert node.__file__.startswith(f"{directory}/release/")


async def main():
    stopping = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopping.set)
    async with node.embed(setup=setup) as system:
        await system.cluster.up(timeout_s=CALL_S)
        await stopping.wait()


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO)
    asyncio.run(main())
