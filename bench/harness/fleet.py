"""The cluster of the size benchmark: members that host entities, and optionally a client."""

from __future__ import annotations

import signal
import sys
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from bench.harness.child import Child, NotMeasuredError
from bench.harness.facts import boottime_s
from bench.harness.processes import ProcessGroup
from bench.harness.steps import StepsFile

APP = "bench.harness.sharding_app:setup"
ROLE = "host"
SHARDS = 256
READY_S = 60.0
END_S = 30.0
# How long no shard may move before the cluster counts as settled. With an uneven distribution,
# the wait must exceed the rebalancing interval.
EVEN_S, STILL_S = 0.5, 3.0


class Node(Child):
    """A member running `bench.harness.sharding_app`."""

    address = ""

    def shards(self, type_name: str) -> list[int]:
        return list(self.ask("state")[type_name]["here"])


class Fleet(ProcessGroup):
    """Members with the extra `flags`. The first is the seed; with `client` it hosts nothing."""

    poll_s = 0.05

    def __init__(
        self, directory: Path, type_name: str, *, flags: Sequence[str] = (), client: bool = True
    ) -> None:
        super().__init__(directory)
        self.hosts: list[Node] = []
        self.steps = StepsFile(directory / "steps")
        self._type = type_name
        self._flags = list(flags)
        self._role = ROLE if client else None
        self._all: list[Node] = []
        self.first = self._start("client" if client else "h0", hosts=not client)

    def start_host(self) -> Node:
        return self._start(f"h{len(self._all)}", hosts=True)

    def _start(self, name: str, *, hosts: bool) -> Node:
        command = [sys.executable, "-m", "node", "--app", APP, "--port", "0", "--loop", "uvloop"]
        command += ["--log-level", "warning", "--name", name, *self._flags]
        command += ["--seed", self.first.address] if self._all else ["--found"]
        if hosts and self._role is not None:
            command += ["--role", self._role]
        node = Node(command, self.directory / f"{name}.log")
        self._all.append(node)
        self.processes.append(node)
        node.address = node.reply(READY_S)["ready"]["address"]
        setup: dict[str, Any] = {"type_name": self._type, "shard_count": SHARDS, "role": self._role}
        if hosts:
            node.ask("host", steps=str(self.directory / "steps"), **setup)
            self.hosts.append(node)
        else:
            node.ask("proxy", **setup)
        return node

    def all_up(self) -> None:
        """Wait until all running members see each other."""
        running = [node for node in self._all if node.running]
        for node in running:
            node.ask("up", count=len(running))

    def kill(self, host: Node) -> float:
        """Kill a host and return the time just before the signal."""
        at_s = host.signal(signal.SIGKILL)
        self.hosts.remove(host)
        self.wait_end(host, END_S)
        self.steps.killed(host.address, at_s)
        return at_s

    def counts(self) -> dict[str, int]:
        """Return the number of shards that each host reports."""
        return {host.address: len(host.shards(self._type)) for host in self.hosts}

    def coordinator(self) -> str | None:
        """Return the coordinator's address as known to the first host."""
        address: str | None = self.hosts[0].ask("state")[self._type]["coordinator"]
        return address

    def settle(self, *, shards: int = SHARDS, timeout_s: float = READY_S) -> dict[str, int]:
        """Wait until `shards` shards are hosted and none has moved recently. Return the counts."""
        since_s, last = boottime_s(), self.counts()
        until_s = since_s + timeout_s
        while True:
            is_even = max(last.values()) - min(last.values()) < 2
            still_s = EVEN_S if is_even else STILL_S
            if sum(last.values()) == shards and boottime_s() - since_s >= still_s:
                return last
            if boottime_s() > until_s:
                raise NotMeasuredError(f"failed: the shards did not settle: {last}")
            time.sleep(self.poll_s)
            if (now := self.counts()) != last:
                since_s, last = boottime_s(), now
