"""Decide when the next message of a persistent actor may start.

It waits in the mailbox for a begun command, for the replay of resting jobs, for backpressure, for
its receipt, or because an async handler must not act on events that are not durable yet. A fenced
instance is replaced at its next message.

Stored work, and the calls that it makes, wait in the background of the run queue, unless a caller
waits behind them.
"""

from __future__ import annotations

import functools
import inspect
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from itertools import chain
from typing import TYPE_CHECKING, Any

from node.actors.calls.addressed import Addressed
from node.actors.calls.posts import Post
from node.actors.mailbox import (
    ChildFailed,
    Delivery,
    SiblingFailed,
    Signal,
    StopMark,
    TimerTick,
)
from node.actors.pipe import Pipe
from node.actors.supervision import StopCause, StopReason
from node.actors.turns import BackgroundKey
from node.persistence.commits.transaction import StoredMessage
from node.persistence.instance.queries import OvertakingQueries
from node.persistence.receipts.keys import Receipts, valid_key_of
from node.persistence.work.begun import BegunEntry
from node.persistence.work.inbox import Inbox, keyed_content
from node.persistence.work.job.entry import JobEntry
from node.persistence.work.job.progress import Progress
from node.persistence.work.job.queues import Promotion
from node.persistence.work.job.resting_row import replay_jobs
from node.persistence.work.job.state_watch import WatchedPipe
from node.persistence.work.pending import MessageEntry
from node.persistence.work.reminders import ReminderEntry
from node.serialization.messages import KEYED, READ_ONLY

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

_URGENT = frozenset({StopMark, ChildFailed, SiblingFailed})
_FENCED_STAND_IN = StopReason(StopCause.HANDED_OVER, "it was a stand-in, and was fenced")


