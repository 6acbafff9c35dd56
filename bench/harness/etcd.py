"""Run real etcd servers. `tests/support/install.sh etcd` installs the program."""

from __future__ import annotations

import contextlib
import json
import os
import signal
import ssl
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Sequence
from pathlib import Path

from bench.harness import programs
from bench.harness.ports import free_ports

READY_S = 60.0


class EtcdServer:
    """One etcd member. `prefix` runs it on the host with `address`; a `tls` context selects
    HTTPS."""

    def __init__(
        self,
        folder: Path,
        name: str,
        client_port: int,
        peer_port: int,
        *,
        address: str = "127.0.0.1",
        prefix: Sequence[str] = (),
        tls: ssl.SSLContext | None = None,
    ) -> None:
        self.name = name
        self.client_port = client_port
        self.tls = tls
        self.url = f"{'http' if tls is None else 'https'}://{address}:{client_port}"
        self.peer_url = f"http://{address}:{peer_port}"
        self.process: subprocess.Popen[bytes] | None = None
        self._prefix = prefix
        self._folder = folder / name
        self._log = folder / f"{name}.log"

    def start(self, cluster: Sequence[EtcdServer], options: Sequence[str] = ()) -> None:
        """Start the server on its existing data, without waiting."""
        peers = ",".join(f"{each.name}={each.peer_url}" for each in cluster)
        with self._log.open("ab") as log:
            self.process = subprocess.Popen(
                [
                    *self._prefix,
                    program(),
                    *("--name", self.name),
                    *("--data-dir", str(self._folder)),
                    *("--listen-client-urls", self.url),
                    *("--advertise-client-urls", self.url),
                    *("--listen-peer-urls", self.peer_url),
                    *("--initial-advertise-peer-urls", self.peer_url),
                    *("--initial-cluster", peers),
                    *options,
                ],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
            )

    def signal(self, number: signal.Signals) -> None:
        assert self.process is not None
        self.process.send_signal(number)

    def kill(self) -> None:
        if self.process is not None:
            with contextlib.suppress(ProcessLookupError):
                self.process.kill()
            self.process.wait()
            self.process = None

    @property
    def healthy(self) -> bool:
        """Whether the server responds and has a leader."""
        try:
            with urllib.request.urlopen(
                f"{self.url}/health", timeout=1.0, context=self.tls
            ) as answer:
                return b'"true"' in answer.read()
        except urllib.error.HTTPError as refusal:
            refusal.close()
            return False
        except OSError:
            return False

    def wait(self) -> None:
        """Wait until the server is healthy. Raises RuntimeError otherwise."""
        give_up_at = time.monotonic() + READY_S
        while not self.healthy:
            ended = self.process is None or self.process.poll() is not None
            if ended or time.monotonic() > give_up_at:
                raise RuntimeError(f"etcd {self.name} is not responding: {self.end_of_log()}")
            time.sleep(0.05)

    def end_of_log(self) -> str:
        return self._log.read_text("utf-8", "replace")[-2000:]


class EtcdCluster:
    """`size` etcd members on loopback. Use it as a context manager, or call `start` and `stop`."""

    def __init__(
        self,
        folder: Path,
        size: int = 1,
        options: Sequence[str] = (),
        *,
        tls: ssl.SSLContext | None = None,
    ) -> None:
        ports = free_ports(2 * size)
        self.servers = [
            EtcdServer(folder, f"e{index}", ports[2 * index], ports[2 * index + 1], tls=tls)
            for index in range(size)
        ]
        self._options = options

    def start(self) -> EtcdCluster:
        """Start all servers and wait until they are healthy."""
        for server in self.servers:
            server.start(self.servers, self._options)
        for server in self.servers:
            server.wait()
        return self

    def restart(self) -> None:
        """Kill all servers and start them on their existing data."""
        for server in self.servers:
            server.kill()
        self.start()

    def start_one(self, server: EtcdServer) -> None:
        """Restart a killed server without waiting."""
        server.start(self.servers, self._options)

    def leader(self) -> EtcdServer:
        """Wait until a server leads, and return it. Raises RuntimeError otherwise."""
        give_up_at = time.monotonic() + READY_S
        while (leader := self._leader_now()) is None:
            if time.monotonic() > give_up_at:
                raise RuntimeError("the etcd cluster has no leader")
            time.sleep(0.05)
        return leader

    def _leader_now(self) -> EtcdServer | None:
        for server in self.servers:
            request = urllib.request.Request(
                f"{server.url}/v3/maintenance/status", data=b"{}", method="POST"
            )
            with contextlib.suppress(OSError), urllib.request.urlopen(request, timeout=2.0) as raw:
                status = json.loads(raw.read())
                if status.get("leader") == status["header"]["member_id"]:
                    return server
        return None

    def stop(self) -> None:
        for server in self.servers:
            with contextlib.suppress(ProcessLookupError):
                if server.process is not None:
                    os.kill(server.process.pid, signal.SIGCONT)
            server.kill()

    @property
    def store_url(self) -> str:
        """The URL for `lease.from_url`."""
        return "etcd://" + ",".join(f"127.0.0.1:{each.client_port}" for each in self.servers)

    def __enter__(self) -> EtcdCluster:
        return self.start()

    def __exit__(self, *_: object) -> None:
        self.stop()


def program() -> str:
    """Return the path of etcd. Raises RuntimeError when it is not installed."""
    found = programs.find("etcd")
    if found is None:
        raise RuntimeError("etcd is not installed: run `tests/support/install.sh etcd`")
    return found
