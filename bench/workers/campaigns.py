"""Run seeded campaigns of faults side by side, each on a cluster of its own. Requires root."""

from __future__ import annotations

import argparse
import contextlib
import random
import shutil
import sys
import tempfile
import threading
from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

from bench.harness import flags
from bench.harness.databases import Store
from bench.harness.etcd import EtcdServer
from bench.harness.namespaces import Hosts, NotPossibleError, can_make_networks
from bench.harness.processes import NotSeenError
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, draw, publish
from bench.workers.containers import STORE_HOST, ContainerCluster, Containers
from bench.workers.faults import PRESETS
from node.network.transport.cluster_key import generate_file

SIZES = {
    "rounds": (4, 1, "times that each cluster meets each fault"),
    "clusters": (2, 1, "clusters for each preset, which all run at once"),
}
MEMBERS = 3
STORE = "postgresql"
CONNECTIONS_MAX = 500


Measure = tuple[str, str, list[int]]  # a name, a note, and a count for each fault that must be 0


@dataclass
class BaseCampaign(ABC):
    """The faults of one cluster, and the counts of those that it has recovered from."""

    preset: str
    seed: int
    faults: Sequence[str]
    is_sabotaged: bool = False
    counts: list[Counter[str]] = field(default_factory=list)
    failures: list[str] = field(default_factory=list)

    @property
    def name(self) -> str:
        return f"{self.preset}-{self.seed}"

    @abstractmethod
    def cluster(
        self, directory: Path, network: Containers, arguments: Sequence[str], rng: random.Random
    ) -> ContainerCluster:
        """Return the cluster, which has not started yet."""

    def run(
        self, directory: Path, network: Containers, arguments: Sequence[str], stop: threading.Event
    ) -> None:
        directory.mkdir()
        rng = random.Random(f"{self.preset} {self.seed}")
        with self.cluster(directory, network, arguments, rng) as cluster:
            try:
                cluster.start()
                for number, fault in enumerate(self.faults, 1):
                    if stop.is_set():
                        return
                    self.counts.append(counts := cluster.inject(fault))
                    progress = f"{directory.name}, {number} of {len(self.faults)}"
                    print(f"{progress}: {fault} {dict(+counts)}", file=sys.stderr)
            except NotSeenError as error:
                print(f"{directory.name}, {cluster.acts.late} late acts: {error}", file=sys.stderr)
                self.failures.append(str(error).partition("\n")[0])


def run_all(campaigns: Sequence[BaseCampaign], directory: Path, store: str = STORE) -> None:
    """Run the campaigns at once, with the default protection. Raises `NotPossibleError`."""
    if not can_make_networks():
        raise NotPossibleError("containers need root, iproute2 and util-linux")
    key = directory / "cluster.key"
    generate_file(key)
    arguments = ["--cluster-key", str(key)]
    if store != "postgresql":  # which also holds the journal
        arguments += ["--journal", f"sqlite://{directory}/journal.db"]
    stop = threading.Event()
    with (
        Hosts(1 + MEMBERS * len(campaigns)) as hosts,
        _open_store(store, hosts, directory) as new_url,
        ThreadPoolExecutor(len(campaigns)) as threads,
    ):
        started = [
            threads.submit(
                campaign.run,
                directory / campaign.name,
                Containers(hosts, range(1 + MEMBERS * index, 1 + MEMBERS * (index + 1))),
                [*arguments, "--cluster-name", campaign.name, "--store", new_url()],
                stop,
            )
            for index, campaign in enumerate(campaigns)
        ]
        try:
            for each in started:
                each.result()
        finally:
            stop.set()  # after Ctrl-C, each cluster finishes only its current fault


@contextlib.contextmanager
def _open_store(kind: str, hosts: Hosts, directory: Path) -> Iterator[Callable[[], str]]:
    """Run a store on its host. Yield a function that returns the URL for another cluster."""
    with contextlib.ExitStack() as stack:
        with hosts.inside(STORE_HOST):
            new_url = _start_store(kind, hosts.addresses[STORE_HOST], directory, stack)
        yield new_url


