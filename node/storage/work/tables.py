"""What the stored work of all actors on a member shares. `node.jobs.tables` has the jobs' part."""

from __future__ import annotations

import itertools
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING

from node.journal.store import Name
from node.storage.due.poller import DuePoller
from node.storage.due.turns import Turns
from node.storage.work.attempts import Member

if TYPE_CHECKING:
    from node.storage.work.outbox import LeftRound
    from node.storage.work.pending import PendingWork

STOPPED_MAX = 100  # actors; a report names fewer


class WorkTables:
    """These tables outlast the actors.

    `mark_failing` lets operators find an actor that has stored a backoff or postponement.
    """

    def __init__(
        self, member: Member, turns: Turns, poller: DuePoller, mark_failing: Callable[[Name], None]
    ) -> None:
        self.member = member
        self.turns = turns
        self.poller = poller
        self.mark_failing = mark_failing
        # This ordered set has the work of actors with jobs, an outbox or a failing reminder.
        self.working: dict[PendingWork, None] = {}
        # Outbox messages take their numbers from this counter.
        self.numbers: Iterator[int] = itertools.count()
        # By queue, these are the outbox rounds that wait for their sender's next instance.
        self.left_rounds: dict[bytes, LeftRound] = {}
        # The work of these actors has lately named the stop of a handler, oldest first.
        self.stopped: dict[Name, None] = {}
        # These are the origins of the items that have blocked this member until it lost authority.
        self.blockers: dict[bytes, None] = {}
        # By type, these are the keys of the orphaned schedules that this member has warned of.
        self.orphans_warned: dict[str, set[str]] = {}

    def note_stop(self, name: Name) -> None:
        """Have reports look for a stop in an actor's work, also while that actor restarts."""
        self.stopped.pop(name, None)
        self.stopped[name] = None
        if len(self.stopped) > STOPPED_MAX:
            del self.stopped[next(iter(self.stopped))]
