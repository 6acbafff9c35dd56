"""Credits: the space that a message has been promised on its way to a mailbox.

No buffer or mailbox refuses a message that has a credit, because its source bounds the number of
such messages. `send` takes one from the sender's window (`node.actors.flow.windows`). The
backlog of a stopped instance gets `KEPT`, since those messages were in memory already. The tell
of a client takes one from its budget (`node.client.budget`), but stays subject to `mailbox_max`.

A credit ends exactly where its message does: it is released when the actor dequeues the message,
and lost when the message becomes a dead letter.
"""

import dataclasses
import functools
from itertools import islice
from typing import Any

MESSAGE_BYTES = 1024  # charged for every message, besides its content
_SAMPLES_MAX = 8
_DEPTH_MAX = 4
_SCALARS = frozenset({int, float, bool, type(None)})


class Credit:
    """A credit that no sender waits for. Ending a credit twice has no effect."""

    __slots__ = ()

    is_exempt = True  # from `mailbox_max`

    def release(self, mailbox_max: int = 0) -> None:
        """End it normally. `mailbox_max` is the recipient's limit, or 0 if none is known."""

    def lose(self, why: str) -> None:
        """End it, and let the sender know that the message was not delivered."""


KEPT = Credit()


class SharedCredit(Credit):
    """The credit of a message that has copies. It ends when each holder has ended it once."""

    __slots__ = ("_credit", "_holders", "_why", "is_exempt")

    def __init__(self, credit: Credit) -> None:
        self._credit = credit
        self.is_exempt = credit.is_exempt
        self._holders = 1
        self._why: str | None = None

    def share(self) -> SharedCredit:
        """Add a holder."""
        self._holders += 1
        return self

    def release(self, mailbox_max: int = 0) -> None:
        """See `Credit`. The limit of one holder says nothing about the others."""
        self._holders -= 1
        if self._holders:
            return
        if self._why is None:
            self._credit.release()
        else:
            self._credit.lose(self._why)

    def lose(self, why: str) -> None:
        self._why = why
        self.release()


def cost_of(message: object) -> int:
    """Estimate the bytes that a queued message occupies, without serializing it."""
    return MESSAGE_BYTES + _size(message, _DEPTH_MAX)


def _size(value: Any, depth: int) -> int:
    kind: Any = type(value)
    if kind in _SCALARS:
        return 8
    if isinstance(value, str | bytes | bytearray):
        return len(value)
    if not depth:
        return 64
    if isinstance(value, list | tuple | set | frozenset | dict | frozendict):
        if isinstance(value, list | tuple):
            samples = value[:: len(value) // _SAMPLES_MAX + 1]
        else:
            samples = list(
                islice(value if isinstance(value, set | frozenset) else value.items(), _SAMPLES_MAX)
            )
        sampled = sum(32 + _size(each, depth - 1) for each in samples)
        return sampled * len(value) // max(1, len(samples))
    size = 0
    for name in _field_names(kind):
        size += _size(getattr(value, name, None), depth - 1)
    return size


@functools.lru_cache(maxsize=4096)
def _field_names(kind: type) -> tuple[str, ...]:
    if not dataclasses.is_dataclass(kind):
        return ()
    return tuple(field.name for field in dataclasses.fields(kind))
