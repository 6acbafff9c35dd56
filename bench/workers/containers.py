"""Members in containers, which a campaign of faults strikes one at a time. Requires root.

A host is a network namespace. A container is a PID namespace on a host, so no peer has the kernel's
evidence of a crash.
"""

from __future__ import annotations

import contextlib
import os
import random
import signal
import sys
from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path

from bench.harness.cluster import NO_SEEDS, PORT, Life, NamespaceNetwork, links_between
from bench.harness.facts import boottime_s
from bench.harness.namespaces import Hosts
from bench.harness.processes import Process
from bench.workers.faults import WorkerCluster

STORE_HOST = 0
_CONTAINER = ("setpriv", "--pdeathsig", "KILL", "unshare", "--pid", "--mount-proc", "--kill-child")
# The init outlives its child. Otherwise the kernel would end a killed member's workers for it.
_INIT = ("sh", "-c", '"$@"; code=$?; sleep 1; exit $code', "init")
INIT_DEPTH, MAIN_DEPTH = 1, 2  # generations below `unshare`


class Containers(NamespaceNetwork):
    """Runs each command in a container of its own, and accepts exit reports."""

    def __init__(self, hosts: Hosts, numbers: range) -> None:
        super().__init__(hosts, numbers)
        self.numbers = numbers

    def command(self, host: int, program: Sequence[str] = ("node",)) -> Sequence[str]:
        number = self.numbers[host]
        container = [*self.hosts.prefix(number), *_CONTAINER, *_INIT]
        address = ["--host", self.hosts.addresses[number], "--port", str(PORT)]
        return [*container, sys.executable, "-m", *program, *address]


class ContainerCluster(WorkerCluster, ABC):
    """Three members that find each other through the store. A third of them are supervised."""

    def __init__(
        self,
        directory: Path,
        network: Containers,
        arguments: Sequence[str],
        *,
        preset: str,
        rng: random.Random,
    ) -> None:
        self._flags = [*arguments, "--preset", preset]
        super().__init__(directory, network, [*self._flags, NO_SEEDS])
        self._containers = network
        self._preset = preset
        self._rng = rng
        self._victim: int | None = None  # the host on which only the fault starts members

    @abstractmethod
    def inject(self, fault: str) -> Counter[str]:
        """Strike a member, wait until the cluster is whole again, and count what has happened."""

    def start_one(self, host: int) -> Life:
        self.guarded = self._rng.random() < 1 / 3
        return super().start_one(host)

    def poll(self) -> None:
        """Restart the members that have exited, as a kubelet does."""
        super().poll()
        running = {life.host for life in self.running}
        for host in {life.host for life in self.lives} - running - {self._victim}:
            self.start_one(host)

    def _partitioned(self, life: Life) -> contextlib.AbstractContextManager[None]:
        """Isolate the host from its peers, and in half of the cases from the store."""
        numbers = self._containers.numbers
        own = numbers[life.host]
        others = [number for number in numbers if number != own]
        others += [STORE_HOST] if self._rng.random() < 0.5 else []
        return self._isolated(own, others)

    @contextlib.contextmanager
    def _isolated(self, number: int, others: Sequence[int]) -> Iterator[None]:
        """Drop the traffic between one namespace and the others."""
        hosts = self._containers.hosts
        with contextlib.ExitStack() as repairs:
            for link in links_between([number], others):
                hosts.cut(*link)
                repairs.callback(hosts.heal, *link)
            yield

    def _sleep(self, low_s: float, high_s: float) -> None:
        self.wait_until(boottime_s() + self._rng.uniform(low_s, high_s))


def send_to_member(life: Life, number: signal.Signals) -> None:
    send(life.member, MAIN_DEPTH + life.is_guarded, number)


def send(container: Process, depth: int, number: signal.Signals) -> None:
    """Signal the descendant that is `depth` generations down, unless it has exited."""
    if container.running:
        pid = container.process.pid
        with contextlib.suppress(FileNotFoundError, ProcessLookupError, IndexError):
            for _ in range(depth):
                pid = int(Path(f"/proc/{pid}/task/{pid}/children").read_text().split()[0])
            os.kill(pid, number)
