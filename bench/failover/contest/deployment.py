"""One contestant's replicas and store on emulated hosts, with a process manager."""

from __future__ import annotations

import contextlib
import os
import signal
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from bench.failover.contest import acts, usage
from bench.failover.contest.acts import Act
from bench.failover.hosts_cluster import SIDECAR_READY, container_prefix
from bench.harness.namespaces import Hosts
from bench.harness.processes import Process, ProcessGroup, Tail

STORE_HOST, CLIENT_HOST, HOST_COUNT = 0, 4, 5
REPLICA_HOSTS = {"r1": 1, "r2": 2, "r3": 3}
# PID 1 ignores a signal for which it has no handler, so a shell takes that place.
INIT = ("sh", "-c", '"$@"; exit $?', "init")


class Deployment(ProcessGroup):
    """Three replicas, each with one container per program. `python` has the peer's library.

    Every wait reads the new `acts`, and restarts the programs that have exited.
    """

    poll_s = 0.05

    def __init__(self, directory: Path, hosts: Hosts, python: str) -> None:
        super().__init__(directory)
        self.python = python
        self.addresses = {name: hosts.addresses[host] for name, host in REPLICA_HOSTS.items()}
        self.store_address = hosts.addresses[STORE_HOST]
        self.store_pids: list[int] = []
        self.resources = contextlib.ExitStack()
        self.acts: list[Act] = []
        self._hosts = hosts
        self._tail = Tail(directory / acts.FILE)
        self._commands: dict[str, list[tuple[str, ...]]] = {}
        self._containers: dict[str, list[Process]] = {}
        self._crash_guards: list[Process] = []
        self._stopped: set[str] = set()

    def on_store_host(self) -> contextlib.AbstractContextManager[None]:
        return self._hosts.inside(STORE_HOST)

    def start_postgresql(self) -> str:
        """Start PostgreSQL with fsync, and return the URL of a role without privileges."""
        from tests.support.servers.postgresql import Postgresql

        with self.on_store_host():
            server = Postgresql(tcp=True, durable=True, address=self.store_address)
            self.resources.enter_context(server)
        self.store_pids.append(server.pid)
        return server.url("sslmode=disable")

    def deploy(self, replica: str, *programs: Sequence[str], machine: str = "") -> None:
        """Start a replica. Its first program is the main one, and any others are sidecars.

        The replicas that name the same `machine` share a boot id.
        """
        prefix = self._prefix(replica, machine or replica)
        self._commands[replica] = [(*prefix, *program) for program in programs]
        self._containers[replica] = [self._launch(replica, one) for one in self._commands[replica]]

    def deploy_crash_guard(self, replica: str, program: Sequence[str]) -> None:
        """Start `tenure crash-guard` on a replica's host. No fault sends it a signal."""
        command = (*self._prefix(replica, replica), *program)
        guard = self.spawn(f"{replica}-crash-guard", command)
        self._crash_guards.append(guard)
        self.wait("the crash guard is ready", lambda: SIDECAR_READY in guard.log())

    def _prefix(self, replica: str, machine: str) -> tuple[str, ...]:
        boot_id = self.directory / f"{machine}.boot"
        return (*container_prefix(self._hosts, REPLICA_HOSTS[replica], boot_id), *INIT)

    def _launch(self, replica: str, command: Sequence[str]) -> Process:
        acts.ready_file(self.directory, replica).unlink(missing_ok=True)
        environment = {acts.DIRECTORY: str(self.directory), acts.REPLICA: replica}
        return self.spawn(replica, command, **environment)

    def poll(self) -> None:
        self.acts.extend(map(Act.parse, self._tail.read()))
        for replica, containers in self._containers.items():
            for index, command in enumerate(self._commands[replica]):
                if replica not in self._stopped and not containers[index].running:
                    containers[index] = self._launch(replica, command)

    def acts_since(self, at_s: float) -> list[Act]:
        return [act for act in self.acts if act.at_s >= at_s]

    def pids(self, replica: str) -> list[int]:
        """Return a replica's processes, the main program first, without `unshare` and `INIT`."""
        return _programs_of(self._containers[replica])

    def crash_guard_pids(self) -> list[int]:
        return _programs_of(self._crash_guards)

    def kill(self, replica: str) -> None:
        """Kill a replica's containers. Its host closes their connections."""
        for container in self._containers[replica]:
            if container.running:
                send(usage.family([container.process.pid])[1:2], signal.SIGKILL)
        for container in self._containers[replica]:
            self.wait_end(container)

    def wait_exit(self, replica: str) -> None:
        self.wait_end(self._containers[replica][0])

    @contextlib.contextmanager
    def without_restarts(self, replica: str) -> Iterator[None]:
        self._stopped.add(replica)
        yield
        self._stopped.remove(replica)

    @contextlib.contextmanager
    def cut(self, replica: str, others: Iterable[int]) -> Iterator[None]:
        """Silently drop the packets between a replica and other hosts, in both directions."""
        host = REPLICA_HOSTS[replica]
        links = [(host, other) for other in others if other != host]
        links += [(other, host) for _, other in links]
        for link in links:
            self._hosts.cut(*link)
        yield
        for link in links:
            self._hosts.heal(*link)

    @contextlib.contextmanager
    def blocked(self, instance: str) -> Iterator[None]:
        """Keep an instance in a loop that acts and sleeps, and never returns to its tool."""
        request, block = acts.block_files(self.directory, instance)
        request.touch()
        self.wait("the scheduler blocks", block.exists)
        yield
        block.unlink()

    def close(self) -> None:
        super().close()
        self.resources.close()


def _programs_of(containers: Iterable[Process]) -> list[int]:
    running = [one.process.pid for one in containers if one.running]
    return [pid for root in running for pid in usage.family([root])[2:]]


def send(pids: Iterable[int], number: signal.Signals) -> None:
    """Signal those of the processes that still exist."""
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)
