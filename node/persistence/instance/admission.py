"""Decide when the next message of a persistent actor may start.

`Admission.admit` asks the questions in order, and the package's overview lists them. A message that
must wait stays at the head of the mailbox, and the writer is *paused*. Whatever ends the wait
resumes the writer, and all questions are then asked again.

Stored work, and the calls that it makes, wait in the background of the run queue, unless a caller
waits behind them.
"""

from __future__ import annotations

import functools
import inspect
from collections.abc import Callable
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
from node.jobs.actor_work import ActorWork
from node.jobs.api import JobEnded
from node.jobs.entry import JobEntry
from node.jobs.mistakes.state_watch import JobPipe, WatchedPipe
from node.jobs.queues import Promotion
from node.jobs.steps.progress import Progress
from node.jobs.waiting.resting_row import replay_jobs
from node.persistence.instance.queries import OvertakingQueries
from node.serialization.messages import KEYED, READ_ONLY
from node.storage.commits.client import Claim
from node.storage.commits.transaction import StoredMessage
from node.storage.receipts.keys import Receipts, valid_key_of
from node.storage.work.begun import BegunEntry
from node.storage.work.inbox import Inbox, keyed_content
from node.storage.work.pending import MessageEntry
from node.storage.work.reminders import ReminderEntry

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

_URGENT = frozenset({StopMark, ChildFailed, SiblingFailed})
_ENVELOPES = frozenset({Delivery, TimerTick})
_FENCED_STAND_IN = StopReason(StopCause.HANDED_OVER, "it was a stand-in, and was fenced")


