"""A sole member with a lease store, which plays the scene that its argument names.

It prints one word for each thing that happens, so that a test can tell where the process ended.
"""

import asyncio
import contextlib
import logging
import os
import resource
import signal
import sqlite3
import subprocess
import sys
import threading
import time

from lease import Lease, LeaseSettings
from lease.host_clock import boot_time_s
from node import Actor, ActorSystem, DurableActor, Restart, Singleton, Stop, command, message
from tests.support.c_calls import hold_the_gil
from tests.support.waiting import PATIENCE_S, block_until, until

# A scene that waits for no timer has a long lease, so that a stall cannot end it.
LONG = {"ttl_s": 600}
SHORT = {"ttl_s": 5, "margin_s": 2, "renewal_s": 0.5}
# This lease is lost soon, and then leaves an instance several seconds to stop.
WIDE = {"ttl_s": 9, "margin_s": 6, "renewal_s": 0.5}

SCENES = {}
said = []


def say(*words):
    os.write(1, " ".join(map(str, words)).encode() + b"\n")
    said.append(words[0])  # This is last, because a thread may answer it with a word of its own.


def scene(lease, **settings):
    def register(function):
        SCENES[function.__name__] = (function, lease, settings)
        return function

    return register


@message("fenced.fail")
class Fail:
    pass


@message("fenced.add")
class Add:
    pass


class Leader(Actor):
    def pre_start(self):
        say("started")

    def receive(self, msg):
        raise ValueError(msg)

    def post_stop(self, reason):
        say("stopped")


class Raising(Leader):
    def post_stop(self, reason):
        raise ValueError


class Impatient(Leader):
    async def post_stop(self, reason):
        await asyncio.wait_for(asyncio.Event().wait(), 0.01)


class Blocking(Leader):
    def post_stop(self, reason):
        say("stopping")
        block_until(lambda: False, "the end of this process")


class Hanging(Leader):
    async def post_stop(self, reason):
        say("stopping")
        await asyncio.Event().wait()


class Swallowing(Hanging):
    async def post_stop(self, reason):
        with contextlib.suppress(asyncio.CancelledError):
            await super().post_stop(reason)


class Ignoring(Leader):
    async def post_stop(self, reason):
        say("stopping")
        await ignore_cancellation()


class Slow(Leader):
    async def post_stop(self, reason):
        expires_at = boot_time_s() + SHORT["ttl_s"]
        await until(lambda: boot_time_s() > expires_at)
        say("stopped")


class Busy(Leader):
    async def receive(self, msg):
        say("handling")
        await asyncio.Event().wait()

    async def post_stop(self, reason):
        say("stopped")


class Stubborn(Leader):
    def pre_start(self):
        self.context.create_task(ignore_cancellation())
        super().pre_start()


class Parent(Actor):
    def pre_start(self):
        self.child = self.context.spawn(Hanging)

    def receive(self, msg):
        self.context.stop(self.child)


class Joining(Leader):
    async def post_stop(self, reason):
        say("stopping")
        asyncio.get_running_loop().call_soon(signal.raise_signal, signal.SIGINT)
        await asyncio.to_thread(block_until, lambda: False, "the end of this process")


class Interrupted(Leader):
    def post_stop(self, reason):
        signal.raise_signal(signal.SIGINT)


class Cancelling(Leader):
    def pre_start(self):
        self.task = self.context.create_task(asyncio.Event().wait(), supervised=True)
        super().pre_start()

    async def post_stop(self, reason):
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(asyncio.Event().wait(), 0.01)
        with contextlib.suppress(ExceptionGroup):  # The group cancels and uncancels this task.
            async with asyncio.TaskGroup() as group:
                group.create_task(asyncio.to_thread(int, "no number"))
        say("stopped")
        self.task.cancel()
        await self.task


class Unhurried(Leader):
    async def post_stop(self, reason):
        await asyncio.sleep(0.3)
        say("stopped")


class Holding(Leader):
    async def pre_start(self):
        stack = await self.context.enter(contextlib.AsyncExitStack())
        stack.push_async_callback(asyncio.Event().wait)
        super().pre_start()


class Stored(Leader, Singleton[int], name="a"):
    @command
    def add(self) -> None:
        self.state += 1
        say("added")


