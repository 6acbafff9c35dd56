"""`python -m tests.compat.gathering_app JOURNAL STAGE` prints the calls that have ended, as JSON.

The stage "before" crashes in the middle of each job but "short". "upgrade" finishes them.
"""

import asyncio
import contextlib
import json
import os
import sys

from node import ActorSystem, Entity, Run, command, job

KINDS = ("short", "block", "rewritten", "stored", "failure", "timeout")
# Release 0.13 has not stored the timeout, so the upgrade declares its step.
OPTIONS = {"optional": ["timeout"]} if sys.argv[2:] == ["upgrade"] else {}


def parallel(run):
    """Release 0.13 has no `run.parallel`, and needs none."""
    return getattr(run, "parallel", contextlib.nullcontext)()


class Order(Entity[bool], name="compat-gathering", shard_count=1):
    def __init__(self, kind, is_upgraded, calls, stuck):
        self.kind = kind
        self.is_upgraded = is_upgraded
        self.calls = calls
        self.stuck = stuck

    @command
    def enter(self) -> None:
        self.state = self.is_upgraded
        if not self.is_upgraded:
            self.work.start("key")

    def call(self, name):
        self.calls.append(f"{self.kind} {name}")

    async def last(self):
        if not self.is_upgraded and self.kind != "short":
            self.stuck.add(self.kind)
            await asyncio.Event().wait()
        self.call("last")

    async def fail(self):
        await asyncio.sleep(600 if self.kind == "timeout" else 0)
        self.call("first")
        raise ConnectionError

    @job(**OPTIONS)
    async def work(self, run: Run) -> None:
        async def two_steps():
            await run.step("first", self.call, "first")
            await run.step("last", self.last)

        match self.kind:
            case "short" | "block":
                async with parallel(run):
                    await asyncio.gather(two_steps())
            case "rewritten":
                await (run if self.is_upgraded else asyncio).gather(two_steps())
            case "stored":
                await asyncio.gather(run.step("first", self.call, "first"))
                self.stuck.add(self.kind)
                await run.wait("upgrade", lambda: self.state)
                await run.step("last", self.last)
            case _:
                try:
                    async with asyncio.timeout(0.2 if self.kind == "timeout" else None):
                        await run.step(self.kind, self.fail)
                except ConnectionError, TimeoutError:
                    await run.step("fallback", self.call, "fallback")
                await run.step("last", self.last)


async def main(journal, is_upgraded):
    calls, stuck = [], set()
    async with ActorSystem(port=0, found=True, journal=journal) as system, asyncio.timeout(120):
        orders = system.host(Order, is_upgraded, calls, stuck)
        for kind in KINDS:
            await orders[kind].enter()
        for kind in KINDS[1:] if is_upgraded else KINDS[:1]:
            await orders[kind].work.result("key")
        while not is_upgraded and len(stuck) < len(KINDS) - 1:
            await asyncio.sleep(0.02)
        print(json.dumps(sorted(calls)), flush=True)  # noqa: T201
        os._exit(0)


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], sys.argv[2] == "upgrade"))
