"""Probe a port with a plain TCP connection."""

import asyncio
import errno
import os
import socket

from gossip.events import DialOutcome
from node.addresses import resolve


async def probe(host: str, port: int, timeout_s: float) -> DialOutcome:
    """Open and close a plain TCP connection, to learn whether a process is listening.

    REFUSED means ECONNREFUSED from every address of `host`. ACCEPTED means that a kernel
    accepted the connection, which it also does for a stopped or exiting process. ANSWERED means
    that the peer's I/O thread sent a greeting, even if its event loop is blocked.
    """
    outcomes: list[DialOutcome] = []
    if not 0 < port < 65536:
        return DialOutcome.UNKNOWN
    try:
        async with asyncio.timeout(timeout_s):
            for number in await resolve(host):
                await _dial_number(number, port, outcomes)
                if DialOutcome.ANSWERED in outcomes:
                    return DialOutcome.ANSWERED
    except TimeoutError:
        accepted = DialOutcome.ACCEPTED in outcomes
        return DialOutcome.ACCEPTED if accepted else DialOutcome.UNKNOWN
    if DialOutcome.ACCEPTED in outcomes:
        return DialOutcome.ACCEPTED
    all_refused = bool(outcomes) and set(outcomes) == {DialOutcome.REFUSED}
    return DialOutcome.REFUSED if all_refused else DialOutcome.UNKNOWN


async def _dial_number(number: str, port: int, outcomes: list[DialOutcome]) -> None:
    """Dial one address. Results go into `outcomes`, so that they survive a timeout."""
    loop = asyncio.get_running_loop()
    family = socket.AF_INET6 if ":" in number else socket.AF_INET
    try:
        with socket.socket(family, socket.SOCK_STREAM) as dialler:
            dialler.setblocking(False)
            await _connect(dialler, number, port)
            # TCP connects a socket to itself if its ephemeral port equals the target port.
            if dialler.getsockname() == dialler.getpeername():
                outcomes.append(DialOutcome.REFUSED)
                return
            outcomes.append(DialOutcome.ACCEPTED)
            # Both ends of a ZMTP connection send a greeting unprompted.
            if await loop.sock_recv(dialler, 1):
                outcomes.append(DialOutcome.ANSWERED)
    except ConnectionRefusedError:
        outcomes.append(DialOutcome.REFUSED)
    except OSError:
        if not outcomes or outcomes[-1] is not DialOutcome.ACCEPTED:
            outcomes.append(DialOutcome.UNKNOWN)


async def _connect(dialler: socket.socket, number: str, port: int) -> None:
    """Like `loop.sock_connect`, which on uvloop loads the IDNA codec even for an IP address."""
    error = dialler.connect_ex((number, port))
    if error == errno.EINPROGRESS:
        loop = asyncio.get_running_loop()
        writable: asyncio.Future[None] = loop.create_future()
        loop.add_writer(dialler, _settle, writable)
        try:
            await writable
        finally:
            loop.remove_writer(dialler)
        error = dialler.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
    if error:
        raise OSError(error, os.strerror(error))


def _settle(waiter: asyncio.Future[None]) -> None:
    if not waiter.done():
        waiter.set_result(None)
