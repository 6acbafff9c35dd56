"""Run a benchmark and print its results. Only --json, --results and --out write files.

The exit code is 0 even if a target is missed. It is 1 for a missed guard, a wrong result or missing
samples, and 2 for a usage error. messaging exits with 3 for a missing or invalid figure.
"""

from __future__ import annotations

import argparse

from bench import restart, smoke
from bench.failover import command as failover
from bench.failover.contest import command as failover_peers
from bench.failover.wrappers import command as one_instance
from bench.feeds import command as feeds
from bench.gossip import command as gossip
from bench.harness.processes import run_main
from bench.messaging import command as messaging
from bench.paths import command as paths
from bench.persistence import command as persistence
from bench.persistence import ended_jobs, job_check, reminders, table_import, timeouts
from bench.persistence.capacity import command as capacity
from bench.persistence.database import command as database
from bench.persistence.database import sizing, write_cost
from bench.persistence.sql_calls import command as sql_calls
from bench.persistence.step_rate import command as step_rate
from bench.recovery import command as recovery
from bench.size import command as size
from bench.workers import cost as worker_cost
from bench.workers import faults as worker_faults
from bench.workers import fencing_faults, guard_faults

# Each module defines `add_arguments(parser)` and `run(arguments) -> exit code`.
BENCHMARKS = {
    "smoke": (smoke, "startup, join, failover and memory"),
    "restart": (restart, "a start after kill -9 of all members, beside one after a clean stop"),
    "messaging": (messaging, "local and remote message throughput and latency"),
    "gossip": (gossip, "membership and failure detection in large simulated clusters"),
    "failover": (failover, "failover time for each protection level and fault"),
    "failover-peers": (failover_peers, "failover beside locks, a leader election and Restate"),
    "one-instance": (one_instance, "a program under `lease acquire` and under `etcdctl lock`"),
    "size": (size, "the cost of a member, of joins and of a crash as the cluster grows"),
    "recovery": (recovery, "recovery from faults with many entity types and a CPU limit"),
    "persistence": (persistence, "persistent actors under faults"),
    "database": (database, "calls and jobs beside asyncpg, DBOS and the latest release"),
    "sizing": (sizing, "CPU time, storage and WAL per call, memory per entity, and connections"),
    "capacity": (capacity, "a sustained load on a large journal, and a cluster's ceilings"),
    "sql": (sql_calls, "calls and steps in SQL transactions, beside DBOS and Procrastinate"),
    "write-cost": (write_cost, "bytecodes and rows per write, against their budget"),
    "table-import": (table_import, "the manual's import of a table, and the clean-up after it"),
    "ended-jobs": (ended_jobs, "a page of ended jobs, with 10,000 and with 100,000 of them"),
    "job-check": (job_check, "the time and memory in which `tenure check` replays 10,000 jobs"),
    "reminders": (reminders, "one reminder among 1,000 and 100,000, and blocks of the event loop"),
    "timeouts": (timeouts, "how late 2,000 simultaneous timeouts around steps fire"),
    "step-rate": (step_rate, "first runs and replays of steps, beside the latest release"),
    "worker-cost": (worker_cost, "CPU time per call, memory and leaks of worker processes"),
    "worker-faults": (worker_faults, "acts of worker processes beside a successor, under faults"),
    "guard-faults": (guard_faults, "acts beside a successor with the crash guard, under faults"),
    "fencing-faults": (fencing_faults, "late acts and needless exits with self-fencing"),
    "feeds": (feeds, "feeds under faults"),
    "paths": (paths, "the cost of awaits, models, starts of jobs, imports and cold queries"),
}


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench", description=__doc__)
    commands = parser.add_subparsers(dest="bench", required=True, metavar="NAME")
    for name, (module, text) in BENCHMARKS.items():
        module.add_arguments(commands.add_parser(name, help=text))
    arguments = parser.parse_args()
    if arguments.json is not None and not arguments.json.absolute().parent.is_dir():
        parser.error(f"--json {arguments.json}: directory {arguments.json.parent} does not exist")
    return int(BENCHMARKS[arguments.bench][0].run(arguments))


if __name__ == "__main__":
    run_main(main)
