"""A gated actor starts no step without authority, and loses nothing while it waits.

The tests move the gate directly, and compare the steps of user code with its position.
"""

from __future__ import annotations

import asyncio
import functools
import math
import random
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from node import AuthorityLost, AuthorityLostError, DeadActorError
from node.actors.actor import Actor, on
from node.actors.gating.authority import Gate
from node.actors.gating.guard import CANCELS_MAX
from node.actors.handler_task import HandlerTask
from node.actors.ref import ActorRef
from node.actors.runtime import Runtime
from node.actors.supervision import (
    AllForOne,
    Escalate,
    Restart,
    Resume,
    Stop,
    StopCause,
    StopMode,
    StopReason,
    Supervision,
)
from node.testkit import World
from node.testkit.campaigns.sabotage import sabotage
from tests.conftest import loop_name
from tests.node.actors.gating.doers import CLOSED, FAST, Do, Doer, DoLater, Gated, Note, letters
from tests.support.runtimes import Add, Greet, Pair, Stage

# The gate itself


def gate_of(now: list[float]) -> tuple[Gate, list[str], list[Callable[[], None]]]:
    counted: list[str] = []
    turns: list[Callable[[], None]] = []
    return Gate(lambda: now[0], turns.append, counted.append), counted, turns


def test_gate_closes_by_time_alone_and_resumes_in_order() -> None:
    now = [0.0]
    gate, counted, turns = gate_of(now)
    first, second, third = (lambda: None), (lambda: None), (lambda: None)
    gate.extend(5.0)
    was_open = [gate.is_open_now]
    now[0] = 5.0
    was_open.append(gate.is_open_now)
    assert was_open == [True, False]
    for resume in (first, second, first, third):
        gate.hold(resume)
    gate.forget(third)
    gate.forget(third)
    assert (len(gate._held), len(counted)) == (2, 4)
    gate.extend(5.0)
    gate.extend(2.0)
    assert turns == []
    gate.extend(5.5)
    assert turns == [first, second]
    gate.extend(9.0)
    assert (turns, len(gate._held)) == ([first, second], 0)


def test_gate_without_a_deadline_does_not_read_the_clock() -> None:
    def clock() -> float:
        raise AssertionError

    assert Gate(clock, lambda _resume: None, lambda _name: None).is_open_now


def test_context_exposes_the_actors_authority() -> None:
    stage = Gated()
    seen: list[Any] = []

    def look(actor: Doer) -> None:
        authority = actor.context.authority
        seen.append((authority.token, authority.held, authority.valid_until))
        seen.append(authority.remaining_s())
        authority.check()

    stage.ref.tell(Do(look))
    stage.settle()
    assert seen == [(None, True, math.inf), math.inf]
    seen.clear()
    stage.runtime.gate.extend(stage.loop.time() + 2.5)
    stage.ref.tell(Do(look))
    stage.settle()
    assert seen == [(None, True, stage.loop.time() + 2.5), 2.5]
    free = stage.runtime.spawn(Doer, [])
    stage.shut()
    seen.clear()
    free.tell(Do(look))
    stage.settle()
    assert seen == [(None, True, math.inf), math.inf]
    assert not stage.failures


# Messages


def test_messages_and_asks_wait_in_order() -> None:
    stage = Gated()
    stage.take()
    stage.shut()
    for number in range(200):
        stage.ref.tell(Note(str(number)))
    asking = stage.loop.create_task(stage.ref.ask(Add(7), timeout_s=60.0))
    stage.run_for(5.0)
    assert stage.take() == []
    assert not asking.done()
    assert (stage.count("holds"), len(stage.runtime.gate._held)) == (1, 1)
    stage.open()
    assert stage.take() == [*map(str, range(200)), "add 7"]
    assert stage.run(_result(asking)) == 7
    assert stage.letters == []


async def _result(task: asyncio.Task[Any]) -> Any:
    return await task


def test_gate_that_closes_again_keeps_held_actors_in_order() -> None:
    stage = Gated()
    others = [
        stage.runtime.spawn_at(f"/singleton/{name}", Doer, (stage.log,), gated=True)
        for name in "abc"
    ]
    stage.settle()
    stage.take()
    stage.shut()
    for name, ref in zip("cab", (others[2], others[0], others[1]), strict=True):
        ref.tell(Note(name))
        stage.settle()
    stage.runtime.gate.extend(math.inf)
    stage.shut()
    stage.settle()
    assert stage.take() == []
    stage.open()
    assert stage.take() == ["c", "a", "b"]


def test_gate_is_checked_before_each_message() -> None:
    stage = Gated()
    for number in range(20):
        stage.ref.tell(Note(str(number)))
    stage.settle()  # its pace has reached the maximum
    stage.take()
    stage.ref.tell(Note("before"))
    stage.ref.tell(Do(lambda _actor: stage.shut()))
    stage.ref.tell(Note("after"))
    stage.settle()
    assert stage.take() == ["before"]
    stage.open()
    assert stage.take() == ["after"]


def bring_tick(stage: Gated) -> None:
    stage.ref.tell(Do(lambda actor: actor.context.timers.once("t", 1.0, Note("it"))))
    stage.settle()
    stage.shut()
    stage.run_for(2.0)


def bring_end(stage: Gated) -> None:
    other = stage.runtime.spawn(Doer, [], name="other")
    stage.ref.tell(Do(lambda actor: actor.context.watch(other)))
    stage.settle()
    stage.shut()
    stage.runtime.stop(other)
    stage.settle()


def bring_stash(stage: Gated) -> None:
    stage.ref.tell(Do(_stash_once))
    stage.settle()

    def unstash(actor: Doer) -> None:
        actor.context.unstash_all()
        stage.shut()

    stage.ref.tell(Do(unstash))
    stage.settle()


