"""A handler is named for its own time, and not for waits for a CPU or for garbage collections."""

import asyncio
import contextlib
import gc
import os
import resource
import subprocess
import sys
import time
from pathlib import Path

import pytest

from node import Actor, ActorSystem, Ask, LoopBlocked, message, on
from node.system import delays
from tests.support.c_calls import wait_in_c

pytestmark = [pytest.mark.slow, pytest.mark.core]
needs_schedstat = pytest.mark.linux("reads the scheduler's figures")
LONG_S = 0.25
RIVAL = """
import select, time
end = time.monotonic() + 120
print(flush=True)
while time.monotonic() < end and not select.select([0], [], [], 0)[0]:
    pass
"""


@message("delays.go")
class Go(Ask[None]):
    pass


class Handler(Actor):
    def __init__(self, works):
        self.works = works

    @on(Go)
    def go(self, msg):
        for work in self.works:
            work()


async def is_named(*works):
    blocks = []
    async with ActorSystem() as system:
        system.events.subscribe(LoopBlocked, blocks.append)
        await system.spawn(Handler, works).ask(Go(), 100)
    return "Handler.go(Go)" in [each.handler for each in blocks]


async def is_excused(work):
    """Try again after a stall of this process, which looks like a blocking call."""
    for _ in range(5):
        if not await is_named(work):
            return True
    return False


def sleep():
    wait_in_c(LONG_S)


def compute():
    end = time.thread_time() + LONG_S
    while time.thread_time() < end:
        pass


def collect():
    class Costly:
        def __del__(self):
            sleep()

    garbage = Costly()
    garbage.cycle = garbage
    del garbage
    gc.collect()


@pytest.fixture
def starve():
    """Return a function that leaves its thread's CPU to other processes for `LONG_S`."""
    cpus = os.sched_getaffinity(0)

    def give_way():
        os.sched_setaffinity(0, {min(cpus)})
        end = time.monotonic() + LONG_S
        while time.monotonic() < end:
            os.sched_yield()
        os.sched_setaffinity(0, cpus)

    with contextlib.ExitStack() as rivals:
        for _ in range(3):  # a scheduler that ignores the yields still gives them most of the time
            pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
            rival = rivals.enter_context(subprocess.Popen([sys.executable, "-Sc", RIVAL], **pipes))
            rival.stdout.readline()
            os.sched_setaffinity(rival.pid, {min(cpus)})
        yield give_way


@needs_schedstat
async def test_a_starved_handler_is_not_named(starve):
    """Covers I-2110."""
    assert await is_excused(starve)


async def test_a_handler_that_meets_a_collection_is_not_named():
    """Covers I-2110."""
    assert await is_excused(collect)


@needs_schedstat
@pytest.mark.parametrize("work", [sleep, compute])
async def test_a_handler_that_blocks_is_named_also_amid_delays(work, starve):
    """Covers I-2110."""
    assert await is_named(starve, work)


async def test_a_wait_during_a_collection_is_excused_only_once(tmp_path, monkeypatch):
    """Covers I-2110."""
    path = tmp_path / "schedstat"
    path.write_text("0 0 0\n")
    monkeypatch.setattr(delays, "SCHEDSTAT", str(path))
    assert await is_named(collect, lambda: path.write_text(f"0 {LONG_S * 1e9:.0f} 0\n"), sleep)


@pytest.mark.parametrize("content", [None, "", "0 0 0\n", "no figures\n"])
async def test_a_system_without_the_schedulers_figures_names_blocks(content, tmp_path, monkeypatch):
    path = tmp_path / "schedstat"
    if content is not None:
        path.write_text(content)
    monkeypatch.setattr(delays, "SCHEDSTAT", str(path))
    assert await is_named(sleep)
    assert await is_excused(collect)


@needs_schedstat
def test_waits_are_read_without_a_free_descriptor(starve):
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    with contextlib.closing(delays.Delays()) as measured:
        before_s = measured.total_s()
        starve()
        resource.setrlimit(resource.RLIMIT_NOFILE, (0, limits[1]))
        try:
            assert measured.total_s() > before_s
        finally:
            resource.setrlimit(resource.RLIMIT_NOFILE, limits)


async def test_the_waits_of_one_thread_excuse_no_other(tmp_path, monkeypatch):
    path = tmp_path / "schedstat"
    path.write_text(f"0 {10**18} 0\n")
    monkeypatch.setattr(delays, "SCHEDSTAT", str(path))
    with contextlib.closing(delays.Delays()) as measured:
        assert await asyncio.to_thread(measured.total_s) < 10**9 <= measured.total_s()


@needs_schedstat
async def test_a_closed_system_has_closed_the_file():
    def count():
        return [each.resolve().name for each in Path("/proc/self/fd").iterdir()].count("schedstat")

    before = count()
    async with ActorSystem():
        assert count() == before + 1
    assert count() == before
