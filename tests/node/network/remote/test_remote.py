"""Remote messaging between two runtimes: tell, ask, forward, errors and invalid input."""

from __future__ import annotations

import asyncio
import random
from typing import Any

import msgpack
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from gossip.membership import NodeId
from node.actors.actor import Actor, on
from node.actors.mailbox import Delivery, WhenFull
from node.actors.ref import ActorRef
from node.errors import (
    ActorFailedError,
    AskTimeoutError,
    DeadActorError,
    LinkFullError,
    MailboxFullError,
    MessageError,
    UnhandledMessageError,
)
from node.network.transport.interface import LinkMemory
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.serialization.shapes import MESSAGE_SHAPES
from tests.support.runtimes import A, Add, B, Collector, Greet, Intercept, Pair, Unheard, Wire


@message("test.remote.receipt")
class Receipt:
    amount: int
    issuer: ActorRef[Any] | None = None


@message("test.remote.buy")
class Buy(Ask[Receipt]):
    amount: int


@message("test.remote.buy_many")
class BuyMany(Ask[list[Receipt]]):
    amounts: list[int]


@message("test.remote.whatever")
class Whatever(Ask[Any]):
    kind: str


@message("test.remote.introduce")
class Introduce:
    to: ActorRef[Any]


class Shop(Actor):
    @on(Buy)
    async def buy(self, msg: Buy) -> Receipt:
        if msg.amount < 0:
            raise ValueError("below zero \ud800" + "x" * 5000)
        await asyncio.sleep(0.5 if msg.amount == 7 else 0.0)
        return Receipt(msg.amount, self.context.self)

    @on(BuyMany)
    def buy_many(self, msg: BuyMany) -> list[Receipt]:
        return [Receipt(amount) for amount in msg.amounts]

    @on(Whatever)
    def whatever(self, msg: Whatever) -> Any:
        answers: dict[str, Any] = {"message": Receipt(1), "plain": {"a": [1]}, "set": {1, 2}}
        return answers[msg.kind]

    @on(Add)
    def add(self, msg: Add) -> str:
        return "no int"

    @on(Introduce)
    def introduce(self, msg: Introduce) -> None:
        msg.to.tell(Greet(f"from {self.context.path}"), sender=self.context.self)


def shop() -> tuple[Pair, ActorRef[Any]]:
    pair = Pair()
    pair.far.spawn(Shop, name="shop")
    return pair, pair.to_far("/user/shop")


def test_ask_across_nodes_with_messages_lists_and_plain_values() -> None:
    pair, ref = shop()

    async def main() -> None:
        receipt = await ref.ask(Buy(3))
        assert receipt.amount == 3
        assert receipt.issuer is not None
        assert (receipt.issuer.node, receipt.issuer.path) == (B, "/user/shop")
        assert await receipt.issuer.ask(Buy(4)) == Receipt(4, receipt.issuer)
        assert await ref.ask(BuyMany([1, 2])) == [Receipt(1), Receipt(2)]
        assert await ref.ask(Whatever("message")) == Receipt(1)
        assert await ref.ask(Whatever("plain")) == {"a": [1]}

    pair.run(main())
    assert pair.refused == []


def test_ref_in_a_message_reaches_the_original_actor() -> None:
    pair, ref = shop()
    seen: list[Any] = []

    class Guest(Collector):
        def receive(self, message: Any, /) -> None:
            seen.append((message, self.context.sender))

    guest = pair.runtime.spawn(Guest, seen)
    ref.tell(Introduce(guest))
    pair.run_for(0.01)
    (greet, sender), *_ = seen
    assert greet == Greet("from /user/shop")
    assert sender == pair.to_far("/user/shop", sender.uid)
    assert not sender.is_local


def test_errors_of_a_remote_ask() -> None:
    pair, ref = shop()
    with pytest.raises(ActorFailedError) as failed:
        pair.run(ref.ask(Buy(-1)))
    assert failed.value.type_name == "ValueError"
    assert failed.value.text.startswith("below zero ?xxx")
    with pytest.raises(UnhandledMessageError, match="/user/shop has no handler for Unheard"):
        pair.run(ref.ask(Unheard()))
    with pytest.raises(DeadActorError, match="there is no actor at this path"):
        pair.run(pair.to_far("/user/nobody").ask(Buy(1)))
    with pytest.raises(ActorFailedError, match="answer to Add: expected int, got str"):
        pair.run(ref.ask(Add(1)))
    with pytest.raises(ActorFailedError, match="answer to Whatever: expected a plain value"):
        pair.run(ref.ask(Whatever("set")))
    with pytest.raises(AskTimeoutError):
        pair.run(ref.ask(Buy(7), timeout_s=0.1))
    pair.run_for(1.0)
    assert pair.runtime.counters["late answers"] == 1


