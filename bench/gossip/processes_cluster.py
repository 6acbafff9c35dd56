"""A cluster of real processes, of tenure or another library, observed through an event file.

It is *settled* when every running member sees all running members up and suspects none.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from bench.harness.facts import FACTS, GO, boottime_s
from bench.harness.ports import free_ports
from bench.harness.processes import NotSeenError, Process, ProcessGroup, Tail

MEMBER_APP = "bench.gossip.peers.member:setup"
START_TIMEOUT_S = 120.0
SETTLE_TIMEOUT_S = 90.0
ENDED_POLL_S = 0.5
GONE = frozenset({"unreachable", "down", "removed"})
"""The events that count as a verdict that a member has failed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Side:
    """An implementation under test: tenure with extra `arguments`, or a peer's `command`.

    `prefix` is prepended to its metric names, and `text` describes it in notes.
    """

    name: str
    prefix: str = ""
    text: str = ""
    command: tuple[str, ...] | None = None
    arguments: tuple[str, ...] = ()
    loop: str = "uvloop"

    @property
    def python(self) -> str:
        return self.command[0] if self.command is not None else sys.executable

    def member_command(self, port: int, seed: int) -> list[str]:
        if self.command is not None:
            return [*self.command, str(port), str(seed)]
        own = [sys.executable, "-m", "node", "--port", str(port), "--seed", f"127.0.0.1:{seed}"]
        # Logging each event would add to the measurement; the peer logs nothing.
        more = ["--app", MEMBER_APP, "--loop", self.loop, "--log-level", "warning"]
        return [*own, "--protection", "none", *more, *self.arguments]


class Fact(NamedTuple):
    """One line of the event file. `run` distinguishes successive processes at the address `who`."""

    at_s: float
    observer: str
    event: str
    who: str
    run: str
    detail: str


@dataclass(eq=False)
class Seen:
    """One observer's current view. The sets contain (address, run)."""

    size: int = 0
    up: set[tuple[str, str]] = field(default_factory=set)
    suspects: set[tuple[str, str]] = field(default_factory=set)
    unreachable: set[tuple[str, str]] = field(default_factory=set)


