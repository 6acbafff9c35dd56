"""`python -m bench failover --separate-hosts`: failover when no peer shares the member's kernel.

Every round starts a cluster, waits until it has settled, and injects one fault into the member that
hosts the singleton, the shard coordinator and an entity. Rounds mostly wait, so they run
concurrently. Only one cluster starts at a time, and none during a failover that takes milliseconds.
"""

from __future__ import annotations

import argparse
import contextlib
import queue
import sys
import tempfile
import threading
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from bench.failover.config import Config
from bench.failover.hosts_app import SINGLETON, TICK_S
from bench.failover.hosts_cluster import CrashGuard, HostedCluster
from bench.harness.etcd import EtcdServer
from bench.harness.facts import boottime_s
from bench.harness.namespaces import Hosts, NotPossibleError, can_make_networks
from bench.harness.processes import NotSeenError
from bench.harness.steps import longest_gap_s
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, Samples
from downing.strategies import StoreDecides, Strategy, WitnessMajority
from node.network.transport.cluster_key import generate_file
from node.testkit.campaigns.failover import SETTLE_PROBES

FAULTS = {
    "supervised": "Process killed under the supervisor",
    "killed": "Process killed, no supervisor",
    "container": "Container killed",
    "sidecar": "Container killed, crash guard in a sidecar",
    "sibling": "Container killed, crash guard in a sibling",
    "lost": "Machine lost",
    "majority": "Most machines lost at once",
}
CRASH_GUARDS: dict[str, CrashGuard] = {"sidecar": "sidecar", "sibling": "sibling"}
PROVEN = ("supervised", *CRASH_GUARDS)  # A surviving process has the kernel's proof of the exit.
SUPERVISED = ("container", *PROVEN)
LEVELS = {"none": "none", "downing": "downing", "lease": "downing+lease"}
PRESETS = ("lan", "fast")
STRATEGIES = ("keep-majority", "witness-majority", "store")
# By preset: how long the callers of an entity may wait after any fault of one member, with a store.
REPLY_TARGETS_S = {"lan": 5.0, "fast": 2.2}
ROUNDS, JOBS, JOBS_MAX = 3, 8, 24
FAILOVER_TIMEOUT_S = 120.0
SOAK_ASKS = 4  # per member, entity and tick
CONNECTIONS_MAX = 1000  # for all clusters that run side by side
PAGE = Page(
    "failover-hosts.md",
    "Failover between separate hosts",
    "[Benchmarks](../../docs/benchmarks.md#members-on-separate-machines) describes the method.",
)


@dataclass(frozen=True)
class Cell:
    """One cell of the table. A `config` replaces the preset, and has no targets for the gaps."""

    preset: str
    fault: str
    level: str
    config: Config | None = None
    downing: str | None = None

    @property
    def timings(self) -> Config:
        return self.config or _config_of(self.preset, self.downing)

    @property
    def strategy(self) -> Strategy | None:
        return self.timings.settings(LEVELS[self.level]).strategy()

    @property
    def applies(self) -> bool:
        """Whether a successor is expected. Without a store, a minority stays down."""
        is_store = isinstance(self.strategy, StoreDecides)
        return self.fault != "majority" or self.level == "none" or is_store or self.bootstraps

    @property
    def bootstraps(self) -> bool:
        """Whether the survivors exit, and start a new cluster through the store after a restart."""
        return self.fault == "majority" and isinstance(self.strategy, WitnessMajority)

    @property
    def discovers_through_store(self) -> bool:
        """Whether the members find each other as they do with `--store`."""
        return self.bootstraps or (self.level == "lease" and self.config is None)

    def metric(self, what: str) -> str:
        return f"{self.preset}_{self.fault}_{self.level}_{what}_s".replace("-", "_")

    @property
    def target_s(self) -> float | None:
        """The upper bound of the gap, if it has one."""
        if self.config is not None:
            return None
        if self.fault in PROVEN:
            return 0.5
        if self.downing not in (None, "keep-majority"):
            return None
        if self.preset == "fast":
            return {"downing": 3.0, "lease": 5.0}.get(self.level)
        return 5.0 if self.level == "downing" else None

    @property
    def reply_target_s(self) -> float | None:
        """The upper bound of the time without a reply from an entity, if it has one."""
        if self.fault in PROVEN:
            return self.target_s
        is_default = self.level == "lease" and self.config is None and self.downing is None
        return REPLY_TARGETS_S[self.preset] if is_default and self.fault != "majority" else None

    def metrics(self) -> list[Metric]:
        overlap_s = None if self.level == "none" else 0.0
        return [
            Metric(self.metric("singleton"), "s", target=self.target_s),
            Metric(self.metric("entity"), "s", target=self.target_s),
            Metric(self.metric("reply"), "s", target=self.reply_target_s, by_worst=True),
            Metric(self.metric("overlap"), "s", target=overlap_s, by_worst=True, is_guard=True),
        ]


