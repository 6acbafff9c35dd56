"""A type checker must reject exactly the lines that end with `# error`. This file is never run."""

from collections.abc import Sequence
from datetime import timedelta
from pathlib import Path
from typing import assert_type

import lease
import node
from node import ActorSystem, BlockingClient, Client, Entity, Proxies, Settings, Singleton, embed
from node.testkit import World

MINUTE = timedelta(minutes=1)


class Cart(Entity[int], name="cart"):
    pass


class Rates(Singleton[int], name="rates"):
    def __init__(self, source: str) -> None: ...


def names() -> None:
    from node import AskTimeout  # error

    repr(AskTimeout)
    repr(node.World)  # error
    repr(lease.Leese)  # error
    assert_type(node.__version__, str)


def clients(seeds: Sequence[str], world: World) -> None:
    Client(seeds=seeds, ask_timeout_s=3, connect_timeout_s=MINUTE, keys=Path("keys"))
    Client(seed=["127.0.0.1"])  # error
    Client(seeds="127.0.0.1")  # error
    Client(seeds=25520)  # error
    Client.from_environment(timeout_s=3)  # error
    BlockingClient(seeds={"127.0.0.1"}, ask_timeout_s=None)
    BlockingClient(seeds=seeds, ask_timeout_s="3s")  # error
    BlockingClient.from_environment(port=1)  # error
    world.client("web", ask_timeout=3)  # error


async def members(journal: node.Journal) -> None:
    ActorSystem(port=0, seeds=["127.0.0.1"], journal=journal, lease_ttl_s=MINUTE)
    ActorSystem(prot=0)  # error
    ActorSystem(port="0")  # error
    await ActorSystem.start(seed=["127.0.0.1"])  # error
    assert_type(Settings(roles=["web"], lease_ttl_s=MINUTE).lease_ttl_s, float)
    Settings(journal=journal)  # error
    async with embed(Settings(), setup=[Cart, Rates], on_end=node.terminate_process) as system:
        assert_type(system, ActorSystem)
    embed(setup=hosting)
    embed(setup="app")  # error
    embed(port=25520)  # error


def hosting(system: ActorSystem) -> None:
    assert_type(system.host(Cart, idle_s=MINUTE, table="carts"), Proxies[Cart])
    assert_type(system.host(Rates, "ecb", lease=True, hand_over_timeout_s=MINUTE), Rates)
    system.host(Rates, "ecb", lease=system.lease("rates", ttl_s=MINUTE))
    system.host(Cart, supervision=node.Restart(within_s=MINUTE))
    system.host(Cart, idle=30)  # error
    system.host(Cart, idle_s="30s")  # error
    system.host(Cart, shard_count=8)  # error
    system.host(Rates, "ecb", idle_s=30)  # error
