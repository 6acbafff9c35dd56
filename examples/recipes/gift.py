"""A saga that waits for days, and is cancelled through its state.

A gift holds points until a manager approves it, and the giver can cancel until a day after that.
`jobs.cancel` could end the job between its two payments, so `cancel` only changes the state. Each
gift has its own id. An approval that precedes the request, or follows the expiry, moves no points.
"""

from datetime import timedelta

from node import DomainError, Entity, Run, command, job


class Card(Entity[int], name="recipes.card"):
    @command
    def add(self, points: int) -> int:
        if self.state + points < 0:
            raise DomainError("too few points")
        self.state += points
        return self.state


class Gift(Entity[str], name="recipes.gift"):
    @command
    def request(self, source: str, target: str, points: int) -> None:
        if self.state or points <= 0:
            raise DomainError("used id or invalid points")
        self.state = "requested"
        self.settle.start("settle", source, target, points)

    @command
    def approve(self) -> None:
        if self.state == "requested":
            self.state = "approved"

    @command
    def cancel(self) -> None:
        self.state = "cancelled"

    @job(attempts=None)
    async def settle(self, run: Run, source: str, target: str, points: int) -> str:
        cards = self.context.entities(Card)
        await run.step("hold", cards[source].add, -points)
        if not await run.wait("decision", lambda: self.state != "requested", timedelta(days=3)):
            outcome = "expired"
        elif await run.wait("regret", lambda: self.state == "cancelled", timedelta(days=1)):
            outcome = "cancelled"
        else:
            outcome = "given"
        await run.step("pay", cards[target if outcome == "given" else source].add, points)
        return outcome
