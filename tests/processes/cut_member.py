"""A member for the one-way partition test. Its application writes `/cluster` to `<member>.state`.

`python -m tests.processes.cut_member LOOP PORT DATA_PORT SEED_PORT PROXIES` runs a member that
dials the ports in PROXIES through their proxies and otherwise behaves like `python -m node`.
"""

from __future__ import annotations

import asyncio
import json
import os
import sys
from pathlib import Path

from bench.harness.proxied_member import go_by
from node import ActorSystem
from node.logs import configure_logging
from tests.conftest import LOOPS

STATE_EVERY_S = 0.05
_tasks: list[asyncio.Task[None]] = []  # the loop holds only weak references


def setup(system: ActorSystem) -> None:
    """Keep replacing the state file atomically."""
    _tasks.append(asyncio.create_task(_write_states(system)))


async def _write_states(system: ActorSystem) -> None:
    path = Path(os.environ["DIRECTORY"]) / f"{os.environ['MEMBER']}.state"
    part = path.with_suffix(".part")
    while True:
        part.write_text(json.dumps(system.cluster.state()))
        part.rename(path)
        await asyncio.sleep(STATE_EVERY_S)


async def _member(port: int, data_port: int, seed_port: int) -> None:
    seeds = [f"127.0.0.1:{seed_port}"]
    system = ActorSystem(port=port, data_port=data_port, seeds=seeds, protection="none")
    await system.open(before_join=lambda: setup(system))
    await system.terminated


if __name__ == "__main__":
    configure_logging("text", "info")
    name, own_port, own_data_port, seed, to = sys.argv[1:6]
    by_port = {int(port): number for port, number in json.loads(to).items()}
    with asyncio.Runner(loop_factory=lambda: go_by(by_port, LOOPS[name])) as runner:
        runner.run(_member(int(own_port), int(own_data_port), int(seed)))
