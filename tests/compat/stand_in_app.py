"""A member with two singletons that ask for stand-ins. It uses only the API of release 0.2.

`JOURNAL TYPES [SEED]` hosts the comma-separated types, and prints its address. For each line
`TYPE KEY` of its input it makes a keyed ask, and prints the count and the pid that has replied.
"""

import asyncio
import os
import sys

from node import ActorSystem, Ask, PersistentActor, message, on


@message("compat.stand-ins.add", idempotency_key="key")
class Add(Ask[list[int]]):
    key: str


@message("compat.stand-ins.added")
class Added:
    pass


class Counter(PersistentActor[int]):
    stand_in = True  # earlier releases ignore it

    def __init__(self) -> None:
        self.state = 0

    def apply(self, _event: Added) -> None:
        self.state += 1

    @on(Add)
    def add(self, _add: Add) -> list[int]:
        self.persist(Added())
        return [self.state, os.getpid()]


async def member(journal: str, types: str, seed: str = "") -> None:
    joining = {"seeds": [seed]} if seed else {"found": True}
    # No successor starts within the test, so only a stand-in can answer for a stopped host.
    patient = {"downing": "keep-majority", "contact_s": 100, "down_after_s": 300}
    async with ActorSystem(port=0, journal=journal, **joining, **patient) as system:
        singleton = system.cluster.singleton
        for name in types.split(","):
            await singleton.start(type_name=name, actor=Counter).ask(Add("start"), 120)
        await system.cluster.up()
        for _ in range(1200):
            shown = " ".join(system.cluster.view.by_id[system.cluster.self_id].types)
            if all(f"singleton:{name}" in shown for name in types.split(",")):
                break
            await asyncio.sleep(0.1)
        print(system.cluster.self_id.address, flush=True)  # noqa: T201

        async def ask(name: str, key: str) -> None:
            reply = await singleton.start_proxy(type_name=name).ask(Add(key), 90)
            print(*reply, flush=True)  # noqa: T201

        async with asyncio.TaskGroup() as asks:
            while line := await asyncio.to_thread(sys.stdin.readline):
                asks.create_task(ask(*line.split()))


if __name__ == "__main__":
    asyncio.run(member(*sys.argv[1:]))