@pytest.mark.parametrize("how", ["removed", "removed by address", "dropped", "closed"])
def test_ask_fails_at_once_when_the_node_is_gone(how: str) -> None:
    pair, ref = shop()
    if how == "removed by address":
        ref = pair.runtime.ref_at(B._replace(uid=0), "/user/shop")
        pair.runtime.remote._links._data_link = lambda _to: Wire(lambda _payload, _item: None)
    pair.cut = how == "dropped"
    asking = pair.loop.create_task(ref.ask(Buy(7)))
    pair.run_for(0.1)
    if how.startswith("removed"):
        pair.runtime.remote.node_removed(B)
    elif how == "closed":
        pair.run(pair.runtime.shutdown())
    pair.settle()
    assert isinstance(asking.exception(), DeadActorError)
    if how == "dropped":
        assert pair.whys() == ["NOT_SENT"]
        assert pair.letters[0].message == Buy(7)


def test_invalid_message_raises_at_the_sender() -> None:
    pair, ref = shop()

    class Unnamed:
        pass

    for wrong, text in [
        (Unnamed(), "Unnamed is not a registered message and cannot leave the process"),
        ("text", "str is not a registered message"),
        (Greet("\ud800"), "test.greet: cannot be encoded"),
        (Greet("x" * 20_000_000), "the limit is 8384512; send it in parts"),
        # deliberately wrong
        (Buy("3"), r"Buy\.amount: expected int, got str"),  # type: ignore[arg-type]
    ]:
        with pytest.raises(MessageError, match=text):
            ref.tell(wrong)
    with pytest.raises(MessageError, match=r"Buy\.amount"):
        pair.run(ref.ask(Buy("3")))  # type: ignore[arg-type]  # deliberately wrong
    assert pair.sent == []
    assert pair.run(ref.ask(Buy(1))).amount == 1


def test_unreadable_message_is_a_dead_letter_and_the_link_stays_open() -> None:
    """I-132."""
    pair, ref = shop()
    for envelope in (
        [1, "/user/shop", 0, None, 77, "nobody.knows", [1], 0, MESSAGE_SHAPES[Add]],
        [0, "/user/shop", 0, None, 0, "test.add", ["x"], 0, MESSAGE_SHAPES[Add]],
    ):
        pair.far.remote.inbound.frame(A, msgpack.packb(envelope), LinkMemory(1 << 20))
    pair.run_for(0.01)
    assert [reason for reason, _ in pair.refused] == ["unreadable message"] * 2
    assert "unknown message type 'nobody.knows'" in pair.refused[0][1]
    assert "Add.amount: expected int, got str" in pair.refused[1][1]
    assert [letter.why.name for letter in pair.far_letters] == ["UNREADABLE"] * 2
    assert len(pair.sent) == 1
    assert pair.runtime.counters["late answers"] == 1
    assert pair.run(ref.ask(Buy(1))).amount == 1


def test_forwarded_local_and_remote_asks_are_answered_by_the_host() -> None:
    pair, _ = shop()
    held: list[tuple[NodeId | None, Delivery]] = []
    Intercept(pair.runtime, lambda node, what: held.append((node, what)))
    pair.far.spawn_at("/singleton/shop", Shop)
    pair.run_for(0.01)
    own = pair.loop.create_task(pair.runtime.resolve("/singleton/shop").ask(Buy(1)))
    foreign = pair.loop.create_task(pair.far.ref_at(A, "/singleton/shop").ask(Buy(2)))
    pair.run_for(0.01)
    pair.far.ref_at(A, "/singleton/shop").tell(Introduce(pair.far.resolve("/user/x")))
    pair.run_for(0.01)
    assert [(node, what.message) for node, what in held][:2] == [(None, Buy(1)), (B, Buy(2))]
    for _, what in held:
        pair.runtime.forward(what, B)
        assert what.hops == 1
    pair.run_for(0.01)
    assert own.result().amount == 1
    assert foreign.result().amount == 2
    assert [letter.recipient for letter in pair.far_letters] == ["10.0.0.2:25520/user/x"]


def test_dropped_forwarded_ask_fails_at_the_caller() -> None:
    pair, _ = shop()
    gone = NodeId("10.0.0.3", 25520, 3)

    def forward(_node, delivery):
        delivery.path = "/user/shop"  # no path router buffers this path
        pair.runtime.forward(delivery, gone)

    Intercept(pair.runtime, forward)
    foreign = pair.loop.create_task(pair.far.ref_at(A, "/singleton/shop").ask(Buy(2)))
    own = pair.loop.create_task(pair.runtime.resolve("/singleton/shop").ask(Buy(1)))
    pair.run_for(0.01)
    for asking in (foreign, own):
        assert isinstance(asking.exception(), DeadActorError)
        assert "10.0.0.3:25520/user/shop cannot be reached" in str(asking.exception())


