"""The rolling-upgrade application with stored work.

`setup` adds relays to the actors of `persistent_app`. Each command to a relay starts a job, sets a
reminder, sends a message through the outbox and publishes to a feed, all with the command's
number. Run as a program, this module is a client.
"""

from __future__ import annotations

import asyncio
import datetime as dt
import json
import sys
import time
import uuid
from dataclasses import dataclass, field

from node import Ask, DurableActor, EntityType, Feed, JobEnded, SingletonType, job, message, on
from tests.compat import app, persistent_app

RELAY = EntityType("relay", shard_count=6)
SINK = SingletonType("sink")
RELAY_IDS = app.ENTITY_IDS[:2]
SUBJECTS = [*persistent_app.SUBJECTS, *(f"relay/{each}" for each in RELAY_IDS)]
WORK = ("job", "at", "cron", "outbox")
ROUND_INTERVAL_S = 0.3
# A subscription does not open while the mailbox delays its request by 5 s. Callers therefore pause
# in proportion to a reply's delay, so that many of them build no backlog on a slow machine.
PAUSE_PER_DELAY, PAUSE_MAX_S = 4, 10.0
WORK_S = 0.5  # long enough for some jobs and reminders to be pending in each hand-over


@message("compat.start", idempotency_key="key")
class Start(Ask[int]):
    key: str


@message("compat.work")
class Work:
    number: int


@message("compat.due")
class Due:
    number: int


@message("compat.tick")
class Tick:
    pass


@message("compat.relayed")
class Relayed:
    relay: str
    number: int


@dataclass
class Progress:
    started: int = 0
    jobs: set[int] = field(default_factory=set)
    reminders: set[int] = field(default_factory=set)
    ticked_at: float = 0.0


def report(work, is_right, detail):
    app.log("worked" if is_right else "failed", work=work, detail=repr(detail))


class Relay(DurableActor[Progress]):
    numbers = Feed[int](keep=10_000)

    def pre_start(self):
        self.reminders.cron("tick", "* * * * * *", Tick(), zone="Europe/Berlin")

    @on(Start)
    def start(self, command):
        self.state.started += 1
        number = self.state.started
        self.state.jobs.add(number)
        self.jobs.start(str(number), Work(number))
        self.state.reminders.add(number)
        when = self.context.wall_time() + dt.timedelta(seconds=WORK_S)
        self.reminders.at(str(number), when, Due(number))
        self.outbox.send(self.context.singleton(SINK), Relayed(self.context.entity_id, number))
        self.numbers.publish(number)
        return number

    @job(Work, drain_s=0)
    async def work(self, work, run):
        await asyncio.sleep(WORK_S)
        return work.number

    @on(JobEnded)
    def ended(self, ended):
        report("job", ended.result in self.state.jobs, ended)
        self.state.jobs.discard(ended.result)

    @on(Due)
    def due(self, due):
        report("at", due.number in self.state.reminders, due)
        self.state.reminders.discard(due.number)

    @on(Tick)
    def tick(self, tick):
        due_at = self.reminders.due_at
        report("cron", due_at.timestamp() > self.state.ticked_at, due_at)
        self.state.ticked_at = due_at.timestamp()


class Sink(DurableActor[dict[str, int]]):
    @on(Relayed)
    def relayed(self, relayed):
        report("outbox", relayed.number == self.state.get(relayed.relay, 0) + 1, relayed)
        self.state[relayed.relay] = relayed.number


async def start_until(drain, subject, ref):
    """One subscription lasts through all hand-overs, and must yield every number in order."""
    try:
        async with ref.subscribe(Relay.numbers, timeout_s=app.ASK_TIMEOUT_S) as numbers:
            last = 0
            for _ in range(app.ASKS_MAX):
                if drain.is_set():
                    return
                asked_at = time.monotonic()
                reply = await ref.ask(Start(uuid.uuid4().hex), timeout_s=app.ASK_TIMEOUT_S)
                pause_s = min(PAUSE_PER_DELAY * (time.monotonic() - asked_at), PAUSE_MAX_S)
                for expected in range(last + 1, reply + 1):
                    item = await asyncio.wait_for(anext(numbers), app.ASK_TIMEOUT_S)
                    assert item == (expected, expected), item
                last = reply
                app.log("relayed", subject=subject, number=reply)
                await asyncio.sleep(max(ROUND_INTERVAL_S, pause_s))
    except Exception as error:  # noqa: BLE001 - the test reports it
        app.log("failed", subject=subject, error=repr(error))


def callers(relays):
    return [(start_until, f"relay/{each}", relays[each]) for each in RELAY_IDS]


def setup(system, more_callers=()):
    system.cluster.singleton.start(SINK, actor=Sink)
    relays = system.cluster.sharding.start(RELAY, actor=Relay)
    persistent_app.setup(system, [*callers(relays), *more_callers])


if __name__ == "__main__":
    settings = json.loads(sys.argv[1])
    asyncio.run(persistent_app.run_client(settings, lambda client: callers(client.entities(RELAY))))
