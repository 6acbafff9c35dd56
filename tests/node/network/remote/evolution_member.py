"""A member that runs on this tree or on the latest release: `python -m ... old|new PORT SEED`.

Both members ask each other in every wire form, and print the replies as one line of JSON.
"""

import asyncio
import json
import sys
from typing import Any

from node import Actor, ActorSystem, Ask, message
from tests.compat.internals import internal

wire = internal("node.network.transport.wire")
SIDE, PORT, SEED = sys.argv[1:]


@message("mixed.receipt")
class Receipt:
    cents: int
    size: int
    if SIDE == "new":
        tip: int = -1


@message("mixed.pay")
class Pay(Ask[Receipt]):
    cents: int
    blob: bytes
    if SIDE == "new":
        tip: int = -1


@message("mixed.pay-any")
class PayAny(Ask[Any]):
    cents: int
    blob: bytes


@message("mixed.count")
class Count(Ask[int]):
    pass


class Bank(Actor):
    def __init__(self, _entity_id=""):
        self.count = 0

    def receive(self, msg):
        if isinstance(msg, Count):
            return self.count
        self.count += 1
        return Receipt(msg.cents, len(msg.blob))


async def main():
    other = "old" if SIDE == "new" else "new"
    async with ActorSystem(port=int(PORT), seeds=[SEED], protection="none") as system:
        cluster = system.cluster
        system.spawn(Bank, name="bank")
        cluster.singleton.start(type_name=SIDE, actor=Bank)
        cluster.sharding.start(type_name=SIDE, actor=Bank, shard_count=1)
        view = await cluster.up(2, timeout_s=60)
        (peer,) = (member.id for member in view.members if member.id != cluster.self_id)
        replies = []
        for ref in (
            cluster.singleton.start_proxy(type_name=other),
            cluster.sharding.start_proxy(type_name=other, shard_count=1)["1"],
            system.resolve(f"{peer.address}/user/bank"),
        ):
            for size in (0, 40_000, 700_000):
                for cls in (Pay, PayAny):
                    ref.tell(cls(1, bytes(size)))
                    reply = await ref.ask(cls(5, bytes(size)), 60)
                    replies.append(reply == Receipt(5, size))
            replies.append(await ref.ask(Count(), 60) == 12)
        refused = [name for name in system.counters() if "refused" in name]
        sys.stdout.write(json.dumps([wire.DATA_VERSION_MAX, replies, refused]) + "\n")
        sys.stdout.flush()
        await asyncio.sleep(120)  # until the test kills it


asyncio.run(main())
