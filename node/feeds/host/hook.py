"""Connect the feeds that an actor's class declares to its recovery and to its mailbox."""

from __future__ import annotations

from typing import Any, cast

from node.actors.cell import Cell
from node.actors.handlers import Handler
from node.actors.runtime import Runtime
from node.feeds.declaration import feeds_of
from node.feeds.host.publisher import Publisher
from node.feeds.host.service import host_of
from node.feeds.protocol import Attach, Attached, Recount
from node.journal.errors import JournalDamagedError, JournalUnsupportedError
from node.journal.store import Head
from node.persistence.errors import RecoveryError
from node.persistence.service import Persistence


class FeedHook:
    """Implements `node.actors.publishing.Publishing`."""

    def __init__(self, runtime: Runtime) -> None:
        self.handlers: dict[type, Handler] = {Attach: _attach, Recount: _recount}
        self._runtime = runtime

    async def recover(self, cell: Cell, head: Head) -> None:
        """Load the durable feeds, and empty the others if the stream was erased."""
        for name, feed in feeds_of(cell.actor.__class__).items():
            if feed.durable:
                client = cast(Persistence, self._runtime.persistence()).client
                try:
                    await _publisher(cell.actor, name).recover(client, head)
                except (JournalDamagedError, JournalUnsupportedError) as error:
                    raise RecoveryError(head.name, None, f"its feed {name}: {error}") from None
            elif head.seq == head.erased:  # not every erasure leaves a mark, so this counts as one
                host = host_of(self._runtime, cell.path)
                if host is not None and (hosted := host.feeds.get((cell.path, name))):
                    hosted.drop_items()


def _publisher(actor: object, name: str) -> Publisher[Any]:
    return cast(Publisher[Any], getattr(actor, name))


def _attach(actor: Any, request: Attach) -> Attached | None:
    feeds = feeds_of(actor.__class__)
    if request.feed not in feeds:
        known = ", ".join(feeds) or "none"
        return Attached(refusal=f"{type(actor).__qualname__} has no such feed; it has {known}")
    return _publisher(actor, request.feed).attach(request)


def _recount(actor: Any, request: Recount) -> None:
    if request.feed in feeds_of(actor.__class__):
        _publisher(actor, request.feed).recount()
