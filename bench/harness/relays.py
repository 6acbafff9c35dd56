"""TCP relays with a gate in each direction, for injecting faults between two processes.

They use raw sockets because an asyncio server leaks a connection that is accepted in the loop
iteration in which the server closes.
"""

from __future__ import annotations

import asyncio
import contextlib
import socket
import threading
from collections.abc import Awaitable, Callable, Coroutine
from functools import partial
from typing import Any

READ_BYTES = 65536
BACKLOG = 128

Gate = Callable[[bytes], Awaitable[None]]
"""Awaited with each chunk of data before the chunk is forwarded."""


class Relays:
    """Relays on the running loop. When one end of a connection closes, so does the other."""

    def __init__(self) -> None:
        self._listening: list[socket.socket] = []
        self._tasks: set[asyncio.Task[None]] = set()

    async def listen(
        self, here: tuple[str, int], there: tuple[str, int], gates: Callable[[], tuple[Gate, Gate]]
    ) -> int:
        """Relay connections from `here` to `there` and return the port. Raises OSError if it is
        taken.

        `gates` returns the forward and the backward gate for each connection.
        """
        listening = socket.create_server(here, backlog=BACKLOG)
        listening.setblocking(False)
        self._listening.append(listening)
        loop = asyncio.get_running_loop()
        loop.add_reader(listening, partial(self._accept, loop, listening, there, gates))
        port: int = listening.getsockname()[1]
        return port

    async def close(self) -> None:
        """Stop listening and close all connections."""
        loop = asyncio.get_running_loop()
        for listening in self._listening:
            loop.remove_reader(listening)
            listening.close()
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    def _accept(
        self,
        loop: asyncio.AbstractEventLoop,
        listening: socket.socket,
        there: tuple[str, int],
        gates: Callable[[], tuple[Gate, Gate]],
    ) -> None:
        try:
            near, _ = listening.accept()
        except OSError:  # The client has already disconnected.
            return
        near.setblocking(False)
        task = loop.create_task(_relay(near, there, gates()))
        self._tasks.add(task)

        def ended(task: asyncio.Task[None]) -> None:
            self._tasks.discard(task)
            near.close()  # A task that is cancelled before it starts closes nothing.

        task.add_done_callback(ended)


class RelayThread:
    """Runs `relays` on a background event loop, for synchronous callers."""

    def __init__(self) -> None:
        self.relays = Relays()
        self._loop = asyncio.SelectorEventLoop()
        self._thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        self._thread.start()

    def call[T](self, work: Coroutine[Any, Any, T]) -> T:
        return asyncio.run_coroutine_threadsafe(work, self._loop).result(10.0)

    def close(self) -> None:
        self.call(self.relays.close())
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()


async def _relay(near: socket.socket, there: tuple[str, int], gates: tuple[Gate, Gate]) -> None:
    loop = asyncio.get_running_loop()
    forth, back = gates
    with socket.socket() as far, contextlib.suppress(OSError):
        far.setblocking(False)
        for each in (near, far):
            each.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        await loop.sock_connect(far, there)
        pumps = {
            loop.create_task(_pump(near, far, forth)),
            loop.create_task(_pump(far, near, back)),
        }
        try:
            await asyncio.wait(pumps, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for pump in pumps:
                pump.cancel()
            await asyncio.gather(*pumps, return_exceptions=True)


async def _pump(source: socket.socket, target: socket.socket, gate: Gate) -> None:
    loop = asyncio.get_running_loop()
    while data := await loop.sock_recv(source, READ_BYTES):
        await gate(data)
        await loop.sock_sendall(target, data)
