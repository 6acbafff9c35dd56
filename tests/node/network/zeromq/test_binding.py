"""Separate bound and advertised addresses. Traffic goes only to loopback."""

from __future__ import annotations

import errno
import socket
from contextlib import AsyncExitStack

import pytest

from bench.harness.ports import free_port, free_ports
from bench.harness.relays import Relays
from node import Actor, ActorSystem, Ask, message, on
from node.errors import AddressInUseError, SettingsError
from node.network.transport.lanes import Lane
from node.network.zeromq.binding import Bind, bind_error, bind_number, listens_at
from node.settings.model import Settings
from tests.node.network.zeromq.secure_stage import OLD, mount_secret
from tests.node.network.zeromq.stage import HOST, on_both_loops
from tests.support.marks import SECOND_LOOPBACK
from tests.support.waiting import until

ELSEWHERE = "192.0.2.1"  # reserved for documentation; nothing is sent to it
UP_S = 60.0


@message("binding.where")
class Where(Ask[str]):
    pass


class Located(Actor):
    def __init__(self, name):
        self.name = name

    @on(Where)
    def where(self, _where: Where) -> str:
        return self.name


async def _pass(_data):
    """Forward without delay."""


def forward(relays, port, to):
    return relays.listen((HOST, port), (HOST, to), lambda: (_pass, _pass))


async def assert_all_reply(systems):
    for system in systems:
        system.spawn(Located, system.cluster.self_id.address, name="located")
        await system.cluster.up(len(systems), timeout_s=UP_S)
    for asker in systems:
        for address in (system.cluster.self_id.address for system in systems):
            ref = asker.resolve(f"{address}/user/located")
            assert await ref.ask(Where(), timeout_s=UP_S) == address


@pytest.mark.slow
@on_both_loops
async def test_members_talk_through_mapped_ports(tmp_path):
    key = mount_secret(tmp_path, OLD)
    async with AsyncExitStack() as stack:
        relays, systems = Relays(), []
        stack.push_async_callback(relays.close)
        for _ in range(2):
            port, data_port, bind_port, bind_data_port = free_ports(4)
            await forward(relays, port, bind_port)
            await forward(relays, data_port, bind_data_port)
            system = ActorSystem(
                port=port,
                data_port=data_port,
                bind_port=bind_port,
                bind_data_port=bind_data_port,
                seeds=[systems[0].cluster.self_id.address if systems else f"{HOST}:{port}"],
                cluster_key=key,
            )
            systems.append(await stack.enter_async_context(system))
        await assert_all_reply(systems)
        members = systems[0].cluster.view.members
        assert {(each.id.port, each.data_port) for each in members} == {
            (each.settings.port, each.settings.data_port) for each in systems
        }
        assert all(member.is_mapped for member in members)
        assert len({member.net_ns for member in members}) == 2


@pytest.mark.slow
async def test_a_joiner_gets_past_a_virtual_seed_that_first_leads_to_itself(tmp_path):
    key, (virtual, own) = mount_secret(tmp_path, OLD), free_ports(2)

    class Balancer(Relays):
        backend = own

        def _accept(self, loop, listening, there, gates):
            super()._accept(loop, listening, (HOST, self.backend), gates)

    async with AsyncExitStack() as stack:
        balancer = Balancer()
        stack.push_async_callback(balancer.close)
        await forward(balancer, virtual, own)
        first = await stack.enter_async_context(ActorSystem(port=0, found=True, cluster_key=key))
        joiner = ActorSystem(port=own, seeds=[f"{HOST}:{virtual}"], cluster_key=key)
        await stack.enter_async_context(joiner)
        await until(lambda: joiner.counters().get("frame-from-ourselves"))
        balancer.backend = first.cluster.self_id.port
        await assert_all_reply([first, joiner])


def has_ipv6():
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        return False
    return True


