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
from collections.abc import Callable, Generator, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from pathlib import Path

from bench.failover.config import Config
from bench.failover.rounds import PAUSES, CellSamples, FailoverRounds
from bench.harness.cluster import NO_PROOF, Cluster, NamespaceNetwork, Network
from bench.harness.namespaces import NotPossibleError
from bench.harness.ports import free_ports
from bench.harness.proxies import ProxyNetwork, open_network
from bench.harness.rounds import run_rounds
from bench.harness.stores import SingleEtcd, SqliteFile, Store
from bench.harness.subject import BLOCK, SENT, SHARDED, WORK_EVERY, WORK_EVERY_S
from node.settings.model import LEASED_LEVEL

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
    config: Config = field(default_factory=Config)

    @property
    def protection(self) -> str:
        return LEASED_LEVEL if self.level in UNDER_LEASE else self.level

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
) -> Generator[tuple[Cell, CellSamples | NotPossibleError]]:
    """Yield each finished cell, running `jobs` at a time and calling `one_more` after each round.

    Closing the generator stops the running cells. Raises RuntimeError if a cell's process dies.
    """
    yield from _measure_parallel([cell for cell in cells if cell.needs_quiet], 1, one_more)
    yield from _measure_parallel([cell for cell in cells if not cell.needs_quiet], jobs, one_more)


def _measure_parallel(
    cells: Sequence[Cell], jobs: int, one_more: Callable[[], None]
) -> Generator[tuple[Cell, CellSamples | NotPossibleError]]:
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
                    received = pipe.recv()
                except EOFError:
                    about = f"{cell.fault} at level {cell.level}"
                    raise RuntimeError(f"the process that measured {about} died") from None
                if received is None:
                    one_more()
                    continue
                process.join()
                del running[pipe]
                pipe.close()
                yield cell, received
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


def _measure(cell: Cell, one_more: Callable[[], None]) -> CellSamples:
    rng = random.Random(f"failover {cell.seed} {cell.level} {cell.fault}")
    samples = CellSamples()

    @contextmanager
    def open_rounds() -> Iterator[FailoverRounds]:
        with tempfile.TemporaryDirectory(prefix="tenure-") as name, ExitStack() as stack:
            directory = Path(name)
            network, store = _network_and_store(stack, cell, directory)
            sent = directory / "sent"
            environment = {
                SENT: str(sent),
                WORK_EVERY: f"{LEAVE_WORK_EVERY_S if cell.fault == 'leave' else WORK_EVERY_S:g}",
                BLOCK: f"{PAUSES['pause-mid'] * cell.ttl_s:g}",
                SHARDED: "1" if cell.sharded else "",
            }
            flags = _flags(cell, store, directory)
            with Cluster(
                directory, network, flags, spare=len(network.addresses) - cell.nodes,
                guarded=cell.level == "lease+guard", environment=environment,
            ) as cluster:  # fmt: skip
                yield FailoverRounds(
                    cluster, rng, samples, cell.fault, cell.ttl_s, store, sent, cell.sharded
                )

    run_rounds(cell.rounds, CLUSTERS_MAX, open_rounds, lambda _done: one_more())
    return samples


def _network_and_store(stack: ExitStack, cell: Cell, folder: Path) -> tuple[Network, Store | None]:
    """An etcd store runs on an extra, last host of the network."""
    etcd = cell.level in UNDER_LEASE and cell.store == "etcd"
    kind = cell.network if cell.fault in CUT else "loopback"
    network = open_network(stack, kind, cell.nodes + etcd)
    if not etcd:
        return network, SqliteFile(folder / "leases.db") if cell.level in UNDER_LEASE else None
    hosts = network.hosts if isinstance(network, NamespaceNetwork) else None
    ports = network.ports[-1] if isinstance(network, ProxyNetwork) else free_ports(2)
    try:
        return network, stack.enter_context(SingleEtcd(folder, hosts, cell.nodes, ports))
    except RuntimeError as error:
        raise NotPossibleError(str(error)) from error


def _flags(cell: Cell, store: Store | None, folder: Path) -> list[str]:
    """A later flag wins. Without a store, a strategy that needs one gets a file."""
    flags = cell.config.flags(cell.protection, store.url if store else f"sqlite://{folder}/vote.db")
    if store is not None:
        flags += ["--lease-ttl-s", f"{cell.ttl_s:g}"]
    if cell.fault == "crash-unproven" or cell.fault in CUT:
        flags += NO_PROOF
    return flags
