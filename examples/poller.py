"""A leader without stored state: one member polls, and another takes over when it fails."""

import asyncio

from node import Actor, ActorSystem


class Poller(Actor):
    def pre_start(self) -> None:
        self.context.create_task(self.poll(), supervised=True)

    async def poll(self) -> None:
        while True:
            print("polling under token", self.context.authority.token, flush=True)
            await asyncio.sleep(1)


def setup(system: ActorSystem) -> None:
    system.cluster.singleton.start(type_name="poller", actor=Poller)