def _stash_once(actor: Doer) -> None:
    if not hasattr(actor, "has_stashed"):
        actor.has_stashed = True  # type: ignore[attr-defined]
        actor.context.stash()
    else:
        actor.note("it")


def bring_pipe(stage: Gated) -> None:
    async def soon() -> str:
        return "it"

    def pipe(actor: Doer) -> None:
        def result(text: str) -> Note:
            actor.note("result")
            return Note(text)

        actor.context.pipe_to_self(soon(), result)

    stage.ref.tell(Do(pipe))
    stage.loop.call_later(0.0, stage.loop.call_soon, stage.shut)
    stage.run_for(2.0)


def bring_behaviour(stage: Gated) -> None:
    stage.ref.tell(Do(lambda actor: actor.context.become(lambda _msg: actor.note("it"))))
    stage.settle()
    stage.shut()
    stage.ref.tell(Note("anything"))
    stage.settle()


@pytest.mark.parametrize(
    ("bring", "comes"),
    [
        (bring_tick, ["it"]),
        (bring_end, ["ended /user/other"]),
        (bring_stash, ["it"]),
        (bring_pipe, ["result", "it"]),
        (bring_behaviour, ["it"]),
    ],
)
def test_every_kind_of_mailbox_item_waits(bring: Callable[[Gated], None], comes: list[str]) -> None:
    stage = Gated()
    stage.take()
    bring(stage)
    assert stage.take() == []
    stage.open()
    assert stage.take() == comes
    assert stage.count("losses") == 0


# Coroutines


def steps_after_the_loss(stage: Gated) -> list[str]:
    """Return the steps of a handler that is awaiting when the gate closes."""
    stage.ref.tell(Add(1))
    stage.run_for(1.5)
    stage.take()
    stage.shut()
    stage.run_for(30.0)
    return stage.take()


def test_a_coroutine_is_not_resumed_without_authority() -> None:
    stage = Gated()
    assert steps_after_the_loss(stage) == ["clean 1"]
    assert (letters(stage), stage.failures) == (["AUTHORITY_LOST"], [])
    assert stage.count("losses") == 1
    stage.ref.tell(Note("next"))
    stage.open()
    assert stage.take() == ["next"]  # the same instance continues


def test_gate_checked_only_per_message_is_detected() -> None:
    """Injects the fault that the previous test must detect."""
    with sabotage("gate-per-message"):
        assert steps_after_the_loss(Gated()) == ["add 1.1", "add 1.2", "clean 1"]


def test_loss_fails_the_current_ask_and_later_messages_wait() -> None:
    stage = Gated()
    first = stage.loop.create_task(stage.ref.ask(Add(1), timeout_s=60.0))
    second = stage.loop.create_task(stage.ref.ask(Add(2), timeout_s=60.0))
    stage.run_for(0.5)
    stage.shut()
    with pytest.raises(AuthorityLostError, match=r"one: the actor lost authority.*retry only if"):
        stage.run(_result(first))
    stage.run_for(5.0)
    assert not second.done()
    stage.open()
    assert stage.run(_result(second)) == 2


@pytest.mark.parametrize("is_short", [False, True])
def test_authority_lost_error_reaches_a_remote_asker(is_short: bool) -> None:
    pair = Pair()
    pair.link(pair.runtime.here, pair.far.here).takes_short = is_short
    log: list[str] = []
    pair.far.spawn_at("/singleton/one", Doer, (log,), gated=True)
    asking = pair.loop.create_task(pair.to_far("/singleton/one").ask(Add(1), timeout_s=60.0))
    pair.run_for(0.5)
    pair.far.gate.extend(CLOSED)
    with pytest.raises(AuthorityLostError, match="retry only if the operation is idempotent"):
        pair.run(_result(asking))
    assert [letter.why.name for letter in pair.far_letters] == ["AUTHORITY_LOST"]


async def _swallow_all(actor: Doer) -> None:
    while "release" not in actor.log:
        try:
            await asyncio.sleep(0.0 if "GeneratorExit" in actor.log else 1.0)
            actor.note("acts")
        except BaseException as error:  # noqa: BLE001 - what is to be survived
            actor.note(type(error).__name__)


def test_coroutine_that_ignores_close_is_not_resumed() -> None:
    stage = Gated()
    stage.ref.tell(Do(_swallow_all))
    stage.settle()
    stage.take()
    stage.shut()
    stage.run_for(100.0)
    told = ["AuthorityCancelled"] * (CANCELS_MAX - 1) + ["AuthorityLost", "GeneratorExit"]
    assert stage.take() == [*told, "post_stop, held: False"]
    stage.open()
    stage.run_for(100.0)
    assert stage.take() == []
    stage.log.append("release")
    for left in stage.runtime.diagnostics.abandoned:
        if hasattr(left, "close"):
            left.close()


async def _swallow(actor: Doer, times: int) -> int:
    for _ in range(times):
        try:
            await asyncio.sleep(1.0)
            actor.note("acts")
        except AuthorityLost:
            actor.note("lost")
    actor.note("ends")
    return 5


def test_handler_that_ignores_the_loss_is_cancelled_again_and_abandoned(
    caplog: pytest.LogCaptureFixture,
) -> None:
    stage = Gated()
    stage.ref.tell(DoLater(lambda actor: _swallow(actor, 100)))
    stage.settle()
    stage.take()
    stage.shut()
    stage.run_for(100.0)
    assert stage.take() == ["lost"] * CANCELS_MAX + ["post_stop, held: False"]
    assert letters(stage) == ["AUTHORITY_LOST"]
    assert "the loss of its authority" in caplog.text
    assert "ignored the loss of its authority" in str(stage.ends[0])
    assert len(stage.runtime.gate._held) == 0


