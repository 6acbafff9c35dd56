"""Bound the starts that end their process, when it is stored work that repeats them.

Such a start ends before any attempt is recorded, so the same row would start the actor on one
member after another. A `StartGuard` therefore gives the whole start a record of its own. That costs
two commits, so an entity has one only if its work was due when its shard arrived, as it is after a
crash. Any other entity just records its due attempts before `pre_start`.
"""

import asyncio
import logging
from collections.abc import Callable

from node.actors.parts import State
from node.journal.reminder_pages import reminders_from
from node.journal.store import Head, Loaded, Name
from node.storage.commits.transaction import Transaction
from node.storage.commits.writer import StreamWriter
from node.storage.work.attempts import Attempts, Member, Record, read_record
from node.storage.work.life_cycle import NEW, POSTPONED_MAX_S, Phase, Rules, Status
from node.storage.work.pending import PendingWork
from node.storage.work.withholding import counts_as_lost

START_KEY = b"\xffS"  # it has a record, but no row
LOOK_S = 0.25  # between two looks at the mailbox of a postponed actor
_RULES = Rules()


class StartGuard:
    """Counts the members that were lost in an actor's constructor, recovery or `pre_start`.

    A postponed start takes place as soon as `is_wanted()`, because its caller decides on repeats.
    """

    def __init__(
        self, member: Member, name: Name, writer: StreamWriter, is_wanted: Callable[[], bool]
    ) -> None:
        self.has_waited = False
        self._member = member
        self._name = name
        self._writer = writer
        self._runtime = writer.cell.runtime
        self._is_wanted = is_wanted
        self._attempts = Attempts(member, writer)
        self._status = NEW  # RUNNING while the stored record names this member
        self._may_start = False
        self._pending: asyncio.Handle | asyncio.Task[None] | None = None

    def holds(self, start: Callable[[], None]) -> bool:
        """Return whether the start has to wait. If so, call `start` again later."""
        if self._may_start:
            self._may_start = False
            return False
        runtime = self._runtime
        self._writer.cell.state = State.STARTING
        self._pending = runtime.loop.create_task(
            self._prepare(start), context=runtime.context.copy()
        )
        return True

    def cancel(self) -> None:
        """Cancel the wait that `holds` has begun, so that its `start` is never called."""
        if self._pending is not None:
            self._pending.cancel()

    @property
    def head(self) -> Head | None:
        """The claim that the recovery must use, so that the record can be cleared if it fails."""
        claim = self._writer.claim
        if claim is None or claim.is_fenced or not claim.is_settled:
            return None
        return claim.head._replace(version=claim.version)

    def end(self, *, has_started: bool) -> bool:
        """Record that this member has survived the start. Return whether that needs a commit."""
        if self._status.phase is not Phase.RUNNING:
            return False
        self._store_status(NEW if has_started else self._status.interrupted())
        return True

    async def _prepare(self, start: Callable[[], None]) -> None:
        """Claim the stream, record the start if the actor has work, and schedule `start`."""
        client, loop = self._member.client, self._runtime.loop
        head = await client.claim(self._name)
        self._writer.open(head)
        wait_s = 0.0
        if head.version:
            lookup = self._attempts.look_up([START_KEY])
            page = await client.loads.submit(reminders_from(head))
            record = read_record((await lookup)[0])
            if isinstance(page, Loaded) and page.reminders:
                wait_s = self._begin(record)
                await self._writer.settled()
        self._may_start = not wait_s
        if wait_s:
            self.has_waited = True
            self._writer.cell.state = State.BACKOFF
        self._pending = loop.call_soon(self._start_when_due, start, loop.time() + wait_s)

    def _begin(self, record: Record) -> float:
        """Store that this member starts the actor, or else return how long that is postponed."""
        runtime, status = self._runtime, record.status
        now = runtime.wall_clock()
        if record.uid and counts_as_lost(self._member, self._writer, record.uid):
            if self._writer.absence is not None:  # the successor decides
                return 0.0 if self._is_wanted() else POSTPONED_MAX_S
            status = status.was_lost(_RULES, record.uid, now, runtime.rng.random())
            if status.is_postponed:
                status = status._replace(since=now + status.wait_s)  # no row has the wait's end
                self._store_status(status)
                self._log_postponement(status)
        must_wait = status.is_postponed and not (self.has_waited or self._is_wanted())
        if must_wait and status.since > now:
            return min(status.since - now, POSTPONED_MAX_S)
        self._store_status(status.due().started(_RULES))
        return 0.0

    def _start_when_due(self, start: Callable[[], None], until: float) -> None:
        runtime = self._runtime
        if runtime.loop.time() < until and not self._is_wanted():
            self._pending = runtime.loop.call_later(LOOK_S, self._start_when_due, start, until)
            return
        self._pending = None
        start()

    def _store_status(self, status: Status) -> None:
        self._status = status
        transaction = Transaction(self._writer.cell)
        self._attempts.write(transaction, START_KEY, status)
        self._writer.submit(transaction)

    def _log_postponement(self, status: Status) -> None:
        runtime = self._runtime
        runtime.count("journal: reminders postponed")
        runtime.log(
            "an actor's start is postponed, because the members that started it were lost; check "
            "whether its constructor, recovery or pre_start blocks the event loop or ends the "
            "process",
            str(self._name),
            level=logging.ERROR,
            members_lost=status.lost,
            delay_s=status.wait_s,
        )


async def record_due_attempts(work: PendingWork) -> bool:
    """Make the records of the next due rows durable. Return False if they are all postponed."""
    now = work.now()
    due, has_more = work.next_due()
    if not due:
        return True
    armed = [entry for entry in due if entry.has_timer]  # the others wait behind these
    if unknown := [entry for entry in armed if entry.retry_at <= now and not entry.is_known]:
        await work.look_up(unknown)
    for entry in armed:
        if entry.status.phase is Phase.ENDED:
            entry.open()  # its end must be durable too
    await work.writer.settled()
    return has_more or not all(entry.status.is_postponed for entry in armed)