def test_forwarded_message_that_cannot_be_encoded_is_a_dead_letter() -> None:
    """I-134: when a buffer is flushed, there is no caller to raise to."""
    pair, _ = shop()
    pair.runtime.forward(Delivery(Greet("\ud800"), None, None, "/singleton/x"), B)
    assert pair.whys() == ["NOT_SENT"]


def test_two_envelopes_in_one_frame() -> None:
    pair, _ = shop()
    seen: list[Any] = []
    pair.far.spawn(Collector, seen, name="c")
    for name in "ab":
        pair.to_far("/user/c").tell(Greet(name))
    frame = b"".join(payload for _, _, payload in pair.sent)
    pair.far.remote.inbound.frame(A, memoryview(b"head" + frame)[4:], LinkMemory(1 << 20))
    pair.settle()
    assert seen == [Greet("a"), Greet("b")]


def test_local_message_is_not_serialized() -> None:
    pair, _ = shop()
    seen: list[Any] = []
    ref = pair.runtime.spawn(Collector, seen, name="c")
    for node in (A, A._replace(uid=0)):
        pair.runtime.ref_at(node, "/user/c", ref.uid if node is A else 0).tell(["any", "object"])
    pair.settle()
    assert seen == [["any", "object"]] * 2
    assert pair.sent == []


FIELDS = st.recursive(
    st.none() | st.booleans() | st.integers(-(2**63), 2**64 - 1) | st.text(max_size=8)
    | st.sampled_from(["/user/shop", "/user/c", "/temp", "test.greet", "test.add"])
    | st.binary(max_size=8)
    | st.builds(lambda code, data: msgpack.ExtType(code, data), st.integers(0, 3), st.binary()),
    lambda inner: st.lists(inner, max_size=4) | st.dictionaries(st.text(max_size=2), inner),
    max_leaves=6,
)  # fmt: skip
ENVELOPES = st.tuples(
    st.integers(-1, 8) | FIELDS,
    st.sampled_from(["/user/shop", "/user/c", "/temp"]) | FIELDS,
    st.integers(0, 3) | FIELDS,
    st.none() | FIELDS,
    st.integers(0, 3) | FIELDS,
    st.sampled_from(["test.greet", "test.add", "test.remote.buy", ""]) | FIELDS,
    st.lists(FIELDS, max_size=4) | FIELDS,
    st.integers(0, 3) | FIELDS,
).map(list)


@pytest.mark.slow
@settings(max_examples=150, deadline=None)
@given(st.lists(ENVELOPES | st.binary(max_size=40), max_size=4))
def test_no_frame_raises_or_stops_the_node(parts: list[Any]) -> None:
    """I-132, I-133: arbitrary input, also between valid envelopes."""
    pair, ref = shop()
    frame = b"".join(p if isinstance(p, bytes) else msgpack.packb(p) for p in parts)
    pair.far.remote.inbound.frame(A, frame, LinkMemory(1 << 20))
    pair.runtime.remote.dropped(B, frame)
    pair.run_for(0.1)
    assert pair.run(ref.ask(Buy(1))).amount == 1


def test_thousands_of_random_frames() -> None:
    pair, ref = shop()
    rng = random.Random(7)
    for _ in range(5_000):
        pair.far.remote.inbound.frame(A, rng.randbytes(rng.randrange(1, 60)), LinkMemory(1 << 20))
    assert len(pair.refused) >= 5_000
    assert pair.run(ref.ask(Buy(1))).amount == 1


@pytest.mark.parametrize("when_full", ["drop", "fail", "wait"])
def test_ask_to_a_full_remote_mailbox_raises_mailbox_full_error(when_full: WhenFull) -> None:

    class Slow(Actor):
        async def receive(self, message: object, /) -> int:
            await asyncio.sleep(1.0)
            return 7

    pair = Pair()
    pair.far.spawn(Slow, name="slow", mailbox_max=1, when_full=when_full)
    pair.settle()
    ref = pair.to_far("/user/slow")

    async def ask() -> list[object]:
        return await asyncio.gather(*(ref.ask(Add(1)) for _ in range(5)), return_exceptions=True)

    answers = pair.run(ask())
    assert answers.count(7) == 1
    assert [type(answer) for answer in answers if answer != 7] == [MailboxFullError] * 4


def test_ask_over_a_full_link_raises_link_full_error() -> None:
    pair = Pair()
    pair.settle()
    link = pair.link(A, B)
    link.is_full = link.is_busy = True
    link.takes_short = False
    asking = pair.loop.create_task(pair.to_far("/user/x").ask(Add(1)))
    pair.to_far("/user/x").tell(Greet("ann"))
    pair.settle()
    assert isinstance(asking.exception(), LinkFullError)
    assert pair.whys() == ["LINK_FULL", "LINK_FULL"]
