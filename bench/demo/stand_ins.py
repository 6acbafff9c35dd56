"""The last part of `make demo`: a stand-in answers a client while the host is frozen."""

from __future__ import annotations

import os
import signal
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from rich.console import Console
from rich.text import Text

from bench.harness.processes import WAIT_S, Member, Members, NotSeenError
from bench.harness.stores import SqliteFile
from node import ActorSystem, Ask, BlockingClient, DurableActor, TenureError, message, on

ACCOUNT = "account"
DEPOSITS = 3  # before, during and after the fault
PAUSE_S = 0.3


@message("demo.deposit", idempotency_key="key")
class Deposit(Ask[tuple[int, str]]):
    """Adds 1, and replies with the balance and the member that stored it."""

    key: str


@dataclass
class Balance:
    total: int = 0


class Account(DurableActor[Balance]):
    stand_in = True

    @on(Deposit)
    def deposit(self, _deposit: Deposit) -> tuple[int, str]:
        self.state.total += 1
        return self.state.total, os.environ["MEMBER"]


def setup(system: ActorSystem) -> None:
    system.cluster.singleton.start(type_name=ACCOUNT, actor=Account)


def start(members: Members, flags: Sequence[str] = (), *, http: bool = False) -> Member:
    """Start three members with one journal, and return the account's host."""
    flags = ["--journal", f"sqlite:{members.directory}/journal.db", *flags]
    members.wait_all_up(members.start_three(app=f"{__name__}:setup", arguments=flags, http=http))
    return members.host_of(ACCOUNT)


def freeze(members: Members, host: Member) -> None:
    """Silence a member like a lost machine. It must not take SQLite's write lock with it."""
    SqliteFile(members.directory / "journal.db").freeze(host.process.pid)


def play(console: Console, directory: Path) -> None:
    """Freeze the account's host between deposits. Raises `NotSeenError` on any failure."""
    console.print(Text("\nPart 4: a client pays into an account with stand_in = True.", "bold"))
    directory.mkdir()
    balances: list[int] = []

    def deposit() -> tuple[str, float]:
        time.sleep(PAUSE_S)
        began_s = time.monotonic()
        try:
            balance, name = client.singleton(ACCOUNT).ask(Deposit(str(len(balances))), WAIT_S)
        except TenureError as error:
            raise NotSeenError(f"a deposit failed: {error}\n{members.logs()}") from error
        took_s = time.monotonic() - began_s
        balances.append(balance)
        console.print(Text(f"  {name}  balance {balance} after {took_s:.3f} s"))
        return name, took_s

    with Members(directory) as members:
        host = start(members)
        with BlockingClient(seeds=[host.address]) as client:
            for _ in range(DEPOSITS):
                deposit()
            text = f"Freezing {host.name} (kill -STOP), the host and the client's only connection."
            console.print(Text(text, "bold red"))
            freeze(members, host)
            (name, took_s), *_ = [deposit() for _ in range(DEPOSITS)]
            if members.host_now(ACCOUNT) is not host:
                raise NotSeenError(f"a successor replied instead of a stand-in\n{members.logs()}")
            console.print(Text(f"Resuming {host.name}: it was a false alarm.", "bold"))
            host.signal(signal.SIGCONT)
            for _ in range(DEPOSITS):
                deposit()
    summary = f"{len(balances)} deposits, and a balance of {balances[-1]}."
    if balances != list(range(1, len(balances) + 1)):
        raise NotSeenError(summary)
    text = f"A stand-in on {name} replied after {took_s:.2f} s. {summary}"
    console.print(Text(text, "bold green"))
