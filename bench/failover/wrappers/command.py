"""`python -m bench one-instance`: a program under `lease acquire` and under `etcdctl lock`."""

from __future__ import annotations

import argparse
import itertools
import subprocess
import sys
from collections.abc import Sequence

from bench.failover.contest.command import SIZES, Tally, check_hosts, print_misses, run_rounds
from bench.failover.contest.lane import IDLE, Plan
from bench.failover.wrappers.contestants import PLANTED, TTL_S, WRAPPERS, find_etcdctl
from bench.failover.wrappers.lane import WrapperPlan
from bench.failover.wrappers.results import metrics_of, tables
from bench.failover.wrappers.trial import FAULTS
from bench.harness import etcd, flags, programs
from bench.harness.environments import NotAvailableError
from bench.reporting import report
from bench.reporting.pages import Page

NAME = "one-instance"
STAGGER_S = 1.5  # The lanes' faults lie about this far apart, so that hand-overs seldom meet.
FAULTS_AT_ONCE = 4  # With more, a hand-over on two slow cores waits for other lanes' restarts.
PAGE = Page(
    f"{NAME}.md",
    "One instance of a program",
    "[Running the benchmarks](../README.md#one-instance-of-a-program) describes the method.",
)


def add_arguments(parser: argparse.ArgumentParser) -> None:
    text = f"any of {', '.join(WRAPPERS)} (all but {PLANTED}, whose overlap must fail the run)"
    parser.add_argument("--only", type=flags.names(WRAPPERS), help=text)
    parser.add_argument(
        "--faults", type=flags.names(FAULTS), help=f"any of {', '.join(FAULTS)} (all)"
    )
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def _versions(names: Sequence[str]) -> dict[str, str]:
    """Return the versions of etcd's programs. Raises `NotAvailableError` if one is missing."""
    if programs.find("etcd") is None:
        raise NotAvailableError("etcd is missing: run `tests/support/install.sh etcd`")
    commands = {"etcd": [etcd.program(), "--version"]}
    if "etcdctl" in names:
        if not (etcdctl := find_etcdctl()).exists():
            remedy = "install it beside etcd (Debian's etcd-client), or pass --only acquire"
            raise NotAvailableError(f"{etcdctl} is missing: {remedy}")
        commands["etcdctl"] = [str(etcdctl), "version"]
    return {
        name: subprocess.check_output(command, text=True, timeout=60).split()[2]
        for name, command in commands.items()
    }


def run(arguments: argparse.Namespace) -> int:
    names = arguments.only or [name for name in WRAPPERS if name != PLANTED]
    faults = [fault for fault in FAULTS if fault in (arguments.faults or FAULTS)]
    try:
        check_hosts()
        versions = _versions(names)
    except NotAvailableError as error:
        print(error, file=sys.stderr)
        return 1
    sizes = flags.chosen_sizes(arguments, SIZES)
    rounds, idle_s = sizes["rounds"], sizes["idle_s"]

    def plans_of(number: int) -> list[list[Plan]]:
        phase = (number + 0.5) / rounds
        turned = names[::-1] if number % 2 else names

        def lanes(steps: Sequence[str]) -> list[Plan]:
            cells = [(name, step) for step in steps for name in turned]
            return [
                WrapperPlan(name, sys.executable, [step], phase, idle_s, place * STAGGER_S)
                for place, (name, step) in enumerate(cells)
            ]

        # The idle lanes run first, because the other lanes' processes would lower their PSS.
        # The longest faults are the last of `FAULTS`, and begin first.
        groups = itertools.batched(faults[::-1], FAULTS_AT_ONCE, strict=False)
        return [lanes([IDLE]), *map(lanes, groups)]

    steps = {name: [IDLE, *faults] for name in names}
    rows = run_rounds(Tally(steps, rounds, metrics_of), rounds, plans_of)
    print("\n\n".join(tables(rows)))
    print_misses(rows)
    settings = {"steps": steps, "ttl_s": TTL_S, "versions": versions, **sizes}
    if (directory := arguments.results) is not None:
        options = flags.spelled(arguments, "only", "faults", *SIZES, "quick", "results")
        used = ", ".join(f"{name} {version}" for name, version in versions.items())
        PAGE.write(
            directory, "One program among three replicas", f"python -m bench {NAME}{options}",
            rows, lead=[f"Programs: {used}. The TTL is {TTL_S} s.", *tables(rows)],
        )  # fmt: skip
        report.publish(directory / f"{NAME}.json", NAME, settings, rows)
    return report.publish(arguments.json, NAME, settings, rows)
