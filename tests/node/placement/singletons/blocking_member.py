"""A member with a peer, which plays the scene that its argument names.

The peer shares the event loop unless a scene needs its loss, so it grants nothing during a block.
A scene prints "blocking" before a block that must end the process, and a name after each harmless
one. `tests/processes/test_stalls.py` has the blocks beside peers that do grant.
"""

import asyncio
import contextlib
import ctypes
import logging
import os
import signal
import socket
import subprocess
import sys
import time

from bench.harness.ports import free_port
from node import Actor, ActorSystem, Entity, Run, Settings, Singleton, command, job
from tests.support.c_calls import hold_the_gil
from tests.support.waiting import PATIENCE_S, block_until, until

QUICK = {"preset": "fast", "probe_interval_s": 0.5, "seed_stable_s": 0.1}
SCENES = {}


def say(word):
    os.write(1, f"{word}\n".encode())


def scene(peers=1, **settings):
    def register(function):
        SCENES[function.__name__] = (function, peers, settings)
        return function

    return register


def settings_with(**values):
    stores = {"store": "sqlite:store.db", "lease_ttl_s": 600}
    return Settings(**{"port": 0, **stores, **QUICK, **values})


def block():
    say("blocking")
    block_until(lambda: False, "the end of this process")


def block_for(seconds):
    """Keep the event loop from running, which is the fault under test."""
    end = time.monotonic() + seconds
    while (left_s := end - time.monotonic()) > 0:
        time.sleep(left_s)


def outlast_the_limit():
    block_for(settings_with().downing_settings().quiet_needed_s + 1)


@contextlib.contextmanager
def silent_port(port):
    """Drop each attempt to connect to a port of loopback, by filling its backlog."""
    address = ("127.0.0.1", port)
    with socket.create_server(address, backlog=0), socket.create_connection(address):
        yield port


class Backend:
    def acquire(self):
        return True

    release = check_alive = acquire

    def on_lost(self, handler):
        return lambda: None


class Script:
    """What the actors do when they are called."""

    act = staticmethod(block)


class Child(Actor):
    def pre_start(self):
        Script.act()


class Pump(Entity[None], name="blocking.pump", shard_count=1):
    @command
    def in_handler(self) -> None:
        Script.act()

    @command
    def in_task(self) -> None:
        self.context.create_task(self._act())

    @command
    def in_child(self) -> None:
        self.context.spawn(Child)

    @command
    def in_job(self) -> None:
        self.work.start("work")

    @job
    async def work(self, run: Run) -> None:
        await self._act()

    async def _act(self):
        await asyncio.sleep(0.01)
        Script.act()


class Leader(Singleton[None], name="blocking.leader"):
    @command
    def act(self) -> None:
        Script.act()


class Covering(Singleton[None], name="blocking.covering"):
    stand_in = True

    @command
    def act(self) -> None:
        Script.act()


async def call(method):
    await method.options(timeout_s=PATIENCE_S)()


def ending(name, start, **settings):
    async def play(system):
        await call(start(system))
        await asyncio.sleep(PATIENCE_S)

    play.__name__ = name
    scene(**settings)(play)


def beside_a_leased_singleton(system):
    system.host(Leader)
    return system.host(Pump)["a"].in_handler


ending("a_handler", beside_a_leased_singleton)
ending("a_task", lambda system: system.host(Pump)["a"].in_task)
ending("a_child", lambda system: system.host(Pump)["a"].in_child)
ending("a_job", lambda system: system.host(Pump)["a"].in_job)
ending("no_lease", lambda system: system.host(Leader, lease=False).act)
ending("a_custom_lease", lambda system: system.host(Leader, lease=Backend()).act)
ending("drain", lambda system: system.host(Leader, on_lease_lost="drain").act)


async def act_in_an_entity(system, act):
    Script.act = act
    await call(system.host(Pump)["a"].in_handler)


@scene()
async def the_log_is_locked(system):
    def act():
        logging.root.handlers[0].acquire()
        block()

    await act_in_an_entity(system, act)


@scene()
async def the_gil_was_held_past_the_limit(system):
    def act():
        say("blocking")
        hold_the_gil(4)
        say("resumed")

    await act_in_an_entity(system, act)


async def block_after_the_loss_of_the_peer(system, silence):
    """With these timings, gossip would not find a blocked member unreachable for half a minute."""
    with subprocess.Popen([sys.executable, "-m", __spec__.name, "a_peer"]) as peer:  # noqa: ASYNC220
        try:
            await has_agreed(system, 2)
            (port,) = {each.id.port for each in system.cluster.view.members} - {
                system.cluster.self_id.port
            }

            def act():
                peer.kill()
                peer.wait()
                with silence(port):
                    say("blocking")
                    block_for(6)

            await act_in_an_entity(system, act)
        finally:
            peer.kill()


