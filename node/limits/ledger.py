"""The built-in entity that stores the tickets of one limit, and watches their holders.

No job has to give a permit back: the ledger keeps asking each holder whether it needs it. The same
question wakes a waiting step. It is repeated instead of stored, so an outage builds no backlog.
"""

from __future__ import annotations

import contextlib
from dataclasses import replace
from math import inf
from typing import Any, NamedTuple

from node.actors.calls.ask import LocalAsk
from node.actors.calls.pending_call import start_ask
from node.errors import TenureError
from node.limits.bounds import DECLARED, TYPE_NAME, Bounds
from node.limits.queue import Key, Queue, Share, Ticket, Totals
from node.limits.status import Status
from node.methods.actors import Entity
from node.methods.decorators import command, query
from node.persistence.state.maps.declaration import DurableMap
from node.persistence.work.job.permits import NeedsPermit
from node.persistence.work.outbox import ref_at

CHECK_S = 10.0
GRANT_EVERY_S = 0.05  # at most, under a rate


class Entry(NamedTuple):
    """The reply to a step, which may start after `delay_s` unless that is None."""

    is_granted: bool
    delay_s: float | None
    per_second: float | None = None


class Ledger(Entity[Totals], name=TYPE_NAME, shard_count=16):
    """One limit. Its id is `NAME` or `NAME/KEY`."""

    stand_in = True
    rows = DurableMap[Key, Ticket | Share | str]()

    def __init__(self, limit_id: str) -> None:
        self._name = limit_id.partition("/")[0]

    def pre_start(self) -> None:
        """Apply this deploy's bounds, and repeat the wake-ups that a crash may have lost."""
        self.state.declared = DECLARED.get(self._name, self.state.declared)
        self._question_holders()
        self._tenure_executor.persistence.limits[self] = self.status.inline

    def post_stop(self, reason: object) -> None:
        """Leave the member's reports."""
        self._tenure_executor.persistence.limits.pop(self, None)

    @command
    def enter(self, ticket: Ticket, bounds: Bounds, is_resumed: bool) -> Entry:
        """Queue a step, or let it start.

        A step that `is_resumed` continues after a wait within it, which is not another start.
        """
        self.state.declared = DECLARED.get(self._name, bounds)
        queue = self._queue()
        queue.add(ticket)
        self._grant(caller=ticket.slot)
        ticket = queue.get(ticket.slot) or ticket
        if is_resumed and ticket.is_used:
            return Entry(True, 0.0)
        return Entry(ticket.is_granted, queue.start(ticket), queue.bounds.per_second)

    @command
    def leave(self, slot: str, token: int, keeps_place: bool = False) -> None:
        """Free a step's permit or place, unless the step has entered again since."""
        queue = self._queue()
        if (ticket := queue.get(slot)) and ticket.token == token:
            (queue.put_back if keeps_place else queue.remove)(ticket)
            self._grant()

    @command
    def doubt(self, slot: str) -> None:
        """Ask now whether a step still needs its ticket."""
        if ticket := self._queue().get(slot):
            self._question(ticket)

    @command
    def check(self) -> None:
        """Question all holders, and take back the permits that stay unused."""
        self._queue().revoke_unused()
        self._question_holders()

    @command
    def advance(self) -> None:
        """Grant the permits that have become due."""
        self._grant()

    @command
    def change(self, action: str, bounds: Bounds) -> Status:
        """Apply an operator's `set`, `reset`, `pause` or `resume`."""
        if action in ("pause", "resume"):
            self.state.is_paused = action == "pause"
        else:
            given: dict[str, Any] = bounds.given()
            self.state.override = replace(self.state.override, **given) if given else Bounds()
        self._grant()
        return self.status.inline()

    @query
    def status(self) -> Status:
        """Return what operators see."""
        queue, state = self._queue(), self.state
        ages = (self._now() - each.since for each in queue.tickets("age", limit=1))
        return Status(
            name=self.context.entity_id,
            running=state.running,
            waiting=state.waiting,
            oldest_s=max(0.0, next(ages, 0.0)),
            bounds=queue.bounds.given(),
            overridden=tuple(state.override.given()),
            is_paused=state.is_paused,
        )

    def _now(self) -> float:
        return self.context._cell.runtime.wall_clock()

    def _queue(self) -> Queue:
        return Queue(self.state, self.rows, self._now())

    def _grant(self, caller: str = "") -> None:
        queue, state = self._queue(), self.state
        for ticket in queue.grant():
            if ticket.slot != caller:
                self._question(ticket)
        if (delay_s := queue.next_grant_s()) < inf:
            self.context.timers.once("advance", max(delay_s, GRANT_EVERY_S), self.advance.message())
        # The reminder starts a busy or changed limit on its next host. The checks have a timer,
        # because an operator can hold reminders.
        if not (state.running or state.waiting or state.is_paused or state.override.given()):
            self.reminders.cancel("start")
            self.context.timers.cancel("check")
            return
        if not self.reminders.is_active("start"):
            self.reminders.every("start", CHECK_S, self.advance.message())
        if not self.context.timers.is_active("check"):
            self.context.timers.every("check", CHECK_S, self.check.message())

    def _question_holders(self) -> None:
        for ticket in self._queue().tickets("granted"):
            self._question(ticket)
        self._grant()

    def _question(self, ticket: Ticket) -> None:
        """Ask a job beside this commit. That is safe, because only `enter` lets a step start."""
        runtime, own = self.context._cell.runtime, self.context.self
        question = NeedsPermit(ticket.row_key, ticket.wait, ticket.is_granted)

        def replied(ask: LocalAsk) -> None:
            if ask.error is None and not ask.value:
                own.tell(self.leave.message(ticket.slot, ticket.token))

        def send() -> None:
            with contextlib.suppress(TenureError):  # no member hosts the job's type at present
                holder = ref_at(runtime, ticket.path, ticket.directions)
                start_ask(runtime, holder, question, CHECK_S, replied)

        runtime.loop.call_soon(send, context=runtime.context.copy())