class Site:
    """The hosts of `jobs` clusters, and the lease store and key that they share."""

    def __init__(self, directory: Path, hosts: Hosts, nodes: int, store: str) -> None:
        self.quiet = threading.Lock()  # held while a cluster starts
        self._directory = directory
        self.hosts = hosts
        self._store = store
        self.key = directory / "cluster.key"
        generate_file(self.key)
        self._free: queue.SimpleQueue[range] = queue.SimpleQueue()
        for first in range(1, len(hosts.addresses), nodes):  # host 0 has the store
            self._free.put(range(first, first + nodes))

    @contextlib.contextmanager
    def cluster(self) -> Iterator[HostedCluster]:
        """Yield a cluster on free hosts, before its start."""
        numbers = self._free.get_nowait()
        directory = Path(tempfile.mkdtemp(prefix="c", dir=self._directory))
        try:
            with HostedCluster(directory, self.hosts, numbers) as cluster:
                yield cluster
        finally:
            self._free.put(numbers)

    def flags(
        self, preset: str, level: str, lease: str = "", downing: str | None = None
    ) -> list[str]:
        return self.flags_of(_config_of(preset, downing), level, lease)

    def flags_of(self, config: Config, level: str, lease: str = "") -> list[str]:
        return [*config.flags(LEVELS[level], lease or self._store), "--cluster-key", str(self.key)]


def _config_of(preset: str, downing: str | None) -> Config:
    return Config(values={"preset": preset} | ({"downing": downing} if downing else {}))


@contextlib.contextmanager
def open_site(jobs: int, nodes: int, store: str = "sqlite") -> Iterator[Site]:
    """Create the hosts and start the store. Raises `NotPossibleError`."""
    if not can_make_networks():
        raise NotPossibleError("separate hosts need root, iproute2 and util-linux")
    with contextlib.ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="tenure-hosts-")))
        hosts = stack.enter_context(Hosts(1 + jobs * nodes))
        url = f"sqlite://{directory}/leases.db"
        if store == "etcd":
            address, prefix = hosts.addresses[0], hosts.prefix(0)
            server = EtcdServer(directory, "etcd", 2379, 2380, address=address, prefix=prefix)
            stack.callback(server.kill)
            server.start([server])
            with hosts.inside(0):
                server.wait()
            url = server.url.replace("http", "etcd")
        elif store == "postgresql":
            url = stack.enter_context(open_database(hosts))("leases")
        yield Site(directory, hosts, nodes, url)


@contextlib.contextmanager
def open_database(hosts: Hosts) -> Iterator[Callable[[str], str]]:
    """Run PostgreSQL, with fsync, on host 0. Raises `NotPossibleError`.

    Yields a function that creates a database with the given name, and returns its URL.
    """
    from tests.support.servers.postgresql import Postgresql, find_programs

    if find_programs() is None:
        raise NotPossibleError("PostgreSQL is missing: run tests/support/install.sh postgresql")
    with contextlib.ExitStack() as stack:
        with hosts.inside(0):
            server = Postgresql(tcp=True, durable=True, address=hosts.addresses[0])
            stack.enter_context(server)
            server.ask(f"ALTER SYSTEM SET max_connections = {CONNECTIONS_MAX}")
            server.restart()

        def create(name: str) -> str:
            server.ask(f"CREATE DATABASE {name} OWNER app")
            return f"{server.url().removesuffix('app')}{name}?sslmode=disable"

        yield create


