"""A blocked event loop is reported while it is still blocked."""

import asyncio
import logging
import subprocess
import sys
import threading

import pytest

from node import Actor, ActorSystem, Ask, Entity, Run, command, job, message, on
from node.system import watchdog
from tests.support.waiting import until

pytestmark = pytest.mark.asyncio_versions


@message("watchdog.render")
class Render(Ask[bool]):
    pass


class Reports(logging.Handler):
    def __init__(self):
        super().__init__()
        self.records, self.arrived = [], threading.Event()

    def emit(self, record):
        if "call_the_sdk" in record.stack_info:
            self.records.append(record)
            self.arrived.set()


def call_the_sdk(reports):
    return reports.arrived.wait(60)


class Plain(Actor):
    def __init__(self, reports):
        self.reports = reports

    @on(Render)
    def render(self, _msg):
        return call_the_sdk(self.reports)


class Async(Plain):
    @on(Render)
    async def render(self, _msg):
        return call_the_sdk(self.reports)


class Starting(Plain):
    def pre_start(self):
        call_the_sdk(self.reports)


class Piping(Plain):
    def pre_start(self):
        self.context.pipe_to_self(self.fetch())

    async def fetch(self):
        call_the_sdk(self.reports)
        return Render()


class Busy(Actor):
    """Keeps the run queue occupied, so that other actors' stored work runs in the background."""

    @on(Render)
    def render(self, msg):
        self.context.self.tell(msg)


class Printer(Entity[None], name="watchdog.printer", shard_count=1):
    @command
    def in_command(self) -> None:
        call_the_sdk(*watchdog.logger.handlers)

    @command
    async def in_task(self) -> None:
        await asyncio.gather(self._fetch())

    @command
    def in_job(self) -> None:
        self.work.start("work")

    @command
    def in_reminder(self) -> None:
        self.reminders.once("print", 0.01, self.in_command.message())

    @job
    async def work(self, run: Run) -> None:
        await self._fetch()

    @command
    def in_threads(self) -> None:
        for key in "abc":
            self.compute.start(key)

    @job
    def compute(self, run: Run) -> None:
        watchdog.logger.handlers[0].arrived.wait(60)

    async def _fetch(self):
        call_the_sdk(*watchdog.logger.handlers)


@pytest.fixture
def reports(monkeypatch):
    reports = Reports()
    monkeypatch.setattr(watchdog, "CHECK_S", 0.01)
    monkeypatch.setattr(watchdog.logger, "handlers", [reports])
    return reports


@pytest.mark.parametrize("cls", [Plain, Async])
async def test_the_log_names_the_actor_the_message_and_the_stack(cls, reports):
    async with ActorSystem(blocked_after_s=0.01) as system:
        assert await system.spawn(cls, reports, name="reports").ask(Render(), 90)
    record = reports.records[0]
    assert (record.path, record.handler) == ("/user/reports", f"{cls.__name__}.render(Render)")
    assert record.stack_info.index("in render") < record.stack_info.index("arrived.wait(60)")
    assert "tenure-watchdog" not in [thread.name for thread in threading.enumerate()]


@pytest.mark.parametrize("cls", [Starting, Piping])
async def test_the_log_names_an_actor_that_blocks_outside_a_handler(cls, reports):
    async with ActorSystem(blocked_after_s=0.01) as system:
        system.spawn(cls, reports, name="reports")
        await until(reports.arrived.is_set)
    assert reports.records[0].path == "/user/reports"


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize("method", ["in_command", "in_task", "in_job", "in_reminder"])
async def test_the_log_names_an_entity(method, reports, tmp_path):
    journal = f"sqlite://{tmp_path}/journal.db"
    async with ActorSystem(port=0, found=True, journal=journal, blocked_after_s=0.01) as system:
        system.spawn(Busy).tell(Render())
        await getattr(system.host(Printer)["laser"], method).options(timeout_s=90)()
        await until(reports.arrived.is_set)
    assert reports.records[0].path.endswith("/laser")


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize("is_entity", [True, False])
async def test_the_log_says_whether_self_fencing_can_end_the_block(is_entity, reports):
    settings = {"port": 0, "found": True, "journal": "memory:", "self_fencing": True}
    async with ActorSystem(**settings, downing="keep-majority", blocked_after_s=0.01) as system:
        if is_entity:
            await system.host(Printer)["laser"].in_command.options(timeout_s=90)()
        else:
            await system.spawn(Plain, reports).ask(Render(), 90)
    assert ("ends this process with code 13" in reports.records[0].msg) is is_entity


async def test_the_log_counts_job_threads_and_recommends_no_further_thread(reports):
    async with ActorSystem(port=0, found=True, journal="memory:", blocked_after_s=0.01) as system:
        before = set(threading.enumerate())
        await system.host(Printer)["laser"].in_threads()
        await until(lambda: [t.name for t in set(threading.enumerate()) - before].count("job") == 3)
        assert call_the_sdk(reports)
    record = reports.records[0]
    assert record.job_threads == 3
    assert "running_max" in record.msg
    assert "Workers" in record.msg
    assert "use a thread" not in record.msg


async def test_no_actor_is_blamed_for_other_code(reports):
    async with ActorSystem(blocked_after_s=0.01) as system:
        passed = Reports()
        passed.arrived.set()
        await system.spawn(Plain, passed).ask(Render(), 90)
        assert call_the_sdk(reports)
    assert not hasattr(reports.records[-1], "path")


# Nearly every allocation collects, and each collection in a watchdog lets the loop's thread run.
RACE = """
import asyncio, gc, os, sys, threading, time, traceback
from node.system import watchdog

reports = []

class Work:
    def deep(self, depth):
        return self.wide(depth - 1) if depth else sum(range(20))

    def wide(self, depth, a=1, b=2, c=3, d=4, e=5, f=6):
        return self.deep(depth)

    def block(self):
        count = len(reports)
        while len(reports) == count:
            self.deep(3)
            self.wide(2)

def let_the_loop_run(phase, info):
    if threading.current_thread() is not threading.main_thread():
        time.sleep(0.00001)

def fail(failure):
    traceback.print_exception(failure.exc_value)
    os._exit(1)

async def main():
    threading.excepthook = fail
    watchdog.logger.addFilter(reports.append)
    watchdog.CHECK_S = 0.001
    sys.setswitchinterval(0.00001)
    gc.freeze()
    gc.set_threshold(1, 1, 1)
    gc.callbacks.append(let_the_loop_run)
    for _ in range(2):
        watchdog.Watchdog(0.001)
    for _ in range(60):
        Work().block()
        await asyncio.sleep(0)
    assert any("in block" in each.stack_info for each in reports)
    os._exit(0)

asyncio.run(main())
"""


@pytest.mark.slow
@pytest.mark.core
def test_a_report_survives_calls_that_return_while_it_reads_them():
    command = [sys.executable, "-X", "faulthandler", "-c", RACE]
    done = subprocess.run(command, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stderr
