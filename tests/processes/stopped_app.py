"""A member that `python -m node`, this module or an ASGI server runs until a signal."""

import asyncio
import sys

from node import Entity, Limit, Settings, command, embed

MAIL = Limit("mail", running=2)
TASKS = []
QUIET_S = 1.3  # longer than a cancelled task waits for the end of its member


class Tally(Entity[int], name="stopped.tally"):
    @command
    def add(self) -> None:
        self.state += 1


def setup(system):
    async def use(tally):
        await tally.add.options(timeout_s=60)()
        sys.stderr.write("the entity has replied\n")

    TASKS.append(asyncio.create_task(use(system.host(Tally)["a"])))


def member():
    return embed(Settings(port=0, store="sqlite:store.db"), setup=setup)


async def asgi(_scope, receive, send):
    await receive()
    async with member():
        await send({"type": "lifespan.startup.complete"})
        await receive()
    await asyncio.sleep(QUIET_S)
    await send({"type": "lifespan.shutdown.complete"})


async def main():
    async with member():
        await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(main())
