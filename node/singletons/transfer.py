"""Keep a singleton's backlog ahead of newer messages.

While an instance drains its mailbox, newer messages already collect at the next host. The old host
therefore claims the singleton (`node.remote.backlog_notices`) until the instance has ended and the
messages that it left have arrived. A successor that starts under a claim gets only those messages
until the claim ends.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from gossip.membership import NodeId
from node.remote.backlog_notices import CLAIM_S
from node.serialization.messages import Ask, message

if TYPE_CHECKING:
    from node.actors.runtime import Runtime


@message("tenure.singleton.drain-mark")
class DrainMark(Ask[bool]):
    """A drain marker: it follows the last message to a former host, and the new host replies."""


class BacklogTransfer:
    """Both sides of the transfer for one singleton. `resume` is called when a wait ends."""

    __slots__ = (
        "_notices",
        "_path",
        "_resume",
        "_runtime",
        "is_awaited",
        "is_confirming",
        "is_draining",
    )

    def __init__(self, runtime: Runtime, path: str, resume: Callable[[], None]) -> None:
        self.is_draining = False  # the local instance may still hand messages back
        self.is_confirming = False  # its backlog has been sent, but may not have arrived
        self.is_awaited = False  # the local instance waits for another member's backlog
        self._runtime = runtime
        self._notices = runtime.remote.backlog_notices
        self._path = path
        self._resume = resume
        self._notices.listen(path, self._claim_ended)

    # As the old host

    def expect_backlog(self) -> bool:
        """Make a claim if the local instance has work left, and return whether it has."""
        cell = self._runtime.cell_at(self._path, 0)
        self.is_draining = cell is not None and cell.has_queued_messages
        self.renew()
        return self.is_draining

    def renew(self) -> None:
        """Keep the claim of a draining instance from lapsing."""
        if self.is_draining:
            self._notices.claim(self._path, 0)

    def instance_ended(self, *, has_backlog: bool) -> None:
        """End the claim, unless messages have yet to reach the successor."""
        self.is_draining = False
        if not has_backlog and not self.is_confirming:
            self._notices.withdraw(self._path, 0)

    def passed_on(self, host: NodeId | None, *, is_complete: bool) -> None:
        """Note that some of the backlog has gone to `host`, or to a local instance (None)."""
        self.is_draining = False
        if host is None:
            self._notices.withdraw(self._path, 0)
            return
        self._notices.claim(self._path, 0)
        if is_complete and not self.is_confirming:
            self.is_confirming = True
            self._notices.follow(host, self._path, DrainMark(), CLAIM_S, self._confirmed)

    def _confirmed(self) -> None:
        self.is_confirming = False
        self._notices.withdraw(self._path, 0)

    # As the new host

    def await_backlog(self) -> None:
        """Wait for the member that claims the singleton, if one does."""
        self.is_draining = False
        self.is_awaited = self._notices.claimant(self._path, 0) is not None

    def _claim_ended(self, _number: int) -> None:
        if self.is_awaited and self._notices.claimant(self._path, 0) is None:
            self.is_awaited = False
            self._resume()
