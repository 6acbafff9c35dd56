"""Calls from another thread raise WrongThreadError and change nothing."""

import asyncio
import functools
import inspect
import threading

import pytest

from node import Actor, ActorSystem, Ask, Pool, RoundRobin, Router, WrongThreadError, message
from node.testkit import World


@message("threads.count", entity_id="key")
class Count(Ask[int]):
    amount: int
    key: str = "0"


class Counter(Actor):
    def __init__(self, _entity_id=""):
        self.total = 0

    def receive(self, msg):
        self.total += msg.amount
        return self.total


def not_refused(calls):
    """Run each call, on a loop of this thread if it is async; return those that did not raise."""
    passed = []
    for name, call in calls.items():
        try:
            result = call()
            if inspect.iscoroutine(result):
                asyncio.run(result)
        except WrongThreadError:
            continue
        passed.append(name)
    return passed


async def assert_refused(calls):
    """The system's loop is blocked meanwhile, so its caches stay as the test left them."""
    results = []

    async def within_own_loop(call):
        result = call()
        if inspect.iscoroutine(result):
            await result

    def run():
        results.append(not_refused(calls))
        results.append(not_refused({n: lambda c=c: within_own_loop(c) for n, c in calls.items()}))

    thread = threading.Thread(target=run)
    thread.start()
    thread.join(60)
    assert results == [[], []]


def sends(refs):
    return {
        f"{name}.{method}": functools.partial(getattr(ref, method), Count(1000))
        for name, ref in refs.items()
        for method in ("tell", "send", "ask")
        if hasattr(ref, method)
    }


async def test_every_kind_of_ref_refuses_with_cold_and_warm_caches():
    async with ActorSystem(port=0, found=True) as far:
        far.spawn(Counter, name="far")
        far.cluster.singleton.start(type_name="far", actor=Counter)
        far.cluster.sharding.start(type_name="far", actor=Counter, shard_count=1)
        address = far.cluster.self_id.address
        async with ActorSystem(port=0, seeds=[address]) as near:
            await asyncio.gather(near.cluster.up(2), far.cluster.up(2))
            singletons, sharding = near.cluster.singleton, near.cluster.sharding
            entities = sharding.start(type_name="near", actor=Counter, shard_count=1)
            near.spawn(Counter, name="named")
            refs = {
                "local": near.spawn(Counter),
                "local by path": near.resolve("/user/named"),
                "router": near.spawn(Router, Pool(Counter), RoundRobin()),
                "remote": near.resolve(f"{address}/user/far"),
                "singleton here": singletons.start(type_name="near", actor=Counter),
                "singleton elsewhere": singletons.start_proxy(type_name="far"),
                "entity here": entities["1"],
                "entity elsewhere": sharding.start_proxy(type_name="far", shard_count=1)["1"],
                "entities": entities,
            }
            await assert_refused(sends(refs))
            for ref in refs.values():
                assert await ref.ask(Count(0), 30) == 0
            for ref in refs.values():
                for _ in range(40):  # busy mailboxes, a filling frame and a cached thread id
                    ref.tell(Count(1))
            await assert_refused(sends(refs))
            for name, ref in refs.items():
                assert await ref.ask(Count(0), 30) == 40, name


async def test_system_entry_points_refuse():
    async with ActorSystem(port=0, found=True) as system:
        cluster = system.cluster
        await cluster.up(1)
        singleton, sharding = cluster.singleton, cluster.sharding
        one = singleton.start(type_name="one", actor=Counter)
        entities = sharding.start(type_name="many", actor=Counter)
        assert await one.ask(Count(1), 30) == await entities.ask(Count(1), 30) == 1
        ref = system.spawn(Counter)
        actor_count = system.runtime.actor_count
        await assert_refused(
            {
                "spawn": lambda: system.spawn(Counter),
                "stop": lambda: system.stop(ref),
                "stopped": lambda: system.runtime.stopped(ref),
                "lease": lambda: system.lease("x", store="memory://"),
                "leave": system.leave,
                "up": lambda: cluster.up(2),
                "down": lambda: cluster.down(cluster.self_id.address),
                "singleton.start": lambda: singleton.start(type_name="x", actor=Counter),
                "singleton.start_proxy": lambda: singleton.start_proxy(type_name="x"),
                "singleton.move": lambda: singleton.move(type_name="one"),
                "singleton.stop": lambda: singleton.stop(type_name="one"),
                "sharding.start": lambda: sharding.start(type_name="x", actor=Counter),
                "daemons": lambda: sharding.start_daemons(type_name="x", actor=Counter, count=1),
                "sharding.start_proxy": lambda: sharding.start_proxy(type_name="x"),
                "sharding.stop": lambda: sharding.stop(type_name="many"),
                "sharding.rebalance": lambda: sharding.rebalance(type_name="many"),
            }
        )
        assert system.runtime.actor_count == actor_count
        assert await one.ask(Count(1)) == await entities.ask(Count(1)) == 2


async def test_actor_context_refuses():
    class Offloader(Actor):
        async def receive(self, msg):
            context = self.context
            await assert_refused(
                {
                    "reply": lambda: context.reply(-1),
                    "forward": lambda: context.forward(other),
                    "forward_all": lambda: context.forward_all([other]),
                    "spawn": lambda: context.spawn(Counter),
                    "stop": lambda: context.stop(other),
                    "watch": lambda: context.watch(other),
                    "unwatch": lambda: context.unwatch(other),
                    "become": lambda: context.become(print),
                    "unbecome": context.unbecome,
                    "pipe_to_self": lambda: context.pipe_to_self(None),
                    "unhandled": context.unhandled,
                    "fail": lambda: context.fail(ValueError()),
                    "stash": context.stash,
                    "unstash_all": context.unstash_all,
                    "passivate": context.passivate,
                    "once": lambda: context.timers.once("key", 1.0, msg),
                    "every": lambda: context.timers.every("key", 1.0, msg),
                    "cancel": lambda: context.timers.cancel("key"),
                }
            )
            return 7

    async with ActorSystem() as system:
        other = system.spawn(Counter)
        assert await system.spawn(Offloader).ask(Count(1), 30) == 7
        assert await other.ask(Count(0)) == 0


def test_testkit_probe_refuses():
    with World(seed=1) as world:
        probe = world.probe()
        asyncio.run(assert_refused(sends({"probe": probe.ref})))
        probe.expect_none(within_s=1)


def test_former_thread_is_refused_after_the_loop_moved_to_another():
    loop = asyncio.new_event_loop()
    system = ActorSystem()

    async def set_up():
        await system.open()
        ref = system.spawn(Counter)
        for _ in range(100):
            ref.tell(Count(1))
        assert await ref.ask(Count(0)) == 100
        return ref

    ref = loop.run_until_complete(set_up())
    thread = threading.Thread(target=loop.run_forever)
    thread.start()
    try:
        asyncio.run_coroutine_threadsafe(asyncio.sleep(0), loop).result(30)
        with pytest.raises(WrongThreadError):
            ref.tell(Count(1))
        assert asyncio.run_coroutine_threadsafe(ref.ask(Count(0)), loop).result(30) == 100
    finally:
        asyncio.run_coroutine_threadsafe(system.leave(), loop).result(30)
        loop.call_soon_threadsafe(loop.stop)
        thread.join(30)
        loop.close()
