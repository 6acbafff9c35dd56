"""Bounded mailboxes: overflow policies and backpressure."""

from __future__ import annotations

import asyncio
import dataclasses
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from node.actors.actor import Actor, on
from node.actors.calls.ask import RemoteAsk
from node.actors.mailbox import Delivery, WhenFull
from node.actors.ref import ActorRef
from node.actors.supervision import Stop
from node.errors import (
    ActorFailedError,
    DeadActorError,
    MailboxFullError,
    MessageError,
    SendTimeoutError,
)
from node.serialization.messages import message
from node.serialization.registry import Ask
from tests.support.runtimes import A, Add, B, Collector, Greet, Pair, Stage


@message("test.mailbox.item")
class Item(Ask[str]):
    """The `number`-th message of a sender."""

    sender: str
    number: int


class Slow(Actor):
    """Takes 10 ms per message, and records the largest queue length."""

    def __init__(self, seen: list[Any], pause_s: float = 0.01) -> None:
        self.seen = seen
        self.pause_s = pause_s
        self.waiting_max = 0

    @on(Item)
    async def item(self, msg: Item) -> str:
        mailbox = self.context._cell.mailbox
        assert mailbox is not None
        self.waiting_max = max(self.waiting_max, len(mailbox))
        await asyncio.sleep(self.pause_s)
        self.seen.append(msg)
        return f"{msg.sender}{msg.number}"


def slow(stage: Stage, when_full: WhenFull | None, seen: list[Any], bound: int = 2) -> Any:
    ref = stage.runtime.spawn(Slow, seen, mailbox_max=bound, when_full=when_full, name="slow")
    stage.settle()
    ref.tell(Item("first", 0))  # dequeued at once, so the mailbox is empty again
    stage.settle()
    return ref


def items(count: int, sender: str = "a") -> list[Item]:
    return [Item(sender, number) for number in range(count)]


def test_drop_policy_dead_letters_the_newest_message_and_fails_its_ask() -> None:
    stage = Stage()
    seen: list[Any] = []
    ref = slow(stage, "drop", seen)
    for item in items(4):
        ref.tell(item)
    assert [letter.message for letter in stage.letters] == items(4)[2:]
    assert stage.whys() == ["MAILBOX_FULL"] * 2
    with pytest.raises(MailboxFullError, match="/user/slow: the mailbox is full"):
        stage.run(ref.ask(Item("b", 0)))
    assert stage.loop.time() == 0.0
    stage.run(ref.send(Item("c", 0)))
    assert stage.whys() == ["MAILBOX_FULL"] * 4
    stage.run_for(1.0)
    assert seen == [Item("first", 0), *items(2)]


def test_fail_policy_raises_at_a_local_sender() -> None:
    stage = Stage()
    seen: list[Any] = []
    ref = slow(stage, "fail", seen)
    for item in items(2):
        ref.tell(item)
    with pytest.raises(MailboxFullError, match=r"\(2 messages\).*mailbox_max"):
        ref.tell(Item("b", 1))
    with pytest.raises(MailboxFullError):
        ref.tell(Item("b", 2), sender=ref)
    with pytest.raises(MailboxFullError):
        stage.run(ref.send(Item("b", 3)))
    with pytest.raises(MailboxFullError):
        stage.run(ref.ask(Item("b", 4)))
    assert [letter.message for letter in stage.letters] == items(5, "b")[1:]
    stage.run_for(1.0)
    assert seen == [Item("first", 0), *items(2)]
    ref.tell(Item("c", 0))
    stage.run_for(1.0)
    assert seen[-1] == Item("c", 0)


