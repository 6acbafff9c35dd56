"""A message that a proxy has made remembers its actor, so that no other gets it by mistake."""

from types import CoroutineType

from node.errors import MessageError


class Addressed:
    """The base of a method's message. Its recipient is not a field, and is never serialized."""

    __slots__ = ("_tenure_recipient",)


class Uncalled:
    """The base of an actor's method object, which users easily pass in place of its message."""

    __slots__ = ()

    @property
    def _message_class(self) -> type:
        raise NotImplementedError


def address(message: object, path: str) -> None:
    """Record in an `Addressed` message, which is frozen, the path of the actor it is meant for."""
    object.__setattr__(message, "_tenure_recipient", path)


def check_recipient(message: object, path: str) -> None:
    """Raise `MessageError` for a method, or for a message from the proxy of another actor."""
    if isinstance(message, Uncalled):
        raise MessageError(f"{message!r} is a method, not a message: pass METHOD.message(…)")
    if not isinstance(message, Addressed):
        return
    meant = getattr(message, "_tenure_recipient", path)
    if meant != path:
        name = type(message).__name__
        raise MessageError(
            f"this {name} was made by the proxy of {meant}, but would go to {path}: make it from "
            f"self or from its recipient. To reach another actor, let a command call "
            f"self.outbox.send(other, other.{name.partition('.')[2]}.message(…))"
        )


def check_work(message: object, path: str) -> None:
    """Like `check_recipient` for a reminder, the outbox or a job, which take no coroutine."""
    if isinstance(message, CoroutineType):
        message.close()
        raise MessageError("a call is not a message: pass METHOD.message(…) instead of METHOD(…)")
    check_recipient(message, path)
