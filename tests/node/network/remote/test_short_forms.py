"""Interning: numbers replace paths and tags on a connection (I-136)."""

from __future__ import annotations

from typing import Any

import msgpack
import pytest

from node.actors.actor import Actor, on
from node.errors import ActorFailedError, MessageError
from node.network.remote.codec import (
    DEFINE_SENDER,
    DEFINE_TAG,
    DEFINE_TARGET,
    SHORT_ASK,
    SHORT_REPLY,
    SHORT_TELL,
)
from node.network.transport.chunking import only_piece
from node.network.transport.interface import LinkMemory
from node.network.transport.interning import NAMES_MAX
from node.serialization.messages import message
from node.serialization.registry import Ask
from tests.support.runtimes import A, B, Collector, Greet, Pair, definitions_of


@message("short.blob")
class Blob:
    data: bytes


def frame(*values: object) -> bytes:
    return b"".join(msgpack.packb(value) for value in values)


def connected() -> tuple[Pair, list[Any], LinkMemory]:
    """Return a pair whose node b has an actor "x", its messages, and a connection with `SHAPE`."""
    pair = Pair()
    got: list[Any] = []
    pair.far.spawn(Collector, got, name="x")
    pair.settle()
    memory = LinkMemory(1 << 20)
    pair.far.remote.inbound.frame(A, frame(SHAPE), memory)
    return pair, got, memory


TARGET = [DEFINE_TARGET, 1, "/user/x", 0]
SHAPE, TAG = definitions_of(Greet, 2)
TELL = [SHORT_TELL, 1, 2, ["ann"]]


def test_definitions_last_as_long_as_the_connection() -> None:
    pair, got, memory = connected()
    pair.far.remote.inbound.frame(A, frame(TARGET, TAG, TELL), memory)
    pair.far.remote.inbound.frame(A, frame(TELL, TELL), memory)
    pair.settle()
    assert got == [Greet("ann")] * 3
    pair.far.remote.inbound.frame(A, frame(TELL), LinkMemory(1 << 20))
    pair.settle()
    assert len(got) == 3
    assert pair.refused == [("bad envelope", "a short message whose target or tag is not defined")]


def test_number_can_be_redefined() -> None:
    pair, got, memory = connected()
    other: list[Any] = []
    pair.far.spawn(Collector, other, name="y")
    pair.settle()
    pair.far.remote.inbound.frame(A, frame(TARGET, TAG, TELL), memory)
    pair.far.remote.inbound.frame(A, frame([DEFINE_TARGET, 1, "/user/y", 0], TELL), memory)
    pair.settle()
    assert (got, other) == ([Greet("ann")], [Greet("ann")])


@pytest.mark.parametrize("piece", [False, True])
def test_definitions_in_a_refused_frame_apply_to_later_frames(*, piece: bool) -> None:
    """The peer may join this cluster later and keep using the same connection."""
    pair, got, memory = connected()
    first = frame(TARGET, TAG, TELL)
    if piece:
        made = only_piece(first, b"x" * 40_000)
        assert made is not None
        pair.far.remote.inbound.piece(
            A, made.header, memoryview(made.data), memory, only_names=True
        )
    else:
        pair.far.remote.inbound.skip(A, first, memory)
    pair.far.remote.inbound.frame(A, frame(TELL), memory)
    pair.settle()
    assert got == [Greet("ann")], "the refused message itself is not delivered"


@pytest.mark.slow
def test_full_table_is_reset_without_losing_messages() -> None:
    pair, got, _ = connected()
    refs = [pair.to_far(f"/user/{number}") for number in range(NAMES_MAX + 500)]
    x = pair.to_far("/user/x")
    for number, ref in enumerate(refs):
        ref.tell(Greet("nobody"))
        x.tell(Greet(str(number)))
    refs[0].tell(Greet("again"), pair.runtime.spawn(Collector, [], name="me"))
    x.tell(Greet("last"))
    pair.run_for(1.0)
    assert [message.name for message in got] == [*map(str, range(NAMES_MAX + 500)), "last"]
    assert pair.refused == []
    assert len(pair.far_letters) == NAMES_MAX + 501
    assert {letter.recipient.rpartition("/")[0] for letter in pair.far_letters} == {
        f"{B.address}/user"
    }


def test_interned_path_reaches_a_new_actor_with_the_same_name() -> None:
    pair, got, _ = connected()
    x = pair.to_far("/user/x")
    x.tell(Greet("one"))
    pair.run_for(0.1)
    pair.far.stop(pair.far.ref_at(None, "/user/x"))
    pair.run_for(0.1)
    x.tell(Greet("two"))
    pair.run_for(0.1)
    assert [letter.message for letter in pair.far_letters] == [Greet("two")]
    pair.far.spawn(Collector, got, name="x")
    pair.run_for(0.1)
    x.tell(Greet("three"))
    pair.run_for(0.1)
    assert got == [Greet("one"), Greet("three")]


