"""Scheduling: fairness among actors and with the event loop, and reports of a blocked loop."""

from __future__ import annotations

import asyncio
import contextvars
import logging
import random
import time
from collections.abc import Callable
from typing import Any

import pytest

from node.actors.actor import Actor, on
from node.actors.events import LoopBlocked
from node.actors.mailbox import BATCH
from node.actors.runtime import Runtime
from node.actors.turns import PUMP_S, READING_LASTS_S
from node.serialization.messages import message
from node.serialization.registry import Ask
from tests.conftest import HowMany
from tests.support.runtimes import Add, Collector, Greet, Stage

who: contextvars.ContextVar[str] = contextvars.ContextVar("who", default="nobody")


@message("test.pump.work")
class Work(Ask[int]):
    """Work that takes this long on the test's clock."""

    seconds: float


class Hand:
    """A clock that advances only when work is done, on a virtual-time loop."""

    def __init__(self, **settings: Any) -> None:
        self.now = 100.0
        self.stage = Stage()
        self.runtime = Runtime(
            loop=self.stage.loop, clock=lambda: self.now, rng=random.Random(1), **settings
        )
        self.blocked: list[LoopBlocked] = []
        self.runtime.events.subscribe(LoopBlocked, self.blocked.append)

    def gaps(self, until: Callable[[], bool]) -> list[float]:
        """Return the times between loop iterations until `until()` is true."""
        gaps: list[float] = []

        def turn(before: float) -> None:
            gaps.append(self.now - before)
            if not until():
                self.stage.loop.call_soon(turn, self.now)

        self.stage.loop.call_soon(turn, self.now)
        self.stage.settle()
        return gaps


class Worker(Actor):
    """Advances the clock."""

    def __init__(self, hand: Hand) -> None:
        self.hand = hand
        self.done = 0

    @on(Work)
    def work(self, msg: Work) -> int:
        self.hand.now += msg.seconds
        self.done += 1
        return self.done

    @on(Add)
    async def add(self, msg: Add) -> int:
        self.hand.now += msg.amount / 1_000.0
        self.done += 1
        return self.done


def test_busy_actor_delays_another_by_one_batch(
    how_many: HowMany,
) -> None:
    count = how_many(short=20_000, long=100_000)
    stage = Stage()
    seen: list[Any] = []
    busy = stage.runtime.spawn(Collector, seen)
    other = stage.runtime.spawn(Worker, Hand())
    stage.settle()
    for number in range(count):
        busy.tell(number)
    asking = stage.loop.create_task(other.ask(Work(0.0)))
    at: list[int] = []
    asking.add_done_callback(lambda _: at.append(len(seen)))
    stage.settle()
    assert asking.result() == 1
    # One batch before the ask begins, one before its turn, one before the asker is woken.
    assert at[0] <= 3 * BATCH
    assert seen == list(range(count))


def test_ready_actors_alternate_by_batch() -> None:
    stage = Stage()
    order: list[tuple[str, int]] = []

    class Noting(Actor):
        def __init__(self, name: str) -> None:
            self.name = name

        def receive(self, message: Any, /) -> None:
            order.append((self.name, message))

    refs = {name: stage.runtime.spawn(Noting, name) for name in "abc"}
    for number in range(3 * BATCH):
        for ref in refs.values():
            ref.tell(number)
    stage.settle()
    turns = [order[at][0] for at in range(0, len(order), BATCH)]
    assert turns == list("abcabcabc")


