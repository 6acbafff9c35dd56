"""Run the *cells* of the failover benchmark, one level and fault each, in parallel processes.

Partitions use network namespaces or proxies with crash evidence off. Other faults use loopback.
"""

from __future__ import annotations

import multiprocessing
import random
import signal
import sys
import tempfile
from collections import deque
from collections.abc import Callable, Generator, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from pathlib import Path

from bench.failover.rounds import PAUSES, Rounds, Samples
from bench.harness.cluster import NO_PROOF, Cluster, LoopbackNetwork, NamespaceNetwork, Network
from bench.harness.namespaces import Hosts, NotPossibleError
from bench.harness.ports import free_ports
from bench.harness.processes import NotSeenError
from bench.harness.proxies import OneWayProxies, ProxyNetwork
from bench.harness.stores import EtcdOfOne, SqliteFile, Store
from bench.harness.subject import BLOCK, SENT, SHARDED, WORK_EVERY, WORK_EVERY_S

UNDER_LEASE = ("lease", "lease+guard")
CUT = ("partition", "partition-store", "one-way", "store-cut-host")
STORE_CUT = ("partition-store", "store-cut-host")
CLUSTERS_MAX = 3
LEAVE_WORK_EVERY_S = 0.005
"""A leave takes about 20 ms, so measuring its gap and losses needs more frequent messages."""


@dataclass(frozen=True, slots=True)
class Cell:
    """The parameters of one cell. `network` is the mechanism for partitions."""

    level: str
    fault: str
    rounds: int
    nodes: int
    ttl_s: float
    store: str
    network: str
    sharded: bool
    seed: int

    @property
    def applies(self) -> bool:
        """False for a store fault if there is no store, or none that can be partitioned."""
        if self.fault in STORE_CUT:
            return self.level in UNDER_LEASE and self.store != "sqlite" and not self.sharded
        return self.level in UNDER_LEASE or self.fault != "store-outage"

    @property
    def needs_quiet(self) -> bool:
        """Whether the gap is so short that another cell's process starts would distort it."""
        return self.fault == "leave" or (self.fault == "crash" and self.level != "lease")


def measure_all(
    cells: Sequence[Cell], jobs: int, one_more: Callable[[], None]
) -> Generator[tuple[Cell, Samples | NotPossibleError]]:
    """Yield each finished cell, running `jobs` at a time and calling `one_more` after each round.

    Closing the generator stops the running cells. Raises RuntimeError if a cell's process dies.
    """
    yield from _measure_beside([cell for cell in cells if cell.needs_quiet], 1, one_more)
    yield from _measure_beside([cell for cell in cells if not cell.needs_quiet], jobs, one_more)


def _measure_beside(
    cells: Sequence[Cell], jobs: int, one_more: Callable[[], None]
) -> Generator[tuple[Cell, Samples | NotPossibleError]]:
    # A pool could neither report rounds nor let a terminated worker stop its members.
    context = multiprocessing.get_context("spawn")
    waiting = deque(cells)
    running: dict[Connection, tuple[Cell, BaseProcess]] = {}
    try:
        while waiting or running:
            while waiting and len(running) < jobs:
                cell = waiting.popleft()
                ours, theirs = context.Pipe(duplex=False)
                with theirs:
                    started = context.Process(target=_work, args=(cell, theirs))
                    started.start()
                running[ours] = (cell, started)
            ready = wait(running)
            for pipe in [pipe for pipe in running if pipe in ready]:
                cell, process = running[pipe]
                try:
                    told = pipe.recv()
                except EOFError:
                    about = f"{cell.fault} at level {cell.level}"
                    raise RuntimeError(f"the process that measured {about} died") from None
                if told is None:
                    one_more()
                    continue
                process.join()
                del running[pipe]
                pipe.close()
                yield cell, told
    finally:
        for _, process in running.values():
            process.terminate()
        for pipe, (_, process) in running.items():
            process.join()
            pipe.close()


def _work(cell: Cell, pipe: Connection) -> None:
    """Run one cell, sending None after each round and then the outcome."""
    endings = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)

    def end(number: int, _frame: object) -> None:
        # Ctrl-C arrives from the terminal and again from the parent; cleanup must survive both.
        for ending in endings:
            signal.signal(ending, lambda *_: None)
        sys.exit(128 + number)

    for ending in endings:
        signal.signal(ending, end)
    try:
        pipe.send(_measure(cell, lambda: pipe.send(None)))
    except NotPossibleError as error:
        pipe.send(error)


def _measure(cell: Cell, one_more: Callable[[], None]) -> Samples:
    """All rounds of one cell; a cluster that gave up is replaced a few times."""
    dice = random.Random(f"failover {cell.seed} {cell.level} {cell.fault}")
    samples = Samples()
    work_every_s = LEAVE_WORK_EVERY_S if cell.fault == "leave" else WORK_EVERY_S
    done = 0
    for _ in range(CLUSTERS_MAX):
        if done >= cell.rounds:
            break
        with ExitStack() as stack:
            directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="tenure-")))
            network, store = _places(stack, cell, directory)
            sent = directory / "sent"
            cluster = stack.enter_context(
                Cluster(
                    directory,
                    network,
                    _flags(cell, store),
                    spare=len(network.addresses) - cell.nodes,
                    guarded=cell.level == "lease+guard",
                    environment={
                        SENT: str(sent),
                        WORK_EVERY: f"{work_every_s:g}",
                        BLOCK: f"{PAUSES['pause-mid'] * cell.ttl_s:g}",
                        SHARDED: "1" if cell.sharded else "",
                    },
                )
            )
            rounds = Rounds(
                cluster, cell.fault, cell.ttl_s, store, sent, dice, samples, sharded=cell.sharded
            )
            try:
                cluster.start()
                while done < cell.rounds:
                    rounds.run()
                    done += 1
                    one_more()
            except NotSeenError as error:
                print(f"{cell.fault} at level {cell.level}: {error}", file=sys.stderr)
                samples.failures.append(str(error).splitlines()[0])
                done += 1
                one_more()
    return samples


def _places(stack: ExitStack, cell: Cell, directory: Path) -> tuple[Network, Store | None]:
    """Where the members of a cell run, and the store of its leases: an etcd is the last host."""
    etcd = cell.level in UNDER_LEASE and cell.store == "etcd"
    count = cell.nodes + etcd
    free = free_ports(2 * count)
    ports = [free[2 * host : 2 * host + 2] for host in range(count)]
    hosts = None
    network: Network
    if cell.fault not in CUT:
        network = LoopbackNetwork([control for control, _ in ports])
    elif cell.network == "proxies":
        network = ProxyNetwork(ports, stack.enter_context(OneWayProxies(ports)))
    else:
        hosts = stack.enter_context(Hosts(count))
        network = NamespaceNetwork(hosts)
    if not etcd:
        return network, SqliteFile(directory / "leases.db") if cell.level in UNDER_LEASE else None
    try:
        return network, stack.enter_context(EtcdOfOne(directory, hosts, cell.nodes, ports[-1]))
    except RuntimeError as error:
        raise NotPossibleError(str(error)) from error


def _flags(cell: Cell, store: Store | None) -> list[str]:
    proof = NO_PROOF if cell.fault == "crash-unproven" else ()
    if store is None:
        return ["--protection", cell.level, *proof]
    lease = ["--lease", store.url, "--lease-ttl-s", f"{cell.ttl_s:g}"]
    return ["--protection", "downing+lease", *lease, *proof]
