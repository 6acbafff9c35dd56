"""Strike members whose workers are busy, and count late acts and left-over processes."""

from __future__ import annotations

import argparse
import contextlib
import os
import signal
import sys
import tempfile
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from bench.harness import flags
from bench.harness.cluster import Cluster, Network, links_between
from bench.harness.databases import open_store
from bench.harness.processes import NotSeenError, Tail
from bench.harness.proxies import open_network
from bench.reporting.pages import Page
from bench.reporting.report import Metric, draw, publish
from bench.workers.acts import ACTS, MEMBER, Acts

PAGE = Page("workers.md", "Worker processes", "Their cost, and their behaviour under faults.")
FAULTS = ("kill", "pause", "partition", "deploy")
PRESETS = ("lan", "fast")
SIZES = {"rounds": (13, 1, "rounds for each fault and preset"), "jobs": (4, 1, "clusters at once")}
SUBJECTS = 4  # of `app.py`
TIMEOUT_S = 120.0
LEFT_OVER_S = 10.0
NO_FENCING = "--no-self-fencing"  # the end of a paused member would hide a fault of its helpers


class WorkerCluster(Cluster):
    """Three supervised members that run `app.py`."""

    poll_s = 0.1

    def __init__(self, directory: Path, network: Network, arguments: Sequence[str]) -> None:
        arguments = ["--app", "bench.workers.app:setup", *arguments]
        super().__init__(directory, network, arguments, guarded=True)
        self.restarts = False
        self.acts = Acts()
        self._tail = Tail(directory / "acts")

    def variables(self, host: int, name: str) -> dict[str, str]:
        return super().variables(host, name) | {ACTS: str(self.directory / "acts"), MEMBER: name}

    def poll(self) -> None:
        super().poll()
        self.acts.read(self._tail.read())

    def strike(self, fault: str, *, has_singleton: bool) -> int:
        """Replace a member through a fault, and return the number of processes that it has left.

        A member without the singleton holds no lease, so its successor starts sooner.
        """
        hosts = self._wait_for_acts()
        others = sorted(set(hosts.values()) - {hosts["pump"]})
        name = others[0] if others and not has_singleton else hosts["pump"]
        life = next(each for each in self.running if each.member.name == name)
        links = links_between([life.host], [host for host in self.hosts if host != life.host])
        if fault == "partition":
            self.cut(links)
        else:
            numbers = {"kill": signal.SIGKILL, "pause": signal.SIGSTOP, "deploy": signal.SIGTERM}
            self.signal(life, numbers[fault])
        self._wait_for_acts(without=name)
        if fault == "partition":
            self.heal(links)
        elif fault == "pause":
            self.signal(life, signal.SIGCONT)
        self.wait_end(life.member, TIMEOUT_S)
        with contextlib.suppress(NotSeenError):
            self.wait("its processes end", lambda: not self._processes_of(name), LEFT_OVER_S)
        left = self._processes_of(name)
        for pid in left:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        self.start_one(life.host)
        self.settle(TIMEOUT_S)
        return len(left)

    def _wait_for_acts(self, without: str = "") -> dict[str, str]:
        def all_act() -> bool:
            return sum(member != without for member in self.acts.hosts().values()) == SUBJECTS

        self.wait("every subject acts", all_act, TIMEOUT_S)
        return self.acts.hosts()

    def _processes_of(self, name: str) -> list[int]:
        """Find a member's processes by their environment, which an orphan keeps."""
        marks = {f"{ACTS}={self.directory}/acts".encode(), f"{MEMBER}={name}".encode()}
        found = []
        for pid in filter(str.isdigit, os.listdir("/proc")):
            with contextlib.suppress(OSError):
                if marks <= set(Path("/proc", pid, "environ").read_bytes().split(b"\0")):
                    found.append(int(pid))
        return found


@contextlib.contextmanager
def worker_cluster(directory: Path, store: str, preset: str) -> Iterator[WorkerCluster]:
    """Start a cluster on a PostgreSQL store."""
    arguments = ["--lease", store, "--journal", store, "--preset", preset, NO_FENCING]
    with contextlib.ExitStack() as stack:
        network = open_network(stack, "proxies", 3)
        cluster = stack.enter_context(WorkerCluster(directory, network, arguments))
        cluster.start()
        yield cluster


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--faults", type=flags.names(FAULTS), help=", ".join(FAULTS))
    parser.add_argument("--presets", type=flags.names(PRESETS), help=", ".join(PRESETS))
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    rounds = sizes["rounds"]
    rows = []
    with (
        tempfile.TemporaryDirectory() as directory,
        open_store("postgresql", Path(directory)) as store,
        ThreadPoolExecutor(sizes["jobs"]) as threads,
    ):
        cells = {
            f"{fault}, {preset}": threads.submit(_repeat, fault, preset, store.new_url(), rounds)
            for preset in arguments.presets or PRESETS
            for fault in arguments.faults or FAULTS
        }
        for name, cell in cells.items():
            late, left, failures = cell.result()
            for what, values in (("late acts", late), ("left-over processes", left)):
                metric = Metric(f"{name}: {what}", target=0, by_worst=True, is_guard=True)
                rows.append(metric.row(values, rounds, failures))
    draw("bench worker-faults", rows, with_p95=False)
    if arguments.results is not None:
        given = flags.spelled(arguments, "faults", "presets", "quick", *SIZES)
        PAGE.write(arguments.results, "Faults", f"python -m bench worker-faults{given}", rows)
    return publish(arguments.json, "worker-faults", sizes, rows)


def _repeat(
    fault: str, preset: str, store: str, rounds: int
) -> tuple[list[int], list[int], list[str]]:
    """Return the late acts and left-over processes of each round, and why any round is missing."""
    late: list[int] = []
    left: list[int] = []
    try:
        with (
            tempfile.TemporaryDirectory() as directory,
            worker_cluster(Path(directory), store, preset) as cluster,
        ):
            for number in range(rounds):
                left.append(cluster.strike(fault, has_singleton=number % 2 == 0))
                late.append(cluster.acts.late - sum(late))
                print(f"{fault}, {preset}: {number + 1} of {rounds}", file=sys.stderr)
    except NotSeenError as error:
        print(error, file=sys.stderr)
        return late, left, [str(error).partition("\n")[0]]
    return late, left, []
