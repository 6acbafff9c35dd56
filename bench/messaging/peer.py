"""Run a peer's adapter on uvloop: `python -m bench.messaging.peer NAME PART [PORT]`."""

from __future__ import annotations

import argparse
import asyncio
import gc
import importlib
import os
from time import perf_counter
from types import ModuleType

import uvloop

from bench.harness.driver import Driver, Figures
from bench.harness.session import facts, requests, resident_bytes, say, serve

SPAWN_FOR_COUNT = 2000
PLAIN = "_plain"  # the suffix of a workload whose handler does not suspend


async def receive(peer: ModuleType, port: int) -> None:
    async with peer.receive(port):
        say(ready=facts())
        async for _ in requests():
            pass


async def drive(peer: ModuleType, port: int) -> None:
    async with peer.drive(port) as side:

        async def perform(row: str, for_s: float) -> Figures:
            measured = side.plain() if row.endswith(PLAIN) else side
            return await Driver(measured).run(row.removesuffix(PLAIN), for_s)

        if hasattr(side, "run"):
            await serve(side.run, version=side.version)
        else:
            await serve(perform)


async def local(peer: ModuleType) -> None:
    async with peer.local() as (side, spawn):
        driver = Driver(side)

        async def perform(row: str, for_s: float) -> Figures:
            if row != "spawn":
                return await driver.run(row, for_s)
            gc.collect()
            before_bytes = resident_bytes()
            begun_at = perf_counter()
            kept = [await spawn(number) for number in range(SPAWN_FOR_COUNT)]
            elapsed_s = perf_counter() - begun_at
            gc.collect()
            each_bytes = (resident_bytes() - before_bytes) / len(kept)
            return {"n": len(kept), "per_s": len(kept) / elapsed_s, "bytes": each_bytes}

        await serve(perform)


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("name")
    parser.add_argument("part", choices=["receive", "drive", "local"])
    parser.add_argument("port", type=int, nargs="?", default=0)
    arguments = parser.parse_args()
    peer = importlib.import_module(f"bench.messaging.peers.{arguments.name}")
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        match arguments.part:
            case "receive":
                runner.run(receive(peer, arguments.port))
            case "drive":
                runner.run(drive(peer, arguments.port))
            case "local":
                runner.run(local(peer))
    # A peer's leftover threads must not keep the process alive.
    os._exit(0)


if __name__ == "__main__":
    main()
