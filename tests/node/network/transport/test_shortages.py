"""Links and key files outlast a shortage of file descriptors."""

import contextlib
import gc
import os
import socket
import sys

import pytest

from gossip.membership import NodeId
from node.network.transport.cluster_key import ClusterKey, new_secret
from node.network.transport.keys import KeyDirectory, new_pair
from node.network.transport.lanes import Lane
from node.network.zeromq import listener
from node.network.zeromq.tcp_connections import hang_up, identify, traffic_of
from tests.node.network.zeromq.secure_stage import key_directory, mount_secret, trust
from tests.node.network.zeromq.stage import HOST, Stage, hello
from tests.support.descriptors import no_free_descriptor
from tests.support.waiting import block_until, until


@pytest.fixture
def connection():
    """The descriptor of an accepted connection, and its local port."""
    with socket.create_server((HOST, 0)) as server:
        port = server.getsockname()[1]
        with socket.create_connection((HOST, port)), server.accept()[0] as accepted:
            yield accepted.fileno(), port


async def test_a_connection_that_took_the_last_descriptor_stays_in_use(monkeypatch):
    monkeypatch.setattr(listener, "_FORGET_AFTER_S", 0.01)
    async with Stage() as stage:
        node = await stage.node(2)
        lane = node.transport._listeners[Lane.CONTROL]
        dealer = stage.raw(node)
        dealer.send(hello(NodeId(HOST, 9, 1)))
        dealer.send(b"first")
        block_until(lambda: lane._socket.poll(0))  # libzmq has accepted it, unknown to the loop
        with no_free_descriptor():
            lane.read_soon()  # the poll has consumed the edge
            await node.inbox.until_control(1)
            await until(lambda: lane._check_timer is None)
        dealer.send(b"second")
        await node.inbox.until(lambda: node.inbox.control[1:] or node.inbox.refused)

        assert [frame for _, frame in node.inbox.control] == [b"first", b"second"]


class Interrupt(BaseException):
    pass


def is_interrupted(call, at):
    """Raise before the instruction with this number, as a signal handler can."""
    instructions = iter(range(at, -1, -1))

    def trace(frame, event, _):
        frame.f_trace_opcodes = True
        if event == "opcode" and next(instructions, None) == 0:
            raise Interrupt
        return trace

    before = sys.gettrace()
    with contextlib.suppress(Interrupt):
        sys.settrace(trace)
        try:
            call()
        finally:
            sys.settrace(before)
        return False
    return True


@pytest.mark.linux("reads TCP_INFO")
@pytest.mark.parametrize("inspect", [identify, lambda descriptor, _: traffic_of(descriptor)])
def test_a_signal_during_an_inspection_closes_no_connection(connection, inspect):
    expected = identify(*connection)
    for at in range(1000):
        if not is_interrupted(lambda: inspect(*connection), at):
            break
        gc.collect(0)
        assert identify(*connection) == expected
    assert at > 20


@pytest.mark.linux("needs SOCK_NONBLOCK")
def test_an_inspection_leaves_a_descriptor_blocking_despite_a_default_timeout(connection):
    socket.setdefaulttimeout(5)
    try:
        assert hang_up(identify(*connection))
    finally:
        socket.setdefaulttimeout(None)
    assert os.get_blocking(connection[0])


def reloads_after_a_shortage(keys):
    with no_free_descriptor():
        assert not any(keys.reread() for _ in range(3))
    return [keys.reread() for _ in range(2)] == [True, False]


def test_a_changed_cluster_key_is_loaded_after_a_shortage(tmp_path, caplog):
    old, new = new_secret(), new_secret()
    keys = ClusterKey(mount_secret(tmp_path, new, old))
    mount_secret(tmp_path, new)

    assert reloads_after_a_shortage(keys)
    assert [key.secret for key in keys.keys] == [new]
    assert "close files" in caplog.records[0].error


def test_a_peer_that_was_revoked_during_a_shortage_is_distrusted_afterwards(tmp_path):
    directory, kept, revoked = key_directory(tmp_path / "keys"), new_pair(), new_pair()
    trust(directory, [kept.public.hex(), revoked.public.hex()])
    keys = KeyDirectory(directory)
    trust(directory, [kept.public.hex()])

    assert reloads_after_a_shortage(keys)
    assert [line.key for line in keys.trusted] == [kept.public]


def test_a_client_that_was_revoked_during_a_shortage_is_distrusted_afterwards(tmp_path):
    directory = key_directory(tmp_path / "keys")
    (directory / "clients").touch(0o644)
    (directory / "clients").write_text(new_pair().public.hex())
    keys = KeyDirectory(directory)
    (directory / "clients").write_text("")

    assert reloads_after_a_shortage(keys)
    assert not keys.clients
