"""One stage in the life of an entity with many reminders. It prints what it has seen."""

import asyncio
import json
import sys

from node import ActorFailedError, ActorSystem, Entity, command, query

fired = []


class Show(Entity[None], name="compat-many-reminders", shard_count=1):
    @command
    def hold(self, first: int, count: int, delay_s: float) -> None:
        for seat in range(first, first + count):
            self.reminders.once(str(seat), delay_s, self.release.message(seat))

    @command
    def buy(self, seat: int) -> None:
        self.reminders.cancel(str(seat))

    @command(internal=True)
    def release(self, seat: int) -> None:
        fired.append(seat)

    @query
    def held(self, count: int) -> int:
        return sum(self.reminders.is_active(str(seat)) for seat in range(count))


async def main(journal, count, stage):
    """Stage 0 sets `count` reminders. Each stage fires one, cancels one, and tries to add one."""
    async with ActorSystem(port=0, found=True, journal=journal) as system, asyncio.timeout(100):
        show = system.host(Show)["final"]
        for first in range(0, 0 if stage else count, 500):
            await show.hold(first, 500, 86_400)
        held = await show.held.options(timeout_s=60)(count)
        await show.buy(2 * stage)
        await show.hold(2 * stage + 1, 1, 0)
        while await show.held(2 * stage + 2):
            await asyncio.sleep(0.01)
        try:
            refusal = await show.hold(count + stage, 1, 86_400)
        except ActorFailedError as error:
            refusal = error.type_name
        json.dump([held, fired, refusal], sys.stdout)


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], *map(int, sys.argv[2:])))
