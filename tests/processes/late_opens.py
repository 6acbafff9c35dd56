"""Members whose first use of something meets a shortage of descriptors, or a deleted release.

Each needs an interpreter that has imported nothing yet. The argument names the function to run,
which fails with an exception. tenure is imported through the link `release`.
"""

import asyncio
import contextlib
import logging
import os
import sys
import types
import urllib.request
from concurrent.futures import ThreadPoolExecutor

import node
from bench.harness.ports import free_port
from downing.events import AskArbiter, UpdateDownedList
from tests.support.descriptors import no_free_descriptor
from tests.support.waiting import PATIENCE_S, until

LOG, APPS = [], []
ALONE = {"port": 0, "found": True}


def logged(text):
    return until(lambda: any(text in line for line in LOG), text)


def declare():
    mail = node.Limit("mail", running=2)
    reminded = asyncio.Event()

    class Order(node.Entity[None], name="order"):
        @node.command
        def place(self) -> None:
            self.send.start("mail")
            self.reminders.once("remind", 0, self.remind.message())

        @node.command(internal=True)
        def remind(self) -> None:
            reminded.set()

        @node.job
        async def send(self, run: node.Run) -> int:
            return await run.limited(mail).step("send", asyncio.sleep, 0, 7)

    async def use(system):
        order = system.entities(Order)["a"]
        await order.place.options(timeout_s=PATIENCE_S)()
        assert await order.send.result("mail") == 7
        await reminded.wait()

    return types.SimpleNamespace(Order=Order, use=use)


async def first_job_after_the_release_was_deleted():
    app = declare()
    async with node.ActorSystem(**ALONE) as system:
        system.host(app.Order)
        os.unlink("release")
        await app.use(system)


async def first_job_of_a_class_that_the_setup_declared():
    async with node.embed(node.Settings(**ALONE), setup=host) as system:
        os.unlink("release")
        await APPS[0].use(system)


def host(system):
    APPS.append(declare())
    system.host(APPS[0].Order)


async def limit_that_was_declared_after_the_start():
    async with node.ActorSystem(port=0, seeds=["127.0.0.1:1"]) as system:
        host(system)
        await until(lambda: system._persistence.opened._agreement)
        with no_free_descriptor():
            system.cluster.bootstrap()
            await logged("Too many open files")
        await APPS[0].use(system)


async def first_remembered_entity_after_the_release_was_deleted():
    started = asyncio.Event()

    @node.message("wake")
    class Wake:
        pass

    class Device(node.Actor):
        def __init__(self, entity_id):
            started.set()

    async with node.ActorSystem(**ALONE) as system:
        start = system.cluster.sharding.start
        devices = start(type_name="device", actor=Device, remember="sqlite:entities.db")
        os.unlink("release")
        devices["a"].tell(Wake())
        await started.wait()


async def first_downing_decision_in_a_shortage():
    lease = "etcd://app@127.0.0.1:1?password_file=password"
    async with node.ActorSystem(**ALONE, lease=lease, downing="lease-majority") as it:
        it._leases.store()  # as discovery or a singleton's lease does
        arbiter = it._node.arbiter
        with no_free_descriptor():
            arbiter.ask(AskArbiter(1))
            arbiter.update_list(UpdateDownedList())
            [update] = arbiter._tasks
            await logged("cannot read the password file")
        assert not update.done()  # it is being repeated


async def join_while_the_release_is_deleted():
    def setup(_):
        asyncio.get_running_loop().call_soon(os.unlink, "release")

    # The join yields to the loop while it dials this store.
    settings = node.Settings(port=0, store="postgresql://a@127.0.0.1:1/a", cluster_name="shop")
    async with node.embed(settings, setup=setup):
        assert "release" not in os.listdir()
        await logged("the discovery store is unavailable")


async def leader_whose_setup_loses_access_to_the_release():
    started = asyncio.Event()

    class Leader(node.Actor):
        def pre_start(self):
            started.set()

    def setup(system):
        system.cluster.singleton.start(type_name="leader", actor=Leader)
        os.unlink("release")  # dropping root can have the same effect

    settings = node.Settings(**ALONE, lease="sqlite:leases.db", protection="downing+lease")
    async with node.embed(settings, setup=setup):
        await started.wait()


def http_settings():
    return node.Settings(**ALONE, http=f"127.0.0.1:{free_port()}")


async def get(system, path):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    url = f"http://{system.settings.http}{path}"
    with ThreadPoolExecutor(1) as own:
        call = asyncio.get_running_loop().run_in_executor(own, opener.open, url, None, PATIENCE_S)
        (await call).close()


async def http_after_a_shortage_at_the_start():
    async def setup(_):
        with no_free_descriptor():
            await logged("cannot serve http yet")

    async with node.embed(http_settings(), setup=setup) as system:
        await get(system, "/metrics")


async def leave_while_http_cannot_be_imported():
    sys.modules["aiohttp"] = None
    with contextlib.suppress(ImportError):
        async with node.embed(http_settings(), setup=lambda _: None):
            await logged("cannot serve http yet")


async def http_waits_for_the_default_executor_only_twice():
    calls = []

    class Counting(ThreadPoolExecutor):
        def submit(self, call, /, *args):
            calls.append(call)
            return super().submit(call, *args)

    asyncio.get_running_loop().set_default_executor(Counting())
    async with node.embed(http_settings(), setup=lambda _: None) as system:
        await get(system, "/health/live")
        assert len(calls) <= 2, calls


async def plain_member_loads_nothing_for_an_unused_limit():
    node.Limit("unused", running=1)

    def setup(system):
        system.cluster.singleton.start(type_name="leader", actor=node.Actor)

    settings = node.Settings(**ALONE, lease="sqlite:leases.db", protection="downing+lease")
    async with node.embed(settings, setup=setup) as system:
        await system.cluster.up(timeout_s=PATIENCE_S)
    optional = {"node.persistence.service", "node.limits.ledger", "node.entities.resharding"}
    assert not optional & sys.modules.keys()


class Recorder(logging.Handler):
    def emit(self, record):
        LOG.append(f"{record.getMessage()} {vars(record).get('error')}")
        sys.stderr.write(f"{LOG[-1]} {record.exc_info}\n")


if __name__ == "__main__":
    assert os.path.dirname(node.__path__[0]) == os.path.abspath("release")
    logging.getLogger().addHandler(Recorder())
    asyncio.run(asyncio.wait_for(globals()[sys.argv[1]](), 2 * PATIENCE_S))
