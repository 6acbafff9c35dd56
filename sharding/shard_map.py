"""The shards of one coordinator term, and the commands that start, move and stop each."""

import enum
import math
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from gossip.membership import NodeId
from sharding.events import ShardsMoved
from sharding.messages import (
    BeginHandOff,
    Claims,
    HandOff,
    HandOffBegun,
    Homes,
    HostShards,
    ShardsStarted,
    ShardsStopped,
    Term,
)
from sharding.outbox import Outbox
from sharding.shard_index import ShardIndex


class Shard(enum.Enum):
    """The state of an allocated shard."""

    STARTING = "starting"  # the home has not confirmed yet
    RUNNING = "running"
    BEGINNING = "hand-off begins"  # the regions start buffering its messages
    STOPPING = "stopping"  # the home is stopping its entities


@dataclass(slots=True)
class Allocation:
    """An allocated shard. `losers` also claim it and must stop first."""

    state: Shard
    node: NodeId
    term: Term
    order: int = 0  # number of the latest command about it
    sent_at: float = -math.inf
    silent: set[NodeId] = field(default_factory=set)  # regions that are not buffering yet
    begun_at: float = 0.0
    losers: set[NodeId] = field(default_factory=set)
    to: NodeId | None = None  # the planned home after it has stopped


class ShardMap:
    """Where each shard is in `term`. `wanted` maps unallocated shards to a preferred home.

    Every change of an allocation ends with `_changed`, which keeps `index` current. A message about
    a few shards then costs the same however many shards there are.
    """

    def __init__(self, type_name: str, term: Term, out: Outbox, counters: Counter[str]) -> None:
        self.wanted: dict[int, NodeId | None] = {}
        self.index = ShardIndex()
        self.begins_end_at = math.inf  # when `end_begins` is due
        self._type_name = type_name
        self._term = term
        self._about = (type_name, term)
        self._out = out
        self._counters = counters
        self._shards: dict[int, Allocation] = {}
        self._announce: set[int] = set()

    def __iter__(self) -> Iterator[tuple[int, Allocation]]:
        return iter(list(self._shards.items()))

    def __len__(self) -> int:
        return len(self._shards)

    def is_stable(self, shard: int) -> bool:
        """Return whether the shard is running and has no other claimant."""
        entry = self._shards.get(shard)
        return entry is not None and entry.state is Shard.RUNNING and not entry.losers

    def awaits_start(self, shard: int, node: NodeId, number: int) -> bool:
        """Return whether `node` has yet to confirm the `HostShards` with this number."""
        entry = self._shards.get(shard)
        expected = (Shard.STARTING, node, number)
        return entry is not None and (entry.state, entry.node, entry.order) == expected

    def homes(self, shards: Iterable[int] | None = None) -> tuple[Homes, ...]:
        """Return the homes of the stable shards among `shards`, by default among all."""
        at: dict[NodeId, list[int]] = {}
        for shard in filter(self.is_stable, self._shards if shards is None else shards):
            at.setdefault(self._shards[shard].node, []).append(shard)
        return tuple(Homes(node, tuple(sorted(at[node]))) for node in sorted(at))

    def take_new_homes(self) -> tuple[Homes, ...]:
        """Return the homes that have not been announced yet."""
        shards, self._announce = self._announce, set()
        return self.homes(shards)

    def want(self, shards: Iterable[int], to: NodeId | None = None) -> None:
        """Queue those of `shards` that are not allocated."""
        for shard in shards:
            if shard not in self._shards and (to is not None or shard not in self.wanted):
                self.wanted[shard] = to

    def allocate(self, shard: int, node: NodeId, now: float) -> None:
        """Start a wanted shard on `node`."""
        assert shard not in self._shards, f"shard {shard} is already allocated"
        del self.wanted[shard]
        self._shards[shard] = Allocation(Shard.STARTING, node, self._term, self._out.step, now)
        self._changed(shard)
        self._command(shard, self._shards[shard])
        self._out.expect_reply(now)

    def begin_move(
        self, shard: int, to: NodeId | None, regions: set[NodeId], timeout_s: float, now: float
    ) -> None:
        """Make `regions` buffer the shard's messages. It stops when all have confirmed."""
        entry = self._shards[shard]
        entry.state = Shard.BEGINNING
        entry.to = to
        entry.silent = regions
        entry.begun_at = entry.sent_at = now
        self._changed(shard)
        self._command(shard, entry)
        self._out.expect_reply(now)
        self.begins_end_at = min(self.begins_end_at, now + timeout_s)
        if not regions:
            self.hand_off(shard, now)

    def end_begins(self, timeout_s: float, now: float) -> None:
        """Stop waiting for regions that do not confirm buffering. The old home forwards their late
        messages.
        """
        self.begins_end_at = math.inf
        for shard in list(self.index.unstable):
            entry = self._shards[shard]
            if entry.state is not Shard.BEGINNING:
                continue
            end_at = entry.begun_at + timeout_s
            if now >= end_at:
                self._counters["sharding: regions did not begin in time"] += len(entry.silent)
                entry.silent.clear()
                self.hand_off(shard, now)
            else:
                self.begins_end_at = min(self.begins_end_at, end_at)

    def hand_off(self, shard: int, now: float) -> None:
        """Make the shard's home stop it."""
        entry = self._shards[shard]
        entry.state = Shard.STOPPING
        entry.sent_at = now
        entry.order = self._out.step
        self._changed(shard)
        self._command(shard, entry)
        self._out.expect_reply(now)

    def claim(self, shard: int, sender: NodeId, claim: Claims, now: float) -> None:
        """Record a claim. Of two claims the later term wins, and the loser must stop first."""
        state = Shard.STOPPING if claim.stopping else Shard.RUNNING
        entry = self._shards.get(shard)
        if entry is None:
            self._shards[shard] = Allocation(state, sender, claim.term)
            self.wanted.pop(shard, None)  # requested before its home had reported
        elif entry.node != sender:
            self._counters["sharding: claimed twice"] += 1
            # An allocation made in the current term beats every claim.
            if (claim.term, sender) > (entry.term, entry.node) and entry.term < self._term:
                losers = entry.losers | {entry.node}
                self._shards[shard] = Allocation(state, sender, claim.term, losers=losers)
            else:
                entry.losers.add(sender)
        else:
            return
        self._changed(shard)
        entry = self._shards[shard]
        self._abort_losers(shard, entry)
        if entry.state is Shard.STOPPING:
            entry.order = self._out.step
            self._command(shard, entry)
        self._out.expect_reply(now)

    def on_started(self, sender: NodeId, message: ShardsStarted) -> None:
        """Mark confirmed shards as running."""
        started = []
        for shard in message.shards:
            if self.awaits_start(shard, sender, message.number):
                self._shards[shard].state = Shard.RUNNING
                self._changed(shard)
                started.append(shard)
                if self.is_stable(shard):
                    self._announce.add(shard)
        if started:
            self._out.publish(ShardsMoved(self._type_name, tuple(started), sender))

    def on_begun(self, sender: NodeId, message: HandOffBegun, now: float) -> None:
        """Note that a region is buffering."""
        for shard in message.shards:
            entry = self._shards.get(shard)
            if entry is not None and entry.state is Shard.BEGINNING:
                entry.silent.discard(sender)
                if not entry.silent:
                    self.hand_off(shard, now)

    def on_stopped(self, sender: NodeId, message: ShardsStopped, now: float) -> None:
        """Free the shards that have stopped or were refused."""
        for shard in message.shards:
            entry = self._shards.get(shard)
            if entry is None or (entry.node == sender and message.number < entry.order):
                continue
            # A late "stopped" must not undo a new start on the same node, but a refusal may.
            ends = Shard.STARTING if message.refused else Shard.STOPPING
            if entry.node == sender and entry.state is ends:
                self._deallocate(shard, entry, now)
            elif entry.node == sender and entry.state is Shard.RUNNING:
                # The region stopped it unasked, or the message is late: make it confirm.
                self.hand_off(shard, now)
            elif sender in entry.losers:
                entry.losers.discard(sender)
                self._changed(shard)
                if not entry.losers and entry.state is Shard.RUNNING:
                    self._announce.add(shard)

    def drop_node(self, node: NodeId, now: float) -> None:
        """Free the node's shards and stop waiting for its replies."""
        for shard, entry in self:
            entry.silent.discard(node)
            if node in entry.losers:
                entry.losers.discard(node)
                self._changed(shard)
            if entry.node == node:
                self._deallocate(shard, entry, now)
                continue
            if entry.state is Shard.BEGINNING and not entry.silent:
                self.hand_off(shard, now)
            else:
                self._announce.add(shard)  # `take_new_homes` leaves out an unstable shard.

    def resend(self, now: float) -> bool:
        """Repeat commands unanswered for `retry_s`. Return whether any is outstanding."""
        for shard in self.index.unstable:
            entry = self._shards[shard]
            if now >= entry.sent_at + self._out.retry_s:
                entry.sent_at = now
                self._command(shard, entry)
                self._abort_losers(shard, entry)
        return bool(self.index.unstable)

    def _deallocate(self, shard: int, entry: Allocation, now: float) -> None:
        """Take the shard from its home. Any other claimant must stop before it is free."""
        if entry.losers:
            last = min(entry.losers)
            losers = entry.losers - {last}
            self._shards[shard] = Allocation(
                Shard.STOPPING, last, entry.term, self._out.step, losers=losers
            )
            self._out.expect_reply(now)
        else:
            del self._shards[shard]
            self.want((shard,), entry.to)
        self._changed(shard)

    def _changed(self, shard: int) -> None:
        self.index.remove(shard)
        if (entry := self._shards.get(shard)) is not None:
            is_movable = not entry.losers and entry.state in (Shard.RUNNING, Shard.STARTING)
            is_stable = is_movable and entry.state is Shard.RUNNING
            self.index.add(shard, entry.node, entry.to, is_movable=is_movable, is_stable=is_stable)

    def _command(self, shard: int, entry: Allocation) -> None:
        """Send the command whose reply ends the shard's current state."""
        if entry.state is Shard.STARTING:
            self._out.command(entry.node, HostShards, self._about, shard, entry.order)
        elif entry.state is Shard.STOPPING:
            self._out.command(entry.node, HandOff, self._about, shard, entry.order)
        elif entry.state is Shard.BEGINNING:
            for node in sorted(entry.silent):
                self._out.command(node, BeginHandOff, self._about, shard)

    def _abort_losers(self, shard: int, entry: Allocation) -> None:
        for node in sorted(entry.losers):
            self._out.command(node, HandOff, self._about, shard, self._out.step, True)  # at once
