"""Partitions without root: one TCP proxy for each ordered pair of hosts.

A proxy acknowledges the bytes that it holds back, so both kernels see a healthy connection, which
is milder than packet loss. Requires the loopback addresses 127.0.1.*, as on Linux.
"""

from __future__ import annotations

import asyncio
import json
import sys
from collections.abc import Sequence
from contextlib import ExitStack
from functools import partial
from typing import Self

from bench.harness.cluster import NO_PROOF, LoopbackNetwork, NamespaceNetwork, Network
from bench.harness.namespaces import Hosts
from bench.harness.ports import free_ports
from bench.harness.relays import Gate, RelayThread


class OneWayProxies:
    """A context manager for the proxies between hosts that listen on `ports` at 127.0.0.1.

    Data is delayed by `delay_s`, or by up to twice as much in a continuous stream.
    """

    def __init__(self, ports: list[list[int]], delay_s: float = 0.0) -> None:
        self.ports = ports
        self._delay_s = delay_s
        self._closed: set[tuple[int, int]] = set()
        self._opened = asyncio.Condition()

    def __enter__(self) -> Self:
        self._thread = RelayThread()
        try:
            self._thread.call(self._listen())
        except BaseException:
            self._thread.close()
            raise
        return self

    def __exit__(self, *exception: object) -> None:
        self._thread.close()

    def way(self, source: int, target: int) -> str:
        """Return the IP address at which `source` reaches `target`."""
        return f"127.0.1.{1 + source * len(self.ports) + target}"

    def cut(self, source: int, target: int) -> None:
        """Hold back all data from `source` to `target`, whichever of them opened the connection."""
        self._closed.add((source, target))

    def heal(self, source: int, target: int) -> None:
        """Release the held data and forward normally."""
        self._thread.call(self._open(source, target))

    async def _listen(self) -> None:
        count = len(self.ports)
        for source in range(count):
            for target in range(count):
                for port in self.ports[target] if source != target else ():
                    await self._thread.relays.listen(
                        (self.way(source, target), port),
                        ("127.0.0.1", port),
                        partial(self._gates, source, target),
                    )

    def _gates(self, source: int, target: int) -> tuple[Gate, Gate]:
        return partial(self._hold, (source, target)), partial(self._hold, (target, source))

    async def _open(self, source: int, target: int) -> None:
        async with self._opened:
            self._closed.discard((source, target))
            self._opened.notify_all()

    async def _hold(self, way: tuple[int, int], _: bytes) -> None:
        if self._delay_s:
            await asyncio.sleep(self._delay_s)
        async with self._opened:
            await self._opened.wait_for(lambda: way not in self._closed)


class ProxyNetwork:
    """A `Network` whose members reach each other through proxies, with crash evidence off."""

    def __init__(self, ports: list[list[int]], proxies: OneWayProxies) -> None:
        self.ports = ports
        self._proxies = proxies
        self.addresses = [f"127.0.0.1:{control}" for control, _ in ports]

    def command(self, host: int) -> Sequence[str]:
        ways = {
            port: self._proxies.way(host, other)
            for other, theirs in enumerate(self.ports)
            for port in theirs
            if other != host
        }
        control, data = self.ports[host]
        member = [sys.executable, "-m", "bench.harness.proxied_member", json.dumps(ways)]
        ports = ["--port", str(control), "--data-port", str(data)]
        return [*member, *ports, *NO_PROOF]

    def cut(self, source: int, target: int) -> None:
        self._proxies.cut(source, target)

    def heal(self, source: int, target: int) -> None:
        self._proxies.heal(source, target)


def open_network(stack: ExitStack, kind: str, count: int, delay_s: float = 0.0) -> Network:
    """Create a `loopback`, `namespaces` or `proxies` network that closes with `stack`."""
    if kind == "loopback":
        return LoopbackNetwork(free_ports(count))
    if kind == "namespaces":
        return NamespaceNetwork(stack.enter_context(Hosts(count)))
    free = free_ports(2 * count)
    ports = [free[2 * host : 2 * host + 2] for host in range(count)]
    return ProxyNetwork(ports, stack.enter_context(OneWayProxies(ports, delay_s)))
