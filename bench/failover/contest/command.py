"""`python -m bench failover-peers`: failover beside locks, a leader election and Restate."""

from __future__ import annotations

import argparse
import json
import math
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from bench.failover.contest.lane import CONFINED, IDLE, Plan
from bench.failover.contest.results import Results, metrics_of
from bench.failover.contest.roster import CONTESTANTS, FAULTS, ON_REQUEST, PLANTED, faults_of
from bench.failover.contest.rounds import Outcome, Round
from bench.harness import environments, flags, programs
from bench.harness.environments import CACHE, NotAvailableError
from bench.harness.namespaces import can_make_networks
from bench.harness.processes import NotSeenError
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, Samples

NAME = "failover-peers"
STAGGER_S = 1.5  # The contestants' first faults lie this far apart, so that restarts seldom meet.
GROUP_MAX = 5  # With more contestants at once, the gaps on two cores measure the wait for a CPU.
SIZES: flags.Sizes = {
    "rounds": (3, 1, "rounds, each with new replicas and stores"),
    "idle-s": (10.0, 2.0, "seconds over which the idle CPU time is measured"),
}
PAGE = Page(
    f"{NAME}.md",
    "Failover beside other tools",
    "[Benchmarks](../../docs/benchmarks.md#failover-beside-other-tools) describes the method.",
)


def add_arguments(parser: argparse.ArgumentParser) -> None:
    add = parser.add_argument
    text = f"any of {', '.join(CONTESTANTS)} (all but {' and '.join(ON_REQUEST)}); "
    text += f"the overlap of {PLANTED} must fail the run"
    add("--only", type=flags.names(CONTESTANTS), help=text)
    add("--faults", type=flags.names(FAULTS), help=f"any of {', '.join(FAULTS)} (all)")
    add("--envs", type=Path, default=CACHE, metavar="DIR", help=f"peer environments ({CACHE})")
    add("--no-idle", action="store_true", help="skip the idle costs, which need an idle machine")
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)
    add("--page", metavar="NAME", help=f"name the files of --results, to keep another run ({NAME})")
    add("--keep", action="store_true", help="keep the rows in --results that this run lacks")


class Tally:
    """Collects the outcomes of each contestant's `steps`, and prints each one as progress."""

    def __init__(
        self,
        steps: Mapping[str, Sequence[str]],
        rounds: int,
        metrics_of: Callable[[str, str], dict[str, Metric]] = metrics_of,
    ) -> None:
        self._metrics_of = metrics_of
        cells = [(name, step) for name in steps for step in steps[name]]
        self._metrics = [metric for cell in cells for metric in metrics_of(*cell).values()]
        self._total = len(cells) * rounds
        self._done = 0
        self.samples = Samples()
        self.samples.expect(*(metric.name for metric in self._metrics), count=rounds)

    def record(self, name: str, step: str, outcome: Outcome) -> None:
        metrics = self._metrics_of(name, step)
        if isinstance(outcome, str):
            self.samples.fail(outcome, *(metric.name for metric in metrics.values()))
            text = f"FAILED: {outcome}"
        else:
            for key, metric in metrics.items():
                self.samples.add(metric.name, outcome[key])
            text = ", ".join(f"{key} {report.shown(outcome[key])}" for key in metrics)
        self._done += 1
        print(f"[{self._done}/{self._total}] {name}, {step}: {text}", file=sys.stderr)

    def rows(self) -> list[Row]:
        return self.samples.rows(self._metrics)


def check_hosts() -> None:
    """Raise `NotAvailableError` unless this machine can emulate hosts."""
    if not can_make_networks() or not all(map(shutil.which, ("setpriv", "unshare", "openssl"))):
        raise NotAvailableError("the emulated hosts need root, iproute2, util-linux and openssl")
    probe = subprocess.run([*CONFINED, "true"], capture_output=True, text=True, timeout=60)
    if probe.returncode:
        raise NotAvailableError(f"root cannot create namespaces here: {probe.stderr.strip()}")


def _check_machine(names: Sequence[str], *, draws: bool) -> None:
    """Raise `NotAvailableError` with the remedy, before any time is spent."""
    from tests.support.servers.postgresql import find_programs

    check_hosts()
    servers = sorted({server for name in names for server in CONTESTANTS[name].servers})
    found = {one: find_programs() if one == "postgresql" else programs.find(one) for one in servers}
    if missing := " ".join(one for one in servers if not found[one]):
        remedy = f"run `tests/support/install.sh {missing}`, or select contestants with --only"
        raise NotAvailableError(f"a server is missing: {remedy}")
    if draws and find_spec("matplotlib") is None:
        raise NotAvailableError("the chart needs matplotlib: run `make setup`, or omit --results")


def _versions(pythons: Mapping[str, str]) -> dict[str, str]:
    script = "import sys, importlib.metadata as m; print(m.version(sys.argv[1]), end='')"
    libraries = {CONTESTANTS[name].library: python for name, python in pythons.items()}
    return {
        library: subprocess.check_output([python, "-c", script, library], text=True, timeout=60)
        for library, python in libraries.items()
    }


