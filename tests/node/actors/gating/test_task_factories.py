"""Task factories and context variables of the application, on a real event loop."""

import asyncio
import contextvars
import math
import random
import time

import anyio
import pytest

from node import Actor, AuthorityLostError, on
from node.actors.runtime import Runtime
from node.actors.supervision import Restart
from tests.conftest import LOOPS
from tests.node.actors.gating.awaiting import WAYS, anyio_group, gather, task, wait
from tests.support.runtimes import Add, Greet

pytestmark = pytest.mark.asyncio_versions

tenant = contextvars.ContextVar("tenant", default="none")


class OwnTask(asyncio.Task):
    pass


def subclass_factory(loop, coro, **options):
    return OwnTask(coro, loop=loop, **options)


def wrapping_factory(loop, coro, **options):
    async def traced():
        return await coro

    made = asyncio.Task(traced(), loop=loop, **options)
    made.add_done_callback(lambda _task: coro.close())
    return made


FACTORIES = {
    "none": None,
    "subclass": subclass_factory,
    "wrapping": wrapping_factory,
    "eager": asyncio.eager_task_factory,
}
SETUPS = [(loop, factory) for loop in LOOPS for factory in FACTORIES]


@pytest.fixture(params=SETUPS, ids="-".join)
def run(request):
    """Run `scenario(factory, ...)` on a new loop, for each kind of loop and task factory."""
    loop, factory = request.param
    with asyncio.Runner(loop_factory=LOOPS[loop]) as runner:
        yield lambda scenario, *args: runner.run(scenario(FACTORIES[factory], *args))


def new_runtime():
    return Runtime(loop=asyncio.get_running_loop(), clock=time.monotonic, rng=random.Random(1))


class Worker(Actor):
    def __init__(self, way, log):
        self.way, self.log = way, log

    @on(Add)
    async def go(self, _):
        await self.way(self.work)
        return 0

    async def work(self):
        try:
            for _ in range(10_000):
                await asyncio.sleep(0.002)
                self.log.append("step")
        finally:
            self.log.append("cleaned")


@pytest.mark.parametrize("is_set_first", [True, False])
def test_tasks_are_gated_with_any_task_factory(run, is_set_first):
    run(check_gating, is_set_first)


async def check_gating(factory, is_set_first):
    loop = asyncio.get_running_loop()
    if is_set_first:
        loop.set_task_factory(factory)
    runtime = new_runtime()
    runtime.gate.grace_s = 0.5
    logs = {way.__name__: [] for way in WAYS}
    refs = [
        runtime.spawn_at(
            f"/singleton/{way.__name__}", Worker, (way, logs[way.__name__]), gated=True
        )
        for way in WAYS
    ]
    loop.set_task_factory(factory)
    asks = asyncio.gather(*(ref.ask(Add(1), 20.0) for ref in refs), return_exceptions=True)
    async with asyncio.timeout(20.0):
        while not all(logs.values()):
            await asyncio.sleep(0.002)
    runtime.gate.extend(-math.inf)
    for log in logs.values():
        log.clear()
    assert {type(each) for each in await asks} == {AuthorityLostError}
    assert await runtime.shutdown()
    assert logs == {name: ["cleaned"] for name in logs}


@pytest.mark.parametrize("loss", ["brief", "long"])
async def test_anyio_deadline_that_passes_while_parked_does_not_open_the_gate(loss):
    runtime, log = new_runtime(), []
    runtime.gate.grace_s = 60.0 if loss == "brief" else 0.3

    async def work():
        with anyio.move_on_after(0.01):
            runtime.gate.extend(-math.inf)
            if loss == "brief":
                asyncio.get_running_loop().call_later(0.1, runtime.gate.extend, math.inf)
            await asyncio.sleep(100.0)
        log.append(runtime.gate.is_open_now)

    ref = runtime.spawn_at("/singleton/one", Worker, (lambda _: wait(work), log), gated=True)
    if loss == "brief":
        assert await ref.ask(Add(1), 20.0) == 0
    else:
        with pytest.raises(AuthorityLostError):
            await ref.ask(Add(1), 20.0)
    assert await runtime.shutdown()
    assert log == ([True] if loss == "brief" else [])


