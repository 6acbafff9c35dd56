"""The application of the rolling-upgrade test.

Every member hosts a singleton and two sharded types, and asks all of them continuously until it
gets SIGUSR1. Actors and callers append what they do to one shared file, one JSON line per write,
so the order of the lines is the order of the events across all processes.
"""

from __future__ import annotations

import asyncio
import atexit
import json
import os
import signal
import uuid
from pathlib import Path

from node import Actor, Ask, TenureError, message, on
from tests.compat.release import loaded_sources

ENTITY_IDS = [f"id-{number}" for number in range(6)]
SUBJECTS = ["singleton", *(f"{kind}/{each}" for kind in ("cart", "device") for each in ENTITY_IDS)]
CLIENT_SUBJECTS = ["singleton", "cart/id-0", "cart/id-1", "device/id-2"]
ASK_INTERVAL_S = 0.02
ASK_TIMEOUT_S = 60.0
ASKS_MAX = 30_000  # per subject, about ten minutes


@message("compat.item")
class Item:
    name: str
    cents: int


@message("compat.receipt")
class Receipt:
    subject: str
    host: str
    items: list[Item]


@message("compat.order")
class Order(Ask[Receipt]):
    request: str
    items: list[Item]


def log(event, **fields):
    line = {"event": event, "member": os.environ["MEMBER"], **fields}
    with Path(os.environ["DIRECTORY"], "events.jsonl").open("ab", buffering=0) as file:
        file.write(json.dumps(line).encode() + b"\n")


class Shop(Actor):
    def __init__(self, entity_id=None, kind=None):
        self.subject = "singleton" if kind is None else f"{kind}/{entity_id}"
        self.instance = uuid.uuid4().hex

    def log(self, event, **fields):
        log(event, subject=self.subject, instance=self.instance, **fields)

    def pre_start(self):
        self.log("started", token=self.context.authority.token)

    @on(Order)
    async def order(self, order):
        await asyncio.sleep(0.002)  # so that a hand-over often finds a handler in progress
        self.log("handled", request=order.request)
        return Receipt(self.subject, os.environ["MEMBER"], order.items)

    def post_stop(self, reason):
        self.log("stopped")


async def ask_until(drain, subject, ref):
    for number in range(ASKS_MAX):
        if drain.is_set():
            return
        request = uuid.uuid4().hex
        items = [Item(request, number), Item("größe", -1)]
        try:
            receipt = await ref.ask(Order(request, items), timeout_s=ASK_TIMEOUT_S)
        except TenureError as error:
            log("failed", subject=subject, error=repr(error))
        else:
            if (receipt.subject, receipt.items) == (subject, items):
                log("answered", subject=subject, request=request, host=receipt.host)
            else:
                log("failed", subject=subject, error=f"wrong reply {receipt!r}")
        await asyncio.sleep(ASK_INTERVAL_S)


async def generate_load(ready, callers):
    """Await `ready`, and then run each `(function, subject, ref)` until SIGUSR1."""
    drain = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGUSR1, drain.set)
    await ready
    await asyncio.gather(*(call(drain, subject, ref) for call, subject, ref in callers))
    log("drained")


def subjects(singleton, entities_of):
    """The ref of each of `SUBJECTS`."""
    pairs = (subject.split("/") for subject in SUBJECTS[1:])
    refs = [singleton, *(entities_of(kind)[each] for kind, each in pairs)]
    return dict(zip(SUBJECTS, refs, strict=True))


def log_sources_at_exit():
    """At exit, so that lazily imported modules are included."""
    atexit.register(lambda: log("exited", sources=sorted(loaded_sources())))


_tasks = []


def setup(system, more_callers=()):
    cluster = system.cluster
    singleton = cluster.singleton.start(type_name="shop", actor=Shop)
    store = os.environ.get("ENTITY_STORE", f"sqlite://{os.environ['DIRECTORY']}/entities.db")
    for kind, remember in (("cart", None), ("device", store)):
        cluster.sharding.start(
            type_name=kind, actor=Shop, args=(kind,), shard_count=6, remember=remember
        )
    callers = [(ask_until, *each) for each in subjects(singleton, cluster.sharding.get).items()]
    ready = cluster.up(3, timeout_s=300)  # the members start one after another
    _tasks.append(asyncio.ensure_future(generate_load(ready, [*callers, *more_callers])))
    log_sources_at_exit()
