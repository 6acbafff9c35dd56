"""The rolling-upgrade application with method calls.

`setup` adds couriers to the actors of `durable_app`. Each call to a courier adds an entry to its
map, and stores three calls: a queued job, a reminder and an outbox message. Run as a program, this
module is a client.
"""

from __future__ import annotations

import asyncio
import json
import os
import sys
import uuid
from unittest import mock

from node import DurableMap, Entity, Feed, JobEnded, Run, Singleton, command, job, on, query
from tests.compat import app, durable_app, persistent_app
from tests.compat.durable_app import ROUND_INTERVAL_S, WORK_S, Progress, report
from tests.compat.internals import internal

COURIER_IDS = durable_app.RELAY_IDS
SUBJECTS = [*durable_app.SUBJECTS, *(f"compat-courier/{each}" for each in COURIER_IDS)]
WORK = (*durable_app.WORK, "queued call", "reminded call", "sent call")
STALL_MAX_S = 20.0
QUEUED_MAX = 5  # callers slow down beyond this, so that a slow machine builds no backlog


class Depot(Singleton[dict[str, int]], name="compat-depot"):
    @command
    def accept(self, courier: str, number: int) -> None:
        report("sent call", number == self.state.get(courier, 0) + 1, (courier, number))
        self.state[courier] = number


class Courier(Entity[Progress], name="compat-courier", shard_count=6):
    parcels = DurableMap[int, str]()
    numbers = Feed[int](keep=10_000)

    @command
    def send(self, parcel: str) -> int:
        assert len(self.parcels) == self.state.started
        self.state.started += 1
        number = self.state.started
        self.parcels[number] = parcel
        self.state.jobs.add(number)
        self.carry.enqueue("parcels", number)
        self.state.reminders.add(number)
        self.reminders.once(str(number), WORK_S, self.remind.message(number))
        depot = self.context.singleton(Depot)
        self.outbox.send(depot, depot.accept.message(self.context.entity_id, number))
        self.numbers.publish(number)
        return number

    @job(drain_s=0)
    async def carry(self, run: Run, number: int) -> int:
        await asyncio.sleep(0.05)
        return number

    @on(JobEnded)
    def ended(self, ended):
        report("queued call", ended.result == min(self.state.jobs, default=0), ended)
        self.state.jobs.discard(ended.result)

    @command
    def remind(self, number: int) -> None:
        report("reminded call", number in self.state.reminders, number)
        self.state.reminders.discard(number)

    @query
    def track(self, number: int) -> tuple[str, int]:
        return self.parcels[number], self.jobs.pending("parcels")


async def send_until(drain, subject, courier):
    """Each round subscribes again, so that each version gets cursors from the other."""
    try:
        last, cursor = 0, None
        for _ in range(app.ASKS_MAX):
            if drain.is_set():
                return
            parcel = uuid.uuid4().hex
            reply = await courier.send(parcel)
            stored, queued = await courier.track(reply)
            assert stored == parcel, stored
            numbers = courier.subscribe(Courier.numbers, after=cursor, timeout_s=app.ASK_TIMEOUT_S)
            async with numbers:
                for expected in range(last + 1, reply + 1):
                    item = await asyncio.wait_for(anext(numbers), app.ASK_TIMEOUT_S)
                    assert item == (expected, expected), item
            last, cursor = reply, numbers.cursor
            app.log("relayed", subject=subject, number=reply)
            await asyncio.sleep(ROUND_INTERVAL_S * max(1, queued / QUEUED_MAX))
    except Exception as error:  # noqa: BLE001 - the test reports it
        app.log("failed", subject=subject, error=repr(error))


def callers(couriers):
    return [(send_until, f"compat-courier/{each}", couriers[each]) for each in COURIER_IDS]


def client_callers(client):
    relays = client.entities(durable_app.RELAY)
    return durable_app.callers(relays) + callers(client.entities(Courier))


def setup(system):
    system.host(Depot)
    system.host(Courier)
    durable_app.setup(system, callers(system.entities(Courier)))


def keep_links_through_stalls():
    """A link or a shutdown that times out loses asks without a key, and these have no setting.

    `tests.support.patience` follows the current code, so a release cannot rely on it.
    """
    names = ("establish_s", "connect_s", "handshake_s", "unacked_s", "heartbeat_timeout_s")
    link_timing = internal("node.network.zeromq.limits").LinkTiming
    patient, build = dict.fromkeys(names, STALL_MAX_S), link_timing.__init__
    link_timing.__init__ = lambda self, **timing: build(self, **timing | patient)
    for name in (
        "client.channels.HANDSHAKE_S",
        "client.channels.SILENCE_S",
        "client.gateway.GOODBYE_S",
        "client.gateway.SWEEP_S",
        "system.shutdown.FAIL_HELD_S",
        "system.shutdown.FLUSH_TIMEOUT_S",
    ):
        mock.patch(f"node.{name}", STALL_MAX_S).start()


if "MEMBER" in os.environ:  # not in the test's own process
    keep_links_through_stalls()

if __name__ == "__main__":
    asyncio.run(persistent_app.run_client(json.loads(sys.argv[1]), client_callers))