@pytest.mark.parametrize("how", ["returned", "reply"])
@pytest.mark.parametrize("is_open", [False, True])
def test_async_handlers_reply_needs_authority(how: str, is_open: bool) -> None:
    stage = Gated()

    class Asked(Doer):
        @on(Add)
        async def add(self, msg: Add) -> int:
            await asyncio.sleep(1.0)
            if not is_open:
                stage.shut()  # within the step
            if how == "reply":
                self.context.reply(msg.amount)
            return msg.amount

    ref = stage.runtime.spawn_at("/singleton/two", Asked, (stage.log,), gated=True)
    if is_open:
        assert stage.run(ref.ask(Add(4))) == 4
    else:
        with pytest.raises(AuthorityLostError):
            stage.run(ref.ask(Add(4)))
    assert stage.count("answers dropped") == (not is_open)
    assert not stage.letters


@pytest.mark.parametrize("how", ["returned", "reply"])
def test_plain_handlers_reply_is_delivered_without_authority(how: str) -> None:
    """Its only step started with authority."""
    stage = Gated()

    class Asked(Doer):
        @on(Add)
        def add(self, msg: Add) -> int:  # type: ignore[override]
            stage.shut()
            if how == "reply":
                self.context.reply(msg.amount)
            return msg.amount

    ref = stage.runtime.spawn_at("/singleton/two", Asked, (stage.log,), gated=True)
    ref.tell(Greet("a coroutine before it"))
    assert stage.run(ref.ask(Add(4))) == 4


def test_forwarded_ask_is_not_failed_by_a_loss() -> None:
    stage = Gated()
    other = stage.runtime.spawn(Doer, [])

    class Passing(Doer):
        @on(Add)
        async def add(self, _msg: Add) -> int:
            self.context.forward(other)
            await asyncio.sleep(1.0)
            return 0

    ref = stage.runtime.spawn_at("/singleton/two", Passing, (stage.log,), gated=True)
    asking = stage.loop.create_task(ref.ask(Add(4), timeout_s=60.0))
    stage.run_for(0.5)
    stage.shut()
    assert stage.run(_result(asking)) == 4
    assert letters(stage) == ["AUTHORITY_LOST"]


def close_before_its_first_step(stage: Gated, tell: Callable[[], None]) -> None:
    """Close the gate between the call of a handler and the first step of its task."""
    tell()
    stage.loop.call_soon(stage.shut)
    stage.run_for(5.0)


def test_unstarted_coroutine_is_held_with_its_message() -> None:
    stage = Gated()
    stage.take()
    sender = stage.runtime.spawn(Doer, [], name="sender")
    stage.settle()

    def tell() -> None:
        stage.ref.tell(Greet("one"), sender)
        stage.ref.tell(Note("two"))

    close_before_its_first_step(stage, tell)
    assert (stage.take(), stage.letters) == ([], [])
    stage.open()
    assert stage.take() == ["one", "two"]
    asking: list[asyncio.Task[int]] = []
    close_before_its_first_step(
        stage, lambda: asking.append(stage.loop.create_task(stage.ref.ask(Add(3), timeout_s=60.0)))
    )
    assert not asking[0].done()
    stage.open()
    assert stage.run(_result(asking[0])) == 3


@pytest.mark.parametrize("what", ["tick", "end", "pipe", "behaviour"])
def test_unwrapped_item_is_put_back_and_handled_once(what: str) -> None:
    """A timer tick, a `Terminated` or a pipe's outcome."""
    stage = Gated()
    other = stage.runtime.spawn(Doer, [], name="other")
    done = stage.loop.create_future()

    async def behave(msg: Any) -> None:
        stage.log.append(f"{msg.name} behaves")

    def prepare(actor: Doer) -> None:
        actor.context.timers.once("t", 1.0, Greet("tick"))
        actor.context.watch(other)
        actor.context.pipe_to_self(done, Greet)
        if what == "behaviour":
            actor.context.become(behave)

    stage.ref.tell(Do(prepare))
    stage.settle()
    stage.take()
    bring: dict[str, Callable[[], object]] = {
        "tick": lambda: stage.run_for(0.999_999),
        "end": lambda: stage.runtime.stop(other),
        "pipe": lambda: done.set_result("pipe"),
        "behaviour": lambda: stage.ref.tell(Greet("it")),
    }
    start = HandlerTask.start

    def start_and_shut(*args) -> None:
        start(*args)
        stage.shut()

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(HandlerTask, "start", start_and_shut)
        bring[what]()
        stage.run_for(0.5)
    assert (stage.take(), stage.count("holds")) == ([], 1)
    stage.open()
    expected = {"end": "ended /user/other", "behaviour": "it behaves"}.get(what, what)
    assert expected in stage.take()
    stage.run_for(5.0)
    assert expected not in stage.take()


def test_plain_handler_that_returns_a_coroutine_does_not_run_twice() -> None:
    stage = Gated()
    stage.take()

    def act(actor: Doer) -> Any:
        actor.note("half")
        return _swallow(actor, 0)

    close_before_its_first_step(stage, lambda: stage.ref.tell(Do(act)))
    assert (stage.take(), letters(stage)) == (["half"], ["AUTHORITY_LOST"])
    stage.open()
    assert stage.take() == []


@pytest.mark.parametrize("make", [asyncio.Lock, lambda: asyncio.Semaphore(1)])
def test_a_lock_that_was_just_granted_goes_to_the_next(
    make: Callable[[], asyncio.Lock | asyncio.Semaphore],
) -> None:
    stage = Gated()
    lock = make()

    async def use(actor: Doer) -> None:
        async with lock:
            actor.note("acts")

    async def holder() -> None:
        async with lock:
            await asyncio.sleep(2.0)

    async def next_one() -> str:
        async with lock:
            return "got it"

    stage.loop.create_task(holder())
    stage.settle()
    stage.ref.tell(DoLater(use))
    stage.settle()
    following = stage.loop.create_task(next_one())
    stage.settle()
    stage.take()
    stage.shut()
    assert stage.run(_result(following)) == "got it"
    assert stage.take() == []
    assert (letters(stage), stage.failures) == (["AUTHORITY_LOST"], [])


