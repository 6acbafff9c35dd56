"""Real systems on loopback addresses, found through names whose addresses change."""

import asyncio
import socket

import pytest

from bench.harness.ports import free_port
from gossip.events import ClusterFounded
from node import ActorSystem
from node.control.discovery.seeds import SeedResolver


@pytest.fixture
async def names(monkeypatch):
    """The name service of the running loop: a name maps to a list of addresses."""
    records = {}

    async def getaddrinfo(host, port, **_):
        if host not in records:
            raise socket.gaierror(socket.EAI_NONAME, "unknown name")
        return [
            (socket.AF_INET6 if ":" in number else socket.AF_INET, 1, 6, "", (number, 0))
            for number in records[host]
        ]

    monkeypatch.setattr(asyncio.get_running_loop(), "getaddrinfo", getaddrinfo, raising=False)
    return records


async def test_dual_stack_name_yields_the_addresses_of_our_own_family(names):
    names["both.test"] = ["::1", "127.0.0.2"]
    assert (await SeedResolver(["both.test:7"], "127.0.0.1").start()).seeds == (("127.0.0.2", 7),)
    assert (await SeedResolver(["both.test:7"], "::1").start()).seeds == (("::1", 7),)


@pytest.mark.parametrize(
    ("seed", "expected"), [("127.0.0.1:7", False), ("localhost:7", False), ("a.test:7", True)]
)
def test_only_real_names_delay_a_bootstrap(seed, expected):
    assert SeedResolver([seed], "127.0.0.1").has_names is expected


@pytest.mark.slow
async def test_seed_returns_at_a_new_address_and_so_does_the_whole_cluster(names, tmp_path):
    port, founders, running = free_port(), [], {}

    async def start(name, number):
        if name == "seed":
            names["seed.test"] = [f"127.0.0.{number}"]
        system = running[name] = ActorSystem(
            host=f"127.0.0.{number}", port=port, seeds=[f"seed.test:{port}"],
            state_dir=tmp_path / name, seed_stable_s=0.1, protection="downing",
        )  # fmt: skip

        def watch():
            system.events.subscribe(ClusterFounded, lambda _: founders.append(number))

        await system.open(before_join=watch)

    async def both_are_up():
        views = [await system.cluster.up(2) for system in running.values()]
        assert views[0].cluster_id == views[1].cluster_id

    try:
        await start("seed", 11)
        await start("other", 12)
        await both_are_up()
        await running["seed"].leave()
        await start("seed", 13)
        await both_are_up()
        assert founders == [11]
        for system in running.values():
            await system.leave()
        await start("seed", 14)
        await start("other", 15)
        await both_are_up()
        assert founders == [11, 14]
    finally:
        for system in running.values():
            await system.leave()
