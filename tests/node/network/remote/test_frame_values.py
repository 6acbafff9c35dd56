"""A damaged frame yields its complete values, and does not affect the next frame."""

from __future__ import annotations

import msgpack
import pytest

from node.network.remote.codec import Codec

VALUES = [[16, 1, 2, [7, b"abc"]], 2**64 - 1, {"a": [1.5, None]}, [18, 3, "x" * 20], [[], [0, 0]]]


@pytest.mark.parametrize("padding", [0, 200_000])
def test_a_frame_cut_at_any_byte_is_refused_alone(padding):
    codec = Codec(lambda *_: None)
    values = [bytes(padding), *VALUES]
    packed = [msgpack.packb(value) for value in values]
    whole = b"".join(packed)
    ends = [len(b"".join(packed[: count + 1])) for count in range(len(packed))]
    refusals = []

    def refused(reason, _detail):
        refusals.append(reason)

    for size in range(ends[0], len(whole) + 1):
        refusals.clear()
        assert codec.values(whole[:size], refused) == values[: sum(end <= size for end in ends)]
        assert codec.values(packed[1], refused) == [values[1]]
        assert refusals == ([] if size in ends else ["bad frame"])
