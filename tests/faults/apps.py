"""The application of the peer process (`--app tests.faults.apps:sink`)."""

from __future__ import annotations

from typing import Any

from node import Actor, ActorRef, ActorSystem, Ask, message, on
from tests.processes.apps import Journal


@message("tests.faults.number")
class Number:
    """A numbered message, padded by `filler`."""

    number: int
    filler: bytes = b""


@message("tests.faults.who-is-there")
class WhoIsThere(Ask[ActorRef[Any]]):
    """Request a ref to this exact actor, including its uid and its node's."""


class Sink(Actor):
    """Records each number."""

    def __init__(self) -> None:
        self._handled = Journal("handled")

    @on(Number)
    def take(self, msg: Number) -> None:
        self._handled.write(msg.number)

    @on(WhoIsThere)
    def tell_who(self, msg: WhoIsThere) -> ActorRef[Any]:
        return self.context.self


def sink(system: ActorSystem) -> None:
    """Start a sink at `/user/sink`."""
    system.spawn(Sink, name="sink")
