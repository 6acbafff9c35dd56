"""A cluster key on real sockets: rotation, revocation and migration from key directories."""

from __future__ import annotations

import asyncio
import logging
from contextlib import asynccontextmanager
from dataclasses import replace

import pytest

from bench.harness.ports import free_ports
from gossip.events import DialOutcome
from gossip.membership import NodeId
from node.network.transport.cluster_key import ClusterKey, derive
from node.network.transport.handshake import HELLO_BYTES_MAX, Hello, pack_hello
from node.network.transport.keys import KeyDirectory
from node.network.transport.lanes import Lane
from node.network.transport.shared_keys import SharedKeys
from node.network.zeromq import security
from node.network.zeromq.transport import ZmqTransport
from tests.node.network.zeromq.secure_stage import (
    NEW,
    OLD,
    Proxy,
    key_directory,
    mount_secret,
    public_line,
    trust,
)
from tests.node.network.zeromq.stage import HOST, RecordingInbox, on_both_loops, send_data
from tests.support.marks import slow_after_first, slow_after_first_row
from tests.support.patience import PATIENT_LIMITS, PATIENT_TIMING
from tests.support.waiting import PATIENCE_S, until


@pytest.fixture(autouse=True)
def quick_polls(monkeypatch):
    monkeypatch.setattr(security, "REREAD_S", 0.01)


class Peer:
    """An open transport with a mount of its own."""

    def __init__(self, mount, uid, secrets, directory, port, data_port):
        self.mount, self.inbox, self.sent = mount, RecordingInbox(), 0
        self.key = ClusterKey(mount_secret(mount, *secrets)) if secrets else None
        self.transport = ZmqTransport(
            HOST,
            port,
            data_port,
            loop=asyncio.get_running_loop(),
            cluster_key=self.key,
            keys=directory and KeyDirectory(directory),
            limits=PATIENT_LIMITS,
        )
        self.id = NodeId(HOST, port, uid)

    async def loads(self, *secrets):
        mount_secret(self.mount, *secrets)
        await until(lambda: tuple(key.secret for key in self.key.keys) == secrets)

    async def reaches(self, other, *, as_seed=False):
        """Repeat a control message until it arrives, as the protocols do."""
        self.sent += 1
        payload = b"<%d:%d>" % (self.id.uid, self.sent)

        def arrived():
            self.transport.send_control(other.id._replace(uid=0) if as_seed else other.id, payload)
            return payload in other.inbox.control_bytes()

        await until(arrived)

    async def exchanges_with(self, other):
        """Both lanes work in both directions."""
        await self.reaches(other, as_seed=True)
        await other.reaches(self)
        for sender, receiver in ((self, other), (other, self)):
            count = len(receiver.inbox.data)
            assert receiver.transport.key_of(sender.id) == sender.transport.public_key
            send_data(sender.transport, receiver.id, b".")
            await receiver.inbox.until_data(count + 1)

    async def is_refused_by(self, node):
        def refused():
            self.transport.send_control(node, b"refused")
            return node.address in self.transport.refusals()

        await until(refused)
        return self.transport.refusals()[node.address]


@asynccontextmanager
async def peers(tmp_path):
    made = []

    async def start(*secrets, directory=None, port=0, data_port=0):
        mount = tmp_path / f"mount-{len(made)}"
        peer = Peer(mount, len(made) + 1, secrets, directory, port, data_port)
        made.append(peer)
        await peer.transport.bind()
        peer.id = peer.id._replace(port=peer.transport.control_port)
        peer.transport.open(peer.id, peer.inbox)
        return peer

    try:
        yield start
    finally:
        for peer in made:
            await peer.transport.close()


