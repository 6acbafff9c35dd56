"""The actor behind the recorded timeouts of waits for a permit.

Names, parameters and values must not change. Without `is_stuck`, the timeouts are so long that
only a stored one expires.
"""

import asyncio

from node import Entity, Limit, Run, command, job, query
from tests.compat.billing_app import hang_if_stuck

LIMIT = "letter-couriers"
# The first has a step after its timeout, the second has only the timeout, and the third waits.
LETTERS = ("posted", "expired", "patient")


class Letter(Entity[list[str]], name="letter-letter", shard_count=2):
    """The state lists the carriers that have taken the letter."""

    def __init__(self, entity_id, is_stuck, limit):
        self.id = entity_id
        self.is_stuck = is_stuck
        self.limit = limit

    @command
    def begin(self) -> None:
        self.deliver.start("job")

    @command
    def note(self, carrier: str) -> None:
        self.state.append(carrier)

    @query
    def look(self) -> list[str]:
        return self.state

    async def send(self, carrier: str) -> None:
        await self.context.entities(Letter)[self.id].note(carrier)

    @job(attempts=None, drain_s=0)
    async def deliver(self, run: Run) -> None:
        try:
            async with asyncio.timeout(5 if self.is_stuck and self.id != "patient" else 86_400):
                await run.limited(self.limit).step("courier", self.send, "courier")
        except TimeoutError:
            if self.id == "expired":
                await hang_if_stuck(self)
            await run.step("post", self.send, "post")
            await hang_if_stuck(self)


def host(system, is_stuck):
    system.host(Letter, is_stuck, Limit(LIMIT, running=5))
