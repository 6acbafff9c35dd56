"""An application that begins a shortage on request, and checks its cluster.

Orders and marks are symbolic links, which a process can read and create without a descriptor.
Release 0.13 can run this module too.
"""

import asyncio
import contextlib
import itertools
import json
import os
import re
import resource
import threading
import time
from pathlib import Path

from node import Actor, Ask, Entity, Limit, Run, Workers, command, job, message, on

LIMIT = 512
CALL_S = 15.0
MAIL = Limit("mail", running=8)
WORKERS = Workers(1)
STATE = {}


@message("shortage.where")
class Where(Ask[str]):
    pass


class Echo(Actor):
    def __init__(self, entity_id=""):
        pass

    @on(Where)
    def where(self, _):
        return os.environ["MEMBER"]


class Order(Entity[None], name="order"):
    @command
    def where(self) -> str:
        return os.environ["MEMBER"]

    @command
    def place(self, key: str) -> None:
        self.send.start(key)

    @job
    async def send(self, run: Run) -> str:
        return await run.limited(MAIL).step("send", asyncio.sleep, 0, os.environ["MEMBER"])

    @command
    def bill(self, key: str) -> None:
        self.render.start(key)

    @job(attempts=1)
    async def render(self, run: Run) -> str:
        await run.step("in a thread", os.getpid)
        await run.step("in a worker", WORKERS.run, os.getpid)
        return os.environ["MEMBER"]


def use_up_descriptors(free):
    """Leave `free` descriptors, and return a function that ends the shortage."""
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (LIMIT, limits[1]))
    taken = []
    with contextlib.suppress(OSError):
        while len(taken) < LIMIT:
            taken.append(os.open(os.devnull, os.O_RDONLY))
    for _ in range(free):
        os.close(taken.pop())

    def end():
        resource.setrlimit(resource.RLIMIT_NOFILE, limits)
        for descriptor in taken:
            os.close(descriptor)

    return end


def _link(name):
    return Path(os.environ["DIRECTORY"], f"{os.environ['MEMBER']}.{name}")


def _take(name):
    """Return an order and remove it, so that a restarted member does not repeat it."""
    with contextlib.suppress(FileNotFoundError):
        order = json.loads(os.readlink(_link(name)))
        _link(name).unlink()
        return order
    return None


def _mark(name, value=True):
    _link("draft").symlink_to(json.dumps(value))
    _link("draft").replace(_link(name))


def _obey_shortage():
    if (order := _take("shortage")) is None:
        return

    def begin():
        if "descriptors" in order["of"]:
            timer = threading.Timer(order["for_s"], use_up_descriptors(order["free"]))
            timer.daemon = True
            timer.start()
        _mark("began")
        # The test takes the threads and processes. Block, so that nothing starts one before that.
        until = time.monotonic() + CALL_S
        while "tasks" in order["of"] and _link("began").is_symlink() and time.monotonic() < until:
            time.sleep(0.005)

    if order["after_s"]:
        asyncio.get_running_loop().call_later(order["after_s"], begin)
    else:
        begin()


async def _place(system, entity_id):
    order, key = system.entities(Order)[entity_id], f"{os.getpid()}-{next(STATE['keys'])}"
    await order.place(key)
    return await order.send.result(key)


async def _bill(system, entity_id):
    order, key = system.entities(Order)[entity_id], f"{os.getpid()}-{next(STATE['keys'])}"
    await order.bill(key)
    try:
        return await order.render.result(key)
    except Exception as error:
        if re.search("new thread|worker could not start|starting worker", str(error)):
            _mark("failed-job", f"{error!r:.300}")
        raise


async def _reply(call):
    try:
        async with asyncio.timeout(CALL_S):
            return await call
    except Exception as error:  # noqa: BLE001 - the test reads it
        return f"failed: {error!r:.150}"


async def _call(system, peers, ids, *, bills):
    """Return the members that have replied for each type, and the errors."""
    calls = {
        "peers": [system.resolve(f"{peer}/user/echo").ask(Where()) for peer in peers],
        "order": [system.entities(Order)[each].where() for each in ids],
        "job": [_place(system, ids[0]), *(_bill(system, each) for each in ids[:bills])],
        "device": [STATE["devices"][each].ask(Where()) for each in ids],
        "leader": [STATE["leader"].ask(Where())],
    }
    replies = await asyncio.gather(*(asyncio.gather(*map(_reply, each)) for each in calls.values()))
    return {name: sorted(set(each))[:8] for name, each in zip(calls, replies, strict=True)}


async def _load(system, peers):
    for number in itertools.count():
        if not _link("loaded").is_symlink():
            return
        await _call(system, peers, [str(number % 12)], bills=1)
        await asyncio.sleep(0.05)


async def _check(system, order):
    await asyncio.to_thread(int)  # at the exit, asyncio needs a new thread to wait for this one
    ids = list(map(str, range(order["ids"])))
    _mark("checked", await _call(system, order["peers"], ids, bills=order["bills"]))


async def _obey(system):
    async with asyncio.TaskGroup() as tasks:
        while True:
            await asyncio.sleep(0.05)
            _obey_shortage()
            if order := _take("load"):
                _mark("loaded")
                tasks.create_task(_load(system, order["peers"]))
            if order := _take("check"):
                tasks.create_task(_check(system, order))


async def setup(system):
    _mark("waiting")
    while _link("gate").is_symlink():
        await asyncio.sleep(0.02)
    remember = f"sqlite:{os.environ['DIRECTORY']}/entities.db"
    system.spawn(Echo, name="echo")
    system.host(Order)
    STATE["keys"] = itertools.count()
    STATE["leader"] = system.cluster.singleton.start(type_name="leader", actor=Echo)
    STATE["devices"] = system.cluster.sharding.start(
        type_name="device", actor=Echo, remember=remember
    )
    STATE["obeying"] = asyncio.create_task(_obey(system))
    _obey_shortage()
