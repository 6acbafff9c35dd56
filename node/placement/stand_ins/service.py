"""Connect the parts of a member's stand-ins to its runtime, its view and its member record."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, cast

from gossip.membership import MembershipView, NodeId
from node.actors.calls.ask import LocalAsk
from node.actors.declaring.spawning import has_stand_ins
from node.actors.events import Why
from node.actors.interfaces import PathRouter, Recipe
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime
from node.control.core import LabelChanged
from node.placement.stand_ins.briefing import LastHosts
from node.placement.stand_ins.context import PREFIX
from node.placement.stand_ins.diversion import Diversion
from node.placement.stand_ins.due_work import DueWork
from node.placement.stand_ins.instances import Instances
from node.placement.stand_ins.lookout import Lookout
from node.placement.stand_ins.notices import Notices, Yielded
from node.placement.stand_ins.offers import LEAVES_LABEL, SINGLETON, Offers, label_of
from singleton.events import SingletonStateChanged
from singleton.state import ENDING, HOLDING

if TYPE_CHECKING:
    from node.persistence.service import Persistence

_HOSTING = frozenset(map(str, HOLDING | ENDING))


class StandIns(PathRouter):
    """`feed` passes events to the state machines. `refresh_feeds` makes this member look for the
    items that another has stored in its feeds."""

    prefix = PREFIX
    internal_messages = (Yielded, LastHosts)

    def __init__(
        self, runtime: Runtime, feed: Callable[[object], None], refresh_feeds: Callable[[], None]
    ) -> None:
        self._runtime = runtime
        self._feed = feed
        self._refresh_feeds = refresh_feeds
        self._offers = offers = Offers()
        self._lookout = lookout = Lookout(runtime, offers, feed, self._find_work)
        self._instances = Instances(runtime, offers, lookout, Notices(runtime, offers).add)
        self.diversion = Diversion(runtime, offers, lookout, self._instances.serve)
        self._hosted: set[str] = set()  # the singletons whose instance is here
        runtime.add_router(self)

    def runs(self, path: str) -> bool:
        """Return whether the local actor at `path` is a stand-in."""
        return path in self._instances.running

    def running(self) -> dict[str, NodeId]:
        """Return the silent host of each local stand-in, by path."""
        return {path: each.host for path, each in self._instances.running.items()}

    def silent(self) -> list[NodeId]:
        """Return the members from which this one diverts its asks."""
        return sorted(self._lookout.silences.silent)

    def watch_poll(self, node: NodeId, poll: LocalAsk) -> None:
        """Fail a subscriber's poll with `HostLostError` when stand-ins take over from `node`."""
        if self._offers.able:
            self._lookout.watch_poll(node, poll)

    def disconnected(self, node: NodeId) -> None:
        """Note that an established connection to a member has ended."""
        self.diversion.disconnected(node)

    def _find_work(self) -> None:
        for kind in self._instances.recipes:
            DueWork(self._runtime, self._offers, self._lookout, self._instances, kind).poll()

    def evict(self, path: str) -> None:
        """Free `path` for the real instance, within this call."""
        self._instances.evict(path)

    def offer(self, kind: str, recipe: Recipe) -> None:
        """Note how this member hosts a type. Must precede its candidacy."""
        if has_stand_ins(recipe.actor):
            self._instances.recipes[kind] = recipe
            self._advertise(kind)
        elif self._instances.recipes.pop(kind, None):
            self._advertise(kind)

    def leave(self) -> None:
        """Show that this member hosts nothing any more, and will start no stand-in."""
        if self._instances.recipes:
            self._feed(LabelChanged("the end of stand-ins", LEAVES_LABEL))

    def singleton_changed(self, event: SingletonStateChanged) -> None:
        """Show in the member record whether a singleton's instance is here."""
        kind = SINGLETON + event.type_name
        if kind in self._instances.recipes and (event.state in _HOSTING) != (kind in self._hosted):
            self._hosted ^= {kind}
            self._runtime.loop.call_soon(self._advertise, kind)

    def _advertise(self, kind: str) -> None:
        is_offered = kind in self._instances.recipes
        label = label_of(kind, is_host=kind in self._hosted) if is_offered else ""
        self._feed(LabelChanged(f"the stand-ins of {kind}", label))

    def view_changed(self, view: MembershipView) -> None:
        """Apply a new view."""
        before = self._offers.reachable
        self._offers.view_changed(view)
        self.diversion.prefixes = tuple(self._offers.able)
        self._runtime.reprieve.kinds = self._offers.able.keys()
        self._lookout.keep_watch()
        if before - self._offers.reachable:
            self._catch_up(None)  # that member may have owed notices
        if self._lookout.silences.lasting:
            self._find_work()  # the deputies may have changed

    def _catch_up(self, paths: Sequence[str] | None) -> None:
        if self._instances.recipes and not self._runtime.is_closing:
            self._runtime.persistence().check_claims(paths)
            cast("Persistence", self._runtime.persistence()).poller.hurry()
            self._refresh_feeds()

    def deliver(self, node: NodeId | None, delivery: Delivery) -> None:
        """Take a notice, a question, or a copy that another member has diverted."""
        asker = delivery.asker
        if asker is not None and type(delivery.message) is Yielded:
            self._catch_up(delivery.message.paths)
            asker.answer(None)
        elif asker is not None and type(delivery.message) is LastHosts:
            asker.answer(self._lookout.briefing.reply(delivery.message))
        elif node is None or asker is None or asker.request is None:
            self._runtime.dead_letter(delivery, delivery.path, Why.NO_ACTOR)
        else:
            self._instances.serve(delivery, node)

    def take_back(self, node: NodeId | None, delivery: Delivery) -> None:
        """Fail a copy that could not be sent. Its caller sends another."""
        self._instances.hand_back([delivery])
