"""A host's record of one subscribing process: its subscriptions, unsent items and poll."""

from __future__ import annotations

import itertools
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from node.actors.calls.ask import Asker
from node.services.feeds.host import cuts
from node.services.feeds.host.presence import size_of_names
from node.services.feeds.items import OVERHEAD_BYTES
from node.services.feeds.protocol import Poll, Update

if TYPE_CHECKING:
    from node.services.feeds.host.hosted_feed import HostedFeed

LINK_PAGES = 4  # the unsent items of one process; one subscription has at most one page
MEMBER_PAGES = 64  # beyond this total, a process has only `CROWDED_PART` of a page
CROWDED_PART = 1 / 16
ROSTER_CHANGES_MAX = 1000  # unsent; beyond it a process gets the whole roster


@dataclass(slots=True, eq=False)
class LinkBudget:
    """What the links of a member share. `ready` schedules a call behind the runnable actors."""

    page_bytes: int
    ready: Callable[[Callable[[], None]], None]
    count: Callable[[str, int], None]
    unsent_bytes: int = 0
    subscription_count: int = 0
    serials: itertools.count[int] = field(default_factory=lambda: itertools.count(1))


@dataclass(slots=True, eq=False)
class HostedSubscription:
    """The subscription of one process to one feed. `records` end at the feed's last item."""

    link: SubscriberLink
    hosted: HostedFeed
    number: int
    version: int = 0
    names: set[str] | None = None
    records: list[bytes] | None = None
    size: int = 0
    # A non-durable feed's roster: whole, or as changes once the process has sent all its names.
    owes_roster: bool = False
    takes_changes: bool = False
    roster_changes: dict[str, bool] | None = None
    is_ended: bool = False


class SubscriberLink:
    """`silent_sweeps` counts from the arrival of the last poll."""

    __slots__ = (
        "_answered",
        "_budget",
        "_is_flushing",
        "_news",
        "_poll",
        "_turn",
        "_unsent_bytes",
        "silent_sweeps",
        "subscriptions",
        "token",
    )

    def __init__(self, budget: LinkBudget, token: int) -> None:
        self.token = token
        self.subscriptions: dict[int, HostedSubscription] = {}
        self.silent_sweeps = 0
        self._budget = budget
        self._news: dict[HostedSubscription, None] = {}
        self._poll: Asker | None = None
        self._turn = self._answered = self._unsent_bytes = 0
        self._is_flushing = False

    # Subscriptions

    def add(self, hosted: HostedFeed, number: int) -> HostedSubscription:
        """Create a subscription."""
        self.drop(number)
        subscription = self.subscriptions[number] = HostedSubscription(self, hosted, number)
        self._budget.subscription_count += 1
        return subscription

    def drop(self, number: int, version: int | None = None) -> None:
        """Remove a subscription, unless it is newer than `version`."""
        subscription = self.subscriptions.get(number)
        if subscription is not None and (version is None or subscription.version <= version):
            del self.subscriptions[number]
            self._budget.subscription_count -= 1
            self._news.pop(subscription, None)
            self.discard(subscription)
            subscription.hosted.detach(subscription)

    def push(self, subscription: HostedSubscription, records: list[bytes], size: int) -> None:
        """Queue new items. Beyond a limit it keeps none, and the process has to read them."""
        budget = self._budget
        is_crowded = budget.unsent_bytes > MEMBER_PAGES * budget.page_bytes
        limit = budget.page_bytes * (CROWDED_PART if is_crowded else LINK_PAGES)
        if subscription.size + size > budget.page_bytes or self._unsent_bytes + size > limit:
            self.discard(subscription)
            budget.count("feeds: pushes skipped", 1)
        else:
            if subscription.records is None:
                subscription.records = []
            subscription.records += records
            subscription.size += size
            self._unsent_bytes += size
            budget.unsent_bytes += size
        self.notify(subscription)

    def discard(self, subscription: HostedSubscription) -> None:
        """Forget a subscription's unsent items."""
        self._unsent_bytes -= subscription.size
        self._budget.unsent_bytes -= subscription.size
        subscription.records = None
        subscription.size = 0

    def notify(self, subscription: HostedSubscription) -> None:
        """Have the next reply include a subscription."""
        self._news[subscription] = None
        if self._poll is not None and not self._is_flushing:
            self._is_flushing = True
            self._budget.ready(self._flush)

    def roster_changed(
        self, subscription: HostedSubscription, changes: list[tuple[str, bool]]
    ) -> None:
        """Have the next reply bring the process's copy of a roster up to date."""
        unsent = subscription.roster_changes = subscription.roster_changes or {}
        unsent.update(changes)
        if not subscription.takes_changes or len(unsent) > ROSTER_CHANGES_MAX:
            subscription.owes_roster = True
            subscription.roster_changes = None
        self.notify(subscription)

    def update(self, subscription: HostedSubscription, *, is_poll: bool = True) -> Update:
        """Take the news of a subscription. Only the replies to polls arrive in order, so only they
        carry a roster that changes will follow."""
        records, hosted = subscription.records or [], subscription.hosted
        roster = changes = None
        if is_poll or not subscription.takes_changes:
            if subscription.owes_roster:
                roster = sorted(hosted.presence.roster)
            elif subscription.roster_changes:
                changes = subscription.roster_changes
            subscription.owes_roster = False
            subscription.roster_changes = None
        self.discard(subscription)
        self._budget.count("feeds: items sent", len(records))
        return Update(
            subscription.number,
            subscription.version,
            next(self._budget.serials),
            cuts.shown_position(hosted.position, hosted.cut),
            cuts.shown_records(records, hosted.cut),
            roster,
            subscription.is_ended,
            changes,
        )

    # Polls

    def polled(self, poll: Poll, asker: Asker) -> None:
        """Reply to a poll now, or keep it until there is news."""
        if poll.turn < self._turn:
            asker.answer(None)  # its sender has given it up
            return
        self.silent_sweeps = 0
        self._turn = poll.turn
        former, self._poll = self._poll, asker
        if former is not None:
            former.answer(None)
        for number, version in poll.dropped:
            self.drop(number, version)
        if poll.received != self._answered:  # a reply was lost
            self._news = dict.fromkeys(self.subscriptions.values())
            for subscription in self._news:
                subscription.owes_roster |= subscription.takes_changes
        if not self.subscriptions:
            self.refuse()
        elif self._news:
            self.reply()

    def _flush(self) -> None:
        self._is_flushing = False
        if self._news:
            self.reply()

    def reply(self) -> None:
        """Reply to the waiting poll, if there is one, with about a page of news."""
        asker, self._poll = self._poll, None
        if asker is None:
            return
        taken, left = [], self._budget.page_bytes
        for subscription in self._news:
            taken.append(subscription)
            left -= subscription.size + OVERHEAD_BYTES
            if subscription.owes_roster:
                left -= size_of_names(subscription.hosted.presence.roster)
            elif subscription.roster_changes:
                left -= size_of_names(subscription.roster_changes)
            if left <= 0:
                break
        for subscription in taken:
            del self._news[subscription]
        self._answered = self._turn
        asker.answer([self.update(subscription) for subscription in taken])

    def refuse(self) -> None:
        """Tell the waiting poll that this link has no subscriptions."""
        asker, self._poll = self._poll, None
        if asker is not None:
            asker.answer(None)

    def close(self) -> None:
        """Remove all subscriptions."""
        self.refuse()
        for number in list(self.subscriptions):
            self.drop(number)
