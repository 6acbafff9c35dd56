"""Replace the PostgreSQL server under load, and tell the allowed losses from anomalies."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Self

from bench.harness.facts import boottime_s
from bench.harness.ports import free_port
from node.testkit.campaigns.persistence_checker import Call, Event, checksum_after

if TYPE_CHECKING:
    from tests.support.servers.postgresql import Postgresql

SYNCHRONOUS, ASYNCHRONOUS, RESTORED = KINDS = ("sync_standby", "async_standby", "restored_backup")
SCHEMA = "bench"

Wait = Callable[[str, Callable[[], bool]], object]


@dataclass(frozen=True, slots=True)
class Gap:
    """The new server has every write that was confirmed before `began_s`, and the old one
    confirmed none after `ended_s`."""

    began_s: float
    ended_s: float

    def overlaps(self, call: Call) -> bool:
        """Return whether the old server may have confirmed a call that the new one lacks."""
        return call.began_s <= self.ended_s and call.ended_s >= self.began_s


class Servers:
    """A primary on one of two ports. Each failover puts its successor on the other one."""

    def __init__(self, kind: str) -> None:
        self.kind = kind
        self.gaps: list[Gap] = []
        self._spare_port = free_port()
        self._stack = ExitStack()

    def __enter__(self) -> Self:
        self.primary = self._new_server(None, free_port())
        ports = f"{self.primary.port},{self._spare_port}"
        self.url = self.primary.url(
            f"host=127.0.0.1,127.0.0.1&port={ports}&schema={SCHEMA}&sslmode=disable"
        )
        return self

    def __exit__(self, *_: object) -> None:
        self._stack.close()

    def _new_server(self, standby_of: Postgresql | None, port: int) -> Postgresql:
        from tests.support.servers.postgresql import Postgresql

        server = Postgresql(tcp=True, durable=True, standby_of=standby_of)
        server.port = port
        return self._stack.enter_context(server)

    def fail_over(self, wait: Wait, write_more: Callable[[], None]) -> None:
        """Replace the primary. `write_more` returns once every member has written again."""
        old = self.primary
        if self.kind == RESTORED:
            new = self._restore(write_more)
        else:
            new = self._new_server(old, self._spare_port)
            if self.kind == SYNCHRONOUS:
                self._crash_with_standby(wait, write_more)
            else:
                self._crash_without_standby(new, wait, write_more)
            new.ask("SELECT pg_promote()")
        self.primary, self._spare_port = new, old.port
        old.__exit__()

    def _crash_with_standby(self, wait: Wait, write_more: Callable[[], None]) -> None:
        old = self.primary
        old.ask("ALTER SYSTEM SET synchronous_standby_names = '*'; SELECT pg_reload_conf()")
        state = "SELECT sync_state FROM pg_stat_replication"
        wait("the standby is synchronous", lambda: old.ask(state) == ["sync"])
        write_more()
        old.crash()

    def _crash_without_standby(
        self, standby: Postgresql, wait: Wait, write_more: Callable[[], None]
    ) -> None:
        old, began_s = self.primary, boottime_s()
        (mark,) = old.ask("SELECT pg_current_wal_flush_lsn()")
        has_mark = f"SELECT flush_lsn >= '{mark}' FROM pg_stat_replication"
        wait("the standby has caught up", lambda: old.ask(has_mark) == ["t"])
        standby.crash()
        write_more()
        old.crash()
        self.gaps.append(Gap(began_s, boottime_s()))
        standby.start()

    def _restore(self, write_more: Callable[[], None]) -> Postgresql:
        new = self._new_server(None, free_port())  # out of the members' reach until it is complete
        began_s = boottime_s()
        new.ask(f"\\connect app\n{self.primary.dump(SCHEMA)}")
        new.crash()
        write_more()
        self.primary.crash()
        self.gaps.append(Gap(began_s, boottime_s()))
        new.port = self._spare_port
        new.start()
        return new


def excuse(
    calls: Sequence[Call], stored: Sequence[Event], gaps: Sequence[Gap]
) -> tuple[list[Call], list[set[str]]]:
    """Give an unknown outcome to each reply that a gap has removed from the history.

    Also returns the commands that each gap lost. Any other lost reply is left to the checker.

    A lost reminder or a repeated key can store the same event again, which hides the loss. A reply
    of the old server that ends with such an event is checked, but later replies may be older.
    """
    checksums: dict[str, int] = {}
    surviving: dict[tuple[object, ...], str] = {}  # each prefix of a history, and its last command
    for event in stored:
        checksums[event.stream] = checksum_after(checksums.get(event.stream, 0), event.command)
        surviving[event.stream, event.seq, checksums[event.stream]] = event.command
    reminders = {event.reminder for event in stored if event.reminder}
    repeatable = [
        reminders | {call.command for call in calls if call.ended_s > gap.ended_s} for gap in gaps
    ]
    judged, lost = [], [set[str]() for _ in gaps]
    for call in calls:
        reply = call.reply or (0, 0)
        last_command = surviving.get((call.stream, *reply))
        number = next((n for n, gap in enumerate(gaps) if gap.overlaps(call)), None)
        if number is None or reply == (0, 0):
            judged.append(call)
        elif last_command is None:
            judged.append(replace(call, reply=None))
            if call.command:
                lost[number].add(call.command)
        elif last_command in repeatable[number] and call.ended_s <= gaps[number].ended_s:
            judged.append(replace(call, ended_s=math.inf))
        else:
            judged.append(call)
    return judged, lost


def unreported(gaps: Sequence[Gap], lost: Sequence[set[str]], reports_s: Sequence[float]) -> int:
    """Count the gaps that lost commands, and that no member reported before the next one."""
    ends_s = [*(gap.began_s for gap in gaps[1:]), float("inf")][: len(gaps)]
    return sum(
        bool(commands) and not any(gap.ended_s <= at_s < end_s for at_s in reports_s)
        for gap, commands, end_s in zip(gaps, lost, ends_s, strict=True)
    )
