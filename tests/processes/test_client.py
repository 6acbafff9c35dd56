"""Clients against member processes that are killed or paused."""

from __future__ import annotations

import contextlib
import signal
import sys

import pytest
import zmq

import node
from bench.harness.ports import free_ports
from node import BlockingClient
from tests.node.client.app import KeyedWhere, Poison, Where

pytestmark = pytest.mark.slow

APP = "tests.node.client.app:setup"
LONG_S = 90.0
BUSY_CLIENTS = """
import asyncio, sys
from node import Client
from tests.node.client.app import Echo

async def call(client, number):
    till = client.entities("till")[str(number)]
    for _ in range(3000):
        await till.ask(Echo(b"x", 10_000), 90)
        await asyncio.sleep(0.2)

async def main():
    clients = [Client(seeds=sys.argv[1:], connect_timeout_s=90) for _ in range(25)]
    for client in clients:
        await client.open()
    calls = asyncio.gather(*(call(client, number) for number, client in enumerate(clients)))
    print("calling", flush=True)
    await calls

asyncio.run(main())
"""


@pytest.mark.linux("the kernel must prove a crash")
def test_keyed_asks_survive_a_killed_and_a_paused_member(members):
    flags = ["--protection", "none", "--hand-over-timeout-s", "2"]  # one of three must go on
    started = members.start_three(app=APP, arguments=flags)
    members.wait_all_up(started)
    host = members.host_of("counter")
    with BlockingClient(seeds=[host.address], connect_timeout_s=LONG_S) as client:
        counter = client.singleton("counter")
        assert counter.ask(KeyedWhere("1"), LONG_S) == host.address
        others = [each for each in started if each is not host]
        members.wait("the client knows all", lambda: len(known_members(client)) == 3, LONG_S)
        host.signal(signal.SIGKILL)
        second = counter.ask(KeyedWhere("2"), LONG_S)
        assert second != host.address
        next(each for each in others if each.address == second).signal(signal.SIGSTOP)
        assert counter.ask(KeyedWhere("3"), LONG_S) != second


@pytest.mark.parametrize("blocks", [False, True])
def test_a_keyed_ask_that_ends_its_hosts_spares_the_others(members, blocks):
    # The second host may block before the others have agreed on the removal of the first, so
    # the rest must be a majority of all.
    ports, flags = free_ports(5 if blocks else 3), ["--protection", "downing" if blocks else "none"]
    started = [
        members.start(f"m{port}", port=port, seeds=ports[:1], app=APP, arguments=flags)
        for port in ports
    ]
    members.wait_all_up(started)
    seeds = [each.address for each in started]
    with BlockingClient(seeds=seeds, connect_timeout_s=LONG_S) as client:
        counter = client.singleton("counter")
        counter.ask(KeyedWhere("1"), LONG_S)
        with pytest.raises(node.HostLostError, match="each was then lost"):
            counter.ask(Poison("2", blocks), 2 * LONG_S)
        counter.ask(KeyedWhere("3"), LONG_S)
    poisoned = [each for each in started if "poisoned" in each.log()]
    assert len(poisoned) == 2
    assert all(("Till.poison(Poison)" in each.log()) == blocks for each in poisoned)


def known_members(client):
    return client._worker.client._dispatcher._channels._members


@pytest.mark.linux("the kernel must prove a crash")
def test_fifty_killed_or_paused_clients_do_not_affect_the_cluster(members):
    started = members.start_three(app=APP)
    members.wait_all_up(started)
    seeds = [each.address for each in started]
    command = [sys.executable, "-c", BUSY_CLIENTS, *seeds]
    killed, paused = (members.spawn(name, command) for name in ("killed", "paused"))
    members.wait("50 clients", lambda: all("calling" in p.log() for p in (killed, paused)), 200)
    killed.signal(signal.SIGKILL)
    paused.signal(signal.SIGSTOP)

    leaving, *staying = started
    leaving.signal(signal.SIGTERM)
    assert members.wait_end(leaving, LONG_S) == 0
    joining = members.start("d", port=free_ports(1)[0], seeds=[staying[0].address], app=APP)
    members.wait("d is up", lambda: joining.address in joining.up_members(), LONG_S)
    with BlockingClient(seeds=seeds, connect_timeout_s=LONG_S) as client:
        assert client.singleton("counter").ask(Where(), LONG_S) in seeds[1:]
    for member in staying:
        assert member.up_members() <= {*seeds, joining.address}
        assert "Traceback" not in member.log()


def test_a_client_reports_a_seed_that_does_not_reply(members):
    with zmq.Context() as context, context.socket(zmq.ROUTER) as silent:
        port = silent.bind_to_random_port("tcp://127.0.0.1")
        with contextlib.closing(BlockingClient(seeds=[f"127.0.0.1:{port}"])) as client:
            members.wait("the reason", lambda: "no reply: it may be" in client.ready()[1], LONG_S)
            with pytest.raises(node.AskTimeoutError, match="not sent"):
                client.singleton("counter").ask(Where(), 0.1)