def test_fail_policy_fails_a_remote_ask_and_drops_a_remote_tell() -> None:
    pair = Pair()
    seen: list[Any] = []
    local = pair.far.spawn(Slow, seen, mailbox_max=1, when_full="fail", name="slow")
    pair.settle()
    far = pair.to_far(local.path)

    async def main() -> None:
        for item in items(3):
            far.tell(item)
        with pytest.raises(MailboxFullError, match="the mailbox is full"):
            await far.ask(Item("b", 0), timeout_s=1.0)

    pair.run(main())
    assert pair.loop.time() < 0.01
    assert [letter.why.name for letter in pair.far_letters] == ["MAILBOX_FULL"] * 3
    pair.run_for(1.0)
    assert seen == items(1)


def test_wait_policy_blocks_sends_in_order_and_drops_excess_tells() -> None:
    stage = Stage()
    seen: list[Any] = []
    ref = slow(stage, "wait", seen)
    done: list[tuple[int, float]] = []

    async def send(item: Item) -> None:
        await ref.send(item)
        done.append((item.number, round(stage.loop.time(), 3)))

    for item in items(6):
        stage.loop.create_task(send(item))
    stage.settle()
    ref.tell(Item("told", 0))
    assert stage.whys() == ["MAILBOX_FULL"]
    stage.run_for(1.0)
    assert seen == [Item("first", 0), *items(6)]
    assert done == [(0, 0.0), (1, 0.0), (2, 0.01), (3, 0.02), (4, 0.03), (5, 0.04)]
    assert ref._cell.actor.waiting_max <= 2


def test_wait_policy_blocks_asks_until_their_timeout() -> None:
    stage = Stage()
    seen: list[Any] = []
    ref = slow(stage, "wait", seen, bound=1)

    async def main() -> list[Any]:
        asks = [ref.ask(item, timeout_s=0.035 if item.number < 9 else 1.0) for item in items(10)]
        return await asyncio.gather(*asks, return_exceptions=True)

    answers = stage.run(main())
    assert answers[:2] == ["a0", "a1"]
    assert [type(answer).__name__ for answer in answers[3:9]] == ["AskTimeoutError"] * 6
    assert answers[9] == "a9"
    stage.run_for(1.0)
    # Asks that timed out while blocked were not handled.
    assert len(seen) <= 6
    assert stage.whys() == ["EXPIRED"] * (11 - len(seen))


def test_send_that_times_out_delivers_nothing() -> None:
    stage = Stage()
    seen: list[Any] = []
    ref = slow(stage, "wait", seen, bound=1)
    ref.tell(Item("a", 0))
    with pytest.raises(SendTimeoutError, match=r"/user/slow within 0.005 s.* not sent"):
        stage.run(ref.send(Item("a", 1), timeout_s=0.005))
    stage.run_for(1.0)
    assert seen == [Item("first", 0), Item("a", 0)]
    assert stage.letters == []


@pytest.mark.parametrize("timeout_s", [0.0, -1.0, float("nan"), float("inf")])
def test_send_timeouts_are_validated(timeout_s: float) -> None:
    stage = Stage()
    ref = stage.runtime.spawn(Collector, [])
    with pytest.raises(ValueError, match=f"invalid timeout_s={timeout_s}"):
        stage.run(ref.send(Greet("a"), timeout_s=timeout_s))


def test_cancelled_sender_does_not_block_the_next() -> None:
    stage = Stage()
    seen: list[Any] = []
    ref = slow(stage, "wait", seen, bound=1)
    tasks = [stage.loop.create_task(ref.send(item)) for item in items(4)]
    stage.settle()
    tasks[1].cancel()
    tasks[2].cancel()
    stage.run_for(1.0)
    assert seen == [Item("first", 0), Item("a", 0), Item("a", 3)]
    assert tasks[3].done()


