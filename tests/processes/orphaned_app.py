"""Setups that record their member's pid and progress in the working directory."""

import asyncio
import contextlib
import os
from pathlib import Path

from node import Actor
from tests.support.waiting import block_until


class Leader(Actor):
    def pre_start(self):
        Path("running").touch()

    def post_stop(self, reason):
        Path("stopped").touch()


def leads(system):
    Path("pid").write_text(str(os.getpid()))
    system.cluster.singleton.start(type_name="leader", actor=Leader)


def begin(system):
    leads(system)
    Path("running").touch()


async def waits(system):
    begin(system)
    await asyncio.Event().wait()


async def swallows(system):
    with contextlib.suppress(asyncio.CancelledError):
        await waits(system)


def blocks(system):
    """Return only once the supervisor is gone."""
    supervisor = os.getppid()
    begin(system)
    block_until(lambda: os.getppid() != supervisor)
