"""Freezing survivors bounds the collector's pauses, and cycles are still reclaimed."""

import subprocess
import sys

import pytest

PROGRAM = """
import asyncio, gc, types, weakref
from node import tuning

class Cycle:
    def __init__(self):
        self.me = self

async def main():
    runtime = types.SimpleNamespace(loop=asyncio.get_running_loop(), actor_count=0)
    gc.collect()
    tuning.limit_collection_pauses(runtime)
    visited = []
    gc.callbacks.append(lambda phase, info: visited.append(len(gc.get_objects()))
                        if phase == "start" and info["generation"] == 2 else None)
    tuning.ACTORS_MIN, actors = 2000, []

    async def grow(count):
        for _ in range(count // 1000):
            actors.extend([Cycle() for _ in range(10)] for _ in range(1000))
            runtime.actor_count = len(actors)
            await asyncio.sleep(0)

    await grow(30_000)
    assert not visited, "growth that the actors explain caused a full collection"
    first = weakref.ref(actors[0][0])
    for _ in range(3):
        actors.clear()
        await grow(30_000)
    assert first() is None, "frozen cycles were not reclaimed"
    assert visited

asyncio.run(main())
"""


@pytest.mark.slow
def test_many_actors_cause_no_full_collection_until_cycles_leak():
    done = subprocess.run([sys.executable, "-c", PROGRAM], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
