"""Healthy leaders on either release, a sharded type, and a leader that never starts."""

import asyncio

from node import Actor, Restart


class Leader(Actor):
    def pre_start(self):
        self.context.create_task(asyncio.Event().wait(), supervised=True)


class Hanging(Actor):
    async def pre_start(self):
        await asyncio.Event().wait()


class Cart(Actor):
    def __init__(self, entity_id):
        pass


def setup(system):
    start = system.cluster.singleton.start
    start(type_name="roaming", actor=Leader, supervision=Restart())
    start(type_name="only-old", actor=Leader, role="old")
    start(type_name="only-new", actor=Leader, role="new")
    start(type_name="hanging", actor=Hanging, role="broken")
    system.cluster.sharding.start(type_name="cart", actor=Cart, shard_count=6)
