"""One stage on a journal: create an entity, wait for some periods, and print all runs."""

import asyncio
import json
import sys
import time

from node import ActorSystem
from tests.compat.declared_app import PERIOD_S, Rental


async def main(journal, entity_id, wanted):
    began_at = time.time()
    async with ActorSystem(port=0, found=True, journal=journal) as system, asyncio.timeout(100):
        rentals = system.host(Rental)
        await rentals[entity_id].begin()
        while True:
            runs = {each: await rentals[each].runs() async for each in rentals.ids()}
            counts = [sum(due_at > began_at for due_at, *_ in each) for each in runs.values()]
            if min(counts) >= wanted and time.time() > began_at + PERIOD_S + 1:
                break
            await asyncio.sleep(0.1)
    print(json.dumps(runs))  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], sys.argv[2], int(sys.argv[3])))
