"""Wallets that can be created from the rows of an old table, by `import_wallets.py`.

The import skips a wallet that exists, so every other command refuses an unknown wallet.
"""

from dataclasses import dataclass
from datetime import timedelta

from node import ActorSystem, DomainError, DurableMap, Entity, Run, command, job


@dataclass
class Funds:
    owner: str = ""
    cents: int = 0


class Wallet(Entity[Funds], name="wallet"):
    bookings = DurableMap[str, int]()

    @command
    def adopt(self, owner: str, cents: int) -> bool:
        if self.exists:
            return False
        self.state = Funds(owner, cents)
        self.bookings["opening"] = cents
        return True

    @command
    def book(self, booking: str, cents: int) -> int:
        if not self.exists:
            raise DomainError("unknown wallet")
        self.state.cents += cents
        self.bookings[booking] = cents
        return self.state.cents

    @command
    def promise_bonus(self) -> None:
        if not self.exists:
            raise DomainError("unknown wallet")
        self.bonus.start("bonus")

    @job
    async def bonus(self, run: Run) -> None:
        await run.sleep("loyalty", timedelta(days=30))
        await run.step("pay", run.commit, self.book.message("bonus", 500))


def setup(system: ActorSystem) -> None:
    system.host(Wallet, table="wallets")  # for the export; add table= after a large import
