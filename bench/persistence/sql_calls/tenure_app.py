"""An entity that counts its calls. Members load `setup`, or `without_reader` for a baseline."""

from __future__ import annotations

import asyncio
import os

from bench.harness.facts import exit_with_parent
from bench.persistence.sql_calls.handler import note
from node import ActorSystem, Entity, SqlOutbox, command


class Order(Entity[int], name="bench-sql-order"):
    @command
    def pay(self, number: int) -> None:
        self.state += 1
        note(number)

    @command
    def fail(self) -> None:
        raise RuntimeError("this call always fails")


def without_reader(system: ActorSystem) -> None:
    system.host(Order)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


def setup(system: ActorSystem) -> None:
    without_reader(system)
    system.host(SqlOutbox)
