"""The data lane writes and reads the golden bytes of `conversations.py`."""

from __future__ import annotations

import pytest

from node.actors.actor import Actor, on
from node.actors.ref import ActorRef
from node.network.remote.codec import Codec, Envelope, EnvelopeKind
from tests.node.network.remote.conversations import CONVERSATIONS, Echo, packed
from tests.support.runtimes import Add, B, Greet, Pair

HELLO = "ab2f757365722f68656c6c6f"
REF_OF_B = f"c72301 95 a831302e302e302e32 cd63b0 cfffffffffffffffff {HELLO} 07"
GOLDEN = {
    "watch": f"98 04 {HELLO} 07 {REF_OF_B} 00 a0 90 00",
    "terminated": f"98 06 {HELLO} 07 c0 00 a0 94a72f757365722f78 03 06 a3627965 00",
}


@pytest.mark.parametrize("name", GOLDEN)
def test_golden_envelopes(name: str) -> None:
    pair = Pair()
    ref = ActorRef[object](pair.runtime, B, "/user/hello", 7)
    envelope = {
        "watch": Envelope(EnvelopeKind.WATCH, "/user/hello", 7, ref, 0, "", [], 0),
        "terminated": Envelope(
            EnvelopeKind.TERMINATED, "/user/hello", 7, None, 0, "", ["/user/x", 3, 6, "bye"], 0
        ),
    }[name]
    codec = Codec(pair.runtime.ref_at)
    payload = codec.encode(envelope)
    assert payload == bytes.fromhex(GOLDEN[name])
    assert codec.decode(payload, lambda *_: None) == [envelope]


class Adder(Actor):
    @on(Add)
    def add(self, msg: Add) -> int:
        return msg.amount

    @on(Echo)
    def echo(self, _msg: Echo) -> Greet:
        return Greet("bob")

    @on(Greet)
    def greet(self, _msg: Greet) -> None:
        pass


@pytest.mark.parametrize("talk", CONVERSATIONS)
def test_golden_conversation(talk) -> None:
    """Each row is a sender and its frame. Versions 6 and 7 have the same frames."""
    pair = Pair()
    pair.far.spawn(Adder, name="x")
    talk(pair)
    pair.run_for(2.0)
    sent = [(sender, frame) for sender, _, frame in pair.sent]
    assert sent == [(sender, packed(values)) for sender, *values in CONVERSATIONS[talk]]
    assert pair.refused == []
