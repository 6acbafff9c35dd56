"""A test probe: an actor that records its messages and replies on request."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, NoReturn, Protocol, overload

from lease.delays import Delay, seconds
from node.actors.actor import Actor, on
from node.actors.events import ActorFailed, DeadLetter
from node.actors.ref import ActorRef
from node.serialization.registry import Ask
from node.testkit.timeline import Timeline, Trace, WorldError

SHOWN_MAX = 5


@dataclass(frozen=True, slots=True)
class _Watch:
    ref: ActorRef[Any]


@dataclass(frozen=True, slots=True)
class _Received:
    """A received message, with its sender or the future that replies to its ask."""

    message: Any
    at_s: float
    sender: ActorRef[Any] | None
    answer: asyncio.Future[object] | None


class Answerer(Actor):
    """Holds one ask until the test replies, so that the probe can receive further messages."""

    def __init__(self, answer: asyncio.Future[object]) -> None:
        self._answer = answer

    async def receive(self, _message: Any) -> object:
        """Return the test's reply."""
        answer = await self._answer
        self.context.stop(self.context.self)
        return answer


class ProbeActor(Actor):
    """Passes every message to its probe."""

    def __init__(self, keep: Callable[[Any, ActorRef[Any] | None, Any], None]) -> None:
        self._keep = keep

    @on(_Watch)
    def _watch(self, command: _Watch) -> None:
        self.context.watch(command.ref)

    def receive(self, message: Any) -> None:
        """Record the message. An ask stays open until the test replies."""
        answer = None
        if isinstance(message, Ask):
            answer = asyncio.get_running_loop().create_future()
            self.context.forward(self.context.spawn(Answerer, answer))
        self._keep(message, self.context.sender, answer)


class _World(Protocol):
    timeline: Timeline
    trace: Trace
    dead_letters: list[DeadLetter]
    failures: list[ActorFailed]

    @property
    def now(self) -> float: ...


class Probe:
    """Created by `World.probe`. Pass `ref` to the actors under test.

    `messages` lists everything received, in order. Each `expect` consumes one message.
    """

    def __init__(self, world: _World, spawn: Callable[..., ActorRef[Any]]) -> None:
        self.messages: list[Any] = []
        self._world = world
        self._got: list[_Received] = []
        self._accepted = 0
        self.ref = spawn(ProbeActor, self._keep)

    def _keep(
        self, message: Any, sender: ActorRef[Any] | None, answer: asyncio.Future[object] | None
    ) -> None:
        self._got.append(_Received(message, self._world.now, sender, answer))
        self.messages.append(message)

    @overload
    def expect[T](self, wanted: type[T], *, within_s: Delay = ...) -> T: ...
    @overload
    def expect[T](self, wanted: T, *, within_s: Delay = ...) -> T: ...
    def expect(self, wanted: Any, *, within_s: Delay = 5.0) -> Any:
        """Advance time until the next message arrives, and return it.

        `wanted` is its class or an equal message. Raises `WorldError` if a different message
        arrives, or none within `within_s` virtual seconds.
        """
        within_s = seconds(within_s)
        timeline = self._world.timeline
        if not timeline.run(timeline.now + within_s, self._has_next):
            self._fail(f"expected {_shown(wanted)} within {within_s:g} s, but received nothing")
        got = self._got[self._accepted]
        message = got.message
        fits = isinstance(message, wanted) if isinstance(wanted, type) else message == wanted
        if not fits:
            self._fail(f"expected {_shown(wanted)}, but received {message!r} at {got.at_s:.6f} s")
        self._accepted += 1
        return message

    def expect_none(self, *, within_s: Delay) -> None:
        """Advance `within_s` virtual seconds; raise `WorldError` on any unconsumed message."""
        within_s = seconds(within_s)
        timeline = self._world.timeline
        if timeline.run(timeline.now + within_s, self._has_next):
            got = self._got[self._accepted]
            self._fail(
                f"expected no message within {within_s:g} s, but received {got.message!r} at "
                f"{got.at_s:.6f} s"
            )

    def reply(self, value: object) -> None:
        """Reply to the ask, or tell the sender of the message, that `expect` returned last.

        Raises `WorldError` if there is no such message or sender, or the ask already has a reply.
        """
        if not self._accepted:
            self._fail("has no message to reply to: call expect() first")
        got = self._got[self._accepted - 1]
        if got.answer is not None:
            if got.answer.done():
                self._fail(f"has already replied to {got.message!r}")
            got.answer.set_result(value)
        elif got.sender is not None:
            got.sender.tell(value, self.ref)
        else:
            self._fail(f"cannot reply to {got.message!r}: it is not an Ask and has no sender=")

    def watch(self, ref: ActorRef[Any]) -> None:
        """Receive `Terminated` when the actor stops."""
        self.ref.tell(_Watch(ref))

    def _has_next(self) -> bool:
        return len(self._got) > self._accepted

    def _fail(self, what: str) -> NoReturn:
        """Raise `WorldError` with earlier messages, dead letters, failures and the trace."""
        world = self._world
        before = [f"{got.at_s:.6f} s: {got.message!r}" for got in self._got[: self._accepted]]
        lines = [
            f"{self.ref.path} {what} (at {world.now:.6f} virtual s)",
            *_listed("earlier messages", before),
            *_listed(
                "dead letters",
                [f"{e.message!r} to {e.recipient}: {e.why}" for e in world.dead_letters],
            ),
            *_listed(
                "actors failed",
                [
                    f"{e.path}, {e.during}: {e.type_name}: {e.text} ({e.outcome})"
                    for e in world.failures
                ],
            ),
            "the last steps:",
            *world.trace.lines(20),
        ]
        raise WorldError("\n".join(lines))


def _listed(title: str, events: list[str]) -> list[str]:
    if not events:
        return []
    which = f"the last {SHOWN_MAX} of {len(events)}" if len(events) > SHOWN_MAX else ""
    return [f"  {title}: {which}".rstrip(), *(f"    {text}" for text in events[-SHOWN_MAX:])]


def _shown(wanted: object) -> str:
    return f"a {wanted.__name__}" if isinstance(wanted, type) else repr(wanted)
