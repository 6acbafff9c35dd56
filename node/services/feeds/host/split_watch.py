"""Find the items that another instance has stored: in a split brain, or as a stand-in.

An idle host never learns that it was fenced, so its subscribers would wait for its next message.
While a split is possible, it therefore reads the last offset of each durable feed from the journal.
"""

import asyncio
import dataclasses
import math
from collections.abc import Callable, Mapping
from typing import Any

from gossip.events import ReachabilityChanged
from gossip.membership import MembershipView
from node.actors.runtime import Runtime
from node.journal.errors import JournalError
from node.journal.store import Range
from node.services.feeds.host import cuts
from node.services.feeds.host.hosted_feed import HostedFeed
from node.services.feeds.host.stored import Storage
from node.services.feeds.items import STAMPS
from node.services.feeds.protocol import Position

EVERY_S = 3.0
AFTER_SPLIT_S = 60.0  # the other instance stops at the latest when the shard map is sent again
PAUSE_S = 2.0  # between two ticks
FEEDS_TOGETHER = 500


class SplitWatch:
    """Advances the `feeds` that are behind the journal."""

    def __init__(
        self,
        runtime: Runtime,
        view: Callable[[], MembershipView | None],
        feeds: Mapping[Any, HostedFeed],
    ) -> None:
        self._runtime = runtime
        self._view = view
        self._feeds = feeds
        self._until = self._read_at = -math.inf
        self._ticked_at = math.inf
        self._is_requested = False
        self._task: asyncio.Task[None] | None = None
        runtime.events.subscribe(ReachabilityChanged, self._suspect)

    def _suspect(self, _event: object = None) -> None:
        self._until = self._runtime.clock() + AFTER_SPLIT_S

    def read_soon(self) -> None:
        """Read once more, with or without a split."""
        self._is_requested = True

    def tick(self, *, is_last: bool) -> None:
        """Read if that is due. Called every second while the member has subscribers."""
        runtime, view = self._runtime, self._view()
        now = runtime.clock()
        if now - self._ticked_at > PAUSE_S or (view is not None and view.unreachable):
            self._suspect()
        self._ticked_at = math.inf if is_last else now
        is_due = self._read_at + EVERY_S <= now < self._until and runtime.gate.until == math.inf
        if (is_due or self._is_requested) and (self._task is None or self._task.done()):
            self._is_requested = False
            self._read_at = now
            self._task = runtime.loop.create_task(self._read())

    async def _read(self) -> None:
        subscribed = [each for each in self._feeds.values() if each.subscriptions]
        feeds = [(each, found) for each in subscribed if (found := await _located(each))]
        for start in range(0, len(feeds), FEEDS_TOGETHER):
            part = feeds[start : start + FEEDS_TOGETHER]
            ends = await part[0][1].values([each.feed.counter(each.head) for _, each in part])
            # After the counters, so that no item from behind a cut is shown without that cut.
            marks = await part[0][1].values([Range(each.head, *cuts.RANGE) for _, each in part])
            for (hosted, stored), rows, mark in zip(part, ends, marks, strict=True):
                if isinstance(mark, list) and cuts.cut_in(mark) > hosted.cut:
                    hosted.close()
                elif isinstance(rows, list) and rows and hosted.stored is stored:
                    last, stamp = STAMPS.unpack(rows[0][1])
                    if last > hosted.position.last:
                        position = Position(hosted.position.first, last, stamp)
                        hosted.advance(stored.kept(position), [])

    def close(self) -> None:
        """Stop reading."""
        if self._task is not None:
            self._task.cancel()


async def _located(hosted: HostedFeed) -> Storage | None:
    """A stream that holds nothing is removed after its actor, and returns under another id."""
    stored = hosted.stored
    if stored is None or stored.head.seq or hosted.position.last:
        return stored
    try:
        head = await stored.client.journal.head(stored.head.name)
    except JournalError:
        return None
    if head is None or not head.version or hosted.stored is not stored:
        return None
    hosted.stored = dataclasses.replace(stored, head=head)
    return hosted.stored
