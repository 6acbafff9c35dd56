"""The stand-ins for the stores of projections: temporary SQLite files, shared by all nodes."""

import sqlite3
import tempfile
from collections.abc import Callable
from pathlib import Path


class SimDatabases:
    """One database per URL, with one connection per process. `is_alive` tells of a process."""

    def __init__(self, is_alive: Callable[[object], bool]) -> None:
        self._is_alive = is_alive
        self._directory = tempfile.TemporaryDirectory(prefix="tenure-world-")
        self._paths: dict[str, Path] = {}
        self._connections: dict[tuple[str, object], sqlite3.Connection] = {}

    def connect(self, url: str, process: object) -> sqlite3.Connection:
        """Return a process's connection. It never waits for a lock, as time would not advance.

        The transactions of processes that have ended are rolled back first.
        """
        for key in [key for key in self._connections if not self._is_alive(key[1])]:
            self._connections.pop(key).close()
        if (url, process) not in self._connections:
            path = self._paths.setdefault(url, Path(self._directory.name, str(len(self._paths))))
            connection = sqlite3.connect(path, timeout=0, isolation_level=None)
            self._connections[url, process] = connection
            connection.execute("PRAGMA synchronous = OFF")
            connection.execute("PRAGMA journal_mode = WAL")
        return self._connections[url, process]

    def close(self) -> None:
        """Close all connections, and delete the files."""
        while self._connections:
            self._connections.popitem()[1].close()
        self._directory.cleanup()