@pytest.mark.parametrize("seconds", [0.000_01, 0.0005, 0.002, 0.01])
@pytest.mark.parametrize("kind", ["plain", "async"])
def test_busy_actor_blocks_the_loop_for_50_ms_at_most(seconds: float, kind: str) -> None:
    """Acks, timers and sockets are served however full the mailboxes are."""
    hand = Hand()
    worker = hand.runtime.spawn(Worker, hand)
    hand.stage.settle()
    for _ in range(300):
        worker.tell(Work(0.0))
    for _ in range(300):
        worker.tell(Work(seconds) if kind == "plain" else Add(round(seconds * 1_000)))
    cell = hand.runtime.cell_at(worker.path, 0)
    assert cell is not None
    gaps = hand.gaps(lambda: not cell.mailbox and cell.current is None)
    assert max(gaps) <= 0.050
    # Once the actor is known to be slow, it blocks for one handler or one time slice.
    assert max(gaps[len(gaps) // 2 :]) <= seconds + PUMP_S + 1e-9


def test_slow_actors_block_the_loop_for_one_handler_at_a_time() -> None:
    hand = Hand()
    for _ in range(50):
        worker = hand.runtime.spawn(Worker, hand)
        for _ in range(10):
            worker.tell(Work(0.004))
    before = hand.now
    gaps = hand.gaps(lambda: hand.now >= before + 50 * 10 * 0.004 - 1e-6)
    assert max(gaps) <= 0.004 + PUMP_S + 1e-9


def test_spawning_thousands_does_not_starve_the_loop() -> None:
    hand = Hand()

    class Costly(Actor):
        def __init__(self) -> None:
            hand.now += 0.0001

    for _ in range(1_000):
        hand.runtime.spawn(Costly)
    gaps = hand.gaps(lambda: hand.now >= 100.0999)
    assert max(gaps) <= PUMP_S + 0.0002


def test_livelock_is_detected_in_virtual_time() -> None:
    """The clock does not advance, so every ready actor gets one turn."""

    class Restless(Actor):
        def receive(self, message: Any, /) -> None:
            self.context.self.tell(message)

    stage = Stage()
    stage.runtime.spawn(Restless).tell("on")
    turns: list[int] = []

    def turn() -> None:
        turns.append(1)
        if len(turns) < 3:
            stage.loop.call_soon(turn)
        else:
            stage.runtime.abandon_all()

    stage.loop.call_soon(turn)
    stage.settle()
    assert len(turns) == 3


def test_delivering_callback_can_pump_in_the_same_loop_iteration() -> None:
    stage = Stage()
    seen: list[Any] = []
    ref = stage.runtime.spawn(Collector, seen)
    stage.settle()

    def listener() -> None:
        ref.tell(1)
        assert seen == []
        stage.runtime.pump()
        assert seen == [1]
        ref.tell(2)

    stage.loop.call_soon(listener)
    stage.settle()
    assert seen == [1, 2]


def test_nested_pump_does_nothing() -> None:
    class Nested(Actor):
        def receive(self, message: Any, /) -> None:
            other.tell(message)
            stage.runtime.pump()
            during.append(list(seen))

    stage = Stage()
    during: list[Any] = []
    seen: list[Any] = []
    other = stage.runtime.spawn(Collector, seen)
    stage.runtime.spawn(Nested).tell(1)
    stage.settle()
    assert during == [[]]
    assert seen == [1]


def test_woken_actors_run_in_the_same_loop_iteration() -> None:
    class Relay(Actor):
        def __init__(self, following: Any) -> None:
            self.following = following

        def receive(self, message: Any, /) -> None:
            hand.now += 1e-7
            self.following.tell(message)

    hand = Hand()
    seen: list[Any] = []
    last: Any = hand.runtime.spawn(Collector, seen)
    for _ in range(10):
        last = hand.runtime.spawn(Relay, last)
    hand.stage.settle()
    last.tell("x")
    turns: list[int] = []
    hand.stage.loop.call_soon(lambda: turns.append(len(seen)))
    hand.stage.settle()
    assert turns == [1]


@pytest.mark.parametrize("is_async", [False, True])
def test_context_variables_do_not_leak_between_sender_and_actor(is_async: bool) -> None:
    """I-141: a value that one request sets is invisible to another."""

    class Reads(Actor):
        @on(Greet)
        def greet(self, msg: Greet) -> Any:
            return self.later(msg) if is_async else self.note(msg)

        async def later(self, msg: Greet) -> None:
            self.note(msg)
            await asyncio.sleep(0.01)
            self.note(msg)

        def note(self, msg: Greet) -> None:
            seen.append(who.get())
            who.set(msg.name)

    stage = Stage()
    seen: list[str] = []
    ref = stage.runtime.spawn(Reads)
    stage.settle()

    def send(name: str) -> None:
        who.set(name)
        ref.tell(Greet("set by the handler"))

    for name in ("alice", "bob"):
        stage.loop.call_soon(send, name, context=contextvars.copy_context())
        stage.run_for(1.0)
    assert seen == (["nobody", "set by the handler"] * 2 if is_async else ["nobody"] * 2)


class Blocker(Actor):
    """Blocks the loop at the given place."""

    def __init__(self, hand: Hand, where: str) -> None:
        self.hand, self.where = hand, where
        self.block("constructor")

    def block(self, where: str) -> None:
        if where == self.where:
            self.where = ""
            self.hand.now += 0.25

    def pre_start(self) -> None:
        self.block("pre_start")

    @on(Greet)
    def greet(self, msg: Greet) -> None:
        self.block(msg.name)

    @on(Add)
    async def add(self, msg: Add) -> int:
        await asyncio.sleep(0.0)
        self.block("async")
        await asyncio.sleep(0.0)
        return 1

    @on(Work)
    def work(self, msg: Work) -> int:
        if self.where == "pipe":
            self.context.pipe_to_self(self.later())
        elif self.where == "behaviour":
            self.context.become(self.other)
        return 1

    def other(self, msg: Any) -> None:
        self.block("behaviour")

    async def later(self) -> str:
        self.block("pipe")
        return ""


@pytest.mark.parametrize(
    ("where", "handler"),
    [
        ("plain", "Blocker.greet(Greet)"),
        ("async", "Blocker.add(Add)"),
        ("constructor", "start"),
        ("pre_start", "start"),
        ("pipe", "Blocker.later (pipe_to_self)"),
        ("behaviour", "Blocker.other(Greet)"),
    ],
)
def test_actor_that_blocks_the_loop_is_reported(
    where: str, handler: str, caplog: pytest.LogCaptureFixture
) -> None:
    hand = Hand()
    ref = hand.runtime.spawn(Blocker, hand, where, name="b")
    hand.stage.settle()
    for msg in (Work(0.0), Greet("plain"), Add(1)):
        ref.tell(msg)
        hand.stage.run_for(0.1)
    assert len(hand.blocked) == 1
    event = hand.blocked[0]
    assert event.path == "/user/b"
    assert event.handler == handler
    assert 0.25 <= event.took_s < 0.26
    assert hand.runtime.counters["blocked loops"] == 1
    (line,) = [record for record in caplog.records if "took_s" in record.__dict__]
    assert line.__dict__["path"] == "/user/b"
    assert line.__dict__["handler"] == handler
    assert line.__dict__["took_s"] == 0.25


@pytest.mark.parametrize("where", ["plain", "pre_start", "pipe"])
@pytest.mark.parametrize(("delayed_share", "reports"), [(0.7, 0), (0.5, 1)])
def test_actor_is_reported_only_for_its_own_time(
    where: str, delayed_share: float, reports: int
) -> None:
    """Covers I-2110."""
    hand = Hand()
    hand.runtime.excuse_delays(lambda: delayed_share * hand.now)
    ref = hand.runtime.spawn(Blocker, hand, where, name="b")
    hand.stage.settle()
    for msg in (Work(0.0), Greet("plain"), Add(1)):
        ref.tell(msg)
        hand.stage.run_for(0.1)
    assert [round(event.took_s, 2) for event in hand.blocked] == [0.25] * reports


@pytest.mark.parametrize("is_awaiting", [False, True])
def test_earlier_delay_excuses_no_block(is_awaiting: bool) -> None:
    """Covers I-2110."""
    hand, delays_s = Hand(), [0.0]
    hand.runtime.excuse_delays(lambda: sum(delays_s))
    resumed = hand.stage.loop.create_future()

    class Late(Worker):
        @on(Greet)
        async def greet(self, msg: Greet) -> None:
            await resumed
            hand.now += 0.2

    ref = hand.runtime.spawn(Late, hand)
    ref.tell(Greet("") if is_awaiting else Work(0.0))
    hand.stage.settle()
    hand.now += 5
    delays_s.append(5)
    resumed.set_result(None)
    if not is_awaiting:
        ref.tell(Work(0.2))
    hand.stage.settle()
    assert len(hand.blocked) == 1


def test_messages_share_a_reading_of_the_delays() -> None:
    """Covers I-2112."""
    hand, readings = Hand(), []
    hand.runtime.excuse_delays(lambda: readings.append(hand.now) or 0.0)
    worker = hand.runtime.spawn(Worker, hand)
    for _ in range(100):
        worker.tell(Work(READING_LASTS_S / 40))
        hand.stage.settle()
    assert len(readings) == 3


def test_slow_message_is_reported_within_its_batch_and_then_exactly() -> None:
    hand = Hand()
    worker = hand.runtime.spawn(Worker, hand)
    for _ in range(100):
        worker.tell(Work(0.0))
    for _ in range(3):
        worker.tell(Work(0.2))
    hand.stage.settle()
    assert [event.messages_max for event in hand.blocked][1:] == [1] * (len(hand.blocked) - 1)
    assert 1 < hand.blocked[0].messages_max <= 4
    assert len(hand.blocked) <= 3


def test_blocking_is_logged_once_per_period_and_counted_each_time(
    caplog: pytest.LogCaptureFixture,
) -> None:
    hand = Hand(blocked_after_s=0.01)
    worker = hand.runtime.spawn(Worker, hand)
    with caplog.at_level(logging.WARNING):
        for _ in range(20):
            worker.tell(Work(0.02))
            hand.stage.settle()
    assert len(hand.blocked) == 20
    assert len(caplog.records) == 1


def test_blocking_threshold_is_configurable() -> None:
    hand = Hand(blocked_after_s=1.0)
    worker = hand.runtime.spawn(Worker, hand)
    worker.tell(Work(0.9))
    hand.stage.settle()
    assert hand.blocked == []


async def test_blocking_handler_is_reported_on_a_real_loop_and_timers_continue() -> None:
    class Spinning(Actor):
        def receive(self, message: Any, /) -> None:
            end_s = time.monotonic() + message
            while time.monotonic() < end_s:
                pass
            handled.append(message)

    handled: list[float] = []
    loop = asyncio.get_running_loop()
    runtime = Runtime(loop=loop, clock=time.monotonic, rng=random.Random(1), blocked_after_s=0.03)
    blocked: list[LoopBlocked] = []
    runtime.events.subscribe(LoopBlocked, blocked.append)
    ref = runtime.spawn(Spinning, name="s")
    for _ in range(20):
        ref.tell(0.005)
    turns = 0
    ref.tell(0.05)
    while len(handled) < 21 or not any(event.took_s >= 0.05 for event in blocked):
        turns += 1
        await asyncio.sleep(0)
    assert turns >= 10
    assert blocked[-1].handler.endswith(".Spinning.receive(float)")
    assert await runtime.shutdown()


class TreacherousKey:
    """A key whose lookup raises once it `breaks`, which fails the runtime and not the actor."""

    breaks = False

    def __hash__(self) -> int:
        if self.breaks:
            raise ValueError("no hash today")
        return 1


@pytest.mark.parametrize("is_awaiting", [False, True])
def test_failed_turn_is_counted_and_logged_and_stops_no_actor(
    is_awaiting: bool, caplog: pytest.LogCaptureFixture
) -> None:
    """This holds in the pump and in a handler task."""

    class Timed(Actor):
        def pre_start(self) -> None:
            self.context.timers.once(key, 0.5, Greet("tick"))

        @on(Greet)
        async def greet(self, msg: Greet) -> None:
            await asyncio.sleep(1.0)
            seen.append(msg)

        @on(Add)
        def add(self, msg: Add) -> int:
            return msg.amount

    stage = Stage()
    key = TreacherousKey()
    seen: list[Any] = []
    ref = stage.runtime.spawn(Timed, name="timed")
    other = stage.runtime.spawn(Collector, seen)
    stage.settle()
    key.breaks = True
    if is_awaiting:
        ref.tell(Greet("slow"))
    stage.loop.call_later(0.5, other.tell, Greet("other"))
    stage.run_for(2.0)
    assert stage.runtime.counters["failed turns"] == 1
    records = [record for record in caplog.records if "a bug in tenure" in record.message]
    assert [vars(record)["path"] for record in records] == ["/user/timed"]
    assert records[0].exc_info is not None
    assert Greet("other") in seen
    assert (Greet("slow") in seen) is is_awaiting
    assert stage.run(ref.ask(Add(3))) == 3
    key.breaks = False
    assert stage.run(stage.runtime.shutdown())