class StoredChild(DurableActor[int]):
    def pre_start(self):
        say("started")

    def receive(self, msg):
        self.state += 1
        say("added")


class ParentOfStored(Leader):
    def pre_start(self):
        self.child = self.context.spawn(StoredChild, persistence_id="child")

    def receive(self, msg):
        self.child.tell(msg)


async def ignore_cancellation():
    for _ in range(100):
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.Event().wait()


def lock(name):
    database = sqlite3.connect(name, isolation_level=None, timeout=PATIENCE_S)
    database.execute("BEGIN IMMEDIATE")
    return database


class Member:
    def __init__(self, system, timings):
        self.system = system
        self.timings = timings
        self.leases = {}

    async def next(self, word):
        count = said.count(word)
        await until(lambda: said.count(word) > count, word)

    async def start(self, actor, name="a", **options):
        if name not in self.leases:
            settings = LeaseSettings(name=name, owner="me", **self.timings)
            self.leases[name] = Lease(self.system._leases.store(), settings)
        ref = self.system.cluster.singleton.start(
            type_name=name,
            actor=actor,
            lease=self.leases[name],
            acquire_retry_interval_s=0.1,
            **{"supervision": Restart()} | options,
        )
        await self.next("started")
        return ref

    async def stop(self, name="a"):
        self.system.cluster.singleton.stop(type_name=name)
        await until(lambda: self.leases[name].record.free, "the release")
        say("released")

    def act_in_a_thread(self):
        """Print the time, and the earliest takeover, for as long as the process lives."""
        lease, takeover_at = self.leases["a"], 0.0

        def act():
            nonlocal takeover_at
            while True:  # a daemon thread, which ends with the process
                takeover_at = max(takeover_at, lease.valid_until + lease.settings.margin_s)
                os.write(1, f"act {boot_time_s()} {takeover_at}\n".encode())
                time.sleep(0.02)

        threading.Thread(target=act, daemon=True).start()

    def block(self):
        self.act_in_a_thread()
        say("blocking")
        block_until(lambda: False, "the end of this process")  # the blocking line

    def start_subprocesses(self):
        """Start a child, a grandchild, and a child in its own session. Each keeps stdout open."""
        wait = f"sleep {10 * PATIENCE_S:.0f}"
        for script, is_detached in ((f"{wait} & wait", False), (f"exec {wait}", True)):
            subprocess.Popen(["sh", "-c", script], start_new_session=is_detached)

    def outlast_the_lease(self):
        expires_at = boot_time_s() + self.timings["ttl_s"]
        block_until(lambda: boot_time_s() > expires_at)


# The lease expires.


@scene(SHORT)
async def the_loop_is_blocked(member):
    await member.start(Leader)
    member.block()


@scene(WIDE, blocked_after_s=600)
async def the_loop_is_blocked_for_less_than_is_reported(member):
    await the_loop_is_blocked(member)


@scene(WIDE)
async def the_loop_computes_beside_subprocesses(member):
    await member.start(Leader)
    member.start_subprocesses()
    say("blocking")
    end_at = time.monotonic() + PATIENCE_S
    while time.monotonic() < end_at:
        pass


@scene(WIDE, stop_timeout_s=600)
async def post_stop_waits_beside_subprocesses(member):
    await member.start(Hanging)
    member.start_subprocesses()
    with lock("leases.db"):
        await member.next("stopped")


@scene(LONG, stop_timeout_s=0.2)
async def post_stop_is_cancelled_beside_subprocesses(member):
    await member.start(Hanging)
    member.start_subprocesses()
    await member.stop()


@scene(SHORT | {"ttl_s": 8})
async def sixty_singletons_are_paused(member):
    starts = [member.start(Leader, f"job{number}") for number in range(60)]
    await asyncio.gather(*starts)
    await until(lambda: all(each.counts["renewals"] > 14 for each in member.leases.values()))
    await member.stop("job0")
    os.kill(os.getpid(), signal.SIGSTOP)


@scene(SHORT)
async def the_gil_is_held(member):
    await member.start(Leader)
    say("blocking")
    hold_the_gil(PATIENCE_S)


