"""`python -m bench store-load`: what `downing="store"` costs a private PostgreSQL server.

The members host one singleton and use the server only for the membership record. The figures are
differences of the server's counters. They include a probe that reads as often as one more member.
"""

from __future__ import annotations

import argparse
import asyncio
import importlib
import os
import signal
import sys
import tempfile
from collections.abc import Sequence
from contextlib import AsyncExitStack, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from bench.harness import flags
from bench.harness.facts import boottime_s, cpu_s
from bench.harness.ports import free_ports
from bench.harness.processes import Member, Members, NotSeenError
from bench.reporting import report
from bench.reporting.report import Metric, Row
from downing.settings import DowningSettings
from lease import LeaseUnavailableError, from_url

if TYPE_CHECKING:
    from tests.support.servers.postgresql import Postgresql

CLUSTER = "bench"
STARTED_AT_ONCE = 3
STATISTICS_DELAY_S = 2.0  # the server publishes its counts of calls about once per second

_COUNTERS = """
SELECT sum(calls) AS requests,
       sum(calls) FILTER (WHERE funcname LIKE '%write%') AS writes,
       pg_snapshot_xmax(pg_current_snapshot())::text::bigint AS commits,
       mxid_age('1') AS multixacts,
       pg_current_wal_insert_lsn() - '0/0' AS wal_bytes
FROM pg_stat_user_functions"""


def add_arguments(parser: argparse.ArgumentParser) -> None:
    add = parser.add_argument
    add("--nodes", type=flags.above(1), default=50, metavar="N", help="members (50)")
    add("--lost", type=flags.above(0), default=20, metavar="N", help="members that freeze (20)")
    add("--duration-s", type=flags.above(0, float), default=20.0, metavar="S",
        help="of each phase (20)")  # fmt: skip
    flags.add_outputs(parser)


def run(arguments: argparse.Namespace) -> int:
    from tests.support.servers.postgresql import Postgresql

    if arguments.lost >= arguments.nodes:
        print("bench store-load: --lost must be less than --nodes", file=sys.stderr)
        return 2
    with Postgresql(tcp=True, durable=True) as server, tempfile.TemporaryDirectory() as directory:
        server.ask("ALTER SYSTEM SET track_functions = pl")
        server.ask(f"ALTER SYSTEM SET max_connections = {4 * arguments.nodes + 10}")
        server.restart()
        try:
            with Members(Path(directory)) as group:
                rows = _measure(server, group, arguments)
        except (NotSeenError, LeaseUnavailableError) as error:
            print(f"bench store-load: {error}", file=sys.stderr)
            return 1
    report.draw(f"bench store-load, {arguments.nodes} members, {arguments.lost} lost", rows)
    settings = {name: getattr(arguments, name) for name in ("nodes", "lost", "duration_s")}
    return report.publish(arguments.json, "store-load", settings, rows)


def _measure(server: Postgresql, group: Members, arguments: argparse.Namespace) -> list[Row]:
    url, ports = server.url("sslmode=disable"), free_ports(arguments.nodes)
    options = ["--downing=store", f"--lease={url}", f"--cluster-name={CLUSTER}"]
    options += ["--protection=downing"]  # so that no singleton's lease adds to the load
    members = group.members
    group.poll_s = 0.2
    for number, port in enumerate(ports, 1):
        group.start(f"m{number}", port=port, seeds=ports[:1], arguments=options)
        if number % STARTED_AT_ONCE == 0:
            group.wait("the joiners are up", lambda: len(members[0].up_members()) == len(members))
    group.wait_all_up(members)
    group.wait_until(boottime_s() + STATISTICS_DELAY_S)
    began_s = boottime_s()
    rows = asyncio.run(_phase("idle", server, url, arguments.duration_s))

    # A frozen member must be evicted, whereas the kernel would prove a crash.
    lost, rest = members[: arguments.lost], members[arguments.lost :]
    lost_s = min(member.signal(signal.SIGSTOP) for member in lost)
    rows += asyncio.run(_phase("loss", server, url, arguments.duration_s))
    downed_s = group.wait("the others down them", lambda: _downed_at_s(lost, rest))
    suspended = sum(any(e.at_s > began_s for e in each.seen("authority_lost")) for each in rest)
    return [
        *rows,
        Metric("downed_s", "s", "until all others know").row([downed_s - lost_s], 1),
        Metric("healthy_suspended", target=0).row([suspended], 1),
        Metric("healthy_exited", target=0).row([sum(not each.running for each in rest)], 1),
    ]


def _downed_at_s(lost: Sequence[Member], rest: Sequence[Member]) -> float | None:
    times = []
    for member in (each for each in rest if each.running):
        lines = [*member.seen("member_removed"), *member.seen("downed")]
        downed = {line.detail.split()[0]: line.at_s for line in lines}
        if any(each.address not in downed for each in lost):
            return None
        times += [downed[each.address] for each in lost]
    return max(times, default=None)


async def _phase(name: str, server: Postgresql, url: str, for_s: float) -> list[Row]:
    async with AsyncExitStack() as stack:
        connection = await importlib.import_module("asyncpg").connect(url)
        stack.push_async_callback(connection.close)
        probe = from_url(url)
        stack.push_async_callback(probe.close)
        await probe._read_as_renewal(f"{CLUSTER}/membership")  # connects
        before = await _counters(server, connection)
        began_s, reads_ms = boottime_s(), []
        while (sent_s := boottime_s()) < began_s + for_s:
            await probe._read_as_renewal(f"{CLUSTER}/membership")
            reads_ms.append(1000 * (boottime_s() - sent_s))
            await asyncio.sleep(DowningSettings().ping_interval_s)
        after = await _counters(server, connection)
    rates = {key: (after[key] - before[key]) / (sent_s - began_s) for key in after}
    return [
        *(Metric(f"{name}_{key}", "/s").row([rate], 1) for key, rate in rates.items()),
        Metric(f"{name}_read_ms", "ms").row(reads_ms, len(reads_ms)),
    ]


async def _counters(server: Postgresql, connection: Any) -> dict[str, float]:
    counters = {key: float(value) for key, value in (await connection.fetchrow(_COUNTERS)).items()}
    return counters | {"server_cpu_ms": 1000 * _family_cpu_s(server.pid)}


def _family_cpu_s(pid: int) -> float:
    """Return the CPU time of a process and of its children, including those that have exited."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    total_s = cpu_s(pid) + (int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK")
    for child in Path(f"/proc/{pid}/task/{pid}/children").read_text().split():
        with suppress(OSError):  # it has just exited
            total_s += cpu_s(int(child))
    return total_s
