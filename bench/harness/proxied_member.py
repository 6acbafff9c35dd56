"""`python -m node`, with outgoing connections redirected through proxies.

Usage: `python -m bench.harness.proxied_member ROUTES [node flags]`. ROUTES is a JSON object that
maps a port to the IP address of its proxy.
"""

from __future__ import annotations

import asyncio
import json
import socket
import sys
from collections.abc import Callable
from functools import partial
from typing import Any

from node import addresses
from node.cli import entry as cli
from node.cli import supervisor as processes
from node.transport.zeromq import links as zmq_links
from node.transport.zeromq.transport import ZmqTransport


def go_by(
    ways: dict[int, str], make_loop: Callable[[], asyncio.AbstractEventLoop]
) -> asyncio.AbstractEventLoop:
    """Redirect the transport's connections, and return a loop that redirects a store's too."""

    def endpoint(number: str, port: int) -> str:
        return addresses.endpoint(ways.get(port, number), port)

    transport: Any = ZmqTransport
    connect = transport._connect

    # A direct dial would reach an isolated host and mistake it for a busy one.
    async def bare_dial(self: ZmqTransport, sock: socket.socket, number: str, port: int) -> None:
        await connect(self, sock, ways.get(port, number), port)

    usual = make_loop()
    kind: type[Any] = type(usual)
    usual.close()

    class Loop(kind):  # type: ignore[misc]
        async def sock_connect(self, sock: socket.socket, address: tuple[str, int]) -> None:
            number, port = address
            await super().sock_connect(sock, (ways.get(port, number), port))

    vars(zmq_links)["endpoint"] = endpoint
    transport._connect = bare_dial
    return Loop()


def main(ways: str, *flags: str) -> int:
    by_port = {int(port): number for port, number in json.loads(ways).items()}
    usual = cli.loop_factory
    vars(cli)["loop_factory"] = lambda name: partial(go_by, by_port, usual(name))
    # With --processes, the child processes make the connections.
    vars(processes)["MEMBER_COMMAND"] = (
        sys.executable,
        "-m",
        "bench.harness.proxied_member",
        ways,
    )
    return cli.main(flags)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
