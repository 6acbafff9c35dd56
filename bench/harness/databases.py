"""Empty SQLite and PostgreSQL databases for one benchmark run, with fsync on."""

from __future__ import annotations

import itertools
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tests.support.servers.postgresql import Postgresql

KINDS = ("sqlite", "postgresql")


class Store:
    """Creates databases in `directory`, or on `server` if there is one."""

    def __init__(self, directory: Path, server: Postgresql | None) -> None:
        self.directory = directory
        self.server = server
        self.latest = ""  # the name of the newest database
        self._numbers = itertools.count()

    def new_url(self) -> str:
        """Return the URL of a new database."""
        name = self.latest = f"bench{next(self._numbers)}"
        if self.server is None:
            return f"sqlite://{self.directory}/{name}.db"
        self.server.ask(f"CREATE DATABASE {name} OWNER app; CHECKPOINT;")
        return f"{self.server.url().removesuffix('app')}{name}?sslmode=disable"

    def number(self, query: str) -> float:
        """Return the one value that `query` selects from the newest PostgreSQL database."""
        assert self.server is not None
        (line,) = self.server.ask(f"\\connect {self.latest}\n{query};")
        return float(line)


@contextmanager
def open_store(kind: str, directory: Path) -> Iterator[Store]:
    """Yield a store of one of `KINDS`. PostgreSQL is a private server on loopback."""
    if kind == "sqlite":
        yield Store(directory, None)
        return
    from tests.support.servers.postgresql import Postgresql

    with Postgresql(tcp=True, durable=True) as server:
        yield Store(directory, server)