@pytest.mark.parametrize(
    "steps",
    slow_after_first(
        [[(OLD, NEW), (NEW, OLD), (NEW,)], [(OLD, NEW), (NEW,)], [(NEW, OLD), (NEW,)]]
    ),
    ids=["documented", "append", "prepend"],
)
@on_both_loops
async def test_rotation_loses_no_data_while_members_see_it_at_different_times(
    tmp_path, steps, caplog
):
    async with peers(tmp_path) as start:
        a, b = await start(OLD), await start(OLD)
        await a.exchanges_with(b)
        numbers = []

        async def stream():
            for number in range(1_000_000):
                numbers.append(b"%d," % number)
                send_data(a.transport, b.id, numbers[-1])
                send_data(b.transport, a.id, numbers[-1])
                await asyncio.sleep(0.002)

        streaming = asyncio.create_task(stream())
        for secrets in steps:
            for peer in (a, b):
                await peer.loads(*secrets)
                assert await a.transport.dial(*peer.id[:2], PATIENCE_S) is DialOutcome.ANSWERED
                await a.reaches(b)
                await b.reaches(a)
        streaming.cancel()
        expected = b"." + b"".join(numbers)
        await until(lambda: a.inbox.data_bytes() == b.inbox.data_bytes() == expected)
        for peer in (a, b):
            assert not peer.inbox.dropped
            assert Lane.DATA not in {lane for _, lane in peer.inbox.lost}
        await (await start(NEW)).exchanges_with(a)
        if len(steps) == 3:
            assert not [record for record in caplog.records if record.levelno >= logging.WARNING]


async def test_a_new_data_link_tries_the_other_keys_without_failing_a_send(tmp_path):
    async with peers(tmp_path) as start:
        a, b = await start(OLD, NEW), await start(NEW)
        a.transport.learn(b.id, b.transport.data_port, 3, b.transport.public_key)
        sent = []

        def arrived():
            sent.append(b"x")
            send_data(a.transport, b.id, b"x")
            return b.inbox.data

        await until(arrived)
        await until(lambda: b.inbox.data_bytes() == b"".join(sent))
        assert not a.inbox.dropped
        assert not a.transport.dial_faults()


async def test_a_removed_key_is_disconnected_and_refused_on_both_lanes(tmp_path):
    async with peers(tmp_path) as start:
        a, b = await start(OLD), await start(OLD)
        await b.exchanges_with(a)
        await a.loads(NEW, OLD)
        await b.reaches(a)
        await a.loads(NEW)
        await a.inbox.until_refused(1, "revoked-key", Lane.DATA)
        await until(lambda: (a.id, Lane.DATA) in b.inbox.lost)
        heard = len(a.inbox.control), len(a.inbox.data)
        assert derive(OLD).fingerprint in await b.is_refused_by(a.id)

        def data_refused():
            send_data(b.transport, a.id, b"refused")
            return a.inbox.refused[Lane.DATA, "unknown-key"]

        await until(data_refused)
        assert (len(a.inbox.control), len(a.inbox.data)) == heard
        await b.loads(NEW, OLD)
        await b.reaches(a)
        await until(lambda: not b.transport.refusals())


async def test_another_cluster_key_is_reported_on_both_sides(tmp_path):
    async with peers(tmp_path) as start:
        a, b = await start(OLD), await start(NEW)
        assert "cluster key differs" in await b.is_refused_by(a.id)
        await until(lambda: any("cluster key" in detail for detail in a.inbox.details))
        assert not a.inbox.control


@pytest.mark.slow
async def test_a_forwarder_without_a_process_behind_it_is_not_a_refusal(tmp_path):
    async with peers(tmp_path) as start, Proxy(*free_ports(1)) as proxy:
        a, gone = await start(OLD), NodeId(HOST, proxy.port, 9)

        def has_retried():
            a.transport.send_control(gone, b"x")
            assert not a.transport.refusals()
            return len(proxy.recorded) > 5

        await until(has_retried)


@pytest.mark.parametrize(
    ("secrets", "uid"), slow_after_first_row([((OLD,), 9), ((OLD,), 0), ((), 9)])
)
async def test_a_forwarder_without_a_process_is_not_blamed_on_keys(tmp_path, caplog, secrets, uid):
    async with peers(tmp_path) as start, Proxy(*free_ports(1)) as proxy:
        a, gone = await start(*secrets), NodeId(HOST, proxy.port, uid)

        def has_fault():
            a.transport.send_control(gone, b"x")
            return a.transport.dial_faults()

        await until(has_fault)
        (why,) = (record.why for record in caplog.records if hasattr(record, "why"))
        assert a.transport.dial_faults() == {gone.address: why}
        assert "proxy" in why
        assert "key" not in why


