"""Connect the feeds that an actor's class declares to its recovery and to its mailbox."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from node.actors.call import Call
from node.actors.cell import Cell
from node.actors.declaring.handlers import Handler
from node.actors.flow.credits import KEPT
from node.actors.mailbox import Delivery, message_of
from node.actors.runtime import Runtime
from node.journal.errors import JournalDamagedError
from node.journal.store import Head, Name
from node.placement.entities.entity import PREFIX as SHARDED
from node.placement.entities.entity import escaped
from node.placement.singletons.declaration import SingletonType
from node.services.feeds import protocol
from node.services.feeds.declaration import feeds_of
from node.services.feeds.events import Joined, Left
from node.services.feeds.host.overtaking import Overtaking
from node.services.feeds.host.publisher import Publisher
from node.services.feeds.host.reporting import Waiting, executor_of
from node.services.feeds.host.service import FeedHost, host_of
from node.services.feeds.host.stored import ReadValues, stored_feed
from node.services.feeds.protocol import Attach, Attached, Recount
from node.storage.errors import RecoveryError

if TYPE_CHECKING:
    from node.persistence.service import Persistence


class FeedHook:
    """Implements `node.actors.publishing.Publishing`."""

    def __init__(self, runtime: Runtime) -> None:
        self.handlers: dict[type, Handler] = {Attach: self._attach, Recount: _recount}
        self._runtime = runtime
        self._overtaking = Overtaking(runtime, _attach_early)

    def first_ranges(self, actor: type) -> list[tuple[bytes, bytes, int]]:
        """Only durable feeds have any."""
        durable = [stored_feed(name) for name, feed in feeds_of(actor).items() if feed.durable]
        return [bounds for feed in durable for bounds in feed.first_ranges]

    async def recover(self, cell: Cell, head: Head, read: ReadValues) -> None:
        """Load the durable feeds, and empty the others if the stream was erased."""
        feeds = feeds_of(cell.actor.__class__)
        host = host_of(self._runtime, cell.path) if feeds else None
        if host is not None:
            host.markers.forget(cell.path)  # another writer may have removed it
        for name, feed in feeds.items():
            if feed.durable:
                client = cast("Persistence", self._runtime.persistence()).client
                try:
                    await _publisher(cell, name)._recover(client, head, read)
                except JournalDamagedError as error:
                    raise RecoveryError(head.name, None, f"its feed {name}: {error}") from None
            # Not every erasure leaves a mark, so any stream without events counts as erased.
            elif host and head.seq == head.erased and (hosted := host.feeds.get((cell.path, name))):
                hosted.drop_items()
        if host is not None and head.seq > head.erased:
            host.release_presence(cell.path)
        elif host is not None and head.erased and not self.has_items(cell):
            _drop_reports(cell)
        has_names = host and any(each.presence.roster for each in host.durable_at(cell.path))
        if host and has_names and host.markers.lacks(cell.path):
            await host.markers.claim(cell.path, executor_of(cell).name)

    def has_items(self, cell: Cell) -> bool:
        """Only durable feeds count."""
        durable = (name for name, feed in feeds_of(cell.actor.__class__).items() if feed.durable)
        return any(_publisher(cell, name)._has_items() for name in durable)

    def is_followed(self, cell: Cell) -> bool:
        host = host_of(self._runtime, cell.path)
        return host is not None and any(each.subscriptions for each in host.durable_at(cell.path))

    def close_feeds(self, name: Name, *, is_local: bool) -> None:
        """They then find the cut, or get a `Reset`."""
        host = self._runtime.router(protocol.PREFIX, 0)
        path = SingletonType._tenure_prefix + name.type_name
        if name.entity_id:
            path = f"{SHARDED}{name.type_name}/{escaped(name.entity_id.decode())}"
        if isinstance(host, FeedHost):
            host.close_at(path, is_local=is_local)

    def non_durable_feeds(self, actor: type) -> list[str]:
        return [name for name, feed in feeds_of(actor).items() if not feed.durable]

    def ask_waits(self, cell: Cell, delivery: Delivery) -> None:
        """Let an `Attach` overtake a suspended handler."""
        if type(delivery.message) is Attach:
            self._overtaking.add(cell, delivery)

    def _attach(self, actor: Any, request: Attach) -> Waiting:
        cell = actor.context._cell
        self._overtaking.remove(cell)
        publisher = _subscribe(Call.of(cell), request)
        return None if publisher is None else publisher._recount(is_own_turn=True)


def _publisher(cell: Cell, name: str) -> Publisher[Any]:
    return cast(Publisher[Any], getattr(cell.actor, name))


def _drop_reports(cell: Cell) -> None:
    """Those of a non-durable feed are plain tells, which can wait behind an erasing command."""
    mailbox = cell.ensure_mailbox()
    for item in list(mailbox):
        if type(item) is Delivery and item.credit is KEPT and type(item.message) in (Joined, Left):
            mailbox.remove(item)


def _subscribe(call: Call, request: Attach) -> Publisher[Any] | None:
    """Reply to a request, and return the feed's publisher unless it was refused."""
    actor = call.cell.actor
    feeds = feeds_of(actor.__class__)
    if request.feed in feeds:
        publisher = _publisher(call.cell, request.feed)
        if not (refusal := publisher._attach(request, call)):
            return publisher
    else:
        refusal = (
            f"{type(actor).__qualname__} has no such feed; it has {', '.join(feeds) or 'none'}"
        )
    call.answer(Attached(refusal=refusal))
    return None


def _attach_early(call: Call) -> None:
    if publisher := _subscribe(call, cast(Attach, message_of(call.item))):
        publisher._recount(is_own_turn=False)


def _recount(actor: Any, request: Recount) -> Waiting:
    if request.feed not in feeds_of(actor.__class__):
        return None
    return _publisher(actor.context._cell, request.feed)._recount(is_own_turn=True)