@pytest.mark.parametrize(
    "values",
    [
        [[SHORT_TELL, 1, 2, ["ann"]]],  # not defined
        [TARGET, TAG, [SHORT_TELL, 2, 1, ["ann"]]],  # target and tag are swapped
        [TARGET, TAG, [SHORT_TELL, True, 2, ["ann"]]],
        [TARGET, TAG, [SHORT_TELL, [1], 2, ["ann"]]],
        [TARGET, TAG, [SHORT_TELL, -1, 2, ["ann"]]],
        [TARGET, TAG, [SHORT_TELL, 1, 2, ["ann"], 9]],  # no such sender
        [TARGET, TAG, [SHORT_TELL, 1, 2, ["ann"], "me"]],
        [TARGET, TAG, [SHORT_ASK, 1, 2, ["ann"], -1]],
        [TARGET, TAG, [SHORT_ASK, 1, 2, ["ann"], "7"]],
        [[DEFINE_TARGET, NAMES_MAX, "/user/x", 0]],
        [[DEFINE_TARGET, -1, "/user/x", 0]],
        [[DEFINE_TARGET, 1, "user/x", 0]],
        [[DEFINE_TARGET, 1, "/user/x", -1]],
        [[DEFINE_TARGET, 1, "/user/x"]],
        [[DEFINE_TARGET, 1, "/" + "x" * 2000, 0]],
        [[DEFINE_TAG, 1, "x" * 200, 2]],
        [[DEFINE_TAG, 1, b"test.greet", 2]],
        [[DEFINE_SENDER, 1, "/user/me"]],
        [[22, 1, 2]],
        [[99, 1, 2]],
    ],
)
def test_invalid_short_form_is_refused_and_the_next_message_is_read(values: list[Any]) -> None:
    pair, got, memory = connected()
    pair.far.remote.inbound.frame(A, frame(*values), memory)
    pair.far.remote.inbound.frame(A, frame(TARGET, TAG, TELL), memory)
    pair.settle()
    assert len(pair.refused) == 1
    assert got == [Greet("ann")]


def test_peer_cannot_define_a_sender_on_another_node() -> None:
    """I-67: the connection identifies the sender, never a field of the payload."""
    pair, got, memory = connected()
    codec = pair.runtime.remote._codec
    forged = pair.runtime.ref_at(B._replace(uid=3), "/user/boss", 1)
    pair.far.remote.inbound.frame(A, codec.pack([DEFINE_SENDER, 5, forged]), memory)
    pair.far.remote.inbound.frame(A, frame(TARGET, TAG, [*TELL, 5], TELL), memory)
    pair.settle()
    assert got == [Greet("ann")]
    assert [reason for reason, _ in pair.refused] == ["bad envelope"] * 2


def test_unexpected_reply_is_counted() -> None:
    pair, _, memory = connected()
    pair.far.remote.inbound.frame(A, frame([SHORT_REPLY, 7, 1], [SHORT_REPLY, "7", 1]), memory)
    assert pair.far.counters["late answers"] == 2


@pytest.mark.parametrize("size", [32 * 1024 - 1, 32 * 1024, 256 * 1024, 256 * 1024 + 1])
def test_bytes_of_any_size_round_trip(size: int) -> None:
    """Inline, as one chunk, and as several chunks."""
    pair, got, _ = connected()
    data = bytes(range(256)) * (size // 256 + 1)
    pair.to_far("/user/x").tell(Blob(data[:size]))
    link, memory = pair.links[A, B], LinkMemory(1 << 20)
    pair.far.remote.inbound.frame(A, link.shapes, memory)
    for header, parts in link.large:
        if size <= 256 * 1024:
            pair.far.remote.inbound.piece(A, header, memoryview(parts[0]), memory)
    pair.run_for(0.1)
    if size <= 256 * 1024:
        assert got == [Blob(data[:size])]
    else:
        ((_, parts),) = link.large
        assert parts[0] is not data
        assert len(parts[0]) == size


@message("short.list")
class Numbers:
    """A large message with no single large field."""

    values: list[int]


@message("short.blob.ask")
class GiveBlob(Ask[bytes]):
    """Request `size` bytes."""

    size: int
    data: bytes = b""


class Giver(Actor):
    @on(GiveBlob)
    def give(self, msg: GiveBlob) -> bytes:
        return bytes(msg.size)


@pytest.mark.parametrize("limit", [20_000, 50_000, 300_000])
def test_oversized_message_is_refused_in_every_form(limit: int) -> None:
    """The receiver would close the connection on an oversized tell, ask or reply."""
    pair = Pair(envelope_bytes_max=limit)
    pair.far.spawn(Giver, name="g")
    pair.settle()
    ref = pair.to_far("/user/g")
    pair.run(ref.ask(GiveBlob(1)))
    for too_large in (Blob(bytes(limit + 1)), Numbers([2**63] * (limit // 8))):
        with pytest.raises(MessageError, match="the limit is"):
            ref.tell(too_large)
    with pytest.raises(MessageError, match="the limit is"):
        pair.run(ref.ask(GiveBlob(1, bytes(limit + 1))))
    with pytest.raises(ActorFailedError, match="the limit is"):
        pair.run(ref.ask(GiveBlob(limit + 1)))
    assert pair.run(ref.ask(GiveBlob(7))) == bytes(7), "a refused message left data behind"
