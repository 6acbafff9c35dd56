"""Report dead letters and failures of user code as counters, events and rate-limited log lines."""

import asyncio
import contextlib
import logging
from collections import Counter
from collections.abc import Callable, Coroutine, Iterator
from typing import Any

from node.actors.calls.ask import WITHDRAWN, uncount
from node.actors.events import ActorFailed, DeadLetter, EventStream, LoopBlocked, Unreadable, Why
from node.actors.mailbox import Delivery
from node.actors.reporting.log_limiter import LogLimiter
from node.actors.supervision import failure_text
from node.base import interpreter
from node.errors import (
    MAY_BE_DONE,
    AuthorityLostError,
    DeadActorError,
    LinkFullError,
    MailboxFullError,
    TenureError,
    UnhandledMessageError,
)
from node.logs import print_error, report_disabled_loggers, show_fields
from node.serialization.payloads import class_for_message

_log = logging.getLogger(__name__)


class Diagnostics:
    """The counters, event stream and log of one runtime."""

    def __init__(self, loop: asyncio.AbstractEventLoop, clock: Callable[[], float]) -> None:
        show_fields()
        self.events = EventStream()
        self.counters: dict[str, int] = {}
        # This counts how often a costly check has run, by the place in the application's code.
        self.checks = Counter[object]()
        self.warnings: dict[tuple[str, str], None] = {}  # the arguments of `warn`, oldest first
        self.end_member: Callable[[str], None] | None = None  # a client has none
        self.internal_messages: set[type] = set()  # their dead letters are only counted
        self.record_failure: Callable[[ActorFailed, BaseException, str], None] | None = None
        self.forget_failures: Callable[[str], None] | None = None
        self.announce_erasure: Callable[[str], None] | None = None
        self.path_of_stream: Callable[[str, str], str] | None = None  # by type and id, on a member
        self.limiter = LogLimiter(_log, loop, clock)
        # Never released: collecting a coroutine that ignored close() would resume it once more.
        self.abandoned: list[object] = []
        self._loop = loop
        self._is_evicting = False
        self._is_in_dead_letter = False

    def count(self, name: str, number: int = 1) -> None:
        """Add to a counter. Its name becomes a metric name."""
        self.counters[name] = self.counters.get(name, 0) + number

    def note_ended_task(self, why: str) -> None:
        """End the member, because a task that serves all of it has ended."""
        if self.end_member is not None:
            self.end_member(why)

    def log(
        self,
        text: str,
        path: str,
        *,
        level: int = logging.WARNING,
        exc_info: BaseException | bool | None = None,
        **fields: object,
    ) -> None:
        """Log a rate-limited line about the actor at `path`."""
        if _log.disabled:  # the application may configure logging after the member's start
            report_disabled_loggers()
        self.limiter.log(level, text, path, exc_info=exc_info, **fields)

    def log_failure(self, text: str, path: str, cause: BaseException, **fields: Any) -> None:
        """Like `log`, but an exception of a log handler is only reported."""
        try:
            self.log(text, path, exc_info=cause, **fields)
        except Exception as error:  # noqa: BLE001 - a log handler must not keep a job from ending
            with contextlib.suppress(AttributeError, OSError, ValueError):  # stderr may be closed
                print_error(
                    f"tenure: {path}: {text}; a log handler raised {type(error).__name__} for this "
                    "line: fix the handler, or put it behind a QueueHandler"
                )

    def warn(self, subject: str, text: str, example: str = "") -> None:
        """Report once that a method or class may give wrong results. `text` names the remedy.

        Both come from the application's code and never from its data, so their number is bounded.
        `example` may be data, so only the log has it.
        """
        if (subject, text) not in self.warnings:
            self.list_warning(subject, text)
            text += example and f" ({example})"
            _log.warning("%s %s", subject, text)  # the rate limit could drop its only line

    def list_warning(self, subject: str, text: str) -> None:
        """Like `warn`, for a caller that logs a new warning itself."""
        self.warnings[subject, text] = None
        self.count("code warnings")

    def refused(self, reason: str, detail: str) -> None:
        """Report invalid input."""
        self.count(f"refused: {reason}")
        self.log(f"refused: {reason}", "", detail=detail)

    def dead_letter(self, item: object, path: str, recipient: str, why: Why, detail: str) -> None:
        """Report an undeliverable message or `Delivery`, and fail its ask with `detail`."""
        message, sender = item, None
        if isinstance(item, Delivery):
            message, sender = item.message, item.sender
            if item.asker is not None:
                uncount(item.asker)
            if why is Why.EXPIRED and item.asker is not None and item.asker.late_at == WITHDRAWN:
                self.count("copies withdrawn")
                return
            if item.asker is not None and why is not Why.EXPIRED:  # its own timer ends it
                item.asker.fail(ask_error(message, path, why, detail))
            credit, item.credit = item.credit, None
            if credit is not None:
                credit.lose(f"{why} ({detail})" if detail else str(why))
        if type(message) in self.internal_messages:
            self.count(f"own messages lost: {why.name.lower()}")
            return
        self.count(f"dead letters: {why.name.lower()}")
        if self._is_in_dead_letter:
            return  # a subscriber caused this one, so publishing it could recurse without end
        self._is_in_dead_letter = True
        try:
            self.events.publish(DeadLetter(message, recipient, sender, why))
        finally:
            self._is_in_dead_letter = False
        tag = message.tag if isinstance(message, Unreadable) else type(message).__name__
        if isinstance(message, type):
            tag = f"the class {message.__name__}, in place of an instance"
        self.log(f"dead letter: {why}", path, type=tag)

    def actor_failed(
        self, path: str, error: BaseException, during: str, outcome: str, activity: str = ""
    ) -> None:
        """Report an exception from user code. It counts under `activity`, or else `during`."""
        self.count(f"actor failures: {outcome}")
        event = ActorFailed(path, during, type(error).__name__, failure_text(error), outcome)
        if self.record_failure is not None:
            self.isolate(self.record_failure, event, error, activity or during)
        self.events.publish(event)
        self.log("actor failed", path, exc_info=error, during=during, outcome=outcome)

    def actor_erased(self, path: str) -> None:
        """Drop the members' records of an actor's failures, whose texts may have its data."""
        if self.announce_erasure is not None:
            self.announce_erasure(path)
        if self.forget_failures is not None:
            self.forget_failures(path)

    def loop_blocked(self, path: str, handler: str, took_s: float, messages_max: int) -> None:
        """Report user code that blocked the event loop."""
        self.count("blocked loops")
        self.events.publish(LoopBlocked(path, handler, took_s, messages_max))
        self.log(
            "an actor blocked the event loop; await instead, or use a thread",
            path,
            handler=handler,
            took_s=round(took_s, 3),
            messages_max=messages_max,
        )

    @contextlib.contextmanager
    def evicting(self) -> Iterator[None]:
        """Blame no coroutine that the block abandons: it had no time to be cancelled."""
        before, self._is_evicting = self._is_evicting, True
        try:
            yield
        finally:
            self._is_evicting = before

    def abandon(
        self, coroutine: Coroutine[Any, Any, object], path: str, what: str = "cancellation"
    ) -> None:
        """Report and close a coroutine that ignored `what` and will never be resumed."""
        if not self._is_evicting:
            self.count("abandoned coroutines")
            self.log(
                f"an actor's coroutine ignored {what} and was abandoned; it will not run again",
                path,
                level=logging.ERROR,
                coroutine=getattr(coroutine, "__qualname__", ""),
            )
        chain = interpreter.await_chain(coroutine)
        try:
            coroutine.close()
        except KeyboardInterrupt as error:
            self.raise_in_loop(error)
        except BaseException:  # noqa: BLE001 - user code failed, or ignored close() as well
            self.abandoned.extend(chain)

    def raise_in_loop(self, error: KeyboardInterrupt) -> None:
        """Raise the interrupt in a callback of its own, where it leaves no work half done."""

        def interrupt() -> None:
            raise error

        self._loop.call_soon(interrupt)

    def isolate(self, callback: Callable[..., object], *args: object) -> None:
        """Run a callback, and report its exception instead of propagating it."""
        try:
            callback(*args)
        except KeyboardInterrupt:
            raise
        except BaseException:  # noqa: BLE001 - the callback may be user code
            self.count("failed callbacks")
            _log.exception("callback failed")


def ask_error(message: object, path: str, why: Why, detail: str) -> TenureError:
    """Return the error of an ask that became a dead letter."""
    if why is Why.UNHANDLED:
        if isinstance(message, type):
            return UnhandledMessageError(f"{path}: {class_for_message(message.__name__)}")
        return UnhandledMessageError(
            f"{path} has no handler for {type(message).__name__}; mark one with "
            f"@on({type(message).__name__}) or override receive"
        )
    text = f"{path}: {why} ({detail})" if detail else f"{path}: {why}"
    if why is Why.TOO_MANY_ASKS:
        return LinkFullError(text)
    if why is Why.AUTHORITY_LOST:
        return AuthorityLostError(f"{path}: {MAY_BE_DONE}")
    return MailboxFullError(text) if why is Why.MAILBOX_FULL else DeadActorError(text)
