"""Start the processes of one side of a comparison, on a database of its own."""

from __future__ import annotations

import sys
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from pathlib import Path

from bench.harness import environments
from bench.harness.child import Child
from bench.harness.facts import cpu_s
from bench.harness.ports import free_port
from bench.persistence.stores import Store

DBOS = environments.Peer(name="dbos", requirement="dbos>=2,<3")
PACKAGE = "bench.persistence.database"


@dataclass(frozen=True, slots=True)
class Side:
    """`server` is the pid of PostgreSQL's first process."""

    caller: Child
    member: Child | None
    server: int

    def measure(self, workload: str, for_s: float) -> tuple[float, dict[str, float]]:
        """Return the rate, and the µs of CPU that each part used per request."""
        parts = {"caller": [self.caller.process.pid], "database": _children(self.server)}
        if self.member is not None:
            parts["member"] = [self.member.process.pid]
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
        return Side(child("caller", *command, url), None, server)
    if name in ("sql", "jobs"):
        return Side(child("caller", *python, f"{PACKAGE}.{name}", url), None, server)
    if name == "release":
        python = [*_on_release(store.directory / name), *python]
    module = f"{PACKAGE}.{'methods' if name == 'methods' else 'messages'}"
    port = str(free_port())
    flags = ["--port", port, "--found", "--journal", url, "--protection", "downing"]
    member = child("member", *python, "node", *flags, "--app", f"{module}:setup")
    caller = child("caller", *python, f"{PACKAGE}.caller", module, f"127.0.0.1:{port}")
    return Side(caller, member, server)


def _on_release(directory: Path) -> list[str]:
    from tests.compat import release

    directory.mkdir()
    variables = release.environment(release.extract(directory, release.LATEST))
    return ["env", *(f"{name}={value}" for name, value in variables.items())]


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