@pytest.mark.slow
async def test_the_reason_follows_the_process_behind_a_forwarder(tmp_path):
    (port,) = free_ports(1)
    async with peers(tmp_path) as start, Proxy(port) as proxy:
        a, peer = await start(OLD), NodeId(HOST, proxy.port, 9)

        def names_proxy():
            a.transport.send_control(peer, b"x")
            return "proxy" in a.transport.dial_faults().get(peer.address, "")

        await until(names_proxy)
        b = await start(NEW, port=port)
        assert "cluster key differs" in await a.is_refused_by(peer)
        await b.transport.close()
        await until(names_proxy)
        assert not a.transport.refusals()


@pytest.mark.slow
async def test_a_restart_at_the_same_ports_is_not_a_refusal(tmp_path):
    """The new process has another data key, and the old one is still a member."""
    async with peers(tmp_path) as start:
        port, data_port = free_ports(2)
        a, b = await start(OLD), await start(OLD, port=port, data_port=data_port)
        await a.exchanges_with(b)
        await b.transport.close()
        await until(lambda: (b.id, Lane.DATA) in a.inbox.lost)
        successor = await start(OLD, port=port, data_port=data_port)
        a.transport._data._timing = replace(PATIENT_TIMING, establish_s=2.0)
        send_data(a.transport, b.id, b"for the old process")
        await until(lambda: a.inbox.dropped)
        assert not a.transport.dial_faults()
        assert not successor.inbox.refused
        assert not successor.inbox.data


async def test_migration_from_key_directories(tmp_path):
    """At each step, a node talks to those of the step before, whichever dials first."""
    ports = free_ports(4)
    directories = [key_directory(tmp_path / str(port), port=port) for port in ports[:3]]
    lines = [*map(public_line, directories)]
    lines += [f"{derive(OLD).pair.public.hex()} {HOST}:{port}" for port in ports]
    for directory in directories:
        trust(directory, lines)
    async with peers(tmp_path) as start:
        before = await start(directory=directories[0], port=ports[0])
        first = await start(OLD, directory=directories[1], port=ports[1])
        second = await start(OLD, directory=directories[2], port=ports[2])
        after = await start(OLD, port=ports[3])
        pairs = (before, first), (second, before), (first, second), (after, first), (second, after)
        for one, other in pairs:
            await one.exchanges_with(other)
        assert not before.inbox.refused[Lane.CONTROL, "second-hello"]
        await after.is_refused_by(before.id)


def test_a_proof_holds_only_on_its_own_connection():
    old, new = derive(OLD), derive(NEW)
    sender, receiver = NodeId(HOST, 1, 1), NodeId(HOST, 2, 2)
    hello = Hello(sender, Lane.DATA, 3, receiver.uid, 7, 1, 3)
    made = SharedKeys([old, new], bytes(32), nodes_max=8).credentials(hello, receiver, bytes(32))
    hello = hello._replace(credentials=made)
    check = SharedKeys([new], bytes(32), nodes_max=8).introduced
    assert check(hello, old.pair.public, receiver) is None
    assert check(hello, old.pair.public, receiver._replace(port=9)).reason == "revoked-key"
    for change in (
        {"link_number": 8},
        {"lane": Lane.CONTROL},
        {"sender": sender._replace(uid=5)},
        {"credentials": b"\1" + made[1:]},
        {"credentials": made[:-1]},
        {"credentials": b""},
    ):
        assert check(hello._replace(**change), old.pair.public, receiver).reason == "revoked-key"


def test_the_largest_credentials_fit_in_a_hello():
    most = 2**64 - 1
    node = NodeId("h" * 255, 65535, most)
    hello = Hello(node, Lane.DATA, 65535, most, most, 1, 3)
    keys = SharedKeys([derive(f"{OLD}{n}") for n in range(8)], bytes(32), nodes_max=8)
    packed = pack_hello(hello._replace(credentials=keys.credentials(hello, node, bytes(32))))
    assert len(packed) <= HELLO_BYTES_MAX