PATIENT = {"probe_interval_s": 10, "leave_timeout_s": 0.1, "shutdown_timeout_s": 2}


@scene(peers=0, **PATIENT)
async def a_peer(system):
    await asyncio.sleep(PATIENCE_S)


@scene(peers=0, **PATIENT)
async def the_peer_is_out_of_reach(system):
    await block_after_the_loss_of_the_peer(system, silent_port)


@scene(peers=0, **PATIENT)
async def the_peer_has_crashed(system):
    await block_after_the_loss_of_the_peer(system, contextlib.nullcontext)


@scene()
async def other_code_blocks(system):
    await act_in_an_entity(system, lambda: None)
    outlast_the_limit()
    say("route")
    Script.act = outlast_the_limit
    system.spawn(Child)
    await asyncio.sleep(0.1)
    say("actor")


@scene()
async def exempt_singletons_block(system):
    Script.act = outlast_the_limit
    await call(system.host(Covering).act)
    say("stand-ins")
    await call(system.host(Leader).act)
    say("leased")


@scene()
async def a_projection_blocks(system):
    class Tally(Entity[int], name="blocking.tally"):
        @command
        def add(self) -> None:
            self.state += 1

    seen = []

    async def handler(_change):
        outlast_the_limit()
        seen.append(True)

    await call(system.host(Tally)["a"].add)
    system.cluster.projections.start(name="copy", source=Tally, handler=handler)
    await until(lambda: seen)
    say("projection")


@scene(contact_s=1.5, down_after_s=7)
async def blocks_end_in_time(system):
    """Each outlasts the member's contact, and together they outlast its grace period."""
    for _ in range(3):
        await act_in_an_entity(system, lambda: block_for(2.5))
    say("entity")


async def outlast_the_limit_in_an_entity(system):
    await act_in_an_entity(system, outlast_the_limit)
    say("entity")


for name, options in {
    "a_sole_member": {"peers": 0, "run_without_store_s": 2, "lease_ttl_s": 2},
    "a_sole_member_without_a_store": {"peers": 0, "store": None, "found": True},
    "level_none": {"protection": "none"},
    "it_is_turned_off": {"self_fencing": False},
}.items():
    SCENES[name] = (outlast_the_limit_in_an_entity, options.pop("peers", 1), options)


async def start_a_joiner():
    """It shares the event loop, and never gets to join."""
    await ActorSystem.start(settings_with(store=None, seeds=[f"127.0.0.1:{free_port()}"]))


@scene(peers=0, store=None, found=True)
async def another_member_has_no_contact(system):
    await start_a_joiner()
    blocks = []
    Script.act = lambda: blocks.append(outlast_the_limit())
    await call(system.host(Pump)["a"].in_task)
    await until(lambda: blocks)
    say("entity")


@scene(peers=0, store=None, found=True)
async def no_actor_has_run(system):
    """A member that has never had contact has no reason to interrupt a call into C."""
    await start_a_joiner()
    await asyncio.sleep(0.3)
    say(ctypes.PyDLL(None).poll(None, 0, 1_500))


@scene(peers=0)
async def all_members_are_paused(system):
    """The pause catches a handler, so only the peer's thread can grant contact again."""
    await ActorSystem.start(settings_with())
    await has_agreed(system, 2)
    script = f"kill -STOP {os.getpid()}; sleep 5; kill -CONT {os.getpid()}"
    await act_in_an_entity(system, lambda: subprocess.run(["sh", "-c", script], check=True))
    Script.act = lambda: None
    await call(system.entities(Pump)["a"].in_handler)
    say("entity")


async def has_agreed(system, count):
    await system.cluster.up(timeout_s=PATIENCE_S)
    await until(lambda: len(system.cluster.view.members) == count)
    await until(lambda: system.cluster.view.agreed or system.settings.strategy() is None)


async def main(name):
    function, peers, values = SCENES[name]
    signal.alarm(int(3 * PATIENCE_S))
    system = await ActorSystem.start(settings_with(**values))
    await system.cluster.up(timeout_s=PATIENCE_S)
    for _ in range(peers):
        await ActorSystem.start(settings_with(**values | {"self_fencing": False}))
        await has_agreed(system, 1 + peers)
    await function(system)
    say("end")
    os._exit(0)


if __name__ == "__main__":
    logging.basicConfig()
    asyncio.run(main(sys.argv[1]))
