"""`python -m bench gossip processes`: run the membership experiments with real processes.

Implementations take turns, with a new cluster each time. As root, everything runs in a private
network namespace.
"""

from __future__ import annotations

import argparse
import random
import sys
import tempfile
import tomllib
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from bench.gossip.processes_cluster import Cluster, Side
from bench.gossip.processes_experiments import GIVEN_UP, QUICK, Lengths, Run
from bench.gossip.processes_metrics import EXPERIMENTS, Experiment
from bench.gossip.results import TITLES, add_experiment_flag, write_section
from bench.harness import flags
from bench.harness.environments import CACHE, NotAvailableError, Peer, interpreter_of
from bench.harness.namespaces import own_network
from bench.harness.processes import ROOT
from bench.reporting import plots, report
from bench.reporting.report import Row, Samples

OURS = Side(name="tenure", text="pidfd")
NEVER = Side(name="tenure, links only", text="links", arguments=("--crash-evidence", "never"))
PEERS = {"kinship": ("local", "lan")}
"""The measured presets of each peer."""
LEGEND = (
    "tenure uses the `lan` preset. pidfd: the shared kernel proves crashes. links: "
    "`crash_evidence=never`, so only closed and refused connections reveal a crash."
)
PLOTTED = {
    "R1": ("r1_all_s", "s", "kill -9 until all survivors detect it (median)"),
    "R2": ("r2_suspect_s", "s", "Pause until the first suspicion (median)"),
    "R4": ("r4_bytes_per_s", "B/s", "Idle traffic per member, with all headers"),
}
"""The plotted sample, its unit and the plot's title, by experiment."""


def add_arguments(parser: argparse.ArgumentParser) -> None:
    add_experiment_flag(parser, EXPERIMENTS)
    parser.add_argument(
        "--members", type=flags.sizes(3), metavar="N,…", help="cluster sizes (25; 10 for R7)"
    )
    parser.add_argument("--rounds", type=flags.above(0), metavar="K", help="rounds per size")
    parser.add_argument("--peer", choices=tuple(PEERS), help="also measure this library")
    parser.add_argument("--seed", type=int, default=1, help="random seed for faults (1)")
    parser.add_argument(
        "--envs", type=Path, default=CACHE, metavar="DIR", help=f"peer environments ({CACHE})"
    )
    flags.add_quick(parser)
    flags.add_outputs(parser, results=True)


@dataclass(frozen=True, slots=True)
class _Cell:
    """One implementation at one cluster size."""

    side: Side
    members: int
    samples: Samples


def run(arguments: argparse.Namespace) -> int:
    try:
        # Install first: the private network cannot reach a package index.
        peers = _peer_sides(arguments.peer, arguments.envs)
    except NotAvailableError as error:
        print(f"gossip processes: {error}", file=sys.stderr)
        return 1
    rows: list[Row] = []
    with own_network() as is_own:
        settings: dict[str, object] = {
            "preset": "lan",
            "protection": "none",
            "own_network": is_own,
            "peer": arguments.peer,
            "seed": arguments.seed,
            "quick": arguments.quick,
        }
        where = "a private network namespace" if is_own else "the shared loopback"
        for name in arguments.experiment:
            experiment = EXPERIMENTS[name]
            sizes = arguments.members or experiment.members
            rounds = arguments.rounds or (1 if arguments.quick else experiment.rounds)
            settings[name] = {"members": sizes, "rounds": rounds}
            cells = _measure(name, experiment, sizes, rounds, peers, arguments)
            found = [
                row
                for cell in cells
                for metric in experiment.metrics
                if (row := metric.summarize(cell.side, cell.samples, cell.members, rounds))
            ]
            report.draw(f"gossip processes, {TITLES[name]}: {rounds} rounds, {where}", found)
            rows += found
            if arguments.results is not None:
                notes = [f"{rounds} rounds per cell, in {where}. {LEGEND}"]
                command = _command(name, arguments)
                write_section(arguments.results, name, command, found, _plot(name, cells), notes)
    return report.publish(arguments.json, "gossip processes", settings, rows)


def _measure(
    name: str,
    experiment: Experiment,
    sizes: Sequence[int],
    rounds: int,
    peers: Sequence[Side],
    arguments: argparse.Namespace,
) -> list[_Cell]:
    """Measure every implementation at every size."""
    sides = [OURS, *([NEVER] if experiment.evidence_cell else []), *peers]
    cells = [_Cell(side, members, Samples()) for members in sizes for side in sides]
    rng = random.Random(arguments.seed)
    lengths = QUICK if arguments.quick else Lengths()
    turns = [
        (cell, min(experiment.per_cluster, rounds - done))
        for members in sizes
        for done in range(0, rounds, experiment.per_cluster)
        for cell in cells
        if cell.members == members
    ]
    with report.progress(TITLES[name], len(turns)) as advance:
        for cell, count in turns:
            with (
                tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory,
                Cluster(cell.side, Path(directory), cell.members) as cluster,
            ):
                try:
                    experiment.measure(Run(cluster, count, rng, lengths, cell.samples))
                except GIVEN_UP as error:
                    print(error, file=sys.stderr)
                    cell.samples.fail(error)
            advance()
    return cells


def _peer_sides(peer: str | None, environments: Path) -> list[Side]:
    """Return one side per preset of the peer. Raises `NotAvailableError`."""
    if peer is None:
        return []
    python = interpreter_of(Peer(name=peer, requirement=_requirement(peer)), environments)
    return [
        Side(
            name=f"{peer} {preset}",
            prefix=f"{peer}_{preset}_",
            text=f"preset {preset}",
            command=(str(python), "-m", f"bench.gossip.peers.{peer}", preset),
        )
        for preset in PEERS[peer]
    ]


def _requirement(peer: str) -> str:
    """Return the peer's version range from the `bench` extra."""
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    extra: list[str] = project["optional-dependencies"]["bench"]
    return next(line for line in extra if line.startswith(peer))


def _plot(name: str, cells: Sequence[_Cell]) -> str | None:
    sample, unit, title = PLOTTED[name]
    metric = next(one for one in EXPERIMENTS[name].metrics if sample in (one.sample, one.name))
    groups: dict[str, dict[str, float]] = {}
    for cell in cells:
        median = metric.row(cell.samples.values.get(sample, []), 0).median
        if median is not None:
            groups.setdefault(f"N={cell.members}", {})[cell.side.name] = median
    return plots.bars(title, unit, groups, metric.target)


def _command(name: str, arguments: argparse.Namespace) -> str:
    words = [f"python -m bench gossip processes --experiment {name}"]
    if arguments.members:
        words.append(f"--members {','.join(map(str, arguments.members))}")
    options = {flag: getattr(arguments, flag) for flag in ("rounds", "peer")}
    words += [f"--{flag} {value}" for flag, value in options.items() if value]
    return " ".join(words)
