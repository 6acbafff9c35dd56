"""The README's leader, which prints the process that runs it. docs/leader.md explains it."""

import asyncio
import os

from node import Actor, ActorSystem


class Poller(Actor):
    def pre_start(self) -> None:
        self.context.create_task(self.poll(), supervised=True)

    async def poll(self) -> None:  # cancelled if this process loses its lease
        while True:
            print("polling in process", os.getpid(), flush=True)
            await asyncio.sleep(1)


def setup(system: ActorSystem) -> None:
    system.cluster.singleton.start(type_name="poller", actor=Poller)