def test_other_exception_during_a_loss_is_a_failure() -> None:
    stage = Gated(supervision=Resume())

    async def fail(_actor: Doer) -> None:
        try:
            await asyncio.sleep(1.0)
        finally:
            raise OSError("in the clean-up")

    stage.ref.tell(DoLater(fail))
    stage.settle()
    stage.shut()
    stage.run_for(2.0)
    assert [failure.text for failure in stage.failures] == ["in the clean-up"]


def test_check_ends_a_handler_without_failure_only_after_a_real_loss() -> None:
    stage = Gated(supervision=Stop())

    def act(actor: Doer) -> None:
        actor.context.authority.check()
        stage.shut()
        actor.context.authority.check()
        actor.note("acts")

    stage.take()
    stage.ref.tell(Do(act))
    stage.settle()
    assert (stage.take(), letters(stage), stage.failures) == ([], ["AUTHORITY_LOST"], [])

    def lie(_actor: Doer) -> None:
        raise AuthorityLost

    stage.ref.tell(Do(lie))
    stage.open()
    assert stage.runtime.counters["authority: losses"] == 1
    assert [failure.type_name for failure in stage.failures] == ["AuthorityLost"]


def test_loss_that_unwinds_after_the_gate_reopens_is_not_a_failure() -> None:
    stage = Gated(supervision=Stop())
    tidied = stage.loop.create_future()

    async def act(actor: Doer) -> None:
        try:
            await asyncio.sleep(1.0)
        finally:
            await tidied  # resumed with authority
            actor.note("tidy")

    stage.ref.tell(DoLater(act))
    stage.settle()
    stage.take()
    stage.shut()
    stage.run_for(1.5)
    stage.open()
    tidied.set_result(None)
    stage.settle()
    assert (stage.take(), letters(stage), stage.failures) == (["tidy"], ["AUTHORITY_LOST"], [])

    def lie(_actor: Doer) -> None:
        raise AuthorityLost

    stage.ref.tell(Do(lie))
    stage.settle()
    assert len(stage.failures) == 1


# Starts


def test_start_waits_for_authority_and_is_reported_once() -> None:
    stage = Gated(is_open=False)
    stage.ref.tell(Note("early"))
    stage.run_for(60.0)
    assert (stage.take(), stage.started) == ([], 0)
    stage.open()
    assert (stage.take(), stage.started) == (["built", "pre_start", "early"], 1)


def test_children_inherit_the_gate_across_restarts() -> None:
    stage = Gated()
    refs: dict[str, ActorRef[Any]] = {}

    def grow(actor: Doer, name: str) -> None:
        depth = actor.context.path.count("/")
        if name == "pre_start" and depth < 5:
            refs[f"{depth}"] = actor.context.spawn(Doer, stage.log, grow, supervision=FAST)

    root = stage.runtime.spawn_at("/singleton/root", Doer, (stage.log, grow), gated=True)
    stage.settle()
    for _ in range(2):
        stage.take()
        stage.shut()
        for ref in (root, *refs.values()):
            ref.tell(Note(ref.path))
        stage.run_for(5.0)
        assert stage.take() == []
        stage.open()
        assert sorted(stage.take()) == sorted([root.path, *(ref.path for ref in refs.values())])
        root.tell(Do(_raise))
        stage.run_for(5.0)


def _raise(actor: Doer) -> None:
    actor.note("fails")
    raise OSError("broken")


def overrun_and_fail(stage: Gated) -> Do:
    """A step that starts with authority and fails after the loss."""

    def act(actor: Doer) -> None:
        stage.shut()
        _raise(actor)

    return Do(act)


@pytest.mark.parametrize("where", ["constructor", "pre_start", "awaits", "not begun", "overran"])
def test_start_interrupted_by_a_loss_is_repeated(where: str) -> None:
    """The partly started instance stops gracefully, and no failure is counted."""
    stage = Gated(is_open=False)
    built: list[int] = []
    own: list[str] = []

    class Starting(Doer):
        def __init__(self, log: list[str]) -> None:
            built.append(1)
            self.log, self.hooks = log, ()
            if len(built) == 1 and where in ("constructor", "overran"):
                stage.shut()
                if where == "constructor":
                    self.context.authority.check()

        def pre_start(self) -> Any:
            self.note("pre_start")
            self.context.timers.every("t", 0.1, Note("tick"))
            self.context.spawn(Doer, own)
            if len(built) == 1 and where == "pre_start":
                stage.shut()
                self.context.authority.check()
            if len(built) == 1 and where == "not begun":
                stage.shut()
            return self.later()

        def post_stop(self, reason: StopReason) -> None:
            self.note(f"{reason.cause.name}: {reason.detail}")

        async def later(self) -> None:
            self.note("begins")
            await asyncio.sleep(1.0)
            self.note("started")

    started: list[int] = []
    ref = stage.runtime.spawn_at(
        "/singleton/two", Starting, (own,), gated=True, on_started=lambda: started.append(1)
    )
    ref.tell(Greet("early"))
    stage.runtime.gate.extend(math.inf)
    stage.run_for(0.5)
    stage.shut()
    stage.run_for(60.0)
    end = "RESTARTED: authority was lost during startup"
    child_end = "post_stop, held: False"
    assert (
        own
        == {
            "constructor": [],
            "overran": [end],
            "pre_start": ["pre_start", end],
            "not begun": ["pre_start", end],
            "awaits": ["pre_start", "begins", "built", "pre_start", child_end, end],
        }[where]
    )
    assert (built, started) == ([1], [])
    assert len(stage.runtime.not_ended()) == 2
    own.clear()
    stage.runtime.gate.extend(math.inf)
    stage.run_for(1.05)
    assert (built, started) == ([1, 1], [1])
    assert [text for text in own if text in ("started", "early")] == ["started", "early"]
    assert (stage.failures, stage.letters) == ([], [])
    assert len(stage.runtime.not_ended()) == 3


