"""Ports on loopback for processes that must know each other's addresses before they listen.

Decides that runs side by side (workers of the tests, cells of a bench) never get the same port.
Finding a port free is not enough for that: it stays free until its process has started, and is free
again while a killed member is away. So all runs of one user take turns through `PORTS`, by a
counter in a locked file. Standard library only, for the interpreters of peers.
"""

from __future__ import annotations

import fcntl
import os
import random
import socket
from pathlib import Path

PORTS = range(12_000, 25_000)
"""Below a member's default port, and below those the kernel gives to dials and to port 0."""
COUNTER = Path(f"/tmp/tenure-next-port-{os.getuid()}")
"""Not in TMPDIR: runs that differ in that still share the ports of the machine."""


def free_port() -> int:
    """One port, as `ports_in_a_row` promises it."""
    return ports_in_a_row(1)[0]


def free_ports(count: int) -> list[int]:
    """So many ports in a random order: who has the lowest address is not always the first."""
    return random.SystemRandom().sample(ports_in_a_row(count), count)


def ports_in_a_row(count: int) -> range:
    """Ports that nothing is bound to, and that no caller gets again before all others of `PORTS`
    had their turn. Raises `OSError` when there is no such row."""
    descriptor = os.open(COUNTER, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600)
    with os.fdopen(descriptor, "r+b") as counter:
        fcntl.flock(counter, fcntl.LOCK_EX)
        # Runs of other users have other counters: these begin somewhere else.
        first = int.from_bytes(counter.read(2)) or random.SystemRandom().choice(PORTS)
        for _ in PORTS:
            if not PORTS.start <= first <= PORTS.stop - count:
                first = PORTS.start
            row = range(first, first + count)
            if all(map(_is_free, row)):
                counter.seek(0)
                counter.write(row.stop.to_bytes(2))
                return row
            first += 1
    raise OSError(f"no {count} ports in a row are free in {PORTS}: end what listens there")


def _is_free(port: int) -> bool:
    with socket.socket() as candidate:
        try:
            candidate.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True
