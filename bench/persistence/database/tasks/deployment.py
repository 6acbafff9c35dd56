"""Start one side: its store and producer on one emulated host, and each worker on another."""

from __future__ import annotations

import json
import os
import signal
import sys
import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING

from bench.harness import programs
from bench.harness.child import Child
from bench.harness.environments import NotAvailableError, Peer, interpreter_of
from bench.harness.namespaces import Hosts, can_make_networks
from bench.harness.processes import Process, ProcessGroup, Tail
from bench.persistence.database.sides import create_keys
from bench.persistence.database.tasks import task
from bench.persistence.database.workloads import RECOMMENDED
from bench.persistence.timing import TIMEOUT_S
from node.settings.loader import flag_name

if TYPE_CHECKING:
    from tests.support.servers.postgresql import Postgresql

TENURE, CELERY, PROCRASTINATE = "tenure", "celery", "procrastinate"
QUEUES = {
    CELERY: Peer(name=CELERY, requirement="celery[redis]>=5.7,<5.8 hiredis"),
    PROCRASTINATE: Peer(
        name=PROCRASTINATE, requirement="procrastinate>=3.12,<3.13 psycopg[binary]>=3.3,<4"
    ),
}
POOLS = {TENURE: ("threads", "processes"), CELERY: ("processes",), PROCRASTINATE: ("threads",)}
"""Where a side runs blocking tasks. Only computing tasks use any pool but the first."""

PORT = 25520
# A member cannot prove the crash of a process in another PID namespace.
CONTAINER = ("setpriv", "--pdeathsig", "KILL", "unshare", "--pid", "--mount-proc", "--kill-child")


def interpreters_of(queues: Sequence[str], envs: Path) -> dict[str, Path]:
    """Return each side's Python, installing the queues if necessary. Raises `NotAvailableError`."""
    from tests.support.servers.postgresql import find_programs

    if not (can_make_networks() and programs.find("unshare") and programs.find("setpriv")):
        raise NotAvailableError(
            "task queues are measured on emulated hosts: run as root on Linux, "
            "with iproute2 and util-linux installed"
        )
    if find_programs() is None:
        raise NotAvailableError("PostgreSQL is missing: run tests/support/install.sh postgresql")
    if CELERY in queues and programs.find("redis-server") is None:
        raise NotAvailableError("Celery needs Redis: run tests/support/install.sh redis-server")
    pythons = {TENURE: Path(sys.executable)}
    for name in queues:
        print(f"{name}: preparing its environment in {envs}", file=sys.stderr)
        pythons[name] = interpreter_of(QUEUES[name], envs).absolute()
    return pythons


@contextmanager
def deploy(side: str, python: Path, directory: Path) -> Iterator[Deployment]:
    """Yield a side that is ready for tasks. Meanwhile, this thread is on the store's host."""
    for name in (task.GATE, task.READY):
        (directory / name).touch()
    program = (str(python), "-m", f"{__package__}.{side}_app")
    with (
        Hosts(1 + task.WORKERS) as hosts,
        hosts.inside(0),
        Deployment(directory, hosts) as deployment,
    ):
        url = deployment.start_redis() if side == CELERY else deployment.start_postgresql()
        if side == TENURE:
            deployment.start_tenure(program, url)
        else:
            deployment.start_queue(program, url)
        yield deployment