def test_start_that_raises_authority_lost_with_authority_is_a_failure() -> None:
    """Otherwise the start would be repeated forever without backoff."""
    stage = Stage()
    built: list[float] = []

    class Lying(Actor):
        def __init__(self) -> None:
            built.append(self.context.now())
            if len(built) > 1:
                raise AuthorityLost

        async def pre_start(self) -> None:
            await asyncio.sleep(1.0)

    stage.runtime.spawn_at("/singleton/one", Lying, gated=True, supervision=Restart(retries=2))
    stage.settle()
    stage.runtime.gate.extend(CLOSED)
    stage.run_for(2.0)
    assert (len(built), stage.failures) == (1, [])
    stage.runtime.gate.extend(math.inf)
    stage.run_for(60.0)
    assert (len(built), len(stage.failures)) == (4, 3)


@pytest.mark.parametrize("supervision", [FAST, Restart(backoff_s=0.5)])
def test_restart_waits_for_authority(supervision: Supervision) -> None:
    """A step fails after the loss: the instance ends, and the next one waits."""
    stage = Gated(supervision=supervision)
    stage.take()
    stage.ref.tell(overrun_and_fail(stage))
    stage.ref.tell(Note("next"))
    stage.run_for(30.0)
    assert stage.take() == ["fails", "post_stop, held: False"]  # and no pre_restart
    stage.open()
    assert stage.take() == ["built", "pre_start", "next"]
    assert [failure.outcome for failure in stage.failures] == ["restart"]


def test_pre_restart_is_not_resumed_without_authority() -> None:
    async def flush(actor: Doer) -> None:
        await asyncio.sleep(1.0)
        actor.note("flushed")

    stage = Gated(
        lambda actor, name: flush(actor) if name == "pre_restart" else None, supervision=FAST
    )
    stage.take()
    stage.ref.tell(Do(_raise))
    stage.settle()
    assert stage.take() == ["fails", "pre_restart"]
    stage.shut()
    stage.run_for(5.0)
    assert stage.take() == ["post_stop, held: False"]
    assert len(stage.failures) == 1
    stage.open()
    assert stage.take() == ["built", "pre_start"]


@pytest.mark.parametrize("whose", ["escalated", "sibling", "stop"])
def test_child_and_sibling_failures_need_no_authority(whose: str) -> None:
    stage = Gated()
    log: list[str] = []
    child: list[ActorRef[Any]] = []
    policy: dict[str, Supervision] = {
        "escalated": Escalate(),
        "sibling": AllForOne(FAST),
        "stop": AllForOne(Stop()),
    }

    def grow(actor: Doer, name: str) -> None:
        if name == "pre_start" and actor.context.path == "/singleton/root":
            spawn = actor.context.spawn
            child.extend(spawn(Doer, log, supervision=policy[whose]) for _ in range(2))

    async def fail(_actor: Doer) -> None:
        try:
            await asyncio.sleep(1.0)
        finally:
            raise OSError("in the clean-up")

    root = stage.runtime.spawn_at("/singleton/root", Doer, ([], grow), gated=True, supervision=FAST)
    stage.settle()
    child[0].tell(DoLater(fail))
    stage.settle()
    stage.shut()
    for ref in (root, child[1]):
        ref.tell(Note("waits"))  # so that both are held when the failure arrives
    stage.run_for(5.0)
    ends = log.count("post_stop, held: False")
    left = stage.runtime.not_ended()
    if whose == "escalated":
        assert (ends, left) == (2, ("/singleton/one", "/singleton/root"))
    elif whose == "sibling":
        assert (ends, len(left)) == (2, 4)
    else:
        assert (ends, left) == (2, ("/singleton/one", "/singleton/root"))
    assert "waits" not in log
    assert log.count("built") == 2
    stage.open()
    assert log.count("built") == (2 if whose == "stop" else 4)


def test_sibling_failure_precedes_an_unstarted_handler() -> None:
    stage = Gated()
    log: list[str] = []
    group: list[ActorRef[Any]] = []

    def grow(actor: Doer, name: str) -> None:
        if name == "pre_start":
            spawn = actor.context.spawn
            group.extend(spawn(Doer, log, supervision=AllForOne(FAST)) for _ in range(2))

    stage.runtime.spawn_at("/singleton/root", Doer, ([], grow), gated=True)
    stage.settle()
    log.clear()
    group[0].tell(Greet("later"))
    group[1].tell(overrun_and_fail(stage))
    stage.run_for(5.0)
    assert log == ["fails", *["post_stop, held: False"] * 2]
    stage.open()
    assert log[3:].count("built") == 2
    assert log.count("later") == 1


# Stops


