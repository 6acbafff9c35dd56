"""One actor's side of its stream: its claim, its unconfirmed commits, and its waits for them."""

import asyncio
import weakref
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from lease.backoff import doubled_s
from node.actors.cell import Cell
from node.actors.interfaces import Absence
from node.actors.mailbox import Signal
from node.actors.parts import State
from node.errors import AuthorityLostError
from node.journal.store import Head
from node.storage.commits.client import Claim, JournalClient
from node.storage.commits.doubts import mark_first_commit
from node.storage.commits.queue import Stream
from node.storage.commits.repeats import Repeats
from node.storage.commits.transaction import Transaction

RECLAIM_S, RECLAIM_MAX_S = 0.05, 2.0  # the backoff between claims of a contested stream
RECLAIM_STAND_IN_MAX_S = 0.5  # callers wait this long if the other writer has just yielded
CONTESTED_S = 10.0  # fencing events closer than this count as one contest
YIELDS_MAX = 2  # one commit is in flight, and the next has all that waited
_WAKE = Signal()  # makes a fenced actor claim its stream again without a message
_FENCED = "another writer has claimed or erased its stream"
_WENT_BACK = "the journal went back, and has lost commits that it had confirmed"
_STOPPED = "it stopped before the journal confirmed its commits"


@dataclass(slots=True, eq=False, repr=False)
class StreamWriter:
    """Submits an actor's transactions and releases their output. It outlives the instances."""

    _client: JournalClient
    cell: Cell  # a weak proxy once it has stopped
    claim: Claim | None = None  # from a recovery until that instance's commits have settled
    holds_messages: bool = False  # an unconfirmed commit has effects
    has_stand_ins: bool = False  # its type has them, so a fence must lose no message
    absence: Absence | None = None  # of its host, if it is a stand-in
    must_end: str = ""  # the reason given to `end_soon`
    repeats: Repeats | None = None  # from the first fence, with `has_stand_ins`
    # The messages that have returned to the mailbox, each with the execution that it had.
    returned: list[tuple[object, Any]] | None = None
    _checked: list[object] | None = None  # the queries of `open` that have not run, newest first
    _yielding: list[Callable[[], None]] | None = None  # see `in_turn`
    _is_doubted: bool = False
    _is_paused: bool = False  # the next message waits, and the cell is owed a turn
    _on_settled: Callable[[], None] | None = None
    _progress_at: float = 0.0  # the start of the current wait for the journal
    _timer: asyncio.TimerHandle | None = None  # set by the first `limit_waits`, and never cleared
    _fences: tuple[int, float] = (0, 0.0)  # their number in this contest, and the last one's time

    def open(self, head: Head, queries: Sequence[object] = ()) -> None:
        """Start writing under a new claim.

        `queries` led the mailbox when the claim was sent. The state was current at the claim, which
        lies between their arrival and their replies, so those need no further check.
        """
        self._checked = list(reversed(queries)) or None
        self.claim = Stream(head, self)
        self.must_end = ""

    @property
    def is_settled(self) -> bool:
        """Whether no commit is unconfirmed."""
        return self.claim is None or self.claim.is_settled

    @property
    def is_blocked(self) -> bool:
        """Whether a commit or the next message is waiting for the journal."""
        return self._is_paused or not self.is_settled

    @property
    def is_paused(self) -> bool:
        """Whether the next message is waiting for the journal."""
        return self._is_paused

    @property
    def was_fenced(self) -> bool:
        """Whether an earlier instance was replaced because it had lost its claim."""
        return self._fences[0] > 0

    @property
    def is_awaited(self) -> bool:
        """Whether the actor is waiting for its commits, so that a further one would delay it."""
        return (self._is_paused or self._on_settled is not None) and not self.is_settled

    def submit(self, transaction: Transaction) -> None:
        """Queue a transaction, or abandon it if the claim is known to be lost."""
        if (self._checked and self._was_checked(transaction)) or transaction.is_from_memory:
            transaction.release()
            return
        claim, tracer, asker = self.claim, transaction.runtime.tracer, transaction.asker
        if tracer is not None and asker is not None and asker.trace is not None:
            transaction.end_span = tracer.commit(asker, len(transaction.events))
        if claim is None or claim.is_fenced:
            if self._keep_repeats([transaction], is_sent=False):
                self._abandon(transaction, _FENCED)
            return
        if self.absence is not None:
            mark_first_commit(claim, transaction)
        if transaction.actions:
            self.holds_messages = True
        if not (claim.waiting or claim.sent):
            self._progress_at = self._client.runtime.looked_at
        self._client.commit(claim, transaction)

    def _was_checked(self, transaction: Transaction) -> bool:
        """Return whether this only replies to the next of `_checked`. Anything else ends those."""
        checked, self._checked = self._checked, None
        claim = self.claim
        if not checked or transaction.item is not checked.pop():
            return False
        if claim is None or claim.is_fenced or not claim.is_settled:
            return False
        if transaction.size or transaction.actions:
            return False
        self._checked = checked or None
        return True

    def in_turn(self, write: Callable[[], None], yields: int = YIELDS_MAX) -> None:
        """Call `write` soon, but after the turn of a message that waits for all commits.

        A steady flow of commits beside the mailbox would otherwise keep that message waiting.
        """

        def attempt() -> None:
            if not (yields and self.is_awaited):
                write()
                return
            self._yielding = self._yielding or []
            self._yielding.append(lambda: self.in_turn(write, yields - 1))

        self._client.runtime.ready(attempt)

    def note_return(self, message: object, execution: object) -> None:
        """Let the next run of a message continue its execution."""
        self.returned = self.returned or []
        self.returned.append((message, execution))

    def check_claim(self, then: Callable[[], None]) -> None:
        """Call back after the earlier commits and a check of the claim, if that succeeds."""
        check = Transaction(self.cell)
        check.emit(then)
        self.submit(check)

    def confirm(self, transaction: Transaction) -> asyncio.Future[bool]:
        """Submit a transaction. The future, which must be shielded, says whether it is durable."""
        is_durable: asyncio.Future[bool] = self._client.runtime.loop.create_future()
        transaction.emit(lambda: is_durable.set_result(True), lambda: is_durable.set_result(False))
        self.submit(transaction)
        return is_durable

    def end_soon(self, why: str = "its jobs need contact, which is about to end") -> None:
        """Have the instance replaced after its current message, without losing a commit."""
        if self.claim is not None:
            self.must_end = why
            self.cell.push(_WAKE)

    def doubt_claim(self) -> None:
        """Replace the instance if it is fenced. One that is recovering may be so already."""
        self._is_doubted = True
        if self.claim is not None and self.cell.state is State.RUNNING:
            self.check_if_doubted()

    def check_if_doubted(self) -> None:
        """Make the check that `doubt_claim` has asked for."""
        if self._is_doubted:
            self._is_doubted = False
            self.check_claim(lambda: None)

    def finished(self, changes: Sequence[Transaction], *, is_durable: bool) -> None:
        """Release the output of confirmed transactions, or discard that of fenced ones."""
        if is_durable:
            for transaction in changes:
                transaction.release()
        elif self.has_stand_ins:  # that is routine, and the others come again or get an error
            for transaction in self._keep_repeats(changes, is_sent=True):
                self._abandon(transaction, _FENCED)
        else:
            self._discard(changes, _FENCED)
        self._advance()

    def _keep_repeats(
        self, fenced: Sequence[Transaction], *, is_sent: bool
    ) -> Sequence[Transaction]:
        """Keep the messages that the next instance handles again, and return the others."""
        if not self.has_stand_ins or self.claim is None:
            return fenced
        self.repeats = self.repeats or Repeats()
        others = self.repeats.take(fenced, self.claim.doubts if is_sent else 0)
        for each in fenced:
            if each.to_repeat is not None and each not in others:
                self.note_return(each.to_repeat, each.execution)
        if self.absence is not None or len(others) < len(fenced):
            self.cell.push(_WAKE)
        return others

    def went_back(self, changes: Sequence[Transaction] = ()) -> None:
        """Give up the claim, discard `changes` and any other unconfirmed ones, and recover."""
        assert self.claim is not None
        self._discard([*changes, *self._client.give_up(self.claim)], _WENT_BACK)
        self.cell.push(_WAKE)  # the journal may have work that this instance took for finished
        self._advance()

    def give_up(self, why: str = _STOPPED) -> None:
        """Treat the claim as lost, and fail the messages whose commits are not confirmed."""
        if self.claim is not None:
            self._discard(self._client.give_up(self.claim), why)
            self._advance()

    def _advance(self) -> None:
        if self._is_paused:
            self.resume()
        claim = self.claim
        if self._yielding is not None:
            retries, self._yielding = self._yielding, None
            for retry in retries:
                retry()
        if claim is not None and (claim.waiting or claim.sent):
            self._progress_at = self._client.runtime.clock()
            return
        self.holds_messages = False
        if self._on_settled is not None:
            settled, self._on_settled = self._on_settled, None
            settled()

    def _discard(self, changes: Sequence[Transaction], why: str) -> None:
        if changes:
            text = f"a persistent actor dropped unconfirmed messages: {why}"
            self._client.runtime.log(text, self.cell.path, messages=len(changes))
        for transaction in changes:
            self._abandon(transaction, why)

    def _abandon(self, transaction: Transaction, why: str) -> None:
        if transaction.actions:
            self.cell.push(_WAKE)  # the actor may have relied on them to continue its work
        text = (
            f"{self.cell.path}: {why}, so this message may or may not have taken effect; repeat it "
            f"only if it has an idempotency key or is safe to repeat"
        )
        transaction.abandon(AuthorityLostError(text))

    def pause(self) -> None:
        """Record that the next message has to wait. A finished commit resumes the actor."""
        if self.is_settled:
            self._progress_at = self._client.runtime.clock()
        self._is_paused = True

    def resume(self) -> None:
        """Give a paused actor another turn."""
        if self._is_paused:
            self._is_paused = False
            self._client.runtime.ready(self.cell.turn)

    def end_pause(self) -> bool:
        """Return whether the actor was paused. The caller then owes it a turn."""
        was_paused, self._is_paused = self._is_paused, False
        return was_paused

    async def settled(self) -> None:
        """Wait until `when_settled` would call back."""
        settled = self.cell.runtime.loop.create_future()
        self.when_settled(lambda: None if settled.done() else settled.set_result(None))
        await settled

    def when_settled(self, callback: Callable[[], None]) -> None:
        """Call back once no commit is unconfirmed. This cancels a pause and any earlier
        callback."""
        self._is_paused = False
        self._on_settled = callback
        if self.is_settled:
            self._advance()

    def reclaim_delay_s(self) -> float:
        """Return how long to wait before the next claim: longer while another writer competes."""
        runtime, (count, last_at) = self._client.runtime, self._fences
        count = count if runtime.clock() - last_at < CONTESTED_S else 0
        self._fences = count + 1, runtime.clock()
        longest_s = RECLAIM_STAND_IN_MAX_S if self.has_stand_ins else RECLAIM_MAX_S
        delay_s = doubled_s(RECLAIM_S, count - 1, longest_s) if count else 0.0
        return delay_s * runtime.rng.uniform(0.5, 1.0)

    def limit_waits(self, timed_out: Callable[[], None]) -> None:
        """Call `timed_out` and give up if a wait for the journal exceeds the stop timeout."""
        runtime = self._client.runtime
        if self._timer is None:
            limit_s = runtime.stop_timeout_s
            self._timer = runtime.loop.call_later(limit_s, self._check_wait, timed_out)

    def _check_wait(self, timed_out: Callable[[], None]) -> None:
        runtime = self._client.runtime
        left_s = runtime.stop_timeout_s
        if self.is_blocked:
            left_s += self._progress_at - runtime.clock()
        if left_s > 0.001:
            self._timer = runtime.loop.call_later(left_s, self._check_wait, timed_out)
        else:
            timed_out()
            self.give_up()

    def close(self) -> None:
        """Cancel the timer of `limit_waits`, and let the cell be freed."""
        self.cell = weakref.proxy(self.cell)
        if self._timer is not None:
            self._timer.cancel()
