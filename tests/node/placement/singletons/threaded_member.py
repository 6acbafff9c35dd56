"""Scenes like those of `fenced_member.py`, with threads. The arguments are a scene and a loop."""

import asyncio
import contextlib
import sys

import uvloop

from node import Entity, Run, Singleton, command, job
from node.logs import configure_logging
from tests.node.placement.singletons.fenced_member import (
    LONG,
    WIDE,
    Fail,
    Leader,
    lock,
    main,
    said,
    say,
    scene,
)
from tests.support.waiting import block_until, until


def work(is_over):
    say("began")
    block_until(is_over, "the end of the work or of this process")
    say("ended")


def work_for_ever():
    work(lambda: False)


class Working(Leader, Singleton[None], name="a"):
    """Its subclasses choose a job, and when that ends."""

    method = "plain"

    def pre_start(self):
        getattr(self, self.method).start("work")
        super().pre_start()

    def is_over(self, run):
        return False

    @job(drain_s=0)
    def plain(self, run: Run) -> None:
        work(lambda: self.is_over(run))

    @job(drain_s=0)
    async def stepping(self, run: Run) -> None:
        await run.step("work", asyncio.to_thread, work, lambda: self.is_over(run))


class Polling(Leader):
    def pre_start(self):
        self.context.create_task(self.poll())
        super().pre_start()

    async def poll(self):
        await asyncio.to_thread(work_for_ever)


class Asking(Polling):
    async def poll(self):
        authority = self.context.authority
        await asyncio.to_thread(work, lambda: not authority.held)


class Woken(Polling):
    async def poll(self):
        await asyncio.to_thread(work, lambda: "stopped" in said)


class Detached(Polling):
    async def poll(self):
        with self.context.detached():
            await asyncio.to_thread(work, lambda: "released" in said)


class Queueing(Leader):
    def post_stop(self, reason):
        loop = asyncio.get_running_loop()
        with self.context.detached():
            for _ in range(40):  # more than the executor has threads
                loop.run_in_executor(None, block_until, lambda: "released" in said)
        loop.run_in_executor(None, say, "queued")


class Sleeper(Entity[None], name="sleeper"):
    @command
    def begin(self) -> None:
        self.sleep.start("sleep")

    @job(drain_s=0)
    def sleep(self, run: Run) -> None:
        work_for_ever()


async def start(member, actor):
    ref = await member.start(actor)
    await until(lambda: "began" in said)
    return ref


# The thread outlasts the stop.


@scene(LONG, stop_timeout_s=0.2)
async def a_plain_job_outlasts_a_stop(member):
    await start(member, Working)
    await member.stop()


@scene(LONG, stop_timeout_s=0.2)
async def a_step_outlasts_a_leave(member):
    Working.method = "stepping"
    await start(member, Working)


@scene(LONG, stop_timeout_s=600, shutdown_timeout_s=1)
async def the_shutdown_abandons_a_thread(member):
    await start(member, Polling)


@scene(LONG, stop_timeout_s=0.2)
async def the_thread_of_an_earlier_instance_outlasts_a_stop(member):
    ref = await start(member, Polling)
    Polling.pre_start = Leader.pre_start
    ref.tell(Fail())
    await member.next("started")
    await member.stop()


@scene(WIDE, stop_timeout_s=600)
async def a_thread_outlasts_the_lease(member):
    await start(member, Polling)
    member.act_in_a_thread()
    with lock("leases.db"):
        await until(lambda: False, "the end of this process")


# It ends in time, or need not.


def stopping(name, actor):
    async def start_and_stop(member):
        await start(member, actor)
        await member.stop()

    start_and_stop.__name__ = name
    scene(LONG, stop_timeout_s=600)(start_and_stop)


stopping("a_thread_asks_its_authority", Asking)
stopping("post_stop_wakes_a_thread", Woken)
stopping("a_thread_is_detached", Detached)


@scene(LONG, stop_timeout_s=600, shutdown_timeout_s=600)
async def a_job_asks_whether_it_is_cancelled_in_a_leave(member):
    Working.is_over = lambda _self, run: run.is_cancelled and "stopped" in said
    await start(member, Working)


@scene(WIDE, stop_timeout_s=600)
async def a_thread_asks_its_authority_in_a_store_outage(member):
    await start(member, Asking)
    with contextlib.closing(lock("leases.db")):
        await until(lambda: member.system.runtime.cell_at("/singleton/a", 0) is None)
    Asking.pre_start = Leader.pre_start


@scene(LONG, stop_timeout_s=0.2)
async def a_call_has_not_begun(member):
    await member.start(Queueing)
    await member.stop()


@scene(LONG, stop_timeout_s=0.2)
async def the_job_of_an_entity_outlasts_a_leave(member):
    member.system.host(Sleeper)
    await member.system.entities(Sleeper)["x"].begin()
    await until(lambda: "began" in said)


if __name__ == "__main__":
    configure_logging("text", "warning")
    {"asyncio": asyncio.run, "uvloop": uvloop.run}[sys.argv[2]](main(sys.argv[1]))
