"""Keep a moving shard's backlog ahead of newer messages.

If the old home has unhandled messages, it claims the shard (`node.remote.backlog_notices`) before
it reports the shard as stopped. The other regions then keep buffering, and the new home delays the
shard's start, until the old home has sent everything and withdrawn its claim. A move without a
backlog needs none of this.
"""

from __future__ import annotations

from collections.abc import Callable

from gossip.membership import NodeId
from node.actors.runtime import Runtime
from node.entities.buffer import ShardBuffer
from node.remote.backlog_notices import CLAIM_S
from node.serialization.messages import Ask, message

DRAIN_TIMEOUT_S = 1.0


@message("tenure.sharding.drain-mark")
class DrainMark(Ask[bool]):
    """A drain marker: it follows the last message to a host, whose region replies."""


class ShardMoves:
    """The moves of one region. `resume(number)` is called when a shard's backlog has arrived."""

    def __init__(
        self, runtime: Runtime, prefix: str, buffer: ShardBuffer, resume: Callable[[int], None]
    ) -> None:
        self._runtime = runtime
        self._notices = runtime.remote.backlog_notices
        self._prefix = prefix
        self._buffer = buffer
        self._resume = resume
        self._confirming: set[int] = set()
        self._notices.listen(prefix, self._claim_ended)

    def drain(self, node: NodeId, then: Callable[[], None]) -> None:
        """Call `then` once everything sent to `node` so far has arrived, or after a timeout."""
        self._notices.follow(node, self._prefix[:-1], DrainMark(), DRAIN_TIMEOUT_S, then)

    # As the old home

    def release(self, shards: list[int], report: Callable[[tuple[int, ...]], None]) -> None:
        """Report stopped shards: those with a backlog only once all regions know of it."""
        behind = dict.fromkeys(filter(self._buffer.has_backlog, shards))
        if ready := tuple(number for number in shards if number not in behind):
            report(ready)
        if not behind:
            return
        for number in behind:
            self._buffer.merge_backlog(number)
            self._notices.claim(self._prefix, number)
        peers = self._notices.announce()
        left = len(peers) + 1

        def informed() -> None:
            nonlocal left
            left -= 1
            if not left:
                report(tuple(behind))

        for node in peers:
            self.drain(node, informed)
        informed()

    def flushed(self, number: int, home: NodeId | None) -> None:
        """Note that buffered messages have gone to `home`, or to local entities if that is None."""
        if not self._notices.has_claim(self._prefix, number):
            return
        if home is None:
            self._notices.withdraw(self._prefix, number)
            return
        self._notices.claim(self._prefix, number)
        if number in self._buffer or number in self._confirming:
            return

        def arrived() -> None:
            self._confirming.discard(number)
            if number not in self._buffer:  # otherwise the link has returned some
                self._notices.withdraw(self._prefix, number)

        self._confirming.add(number)
        self._notices.follow(home, self._prefix[:-1], DrainMark(), CLAIM_S, arrived)

    @property
    def is_sending(self) -> bool:
        """Whether a backlog of this member has not arrived yet."""
        return self._prefix in self._notices.claimed_paths()

    # As any other region

    def awaited(self, number: int) -> NodeId | None:
        """Return the member whose backlog the shard waits for. Two old homes do not wait."""
        node = self._notices.claimant(self._prefix, number)
        return None if node is None or self._notices.has_claim(self._prefix, number) else node

    def _claim_ended(self, number: int) -> None:
        self._buffer.merge_backlog(number)
        if self.awaited(number) is None:
            self._resume(number)
