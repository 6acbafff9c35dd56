"""How feeds attach to the actors of a runtime. `node.services.feeds.host.hook` implements it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Protocol

from node.actors.declaring.handlers import Handler
from node.actors.mailbox import Delivery

if TYPE_CHECKING:
    from node.journal.errors import JournalDamagedError
    from node.journal.store import Head, Name, Range

    Rows = list[tuple[bytes, bytes]]
    ReadValues = Callable[[Sequence[Range]], Awaitable[list[Rows | JournalDamagedError]]]


class Publishing[C](Protocol):  # `C` is `Cell`
    """The only way in which a cell or its executor reaches feeds."""

    @property
    def handlers(self) -> Mapping[type, Handler]:
        """The handlers of the feeds' messages to any actor. They precede `receive` and `become`."""

    def first_ranges(self, actor: type) -> list[tuple[bytes, bytes, int]]:
        """Return the start, end and limit of the ranges that `recover` reads first."""

    async def recover(self, cell: C, head: Head, read: ReadValues) -> None:
        """Prepare a new instance, whose stream has just been claimed. Raises `RecoveryError`."""

    def ask_waits(self, cell: C, delivery: Delivery) -> None:
        """Note that an ask for one of `handlers` is being queued behind other work."""

    def has_items(self, cell: C) -> bool:
        """Return whether an earlier commit has stored an item of a recovered instance's feeds."""

    def is_followed(self, cell: C) -> bool:
        """Return whether a durable feed of the actor has subscribers here."""

    def close_feeds(self, name: Name, *, is_local: bool) -> None:
        """Make the subscribers of an erased or repaired actor attach again. Unless its feeds are
        known to be local, all members are told."""

    def non_durable_feeds(self, actor: type) -> list[str]:
        """Return the names of a class's feeds whose items are not stored."""


class NoFeeds:
    """Stands in for it in a runtime whose actors cannot have feeds."""

    def __init__(self) -> None:
        self.handlers: dict[type, Handler] = {}

    def first_ranges(self, actor: type) -> list[tuple[bytes, bytes, int]]:
        """Return none."""
        return []

    async def recover(self, cell: object, head: Head, read: ReadValues) -> None:
        """Do nothing."""

    def has_items(self, cell: object) -> bool:
        """Return False."""
        return False

    def is_followed(self, cell: object) -> bool:
        """Return False."""
        return False

    def close_feeds(self, name: Name, *, is_local: bool) -> None:
        """Do nothing."""

    def non_durable_feeds(self, actor: type) -> list[str]:
        """Return none."""
        return []

    def ask_waits(self, cell: object, delivery: Delivery) -> None:
        """Do nothing."""
