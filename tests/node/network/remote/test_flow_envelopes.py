"""Malformed flow control envelopes are refused, and do not affect the rest of their frame."""

import msgpack
import pytest

from node.actors.flow.credits import MESSAGE_BYTES, cost_of
from node.network.remote import codec
from node.network.transport.interface import LinkMemory
from tests.support.runtimes import A, Collector, Greet, Pair, definitions_of

DEFINITIONS = [codec.DEFINE_TARGET, 1, "/user/x", 0], *definitions_of(Greet, 2)


def feed(*values):
    pair, got = Pair(), []
    pair.far.spawn(Collector, got, name="x")
    frame = b"".join(
        map(msgpack.packb, (*DEFINITIONS, *values, [codec.SHORT_TELL, 1, 2, ["last"]]))
    )
    pair.far.remote.inbound.frame(A, frame, LinkMemory(1 << 20))
    pair.run_for(5.0)
    return pair, got


@pytest.mark.parametrize(
    "value",
    [
        [codec.SHORT_SEND, 1, 2, ["a"]],
        [codec.CREDIT_REPORT, 7, 0],
        [codec.CREDIT_REPORT, [[1]], 0],
        [codec.CREDIT_POLL, {}, None],
        [codec.PROBE, 1, 2],
        [codec.PROBE, "a", 2, "/user/x", 0],
        [codec.BACKLOG_NOTICE, [], None],
        [codec.BACKLOG_NOTICE, {"/singleton/x": [[0]]}, None],
    ],
)
def test_malformed_envelope_is_refused(value):
    pair, got = feed(value)
    assert got == [Greet("last")]
    assert [reason for reason, _ in pair.refused] == ["bad envelope"]


@pytest.mark.parametrize("credit", [None, "7", [1, 2], [], -1, 2**63])
def test_message_with_an_unknown_credit_is_delivered(credit):
    pair, got = feed([codec.SHORT_SEND, 1, 2, ["a"], credit], [codec.CREDIT_REPORT, [5], "lost"])
    assert got == [Greet("a"), Greet("last")]
    assert pair.refused == []


@pytest.mark.parametrize(
    "content",
    [
        "x" * 100_000,
        [b"x" * 1_000] * 100,
        dict.fromkeys(range(100), "x" * 1000),
        [Greet("x" * 10**5)],
    ],
    ids=["text", "list", "dict", "nested"],
)
def test_cost_follows_the_size_of_the_content(content):
    assert 100_000 <= cost_of(Greet(content)) - MESSAGE_BYTES < 120_000
