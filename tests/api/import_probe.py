"""A member that prints how many modules each turn of its loop imports under the watchdog.

`SUBJECT` selects what it hosts and does. Run it as a program to embed it, or pass it to `--app`.
"""

import asyncio
import json
import os
import sys
import threading
import urllib.request

import node

SUBJECT = os.environ["SUBJECT"]
turns, current, tasks = [], [], []

if SUBJECT == "entity":

    class Tally(node.Entity[int], name="import-probe.tally"):
        @node.command
        def add(self) -> int:
            self.state += 1
            return self.state


class Finder:
    def find_spec(self, name, path, target=None):
        is_watched = any(each.name == "tenure-watchdog" for each in threading.enumerate())
        if is_watched and threading.current_thread() is threading.main_thread():
            if not current:
                asyncio.get_running_loop().call_soon(end_turn)
            current.append(name)


def end_turn():
    turns.append(current.copy())
    current.clear()


async def get(system, path):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    reply = await asyncio.to_thread(opener.open, f"http://{system.settings.http}{path}", None, 60)
    reply.close()


async def use(system):
    try:
        await system.cluster.up(timeout_s=60)
        if SUBJECT == "entity":
            await system.entities(Tally)["a"].add()
        for path in ("/metrics", "/singletons", "/problems"):
            await get(system, path)
        loaded = list(sys.modules)
        if SUBJECT == "entity":
            await get(system, "/dashboard/state")
        print(json.dumps({"largest": max(turns, key=len), "loaded": loaded}))  # noqa: T201
    finally:
        await system.leave()


def setup(system):
    if SUBJECT == "entity":
        system.host(Tally)
    else:
        system.cluster.singleton.start(type_name="plain", actor=node.Actor)
    tasks.append(asyncio.create_task(use(system)))


async def main():
    async with node.embed(setup=setup):
        await tasks[0]


sys.meta_path.insert(0, Finder())
if __name__ == "__main__":
    asyncio.run(main())
