"""The interface through which the runtime reports spans. `Runtime.tracer` is None while off."""

from collections.abc import Callable
from typing import Protocol

from node.actors.calls.ask import Asker, LocalAsk
from node.actors.declaring.handlers import Handler

EndSpan = Callable[[BaseException | None], None]


class Tracer(Protocol):
    """`node.management.tracing` implements and documents it."""

    def ask(self, ask: LocalAsk, message: object) -> None: ...
    def handler(self, handler: Handler, asker: Asker, path: str) -> Handler: ...
    def is_deferred(self, coroutine: object) -> bool: ...
    def commit(self, asker: Asker, events: int) -> EndSpan: ...
