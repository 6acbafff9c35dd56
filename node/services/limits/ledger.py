"""The built-in entity that stores the tickets of one limit, and watches their holders.

No job has to give a permit back: the ledger keeps asking each holder whether it needs it. The same
question wakes a waiting step. It is repeated instead of stored, so an outage builds no backlog.
"""

import contextlib
import functools
from collections.abc import Callable
from dataclasses import replace
from math import inf
from typing import Any, NamedTuple

from node.actors.calls.ask import LocalAsk
from node.actors.calls.pending_call import start_ask
from node.errors import TenureError
from node.jobs.waiting.permits import NeedsPermit
from node.methods.actors import Entity
from node.methods.decorators import command, query
from node.methods.proxies import ref_of
from node.services.limits.bounds import DECLARED, TYPE_NAME, Bounds
from node.services.limits.deadlocks import Deadlocks
from node.services.limits.queue import Key, Override, Queue, Share, Ticket, Totals
from node.services.limits.status import Status
from node.storage.maps.contents import BYTES_MAX
from node.storage.maps.declaration import DurableMap
from node.storage.work.outbox import ref_at

CHECK_S = 10.0
FOLLOW_UP_S = 1.0  # after a grant
FOLLOW_UP_SOON_S = 0.1  # after a grant that replaces an unused one
FRESH_S = 15.0  # after a grant, within which an unused permit passes its turn on
GRANT_EVERY_S = 0.05  # at most, under a rate
ERASE_AFTER_S = 60.0  # so that a key in steady use is not erased between its steps
ROWS_BYTES_MAX = BYTES_MAX * 3 // 4  # for a new ticket; the rest lets the others change their rows


class Entry(NamedTuple):
    """The reply to a step, which may start after `delay_s` unless that is None."""

    is_granted: bool
    delay_s: float | None
    per_second: float | None = None
    tolerance: int = 1


