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

from node.base import addresses
from node.cli import entry as cli
from node.cli import supervisor as processes
from node.network.zeromq import dialer, probe


def go_by(
    routes: dict[int, str], make_loop: Callable[[], asyncio.AbstractEventLoop]
) -> asyncio.AbstractEventLoop:
    """Redirect the transport's connections, and return a loop that redirects a store's too."""

    def endpoint(number: str, port: int) -> str:
        return addresses.endpoint(routes.get(port, number), port)

    connect = vars(probe)["_connect"]

    # A direct dial would reach an isolated host and mistake it for a busy one.
    async def bare_dial(sock: socket.socket, number: str, port: int) -> None:
        await connect(sock, routes.get(port, number), port)

    usual = make_loop()
    kind: type[Any] = type(usual)
    usual.close()

    class Loop(kind):  # type: ignore[misc]
        async def sock_connect(self, sock: socket.socket, address: tuple[str, int]) -> None:
            number, port = address
            await super().sock_connect(sock, (routes.get(port, number), port))

    vars(dialer)["endpoint"] = endpoint
    vars(probe)["_connect"] = bare_dial
    return Loop()


def main(routes: str, *flags: str) -> int:
    by_port = {int(port): number for port, number in json.loads(routes).items()}
    usual = vars(cli)["loop_factory"]
    vars(cli)["loop_factory"] = lambda name: partial(go_by, by_port, usual(name))
    # With --processes, the child processes make the connections.
    vars(processes)["MEMBER_COMMAND"] = (
        sys.executable,
        "-m",
        "bench.harness.proxied_member",
        routes,
    )
    return cli.main(flags)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