@pytest.mark.parametrize("drain", [True, False])
@pytest.mark.parametrize(
    "at", ["start", "idle", "held", "awaits", "not begun", "pre_start", "draining"]
)
def test_a_stop_does_not_wait_for_the_gate(at: str, drain: bool) -> None:
    async def slow(actor: Doer) -> None:
        try:
            await asyncio.sleep(99.0)
        finally:
            actor.note("clean")

    causes: list[str] = []

    def hook(actor: Doer, name: str) -> Any:
        causes.append(name)
        return slow(actor) if name == "pre_start" and at == "pre_start" else None

    stage = Gated(hook, is_open=at != "start")
    stage.take()
    if at == "awaits":
        stage.ref.tell(DoLater(slow))
        stage.settle()
        stage.take()
    if at == "draining":
        stage.ref.tell(Do(lambda actor: actor.context.stop(actor.context.self, drain=drain)))
        stage.ref.tell(Do(lambda _actor: stage.shut()))
    elif at != "not begun":
        stage.shut()
    if at != "idle":
        stage.ref.tell(Greet("never"))
    if at == "not begun":
        stage.loop.call_soon(stage.shut)
        stage.loop.call_soon(lambda: stage.runtime.stop(stage.ref, drain=drain))
    elif at != "draining":
        if at == "held":
            stage.run_for(1.0)
        stage.runtime.stop(stage.ref, drain=drain)
    stage.run_for(0.001)
    assert stage.ends, "it waits"
    assert causes == ([] if at == "start" else ["pre_start", "STOPPED"])
    assert stage.ends[0].cause is StopCause.STOPPED
    held = at != "draining" or not drain
    cleans = ["clean"] if at in ("awaits", "pre_start") else []
    if at == "draining":
        held_then = not drain  # without drain it stops before the message that shuts the gate
        assert stage.take() == [f"post_stop, held: {held_then}"]
    else:
        assert held
        assert stage.take() == cleans + ([] if at == "start" else ["post_stop, held: False"])
    lost = [] if at == "idle" else ["STOPPED"] * (2 if at == "draining" and not drain else 1)
    assert letters(stage) == (["AUTHORITY_LOST"] if at == "awaits" else []) + lost
    assert (stage.failures, len(stage.runtime.gate._held)) == ([], 0)


def test_ask_fails_if_the_actor_stops_without_authority() -> None:
    stage = Gated()
    stage.shut()
    asking = stage.loop.create_task(stage.ref.ask(Add(1), timeout_s=60.0))
    stage.settle()
    stage.runtime.stop(stage.ref)
    with pytest.raises(DeadActorError):
        stage.run(_result(asking), within_s=0.1)


@pytest.mark.parametrize("when", ["stop", "restart"])
def test_post_stop_runs_without_authority(when: str) -> None:
    stage = Gated()

    class Tidy(Doer):
        async def post_stop(self, _reason: StopReason) -> None:
            for number in range(3):
                await asyncio.sleep(0.1)
                self.note(f"tidy {number}, held: {self.context.authority.held}")

    ref = stage.runtime.spawn_at("/singleton/two", Tidy, (stage.log,), gated=True)
    stage.settle()
    stage.take()
    if when == "restart":
        ref.tell(overrun_and_fail(stage))
        stage.settle()
        assert stage.take() == ["fails"]
    else:
        stage.shut()
        stage.runtime.stop(ref)
    stage.run_for(1.0)
    assert stage.take() == [f"tidy {number}, held: False" for number in range(3)]


@pytest.mark.parametrize("how", ["shutdown", "kill", "abandon_all"])
def test_shutdown_does_not_wait_for_the_gate(how: str) -> None:
    """I-99: a downed node stops all its actors immediately, without authority."""
    stage = Gated()
    child: list[str] = []
    stage.ref.tell(Do(lambda actor: actor.context.spawn(Doer, child)))
    stage.settle()
    stage.ref.tell(Add(1))
    stage.settle()
    stage.take()
    stage.shut()
    stage.ref.tell(Note("never"))
    before = stage.loop.time()
    if how == "shutdown":
        assert stage.run(stage.runtime.shutdown())
    elif how == "kill":
        cell = stage.runtime.cell_at(stage.ref.path, 0)
        assert cell is not None
        cell.stop(StopReason(StopCause.SHUTDOWN), StopMode.KILL)
        stage.run_for(0.001)
    else:
        stage.runtime.abandon_all()
        stage.settle()
    assert stage.loop.time() - before < 0.01
    assert stage.runtime.actor_count == 0
    assert stage.take() == ["clean 1", "post_stop, held: False"]
    assert child[-1] == "post_stop, held: False"


# Pipes


def pipe(stage: Gated, coroutine: Callable[[], Any], *, has_on_error: bool = True) -> None:
    def on_error(error: Exception) -> Note:
        stage.log.append(f"told {type(error).__name__}")
        return Note("after")

    def act(actor: Doer) -> None:
        actor.context.pipe_to_self(coroutine(), Note, on_error if has_on_error else None)

    stage.ref.tell(Do(act))


@pytest.mark.parametrize("has_on_error", [True, False])
def test_pipe_is_not_resumed_and_reports_the_loss_to_on_error(has_on_error: bool) -> None:
    stage = Gated()
    stage.take()

    async def fetch() -> str:
        try:
            await asyncio.sleep(1.0)
            stage.log.append("acts")
        finally:
            stage.log.append("clean")
        return "fetched"

    pipe(stage, fetch, has_on_error=has_on_error)
    stage.settle()
    stage.shut()
    stage.run_for(2.0)
    assert stage.take() == ["clean"]
    stage.open()
    assert stage.take() == (["told AuthorityLostError", "after"] if has_on_error else [])
    assert (stage.failures, stage.letters) == ([], [])
    cell = stage.runtime.cell_at(stage.ref.path, 0)
    assert cell is not None
    assert not cell.dependents.pipes


def test_unstarted_pipe_waits_for_authority() -> None:
    stage = Gated()
    stage.take()

    async def fetch() -> str:
        stage.log.append("begins")
        return "fetched"

    pipe(stage, fetch)
    stage.loop.call_soon(stage.shut)
    stage.run_for(2.0)
    assert stage.take() == []
    stage.runtime.gate.extend(math.inf)
    stage.shut()
    stage.run_for(2.0)
    assert stage.take() == []
    stage.open()
    assert stage.take() == ["begins", "fetched"]
    pipe(stage, fetch)
    stage.loop.call_soon(stage.shut)
    stage.run_for(1.0)
    stage.runtime.stop(stage.ref)
    stage.settle()
    assert stage.take() == ["post_stop, held: False"]
    assert len(stage.runtime.gate._held) == 0


