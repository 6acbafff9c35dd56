# mypy: disable-error-code="import-not-found, misc, no-untyped-def"
"""ray: one process per actor, on one machine, without the dashboard and usage statistics.

ray probes cloud metadata services and an outside address when it starts, so the benchmark runs this
adapter in a network namespace that has only loopback.
"""

from __future__ import annotations

import logging
import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from bench.harness.driver import Ledger, Side

OBJECT_STORE_BYTES = 400_000_000

# Read by ray when it is imported.
os.environ["RAY_USAGE_STATS_ENABLED"] = "0"

import ray  # noqa: E402


class Receiver:
    """Its handlers do not suspend, because an async actor may reorder its calls."""

    def __init__(self) -> None:
        self.ledger = Ledger()

    def told(self, number: int, data: bytes) -> None:
        self.ledger.told(number, data)

    def asked(self) -> int:
        return self.ledger.asked()

    def totals(self) -> list[int]:
        return self.ledger.totals()


class RaySide:
    """A `Side` over an actor's handle."""

    def __init__(self, handle: Any) -> None:
        self._handle = handle
        self._told = handle.told.remote

    def tell(self, message: tuple[int, bytes]) -> None:
        self._told(*message)

    def message(self, number: int, data: bytes) -> tuple[int, bytes]:
        return number, data

    async def ask(self) -> int:
        answer: int = await self._handle.asked.remote()
        return answer

    async def totals(self) -> list[int]:
        answer: list[int] = await self._handle.totals.remote()
        return answer


@asynccontextmanager
async def drive(port: int) -> AsyncIterator[Side]:
    """Start a local ray cluster, which chooses its own ports."""
    ray.init(
        address="local",
        num_cpus=os.cpu_count(),
        _node_ip_address="127.0.0.1",
        include_dashboard=False,
        logging_level=logging.ERROR,
        log_to_driver=False,
        object_store_memory=OBJECT_STORE_BYTES,
    )
    try:
        side = RaySide(ray.remote(num_cpus=0)(Receiver).remote())
        await side.ask()
        yield side
    finally:
        ray.shutdown()