class Deployment(ProcessGroup):
    """The processes of one side. `producer` exists once the side has started."""

    poll_s = 0.05
    producer: Child

    def __init__(self, directory: Path, hosts: Hosts) -> None:
        super().__init__(directory)
        self._hosts = hosts
        self._workers: list[Process] = []
        self._has_coordinator = False
        self._postgresql: Postgresql | None = None
        self._servers = ExitStack()

    def start_postgresql(self) -> str:
        """Return the URL of a server with fsync."""
        from tests.support.servers.postgresql import Postgresql

        server = Postgresql(tcp=True, durable=True, address=self._hosts.addresses[0])
        self._postgresql = self._servers.enter_context(server)
        return server.url("sslmode=disable")

    def start_redis(self) -> str:
        """Return the URL of a server that syncs its log once a second."""
        address = self._hosts.addresses[0]
        flags = ["--bind", address, "--protected-mode", "no", "--dir", str(self.directory)]
        flags += ["--appendonly", "yes", "--appendfsync", "everysec", "--save", ""]
        server = self.spawn("redis", [str(programs.find("redis-server")), *flags])
        self.wait("Redis listens", lambda: "Ready to accept" in server.log())
        return f"redis://{address}"

    def start_tenure(self, program: Sequence[str], url: str) -> None:
        """Start supervised members with the production settings, and then their client."""
        self._has_coordinator = True
        cluster_key, client_key = create_keys(self.directory)
        addresses = self._hosts.addresses[1:]
        seeds = [f"{address}:{PORT}" for address in addresses]
        member = [sys.executable, "-m", "node", "--app", f"{program[-1]}:setup", "--processes", "1"]
        member += ["--store", url, "--cluster-key", cluster_key, "--port", str(PORT)]
        for host, address in enumerate(addresses, 1):
            history = self.directory / f"worker{host}.history"
            settings = RECOMMENDED | {"host": address, "history": history}
            flags = [f"{flag_name(setting)}={value}" for setting, value in settings.items()]
            self._start_worker([*member, *flags], url)
        self._wait_for_workers()
        self._start_producer([*program, client_key, *seeds], url)

    def start_queue(self, program: Sequence[str], url: str) -> None:
        """Start the producer first, because it creates any tables that the workers need."""
        self._start_producer([*program, "produce"], url)
        for number in range(task.WORKERS):
            self._start_worker([*program, "work", f"worker{number}"], url)
        self._wait_for_workers()

    def analyze(self) -> None:
        """Update PostgreSQL's statistics, so that no plan depends on when autovacuum last ran."""
        if self._postgresql is not None:
            self._postgresql.ask("\\connect app\nANALYZE;")

    def cpu_s(self) -> float:
        """Return the CPU time so far of the producer, the workers and the store."""
        roots = [each.process.pid for each in self.processes]
        if self._postgresql is not None:
            roots.append(self._postgresql.pid)
        return tree_cpu_s(roots)

    def kill_worker(self) -> None:
        """Kill one container: for tenure that of the shard coordinator, which is its worst case."""
        self._kill(self._coordinator() if self._has_coordinator else self._workers[0])

    def close(self) -> None:
        with self._servers:
            try:
                for worker in self._workers:
                    self._kill(worker)
            finally:
                super().close()

    def _coordinator(self) -> Process:
        """Return the member that last started the application's only singleton."""
        starts = {
            line["at_s"]: worker
            for worker in self._workers
            for line in map(json.loads, Tail(self.directory / f"{worker.name}.history").read())
            if line["event"] == "started" and line["singleton"]
        }
        return starts[max(starts)]

    def _kill(self, worker: Process) -> None:
        """`unshare` outlives its child, which in turn ends only once the container is empty."""
        for pid in _children_by_parent()[worker.process.pid] if worker.running else ():
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
            self.wait_end(worker)

    def _start_worker(self, command: Sequence[str], url: str) -> None:
        host = 1 + len(self._workers)
        contained = [*self._hosts.prefix(host), *CONTAINER, *self._variables(url), *command]
        self._workers.append(self.spawn(f"worker{host}", contained))

    def _wait_for_workers(self) -> None:
        ready = self.directory / task.READY
        self.wait("the workers", lambda: len(ready.read_text().split()) >= task.WORKERS, TIMEOUT_S)

    def _start_producer(self, command: Sequence[str], url: str) -> None:
        self.producer = Child([*self._variables(url), *command], self.directory / "producer.log")
        self.processes.append(self.producer)
        self.producer.reply(TIMEOUT_S)

    def _variables(self, url: str) -> list[str]:
        return ["env", f"{task.DIRECTORY}={self.directory}", f"{task.STORE}={url}"]


def tree_cpu_s(roots: Sequence[int]) -> float:
    """Return the CPU time of processes and their descendants, with ended threads and children.

    `facts.cpu_s` would flatter tenure, because it misses the thread of each finished job.
    """
    children = _children_by_parent()
    pending = list(roots)
    total_s = 0.0
    while pending:
        pid = pending.pop()
        pending += children[pid]
        with suppress(OSError):  # The process has ended, so its parent has its time.
            # This is the id that clock_getcpuclockid returns, which Python does not offer.
            total_s += time.clock_gettime(~pid << 3 | 2)
            total_s += sum(map(int, _stat(pid)[13:15])) / os.sysconf("SC_CLK_TCK")
    return total_s


def _children_by_parent() -> defaultdict[int, list[int]]:
    children = defaultdict(list)
    for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
        with suppress(OSError, IndexError):
            children[int(_stat(pid)[1])].append(pid)
    return children


def _stat(pid: int) -> list[bytes]:
    return Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()