@pytest.mark.parametrize("end", ["stop", "fail", "now"])
def test_stop_fails_blocked_senders_and_dead_letters_their_messages(end: str) -> None:
    class Breaks(Slow):
        @on(Greet)
        def greet(self, msg: Greet) -> None:
            raise ValueError

    stage = Stage()
    seen: list[Any] = []
    ref: ActorRef[Any] = stage.runtime.spawn(
        Breaks, seen, mailbox_max=1, when_full="wait", supervision=Stop(), name="slow"
    )
    ref.tell(Item("first", 0) if end != "fail" else Greet("break"))
    if end != "fail":
        stage.settle()
        ref.tell(Item("second", 0))
    sends = [stage.loop.create_task(ref.send(item)) for item in items(2)]
    asks = [stage.loop.create_task(ref.ask(item)) for item in items(2, "ask")]
    if end == "stop":
        stage.settle()
        stage.runtime.stop(ref)
    elif end == "now":
        stage.settle()
        stage.runtime.abandon_all()
    stage.settle()
    assert all(isinstance(task.exception(), DeadActorError) for task in (*sends, *asks))
    stage.run_for(1.0)
    assert seen == ([Item("first", 0), Item("second", 0)] if end == "stop" else [])
    waited = [letter.message for letter in stage.letters]
    assert [item for item in waited if getattr(item, "sender", "") in ("a", "ask")] == [
        *items(2),
        *items(2, "ask"),
    ]


def test_restart_keeps_blocked_senders() -> None:
    class Breaks(Slow):
        @on(Greet)
        def greet(self, msg: Greet) -> None:
            raise ValueError

    stage = Stage()
    seen: list[Any] = []
    ref: ActorRef[Any] = stage.runtime.spawn(Breaks, seen, mailbox_max=1, when_full="wait")
    ref.tell(Greet("break"))
    sends = [stage.loop.create_task(ref.send(item)) for item in items(5)]
    stage.run_for(1.0)
    assert seen == items(5)
    assert all(task.done() for task in sends)


def test_actor_cannot_block_on_its_own_mailbox() -> None:
    class Selfish(Actor):
        @on(Greet)
        async def greet(self, msg: Greet) -> None:
            me = self.context.self
            me.tell(Add(1))
            try:
                await me.send(Add(2))
            except MailboxFullError as error:
                seen.append(str(error))

        @on(Add)
        def add(self, msg: Add) -> int:
            return 1

    stage = Stage()
    seen: list[str] = []
    stage.runtime.spawn(Selfish, mailbox_max=1, when_full="wait", name="s").tell(Greet("a"))
    stage.settle()
    assert len(seen) == 1
    assert "would deadlock" in seen[0]


@pytest.mark.parametrize(
    ("options", "error"),
    [
        ({"mailbox_max": 0}, "mailbox_max=0"),
        ({"mailbox_max": 1, "when_full": "explode"}, "when_full='explode'"),
        ({"when_full": "wait"}, "without mailbox_max"),
        ({"stash_max": -1}, "stash_max=-1"),
    ],
)
def test_invalid_bounds_are_rejected(options: dict[str, Any], error: str) -> None:
    with pytest.raises(ValueError, match=error):
        Stage().runtime.spawn(Collector, [], **options)


def test_send_to_an_unbounded_mailbox_does_not_starve_the_actor() -> None:
    stage = Stage()
    seen: list[Any] = []
    ref = stage.runtime.spawn(Collector, seen)
    most: list[int] = []

    async def flood() -> None:
        for number in range(10_000):
            await ref.send(number)
            most.append(number - len(seen))

    stage.run(flood())
    stage.settle()
    assert seen == list(range(10_000))
    assert max(most) < 200


def test_send_validates_its_message() -> None:
    stage = Stage()
    ref = stage.runtime.spawn(Collector, [])
    with pytest.raises(MessageError):
        stage.run(ref.send(Add("one")))  # type: ignore[arg-type]  # that is the test
    with pytest.raises(DeadActorError, match="user/nobody"):
        stage.run(stage.runtime.resolve("/user/nobody").send(Greet("x")))
    assert stage.whys() == ["NO_ACTOR"]