def test_piped_future_keeps_its_result() -> None:
    stage = Gated()
    stage.take()
    future = stage.loop.create_future()
    pipe(stage, lambda: future)
    stage.settle()
    stage.shut()
    future.set_result("computed")
    stage.run_for(1.0)
    assert stage.take() == []
    stage.open()
    assert stage.take() == ["computed"]


@pytest.mark.parametrize("survives", [AuthorityLost, BaseException])
def test_pipe_that_ignores_the_loss_is_abandoned(survives: type[BaseException]) -> None:
    stage = Gated()

    async def stubborn() -> str:
        while "release" not in stage.log:
            try:
                await asyncio.sleep(0.0 if "GeneratorExit" in stage.log else 1.0)
                stage.log.append("acts")
            except survives as error:
                stage.log.append(type(error).__name__)
        return "released"

    pipe(stage, stubborn)
    stage.settle()
    stage.take()
    stage.shut()
    stage.run_for(60.0)
    close = ["GeneratorExit"] if survives is BaseException else []
    assert stage.log == ["AuthorityCancelled"] * (CANCELS_MAX - 1) + ["AuthorityLost", *close]
    assert stage.runtime.counters["abandoned coroutines"] == 1
    stage.log.append("release")
    for left in stage.runtime.diagnostics.abandoned:
        if hasattr(left, "close"):
            left.close()


# Pauses


def test_paused_node_runs_nothing_until_the_gate_is_extended() -> None:
    """Like SIGSTOP: the gate expires while nothing runs, then all due work is ready at once."""
    with World(seed=3) as world:
        runtime = world.system().runtime
        steps: list[tuple[float, str]] = []

        class Ticking(Doer):
            def note(self, text: str) -> None:
                steps.append((self.context.now(), text))

            def pre_start(self) -> None:
                self.context.timers.every("t", 0.05, Note("tick"))
                self.context.timers.every("u", 0.07, Greet("later tick"))

        ref, toiling = (
            world[0].call(runtime.spawn_at, f"/singleton/{name}", Ticking, ([],), gated=True)
            for name in ("one", "two")
        )
        ends: list[float] = []

        def extend() -> None:
            ends.append(runtime.clock() + 1.0)
            runtime.gate.extend(ends[-1])

        world[0].call(extend)
        for number in range(5):
            world[0].call(ref.tell, Note(str(number)))
            world[0].call(toiling.tell, Add(number))
        world.run_for(s=0.5)
        assert len(steps) > 10
        world.pause(0, s=5.0)
        world.run_for(s=7.0)
        before = len(steps)
        assert all(now < ends[0] for now, text in steps if not text.startswith("clean"))
        world.run_for(s=1.0)
        assert len(steps) == before
        world[0].call(extend)
        world.run_for(s=0.9)
        assert len(steps) > before
        assert all(now < ends[1] for now, _ in steps)


SCRIPT = """
import asyncio, random, sys, time
from node.actors.actor import Actor, on
from node.actors.runtime import Runtime
from tests.support.runtimes import Add, Greet
from tests.conftest import LOOPS

clock = time.monotonic

class Host(Actor):
    def step(self, text):
        print(text, clock(), flush=True)

    def pre_start(self):
        self.context.timers.every("t", 0.001, Greet("tick"))

    @on(Greet)
    def tick(self, msg):
        self.step("step")

    @on(Add)
    async def toil(self, msg):
        await asyncio.gather(self.work(), asyncio.wait_for(self.work(), 100.0))

    async def work(self):
        for _ in range(100_000):
            await asyncio.sleep(0.0005)
            self.step("step")

async def main():
    runtime = Runtime(loop=asyncio.get_running_loop(), clock=clock, rng=random.Random(1))
    for name, message in (("a", Add(1)), ("b", Greet("hello"))):
        runtime.spawn_at(f"/singleton/{name}", Host, gated=True).tell(message)
    runtime.gate.extend(clock() + 200.0)
    await asyncio.to_thread(sys.stdin.readline)
    until = clock() + 0.5
    runtime.gate.extend(until)
    print("until", until, flush=True)
    while clock() < until + 0.5:
        await asyncio.sleep(0.01)
    runtime.abandon_all()
    print("end", clock(), flush=True)

with asyncio.Runner(loop_factory=LOOPS[sys.argv[1]]) as runner:
    runner.run(main())
"""