class Ledger(Entity[Totals], name=TYPE_NAME, shard_count=16):
    """One limit. Its id is `NAME` or `NAME/KEY`."""

    __transient__ = ("_tolerance", "_deadlocks", "_granted_at")
    stand_in = True
    rows = DurableMap[Key, Ticket | Share | str]()

    def __init__(self, limit_id: str) -> None:
        self._name, _, self._key = limit_id.partition("/")
        self._tolerance = 1  # the most that a step has needed lately; see `Request.enter`
        self._deadlocks = Deadlocks()
        self._granted_at: dict[str, float] = {}  # by slot, for the unused permits

    def pre_start(self) -> None:
        """Apply this deploy's bounds, and repeat the wake-ups that a crash may have lost."""
        self.state.declared = DECLARED.get(self._name, self.state.declared)
        self._question_holders()
        self._tenure_executor.persistence.limits[self] = None

    def post_stop(self, reason: object) -> None:
        """Leave the member's reports."""
        self._tenure_executor.persistence.limits.pop(self, None)

    @command
    def enter(
        self, ticket: Ticket, bounds: Bounds, inherited: Override, is_resumed: bool, tolerance: int
    ) -> Entry:
        """Queue a step, or let it start.

        A step that `is_resumed` continues after a wait within it, which is not another start.
        """
        self.state.declared = DECLARED.get(self._name, bounds)
        self.state.inherited = inherited
        self._tolerance = max(self._tolerance, tolerance)
        queue = self._queue()
        has_place = queue.has_place_for(ticket) and self.rows._table().size < ROWS_BYTES_MAX
        if not has_place and queue.get(ticket.slot) is None:
            # The step needs no other reply, because every waiting step asks again at times.
            self._warn("the queue of a limit is full, so further steps wait longer")
            return Entry(False, None)
        queue.add(ticket)
        self._grant(caller=ticket.slot)
        ticket = queue.get(ticket.slot) or ticket
        if is_resumed and ticket.is_used:
            return Entry(True, 0.0)
        return Entry(
            ticket.is_granted, queue.start(ticket), queue.bounds.per_second, self._tolerance
        )

    @command
    def leave(self, slot: str, token: int, keeps_place: bool = False) -> None:
        """Free a step's permit or place, unless the step has entered again since."""
        queue = self._queue()
        if (ticket := queue.get(slot)) and ticket.token == token:
            is_wasted = self._is_fresh(ticket) and not keeps_place
            self._granted_at.pop(slot, None)
            if keeps_place:
                queue.put_back(ticket)
            elif is_wasted:
                queue.withdraw(ticket)
            else:
                queue.remove(ticket)
            self._grant()
            # A deploy that has renamed this step has also renamed those behind it.
            if is_wasted and not self.context.timers.is_active("soon"):
                self.context.timers.once("soon", FOLLOW_UP_SOON_S, self.follow_up.message())

    @command
    def defer(self, slot: str, token: int) -> None:
        """Free the permit of a step that is held back. It has its place again when it enters."""
        queue = self._queue()
        if (ticket := queue.get(slot)) and ticket.token == token and ticket.is_granted:
            self._granted_at.pop(slot, None)
            queue.defer(ticket)
            self._grant()

    @command
    def doubt(self, slot: str) -> None:
        """Ask now whether a step still needs its ticket."""
        if ticket := self._queue().get(slot):
            self._question(ticket)

    @command
    def check(self) -> None:
        """Question all holders, and take back the permits that stay unused."""
        self._tolerance = max(1, self._tolerance // 2)
        self._queue().revoke_unused()
        self._question_holders()
        self._check_for_deadlock()
        for ticket in self._queue().next_aside():
            self._question(ticket)
        if self._key:  # while it is paused, no step enters with a newer override
            parent = self.context.entities(Ledger)[self._name]
            self._ask(lambda: ref_of(parent), parent.override.message(), self.inherit.message)

    @command
    def follow_up(self) -> None:
        """Question the woken steps that have not entered, as a deploy may have changed them."""
        for ticket in self._queue().tickets("granted"):
            if not ticket.is_used:
                self._question(ticket)

    @command
    def inherit(self, override: Override) -> None:
        """Apply the override of `NAME` to this `NAME/KEY`."""
        self.state.inherited = override
        self._grant()

    @command
    def advance(self) -> None:
        """Grant the permits that have become due, or erase a key that has nothing to remember."""
        if self._key and self._is_idle() and self._queue().next_start_s() <= 0:
            self.erase()
        else:
            self._grant()

    @command
    def change(self, action: str, bounds: Bounds) -> Status:
        """Apply an operator's `set`, `reset`, `pause` or `resume`."""
        old = self.state.override
        if action in ("pause", "resume"):
            self.state.override = replace(old, is_paused=action == "pause")
        else:
            kept = old.bounds if action == "set" else Bounds()
            self.state.override = replace(old, bounds=replace(kept, **bounds.given()))
        self._grant()
        return self.status.inline()

    @query
    def override(self) -> Override:
        """Return what the keys of this limit inherit."""
        return self.state.override

    @query
    def status(self) -> Status:
        """Return what operators see."""
        queue, state = self._queue(), self.state
        return Status(
            name=self.context.entity_id,
            running=state.running,
            waiting=state.waiting,
            oldest_s=queue.oldest_s(),
            bounds=queue.bounds.given(),
            overridden=tuple(queue.overridden),
            is_paused=queue.is_paused,
        )

    @query
    def stalled_s(self) -> float:
        """See `Queue.stalled_s`."""
        return self._queue().stalled_s()

    def _is_idle(self) -> bool:
        return not (self.state.running or self.state.waiting or self.state.override != Override())

    def _is_fresh(self, ticket: Ticket) -> bool:
        """Return whether a permit is unused, and was first seen so less than `FRESH_S` ago."""
        if ticket.is_used or not ticket.is_granted:
            self._granted_at.pop(ticket.slot, None)
            return False
        now = self.context._cell.runtime.clock()
        return now - self._granted_at.setdefault(ticket.slot, now) < FRESH_S

    def _warn(self, text: str) -> None:
        cell = self.context._cell
        cell.runtime.log(text, cell.path, limit=self.context.entity_id, waiting=self.state.waiting)

    def _now(self) -> float:
        return self.context._cell.runtime.wall_clock()

    def _queue(self) -> Queue:
        return Queue(self.state, self.rows, self._now())

    def _grant(self, caller: str = "") -> None:
        # A plain slice fits about one request, and the next follows all the actors of a burst.
        self.context._cell.runtime.lengthen_slice()
        queue = self._queue()
        for ticket in queue.grant():
            if ticket.slot != caller:
                self._question(ticket)
                if not self.context.timers.is_active("follow up"):
                    self.context.timers.once("follow up", FOLLOW_UP_S, self.follow_up.message())
        if (delay_s := queue.next_grant_s()) < inf:
            self.context.timers.once("advance", max(delay_s, GRANT_EVERY_S), self.advance.message())
        # The reminder starts a busy or changed limit on its next host. The checks have a timer,
        # because an operator can hold reminders.
        if self._is_idle():
            self.reminders.cancel("start")
            self.context.timers.cancel("check")
            if self._key and not self.reminders.is_active("erase"):
                delay_s = ERASE_AFTER_S + max(0.0, queue.next_start_s())
                self.reminders.once("erase", delay_s, self.advance.message())
            return
        if not self.reminders.is_active("start"):
            self.reminders.cancel("erase")
            self.reminders.every("start", CHECK_S, self.advance.message())
        if not self.context.timers.is_active("check"):
            self.context.timers.every("check", CHECK_S, self.check.message())

    def _check_for_deadlock(self) -> None:
        """Judge the holders by their replies so far, and ask them for the next check."""
        runtime = self.context._cell.runtime
        groups = self._queue().bottlenecks()
        slots, now = [frozenset(each.slot for each in group) for group in groups], runtime.clock()
        if self._deadlocks.has_new(slots, now):
            self._warn(
                f"the limit {self._name!r} may be deadlocked: for a minute, the steps that hold "
                f"its permits have all waited for another permit or for a job. That is harmless "
                f"if they await long child jobs that need no permit of this limit; otherwise move "
                f"those waits out of the limited step"
            )
        for ticket in {each.slot: each for group in groups for each in group}.values():
            self._ask(
                functools.partial(ref_at, runtime, ticket.path, ticket.directions),
                NeedsPermit(ticket.row_key, ticket.wait, True, unless_blocked=True),
                functools.partial(self._deadlocks.note, ticket.slot, now),
            )

    def _question_holders(self) -> None:
        for ticket in self._queue().tickets("granted"):
            self._question(ticket)
        self._grant()

    def _question(self, ticket: Ticket) -> None:
        """Ask a job beside this commit. That is safe, because only `enter` lets a step start."""
        runtime = self.context._cell.runtime
        leave = self.leave.message(ticket.slot, ticket.token)
        defer = self.defer.message(ticket.slot, ticket.token)
        is_granted = ticket.is_granted or ticket.aside > 0
        is_fresh = self._is_fresh(ticket)
        self._ask(
            lambda: ref_at(runtime, ticket.path, ticket.directions),
            NeedsPermit(ticket.row_key, ticket.wait, is_granted, is_fresh=is_fresh, may_defer=True),
            {False: leave, None: defer}.get,
        )

    def _ask(self, find: Callable[[], Any], question: Any, react: Callable[[Any], Any]) -> None:
        """Ask without waiting, and handle the message that `react` makes of a reply, if any."""
        runtime = self.context._cell.runtime
        own = self.context.self

        def replied(ask: LocalAsk) -> None:
            if ask.error is None and (reaction := react(ask.value)):
                own.tell(reaction)

        def send() -> None:
            with contextlib.suppress(TenureError):  # no member hosts the job's type at present
                start_ask(runtime, find(), question, CHECK_S, replied)

        runtime.loop.call_soon(send, context=runtime.context.copy())