@dataclass(slots=True, eq=False, repr=False)
class Admission:
    """Guards one actor's mailbox, and holds what it has looked up for the waiting messages."""

    _executor: PersistentExecutor
    # The instance's receipts are created for its first keyed message.
    receipts: Receipts | None = None
    # This is the row of the actor's begun command, while it has one.
    begun: BegunEntry | None = None
    # The item that was last considered has this key in the run queue, if it is background work.
    background_key: BackgroundKey = None
    # A caller has found the actor busy, and the mailbox has not been empty since.
    is_awaited: bool = False
    # The actor has asked for a turn in the background, which has yet to come.
    _has_background_turn: bool = False
    # This exists from the first query that has to wait until the mailbox is empty.
    _queries: OvertakingQueries | None = None
    # The delay of `pause_for` has not passed yet.
    _is_held: bool = False

    def admit(self, item: Any) -> bool:
        """Return whether the next item may start. If not, the cell gets another turn later."""
        executor = self._executor
        writer = executor.writer
        claim = writer.claim
        assert claim is not None
        if type(item) in _URGENT:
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
        if executor.reads is not None and executor.reads.serves(item):
            return True
        message = item.message if type(item) in _ENVELOPES else item
        if self._waits_in_background(item, message):
            writer.pause()
            return False
        if self._must_wait(item, message, claim) or not self._knows_if_repeated(item, message):
            writer.pause()
            self.wake_queries()
            return False
        return True

    # Backpressure, and what must precede a message

    def _must_wait(self, item: object, message: object, claim: Claim) -> bool:
        """Return whether a pause, a replay of jobs or unconfirmed commits delay the message."""
        if self._is_held:
            return True
        executor = self._executor
        work = executor.loaded_work
        if work is not None and _waits_for_replay(work, item, message):
            return True
        if (claim.waiting or claim.sent) and self._waits_for_own_commits(message, claim):
            return True
        client = executor.persistence.client
        if client.queue.is_full:
            client.when_space(executor.writer.resume)
            return True
        return False

    def _waits_for_own_commits(self, message: object, claim: Claim) -> bool:
        """Return whether the actor's unconfirmed commits delay the message."""
        if claim.is_full:
            return True
        # An async handler acts before it commits. It could reveal changes that are not durable
        # yet, or overtake the messages that are held for them.
        has_effects = claim.size > 0 or self._executor.writer.holds_messages
        return has_effects and self._may_await(type(message))

    def _may_await(self, kind: type) -> bool:
        """Return whether the handler of this kind of message is async, or could be."""
        executor = self._executor
        if kind is Pipe or kind is ReminderEntry:
            return True
        if kind is JobPipe or kind is WatchedPipe:
            # A handler of `JobEnded` follows at once. Even a plain one can have an outside effect
            # or end the process, and a crash would then repeat it for every unconfirmed end.
            return executor.cell.handler_for(JobEnded) is not None
        if kind is Post:
            # If its handler turns out to be async, `Running._after_commits` delays that.
            return False
        if executor.cell.behaviour is not None:
            # A behaviour may refer to the instance, which the cache would keep alive.
            return inspect.iscoroutinefunction(executor.cell.behaviour)
        return _is_async(executor.cell.handler_for(kind))

    def _choose(self, begun: BegunEntry) -> bool:
        """Let only a begun command or a query start, and bring it to the head of the mailbox."""
        lifecycle = self._executor.lifecycle
        reason = lifecycle.stop_reason
        # Only an actor without a successor drains, and the stop timeout must be able to end that.
        if reason is not None and (lifecycle.hand_over is not None or begun.was_interrupted):
            begun.withdraw()
            lifecycle.begin_stop(reason)
            return False
        if begun.choose():
            return True
        # Each step of the begun command's row is a commit, which ends this pause.
        self._executor.writer.pause()
        return False

    def pause_for(self, delay_s: float) -> None:
        """Admit no message for a while. Only a test's interruption of a handler asks for this."""
        writer = self._executor.writer

        def release() -> None:
            self._is_held = False
            writer.resume()

        self._is_held = True
        writer.cell.runtime.loop.call_later(delay_s, release)

    # Repeats

    def _knows_if_repeated(self, item: Any, message: Any) -> bool:
        """Return whether the records that would reveal a repeat are loaded. If not, load them."""
        kind = type(item)
        if kind is Delivery:
            if type(message) is Post:
                return self._knows_post(message)
        elif kind is Progress:
            delivery = Delivery(item.message, None, item.asker, self._executor.cell.path)
            return self._knows_content(delivery, item.message)
        elif kind is ReminderEntry:
            return self._knows_scheduled_call(item.method_call())
        elif kind is TimerTick:
            return self._knows_scheduled_call(message)
        if type(message) not in KEYED:
            return True
        executor = self._executor
        receipts = self.receipts or self.ensure_receipts()
        return receipts.prepare(item, executor.cell.mailbox or (), executor.writer.resume)

    def _knows_post(self, post: Post) -> bool:
        """A message from an outbox can be a repeat by its number, or by its content's key."""
        if not self._ensure_inbox().prepare(post, self._executor.cell.mailbox or ()):
            return False
        content = keyed_content(post)
        return self._knows_content(content, content)

    def _knows_scheduled_call(self, call: object) -> bool:
        """A reminder or a timer has a key only in the call of a method."""
        if not (isinstance(call, Addressed) and valid_key_of(call)):
            return True
        return self._knows_content(call, call)

    def _knows_content(self, content: object, message: object) -> bool:
        """Look up the key of an item's content, which a search of the mailbox would not find."""
        if type(message) not in KEYED:
            return True
        executor = self._executor
        waiting = chain([content], executor.cell.mailbox or ())
        return self.ensure_receipts().prepare(content, waiting, executor.writer.resume)

    def ensure_receipts(self) -> Receipts:
        """Return `receipts`. The instance must have its claim."""
        if self.receipts is None:
            claim = self._executor.writer.claim
            assert claim is not None
            self.receipts = Receipts(self._executor.persistence.client, claim)
        return self.receipts

    def _ensure_inbox(self) -> Inbox:
        executor = self._executor
        work = executor.work
        if work.inbox is None:
            claim = executor.writer.claim
            assert claim is not None
            work.inbox = Inbox(executor.persistence.client, executor.writer, claim.head)
        return work.inbox

    # The background

    def _waits_in_background(self, item: object, message: object) -> bool:
        """Return whether the item must wait for a turn in the background, and ask for one."""
        if type(item) is Delivery:
            is_background = item.asker is not None and item.asker.is_background
        else:
            is_background = type(item) is Progress or isinstance(item, MessageEntry)
        if not is_background:
            self.background_key = None
            return False
        cell = self._executor.cell
        runtime = cell.runtime
        self.background_key = (cell.cls, type(message))
        if self.is_awaited or runtime.is_in_background or not runtime.turns:
            return False
        if not self._has_background_turn:
            self._has_background_turn = True
            runtime.resumptions.add(cell, self.background_key, self._take_background_turn)
        return True

    def _take_background_turn(self) -> None:
        self._has_background_turn = False
        if self._executor.writer.end_pause():
            cell = self._executor.cell
            cell.runtime.running_turn = cell.turn  # the background's own turn names no actor
            cell.turn()

    def hurry(self) -> None:
        """Leave the background until the mailbox is empty."""
        self.is_awaited = True
        if self.background_key is not None:
            self._executor.cell.runtime.resumptions.hurry(self._executor.cell, self.background_key)

    # Callers that wait

    def ask_waits(self, delivery: Delivery) -> None:
        """Serve a caller first, and let its query overtake a message that waits."""
        is_foreground = delivery.asker is not None and not delivery.asker.is_background
        if is_foreground and not self.is_awaited:
            self.hurry()
        if type(delivery.message) not in READ_ONLY:
            return
        if self._queries is None:
            self._queries = OvertakingQueries(self._executor)
        self._queries.add(type(delivery.message))
        if self.begun is not None:
            self._executor.writer.resume()

    def wake_queries(self) -> None:
        """Let the queries in the mailbox overtake, if they may."""
        if self._queries is not None:
            self._queries.wake()

    @property
    def is_overtaking(self) -> bool:
        """Whether a query runs while a handler is suspended."""
        return self._queries is not None and self._queries.is_overtaking

    # The end of a busy period, or of an instance

    def rest(self) -> None:
        """Free what was kept for waiting messages, because the mailbox is empty."""
        if self.begun is not None:
            self.begun.end_if_passed()
        self.is_awaited = False
        self._queries = None
        self._executor.writer.returned = None
        if self.receipts is not None:
            self.receipts.trim()

    def end_instance(self, why: str, delay_s: Callable[[], float]) -> None:
        """Leave the mailbox to another instance, here or elsewhere."""
        lifecycle = self._executor.lifecycle
        if lifecycle.stop_reason is not None and lifecycle.hand_over is not None:
            # The actor is moving anyway, and its successor handles the rest.
            lifecycle.begin_stop(lifecycle.stop_reason)
        elif self._executor.writer.absence is not None:
            lifecycle.begin_stop(_FENCED_STAND_IN)
        else:
            lifecycle.replace(why, delay_s())

    def instance_ends(self) -> None:
        """Withdraw the lookups of an instance."""
        self.begun = None
        if self.receipts is not None:
            self.receipts.cancel()
            self.receipts = None


def _waits_for_replay(work: ActorWork, item: object, message: object) -> bool:
    """Replay the resting jobs before a command, and return whether one is not at its wait yet."""
    if not (work.must_replay and _may_change(item, message)):
        return False
    return not replay_jobs(work)


def _may_change(item: object, message: object) -> bool:
    """Return whether the item runs a command. A job that only starts need not replay the others."""
    if isinstance(item, JobEntry | Promotion):
        return False
    is_handled = not isinstance(item, Signal) or isinstance(item, StoredMessage | TimerTick)
    return is_handled and type(message) not in READ_ONLY


@functools.lru_cache(maxsize=4096)
def _is_async(handler: object) -> bool:
    return inspect.iscoroutinefunction(handler)
