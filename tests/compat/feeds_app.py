"""A member with feeds, or its client.

`member JOURNAL [SEED]` prints its address, and leaves when its input ends. `client SEED…`
subscribes and prints what it sees, before and after its input has a line.
"""

import asyncio
import contextlib
import sys

from node import ActorSystem, Ask, Client, DurableActor, Feed, Joined, Left, Reset, message, on

FEEDS = ("lines", "marks")


@message("compat.feeds.say", idempotency_key="text")
class Say(Ask[None]):
    text: str


@message("compat.feeds.who", read_only=True)
class Who(Ask[list[list[str]]]):
    pass


class Room(DurableActor[list[str]]):
    lines = Feed[str]()
    marks = Feed[str | Reset](durable=False)

    def __init__(self, _name: str) -> None:
        self.state = []

    @on(Say)
    def say(self, say: Say) -> None:
        self.lines.publish(say.text)

    @on(Joined, Left)
    def changed(self, change: Joined | Left) -> None:
        self.state.append(f"{change.feed}{'+' if isinstance(change, Joined) else '-'}{change.name}")

    @on(Who)
    def who(self, _who: Who) -> list[list[str]]:
        return [self.lines.subscribers(), self.marks.subscribers(), sorted(self.state)]


async def member(journal: str, seed: str = "") -> None:
    joining = {"seeds": [seed]} if seed else {"found": True}
    async with ActorSystem(port=0, journal=journal, protection="none", **joining) as system:
        rooms = system.cluster.sharding.start(type_name="room", actor=Room, shard_count=1)
        await rooms["r"].ask(Who(), 120)  # so the first member is its host
        await system.cluster.up()
        print(system.cluster.self_id.address, flush=True)  # noqa: T201
        await asyncio.to_thread(sys.stdin.read)


async def client(*seeds: str) -> None:
    async with Client(seeds=list(seeds), connect_timeout_s=120) as connected:
        room, stacks, reports = connected.entities("room")["r"], {}, []

        async def change(sign: str, name: str) -> None:
            if sign == "+":
                stack = stacks[name] = contextlib.AsyncExitStack()
                for feed in FEEDS:
                    await stack.enter_async_context(room.subscribe(feed, name=name, timeout_s=120))
            else:
                await stacks.pop(name).aclose()
            reports.extend(f"{feed}{sign}{name}" for feed in FEEDS)
            expected, found = [sorted(stacks), sorted(stacks), sorted(reports)], None
            for _ in range(600):
                if (found := await room.ask(Who(), 120)) == expected:
                    return
                await asyncio.sleep(0.1)
            raise AssertionError(found)

        async with room.subscribe("lines", timeout_s=120) as lines:
            for first, second in (("ann", "bob"), ("cat", "dan")):
                for step in (("+", first), ("+", second), ("-", first)):
                    await change(*step)
                await room.ask(Say(first), 120)
                print(*await anext(lines), flush=True)  # noqa: T201
                await asyncio.to_thread(sys.stdin.readline)


if __name__ == "__main__":
    asyncio.run({"member": member, "client": client}[sys.argv[1]](*sys.argv[2:]))
