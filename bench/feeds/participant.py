"""A process that runs the simulator's writers and subscribers.

A member runs `--app bench.feeds.participant:setup`, and a client `python -m
bench.feeds.participant SEED…`. Both append what they receive to PID.received in $BENCH_DIRECTORY,
and stop writing when the file `stop` appears there.
"""

from __future__ import annotations

import asyncio
import json
import os
import random
import sqlite3
import sys
from collections.abc import Coroutine
from pathlib import Path
from typing import Any

import uvloop

from bench.harness.facts import exit_with_parent
from node import Actor, ActorRef, ActorSystem, Client, Feed
from node.services.feeds.feed import KEEP_MAX
from node.testkit.campaigns import feeds_workload as workload
from node.testkit.campaigns.feeds_sabotage import SABOTAGES
from node.testkit.campaigns.persistence_workload import RESUME

DIRECTORY, SABOTAGE, WRITERS = "BENCH_DIRECTORY", "BENCH_SABOTAGE", "BENCH_WRITERS"
"""Environment variables. The last is the number of writers in each process."""
TYPE, SINGLETON = "room", "lobby"
FEEDS = (*(f"{TYPE}/{number}" for number in range(19)), f"{SINGLETON}/")
SHARDS = 12
SUBSCRIBERS = 20  # per process
WRITE_EVERY_S = 0.02
FLUSH_EVERY_S = 0.1


class Emitter(workload.Emitter):
    """Keeps every item, so no subscriber has an excuse for missing one."""

    items = Feed[workload.Item](keep=KEEP_MAX)


class Heads:
    """Reads the number of durable events straight from the SQLite file, bypassing tenure."""

    def __init__(self, directory: Path) -> None:
        self._uri = f"{(directory / 'journal.db').as_uri()}?mode=ro"
        self._connection: sqlite3.Connection | None = None

    def stored(self, feed: str) -> int | None:
        """Return None if the file cannot be read now. Only the singleton has an empty id."""
        try:
            self._connection = self._connection or sqlite3.connect(self._uri, timeout=0.0, uri=True)
            query = "SELECT seq FROM tenure_journal_streams WHERE entity_id = ? AND seq > 0"
            rows = self._connection.execute(query, [feed.partition("/")[2].encode()]).fetchall()
        except sqlite3.OperationalError:
            return None
        return int(rows[0][0]) if rows else 0

    def close(self) -> None:
        if self._connection is not None:
            self._connection.close()


def _begin() -> workload.Record:
    """Inject the bug, if any, and start writing the record to the file."""
    loop, directory = asyncio.get_running_loop(), Path(os.environ[DIRECTORY])
    exit_with_parent(loop, os.getppid())
    if sabotage := os.environ.get(SABOTAGE):
        for owner, attribute, value in SABOTAGES[sabotage][1]():
            setattr(owner, attribute, value)
    record = workload.Record(
        Heads(directory).stored,
        slow_share=0.001,
        slow_s=(0.1, 1.0),
        reopen_share=0.002,
        burst_max=60,
    )
    file = os.open(directory / f"{os.getpid()}.received", os.O_WRONLY | os.O_CREAT, 0o644)

    def flush() -> None:
        record.is_closed = (directory / "stop").exists()
        news = [[s.subscriber, s.feed, s.received, s.gap_at] for s in record.sessions]
        os.write(file, f"{json.dumps(news)}\n".encode())
        record.sessions[:] = [session for session in record.sessions if session.is_open]
        for session in record.sessions:
            session.received.clear()
        loop.call_later(FLUSH_EVERY_S, flush)

    flush()
    return record


def _work(refs: list[ActorRef[Any]], record: workload.Record) -> list[Coroutine[Any, Any, None]]:
    """Some feeds get several subscribers, which share a subscription of their process."""
    pid = os.getpid()
    rng, writers = random.Random(pid), range(int(os.environ[WRITERS]))
    work = [workload.write(f"{pid}-{n}", refs, record, rng, WRITE_EVERY_S) for n in writers]
    for number in range(SUBSCRIBERS):
        index = rng.randrange(len(FEEDS)) if number else len(FEEDS) - 1
        work.append(workload.listen(f"{pid}-{number}", FEEDS[index], refs[index], record, rng))
    return work


def _ids() -> list[str]:
    return [feed.partition("/")[2] for feed in FEEDS[:-1]]


class Participant(Actor):
    """Runs a member's writers and subscribers."""

    def __init__(self, refs: list[ActorRef[Any]], record: workload.Record) -> None:
        for work in _work(refs, record):
            self.context.create_task(work)


def setup(system: ActorSystem) -> None:
    record, cluster = _begin(), system.cluster
    rooms = cluster.sharding.start(
        type_name=TYPE, actor=Emitter, shard_count=SHARDS, idle_s=1.0, supervision=RESUME
    )
    lobby = cluster.singleton.start(type_name=SINGLETON, actor=Emitter)
    system.spawn(Participant, [*(rooms[each] for each in _ids()), lobby], record)


async def main(seeds: list[str]) -> None:
    record, client = _begin(), Client(seeds=seeds)
    await client.open(wait=False)
    refs = [*(client.entities(TYPE)[each] for each in _ids()), client.singleton(SINGLETON)]
    await asyncio.gather(*_work(refs, record))


if __name__ == "__main__":
    uvloop.run(main(sys.argv[1:]))