def test_send_to_another_node_arrives() -> None:
    pair = Pair()
    seen: list[Any] = []
    local = pair.far.spawn(Collector, seen)
    pair.run(pair.to_far(local.path).send(Greet("a"), timeout_s=1.0))
    pair.run_for(0.1)
    assert seen == [Greet("a")]


@pytest.mark.slow
@given(
    bound=st.integers(1, 4),
    counts=st.lists(st.integers(1, 12), min_size=1, max_size=5),
    pauses=st.lists(st.sampled_from([0.0, 0.005, 0.03]), min_size=5, max_size=5),
    timeout_s=st.none() | st.sampled_from([0.02, 0.5]),
)
def test_every_message_is_handled_once_in_order_or_its_send_fails(
    bound: int, counts: list[int], pauses: list[float], timeout_s: float | None
) -> None:
    """A message is handled exactly if its `send` returned, and the bound always holds."""
    stage = Stage()
    seen: list[Any] = []
    ref: Any = stage.runtime.spawn(Slow, seen, mailbox_max=bound, when_full="wait")
    sent: list[Item] = []

    async def sender(name: str, count: int, pause_s: float) -> None:
        for number in range(count):
            item = Item(name, number)
            try:
                await ref.send(item, timeout_s=timeout_s)
            except SendTimeoutError:
                continue
            sent.append(item)
            await asyncio.sleep(pause_s)

    for index, count in enumerate(counts):
        stage.loop.create_task(sender(str(index), count, pauses[index]))
    stage.run_for(60.0)
    assert sorted(seen, key=repr) == sorted(sent, key=repr)
    for index in range(len(counts)):
        mine = [item.number for item in seen if item.sender == str(index)]
        assert mine == sorted(mine)
    assert ref._cell.actor.waiting_max <= bound
    assert stage.letters == []


def test_put_returns_errors_and_never_raises_them() -> None:
    """An exception would end the listener that enqueues remote messages."""
    stage = Stage(A)
    ref = slow(stage, "fail", [], bound=1)
    cell = ref._cell
    assert cell.put(Item("a", 0)) is None
    assert isinstance(cell.put(Item("a", 1)), MailboxFullError)
    asker = RemoteAsk(stage.runtime.remote._replies, B, 7, Item)
    stage.runtime.deliver(Delivery(Item("a", 2), None, asker, ref.path, ref.uid), B)
    assert stage.whys() == ["MAILBOX_FULL", "NOT_SENT", "MAILBOX_FULL"]


def test_redirect_keeps_every_field_and_restarts_the_way_for_another_path() -> None:
    values = {field.name: object() for field in dataclasses.fields(Delivery)}
    first = Delivery(**values)
    for path, changed in ((first.path, {}), ("/user/b", {"hops": 0, "is_backlog": False})):
        copy = first.redirect(path, first.uid, first.asker)
        assert {name: getattr(copy, name) for name in values} == values | changed | {"path": path}


def test_ask_to_a_failed_actor_reports_the_failure() -> None:
    class Brittle(Actor):
        @on(Add)
        def add(self, msg: Add) -> int:
            raise ValueError("the disk is full")

    stage = Stage()
    ref = stage.runtime.spawn(Brittle, supervision=Stop(), name="b")
    with pytest.raises(ActorFailedError):
        stage.run(ref.ask(Add(1)))
    with pytest.raises(DeadActorError, match=r"/user/b: .*\(failed: ValueError: the disk is full"):
        stage.run(ref.ask(Add(1)))
    assert stage.loop.time() == 0.0


@pytest.mark.parametrize("bound", [True, 1.5, "2"])
@pytest.mark.parametrize("key", ["mailbox_max", "stash_max"])
def test_bounds_must_be_integers(key: str, bound: Any) -> None:
    stage = Stage()
    with pytest.raises(TypeError, match=f"{key}={bound!r}"):
        stage.runtime.spawn(Collector, [], **{key: bound})
    assert stage.runtime.actor_count == 0
