"""A member survives 20,000 frames of noise on each lane, with little logging (I-79, I-132).

Half of the frames follow a handshake, so they reach the decoders, gossip and the runtime.
"""

from __future__ import annotations

import asyncio
import logging
import random

import msgpack
import pytest
import zmq

from gossip import messages as g
from gossip.membership import Cause, Member, NodeId, Status, Tombstone
from node import ActorSystem
from node.control.driver import Driver
from node.network.transport import wire as w
from node.network.transport.handshake import Hello, pack_hello
from node.network.transport.lanes import Lane
from node.serialization.shapes import MESSAGE_SHAPES
from tests.api.snippets import Add, Counter
from tests.support.runtimes import definitions_of
from tests.support.waiting import PATIENCE_S, until

FRAMES = 20_000
PEER = NodeId("127.0.0.1", 1, 4711)


def noise(rng: random.Random, whole: list[bytes]) -> bytes:
    """Return random bytes or a damaged frame."""
    if rng.random() < 0.3:
        return rng.randbytes(rng.randint(1, 300))
    frame = bytearray(rng.choice(whole))
    for _ in range(rng.randint(0, 5)):
        frame[rng.randrange(len(frame))] = rng.randrange(256)
    if rng.random() < 0.2:
        del frame[rng.randrange(1, len(frame)) :]
    return bytes(frame)


def control_frames(system: ActorSystem) -> list[bytes]:
    """Return valid control frames of this cluster, as a non-member would send them."""
    view = system.cluster.view
    assert view is not None
    head = w.encode_head(g.Head(view.cluster_id, 1, 2, 3))
    me = view.self_id
    ghost = Member(PEER, status=Status.UP, up_number=9, types=("singleton:x",))
    messages: list[object] = [
        g.Ping(1, me),
        g.PingRequest(1, PEER),
        g.Gossip(members=(ghost,)),
        g.Gossip(tombstones=(Tombstone(PEER, 5, Cause.LEFT),)),
        g.Gossip(suspicions=(g.Suspicion(me, 0, PEER),)),
        g.ViewSeen(3),
        g.SyncOffer((), (), (), 0),
        g.JoinRequest(Member(PEER), "tenure", (), ()),
        g.JoinRequest(
            Member(PEER, protocol_max=w.DATA_VERSION_MAX),
            "tenure",
            system.settings.agreement(),
            ("127.0.0.1:9",),
        ),
        g.JoinConfirm(5),
        g.WhoAreYou("tenure", 7, 0, 5),
        g.IAm("tenure", 7, 99, 5),
        g.LinkQuestion(me, 1),
    ]
    return [head + w.encode(message) for message in messages]


def data_frames(system: ActorSystem) -> list[bytes]:
    """Return valid envelopes of every kind, to existing and missing actors."""
    view = system.cluster.view
    assert view is not None
    head = w.encode_data_head(view.cluster_id, w.DATA_VERSION_MAX)
    envelopes = [
        [kind, path, 0, None, 7, "counter.add", [1], 0, MESSAGE_SHAPES[Add], {0: 5.0, 2: 1}]
        for kind in range(8)
        for path in ("/user/counter", "/user/nobody", "/singleton/x", "/temp")
    ]
    envelopes += [
        [19, 1, "/user/counter", 0],
        [19, 2, "/user/nobody", 7],
        *definitions_of(Add, 3),
        [20, 4, "nobody.knows", 3],
        [21, 5, None],
        [16, 1, 3, [1]],
        [16, 2, 4, [1]],
        [16, 1, 3, [1], 5],
        [17, 1, 3, [1], 7, 5.0, b"trace", bytes(16), 1],
        [18, 7, 1],
        [23, 1, 3, [1], 1],
        [24, [1], 0],
        [25, [1], None],
        [26, 7, 1, "/user/counter", 0],
        [27, {"/singleton/x": [0]}, None],
        [28, bytes(16), None],
        [29, 1.0, False],
        [99, 1, 2, 3],
    ]
    return [head + msgpack.packb(envelope) for envelope in envelopes]


def dealer(context: zmq.Context[zmq.Socket[bytes]], port: int) -> zmq.Socket[bytes]:
    """A socket that dials a lane of the member."""
    socket = context.socket(zmq.DEALER)
    socket.linger = 0
    socket.sndhwm = FRAMES + 10
    socket.connect(f"tcp://127.0.0.1:{port}")
    return socket


@pytest.mark.slow
@pytest.mark.parametrize("lane", list(Lane))
async def test_noise_on_a_lane(
    lane: Lane, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    caplog.set_level(logging.INFO)
    rng = random.Random(f"noise {lane.value}")
    async with ActorSystem(port=0, found=True) as system:
        await system.cluster.up(timeout_s=PATIENCE_S)
        counter = system.spawn(Counter, name="counter")
        me = system.cluster.self_id
        is_control = lane is Lane.CONTROL
        view = system.cluster.view
        assert view is not None
        port = me.port if is_control else view.by_id[me].data_port
        whole = control_frames(system) if is_control else data_frames(system)
        read = 0
        reader = "control_frame" if is_control else "data_frame"
        original = getattr(Driver, reader)

        def counted(*arguments: object) -> None:
            nonlocal read
            read += 1
            original(*arguments)

        # Count the frames that arrive over the connection that sent a hello.
        monkeypatch.setattr(Driver, reader, counted)
        with zmq.Context() as context:
            known, unknown = dealer(context, port), dealer(context, port)
            known.send(pack_hello(Hello(PEER, lane, 2, 0, 1, 1, w.DATA_VERSION_MAX)))
            for number in range(FRAMES):
                (known if number % 2 else unknown).send(noise(rng, whole))
                if number % 500 == 0:
                    await asyncio.sleep(0)
            await until(lambda: read >= FRAMES // 2)
            await until(lambda: system.counters()[f"{lane.value}-refused-no-hello"] > FRAMES // 4)
            known.close()
            unknown.close()
        assert isinstance(await counter.ask(Add(0)), int)
        ready, _ = system.ready()
        assert ready
        counts = system.counters()
        assert counts[f"{lane.value}-refused-malformed"] > FRAMES // 20
        assert not counts["effects-failed"]
    assert (await system.terminated).exit_code == 0
    assert len(caplog.records) < 100, [record.getMessage() for record in caplog.records][:20]
