"""Freezing survivors bounds the collector's pauses, and cycles are still reclaimed."""

import subprocess
import sys

import pytest

pytestmark = [pytest.mark.slow, pytest.mark.core, pytest.mark.asyncio_versions]

# The collector is real. Its clock advances by the objects that it visits, so nothing is timed.
PROGRAM = """
import asyncio, gc, os, sys, types, weakref
from node import tuning

OBJECTS_PER_SECOND = 300_000
now = 0.0
full_pauses = []
actors = []
runtime = types.SimpleNamespace(actor_count=0)

class Cycle:
    def __init__(self):
        self.me = self

def advance_clock(phase, info):
    global now
    if phase == "start" and info["generation"] > 0:
        visited = sum(len(gc.get_objects(each)) for each in range(info["generation"] + 1))
        now += visited / OBJECTS_PER_SECOND
        if info["generation"] == 2:
            full_pauses.append(visited / OBJECTS_PER_SECOND)

async def grow(count, objects_each):
    for _ in range(count):
        actors.append([Cycle() for _ in range(objects_each)])
        runtime.actor_count = len(actors)
        await asyncio.sleep(0)

async def leak(objects):
    first = weakref.ref(actors[-1][0])
    for _ in range(objects // 20_000):
        actors[-1] = [Cycle() for _ in range(20_000)]
        await asyncio.sleep(0)
    assert first() is None, "frozen cycles were not reclaimed"

async def many_small_actors():
    await grow(30_000, 10)
    assert max(full_pauses) < 0.3, full_pauses
    await leak(1_000_000)

async def few_large_actors():
    await grow(300, 1000)
    assert max(full_pauses) < 0.3, full_pauses
    await leak(1_000_000)

async def small_actors_after_a_large_one():
    await grow(1, 100_000)
    await grow(10_000, 1)
    await leak(1_000_000)

async def requested_collection():
    await grow(200, 1000)
    for _ in range(2):  # the second garbage was in use during the first collection
        assert all(each is not actors[0] for each in gc.get_objects()), "it must be frozen"
        garbage = weakref.ref(actors.pop(0)[0])
        gc.collect()
        assert garbage() is None, "gc.collect() left a cycle"
    full_pauses.clear()
    await grow(300, 1000)
    assert not full_pauses, full_pauses

async def collection_in_every_handler():
    global now
    await grow(200, 1000)
    full_pauses.clear()
    for _ in range(30):
        gc.collect()
    assert 5 <= sum(full_pauses) < 7, full_pauses
    now += 10
    garbage = weakref.ref(actors.pop(0)[0])
    gc.collect()
    assert garbage() is None, "the calls got no share of the time"

async def exit_of_the_interpreter():
    def fail_if_slow(phase, info):
        if max(full_pauses) >= 0.3:
            os._exit(1)

    await grow(200, 1000)
    gc.callbacks.append(fail_if_slow)

async def small_heap():
    frozen = gc.get_freeze_count()
    for _ in range(30):
        held = [[] for _ in range(12_000)]
        await asyncio.sleep(0)
        del held
    assert gc.get_freeze_count() <= frozen

async def main():
    runtime.loop = asyncio.get_running_loop()
    gc.freeze()
    gc.set_threshold(700, 10, 20)
    tuning.time = types.SimpleNamespace(monotonic=lambda: now, thread_time=lambda: now)
    tuning.limit_collection_pauses(runtime)
    gc.callbacks.append(advance_clock)
    await globals()[sys.argv[1]]()

asyncio.run(main())
"""


@pytest.mark.parametrize(
    "heap",
    [
        "many_small_actors",
        "few_large_actors",
        "small_actors_after_a_large_one",
        "small_heap",
        "requested_collection",
        "collection_in_every_handler",
        "exit_of_the_interpreter",
    ],
)
def test_pauses_stay_short_and_cycles_are_reclaimed(heap):
    done = subprocess.run([sys.executable, "-c", PROGRAM, heap], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
