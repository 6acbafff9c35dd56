"""A leased singleton starts each kind of task, and its member leaves. Fails if a rule is broken.

The arguments name functions of `LATE`, which run once the singleton does, and may add "uvloop".
"""

import asyncio
import collections
import functools
import logging
import logging.handlers
import os
import sys

import anyio
import uvloop
import wrapt
from opentelemetry import trace

from node import Settings, Singleton, command, embed
from tests.support.waiting import PATIENCE_S, until

ticks = collections.Counter()
expected = set()
kept = []
shared_group = asyncio.TaskGroup()


def instrument():
    from opentelemetry.instrumentation.asyncio import AsyncioInstrumentor

    AsyncioInstrumentor().instrument()


def profile():
    from ddtrace.profiling import Profiler

    kept.append(Profiler())
    kept[-1].start()


def start_eagerly():
    asyncio.get_running_loop().set_task_factory(asyncio.eager_task_factory)


LATE = {"instrument": instrument, "profile": profile, "eager": start_eagerly}


def plain(function):
    @functools.wraps(function)
    async def wrapper(*values, **options):
        return await function(*values, **options)

    return wrapper


@wrapt.decorator
async def proxied(wrapped, instance, args, kwargs):
    return await wrapped(*args, **kwargs)


span = trace.get_tracer("test").start_as_current_span
DECORATORS = {"bare": lambda it: it, "plain": plain, "wrapt": proxied, "span": span("work")}
if "ddtrace" in sys.modules:
    assert sys.modules["ddtrace"].tracer.enabled
    span = sys.modules["ddtrace"].tracer.trace
    DECORATORS["ddtrace"] = sys.modules["ddtrace"].tracer.wrap()


def own(name):
    expected.add((name, "own"))
    return name, "own"


def shared(name):
    expected.add((name, "shared"))
    return name, "shared"


async def work(kind, actor=None):
    for _ in range(10_000):
        ticks[kind] += 1
        await asyncio.sleep(0.02)


def spawn(coroutine):
    kept.append(asyncio.create_task(coroutine))


def with_self(function):
    @functools.wraps(function)
    async def wrapper(self, *values):
        return await function(*values)

    return wrapper


class Client:
    adopted = with_self(work)

    async def run(self, kind):
        await work(kind)

    async def dispatch(self, instance, args, kwargs):
        await work(*args)

    async def refresh(self):
        self.task = asyncio.create_task(work(shared("shielded")))
        await asyncio.wait([asyncio.shield(self.task)], timeout=0.01)


class PlainClient:
    """Only its having started the task tells it from a record."""

    def start(self):
        self.task = asyncio.create_task(work(shared("client in an attribute")))


