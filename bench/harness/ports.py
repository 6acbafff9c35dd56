"""Allocate loopback ports for processes that must know their addresses in advance.

A port stays unbound until its process starts, so checking that it is free does not prevent
collisions between concurrent runs. All runs of one user therefore cycle through `PORTS` with a
counter in a locked file. Standard library only, for the peers' environments.
"""

from __future__ import annotations

import fcntl
import os
import random
import socket
from pathlib import Path

PORTS = range(12_000, 25_000)
"""Below the default member port and the kernel's ephemeral range."""
COUNTER = Path(f"/tmp/tenure-next-port-{os.getuid()}")
"""Not in TMPDIR, because runs with different values still share the machine's ports."""


def free_port() -> int:
    return ports_in_a_row(1)[0]


def free_ports(count: int) -> list[int]:
    """Return ports in random order, so that the lowest address is not always the first."""
    return random.SystemRandom().sample(ports_in_a_row(count), count)


def ports_in_a_row(count: int) -> range:
    """Return consecutive unbound ports. Raises `OSError` if there are none."""
    descriptor = os.open(COUNTER, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600)
    with os.fdopen(descriptor, "r+b") as counter:
        fcntl.flock(counter, fcntl.LOCK_EX)
        # A random start separates the counters of different users.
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
    raise OSError(f"no {count} consecutive ports are free in {PORTS}: stop some listeners")


def _is_free(port: int) -> bool:
    with socket.socket() as candidate:
        try:
            candidate.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True
