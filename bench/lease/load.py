"""`python -m bench lease-load`: count the leases that three members lose while holding many.

Losses are counted from the start of the members, so they include the burst of acquisitions. The
exit code is 1 if a lease is lost, a singleton restarts or the run does not complete.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
import time
import urllib.request
from collections import Counter
from collections.abc import Sequence
from pathlib import Path

from bench.harness import flags
from bench.harness.processes import Member, Members, NotSeenError
from bench.lease import servers
from bench.lease.command import PAGE
from bench.reporting import report
from bench.reporting.report import Metric
from lease import LeaseSettings, from_url
from node.system.history import boottime_s

APP = "bench.lease.load_app:setup"
START_TIMEOUT_S = 120.0

METRICS = (
    Metric("leases_lost", "", "on all members, including startup", 0.0),
    Metric("singleton_restarts", "", "starts after the first of each singleton", 0.0),
    Metric("leases_not_held", "", "at the end of the run", 0.0),
    Metric("renewals", "", "confirmed by the store"),
    Metric("failed_requests", "", "store errors and timeouts"),
    Metric("all_started_s", "s", "from process start until every singleton runs"),
)


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--store", required=True, metavar="STORE", help=servers.STORE_HELP)
    parser.add_argument("--singletons", type=int, default=200, metavar="N", help="default 200")
    parser.add_argument("--duration-s", type=float, default=120.0, metavar="S", help="default 120")
    parser.add_argument("--ttl-s", type=float, default=15.0, metavar="S", help="default 15")
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    try:
        if arguments.store not in servers.KINDS:
            from_url(arguments.store)
        LeaseSettings(name="bench", owner="bench", ttl_s=arguments.ttl_s)
        if arguments.singletons < 1 or not 0 < arguments.duration_s <= 86400:
            raise ValueError("--singletons must be positive, and --duration-s from 0 to 86400")
    except ValueError as error:
        print(f"bench lease-load: {error}", file=sys.stderr)
        return 2
    with servers.store_url(arguments.store) as url, tempfile.TemporaryDirectory() as directory:
        try:
            values = _measure(url, Path(directory), arguments)
        except (NotSeenError, OSError) as error:
            print(f"bench lease-load: {error}", file=sys.stderr)
            return 1
    rows = [metric.row([values[metric.name]], 1) for metric in METRICS]
    kind = servers.kind_of(arguments.store)
    cell = f"{kind}, {arguments.singletons} singletons, ttl {arguments.ttl_s:g} s"
    report.draw(f"bench lease-load, {cell}", rows)
    settings = {name: getattr(arguments, name) for name in ("singletons", "duration_s", "ttl_s")}
    report.publish(arguments.json, "lease-load", {"store": kind, **settings}, rows)
    if arguments.results is not None:
        words = " ".join(f"--{key.replace('_', '-')} {value:g}" for key, value in settings.items())
        store = kind if arguments.store in servers.KINDS else f"{kind}:…"
        command = f"python -m bench lease-load --store {store} {words}"
        PAGE.write(arguments.results, cell, command, rows)
    return 1 if any(row.met is False for row in rows) else 0


def _measure(url: str, folder: Path, arguments: argparse.Namespace) -> dict[str, float]:
    count = arguments.singletons
    (folder / "singletons").write_text(str(count))
    lease = ("--lease", url, "--lease-ttl-s", str(arguments.ttl_s))
    with Members(folder) as members:
        three = members.start_three(http=True, app=APP, arguments=lease)
        members.wait(
            f"{count} singletons run", lambda: len(_starts(three)) == count, START_TIMEOUT_S
        )
        all_started_s = boottime_s() - three[0].started_at_s
        time.sleep(arguments.duration_s)
        if not all(member.running for member in three):
            raise NotSeenError(f"a member exited during the run\n{members.logs()}")
        totals = _lease_metrics(three)
        return {
            "leases_lost": totals["losses_total"],
            "singleton_restarts": _starts(three).total() - count,
            "leases_not_held": count - totals["held"],
            "renewals": totals["renewals_total"],
            "failed_requests": totals["failures_total"] + totals["timeouts_total"],
            "all_started_s": all_started_s,
        }


def _starts(members: Sequence[Member]) -> Counter[str]:
    lines = (line for member in members for line in member.seen("started"))
    return Counter(line.singleton for line in lines if line.singleton is not None)


def _lease_metrics(members: Sequence[Member]) -> dict[str, float]:
    """Sum each `tenure_lease_*` metric over members and labels."""
    from prometheus_client.parser import text_string_to_metric_families

    totals: dict[str, float] = {}
    for member in members:
        with urllib.request.urlopen(f"http://{member.http}/metrics", timeout=30) as reply:
            text = reply.read().decode()
        for family in text_string_to_metric_families(text):
            for sample in family.samples:
                if sample.name.startswith("tenure_lease_"):
                    name = sample.name.removeprefix("tenure_lease_")
                    totals[name] = totals.get(name, 0.0) + sample.value
    return totals
