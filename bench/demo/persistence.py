"""The third part of `make demo`: the jobs of `examples.scheduler` survive `kill -9`."""

from __future__ import annotations

import asyncio
import signal
import sqlite3
from contextlib import closing
from pathlib import Path

from rich.console import Console
from rich.text import Text

from bench.harness.processes import Members, NotSeenError, Tail
from examples.scheduler import INVOICES, Gateway, start
from node import ActorSystem
from node.journal.store import Loaded, Span
from node.journal.urls import journal_from_url

PREFIX = "scheduler: "
KILL_AFTER = 2  # charges


def setup(system: ActorSystem) -> None:
    """Run the example with its gateway beside the member's history file."""
    gateway = Path(system.settings.history or "").with_name("gateway.db")
    start(system, Gateway(str(gateway)))


async def _has_stored_charge(url: str) -> bool:
    journal = journal_from_url(url, read_only=True)
    try:
        heads = await journal.streams()
        pages = await journal.load([Span(head, 0, reminders=False) for head in heads])
    finally:
        await journal.close()
    events = (event for page in pages if isinstance(page, Loaded) for event in page.events)
    return any(kind.name == "scheduler.charged" for kind, _ in events)


def play(console: Console, directory: Path) -> None:
    """Kill the scheduler's host between two charges. Raises `NotSeenError` on any failure."""
    console.print(Text(f"\nPart 3: a persistent scheduler charges {INVOICES} invoices.", "bold"))
    directory.mkdir()
    journal = f"sqlite:{directory}/journal.db"
    flags = ["--journal", journal, "--lease-ttl-s", "3"]
    flags += ["--lease", f"sqlite:{directory}/leases.db", "--acquire-retry-interval-s", "0.2"]
    charged: set[str] = set()
    recoveries: list[str] = []
    with Members(directory) as members:
        three = members.start_three(app=f"{__name__}:setup", arguments=flags)
        tails = {member.name: Tail(member.log_path) for member in three}

        def show() -> int:
            for name, tail in tails.items():
                for line in tail.read():
                    if line.startswith(PREFIX):
                        console.print(Text(f"  {name}  {line.removeprefix(PREFIX)}"))
                    if line.startswith(f"{PREFIX}charged"):
                        charged.add(line)
                    if line.startswith(f"{PREFIX}recovered"):
                        recoveries.append(line)
            return len(charged)

        members.wait_all_up(three)
        members.wait("the first charges", lambda: show() >= KILL_AFTER, 60)
        # A charge is printed before its commit.
        members.wait("a stored charge", lambda: asyncio.run(_has_stored_charge(journal)))
        host = members.host_of("scheduler")
        console.print(Text(f"Killing {host.name} (kill -9 {host.process.pid}).", "bold red"))
        host.signal(signal.SIGKILL)
        before = len(recoveries)
        members.wait("the next host recovers", lambda: show() and len(recoveries) > before)
        members.wait("all charges", lambda: show() == INVOICES, 60)
    with closing(sqlite3.connect(directory / "gateway.db")) as gateway:
        (payments,) = gateway.execute("SELECT count(*) FROM payments").fetchone()
    summary = f"The gateway made {payments} payments for {INVOICES} invoices."
    if payments != INVOICES:
        raise NotSeenError(summary)
    console.print(Text(f"The jobs survived the crash. {summary}", "bold green"))