@scene(SHORT)
async def the_process_is_paused(member):
    await member.start(Leader)
    say("blocking")
    os.kill(os.getpid(), signal.SIGSTOP)


@scene(SHORT)
async def post_stop_blocks(member):
    await member.start(Blocking)
    member.act_in_a_thread()
    await member.stop()


@scene(SHORT, stop_timeout_s=600)
async def post_stop_waits_in_a_store_outage(member):
    await member.start(Hanging)
    member.act_in_a_thread()
    with lock("leases.db"):
        await member.next("stopped")


@scene(SHORT)
async def a_block_follows_the_stop_of_another_singleton(member):
    await member.start(Leader)
    await member.start(Leader, "b")
    await member.stop("b")
    member.block()


@scene(SHORT)
async def a_block_follows_the_stop_of_an_earlier_singleton(member):
    await member.start(Leader, "b")
    await member.start(Leader)
    await member.stop("b")
    member.block()


@scene(SHORT)
async def a_block_follows_a_restart(member):
    (await member.start(Leader)).tell(Fail())
    await member.next("started")
    member.block()


@scene(SHORT)
async def a_block_follows_a_regained_lease(member):
    await member.start(Leader)
    with contextlib.closing(lock("leases.db")):
        await member.next("stopped")
    await member.next("started")
    member.block()


@scene(SHORT)
async def the_constructor_blocks(member):
    class Constructing(Actor):
        def __init__(self):
            member.block()

    await member.start(Constructing)


@scene({"ttl_s": 600, "margin_s": 13, "renewal_s": 0.1}, stop_timeout_s=600)
async def post_stop_waits_after_a_release_from_outside(member):
    await member.start(Hanging)
    lease = member.leases["a"]
    release = ("release", "sqlite:leases.db", "a", "--token", str(lease.token))
    await asyncio.create_subprocess_exec(sys.executable, "-m", "lease", *release, stdout=2)
    await member.next("stopped")


# A stop is cut short.


def stopping(name, actor, lease=LONG):
    async def start_and_stop(member):
        await member.start(actor)
        await member.stop()

    start_and_stop.__name__ = name
    scene(lease, stop_timeout_s=0.2)(start_and_stop)


stopping("post_stop_is_cancelled", Hanging)
stopping("post_stop_swallows_its_cancellation", Swallowing)
stopping("post_stop_is_abandoned", Ignoring)
stopping("the_post_stop_of_a_child_is_cancelled", Parent)
stopping("the_exit_of_a_manager_is_cancelled", Holding)


@scene(LONG, stop_timeout_s=0.2)
async def post_stop_is_cancelled_after_a_failure(member):
    (await member.start(Hanging, supervision=Stop())).tell(Fail())
    await member.next("started")


@scene(LONG, stop_timeout_s=600, shutdown_timeout_s=1)
async def the_shutdown_abandons_post_stop(member):
    await member.start(Hanging)


@scene(LONG, stop_timeout_s=600, shutdown_timeout_s=1)
async def the_shutdown_skips_post_stop(member):
    (await member.start(Busy)).tell(Fail())
    await member.next("handling")


@scene(LONG, stop_timeout_s=600, shutdown_timeout_s=1)
async def the_shutdown_abandons_the_exit_of_a_manager(member):
    await member.start(Holding)


@scene(LONG, stop_timeout_s=600)
async def a_second_interrupt_cancels_post_stop(member, actor=Joining):
    await member.start(actor)
    signal.raise_signal(signal.SIGINT)
    await asyncio.Event().wait()


@scene(LONG)
async def a_second_interrupt_is_raised_in_post_stop(member):
    await a_second_interrupt_cancels_post_stop(member, Interrupted)


# The instance stops in time.

stopping("post_stop_raises", Raising)
stopping("a_task_swallows_its_cancellation_in_a_stop", Stubborn)


@scene(LONG)
async def post_stop_awaits_its_cancelled_task(member):
    await member.start(Cancelling)


@scene(WIDE)
async def a_leave_begins_as_the_lease_runs_out(member):
    await member.start(Unhurried)
    with contextlib.closing(lock("leases.db")):
        await until(lambda: member.leases["a"].remaining_s() < 0.2)
        leaving = asyncio.ensure_future(member.system.leave())
        await until(lambda: "stopped" in said)
    await leaving


