"""Inject store outages: lock a SQLite file, or hold back a server's traffic in a proxy."""

from __future__ import annotations

import asyncio
import sqlite3
from collections.abc import Callable
from pathlib import Path
from typing import Protocol
from urllib.parse import urlsplit

from bench.harness.namespaces import NotPossibleError
from bench.harness.relays import RelayThread
from lease.connections.postgresql_dsn import SCHEMES, parse_dsn


class Outage(Protocol):
    """A store that is reachable at `url`, except between `begin` and `end`."""

    url: str

    def begin(self) -> None:
        """Start the outage."""

    def end(self) -> None:
        """End the outage."""

    def close(self) -> None:
        """Release all resources."""


class LockedFile:
    """Holds an exclusive transaction, like a process that was paused inside one."""

    def __init__(self, url: str, path: Path) -> None:
        self.url = url
        self._path = path
        self._connection: sqlite3.Connection | None = None

    def begin(self) -> None:
        self._connection = sqlite3.connect(self._path, timeout=10.0, isolation_level=None)
        self._connection.execute("BEGIN EXCLUSIVE")

    def end(self) -> None:
        if self._connection is not None:
            self._connection.execute("ROLLBACK")
            self._connection.close()
            self._connection = None

    def close(self) -> None:
        self.end()


class Proxies:
    """One proxy per server. During an outage, connections stay open and no data moves."""

    def __init__(self, url: str, places: list[tuple[str, int]], rewrite: Rewrite) -> None:
        self._open = True
        self._opened = asyncio.Condition()
        self._thread = RelayThread()
        listen, gates = self._thread.relays.listen, (self._hold, self._hold)
        ports = [self._thread.call(listen(("127.0.0.1", 0), to, lambda: gates)) for to in places]
        self.url = rewrite(url, ports)

    def begin(self) -> None:
        self._open = False

    def end(self) -> None:
        self._thread.call(self._let_pass())

    def close(self) -> None:
        self._thread.close()

    async def _let_pass(self) -> None:
        self._open = True
        async with self._opened:
            self._opened.notify_all()

    async def _hold(self, _: bytes) -> None:
        while not self._open:
            async with self._opened:
                await self._opened.wait()


Rewrite = Callable[[str, list[int]], str]


def outage_of(url: str) -> Outage:
    """Return an outage for this store. Raises `NotPossibleError` if it cannot be interrupted."""
    scheme = url.partition(":")[0]
    if scheme == "sqlite":
        from lease import SqliteStore, from_url

        store = from_url(url)
        assert isinstance(store, SqliteStore)
        return LockedFile(url, store.path)
    if scheme in SCHEMES:
        places = list(parse_dsn(url).hosts)
        if any(host != "127.0.0.1" for host, _ in places):
            raise NotPossibleError("the proxy needs a PostgreSQL server on 127.0.0.1")
        port_is = "&port=" if "?" in url else "?port="
        return Proxies(url, places, lambda url, ports: url + port_is + ",".join(map(str, ports)))
    if scheme == "etcd":
        hosts = url.removeprefix("etcd://").partition("?")[0].rpartition("@")[2].split(",")
        places = [_place(f"//{host}") for host in hosts]

        def rewrite(url: str, ports: list[int]) -> str:
            for host, port in zip(hosts, ports, strict=True):
                url = url.replace(host, f"127.0.0.1:{port}", 1)
            return url

        return Proxies(url, places, rewrite)
    if scheme == "kubernetes" and "server=" in url:
        server = url.partition("server=")[2].partition("&")[0]
        host, port = _place(server)
        if host not in ("127.0.0.1", "localhost"):
            raise NotPossibleError(f"a proxy cannot present the certificate of {host}")
        return Proxies(
            url,
            [(host, port)],
            lambda url, ports: url.replace(server, f"https://{host}:{ports[0]}"),
        )
    raise NotPossibleError(f"outages are not supported for {scheme}")


def _place(url: str) -> tuple[str, int]:
    parts = urlsplit(url)
    if parts.hostname is None or parts.port is None:
        raise NotPossibleError(f"{url} has no host and port")
    return parts.hostname, parts.port
