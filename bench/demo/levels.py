"""The second part of `make demo`: the same fault at each of the three protection levels.

As root the host is partitioned; otherwise it is paused. Timeouts are shortened to keep the demo
brief, whereas `python -m bench failover` uses the defaults.
"""

from __future__ import annotations

import itertools
import signal
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

from rich.console import Console
from rich.live import Live
from rich.table import Table
from rich.text import Text

from bench.harness.cluster import Cluster, LoopbackNetwork, NamespaceNetwork, Network, links_between
from bench.harness.namespaces import Hosts, can_make_networks
from bench.harness.ports import free_ports
from bench.harness.steps import Instance, spans_of, total_overlap_s
from node.system.history import boottime_s

NODES = 3
FAULT_S, AFTER_S = 11.0, 5.0
CELLS = 60
SHORT = (
    *("--preset", "local", "--hand-over-timeout-s", "2"),
    *("--lease-ttl-s", "3", "--acquire-retry-interval-s", "1"),
)
FAST_DOWNING = ("--contact-s", "1", "--down-after-s", "2")
COLOURS = ("cyan", "magenta", "yellow", "green")
IDLE, ACTS, TWO = "·", "█", "▓"


@dataclass
class Level:
    """One protection level, its cluster and the time of its fault."""

    name: str
    cluster: Cluster
    fault_s: float = 0.0

    def spans(self) -> list[tuple[Instance, list[tuple[float, float]]]]:
        """Return each instance's intervals of activity since a second before the fault."""
        found = []
        for one in self.cluster.steps.instances.values():
            spans = spans_of(one.steps_from(self.fault_s - 1.0))
            if spans:
                found.append((one, spans))
        return found

    def bar(self, now_s: float) -> Text:
        """Draw which instance ran when."""
        text = Text()
        spans = self.spans()
        for cell in range(CELLS):
            at_s = self.fault_s - 1.0 + (cell + 0.5) * (FAULT_S + AFTER_S + 1.0) / CELLS
            acting = [
                place
                for place, (_, each) in enumerate(spans)
                if any(begin - 0.15 <= at_s <= end + 0.15 for begin, end in each)
            ]
            if at_s > now_s:
                text.append(" ")
            elif len(acting) > 1:
                text.append(TWO, "bold red")
            elif acting:
                text.append(ACTS, COLOURS[acting[0] % len(COLOURS)])
            else:
                text.append(IDLE, "dim")
        return text

    def gap_s(self) -> float:
        """Return the longest time in which no instance started a step."""
        steps = sorted(
            at_s
            for one in self.cluster.steps.instances.values()
            for at_s in one.steps_from(self.fault_s - 1.0)
        )
        return max((b - a for a, b in itertools.pairwise(steps)), default=FAULT_S)

    def overlap_s(self) -> float:
        return total_overlap_s([spans for _, spans in self.spans()])


def play(console: Console, directory: Path) -> list[tuple[str, float, float]]:
    """Run the comparison. Return each level's name, gap and overlap. Raises `NotSeenError`."""
    with ExitStack() as stack:
        levels = _start(stack, directory)
        cuts = can_make_networks()
        fault = "isolated by a network partition" if cuts else "paused with SIGSTOP"
        console.print(Text("Part 2: three clusters, one per protection level.", "bold"))
        console.print(f"In each, the singleton's host is {fault} for {FAULT_S:g} s.")
        timings = f"Timings: {' '.join(SHORT)}; with downing, {' '.join(FAST_DOWNING)}."
        console.print(Text(timings, "dim"))
        for level in levels:
            level.cluster.settle()
        _poll(levels, 1.0)
        recoveries = [_inject_fault(level, cuts=cuts) for level in levels]
        with Live(console=console, auto_refresh=False, transient=True) as live:
            _watch(levels, FAULT_S, live, console)
            for recover in recoveries:
                recover()
            _watch(levels, AFTER_S, live, console)
        console.print(_table(levels))
        return [(level.name, level.gap_s(), level.overlap_s()) for level in levels]


def _start(stack: ExitStack, directory: Path) -> list[Level]:
    flags = {
        "none": ("--protection", "none"),
        "downing": FAST_DOWNING,
        "downing + lease": ("--lease", f"sqlite://{directory}/leases.db", *FAST_DOWNING),
    }
    hosts = stack.enter_context(Hosts(NODES * len(flags))) if can_make_networks() else None
    levels = []
    for place, (name, own) in enumerate(flags.items()):
        network: Network
        if hosts is not None:
            network = NamespaceNetwork(hosts, range(place * NODES, (place + 1) * NODES))
        else:
            network = LoopbackNetwork(free_ports(NODES))
        home = directory / str(place)
        home.mkdir()
        cluster = stack.enter_context(Cluster(home, network, [*SHORT, *own]))
        for host in cluster.hosts:
            cluster.start_one(host)
        levels.append(Level(name, cluster))
    return levels


def _inject_fault(level: Level, *, cuts: bool) -> Callable[[], object]:
    """Inject the fault and return the function that ends it."""
    cluster = level.cluster
    life = cluster.life_of(cluster.acting() or cluster.settle())
    if not cuts:
        level.fault_s = cluster.signal(life, signal.SIGSTOP)
        return lambda: cluster.signal(life, signal.SIGCONT)
    links = links_between([life.host], [host for host in cluster.hosts if host != life.host])
    level.fault_s = cluster.cut(links)
    return lambda: cluster.heal(links)


def _poll(levels: Sequence[Level], seconds: float) -> None:
    until_s = boottime_s() + seconds
    while boottime_s() < until_s:
        for level in levels:
            level.cluster.poll()
        time.sleep(0.05)


def _watch(levels: Sequence[Level], seconds: float, live: Live, console: Console) -> None:
    until_s = boottime_s() + seconds
    while boottime_s() < until_s:
        _poll(levels, 0.2)
        if console.is_terminal:
            live.update(_table(levels), refresh=True)


def _table(levels: Sequence[Level]) -> Table:
    table = Table(box=None, padding=(0, 1))
    for title in ("Level", "Timeline, from 1 s before the fault", "Gap", "Overlap"):
        table.add_column(title)
    now_s = boottime_s()
    for level in levels:
        overlap_s = level.overlap_s()
        two = Text(f"{overlap_s:.1f} s", "bold red") if overlap_s > 0 else Text("none", "green")
        table.add_row(level.name, level.bar(now_s), f"{level.gap_s():.1f} s", two)
    table.caption = f"{ACTS} one instance (a colour each)   {TWO} two instances   {IDLE} none"
    return table
