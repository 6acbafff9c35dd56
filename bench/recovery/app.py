"""The application that the members of `python -m bench recovery` run."""

from __future__ import annotations

import asyncio
import functools
import os
from pathlib import Path

from bench.harness.facts import exit_with_parent
from node import ActorSystem, Entity, command


@functools.cache
def counter_type(number: int) -> type[Entity[int]]:
    """Return an entity type with the default options."""

    class Counter(Entity[int], name=f"counter-{number}"):
        @command
        def add(self) -> None:
            self.state += 1

    return Counter


def setup(system: ActorSystem) -> None:
    """Host as many types as the benchmark wrote to its directory."""
    for number in range(int(Path(os.environ["DIRECTORY"], "types").read_text())):
        system.host(counter_type(number))
    exit_with_parent(asyncio.get_running_loop(), os.getppid())
