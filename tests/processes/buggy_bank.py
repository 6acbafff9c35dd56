"""The bank example with a planted bug: a credit to an empty account divides by zero."""

import asyncio
import contextlib
from datetime import timedelta

from examples.bank import actors as bank
from node import Actor, Entity, Run, TenureError, command, job
from tests.support.c_calls import wait_in_c

ODD_IDS = ("x" * 255 + "y", "evil\u202egnp.exe", "<img src=x onerror=window.attacked=1>")


class Account(bank.Account):
    @command
    def post(self, cents: int) -> None:
        self.share = cents // self.state.cents
        super().post.inline(cents)


class Loan(Entity[bool], name="loan", shard_count=2):
    """Healthy: nothing ever approves it."""

    @command
    def request(self) -> None:
        self.grant.start("grant")

    @job
    async def grant(self, run: Run) -> None:
        await run.wait("approval", lambda: self.state, timedelta(days=3))


class Auditor(Actor):
    """Blocks the event loop."""

    def pre_start(self):
        wait_in_c(0.15)


async def open_accounts(system):
    accounts, transfers = map(system.cluster.sharding.get, ("account", "transfer"))
    await system.cluster.up(timeout_s=300)
    for name, cents in {"alice": 500, "bob": 0, **dict.fromkeys(ODD_IDS, 0)}.items():
        with contextlib.suppress(TenureError):
            await accounts[name].ask(bank.Account.open.message(cents), 300)
    for number, target in enumerate(("bob", *ODD_IDS)):
        await transfers[str(number)].ask(bank.Transfer.send.message("alice", target, 20), 300)
    await system.entities(Loan)["car"].request.options(timeout_s=300)()


def setup(system):
    bank.Account = Account
    bank.setup(system)
    system.host(Loan, idle_s=1)  # so it is out of memory, whether or not its shard moves
    if system.settings.http:
        system.spawn(Auditor, name="auditor")
        system.opening = asyncio.create_task(open_accounts(system))