def _start_store(
    kind: str, address: str, directory: Path, stack: contextlib.ExitStack
) -> Callable[[], str]:
    from tests.support.servers.apiserver import ApiServer
    from tests.support.servers.postgresql import Postgresql

    if kind == "sqlite":
        return Store(directory, None).new_url
    if kind == "postgresql":
        server = stack.enter_context(Postgresql(tcp=True, address=address))
        server.ask(f"ALTER SYSTEM SET max_connections = {CONNECTIONS_MAX}")
        server.restart()
        return Store(directory, server).new_url
    if kind == "etcd":
        etcd = EtcdServer(directory, "etcd", 2379, 2380, address=address)
        stack.callback(etcd.kill)
        etcd.start([etcd])
        etcd.wait()
        return lambda: etcd.url.replace("http", "etcd")
    api = stack.enter_context(ApiServer(directory, address))
    url = api.store_url(api.token_file("member", api.service_token()))
    return lambda: url


@dataclass(frozen=True)
class Command:
    """A benchmark that runs campaigns. `sabotage` names what `--sabotage` uses."""

    name: str
    page: Page
    faults: Sequence[str]
    campaign: Callable[[str, int, Sequence[str], bool], BaseCampaign]
    measures: Callable[[Sequence[Counter[str]]], Iterable[Measure]]
    sabotage: str
    stores: Sequence[str] = (STORE,)

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument("--faults", type=flags.names(self.faults), help=", ".join(self.faults))
        parser.add_argument("--presets", type=flags.names(PRESETS), help=", ".join(PRESETS))
        parser.add_argument("--store", choices=self.stores, help=f"the lease store ({STORE})")
        text = "of each preset's first cluster (0)"
        parser.add_argument("--seed", type=int, default=0, help=text)
        text = f"test the checker with {self.sabotage}"
        parser.add_argument("--sabotage", action="store_true", help=text)
        flags.add_sizes(parser, SIZES)
        flags.add_outputs(parser, results=True)

    def run(self, arguments: argparse.Namespace) -> int:
        sizes = flags.chosen_sizes(arguments, SIZES)
        kinds, presets = arguments.faults or self.faults, arguments.presets or PRESETS
        if arguments.store == "sqlite":  # no partition cuts a file off
            kinds = [kind for kind in kinds if kind != "outage"]
        faults = list(kinds) * sizes["rounds"]
        campaigns = [
            self.campaign(
                preset, seed, random.Random(seed).sample(faults, len(faults)), arguments.sabotage
            )
            for preset in presets
            for seed in range(arguments.seed, arguments.seed + sizes["clusters"])
        ]
        directory = Path(tempfile.mkdtemp(prefix=f"tenure-{self.name}-"))
        try:
            run_all(campaigns, directory, arguments.store or STORE)
        except NotPossibleError as error:
            shutil.rmtree(directory)
            print(error, file=sys.stderr)
            return 1
        cells = [(preset, fault) for preset in presets for fault in kinds]
        rows = [row for preset, fault in cells for row in self.rows(campaigns, preset, fault)]
        draw(f"bench {self.name}", rows, with_p95=False)
        if arguments.results is not None:
            names = ("store", "faults", "presets", "seed", "sabotage", "quick", *SIZES)
            command = f"python -m bench {self.name}{flags.spelled(arguments, *names)}"
            section = self.sabotage.capitalize() if arguments.sabotage else "Faults"
            section += f", with {arguments.store}" if arguments.store else ""
            self.page.write(arguments.results, section, command, rows)
        code = publish(arguments.json, self.name, sizes | {"seed": arguments.seed}, rows)
        if code:
            print(f"the logs and acts are in {directory}", file=sys.stderr)
        else:
            shutil.rmtree(directory)
        return code

    def rows(self, campaigns: Sequence[BaseCampaign], preset: str, fault: str) -> Iterator[Row]:
        own = [campaign for campaign in campaigns if campaign.preset == preset]
        expected = sum(campaign.faults.count(fault) for campaign in own)
        failures = [failure for campaign in own for failure in campaign.failures]
        found = [
            counts
            for campaign in own
            for name, counts in zip(campaign.faults, campaign.counts, strict=False)
            if name == fault
        ]
        for what, note, values in self.measures(found):
            metric = Metric(f"{fault}, {preset}: {what}", "", note, 0, by_worst=True, is_guard=True)
            yield metric.row(values, expected, failures)
