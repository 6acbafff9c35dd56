"""A real Redis server on a free loopback port. `install.sh redis` installs the program."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from bench.harness import programs
from bench.harness.ports import free_port
from bench.harness.processes import ProcessGroup


class RedisServer(ProcessGroup):
    """Keeps its data in `directory`, and writes each change there before it replies."""

    def __init__(self, directory: Path) -> None:
        super().__init__(directory)
        self.port = free_port()
        self.url = f"redis://127.0.0.1:{self.port}"

    def start(self) -> None:
        """Start the server, and wait until it has loaded its data."""
        flags = ["--bind", "127.0.0.1", "--port", str(self.port), "--dir", str(self.directory)]
        flags += ["--save", "", "--appendonly", "yes", "--appendfsync", "always"]
        name = f"redis-{len(self.processes)}"
        server = self.spawn(name, [programs.find("redis-server"), *flags])
        self.wait("Redis listens", lambda: "Ready to accept" in server.log())

    def crash(self) -> None:
        """End the server with SIGKILL."""
        self.close()


@pytest.fixture
def redis_server(tmp_path: Path) -> Iterator[RedisServer]:
    """An empty server that ends with the test."""
    with RedisServer(tmp_path) as server:
        server.start()
        yield server
