"""The feeds that one member serves, and the routing of the messages that are addressed to it."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Callable, Iterable, Sequence
from typing import TYPE_CHECKING, Any, cast

from gossip.membership import MembershipView, NodeId, Status
from node.actors.calls.ask import Asker, LocalAsk
from node.actors.cell import Cell
from node.actors.events import Why
from node.actors.flow.credits import KEPT
from node.actors.interfaces import PathRouter
from node.actors.mailbox import Delivery
from node.actors.ref import ActorRef
from node.actors.runtime import Runtime
from node.errors import DeadActorError, MessageError
from node.placement.entities.entity import PREFIX as SHARDED
from node.services.feeds import protocol
from node.services.feeds.host import cuts
from node.services.feeds.host.hosted_feed import HostedFeed
from node.services.feeds.host.kept import KeptBudget
from node.services.feeds.host.links import HostedSubscription, LinkBudget, SubscriberLink
from node.services.feeds.host.markers import Markers
from node.services.feeds.host.rosters import RosterExchange
from node.services.feeds.host.split_watch import SplitWatch
from node.services.feeds.items import page_bytes
from node.services.feeds.protocol import Attach, Drop, Poll, Position, Read, Recount, Rosters

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

SWEEP_S = 1.0
# In sweeps, so that a pause of this member expires no subscriber.
POLL_SWEEPS, SILENT_SWEEPS, SUSPENDED_SWEEPS = 2, 11, 2
SUBSCRIPTIONS_MAX = 200_000
READS_MAX = 64  # pages that are being read from the journal


class FeedHost(PathRouter):
    """`feeds` are by path and name."""

    prefix = protocol.PREFIX
    internal_messages = (Attach, Poll, Drop, Read, Recount, Rosters)

    def __init__(
        self,
        runtime: Runtime,
        view: Callable[[], MembershipView | None],
        wall_clock: Callable[[], float],
        frame_bytes_max: int,
    ) -> None:
        self.runtime = runtime
        self.feeds: dict[tuple[str, str], HostedFeed] = {}
        self.budget = LinkBudget(page_bytes(frame_bytes_max), runtime.ready, runtime.count)
        self.kept = KeptBudget()
        self.markers = Markers(runtime, self._marker_found)
        self._view = view
        self._wall_clock = wall_clock
        self._members: tuple[MembershipView | None, dict[str, NodeId]] = (None, {})
        self._links: dict[int, SubscriberLink] = {}  # by process
        self._places: dict[object, dict[HostedFeed, None]] = {}  # by shard or singleton
        self._durable: dict[str, list[HostedFeed]] = {}  # by path
        self._recounts: dict[HostedFeed, None] = {}
        self._held: dict[str, None] = {}  # the paths of erased actors with unreported names
        self._reads: dict[asyncio.Task[None], None] = {}
        self._read_slots = asyncio.Semaphore(READS_MAX)
        self._context = runtime.context.copy()
        self._rosters = RosterExchange(runtime, view, self.budget.page_bytes, self._wake)
        self._split_watch = SplitWatch(runtime, view, self.feeds)
        self._sweeper: asyncio.TimerHandle | None = None
        self._suspended_sweeps = 0
        self._is_closed = False
        runtime.add_router(self)

    # Routing

    def host_of(self, path: str) -> NodeId | None:
        """Return the member that a `protocol.host_path` names."""
        view = self._view()
        if view is not None and view is not self._members[0]:
            members = (member.id for member in view.members if member.status < Status.DOWN)
            self._members = view, {protocol.host_path(node.uid): node for node in members}
        return self._members[1].get(path)

    def ref_at(self, path: str) -> ActorRef[Any] | None:
        """Return a remote ref for another member's feeds, which takes the short path."""
        node = self.host_of(path)
        return None if node in (None, self.runtime.here) else ActorRef(self.runtime, node, path, 0)

    def deliver(self, node: NodeId | None, delivery: Delivery) -> None:
        """Serve a request, or pass a client's on to its member."""
        runtime, host = self.runtime, self.host_of(delivery.path)
        if host == runtime.here and not self._is_closed:
            if delivery.credit is not None:
                runtime.windows.dequeued(delivery, 0)
            self._serve(delivery.message, delivery.asker)
        elif host in (None, runtime.here) or node is not None:
            runtime.dead_letter(delivery, delivery.path, Why.NO_ACTOR)
        else:
            assert host is not None
            asker = delivery.asker
            if isinstance(asker, LocalAsk) and asker.request and runtime.stand_ins is not None:
                runtime.stand_ins.watch_poll(host, asker)
            runtime.forward(delivery, host)

    def take_back(self, node: NodeId | None, delivery: Delivery) -> None:
        """Fail a request that could not be sent. Its subscriber looks for the feed again."""
        self.runtime.dead_letter(delivery, delivery.path, Why.NOT_SENT)

    def _serve(self, request: object, asker: Asker | None) -> None:
        link = self._links.get(getattr(request, "process", 0))
        if isinstance(request, Drop) and link is not None:
            link.drop(request.number, request.version)
        elif isinstance(request, Rosters):
            self._rosters.received(request)
            for path in request.closed:
                self.close_at(path, is_local=True)
        if asker is None:
            return
        if isinstance(request, Poll):
            if self._suspended_sweeps >= SUSPENDED_SWEEPS and not self._may_serve:
                asker.fail(DeadActorError("its host has no quorum contact"))
            elif link is None or link.token != request.token:
                asker.answer(None)
            else:
                link.polled(request, asker)
        elif (
            isinstance(request, Read)
            and link
            and (subscription := link.subscriptions.get(request.number))
        ):
            self._read(subscription, request, asker)
        else:
            asker.fail(DeadActorError("its host has ended the subscription"))

    @property
    def _may_serve(self) -> bool:
        return self.runtime.gate.is_open_now or self.runtime.reprieve.gate.is_open_now

    def _read(self, subscription: HostedSubscription, request: Read, asker: Asker) -> None:
        hosted, limit = subscription.hosted, self.budget.page_bytes
        assert isinstance(hosted, HostedFeed)
        first, last, _ = hosted.position
        until = max(0, min(request.until, last))  # later items may not be confirmed
        after, stored = min(max(request.after, first - 1), last), hosted.stored
        self.runtime.count("feeds: pages read")

        async def read() -> None:
            assert stored is not None
            with contextlib.suppress(TimeoutError, MessageError):  # either has failed the ask
                async with asyncio.timeout(min(asker.life_s, 60.0)), self._read_slots:
                    page = await stored.feed.read(stored.values, stored.head, after, until, limit)
                    records = cuts.shown_records(page.records, stored.cut)
                    asker.answer(page._replace(records=records))

        if hosted.is_closed:
            asker.fail(DeadActorError("the feed has moved"))
        elif stored is None or after >= until:
            asker.answer(hosted.kept(after, until, limit))
        else:
            task = self.runtime.loop.create_task(read(), context=self._context.copy())
            self._reads[task] = None
            task.add_done_callback(self._reads.pop)

    # For the actors

    def open(self, cell: Cell, name: str, position: Position | None) -> HostedFeed:
        """Return a feed, or create it. `position` is None for a non-durable feed.

        The offsets of that start at the time in microseconds, so another host does not reuse them.
        """
        hosted = self.feeds.get((cell.path, name))
        if hosted is None:
            now_us = int(self._wall_clock() * 1e6)
            start = position or Position(now_us + 1, now_us, self.runtime.rng.getrandbits(63) or 1)
            hosted = self.feeds[cell.path, name] = HostedFeed(self, cell.path, name, start)
            self._places.setdefault(self._place(cell.path), {})[hosted] = None
            if position is not None:
                self._durable.setdefault(cell.path, []).append(hosted)
            elif roster := self._rosters.take(cell.path, name):
                hosted.expect(roster)
        hosted.is_stand_in = is_stand_in(self.runtime, cell.path)
        if position is None or hosted.is_stand_in or not cell.path.startswith(SHARDED):
            self.watch(cell, hosted)
        return hosted

    def watch(self, cell: Cell, hosted: HostedFeed) -> None:
        """Keep a feed open while its actor runs, and tell it when that stops."""
        if not hosted.has_instance:
            hosted.has_instance = True
            cell.on_stopped = [hosted.instance_stopped, *(cell.on_stopped or ())]

    def durable_at(self, path: str) -> Sequence[HostedFeed]:
        """Return the open durable feeds of one actor. Its other ones have no stored names."""
        return self._durable.get(path, ())

    def discard_marker(self, path: str) -> None:
        """Remove the marker of an entity, unless it has an open durable feed."""
        if not self.durable_at(path):
            self.markers.discard(path)

    def _marker_found(self, path: str, feed: str) -> None:
        for hosted in self.durable_at(path):
            self.recount(hosted)
        if all(hosted.is_stand_in for hosted in self.durable_at(path)):
            self._wake(path, feed)

    def _wake(self, path: str, feed: str) -> None:
        if not self._is_closed:
            self.tell(path, Recount(feed))

    def _hand_over(self, feeds: list[HostedFeed]) -> None:
        self._rosters.send(each for each in feeds if each.stored is None and not each.is_closed)
        for hosted in feeds:
            hosted.close()

    def subscription(self, hosted: HostedFeed, request: Attach) -> HostedSubscription | None:
        """Return the subscription for a request, or None if it would be one too many."""
        link = self._links.get(request.process)
        subscription = None if link is None else link.subscriptions.get(request.number)
        if subscription is not None and subscription.hosted is hosted:
            return subscription
        if self.budget.subscription_count >= SUBSCRIPTIONS_MAX:
            return None
        if link is None:
            link = self._links[request.process] = SubscriberLink(
                self.budget, next(self.budget.serials)
            )
            if self._sweeper is None:
                self._sweep_later()
        subscription = link.add(hosted, request.number)
        hosted.subscriptions.append(subscription)
        return subscription

    def tell(self, path: str, message: object) -> None:
        """Send a message to a singleton or entity, regardless of the limits of its mailbox."""
        self.runtime.deliver(Delivery(message, None, None, path, credit=KEPT))

    def close_at(self, path: str, *, is_local: bool) -> None:
        """Close the feeds of one actor, here or on every member."""
        for hosted in self.feeds_at(path):
            hosted.close()
        if not is_local:
            self._rosters.broadcast(Rosters([], (path,)), spares_self=True)

    def hold_presence(self, hosted: HostedFeed) -> None:
        """Report nothing to an erased actor, until a sweep or a recovery finds that it exists."""
        hosted.reports = None
        if hosted.presence.roster:
            hosted.presence.replace_roster(set())
        self._held[hosted.path] = None
        hosted.close_if_unused()

    def release_presence(self, path: str) -> None:
        """Undo `hold_presence` for all feeds of an actor."""
        if path in self._held:
            del self._held[path]
            for hosted in self.feeds_at(path):
                self.recount(hosted)

    def _review_held(self) -> None:
        for path in list(self._held):
            cell = self.runtime.cell_at(path, 0)
            if cell is not None and cast("PersistentExecutor", cell.executor).life.exists:
                self.release_presence(path)

    # For the feeds

    def recount(self, hosted: HostedFeed) -> None:
        """Have a feed's actor report its changes of presence soon, if there are any."""
        if not hosted.needs_recount or hosted.path in self._held:
            return
        if not self._recounts:
            self.runtime.loop.call_soon(self._send_recounts, context=self._context)
        self._recounts[hosted] = None

    def _send_recounts(self) -> None:
        feeds, self._recounts = self._recounts, {}
        for hosted in feeds:
            if not hosted.is_closed and hosted.needs_recount:
                self._wake(hosted.path, hosted.name)

    def stopped(self, hosted: HostedFeed) -> None:
        """Close a feed whose actor has stopped, unless it outlives a passivation."""
        if hosted.path.startswith(SHARDED) and not hosted.is_stand_in:
            hosted.close_if_unused()
        else:
            self._hand_over([hosted])

    def remove(self, hosted: HostedFeed, *, is_unused: bool) -> None:
        """Forget a closed feed."""
        del self.feeds[hosted.path, hosted.name]
        place = self._place(hosted.path)
        del self._places[place][hosted]
        if not self._places[place]:
            del self._places[place]
        if hosted.path in self._held and not self.feeds_at(hosted.path):
            del self._held[hosted.path]
        if hosted.stored is not None:
            self._durable[hosted.path].remove(hosted)
            if not self._durable[hosted.path]:
                del self._durable[hosted.path]
            if is_unused:
                self.discard_marker(hosted.path)
            else:
                self.markers.forget(hosted.path)

    def feeds_at(self, path: str) -> list[HostedFeed]:
        """Return the feeds of one actor."""
        return [each for each in self._places.get(self._place(path), ()) if each.path == path]

    def _place(self, path: str) -> object:
        entity = self.runtime.entity_of(path)
        return path if entity is None else (path.split("/")[2], entity[1])

    # Moves and silence

    def shards_closed(self, type_name: str, shards: Iterable[int]) -> None:
        """Send the subscribers of these shards, whose entities have stopped, to the next host."""
        places = (self._places.get((type_name, shard), ()) for shard in shards)
        self._hand_over([hosted for place in places for hosted in place])

    def refresh(self) -> None:
        """Look for the items that a stand-in has stored, at the next sweep."""
        self._split_watch.read_soon()

    def _sweep_later(self) -> None:
        self._sweeper = self.runtime.loop.call_later(SWEEP_S, self._sweep, context=self._context)

    def _sweep(self) -> None:
        self._sweeper = None
        is_suspended = bool(self.feeds) and not self.runtime.gate.is_open_now
        self._suspended_sweeps = self._suspended_sweeps + 1 if is_suspended else 0
        for process, link in list(self._links.items()):
            if not is_suspended or link.silent_sweeps < POLL_SWEEPS:  # it refuses their polls
                link.silent_sweeps += 1
            if link.silent_sweeps >= SILENT_SWEEPS:
                if link.subscriptions:
                    self.runtime.count("feeds: subscribers expired")
                self._links.pop(process).close()
            elif link.silent_sweeps >= POLL_SWEEPS:
                link.reply()
        self._review_held()
        self._split_watch.tick(is_last=not self._links)
        if self._links:
            self._sweep_later()
        else:
            self._suspended_sweeps = 0

    def close(self) -> None:
        """End all subscriptions, because this member stops."""
        self._is_closed = True
        self._split_watch.close()
        for hosted in list(self.feeds.values()):
            hosted.close()
        for link in self._links.values():
            link.reply()
            link.close()
        for pending in filter(None, (self._sweeper, *self._reads)):
            pending.cancel()


def is_stand_in(runtime: Runtime, path: str) -> bool:
    """Return whether the local actor at `path` is a stand-in."""
    return runtime.stand_ins is not None and runtime.stand_ins.runs(path)


def host_of(runtime: Runtime, path: str) -> FeedHost | None:
    """Return what serves the feeds of a singleton or entity. Other actors have no subscribers."""
    router, host = runtime.router(path, 0), runtime.router(protocol.PREFIX, 0)
    is_routed = router is not None and router.stream_at(path) is not None
    return host if is_routed and isinstance(host, FeedHost) else None
