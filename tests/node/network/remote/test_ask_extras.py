"""An ask carries its remaining time and its trace context, in every wire form."""

from math import inf

import msgpack
import pytest

from node.actors.calls.ask import LocalAsk, time_left_s
from node.network.remote.codec import DEFINE_TARGET, SHORT_ASK
from node.network.transport.interface import LinkMemory
from node.serialization.schema import answer_schema
from tests.support.runtimes import A, Add, Intercept, Pair, definitions_of

PATH = "/singleton/x"


def intercepted():
    pair, got = Pair(), []
    Intercept(pair.far, lambda _, delivery: got.append(delivery.asker))
    return pair, got


@pytest.mark.parametrize("is_short", [True, False])
def test_time_and_trace_reach_the_peer(is_short):
    pair, got = intercepted()
    pair.link(A, pair.far.here).takes_short = is_short
    ask = LocalAsk(pair.loop.create_future(), answer_schema(Add))
    ask.life_s, ask.late_at, ask.trace = 3.0, pair.loop.time() + 1.5, b"t"
    pair.to_far(PATH).dispatch(Add(1), ask)
    pair.run_for(0.001)
    assert time_left_s(got[0], pair.loop.time()) == pytest.approx(3)
    assert got[0].trace == b"t"
    assert pair.refused == []


@pytest.mark.parametrize("rest", [["3", 7], [None, b"x" * 601], [[], {}]])
def test_invalid_time_and_trace_are_ignored(rest):
    pair, got = intercepted()
    values = (
        [DEFINE_TARGET, 1, PATH, 0],
        *definitions_of(Add, 2),
        [SHORT_ASK, 1, 2, [1], 9, *rest],
    )
    pair.far.remote.inbound.frame(A, b"".join(map(msgpack.packb, values)), LinkMemory(1 << 20))
    assert (got[0].late_at, got[0].trace) == (inf, None)