async def test_factory_gets_the_tasks_with_their_name_and_context():
    loop = asyncio.get_running_loop()
    context = contextvars.Context()
    context.run(tenant.set, "given")
    seen = []

    async def child():
        running = asyncio.current_task()
        seen.append((type(running), running.get_name(), tenant.get(), "child()" in repr(running)))

    class Parent(Actor):
        @on(Greet)
        async def go(self, _):
            seen.append(type(asyncio.current_task()))
            await asyncio.create_task(child(), name="named", context=context)

    runtime = new_runtime()
    ref = runtime.spawn_at("/singleton/one", Parent, gated=True)
    loop.set_task_factory(subclass_factory)
    try:
        ref.tell(Greet(""))
        await runtime.shutdown()
        assert loop.get_task_factory() is subclass_factory
    finally:
        loop.set_task_factory(None)
    assert seen == [OwnTask, (OwnTask, "named", "given", True)]


class Account(Actor):
    """Records the tenant that each kind of its code sees."""

    def __init__(self, name, seen, child=""):
        self.seen = seen.setdefault(name, [])
        self.see("constructor")
        self.token = tenant.set(name)
        if child:
            self.context.spawn(Account, child, seen)

    def see(self, where):
        self.seen.append((where, tenant.get()))

    async def pre_start(self):
        self.see("pre_start")
        self.context.pipe_to_self(self.piped(), self.piped_back)

    async def piped(self):
        self.see("pipe")
        tenant.set("set in a pipe")

    def piped_back(self, _):
        self.see("on_result")
        self.context.timers.once("timer", 0.0, Greet("timer"))

    @on(Greet)
    def plain(self, msg):
        self.see(msg.name)
        if msg.name == "fail":
            raise OSError

    @on(Add)
    async def later(self, msg):
        for way in (task, gather, anyio_group):
            await way(self.in_task)
        return msg.amount

    async def in_task(self):
        self.see("task")

    async def pre_restart(self, _error, _message):
        self.see("pre_restart")

    def post_stop(self, _reason):
        self.see("post_stop")
        tenant.reset(self.token)
        tenant.set("left behind")


@pytest.mark.parametrize("gated", [False, True])
def test_each_actor_instance_has_its_own_context_variables(run, gated):
    run(check_contexts, gated)


async def check_contexts(factory, gated):
    asyncio.get_running_loop().set_task_factory(factory)
    runtime, seen = new_runtime(), {}
    tenant.set("the caller")
    refs = [
        runtime.spawn_at(
            f"/singleton/{name}",
            Account,
            (name, seen, f"{name}'s child"),
            gated=gated,
            supervision=Restart(backoff_s=0.0),
        )
        for name in ("alice", "bob")
    ]
    async with asyncio.timeout(20.0):
        while len(seen) < 4 or not all(("timer", name) in each for name, each in seen.items()):
            await asyncio.sleep(0.002)
    for ref in refs:
        for message in (Greet("plain"), Add(1), Greet("plain"), Greet("fail")):
            ref.tell(message)
    await asyncio.gather(*(ref.ask(Add(1), 20.0) for ref in refs))
    assert await runtime.shutdown()
    for name, each in seen.items():
        assert {value for where, value in each if where == "constructor"} == {"none"}
        assert {value for where, value in each if where != "constructor"} == {name}
    assert {where for where, _ in seen["bob"]} == {
        "constructor", "pre_start", "pipe", "on_result", "timer", "plain", "task", "fail",
        "pre_restart", "post_stop",
    }  # fmt: skip
    assert runtime.counters.get("actor failures: resume") is None
    assert tenant.get() == "the caller"