def groups_of(names: Sequence[str]) -> list[Sequence[str]]:
    """Deal the contestants into groups, which spreads the costly variants of tenure."""
    count = math.ceil(len(names) / GROUP_MAX)
    return [names[first::count] for first in range(count)]


def order_of(names: Sequence[str], number: int) -> list[str]:
    """Return the order of the first faults in a round, with the slowest contestant first.

    Equally slow ones alternate, so that none always meets the restarts of the one before it.
    """
    turned = names[::-1] if number % 2 else names
    return sorted(turned, key=lambda name: -CONTESTANTS[name].settle_s)


def _measure(
    steps: Mapping[str, list[str]], pythons: Mapping[str, str], rounds: int, idle_s: float
) -> list[Row]:
    def plans_of(number: int) -> list[list[Plan]]:
        phase = (number + 0.5) / rounds
        return [
            [
                Plan(name, pythons[name], steps[name], phase, idle_s, place * STAGGER_S)
                for place, name in enumerate(order_of(group, number))
            ]
            for group in groups_of(list(steps))
        ]

    return run_rounds(Tally(steps, rounds), rounds, plans_of)


def run_rounds(
    tally: Tally, rounds: int, plans_of: Callable[[int], Iterable[Sequence[Plan]]]
) -> list[Row]:
    """Run each round's groups of plans in turn. The lanes of a group run at once."""
    directory = Path(tempfile.mkdtemp(prefix="tenure-"))
    directory.chmod(0o755)  # PostgreSQL runs below it as another user.
    print(f"the logs are in {directory}, which stays if the run fails", file=sys.stderr)
    for number in range(rounds):
        print(f"round {number + 1} of {rounds}: starting the contestants", file=sys.stderr)
        try:
            for plans in plans_of(number):
                with Round(directory, tally.record) as one:
                    one.run(plans)
        except NotSeenError as error:
            tally.samples.fail(error)
    rows = tally.rows()
    if report.exit_code(rows) == 0:
        shutil.rmtree(directory)
    return rows


def print_misses(rows: Iterable[Row]) -> None:
    for row in rows:
        if report.exit_code([row]):
            print(f"{row.metric}: {row.error or 'two instances acted at once'}", file=sys.stderr)
        elif row.met is False:
            print(f"{row.metric}: missed its target, {report.target_of(row)}", file=sys.stderr)


def with_kept_rows(rows: Sequence[Row], earlier: Mapping[str, Any]) -> list[Row]:
    """Add the other rows of an earlier run's JSON object. Their notes name their version."""
    note = f"from a run of {earlier['version']}"
    found = {
        each["metric"]: Row(**each | {"note": each["note"] or note}) for each in earlier["rows"]
    }
    found |= {row.metric: row for row in rows}
    steps = [(name, step) for name in CONTESTANTS for step in (IDLE, *FAULTS)]
    names = [metric.name for step in steps for metric in metrics_of(*step).values()]
    return [found[name] for name in names if name in found]


def _write_results(
    arguments: argparse.Namespace, settings: dict[str, Any], rows: Sequence[Row]
) -> None:
    directory, page = arguments.results, arguments.page or NAME
    directory.mkdir(parents=True, exist_ok=True)
    path, versions = directory / f"{page}.json", settings["versions"]
    if arguments.keep and path.exists():
        earlier = json.loads(path.read_text())
        rows = with_kept_rows(rows, earlier)
        versions = earlier["settings"]["versions"] | versions
    report.publish(path, NAME, settings | {"versions": versions}, rows)
    names = ("only", "faults", "no-idle", *SIZES, "quick", "results", "page", "keep")
    libraries = ", ".join(f"{library} {version}" for library, version in versions.items())
    results = Results(rows)
    replace(PAGE, file=f"{page}.md").write(
        directory,
        "One scheduler among three replicas",
        f"python -m bench {NAME}{flags.spelled(arguments, *names)}",
        rows,
        lead=[f"Libraries: {libraries}.", *results.tables()],
        plots={f"{page}.svg": results.chart()},
    )


def run(arguments: argparse.Namespace) -> int:
    names = arguments.only or [name for name in CONTESTANTS if name not in ON_REQUEST]
    idle = [] if arguments.no_idle else [IDLE]
    steps = {name: [*idle, *faults_of(name, arguments.faults or FAULTS)] for name in names}
    if all(own == idle for own in steps.values()):
        print("Restate has no separate store to cut off: select another fault", file=sys.stderr)
        return 2
    try:
        _check_machine(names, draws=arguments.results is not None)
        print("preparing the peers, which are installed on first use", file=sys.stderr)
        envs = arguments.envs.expanduser().absolute()
        pythons = {
            one: str(environments.interpreter_of(CONTESTANTS[one].peer, envs)) for one in names
        }
    except NotAvailableError as error:
        print(error, file=sys.stderr)
        return 1
    versions = _versions(pythons)
    sizes = flags.chosen_sizes(arguments, SIZES)
    rows = _measure(steps, pythons, **sizes)
    print("\n\n".join(Results(rows).tables()))
    print_misses(rows)
    settings = {"steps": steps, "versions": versions, **sizes}
    if arguments.results is not None:
        _write_results(arguments, settings, rows)
    return report.publish(arguments.json, NAME, settings, rows)
