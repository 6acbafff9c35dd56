"""Two entities with work in trouble: one rests in a long backoff, and the other one hangs."""

import asyncio

from node import Actor, DurableActor, job, message, on
from tests.processes.dashboard_app import MARKUP

RESTING = f"é/{MARKUP}"


@message("work-app.call")
class Call:
    hangs: bool


class Hook(DurableActor[None]):
    @on(Call)
    def start(self, call):
        self.jobs.start(MARKUP, call)

    @job(Call, attempts=None, backoff_s=3600)
    async def call(self, call, run):
        if call.hangs:
            await asyncio.Event().wait()
        raise ConnectionError(f"private {MARKUP}")


class Starter(Actor):
    def __init__(self, hooks):
        hooks[RESTING].tell(Call(hangs=False))
        hooks["needle"].tell(Call(hangs=True))


def setup(system):
    hooks = system.cluster.sharding.start(type_name="hook", actor=Hook, shard_count=4, idle_s=1)
    system.cluster.singleton.start(type_name="starter", actor=Starter, args=(hooks,))
