"""A leader that acts in a task, and in a thread that never asks for authority.

`post_stop` joins the thread. While the benchmark's file of an `Order` exists, the leader blocks, or
its thread is slow to end. SIGUSR1 makes any member move the leader.
"""

from __future__ import annotations

import asyncio
import ctypes
import fcntl
import json
import os
import signal
import threading
import time
import uuid
from pathlib import Path
from typing import NamedTuple
from unittest import mock

from bench.harness.step_writer import StepWriter
from bench.workers.acts import ACTS, MEMBER, TASK, THREAD, note
from bench.workers.app import ACT_EVERY_S, ACTS_MAX
from node import ActorSystem, Singleton
from node.actors.supervision import StopReason
from node.singletons.exit_timer import ExitTimer

LEADER = "leader"
NO_TIMERS = "BENCH_NO_TIMERS"  # if this variable is set, the timers of self-fencing never fire


class Order(NamedTuple):
    """What one instance does during a fault. The benchmark locks the file while it exists."""

    fault: str = ""
    join_s: float = 0.0  # for how long the thread keeps acting after it is told to end
    awaits: bool = False  # whether `post_stop` awaits the join, or blocks in it


def order_path(directory: Path, instance: str) -> Path:
    return directory / f"{instance}.order"


class Leader(Singleton[None], name=LEADER):
    def pre_start(self) -> None:
        self._id = uuid.uuid4().hex
        self._path = order_path(Path(os.environ[ACTS]).parent, self._id)
        self._ending = threading.Event()
        self._thread = threading.Thread(target=self._act_in_thread, daemon=True)
        note("start", LEADER, self._id)
        self.context.create_task(self._act_in_task())
        self._thread.start()

    async def post_stop(self, reason: StopReason) -> None:
        self._ending.set()
        if self._order().awaits:
            await asyncio.to_thread(self._thread.join)
        else:
            self._thread.join()
        note("stopped", LEADER, self._id)

    def _order(self) -> Order:
        try:
            return Order(*json.loads(self._path.read_text()))
        except FileNotFoundError:
            return Order()

    async def _act_in_task(self) -> None:
        steps = StepWriter(os.environ[MEMBER], LEADER)
        for _ in range(ACTS_MAX):
            steps.write("tick")  # for `Cluster.settle`
            fault = self._order().fault
            if fault == "gil":
                with self._path.open() as file:
                    ctypes.PyDLL(None).flock(file.fileno(), fcntl.LOCK_SH)
            note(TASK, LEADER, self._id)
            if fault == "block":
                time.sleep(ACT_EVERY_S)  # noqa: ASYNC251  # this is the fault
            else:
                await asyncio.sleep(ACT_EVERY_S)

    def _act_in_thread(self) -> None:
        told_at_s = time.monotonic()
        for _ in range(ACTS_MAX):
            if not self._ending.is_set():
                told_at_s = time.monotonic()
            elif time.monotonic() >= told_at_s + self._order().join_s:
                return
            note(THREAD, LEADER, self._id)
            time.sleep(ACT_EVERY_S)


def setup(system: ActorSystem) -> None:
    if os.environ.get(NO_TIMERS):
        mock.patch.object(ExitTimer, "set").start()
    system.host(Leader)
    loop = asyncio.get_running_loop()
    moves: list[asyncio.Task[str]] = []

    def move() -> None:
        moves.append(loop.create_task(system.cluster.singleton.move(type_name=LEADER)))

    loop.add_signal_handler(signal.SIGUSR1, move)