@scene(SHORT, stop_timeout_s=600)
async def a_restart_outlasts_the_lease(member):
    (await member.start(Slow)).tell(Fail())
    await member.next("started")
    Slow.post_stop = Leader.post_stop


@scene(LONG)
async def post_stop_raises_its_own_timeout(member):
    await member.start(Impatient)
    await member.stop()


@scene(LONG, stop_timeout_s=1)
async def a_handler_is_cancelled(member):
    (await member.start(Busy)).tell(Fail())
    await member.next("handling")
    await member.stop()


@scene(LONG, stop_timeout_s=0.2)
async def post_stop_is_cancelled_in_a_restart(member):
    (await member.start(Hanging)).tell(Fail())
    await member.next("started")
    Hanging.post_stop = Leader.post_stop
    await member.stop()


@scene(LONG, stop_timeout_s=0.2)
async def a_child_is_cut_short_while_the_singleton_runs(member):
    (await member.start(Parent)).tell(Fail())
    await until(lambda: not member.system.runtime.cell_at("/singleton/a", 0).children)
    await member.stop()


@scene(LONG, stop_timeout_s=0.2)
async def another_actor_is_cut_short(member):
    await member.start(Leader)
    member.system.spawn(Hanging)
    await member.next("started")


@scene(SHORT, stop_timeout_s=600)
async def post_stop_awaits_for_longer_than_the_lease(member):
    await member.start(Slow)
    await member.stop()


@scene(SHORT)
async def a_block_follows_the_stop(member):
    await member.start(Leader)
    await member.stop()
    member.outlast_the_lease()


@scene(SHORT)
async def the_process_outlives_its_system(member):
    await member.start(Leader)
    await member.system.leave()
    member.outlast_the_lease()


@scene(WIDE, stop_timeout_s=600)
async def a_commit_waits_when_the_lease_is_lost(member):
    await member.start(Stored)
    with contextlib.closing(lock("journal.db")), contextlib.closing(lock("leases.db")):
        call = asyncio.ensure_future(member.system.singleton(Stored).add())
        await member.next("stopped")
        call.cancel()


@scene(WIDE, stop_timeout_s=600)
async def the_commit_of_a_child_waits_when_the_lease_is_lost(member):
    ref = await member.start(ParentOfStored)
    with contextlib.closing(lock("journal.db")), contextlib.closing(lock("leases.db")):
        ref.tell(Add())
        await member.next("stopped")


@scene(SHORT)
async def a_block_follows_a_failed_spawn(member):
    runtime, machines = member.system.runtime, member.system._node.core.singletons
    occupant = runtime.spawn_at("/singleton/a", Actor)  # any spawn at this path now raises
    starting = asyncio.ensure_future(member.start(Leader))
    await until(lambda: "a" in machines and machines["a"].attempt > 1, "a second attempt")
    runtime.stop(occupant)
    await starting
    await member.stop()
    member.outlast_the_lease()


@scene(WIDE)
async def a_task_swallows_its_cancellation_in_a_store_outage(member):
    await member.start(Stubborn)
    with contextlib.closing(lock("leases.db")):
        await until(lambda: member.system.runtime.cell_at("/singleton/a", 0) is None)


@scene(LONG)
async def no_timer_can_be_created_for_a_while(member):
    limits = resource.getrlimit(resource.RLIMIT_SIGPENDING)
    starting = asyncio.ensure_future(member.start(Leader))
    await asyncio.sleep(0)  # `start` has found the timers to work, and the lease is not held yet
    resource.setrlimit(resource.RLIMIT_SIGPENDING, (0, limits[1]))
    machines = member.system._node.core.singletons
    await until(lambda: "a" in machines and machines["a"].attempt > 1, "a second attempt")
    say("allowed")
    resource.setrlimit(resource.RLIMIT_SIGPENDING, limits)
    await starting


async def main(name):
    function, timings, settings = SCENES[name]
    async with ActorSystem(
        port=0,
        found=True,
        lease="sqlite:leases.db",
        **settings,
    ) as system:
        await function(Member(system, timings))
    say("end")


if __name__ == "__main__":
    logging.basicConfig()
    asyncio.run(main(sys.argv[1]))
