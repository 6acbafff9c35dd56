"""`python -m bench sharding`: entity overhead, rolling restarts, crashes and lease loss."""

from __future__ import annotations

import argparse
import statistics
import sys
import tempfile
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path

from bench.harness import flags, stalls
from bench.harness.child import NotMeasuredError
from bench.harness.processes import NotSeenError
from bench.reporting import report
from bench.reporting.report import Samples, shown
from bench.sharding import costs, faults
from bench.sharding.results import METRICS, PAGE

PARTS = tuple(METRICS)


@dataclass(frozen=True, slots=True, kw_only=True)
class Extent:
    """The size of a run. `timings` are flags for the parts in which no ask may fail."""

    pairs: int = 15
    pair_s: float = 0.5
    rolls: int = 3
    rolling_hosts: int = 5
    restarts: int = 5
    share: float = 0.5
    ids: int = 1000
    per_s: float = 2000.0
    rounds: int = 10
    ttl_s: float = 3.0
    lost_s: float = 10.0
    timings: tuple[str, ...] = ()


QUICK = Extent(
    pairs=1, pair_s=0.2, rolls=1, rolling_hosts=2, restarts=1, share=0.01, ids=100, per_s=200.0,
    rounds=1, ttl_s=2.0, lost_s=2.0, timings=stalls.FLAGS,
)  # fmt: skip
QUICK_ENTITIES = 4000
KILL_IDS, KILL_EVERY_S = 40, 0.025
LEASE_IDS, LEASE_PER_S, NEW_IDS = 100, 400.0, 40


def add_arguments(parser: argparse.ArgumentParser) -> None:
    add = parser.add_argument
    add("--parts", default=",".join(PARTS), metavar="NAME,…", help=", ".join(PARTS))
    add("--nodes", type=int, default=3, metavar="N", help="cluster size (3)")
    add("--entities", type=int, metavar="N", help="entities for the memory measurement (100000)")
    add("--asks-per-s", type=float, metavar="N", help="load during the rolling restart (2000)")
    add("--rounds", type=flags.above(0), metavar="N", help="of speed (15) and kill9 (10)")
    add("--out", type=Path, metavar="DIR", help="write sharding.{json,md} here")
    flags.add_quick(parser)
    flags.add_outputs(parser)


def run(arguments: argparse.Namespace) -> int:
    extent = QUICK if arguments.quick else Extent()
    if arguments.rounds:
        extent = replace(extent, pairs=arguments.rounds, rounds=arguments.rounds)
    per_s = arguments.asks_per_s or extent.per_s
    entities = arguments.entities or (QUICK_ENTITIES if arguments.quick else 100_000)
    wanted = [part for part in PARTS if part in arguments.parts.split(",")]
    if not wanted or arguments.nodes < 2 or entities <= costs.WARM_ENTITIES:
        print(
            f"invalid arguments: --parts must include one of {', '.join(PARTS)}, --nodes must be "
            f"at least 2, and --entities must exceed {costs.WARM_ENTITIES}",
            file=sys.stderr,
        )
        return 2
    if arguments.out is not None:
        arguments.out.mkdir(parents=True, exist_ok=True)
    samples = Samples()
    for part in wanted:
        names = [metric.name for metric in METRICS[part]]
        count = {"speed": extent.pairs, "rolling": extent.rolls, "kill9": extent.rounds}.get(
            part, 1
        )
        for name in names:
            samples.expect(name, count=1 if name == "kill9_overlaps" else count)
        steps = count * {"speed": len(costs.RATIOS), "rolling": extent.restarts}.get(part, 1)
        with (
            report.progress(part, steps) as advance,
            tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory,
        ):
            try:
                sizes = (arguments.nodes, entities, per_s)
                _measure(part, Path(directory), extent, *sizes, samples, advance)
            except (NotMeasuredError, NotSeenError) as error:
                samples.fail(error, *names)
    rows = samples.rows([metric for part in wanted for metric in METRICS[part]])
    settings = {
        "parts": wanted, "nodes": arguments.nodes, "entities": entities, "asks_per_s": per_s,
        "rolling_hosts": extent.rolling_hosts, "quick": arguments.quick,
        "timings": list(extent.timings),
    }  # fmt: skip
    report.draw("bench sharding", rows)
    timed = [part for part in wanted if part in ("rolling", "lease") and extent.timings]
    notes = [f"{stalls.NOTE} This applies to: {', '.join(timed)}."] if timed else []
    for note in notes:
        print(note)
    if arguments.out is not None:
        report.publish(arguments.out / "sharding.json", "sharding", settings, rows)
        more = f" --rounds {arguments.rounds}" if arguments.rounds else ""
        more += flags.spelled(arguments, "quick")
        command = (
            f"python -m bench sharding --parts {','.join(wanted)} --nodes {arguments.nodes} "
            f"--entities {entities} --asks-per-s {per_s:g}{more} --out DIR"
        )
        cell = f"{arguments.nodes} nodes, {entities:,} entities"
        absolute = [
            f"{name}: median {shown(statistics.median(values))}."
            for name, values in sorted(samples.values.items())
            if name not in samples.expected
        ]
        PAGE.write(arguments.out, cell, command, rows, [*notes, *absolute])
    return report.publish(arguments.json, "sharding", settings, rows)


def _measure(
    part: str, directory: Path, extent: Extent, nodes: int, entities: int, per_s: float,
    samples: Samples, advance: Callable[[], None],
) -> None:  # fmt: skip
    match part:
        case "speed":
            costs.speed(directory, extent.pairs, extent.pair_s, samples, advance)
        case "spread":
            costs.spread_and_memory(directory, nodes, entities, samples)
        case "rolling":
            for number in range(extent.rolls):
                (own := directory / str(number)).mkdir()
                faults.rolling(
                    own, hosts=extent.rolling_hosts, ids=extent.ids, per_s=per_s,
                    restarts=extent.restarts, share=extent.share, timings=extent.timings,
                    samples=samples, advance=advance,
                )  # fmt: skip
        case "kill9":
            faults.kill9(
                directory, hosts=nodes, ids=KILL_IDS, per_s=KILL_IDS / KILL_EVERY_S,
                rounds=extent.rounds, samples=samples, advance=advance,
            )  # fmt: skip
        case "lease":
            faults.lease_loss(
                directory, hosts=nodes, ids=LEASE_IDS, per_s=LEASE_PER_S, new_ids=NEW_IDS,
                ttl_s=extent.ttl_s, lost_s=extent.lost_s, timings=extent.timings, samples=samples,
            )  # fmt: skip
