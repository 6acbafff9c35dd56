"""The time from an open port to an entity's first reply, after `kill -9` and after a clean stop."""

from __future__ import annotations

import argparse
import tempfile
from pathlib import Path
from typing import NamedTuple

from bench.harness import flags
from bench.harness.databases import open_store
from bench.harness.restarts import Restarts
from bench.reporting.report import Metric, Row, draw, publish

SIZES = {"rounds": (5, 1, "rounds")}
RATIO_MAX = 5.0  # the wait for a record makes it about 100


class Setup(NamedTuple):
    """A cluster, and the seconds within which it should reply after all members were killed."""

    store: str
    members: int
    guard: str  # "directory", "supervisor", or "" for no option
    target_s: float


SETUPS = {
    "guarded": Setup("postgresql", 3, "directory", 1.0),
    "supervised": Setup("postgresql", 3, "supervisor", 1.0),
    "sqlite-one": Setup("sqlite", 1, "", 1.5),
    "sqlite-three": Setup("sqlite", 3, "", 1.5),
}


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_sizes(parser, SIZES)
    parser.add_argument("--setups", nargs="+", choices=SETUPS, default=list(SETUPS))
    flags.add_outputs(parser)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    rows = [row for name in arguments.setups for row in _measure(name, sizes["rounds"])]
    draw("bench restart", rows, with_p95=False)
    return publish(arguments.json, "restart", sizes, rows)


def _measure(name: str, rounds: int) -> list[Row]:
    setup = SETUPS[name]
    clean, killed = [], []
    with (
        tempfile.TemporaryDirectory() as directory,
        open_store(setup.store, Path(directory)) as store,
    ):
        given = [f"--store={store.new_url()}"]
        if setup.store == "sqlite":
            given.append(f"--journal={store.new_url()}")
        if setup.guard == "directory":
            given.append(f"--crash-guard-dir={directory}/guards")
        is_supervised = setup.guard == "supervisor"
        with Restarts(
            Path(directory), setup.members, given, is_supervised=is_supervised
        ) as cluster:
            cluster.start()
            for _ in range(rounds):
                cluster.stop()
                clean.append(cluster.start())
                cluster.kill()
                killed.append(cluster.start())
    ratios = [after_kill / after_stop for after_kill, after_stop in zip(killed, clean, strict=True)]
    return [
        Metric(f"{name}: after a clean stop", "s").row(clean, rounds),
        Metric(f"{name}: after kill -9", "s", target=setup.target_s).row(killed, rounds),
        Metric(f"{name}: killed / clean", "×", target=RATIO_MAX, is_guard=True).row(ratios, rounds),
    ]
