"""Take one cluster through a join, a rebalance, a leave and a crash, and measure each."""

from __future__ import annotations

import contextlib
import json
import signal
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from bench.harness.child import Child, NotMeasuredError
from bench.harness.processes import ProcessGroup
from bench.scale.member import ROLE

APP = "bench.scale.member:setup"
WAIT_S = 600.0


class Cluster(ProcessGroup):
    """A client and its hosts, at protection level downing. `found` collects the figures."""

    poll_s = 0.2

    def __init__(self, directory: Path, entities: int, shards: int, asks_per_s: float) -> None:
        super().__init__(directory)
        self.found: dict[str, float] = {}
        self._entities, self._shards, self._asks_per_s = entities, shards, asks_per_s
        self._hosts: list[Child] = []
        self._addresses: dict[str, Child] = {}
        self._left: list[dict[str, Any]] = []

    def measure(self) -> None:
        """Start two hosts with all entities. A third joins, one leaves and another is killed."""
        self._client = self._start("client", "--found")
        self._client.ask("proxy", shards=self._shards)
        self._start_host()
        self._start_host()
        empty = self._total("bytes")
        with self._phase("fill", asks=False):
            self._fill()
        self.found["entity_bytes"] = (self._total("bytes") - empty) / self._entities
        allocated = self._total("shards")  # a shard without entities has no home
        with self._phase("join"):
            joiner = self._start_host()
            self._until("the joiner has a shard", lambda: joiner.ask("state")["shards"])
        with self._phase("rebalance"):
            self._until("the shards are even", lambda: self._is_even(allocated))
        self._fill()
        with self._phase("leave"):
            self._leave(self._coordinator())
            self._until("all shards have a home", lambda: self._total("shards") >= allocated)
        self._fill()
        self._client.ask("wake_shards", count=self._entities)  # finds the ids before the kill
        with self._phase("crash"):
            victim = self._coordinator()
            self._hosts.remove(victim)
            victim.signal(signal.SIGKILL)
            self._until("a new coordinator", lambda: self._coordinator() is not victim)
            self._client.ask("wake_shards", count=self._entities)
            self._until("all shards have a home", lambda: self._total("shards") >= allocated)
        with self._phase("refill", asks=False):
            self._fill()

    def _start(self, name: str, *flags: str) -> Child:
        command = [sys.executable, "-m", "node", "--app", APP, "--port", "0", "--name", name]
        command += ["--log-level", "warning", *flags]
        child = Child(command, self.directory / f"{name}.log")
        self.processes.append(child)
        self._addresses[child.reply()["ready"]["address"]] = child
        return child

    def _start_host(self) -> Child:
        name, seed = f"h{len(self._addresses)}", next(iter(self._addresses))
        host = self._start(name, "--seed", seed, "--role", ROLE)
        self._hosts.append(host)
        host.ask("host", shards=self._shards, last_figures=str(self.directory / f"{name}.json"))
        host.ask("up", count=len(self._hosts) + 1)
        return host

    def _coordinator(self) -> Child:
        address = self._until("a coordinator", lambda: self._client.ask("state")["coordinator"])
        return self._addresses[address]

    def _until(self, what: str, condition: Callable[[], Any]) -> Any:
        return self.wait(what, condition, WAIT_S)

    def _total(self, key: str) -> int:
        return sum(host.ask("state")[key] for host in self._hosts)

    def _is_even(self, allocated: int) -> bool:
        counts = [host.ask("state")["shards"] for host in self._hosts]
        return sum(counts) == allocated and max(counts) - min(counts) < 2

    def _fill(self) -> None:
        """Start all entities. Those that a rebalance stops meanwhile need another message."""
        stopped = None

        def all_run() -> bool:
            nonlocal stopped
            before, stopped = stopped, self._total("stopped")
            if stopped != before:
                self._client.ask("fill", WAIT_S, count=self._entities)
            return self._total("entities") == self._entities

        self._until("all entities run", all_run)

    def _leave(self, host: Child) -> None:
        self._hosts.remove(host)
        host.signal(signal.SIGTERM)
        if code := self.wait_end(host, WAIT_S):
            raise NotMeasuredError(f"failed: {host.name} left with exit code {code}")
        last = json.loads((self.directory / f"{host.name}.json").read_text())
        self._left.append(last)
        self.found["leave_hooks_missed"] = last["started"] - last["saved"]

    @contextlib.contextmanager
    def _phase(self, name: str, *, asks: bool = True) -> Iterator[None]:
        for host in self._hosts:
            host.ask("figures")
        if asks:
            self._client.ask("begin_asks", count=self._entities, per_s=self._asks_per_s)
        begun_at, self._left = time.monotonic(), []
        yield
        self.found[f"{name}_s"] = time.monotonic() - begun_at
        if asks:
            outcome = self._client.ask("end_asks")
            self.found[f"{name}_failed_asks"] = outcome["failures"]
            self.found[f"{name}_slowest_ask_s"] = outcome["slowest_s"]
        figures = [*self._left, *(host.ask("figures") for host in self._hosts)]
        self.found[f"{name}_cpu_s"] = sum(each["cpu_s"] for each in figures)
        self.found[f"{name}_peak_mb"] = max(each["peak_bytes"] for each in figures) / 1e6
        for key in ("stall_s", "stall_cpu_s", "collection_s"):
            self.found[f"{name}_{key}"] = max(each[key] for each in figures)
