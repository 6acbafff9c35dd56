"""Start the processes of one side of a comparison, on a database of its own."""

from __future__ import annotations

import os
import subprocess
import sys
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from bench.harness import environments
from bench.harness.child import Child
from bench.harness.databases import Store
from bench.harness.facts import cpu_s
from bench.harness.ports import free_port
from bench.harness.processes import ROOT
from bench.persistence.database.workloads import NARROWED, PRODUCTION_MEMBERS, RECOMMENDED
from node.settings.loader import flag_name

DBOS = environments.Peer(name="dbos", requirement="dbos>=3.9,<3.10")
PACKAGE = "bench.persistence.database"


@dataclass(frozen=True, slots=True)
class Side:
    """`server` is the pid of PostgreSQL's first process."""

    caller: Child
    members: list[Child]
    server: int

    def measure(self, workload: str, for_s: float) -> tuple[float, dict[str, float]]:
        """Return the rate, and the µs of CPU that each part used per request."""
        if workload not in NARROWED:  # the warm-up of the full workload has created its rows
            self.caller.ask("prepare", workload=workload)
        parts = {"caller": [self.caller.process.pid], "database": _children(self.server)}
        if self.members:
            parts["member"] = [member.process.pid for member in self.members]
        before = {part: _times(pids) for part, pids in parts.items()}
        figures = self.caller.measure(workload, for_s)
        used = {}
        for part, then in before.items():
            used_s = sum(now - then[pid] for pid, now in _times(list(then)).items())
            used[part] = 1e6 * used_s / figures["count"]
        return figures["rate"], used


def start(name: str, store: Store, peers: Path, stack: ExitStack) -> Side:
    """The caller's first reply says that it is ready. Raises `NotAvailableError` for a peer."""

    def child(role: str, *command: str) -> Child:
        started = Child(command, store.directory / f"{name}-{role}.log")
        stack.callback(started.kill)
        return started

    assert store.server is not None
    server = int((store.server.folder / "data/postmaster.pid").read_text().split()[0])
    url, python = store.new_url(), [sys.executable, "-m"]
    if name == "dbos":
        interpreter = environments.interpreter_of(DBOS, peers)
        command = DBOS.command(interpreter, "bench.persistence.peers.dbos")
        return Side(child("caller", *command, url), [], server)
    if name in ("sql", "transaction"):
        return Side(child("caller", *python, f"{PACKAGE}.sql", url, name), [], server)
    cluster_key, client_key = create_keys(store.directory)
    if name == "embedded":
        return Side(child("caller", *python, f"{PACKAGE}.jobs", url, cluster_key), [], server)
    if name.startswith("release"):
        python = [*_on_release(store.directory / name), *python]
    application = "messages" if name == "release" else name.removeprefix("release_")
    module = f"{PACKAGE}.{application}"
    count = PRODUCTION_MEMBERS if application == "production" else 1
    flags = ["--store", url, "--cluster-key", cluster_key]
    flags += [f"{flag_name(setting)}={value}" for setting, value in RECOMMENDED.items()]
    if name.startswith("release"):  # whose defaults may differ
        flags += ["--protection", "downing+lease", "--downing", "witness-majority"]
    keys = [client_key]
    if application == "bytecodes":
        # Counting slows the member so much that it could lose a lease.
        flags = ["--found", "--journal", url]
        keys = []
    ports = [str(free_port()) for _ in range(count)]
    member = [*python, "node", *flags, "--app", f"{module}:setup"]
    members = [child(f"member-{port}", *member, "--port", port) for port in ports]
    for each in members if count > 1 else ():
        each.reply()  # all are up, so the first calls spread the shards
    caller = child("caller", *python, f"{PACKAGE}.caller", module, f"127.0.0.1:{ports[0]}", *keys)
    return Side(caller, members, server)


@cache
def create_keys(directory: Path) -> tuple[str, str]:
    """Return the paths of a cluster key and a client key, which all sides of a run share."""
    cluster_key = str(directory / "cluster.key")
    client_key = str(directory / "client.key")
    keygen = [sys.executable, "-m", "node", "keygen", "--cluster-key", cluster_key]
    for command in (keygen, [*keygen, "--client-key", client_key]):
        subprocess.run(command, cwd=ROOT, check=True, capture_output=True)
    return cluster_key, client_key


def _on_release(directory: Path) -> list[str]:
    from tests.compat import release

    directory.mkdir()
    variables = release.environment(release.extract(directory, release.LATEST))
    return ["env", *(f"{name}={value}" for name, value in variables.items())]


def server_cpu_s(server: int) -> float:
    """Return PostgreSQL's CPU time, with that of ended processes such as vacuum workers."""
    running_s = sum(_times(_children(server)).values())
    ended = Path(f"/proc/{server}/stat").read_bytes().rpartition(b")")[2].split()[13:15]
    return running_s + sum(map(int, ended)) / os.sysconf("SC_CLK_TCK")


def _children(parent: int) -> list[int]:
    found = []
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):
            if int(stat.read_bytes().rpartition(b")")[2].split()[1]) == parent:
                found.append(int(stat.parent.name))
    return found


def _times(pids: list[int]) -> dict[int, float]:
    times = {}
    for pid in pids:
        with suppress(OSError):  # a worker of the server has ended
            times[pid] = cpu_s(pid)
    return times