class Cluster(ProcessGroup):
    """`count` members of one implementation. Each process is named by its address."""

    poll_s = 0.01

    def __init__(self, side: Side, directory: Path, count: int) -> None:
        super().__init__(directory)
        self.side = side
        self.members: dict[str, Process] = {}
        self.ports = sorted(free_ports(count))
        self.facts: list[Fact] = []
        self.seen: dict[str, Seen] = {}
        self._tail = Tail(directory / "facts")
        self._checked_s = boottime_s()
        fifo = directory / "go"
        os.mkfifo(fifo)
        # Opening for reading too avoids waiting for a reader.
        self._held: int | None = os.open(fifo, os.O_RDWR | os.O_CLOEXEC)
        self._environment = {FACTS: str(directory / "facts"), GO: str(fifo)}

    @property
    def seed(self) -> str:
        return f"127.0.0.1:{self.ports[0]}"

    @property
    def running(self) -> list[Process]:
        return [member for member in self.members.values() if member.running]

    def start(self) -> None:
        """Start all members and wait until they are at the start barrier."""
        for port in self.ports:
            self.start_one(f"127.0.0.1:{port}")
        self.wait_ready(self.members)

    def start_one(self, address: str) -> Process:
        """Start a process at an address, replacing an earlier one."""
        command = self.side.member_command(int(address.rpartition(":")[2]), self.ports[0])
        self.seen.pop(address, None)
        self.members[address] = self.spawn(address, command, **self._environment)
        return self.members[address]

    def wait_ready(self, addresses: Iterable[str], after_s: float = 0.0) -> None:
        """Wait until these members have reported readiness after `after_s`."""
        wanted = set(addresses)

        def ready() -> bool:
            found = {
                fact.observer
                for fact in self.facts
                if fact.event == "ready" and fact.at_s > after_s
            }
            return wanted <= found

        self.wait(f"{len(wanted)} members listen", ready, START_TIMEOUT_S)

    def go(self) -> float:
        """Open the start barrier for good and return the time just before."""
        assert self._held is not None
        at_s = boottime_s()
        os.close(self._held)
        self._held = None
        return at_s

    def close(self) -> None:
        if self._held is not None:
            os.close(self._held)
            self._held = None
        super().close()

    def poll(self) -> None:
        """Read new events. Raises `NotSeenError` if a member has exited unexpectedly."""
        self.read()
        if boottime_s() - self._checked_s > ENDED_POLL_S:
            self._checked_s = boottime_s()
            exited = [one.name for one in self.processes if not (one.was_stopped or one.running)]
            if exited:
                raise NotSeenError(f"{', '.join(exited)} exited unexpectedly\n{self.logs()}")

    def read(self) -> None:
        for line in self._tail.read():
            at_s, observer, event, process, detail = line.split(" ")
            who, _, run = process.partition("#")
            fact = Fact(float(at_s), observer, event, who, run, detail)
            self.facts.append(fact)
            self._note(fact)

    def _note(self, fact: Fact) -> None:
        seen = self.seen.setdefault(fact.observer, Seen())
        who = (fact.who, fact.run)
        match fact.event:
            case "ready":
                self.seen[fact.observer] = Seen()
            case "size":
                seen.size = int(fact.detail)
            case "up":
                seen.up.add(who)
            case "suspect":
                seen.suspects.add(who)
            case "recovered":
                seen.suspects.discard(who)
            case "unreachable":
                seen.unreachable.add(who)
                seen.suspects.discard(who)
            case "reachable":
                seen.unreachable.discard(who)
            case "down" | "removed":
                for group in (seen.up, seen.suspects, seen.unreachable):
                    group.discard(who)

    def mark(self) -> int:
        """Return the current position in `facts`."""
        self.read()
        return len(self.facts)

    def after(self, mark: int, events: Iterable[str], *, who: str | None = None) -> list[Fact]:
        """Return these events after `mark`, optionally only those about `who`."""
        wanted = frozenset(events)
        return [
            fact for fact in self.facts[mark:] if fact.event in wanted and who in (None, fact.who)
        ]

    def first_by_observer(
        self, mark: int, events: Iterable[str], who: str, observers: Sequence[str]
    ) -> dict[str, float]:
        """Return when each observer first recorded one of these events about `who` after `mark`."""
        first: dict[str, float] = {}
        for fact in self.after(mark, events, who=who):
            if fact.observer in observers:
                first.setdefault(fact.observer, fact.at_s)
        return first

    def wait_all(
        self,
        mark: int,
        events: Iterable[str],
        who: str,
        observers: Sequence[str],
        timeout_s: float,
    ) -> dict[str, float]:
        """Wait until `first_by_observer` covers all observers, and return it."""
        wanted = frozenset(events)

        def seen_by_all() -> dict[str, float] | None:
            first = self.first_by_observer(mark, wanted, who, observers)
            return first if len(first) == len(observers) else None

        what = f"{'/'.join(sorted(wanted))} of {who} at all {len(observers)} others"
        found: dict[str, float] = self.wait(what, seen_by_all, timeout_s)
        return found

    def settle(self, timeout_s: float = SETTLE_TIMEOUT_S) -> None:
        self.wait("the cluster settles", self._is_settled, timeout_s)

    def _is_settled(self) -> bool:
        # Members that exited unexpectedly still count, so that `wait` fails.
        running = {one.name for one in self.members.values() if not one.was_stopped}
        return all(
            (seen := self.seen.get(address)) is not None
            and seen.size == len(running)
            and {who for who, _ in seen.up} == running
            and not seen.suspects
            and not seen.unreachable
            for address in running
        )

    def others(self, *but: str) -> list[str]:
        return [member.name for member in self.running if member.name not in but]