@pytest.mark.parametrize(
    ("host", "bind_host"),
    [
        (HOST, "0.0.0.0"),
        pytest.param("127.0.0.2", "*", marks=SECOND_LOOPBACK),
        (HOST, "::"),
        ("::1", "[::]"),
    ],
)
async def test_a_wildcard_is_bound_and_never_advertised(tmp_path, host, bind_host):
    if ":" in bind_host and not has_ipv6():
        pytest.skip("this machine has no IPv6")
    common = {"host": host, "bind_host": bind_host, "cluster_key": mount_secret(tmp_path, OLD)}
    bind_port = free_port()
    async with ActorSystem(port=0, bind_port=bind_port, found=True, **common) as first:
        assert first.cluster.self_id[:2] == (host, bind_port)
        async with ActorSystem(port=0, seeds=[first.cluster.self_id.address], **common) as second:
            await assert_all_reply([first, second])
            assert not any(member.is_mapped for member in second.cluster.view.members)


@pytest.mark.parametrize(
    ("host", "bind_host", "named"),
    [
        (HOST, "0.0.0.0", "bind_host"),
        (HOST, "::", "bind_host"),
        (HOST, "*", "bind_host"),
        (HOST, "0", "bind_host"),
        (HOST, ELSEWHERE, "bind_host"),
        (ELSEWHERE, HOST, "host"),
    ],
)
async def test_neither_address_may_leave_loopback_without_keys(host, bind_host, named):
    with pytest.raises(SettingsError, match=f"^{named}=.* is not loopback .* --insecure"):
        await ActorSystem.start(host=host, bind_host=bind_host, port=0, found=True)
    assert await bind_number(host, Bind(bind_host), has_keys=False, insecure=True)


@pytest.mark.parametrize(
    ("bound", "advertised", "is_direct"),
    [
        (HOST, HOST, True),
        ("0.0.0.0", HOST, True),
        ("0.0.0.0", ELSEWHERE, False),
        ("0.0.0.0", "::1", False),
        ("0.0.0.0", "node-1.example", False),
        ("127.0.0.2", HOST, False),
    ],
)
def test_an_address_is_direct_only_if_the_socket_listens_on_it(bound, advertised, is_direct):
    assert listens_at(bound, advertised) is is_direct


def test_a_link_local_host_is_named_as_such():
    error = bind_error(Lane.CONTROL, "fe80::5", 25520, Bind(), errno.EINVAL, "Invalid argument")
    assert "host='fe80::5' is a link-local address" in str(error)


async def test_a_failure_to_bind_names_the_setting(tmp_path):
    common = {"found": True, "cluster_key": mount_secret(tmp_path, OLD)}
    with socket.create_server((HOST, 0)) as taken:
        for key in ("bind_port", "bind_data_port"):
            with pytest.raises(AddressInUseError, match=f"another {key} "):
                await ActorSystem.start(port=0, **{key: taken.getsockname()[1]}, **common)
    with pytest.raises(SettingsError, match=r"host=.* not an address of this .* --bind-host"):
        await ActorSystem.start(host=ELSEWHERE, port=0, **common)
    with pytest.raises(SettingsError, match=r"every interface.* --bind-host 0\.0\.0\.0"):
        await ActorSystem.start(host="0.0.0.0", port=0, **common)
    with pytest.raises(SettingsError, match="data_port=7 is also the control port"):
        await ActorSystem.start(port=7, data_port=7, bind_port=8, bind_data_port=9, **common)


@pytest.mark.parametrize(
    ("values", "text"),
    [
        ({"bind_host": ""}, "bind_host='' is empty"),
        ({"bind_host": "a:1"}, "bind_host='a:1'"),
        ({"bind_port": 0}, "bind_port=0"),
        ({"bind_data_port": 65536}, "bind_data_port=65536"),
        ({"bind_port": 9, "data_port": 9}, "bind_port=9 and data_port=9"),
        ({"bind_host": "::", "bind_data_port": 9, "http": "127.0.0.2:9"}, "the same port"),
        ({"bind_port": 9, "port": None}, "bind_port=9 needs a port"),
        ({"cluster_key": "file", "insecure": True}, "cluster_key conflicts with insecure"),
    ],
)
def test_invalid_settings(values, text):
    with pytest.raises(SettingsError, match=text):
        Settings(**{"port": 1, "found": True} | values)


def test_an_advertised_port_may_equal_a_local_one():
    Settings(port=9, bind_port=10, http=f"{HOST}:9", found=True)
