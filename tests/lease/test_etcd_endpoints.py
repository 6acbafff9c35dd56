"""Members that name one etcd cluster by different lists of endpoints."""

from __future__ import annotations

import asyncio
import contextlib

import pytest

from bench.harness.etcd import EtcdCluster
from bench.harness.ports import free_ports
from gossip.agreement import Agreement
from lease import from_url
from node import Actor, ActorSystem, Ask, message, on
from node.control.leases.store_names import same_store
from node.entity_stores.urls import entity_store_of


def member(hosts, prefix="tenure", downing="none"):
    return Agreement((("downing", downing), ("lease", f"etcd://{hosts}/{prefix}")), same_store)


def joins(joiner, admitting):
    reason = admitting.refusal(joiner.pairs)
    return reason is None or (bool(joiner.adopt(reason)) and not admitting.refusal(joiner.pairs))


def test_every_endpoint_can_be_replaced_in_turn():
    previous = member("a:1,b:1,c:1")
    for hosts in ("b:1,c:1,d:1", "c:1,d:1,e:1", "d:1,e:1,f:1", "e:1,f:1,g:1"):
        joiner = member(hosts)
        assert joins(joiner, previous)
        previous = joiner
    assert joins(member("a:1,b:1,c:1"), previous)


@pytest.mark.parametrize(
    "joiner",
    [
        member("c:1,d:1"),
        member("a:2,b:2"),
        member("a:1,b:1", prefix="other"),
        member("a:1", downing="keep-majority"),
        Agreement((("downing", "none"), ("lease", "-")), same_store),
    ],
)
def test_another_store_or_setting_is_refused(joiner):
    before = joiner.pairs
    assert not joins(joiner, member("a:1,b:1"))
    assert joiner.pairs == before


def test_the_refusal_of_release_0_1_is_understood_also_when_it_is_repeated():
    joiner = member("a:1,b:1")
    reason = (
        "you have lease=etcd://a:1,b:1/tenure, the members here have lease=etcd://a:1/tenure: "
        "all must agree on it"
    )
    assert member("a:1").refusal(joiner.pairs) == reason
    for _ in range(2):
        assert joiner.adopt(reason) == ("lease", "etcd://a:1,b:1/tenure", "etcd://a:1/tenure")


@pytest.mark.parametrize("store_of", [from_url, entity_store_of])
def test_known_as_keeps_the_identity_of_an_earlier_list(store_of):
    assert store_of("etcd://c:1?known_as=b:1,a:1").identity == store_of("etcd://a:1,b:1").identity
    with pytest.raises(ValueError, match="known_as must be a list of endpoints"):
        store_of("etcd://c:1?known_as=production")


@message("endpoints.where")
class Where(Ask[int]):
    pass


class Reporter(Actor):
    def __init__(self, name, port):
        self.port = port

    @on(Where)
    def where(self, _: Where) -> int:
        return self.port


@pytest.mark.etcd
async def test_a_member_with_another_list_joins_and_takes_over(tmp_path):
    ports = free_ports(4)
    with EtcdCluster(tmp_path) as etcd:
        short = etcd.store_url
        longer = f"{short},localhost:{etcd.servers[0].client_port}"

        async def start(stack, url, port, data_port):
            seeds = [f"127.0.0.1:{ports[0]}"]
            system = await stack.enter_async_context(
                ActorSystem(
                    cluster_name="shop",
                    port=port,
                    data_port=data_port,
                    seeds=seeds,
                    found=url == short,
                    lease=url,
                )
            )
            # On the second member this happens before the join.
            one = system.cluster.singleton.start(
                type_name="one", actor=Reporter, args=("one", port), lease=True
            )
            carts = system.cluster.sharding.start(
                type_name="cart", actor=Reporter, args=(port,), remember=url, lease=True
            )
            return system, one, carts["a"]

        async def reported(ref, port):
            async with asyncio.timeout(60.0):
                while True:
                    with contextlib.suppress(Exception):
                        if await ref.ask(Where()) == port:
                            return
                    await asyncio.sleep(0.05)

        async with contextlib.AsyncExitStack() as second, contextlib.AsyncExitStack() as first:
            await start(first, short, *ports[:2])
            system, one, cart = await start(second, longer, *ports[2:])
            await system.cluster.up(2)
            await reported(one, ports[0])
            # Moving is refused for a member whose store differs from the host's.
            await system.cluster.singleton.move(type_name="one", to=f"127.0.0.1:{ports[2]}")
            await reported(one, ports[2])
            async with asyncio.timeout(60.0):
                while system.cluster.sharding.troubles():
                    await asyncio.sleep(0.05)
            await first.aclose()
            await reported(cart, ports[2])
