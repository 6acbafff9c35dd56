"""Members on real sockets in the test's own event loop, and a TCP load balancer."""

from __future__ import annotations

import asyncio
import contextlib
import itertools

from node import ActorSystem, Client
from tests.node.client import app

LONG_S = 60.0


class LoopbackCluster:
    """Starts members and clients, and closes them all at the end."""

    def __init__(self):
        self.members = []
        self.stack = contextlib.AsyncExitStack()

    async def member(self, setup=app.setup, **settings):
        live = [each for each in self.members if each.ready()[0]]
        joining = {"seeds": [address(live[0])]} if live else {"found": True}
        system = ActorSystem(**{"port": 0, **({} if "store" in settings else joining), **settings})

        def before_join():
            setup(system)

        await system.open(before_join=before_join)
        self.stack.push_async_callback(system.leave)
        self.members.append(system)
        for each in (system, *live):
            await each.cluster.up(len(live) + 1, timeout_s=LONG_S)
        return system

    async def client(self, *seeds, **settings):
        addresses = [each if isinstance(each, str) else address(each) for each in seeds]
        client = Client(**{"seeds": addresses, "connect_timeout_s": LONG_S, **settings})
        return await self.stack.enter_async_context(client)

    async def balancer(self, *ports):
        balancer = Balancer(ports)
        server = await asyncio.start_server(balancer.serve, "127.0.0.1", 0)
        self.stack.push_async_callback(balancer.close, server)
        balancer.address = f"127.0.0.1:{server.sockets[0].getsockname()[1]}"
        return balancer


def address(system):
    return system.cluster.self_id.address


def gateway(system):
    return system._node.gateway


class Balancer:
    """Forwards each connection to the next loopback port. Clear `flowing` to stall it."""

    def __init__(self, ports):
        self.flowing = asyncio.Event()
        self.flowing.set()
        self._ports = itertools.cycle(ports)
        self._tasks = set()

    async def serve(self, reader, writer):
        self._tasks.add(asyncio.current_task())
        with contextlib.closing(writer), contextlib.suppress(OSError, asyncio.CancelledError):
            far_reader, far_writer = await asyncio.open_connection("127.0.0.1", next(self._ports))
            with contextlib.closing(far_writer):
                await asyncio.gather(self._copy(reader, far_writer), self._copy(far_reader, writer))

    async def _copy(self, reader, writer):
        with contextlib.closing(writer), contextlib.suppress(OSError, RuntimeError):
            while data := await reader.read(65536):
                await self.flowing.wait()
                writer.write(data)
                await writer.drain()

    async def cut(self):
        """End the current connections."""
        tasks, self._tasks = self._tasks, set()
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    async def close(self, server):
        server.close()
        await self.cut()
        await server.wait_closed()
