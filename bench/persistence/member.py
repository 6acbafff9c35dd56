"""The application of `persistence faults`: `--app bench.persistence.member:setup`.

Each member hosts the simulator's ledgers and purses, and calls them as fast as they reply. It
appends what it sees to files in $BENCH_DIRECTORY, and stops when the file `stop` appears there.
"""

from __future__ import annotations

import asyncio
import dataclasses
import json
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any, cast

from bench.harness.facts import boottime_s, exit_with_parent
from node import ActorRef, ActorSystem
from node.journal.errors import JournalWentBackError
from node.persistence.hosting.losses import WENT_BACK
from node.persistence.reader import EventPage, JournalReader
from node.placement.stand_ins.events import StandInStarted
from node.testkit.campaigns import persistence_workload as workload
from node.testkit.campaigns.persistence_checker import Call, Event
from node.testkit.campaigns.persistence_sabotage import SABOTAGES
from node.testkit.campaigns.persistence_transfers import Payer, Purse, Tally, start_transfers

DIRECTORY, NAME, SABOTAGE, READER, PAYERS = (
    "BENCH_DIRECTORY",
    "BENCH_NAME",
    "BENCH_SABOTAGE",
    "BENCH_READER",
    "BENCH_PAYERS",
)
"""Environment variables. The name is unique to a process; the reader's outlives restarts."""
STAND_INS = "BENCH_STAND_INS"
"""If it is set, the classes opt in, and each stand-in that starts is recorded in this file."""
LOSSES = "losses"
"""The file of the times at which a member reported that the journal went back."""
TYPE = "account"
ENTITIES, SHARDS, CALLERS = 96, 12, 96
PURSES, SAGA_PAUSES_S = 64, (0.0, 0.0, 0.0, 0.3)
PACE = workload.Pace(pause_s=0.0, timeout_s=3.0, failing_share=0.001)
IDLE_S, READ_EVERY_S, STOP_CHECK_S = 1.0, 0.05, 0.1


class FileHistory(workload.Observed):
    """Writes each finished call and each page as a line of JSON, in place of keeping it."""

    def __init__(self, calls: Path, pages: Path | None) -> None:
        super().__init__(boottime_s)
        self._in_flight: dict[str, float] = {}  # when each command was first sent
        flags = os.O_WRONLY | os.O_APPEND | os.O_CREAT
        self._calls = os.open(calls, flags, 0o644)
        if pages is not None:
            self._pages, self._pages_path = os.open(pages, flags, 0o644), pages
            self._load_positions()

    def _load_positions(self) -> None:
        self.positions = {name: position for name, position, _ in valid_pages(self._pages_path)}

    async def ask(
        self,
        stream: str,
        ref: ActorRef[Any],
        request: Any,
        timeout_s: float,
        cancel_s: float | None = None,
    ) -> Call:
        # SIGKILL may lose the record of a first call, so a repeat carries its start time.
        command = getattr(request, "command", "")
        began_s = self._in_flight.setdefault(command, boottime_s())
        call = await super().ask(stream, ref, request, timeout_s, cancel_s)
        self._in_flight.pop(command, None)
        if command:
            call.began_s = began_s
        self.calls.clear()
        _append(self._calls, [getattr(call, name) for name in _CALL_FIELDS])
        return call

    def add_page(self, type_name: str, position: int, events: list[Event]) -> None:
        self.positions[type_name] = position
        _append(self._pages, [type_name, position, events])

    def rewind(self, type_name: str, position: int) -> None:
        """Undo the pages that end after `position`."""
        _append(self._pages, [type_name, position, None])
        self._load_positions()


class RewindingReader:
    """Reads as a projection must: when the journal went back, it undoes what it had read."""

    def __init__(self, journal: JournalReader, history: FileHistory) -> None:
        self._journal = journal
        self._history = history

    async def read(self, type_name: str, after: int) -> EventPage:
        try:
            return await self._journal.read(type_name, after)
        except JournalWentBackError as error:
            self._history.rewind(type_name, error.position)
            raise


_CALL_FIELDS = [field.name for field in dataclasses.fields(Call)]


def _append(file: int, record: object) -> None:
    # The leading newline separates this record from one that SIGKILL cut short.
    os.write(file, f"\n{json.dumps(record)}\n".encode())


def parsed(lines: list[str]) -> Iterator[Any]:
    """Yield the complete records among these lines."""
    for line in filter(None, lines):
        try:
            yield json.loads(line)
        except ValueError:
            continue


def records(path: Path) -> Iterator[Any]:
    """Yield the complete records of a file."""
    return parsed(path.read_text().splitlines())


def valid_pages(path: Path) -> list[Any]:
    """Return a reader's pages, as type, position and events, without those that it has undone."""
    pages: list[Any] = []
    for type_name, position, events in records(path):
        if events is None:
            pages = [page for page in pages if page[0] != type_name or page[1] <= position]
        else:
            pages.append((type_name, position, events))
    return pages


def _opt_in(system: ActorSystem, path: str) -> None:
    for actor in (workload.Ledger, Purse, Tally):
        actor.stand_in = True
    file = os.open(path, os.O_WRONLY | os.O_APPEND)
    system.runtime.events.subscribe(StandInStarted, lambda event: _append(file, event.path))


def setup(system: ActorSystem) -> None:
    loop, directory, name = (
        asyncio.get_running_loop(),
        Path(os.environ[DIRECTORY]),
        os.environ[NAME],
    )
    exit_with_parent(loop, os.getppid())
    if sabotage := os.environ.get(SABOTAGE):
        for owner, attribute, value in SABOTAGES[sabotage][1]():
            setattr(owner, attribute, value)
    if path := os.environ.get(STAND_INS):
        _opt_in(system, path)
    reader = os.environ.get(READER)
    history = FileHistory(directory / f"{name}.calls", directory / reader if reader else None)
    entities = system.cluster.sharding.start(
        type_name=TYPE,
        actor=workload.Ledger,
        shard_count=SHARDS,
        idle_s=IDLE_S,
        supervision=workload.RESUME,
    )
    refs: dict[str, ActorRef[Any]] = {f"{TYPE}/{n}": entities[str(n)] for n in range(ENTITIES)}
    singleton = system.cluster.singleton.start(type_name=workload.SINGLETON, actor=workload.Ledger)
    refs[f"{workload.SINGLETON}/"] = singleton
    for number in range(CALLERS):
        system.spawn(workload.Caller, f"{name}-{number}", refs, history, PACE)
    for type_name in (TYPE, workload.SINGLETON) if reader else ():
        journal = cast(JournalReader, RewindingReader(system.journal, history))
        system.spawn(workload.Follower, journal, type_name, history, READ_EVERY_S)
    if payers := int(os.environ[PAYERS]):
        purses = start_transfers(system, shard_count=SHARDS, idle_s=IDLE_S)
        orders = purses, PURSES, lambda: history.is_closed, 0.0, SAGA_PAUSES_S
        for number in range(payers):
            system.spawn(Payer, f"{name}-{number}", *orders)

    def exchange(reported: int) -> None:
        history.is_closed = (directory / "stop").exists()
        if (count := system.runtime.counters[WENT_BACK]) > reported:
            with (directory / LOSSES).open("a") as file:
                _append(file.fileno(), boottime_s())
        loop.call_later(STOP_CHECK_S, exchange, count)

    exchange(0)
