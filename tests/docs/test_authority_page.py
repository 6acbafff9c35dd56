"""The examples of docs/blocking-code.md pass a token on, and gate only the actor's own tasks."""

import asyncio
import threading

from node import ActorSystem, Settings
from node.testkit import World
from tests.docs.pages import load, markers
from tests.support.waiting import PATIENCE_S, until

PAGE = "docs/blocking-code.md"
SETTINGS = Settings(protection="downing+lease", lease="sqlite:leases.db")


class Device:
    def __init__(self):
        self.tokens = []
        self.polls = 0

    async def open(self, token):
        self.tokens.append(token)

    def pulse(self, token):
        self.thread = threading.current_thread()
        self.tokens.append(token)

    def start(self):
        self.task = asyncio.create_task(self.poll())

    async def poll(self):
        for _ in range(1000):
            self.polls += 1
            await asyncio.sleep(0.1)


def test_every_example_is_covered():
    of_workers = ["primes", "client", "steps", "errors", "memory"]  # see `test_workers_page.py`
    assert markers(PAGE, "python") == [*of_workers, "valve", "tasks", "threads", "detached-thread"]


def test_the_next_host_opens_the_valve_with_a_higher_token():
    valve = load(PAGE, "valve").Valve
    device = Device()
    with World(1, "a b", settings=SETTINGS, setup=lambda each: each.host(valve, device)) as world:
        proxy = world.until_all_up().client("web").singleton(valve)
        world.run(proxy.open(), node="web")
        world.leave("a")
        world.run(proxy.open(), node="web")
    first, second = device.tokens
    assert first < second


def test_only_the_detached_task_runs_on_an_isolated_member(expect_warning):
    expect_warning("contact")
    monitor = load(PAGE, "tasks").Monitor
    own = Device()
    shared = Device()

    def setup(system):
        system.cluster.singleton.start(type_name="monitor", actor=monitor, args=(own, shared))

    with World(1, "a b c", settings=SETTINGS, setup=setup) as world:
        world.until_all_up().run_until(lambda: own.polls > 10)
        world.partition("a | b c")
        world.run_for(s=3)
        own.polls = shared.polls = 0
        world.run_for(s=1)
        assert own.polls == 0 < shared.polls


async def test_thread_of_the_pump_passes_its_token_and_is_joined_by_the_stop(tmp_path):
    device = Device()
    stores = {"lease": f"sqlite://{tmp_path}/leases.db", "journal": f"sqlite://{tmp_path}/j.db"}
    async with ActorSystem(port=0, found=True, shutdown_timeout_s=60, **stores) as system:
        system.host(load(PAGE, "threads").Pump, device)
        await until(lambda: device.tokens)
    assert not device.thread.is_alive()
    assert device.tokens[0] >= 1


async def test_a_detached_poll_does_not_delay_the_stop():
    began, changed = threading.Event(), threading.Event()

    def wait_for_change():
        began.set()
        changed.wait(2 * PATIENCE_S)

    watcher = load(PAGE, "detached-thread").Watcher
    async with ActorSystem(port=0, found=True, stop_timeout_s=10 * PATIENCE_S) as system:
        system.cluster.singleton.start(type_name="watcher", actor=watcher, args=(wait_for_change,))
        await until(began.is_set)
        system.cluster.singleton.stop(type_name="watcher")
        try:
            await until(lambda: system.runtime.cell_at("/singleton/watcher", 0) is None)
        finally:
            changed.set()
