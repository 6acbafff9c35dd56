"""A leader that acts in a task, and in a thread that never asks for authority.

`post_stop` joins the thread. While the benchmark's file of an `Order` exists, the leader blocks, or
its thread is slow to end. SIGUSR1 makes any member move the leader. An entity and a singleton
without a lease act in a task only, which an order also blocks.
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

from bench.harness.step_writer import StepWriter
from bench.workers.acts import ACTS, MEMBER, TASK, THREAD, note
from bench.workers.app import ACT_EVERY_S, ACTS_MAX
from node import Actor, ActorSystem, Singleton
from node.actors.supervision import StopReason

SUBJECTS = LEADER, ENTITY, UNLEASED = "leader", "entity", "unleased"


class Order(NamedTuple):
    """What one instance does during a fault. The benchmark locks the file while it exists."""

    fault: str = ""
    for_s: float = 0.0  # how long the leader's thread takes to end, or another subject blocks
    awaits: bool = False  # whether `post_stop` awaits the join, or blocks in it


def order_path(directory: Path, instance: str) -> Path:
    return directory / f"{instance}.order"


def _read_order(path: Path) -> Order:
    try:
        return Order(*json.loads(path.read_text()))
    except FileNotFoundError:
        return Order()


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
        if _read_order(self._path).awaits:
            await asyncio.to_thread(self._thread.join)
        else:
            self._thread.join()
        note("stopped", LEADER, self._id)

    async def _act_in_task(self) -> None:
        steps = StepWriter(os.environ[MEMBER], LEADER)
        for _ in range(ACTS_MAX):
            steps.write("tick")  # for `Cluster.settle`
            fault = _read_order(self._path).fault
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
            elif time.monotonic() >= told_at_s + _read_order(self._path).for_s:
                return
            note(THREAD, LEADER, self._id)
            time.sleep(ACT_EVERY_S)


class Blocker(Actor):
    """Deletes its order when it has blocked for the order's time."""

    subject = UNLEASED

    def pre_start(self) -> None:
        self._id = uuid.uuid4().hex
        self._path = order_path(Path(os.environ[ACTS]).parent, self._id)
        note("start", self.subject, self._id)
        self.context.create_task(self._act_in_task())

    async def _act_in_task(self) -> None:
        for _ in range(ACTS_MAX):
            note(TASK, self.subject, self._id)
            if self._path.exists():
                self._block()
            await asyncio.sleep(ACT_EVERY_S)

    def _block(self) -> None:
        began_s = time.monotonic()
        while time.monotonic() < began_s + _read_order(self._path).for_s:
            time.sleep(ACT_EVERY_S)
            note(TASK, self.subject, self._id)
        self._path.unlink(missing_ok=True)


class BlockingEntity(Blocker):
    subject = ENTITY

    def __init__(self, _entity_id: str) -> None:
        pass


def setup(system: ActorSystem) -> None:
    system.host(Leader)
    system.cluster.singleton.start(type_name=UNLEASED, actor=Blocker, lease=False)
    system.cluster.sharding.start_daemons(type_name=ENTITY, actor=BlockingEntity, count=1)
    loop = asyncio.get_running_loop()
    moves: list[asyncio.Task[str]] = []

    def move() -> None:
        moves.append(loop.create_task(system.cluster.singleton.move(type_name=LEADER)))

    loop.add_signal_handler(signal.SIGUSR1, move)
