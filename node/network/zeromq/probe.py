"""Probe a port with a plain TCP connection."""

import asyncio
import contextlib
import errno
import os
import socket
from collections.abc import Callable, Iterator

from gossip.events import DialOutcome
from node.base.addresses import resolve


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
        if DialOutcome.ANSWERED in outcomes:
            return DialOutcome.ANSWERED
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
        with socket.socket(family, socket.SOCK_STREAM) as dialler, _last_read(dialler, outcomes):
            dialler.setblocking(False)
            await _connect(dialler, number, port)
            # TCP connects a socket to itself if its ephemeral port equals the target port.
            if dialler.getsockname() == dialler.getpeername():
                outcomes.append(DialOutcome.REFUSED)
                return
            outcomes.append(DialOutcome.ACCEPTED)
            # Both ends of a ZMTP connection send a greeting unprompted.
            await _until_ready(dialler, loop.add_reader, loop.remove_reader)
            if dialler.recv(1):
                outcomes.append(DialOutcome.ANSWERED)
    except ConnectionRefusedError:
        outcomes.append(DialOutcome.REFUSED)
    except OSError:
        if not outcomes or outcomes[-1] is not DialOutcome.ACCEPTED:
            outcomes.append(DialOutcome.UNKNOWN)


@contextlib.contextmanager
def _last_read(dialler: socket.socket, outcomes: list[DialOutcome]) -> Iterator[None]:
    """On a busy event loop, the timeout can expire while the greeting is already in the socket."""
    try:
        yield
    except asyncio.CancelledError:
        with contextlib.suppress(OSError):
            if dialler.recv(1):
                outcomes.append(DialOutcome.ANSWERED)
        raise


async def _connect(dialler: socket.socket, number: str, port: int) -> None:
    """Like `loop.sock_connect`, which on uvloop loads the IDNA codec even for an IP address."""
    error = dialler.connect_ex((number, port))
    if error == errno.EINPROGRESS:
        loop = asyncio.get_running_loop()
        await _until_ready(dialler, loop.add_writer, loop.remove_writer)
        error = dialler.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
    if error:
        raise OSError(error, os.strerror(error))


async def _until_ready(
    dialler: socket.socket, add: Callable[..., object], remove: Callable[[socket.socket], object]
) -> None:
    """Unlike `loop.sock_recv`, this reads nothing that a cancellation could then lose."""
    ready: asyncio.Future[None] = asyncio.get_running_loop().create_future()
    add(dialler, _settle, ready)
    try:
        await ready
    finally:
        remove(dialler)


def _settle(waiter: asyncio.Future[None]) -> None:
    if not waiter.done():
        waiter.set_result(None)
