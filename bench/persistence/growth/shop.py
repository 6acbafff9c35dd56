"""Three members on one grown journal, and the operations whose cost is compared."""

from __future__ import annotations

import asyncio
import functools
import re
import secrets
import signal
import subprocess
import sys
import time
from collections.abc import Awaitable, Callable, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import TypeVar

from bench.harness.ports import free_port
from bench.harness.processes import ROOT, Member, Members, clean_environment
from bench.persistence.growth import app
from bench.persistence.growth.journal import GrownJournal, order_id
from node import Client
from sharding.settings import shard_of

MEMBERS = 3
FIRST_WALK_S = 5.0  # over one order; an unfinished walk would add to the large journal's costs
COMMAND_MAX_S = 600.0

T = TypeVar("T")


class Shop(Members):
    """Its methods raise `RuntimeError` for a wrong result."""

    poll_s = 0.5

    def __init__(self, directory: Path, journal: GrownJournal) -> None:
        super().__init__(directory)
        directory.mkdir()
        self.journal = journal
        self._token = directory / "token"
        self._token.touch(0o600)
        self._token.write_text(secrets.token_hex())

    @property
    def running(self) -> list[Member]:
        return [each for each in self.members if each.running]

    def build(self) -> None:
        """Let members store the first order, and copy it."""
        self.journal.create()
        self.open()
        self.journal.reserve_positions()
        self.call([order_id(0)], lambda order: order.place(False))
        self._add_to([order_id(0)], expected=101)
        self.open_shards()
        time.sleep(FIRST_WALK_S)
        self.stop()
        self.journal.copy_first_order()

    def open(self) -> None:
        self._add_member()
        self.wait_all_up(self.running)
        for _ in range(MEMBERS - 1):
            self._add_member()
        self.wait_all_up(self.running)

    def open_shards(self) -> None:
        """Give every shard a host, with queries that store nothing."""
        ids = {shard_of(f"none{n}", app.SHARDS): f"none{n}" for n in range(100 * app.SHARDS)}
        self.call(list(ids.values()), lambda order: order.cents())

    def stop(self) -> None:
        for member in reversed(self.running):
            self._leave(member)

    def restart_in_turn(self) -> None:
        for member in self.running:
            self._leave(member)
            self._add_member()
            self.wait_all_up(self.running)

    def start_jobs(self, count: int) -> None:
        ids = [f"{each}-waiting" for each in self._spread(count, 0)]
        self.call(ids, lambda order: order.place(True))

    def list_jobs(self) -> int:
        """Return the number of waiting jobs that `tenure work list` prints."""
        words = ("work", "list", app.TYPE_NAME, "--status=waiting", "--limit=1000", "--json")
        return len(set(re.findall(r"\d+-waiting", self._operate(*words))))

    def check_jobs(self) -> int:
        """Return the number of jobs that `tenure check` reads if it has no time for states."""
        words = f"--app={app.__name__}", f"--journal={self.journal.url}", "--trial-s=0.001"
        return _number_before("reminders, jobs", _tenure("check", "--found", "--json", *words))

    def write_cold(self, count: int, turn: int) -> None:
        """Change orders that no earlier `turn` has started, and wait for the table."""
        self._add_to(self._spread(count, turn), expected=102)

    def try_repair(self, since: datetime) -> int:
        """Return the number of orders that a repair of the period until now would change."""
        period = f"--since={since.isoformat()}", f"--until={datetime.now(UTC).isoformat()}"
        text = self._operate("state", "repair", app.TYPE_NAME, *period, "--method=add", "--dry-run")
        return _number_before("would be repaired", text)

    def call(self, ids: Sequence[str], method: Callable[[app.Order], Awaitable[T]]) -> list[T]:
        """Call the orders one by one, so that no two share a commit."""

        async def call_all() -> list[T]:
            async with Client(seeds=[each.address for each in self.running]) as client:
                orders = client.entities(app.Order)
                return [await method(orders[each]) for each in ids]

        return asyncio.run(call_all())

    def _operate(self, *words: str) -> str:
        return _tenure(*words, f"--http={self.running[0].http}", f"--token-file={self._token}")

    def _spread(self, count: int, offset: int) -> list[str]:
        return [order_id(n * (self.journal.size // count) + offset) for n in range(count)]

    def _add_to(self, ids: Sequence[str], expected: int) -> None:
        if (found := set(self.call(ids, lambda order: order.add(1)))) != {expected}:
            raise RuntimeError(f"the orders have {found} cents instead of {expected}")
        is_shown = functools.partial(self.journal.shows_cents, ids[-1], expected)
        self.wait("the table has the last write", is_shown, COMMAND_MAX_S)

    def _add_member(self) -> None:
        arguments = [f"--journal={self.journal.url}", f"--lease={self.journal.lease_url}"]
        self.start(
            f"m{len(self.members)}",
            port=free_port(),
            seeds=[each.address for each in self.running],
            app=app.__name__,
            http=True,
            arguments=[*arguments, f"--http-token-file={self._token}"],
        )

    def _leave(self, member: Member) -> None:
        member.signal(signal.SIGTERM)
        if code := self.wait_end(member):
            raise RuntimeError(f"{member.name} left with exit code {code}\n{self.logs()}")


def _tenure(*words: str) -> str:
    done = subprocess.run(
        [sys.executable, "-m", "node", *words],
        cwd=ROOT,
        env=clean_environment(),
        capture_output=True,
        text=True,
        timeout=COMMAND_MAX_S,
    )
    return done.stdout + done.stderr


def _number_before(phrase: str, text: str) -> int:
    if not (found := re.search(rf"(\d+) {phrase}", text)):
        raise RuntimeError(f"the command did not print {phrase!r}: {text}")
    return int(found[1])