def measure(site: Site, cell: Cell, phase: float) -> dict[str, float]:
    """Run one round. `phase`, from 0 to 1, places the fault between two renewals of a lease."""
    config = cell.timings
    settings, flags = config.settings(), site.flags_of(config, cell.level)
    with site.cluster() as cluster:
        with site.quiet:
            flags += ["--processes", "1"] if cell.fault in SUPERVISED or cell.bootstraps else []
            flags += ["--discovery", "lease"] if cell.discovers_through_store else []
            guard = CRASH_GUARDS.get(cell.fault)
            cluster.start(flags, guard=guard)
        settle_s = SETTLE_PROBES * settings.gossip().probe_interval_s
        cluster.wait_until(boottime_s() + settle_s + phase * settings.lease_ttl_s / 3)
        with site.quiet if cell.fault in PROVEN else contextlib.nullcontext():
            cluster.poll()
            count = len(cluster.addresses) // 2 + 1 if cell.fault == "majority" else 1
            victims = [f"m{number}" for number in range(count)]
            host = cluster.latest()[SINGLETON].node
            if cell.discovers_through_store and host not in victims:  # any can be the first
                victims[-1] = host
            old = {name: one for name, one in cluster.latest().items() if one.node in victims}
            if SINGLETON not in old or len(old) < 2:
                raise NotSeenError(f"only {sorted(old)} run on {victims}")
            inject = {
                "supervised": cluster.kill_supervised,
                "lost": cluster.lose,
                "majority": cluster.lose,
            }
            fault_at_s = boottime_s()
            for victim in victims:
                inject.get(cell.fault, cluster.kill)(victim)

            def has_moved() -> bool:
                return all(cluster.latest()[name] is not one for name, one in old.items())

            timeout_s = max(FAILOVER_TIMEOUT_S, config.takeover_limit_s)
            cluster.wait("the successors run", has_moved, timeout_s)
            moved_at_s = boottime_s()
            cluster.wait("replies", lambda: _have_replies(cluster, victims, moved_at_s))
        gaps = {name: cluster.latest()[name].steps[0] - one.steps[-1] for name, one in old.items()}
        singleton_s = gaps.pop(SINGLETON)
        return {
            cell.metric("singleton"): singleton_s,
            cell.metric("entity"): max(gaps.values()),
            cell.metric("reply"): max(
                _longest_wait_s(times, fault_at_s) for times in _reply_times(cluster, victims)
            ),
            cell.metric("overlap"): cluster.steps.overlap_s(),
        }


def _reply_times(cluster: HostedCluster, victims: Sequence[str]) -> list[list[float]]:
    """Return the times of the replies of each entity to each other member, over its restarts."""
    found: dict[tuple[str, str], list[float]] = {}
    for one in cluster.replies.instances.values():
        if one.node not in victims:
            found.setdefault((one.node, one.subject), []).extend(one.steps)
    return list(found.values())


def _have_replies(cluster: HostedCluster, victims: Sequence[str], since_s: float) -> bool:
    return all(max(times) > since_s for times in _reply_times(cluster, victims))


def _longest_wait_s(times: Sequence[float], fault_at_s: float) -> float:
    """Return the longest time between two replies, from the last one before the fault."""
    return longest_gap_s(times, max(at_s for at_s in times if at_s < fault_at_s))


def measure_all(site: Site, cells: Sequence[Cell], rounds: int, jobs: int) -> list[Row]:
    """Run the rounds of all cells, `jobs` at a time, and return their rows."""
    samples = Samples()
    pool = ThreadPoolExecutor(jobs)
    try:
        with report.progress("rounds", len(cells) * rounds) as advance:
            started = [
                (cell, pool.submit(measure, site, cell, (number + 0.5) / rounds))
                for number in range(rounds)
                for cell in cells
            ]
            for cell, future in started:
                names = [metric.name for metric in cell.metrics()]
                samples.expect(*names)
                try:
                    for name, value in future.result().items():
                        samples.add(name, value)
                except (NotSeenError, ProcessLookupError) as error:
                    print(f"{cell}: {error}", file=sys.stderr)
                    samples.fail(error, *names)
                advance()
    finally:
        pool.shutdown(cancel_futures=True)
    return samples.rows([metric for cell in cells for metric in cell.metrics()])


