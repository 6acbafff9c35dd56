"""Run a benchmark and print its results. Only --json, --results and --out write files.

The exit code is 0 even if a target is missed. It is 1 for a missed guard, a wrong result or missing
samples, and 2 for a usage error. messaging exits with 3 for a missing or invalid figure.
"""

from __future__ import annotations

import argparse

from bench import imports, inspection, smoke, tracing, web
from bench.client import command as client
from bench.failover import command as failover
from bench.failover.contest import command as failover_peers
from bench.failover.wrappers import command as one_instance
from bench.feeds import command as feeds
from bench.gossip import command as gossip
from bench.harness.processes import run_main
from bench.lease import command as lease
from bench.lease import load as lease_load
from bench.lease import membership as store_load
from bench.messaging import command as messaging
from bench.overload import command as overload
from bench.partition import command as partition
from bench.paths import command as paths
from bench.persistence import command as persistence
from bench.persistence import ended_jobs, foreign_keys, table_import
from bench.persistence.capacity import command as capacity
from bench.persistence.database import command as database
from bench.persistence.database import sizing, write_cost
from bench.persistence.growth import command as growth
from bench.persistence.limits import burst
from bench.persistence.limits import command as limits
from bench.persistence.migration import command as migration
from bench.persistence.waits import command as waits
from bench.persistence.waits import gathering, timeouts
from bench.recovery import command as recovery
from bench.scale import command as scale
from bench.sharding import command as sharding
from bench.size import command as size
from bench.workers import cost as worker_cost
from bench.workers import faults as worker_faults
from bench.workers import fencing_faults, guard_faults

# Each module defines `add_arguments(parser)` and `run(arguments) -> exit code`.
BENCHMARKS = {
    "smoke": (smoke, "startup, join, failover and memory"),
    "messaging": (messaging, "local and remote message throughput and latency"),
    "client": (client, "a client's ask latency, as a ratio to a member's"),
    "gossip": (gossip, "membership and failure detection, simulated or with real processes"),
    "partition": (partition, "downing during partitions, pauses and crashes"),
    "lease": (lease, "lease latency, takeovers, pauses and store outages"),
    "lease-load": (lease_load, "leases lost while running many leased singletons"),
    "store-load": (store_load, "the load of the downing strategy `store` on PostgreSQL"),
    "failover": (failover, "failover time for each protection level and fault"),
    "failover-peers": (failover_peers, "failover beside locks, a leader election and Restate"),
    "one-instance": (one_instance, "a program under `lease acquire` and under `etcdctl lock`"),
    "sharding": (sharding, "entity overhead, rolling restarts, crashes and lease loss"),
    "scale": (scale, "join, rebalance, leave and crash with many entities and shards"),
    "size": (size, "the cost of a member, of joins and of a crash as the cluster grows"),
    "recovery": (recovery, "recovery from faults with many entity types and a CPU limit"),
    "overload": (overload, "goodput, latency and fairness beyond the capacity"),
    "persistence": (persistence, "persistent actors under faults, and their speed"),
    "database": (database, "calls and jobs beside asyncpg, DBOS and the latest release"),
    "sizing": (sizing, "CPU time, storage and WAL per call, memory per entity, and connections"),
    "capacity": (capacity, "a sustained load on a large journal, and a cluster's ceilings"),
    "write-cost": (write_cost, "bytecodes and rows per write, against their budget"),
    "migration": (migration, "`tenure migrate` under load, with a crash"),
    "table-import": (table_import, "the manual's import of a table, and the clean-up after it"),
    "foreign-keys": (foreign_keys, "an SQL table's query for its keys, in a large catalog"),
    "ended-jobs": (ended_jobs, "a page of ended jobs, with 10,000 and with 100,000 of them"),
    "waits": (waits, "jobs that wait: memory, wake-ups, replays and a crash"),
    "gathering": (gathering, "a job that gathers many steps, beside an earlier release"),
    "timeouts": (timeouts, "how late 2,000 simultaneous timeouts around steps fire"),
    "limits": (limits, "limited steps: use of permits, commits, CPU, and speed beside DBOS"),
    "burst": (burst, "a limit under a burst: its rate, its fairness, and CPU per gathered step"),
    "worker-cost": (worker_cost, "CPU time per call, memory and leaks of worker processes"),
    "worker-faults": (worker_faults, "acts of worker processes beside a successor, under faults"),
    "guard-faults": (guard_faults, "acts beside a successor with the crash guard, under faults"),
    "fencing-faults": (fencing_faults, "late acts and needless exits with self-fencing"),
    "growth": (growth, "the cost of routine work with a million passivated entities"),
    "imports": (imports, "the CPU time to import a client and a member"),
    "inspection": (inspection, "pauses of a member while a million entities are listed"),
    "feeds": (feeds, "feeds under faults, and their latency, fan-out and cost"),
    "tracing": (tracing, "instructions that tracing adds to an ask while it is off"),
    "web": (web, "the rate of the router's routes, as a ratio to a hand-written one"),
    "paths": (paths, "the CPU time of awaits in jobs, pydantic models and starts of jobs"),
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