class Owner(Singleton[None], name="agents.owner"):
    __transient__ = ("client", "held")

    @command
    def ping(self) -> None: ...

    @command
    async def start(self) -> None:
        with span("request"):  # ddtrace wraps coroutines only within a span.
            await Client().refresh()
            self.context.create_task(work(("never started", "own"))).cancel()
            self.start_plain()
            for name, decorate in DECORATORS.items():
                self.start_decorated(name, decorate)

    @staticmethod
    async def of_none(kind):
        await work(kind)

    @classmethod
    async def of_class(cls, kind):
        await work(kind)

    @proxied
    @classmethod
    async def of_proxied_class(cls, kind):
        await work(kind)

    def start_plain(self):
        async def closure():
            await work(own("closure"), self)

        self.client = PlainClient()
        self.client.start()
        with self.context.detached():
            spawn(work(shared("detached"), self))
        self.context.create_task(work(own("context")))
        self.held = asyncio.create_task(Client().run(own("attribute")))
        spawn(closure())
        kept.append(asyncio.create_task(self.of_proxied_class(own("proxied class method"))))
        kept.append(asyncio.create_task(Client().run(shared("another object's method"))))
        kept.append(asyncio.create_task(Client().dispatch(None, [shared("like wrapt")], {})))
        kept.append(asyncio.create_task(Client().adopted(shared("adopted function"))))
        kept.append([asyncio.create_task(work(own("comprehension"))) for _ in "a"])
        kept.append(asyncio.ensure_future(work(own("ensure_future"))))
        kept.append(asyncio.get_running_loop().create_task(work(own("loop"))))
        kept.append(asyncio.gather(work(own("gather")), return_exceptions=True))
        kept.append(asyncio.shield(work(own("shield"))))
        kept.append(asyncio.create_task(asyncio.wait_for(work(own("wait_for")), 999)))
        kept.append(shared_group.create_task(work(own("shared group"))))
        asyncio.run_coroutine_threadsafe(work(own("threadsafe"), self), asyncio.get_running_loop())
        for way in ("gather", "group", "anyio", "shield", "wait", "as_completed"):
            spawn(self.wait_in(way, own(f"awaited in {way}")))

    def start_decorated(self, name, decorate):
        class Decorated:
            run = decorate(Client.run)

            def start(self):
                self.task = asyncio.create_task(self.run(shared(f"{name} worker")))

        for kind, function in (
            (staticmethod, Owner.of_none),
            (classmethod, Owner.of_class.__func__),
        ):
            method = kind(decorate(function)).__get__(self, Owner)
            kept.append(asyncio.create_task(method(own(f"{name} {kind.__name__}"))))
        poll = decorate(work)
        kept.append(asyncio.create_task(poll(own(f"{name} started by a method"))))
        spawn(poll(own(f"{name} argument"), self))
        spawn(poll(own(f"{name} keyword"), actor=self))
        spawn(poll(shared(f"{name} started by a function")))
        Decorated().start()
        if isinstance(asyncio.create_task, wrapt.FunctionWrapper):
            kept.append(asyncio.create_task(Decorated().run(shared(f"{name} method"))))

    async def wait_in(self, way, kind):
        run = Client().run
        if way == "group":
            async with asyncio.TaskGroup() as group:
                group.create_task(run(kind))
        elif way == "anyio":
            async with anyio.create_task_group() as group:
                group.start_soon(run, kind)
        elif way == "wait":
            await asyncio.wait([asyncio.create_task(run(kind))])
        elif way == "as_completed":
            await next(iter(asyncio.as_completed([run(kind)])))
        else:
            await getattr(asyncio, way)(run(kind))


async def is_anyio_eager():
    started = asyncio.Queue()
    async with anyio.create_task_group() as group:
        group.start_soon(started.put, None)
        return not started.empty()


async def main(words):
    log = logging.handlers.BufferingHandler(10_000)
    logging.getLogger("node.actors").addHandler(log)
    settings = Settings(
        port=0,
        found=True,
        protection="downing+lease",
        lease="sqlite:leases.db",
        lease_ttl_s=PATIENCE_S,
        journal="sqlite:journal.db",
    )
    await shared_group.__aenter__()
    async with embed(settings, setup=Owner) as system:
        await system.singleton(Owner).ping()
        for word in sorted(LATE.keys() & words):
            LATE[word]()
        await system.singleton(Owner).start()
        await until(lambda: expected <= ticks.keys(), "all tasks to start")
        assert not await is_anyio_eager()
    assert not system.counters()["abandoned coroutines"]
    ticks.clear()
    survivors = {kind for kind in expected if kind[1] == "shared"}
    await until(lambda: survivors <= ticks.keys(), "a turn of each shared task")
    await until(lambda: ticks[shared("detached")] > 3, "the other tasks' turns")
    mistreated = {kind for kind in expected if (kind in ticks) != (kind[1] == "shared")}
    assert not mistreated, sorted(mistreated)
    alarms = ("wrappers", "interpreter_check", "shutdown")
    assert not [record.msg for record in log.buffer if record.module in alarms]
    os._exit(0)  # The agents' last uploads would only take time.


if __name__ == "__main__":
    (uvloop if "uvloop" in sys.argv else asyncio).run(main(sys.argv[1:]))
