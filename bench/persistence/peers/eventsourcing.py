# mypy: disable-error-code="import-not-found, misc, untyped-decorator"
"""The eventsourcing library at its best: aggregates stay in memory, and the best variant counts.

The variants are one thread, four threads and two processes, on PostgreSQL each with and without
its database functions. Usage: `python -m bench.persistence.peers.eventsourcing writes URL SECONDS
COUNT`.
"""

import itertools
import multiprocessing
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from time import perf_counter
from typing import Any
from urllib.parse import unquote, urlsplit

from eventsourcing.application import Application
from eventsourcing.domain import Aggregate, event

from bench.harness.session import say
from bench.persistence.timing import ENTITIES, NOTE, TIMEOUT_S, require

THREADS, PROCESSES = 4, 2
Span = tuple[int, float, float, Any]  # writes, start, end, and the first aggregate's id and total


class Account(Aggregate):
    def __init__(self) -> None:
        self.total = 0

    @event("Deposited")
    def deposit(self, cents: int, note: str) -> None:
        self.total += cents


def configurations(url: str) -> list[dict[str, str]]:
    parts = urlsplit(url)
    if parts.scheme == "sqlite":
        module = {"PERSISTENCE_MODULE": "eventsourcing.sqlite"}
        return [module | {"SQLITE_DBNAME": parts.path, "SQLITE_LOCK_TIMEOUT": "30"}]
    common = {
        "PERSISTENCE_MODULE": "eventsourcing.postgres",
        "POSTGRES_DBNAME": parts.path[1:],
        "POSTGRES_HOST": str(parts.hostname),
        "POSTGRES_PORT": str(parts.port),
        "POSTGRES_USER": str(parts.username),
        "POSTGRES_PASSWORD": unquote(parts.password or ""),
        "POSTGRES_POOL_SIZE": str(THREADS),
    }
    return [common | {"POSTGRES_ENABLE_DB_FUNCTIONS": each} for each in "ny"]


def write(app: Application, for_s: float, count: int, together: int = 1) -> Span:
    """Deposit to `count` aggregates in turn, and save `together` of them per transaction."""
    accounts = [Account() for _ in range(count)]
    app.save(*accounts)
    groups = itertools.cycle([accounts[at : at + together] for at in range(0, count, together)])
    begun_at, writes = perf_counter(), 0
    while perf_counter() - begun_at < for_s:
        group = next(groups)
        for account in group:
            account.deposit(1, NOTE)
        app.save(*group)
        writes += len(group)
    return writes, begun_at, perf_counter(), (accounts[0].id, accounts[0].total)


def rate(app: Application, *spans: Span) -> float:
    writes, starts, ends, firsts = zip(*spans, strict=True)
    for account_id, total in firsts:
        require("the recovered balance", app.repository.get(account_id).total, total)
    return float(sum(writes) / (max(ends) - min(starts)))


def in_processes(configuration: dict[str, str], for_s: float) -> list[Span]:
    fork = multiprocessing.get_context("fork")
    lock, barrier, results = fork.Lock(), fork.Barrier(PROCESSES), fork.Queue()

    def work() -> None:
        with lock:  # creating the tables twice at once fails
            app = Application(configuration)
        barrier.wait(TIMEOUT_S)
        results.put(write(app, for_s, ENTITIES // PROCESSES))

    children = [fork.Process(target=work) for _ in range(PROCESSES)]
    for child in children:
        child.start()
    spans = [results.get(timeout=TIMEOUT_S) for _ in children]
    for child in children:
        child.join(TIMEOUT_S)
    return spans


def replay(app: Application, events: int) -> float:
    account = Account()
    for _ in range(events - 1):
        account.deposit(1, NOTE)
    app.save(account)
    begun_at = perf_counter()
    require("the recovered balance", app.repository.get(account.id).total, events - 1)
    return events / (perf_counter() - begun_at)


def measure(configuration: dict[str, str], for_s: float, events: int) -> dict[str, float]:
    forked = in_processes(configuration, for_s)  # before this process has threads
    app = Application(configuration)
    one = rate(app, write(app, for_s, 1))
    with ThreadPoolExecutor(THREADS) as pool:
        threads = [pool.submit(write, app, for_s, ENTITIES // THREADS) for _ in range(THREADS)]
    figures = {
        "one": one,
        "many": max(one, rate(app, *forked), rate(app, *(each.result() for each in threads))),
        "batched": rate(app, write(app, for_s, ENTITIES, ENTITIES)),
        "replay": replay(app, events),
    }
    app.close()
    return figures


if __name__ == "__main__":
    os.environ["PGSSLMODE"] = "disable"  # as in the URL
    url, seconds, count = sys.argv[2:]
    variants = [measure(each, float(seconds), int(count)) for each in configurations(url)]
    say(**{name: max(variant[name] for variant in variants) for name in variants[0]})
