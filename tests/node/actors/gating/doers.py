"""A gated actor that runs what a test sends it, and the runtime that hosts it."""

from __future__ import annotations

import asyncio
import math
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from typing import Any

from node.actors.actor import Actor, on
from node.actors.events import Terminated
from node.actors.supervision import Restart, StopReason, Supervision
from tests.support.runtimes import Add, Greet, Stage

CLOSED = -math.inf
FAST = Restart(backoff_s=0.0)


@dataclass(frozen=True)
class Do:
    """Calls a function with the actor, and returns its result from the handler."""

    act: Callable[[Any], Any]


@dataclass(frozen=True)
class DoLater:
    """Like `Do`, with an async handler."""

    act: Callable[[Any], Coroutine[Any, Any, Any]]


@dataclass(frozen=True)
class Note:
    """A text for the actor to record."""

    text: str


class Doer(Actor):
    """Records each of its steps, and runs the functions that it is sent."""

    def __init__(self, log: list[str], *hooks: Callable[[Doer, str], Any]) -> None:
        self.log, self.hooks = log, hooks
        self.note("built")

    def note(self, text: str) -> None:
        """Record a step."""
        self.log.append(text)

    def hook(self, name: str) -> Any:
        """Run the function that the test installed for this hook."""
        self.note(name)
        results = [hook(self, name) for hook in self.hooks]
        return next((result for result in results if result is not None), None)

    def pre_start(self) -> Any:
        return self.hook("pre_start")

    def pre_restart(self, _error: Exception, _message: object) -> Any:
        return self.hook("pre_restart")

    def post_stop(self, reason: StopReason) -> Any:
        self.note(f"post_stop, held: {self.context.authority.held}")
        for hook in self.hooks:
            hook(self, reason.cause.name)

    @on(Do)
    def do(self, msg: Do) -> Any:
        return msg.act(self)

    @on(DoLater)
    async def do_later(self, msg: DoLater) -> Any:
        self.note("later")
        return await msg.act(self)

    @on(Note)
    def write(self, msg: Note) -> None:
        self.note(msg.text)

    @on(Add)
    async def add(self, msg: Add) -> int:
        self.note(f"add {msg.amount}")
        try:
            for number in range(3):
                await asyncio.sleep(1.0)
                self.note(f"add {msg.amount}.{number}")
        finally:
            self.note(f"clean {msg.amount}")
        return msg.amount

    @on(Greet)
    async def greet(self, msg: Greet) -> None:
        self.note(msg.name)

    @on(Terminated)
    async def ended(self, msg: Terminated) -> None:
        self.note(f"ended {msg.ref.path}")


class Gated(Stage):
    """A stage with one gated actor and control of its gate."""

    def __init__(
        self,
        *hooks: Callable[[Doer, str], Any],
        supervision: Supervision | None = None,
        is_open: bool = True,
        **settings: Any,
    ) -> None:
        super().__init__(**settings)
        self.log: list[str] = []
        self.started = 0
        self.ends: list[StopReason] = []
        if not is_open:
            self.shut()
        self.ref = self.runtime.spawn_at(
            "/singleton/one",
            Doer,
            (self.log, *hooks),
            gated=True,
            supervision=supervision,
            on_started=self.has_started,
            on_stopped=self.ends.append,
        )
        self.settle()

    def has_started(self) -> None:
        """Record that the first instance is running."""
        self.started += 1

    def shut(self) -> None:
        """Close the gate."""
        self.runtime.gate.extend(CLOSED)

    def open(self) -> None:
        """Open the gate."""
        self.runtime.gate.extend(math.inf)
        self.settle()

    def take(self) -> list[str]:
        """Return the entries recorded since the last call."""
        taken, self.log[:] = list(self.log), []
        return taken

    def count(self, name: str) -> int:
        """Return an authority counter."""
        return self.runtime.counters.get(f"authority: {name}", 0)


def letters(stage: Stage) -> list[str]:
    return [letter.why.name for letter in stage.letters]