@pytest.mark.slow
def test_paused_process_starts_no_step_when_it_resumes() -> None:
    """The same with a real SIGSTOP, on a real loop."""
    with subprocess.Popen(
        [sys.executable, "-c", SCRIPT, loop_name()],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as process:
        assert process.stdout is not None
        lines = [process.stdout.readline().split() for _ in range(50)]
        process.stdin.close()  # only now does its authority get a deadline
        until = next(at for word, at in map(str.split, process.stdout) if word == "until")
        process.send_signal(signal.SIGSTOP)
        while time.monotonic() < float(until) + 0.3:
            time.sleep(0.01)
        process.send_signal(signal.SIGCONT)
        lines += [line.split() for line in process.stdout]
    assert lines[-1][0] == "end"
    steps = [float(at) for word, at in lines if word == "step"]
    assert len(steps) >= 50
    # A step that the signal interrupted had started before it.
    assert len([at for at in steps if at >= float(until)]) <= 1


# Random schedules


@st.composite
def plans(draw: st.DrawFn) -> list[tuple[str, float]]:
    """Draw a sequence of gate changes, messages and delays."""
    kinds = st.sampled_from(
        ["told", "toil", "ask", "tick", "pipe", "shut", "open", "until", "time"]
    )
    return draw(st.lists(st.tuples(kinds, st.sampled_from([0.0, 0.3, 1.0, 2.5])), max_size=30))


class Tally:
    """Controls a gate, and records the steps of a `Counting` against its position."""

    def __init__(self) -> None:
        self.stage = Stage()
        self.until = math.inf
        self.seen: list[int] = []
        self.finished: list[int] = []
        self.breaches: list[str] = []
        self.asks: dict[int, asyncio.Task[int]] = {}
        self.ref = self.stage.runtime.spawn_at("/singleton/one", Counting, (self,), gated=True)

    def move(self, instant: float) -> None:
        """Set the gate's deadline."""
        self.until = instant
        self.stage.runtime.gate.extend(instant)

    def step(self) -> None:
        """Record that user code started a step."""
        now = self.stage.loop.time()
        if not now < self.until:
            self.breaches.append(f"a step at {now}, allowed until {self.until}")

    def do(self, number: int, kind: str, s: float) -> None:
        """Perform one action of a plan."""
        stage, ref = self.stage, self.ref
        if kind == "told":
            ref.tell(Greet(str(number)))
        elif kind == "toil":
            ref.tell(Add(number))
        elif kind == "ask":
            asking = stage.loop.create_task(ref.ask(Add(number), timeout_s=1_000.0))
            self.asks[number] = asking
            if s:
                stage.settle()
        elif kind == "tick":
            ref.tell(Do(functools.partial(_every, s + 0.1)))
        elif kind == "pipe":
            ref.tell(Do(_pipe))
        elif kind == "time":
            stage.run_for(s)
        else:
            self.move({"shut": CLOSED, "open": math.inf, "until": stage.loop.time() + s}[kind])


class Counting(Actor):
    """Reports each step to its `Tally`."""

    def __init__(self, tally: Tally) -> None:
        self.tally = tally
        tally.step()

    async def pre_start(self) -> None:
        self.tally.step()
        await asyncio.sleep(0.1)
        self.tally.step()

    @on(Greet)
    def told(self, msg: Greet) -> None:
        self.tally.step()
        self.tally.seen.append(int(msg.name))
        self.tally.finished.append(int(msg.name))

    @on(Add)
    async def toil(self, msg: Add) -> int:
        self.tally.step()
        self.tally.seen.append(msg.amount)
        for _ in range(2):
            await asyncio.sleep(0.4)
            self.tally.step()
        self.tally.finished.append(msg.amount)
        return msg.amount

    @on(Note)
    async def outcome(self, _msg: Note) -> None:
        self.tally.step()

    @on(Do)
    def do(self, msg: Do) -> None:
        self.tally.step()
        msg.act(self)

    async def fetch(self) -> str:
        """The coroutine to pipe."""
        self.tally.step()
        await asyncio.sleep(0.2)
        self.tally.step()
        return "fetched"


def _pipe(actor: Counting) -> None:
    actor.context.pipe_to_self(actor.fetch(), Note, lambda _error: None)


@pytest.mark.slow
@given(plans())
def test_random_gate_changes_start_no_step_while_closed_and_lose_no_message(
    plan: list[tuple[str, float]],
) -> None:
    """Each message is handled once and in order, or is a dead letter after its handler began."""
    tally = Tally()
    stage, seen = tally.stage, tally.seen
    for number, (kind, s) in enumerate(plan):
        tally.do(number, kind, s)
    tally.move(math.inf)
    stage.run_for(100.0)
    assert tally.breaches == []
    told = [number for number, (kind, _) in enumerate(plan) if kind in ("told", "toil")]
    assert [number for number in seen if number in told] == told
    assert sorted(seen) == sorted({*told, *tally.asks})
    assert set(letters(stage)) <= {"AUTHORITY_LOST"}
    lost = [letter.message.amount for letter in stage.letters if isinstance(letter.message, Add)]
    assert sorted([*tally.finished, *lost]) == sorted(seen)
    assert stage.failures == []
    for number, asking in tally.asks.items():
        assert asking.done()
        if number in lost:
            assert isinstance(asking.exception(), AuthorityLostError)
        else:
            assert asking.result() == number
    stage.runtime.abandon_all()


def _every(interval_s: float, actor: Actor) -> None:
    actor.context.timers.every("t", interval_s, Note("tick"))


@pytest.mark.slow
async def test_no_step_starts_after_the_deadline_on_a_real_loop() -> None:
    """Resumes 2,000 times a second against a 0.1 s gate, while callbacks block the loop."""
    clock = time.monotonic
    loop = asyncio.get_running_loop()
    runtime = Runtime(loop=loop, clock=clock, rng=random.Random(1))
    until = [0.0]
    late: list[float] = []
    steps = [0]

    class Host(Actor):
        @on(Add)
        async def toil(self, _msg: Add) -> int:
            while True:
                await asyncio.sleep(0.0005)
                self.step()

        @on(Greet)
        def tick(self, _msg: Greet) -> None:
            self.step()

        def step(self) -> None:
            steps[0] += 1
            now = clock()
            if now >= until[0]:
                late.append(now - until[0])

    def keep_the_loop() -> None:
        while clock() < until[0] + 0.05:
            time.sleep(0.001)

    refs = [runtime.spawn_at(f"/singleton/{name}", Host, gated=True) for name in "ab"]
    for _ in range(5):
        until[0] = clock() + 0.1
        runtime.gate.extend(until[0])
        refs[0].tell(Add(1))
        loop.call_later(0.07, keep_the_loop)
        while clock() < until[0] + 0.1:
            refs[1].tell(Greet("x"))
            await asyncio.sleep(0.001)
    assert steps[0] > 50
    # Allow for steps that started in time but were preempted before they read the clock.
    assert len(late) <= 3
    await runtime.shutdown()
