"""Lease stores whose expiry times can be read and whose outages can be injected."""

from __future__ import annotations

import base64
import contextlib
import json
import os
import signal
import sqlite3
import threading
import time
import urllib.request
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, closing, contextmanager
from pathlib import Path
from typing import Protocol, Self

from bench.harness.etcd import EtcdServer
from bench.harness.namespaces import Hosts
from lease.connections.file_locks import FileLocks
from node.system.history import boottime_s

POLL_S = 0.02


class Store(Protocol):
    """`host` is the store's index in the network, or None if it cannot be partitioned."""

    url: str
    host: int | None

    def expiry_s(self) -> float | None:
        """Return when the current holder's TTL ends, or None if the lease is free."""

    def outage(self) -> AbstractContextManager[None]:
        """Make the store unavailable for writes during the block."""


class SqliteFile:
    """A local SQLite file. An outage is an exclusive transaction."""

    host: int | None = None

    def __init__(self, path: Path) -> None:
        self._path = path
        self.url = f"sqlite://{path}"

    def expiry_s(self) -> float | None:
        with closing(sqlite3.connect(self._path, timeout=10.0)) as connection:
            row = connection.execute(
                "SELECT written_at + ttl_s FROM tenure_leases WHERE holder != ''"
            ).fetchone()
        return None if row is None else float(row[0])

    @contextmanager
    def outage(self) -> Iterator[None]:
        with closing(sqlite3.connect(self._path, isolation_level=None, timeout=10.0)) as lock:
            lock.execute("BEGIN EXCLUSIVE")
            yield
            lock.execute("ROLLBACK")

    def freeze(self, pid: int) -> None:
        """Stop a child process at a moment when it holds neither of the file's write locks."""
        with closing(FileLocks(str(self._path))) as locks, locks.exclusive(60.0), self.outage():
            os.kill(pid, signal.SIGSTOP)
            os.waitpid(pid, os.WUNTRACED)


class SingleEtcd:
    """A context manager for one etcd server, on one of `hosts` or on loopback. An outage is
    SIGSTOP.

    `ports` are its client and peer ports. Records carry no write time, so a thread polls them.
    """

    def __init__(self, folder: Path, hosts: Hosts | None, host: int, ports: Sequence[int]) -> None:
        self._hosts = hosts
        self.host: int | None = host
        client, peer = ports
        address = "127.0.0.1" if hosts is None else hosts.addresses[host]
        prefix = () if hosts is None else hosts.prefix(host)
        self.server = EtcdServer(folder, "e0", client, peer, address=address, prefix=prefix)
        self.url = f"etcd://{address}:{client}"
        self._seen: tuple[str, float, dict[str, object]] | None = None  # version, at, record
        self._asked_s = 0.0  # When the latest completed poll started.
        self._ends = threading.Event()
        self._watch = threading.Thread(target=self._poll, daemon=True)

    def __enter__(self) -> Self:
        self.server.start([self.server])
        try:
            with self._inside():
                self.server.wait()
            self._watch.start()
        except BaseException:
            self.server.kill()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self._ends.set()
        with contextlib.suppress(ProcessLookupError):
            self.server.signal(signal.SIGCONT)
        self.server.kill()
        if self._watch.ident is not None:
            self._watch.join()

    def expiry_s(self) -> float | None:
        """Count the TTL from when the record was first seen, up to one poll late."""
        asked_s = boottime_s()
        while self._asked_s < asked_s:  # Wait for a poll that includes recent writes.
            time.sleep(POLL_S)
        if self._seen is None:
            return None
        _, at_s, record = self._seen
        ttl_s = record.get("ttl_s")
        held = record.get("holder") and isinstance(ttl_s, int | float)
        return at_s + float(ttl_s) if held and isinstance(ttl_s, int | float) else None

    @contextmanager
    def outage(self) -> Iterator[None]:
        self.server.signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.server.signal(signal.SIGCONT)

    def _inside(self) -> AbstractContextManager[None]:
        if self._hosts is None or self.host is None:
            return contextlib.nullcontext()
        return self._hosts.inside(self.host)

    def _poll(self) -> None:
        with self._inside():
            while not self._ends.wait(POLL_S):
                with contextlib.suppress(OSError, ValueError):
                    self._read()

    def _read(self) -> None:
        first = base64.b64encode(b"tenure/leases/").decode()
        end = base64.b64encode(b"tenure/leases0").decode()
        query = json.dumps({"key": first, "range_end": end}).encode()
        asked_s = boottime_s()
        request = urllib.request.Request(f"{self.server.url}/v3/kv/range", data=query)
        with urllib.request.urlopen(request, timeout=1.0) as raw:
            found = json.loads(raw.read())
        now_s = boottime_s()
        for each in found.get("kvs", ()):
            version = str(each["mod_revision"])
            if self._seen is None or self._seen[0] != version:
                self._seen = (version, now_s, json.loads(base64.b64decode(each["value"])))
        self._asked_s = asked_s