@dataclass(slots=True, eq=False, repr=False)
class Admission:
    """Holds what it has looked up for the waiting messages."""

    _executor: PersistentExecutor
    receipts: Receipts | None = None  # of this instance, from its first keyed message
    begun: BegunEntry | None = None  # while the actor has that row
    background_key: BackgroundKey = None  # of the item that was last considered
    is_awaited: bool = False  # a caller has found the actor busy, and it has been since
    _has_background_turn: bool = False
    _queries: OvertakingQueries | None = None
    _is_held: bool = False

    def admit(self, item: Any) -> bool:
        """Return whether the next item may start. If not, the cell gets another turn later."""
        executor = self._executor
        writer, client, kind = executor.writer, executor.persistence.client, type(item)
        claim = writer.claim
        assert claim is not None
        if kind in _URGENT:
            return True
        if claim.is_fenced:
            self.end_instance("it was fenced", writer.reclaim_delay_s)
            return False
        if writer.must_end:
            self.end_instance(writer.must_end, lambda: 0.0)
            return False
        if self.begun is not None:
            if not self._choose(self.begun):
                return False
            item = executor.cell.ensure_mailbox()[0]
            kind = type(item)
        if executor.reads is not None and executor.reads.serves(item):
            return True
        message = item.message if kind is Delivery or kind is TimerTick else item
        if kind is not Delivery:
            is_background = kind is Progress or isinstance(item, MessageEntry)
        else:
            is_background = item.asker is not None and item.asker.is_background
        self.background_key = (executor.cell.cls, type(message)) if is_background else None
        if is_background and self._yields():
            writer.pause()
            return False
        is_waiting = self._is_held
        if (work := executor.loaded_work) is not None and work.must_replay and not is_waiting:
            is_waiting = _may_change(item, message) and not replay_jobs(work)
        if not is_waiting and (claim.waiting or claim.sent):
            has_effects = claim.size > 0 or writer.holds_messages
            is_waiting = claim.is_full or (has_effects and self._may_await(type(message)))
        if not is_waiting and client.queue.is_full:
            is_waiting = True
            client.when_space(writer.resume)
        mailbox: Iterable[object] = executor.cell.mailbox or ()
        if not is_waiting and (type(message) is Post or kind is Progress):
            if kind is Delivery:
                inbox = executor.work.inbox = executor.work.inbox or Inbox(
                    client, writer, claim.head
                )
                is_waiting = not inbox.prepare(message, mailbox)
                item = message = keyed_content(message)
            else:
                message = item.message
                item = Delivery(message, None, item.asker, executor.cell.path)
            mailbox = chain([item], mailbox)
        elif not is_waiting and (kind is ReminderEntry or kind is TimerTick):
            call = item.method_call() if kind is ReminderEntry else message
            item = message = call if isinstance(call, Addressed) and valid_key_of(call) else None
            mailbox = chain([item], mailbox)
        if not is_waiting and type(message) in KEYED:
            receipts = self.receipts or self.ensure_receipts()
            is_waiting = not receipts.prepare(item, mailbox, writer.resume)
        if is_waiting:
            writer.pause()
            self.wake_queries()
        return not is_waiting

    def _yields(self) -> bool:
        """Return whether the next item must wait for a turn in the background, and ask for one."""
        cell = self._executor.cell
        runtime = cell.runtime
        if self.is_awaited or runtime.is_in_background or not runtime.turns:
            return False
        if not self._has_background_turn:
            self._has_background_turn = True
            runtime.resumptions.add(cell, self.background_key, self._take_background_turn)
        return True

    def _take_background_turn(self) -> None:
        self._has_background_turn = False
        if self._executor.writer.end_pause():
            self._executor.cell.turn()

    def hurry(self) -> None:
        """Leave the background until the mailbox is empty."""
        self.is_awaited = True
        if self.background_key is not None:
            self._executor.cell.runtime.resumptions.hurry(self._executor.cell, self.background_key)

    def _choose(self, begun: BegunEntry) -> bool:
        """Let only a begun command or a query start, and bring it to the head of the mailbox."""
        lifecycle, reason = self._executor.lifecycle, self._executor.lifecycle.stop_reason
        # Only an actor without a successor drains, and the stop timeout must be able to end that.
        if reason is not None and (lifecycle.hand_over is not None or begun.was_interrupted):
            begun.withdraw()
            lifecycle.begin_stop(reason)
            return False
        if not (may_start := begun.choose()):
            self._executor.writer.pause()  # each step of its row is a commit, which ends the pause
        return may_start

    def pause_for(self, delay_s: float) -> None:
        """Admit no message for a while."""
        writer = self._executor.writer

        def release() -> None:
            self._is_held = False
            writer.resume()

        self._is_held = True
        writer.cell.runtime.loop.call_later(delay_s, release)

    def ensure_receipts(self) -> Receipts:
        """Return `receipts`. The instance must have its claim."""
        if self.receipts is None:
            claim = self._executor.writer.claim
            assert claim is not None
            self.receipts = Receipts(self._executor.persistence.client, claim)
        return self.receipts

    def end_instance(self, why: str, delay_s: Callable[[], float]) -> None:
        """Leave the mailbox to another instance, here or elsewhere."""
        lifecycle = self._executor.lifecycle
        if lifecycle.stop_reason is not None and lifecycle.hand_over is not None:
            lifecycle.begin_stop(lifecycle.stop_reason)  # its successor handles the rest
        elif self._executor.writer.absence is not None:
            lifecycle.begin_stop(_FENCED_STAND_IN)
        else:
            lifecycle.replace(why, delay_s())

    def _may_await(self, kind: type) -> bool:
        executor = self._executor
        if kind is Pipe or kind is WatchedPipe or kind is ReminderEntry:
            return True
        if kind is Post:
            return False  # if its handler is async, `_after_commits` delays that
        if executor.cell.behaviour is not None:  # not cached, because it may refer to the instance
            return inspect.iscoroutinefunction(executor.cell.behaviour)
        return _is_async(executor.cell.handler_for(kind))

    def ask_waits(self, delivery: Delivery) -> None:
        """Serve a caller first, and let its query overtake a message that waits."""
        if not (self.is_awaited or delivery.asker is None or delivery.asker.is_background):
            self.hurry()
        if type(delivery.message) in READ_ONLY:
            queries = self._queries = self._queries or OvertakingQueries(self._executor)
            queries.add(type(delivery.message))
            if self.begun is not None:
                self._executor.writer.resume()

    def rest(self) -> None:
        """Free the receipts that were looked up."""
        if self.begun is not None:
            self.begun.end_if_passed()
        self.is_awaited = False
        self._queries = self._executor.writer.returned = None
        if self.receipts is not None:
            self.receipts.trim()

    def wake_queries(self) -> None:
        """Let the queries in the mailbox overtake, if they may."""
        if self._queries is not None:
            self._queries.wake()

    @property
    def is_overtaking(self) -> bool:
        """Whether a query runs while a handler is suspended."""
        return self._queries is not None and self._queries.is_overtaking

    def instance_ends(self) -> None:
        """Withdraw the lookups of an instance."""
        self.begun = None
        if self.receipts is not None:
            self.receipts.cancel()
            self.receipts = None


def _may_change(item: object, message: object) -> bool:
    """Whether it runs a command. A job that merely starts need not replay the others."""
    if isinstance(item, JobEntry | Promotion):
        return False
    is_handled = not isinstance(item, Signal) or isinstance(item, StoredMessage | TimerTick)
    return is_handled and type(message) not in READ_ONLY


@functools.lru_cache(maxsize=4096)
def _is_async(handler: object) -> bool:
    return inspect.iscoroutinefunction(handler)