def soak(site: Site, cell: Cell, nodes: int, for_s: float) -> list[Row]:
    """Keep a cluster under load without a fault, and count what it took for one."""
    with site.cluster() as cluster:
        cluster.start(site.flags_of(cell.timings, cell.level), asks=SOAK_ASKS)
        cluster.wait_until(boottime_s() + for_s)
        events = cluster.events()
        singletons = cluster.steps.by_subject()[SINGLETON]
        load = f"{for_s:g} s with {nodes * nodes * SOAK_ASKS / TICK_S:,.0f} asks per second offered"
        found = {
            Metric("members_downed", "", load, 0): sum(not p.running for p in cluster.processes),
            Metric("singleton_restarts", target=0): len(singletons) - 1,
            Metric("overlap_s", "s", target=0, is_guard=True): cluster.steps.overlap_s(),
            Metric("unreachable", note="summed over all members"): events["unreachable"],
            Metric("suspensions", note="losses of contact"): events["authority_lost"],
            Metric("longest_pause_s", "s", "between two steps of the singleton"): max(
                longest_gap_s(one.steps) for one in singletons
            ),
        }
        return [metric.row([value], 1) for metric, value in found.items()]


def tables(cells: Sequence[Cell], rows: Sequence[Row]) -> list[str]:
    """Return one Markdown table per preset, with the median gaps as `singleton / entity`."""
    medians = {row.metric: row.median for row in rows}

    def shown(cell: Cell) -> str:
        gaps = [medians.get(cell.metric(what)) for what in ("singleton", "entity")]
        return " / ".join("-" if s is None else f"{s:.{1 + (s < 1)}f}" for s in gaps) + " s"

    levels = [level for level in LEVELS if any(cell.level == level for cell in cells)]
    found = []
    for preset in dict.fromkeys(cell.preset for cell in cells):
        heads = [LEVELS[level].replace("+", " + ") for level in levels]
        lines = [[f"Fault (preset `{preset}`)", *heads], ["---"] * (len(levels) + 1)]
        lines += (
            [FAULTS[fault], *(shown(Cell(preset, fault, each)) for each in levels)]
            for fault in dict.fromkeys(cell.fault for cell in cells)
        )
        found.append("\n".join(f"| {' | '.join(line)} |" for line in lines))
    return found


def run(arguments: argparse.Namespace) -> int:
    """Run the table or, with `--soak-s`, the last of the given presets and levels under load."""
    levels = [level for level in arguments.levels if level in LEVELS] or ["lease"]
    presets, faults, nodes = arguments.presets, arguments.separate_hosts, arguments.nodes
    rounds = 1 if arguments.quick else arguments.rounds or ROUNDS
    if config := arguments.config:
        presets = (config.settings().preset,)
    cells = [
        Cell(preset, fault, each, config, arguments.downing)
        for preset in presets
        for fault in faults
        for each in levels
    ]
    cells = [cell for cell in cells if cell.applies]
    if not cells:
        remedy = "pass --downing witness-majority or --downing store"
        print(f"this strategy stops without its majority: {remedy}", file=sys.stderr)
        return 2
    jobs = 1 if arguments.soak_s else min(arguments.jobs or JOBS, JOBS_MAX, len(cells) * rounds)
    try:
        with open_site(jobs, nodes, arguments.store) as site:
            if arguments.soak_s:
                rows = soak(site, cells[-1], nodes, arguments.soak_s)
            else:
                rows = measure_all(site, cells, rounds, jobs)
    except (NotPossibleError, NotSeenError) as error:
        print(error, file=sys.stderr)
        return 1
    report.draw("bench failover --separate-hosts", rows, with_p95=False)
    lead = [] if arguments.soak_s else tables(cells, rows)
    print("\n\n".join(lead))
    if arguments.out is not None:
        section = "Load without faults" if arguments.soak_s else "Gaps of the singleton / an entity"
        if arguments.downing:
            section += f", strategy {arguments.downing}, preset {' and '.join(presets)}"
        if CRASH_GUARDS.keys() & set(faults):
            section += ", with the crash guard"
        command = " ".join(["python -m bench", *sys.argv[1:]])
        PAGE.write(arguments.out, section, command, rows, lead=lead)
    settings = {
        "presets": presets, "faults": faults, "levels": levels, "rounds": rounds, "nodes": nodes,
        "store": arguments.store, "jobs": jobs, "soak_s": arguments.soak_s,
        "config": config and config.path, "downing": arguments.downing,
    }  # fmt: skip
    return report.publish(arguments.json, "failover-hosts", settings, rows)
