"""The path of one step, from the job's call to the value or exception that the job gets.

`run.step`, `run.wait`, `run.sleep` and `run.result` all take it:

1. `run_step` gives the step its *label*, which is its name behind those of the steps around it.
2. `_Path.outcome_in_turn` looks for that label in the log. Arguments are not compared.
3. If the log has no outcome, `_Path._run_and_store` calls the function, and waits until its outcome
   or failure is durable. A crash before that makes the next attempt call the function again.
4. The outcome waits for its turn at the gate (`order.py`).
5. `_Path.decode` builds the value from the stored bytes, so all attempts see the same value.
"""

from __future__ import annotations

import asyncio
import functools
from collections.abc import Callable
from dataclasses import dataclass
from math import inf
from typing import TYPE_CHECKING, Any

from node.actors.calls.execution import EXECUTION, cancel_caller
from node.errors import ActorFailedError, MessageError
from node.jobs.forms import results
from node.jobs.replay.order import Begun
from node.jobs.replay.overdue import put_off_overdue_timeouts, yield_in_replay
from node.jobs.replay.timers import NextTry
from node.jobs.steps.failures import Scope
from node.jobs.steps.labels import WITHIN
from node.jobs.steps.log import AGAIN
from node.jobs.steps.step import Step, StepKind
from node.jobs.waiting.permits import Issuer, Permit
from node.serialization.domain_errors import DomainError
from node.serialization.value_schemas import ValueSchema
from node.storage.commits.transaction import Transaction
from node.storage.errors import PersistError
from node.storage.formats.job_rows import WITH_STEPS, WITH_WAITS
from node.storage.work.pending import encode_key

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt


async def run_step(
    attempt: Attempt,
    name: str,
    call: Callable[[], Any],
    schema: ValueSchema | None,
    kind: StepKind,
    issuer: Issuer | None = None,
) -> Any:
    """Run or replay a step, and return or raise its outcome."""
    attempt.work.runtime.check_thread()
    label, scope = _label_and_scope(attempt, name)
    path = _Path(attempt, label, scope, call, schema, kind, issuer)
    if not attempt.counts(is_keyed=True):
        await cancel_caller()
    attempt.children.reacted()
    attempt.timers.step_begins(label)
    path.take_label()
    if kind is not StepKind.WAIT:
        attempt.joins.step_asked(path)
        attempt.undos.step_asked(label)
    try:
        with attempt.awaiting(label, is_wait=kind is StepKind.WAIT):
            outcome = await path.outcome_in_turn()
    except BaseException as error:
        (EXECUTION.get() or attempt).hand_over_calls()
        scope.names.discard(label)  # the job may try the step again, with the same keys
        is_timed_out = attempt.timers.explains(label, error)
        if isinstance(error, asyncio.CancelledError):
            path.note_cancellation(is_timed_out=is_timed_out)
        elif isinstance(error, Exception):
            attempt.joins.step_raised(error)
        raise
    finally:
        attempt.joins.step_ended(path)
        attempt.path.ended(label)
    try:
        return await path.decode(outcome)
    except BaseException:
        (EXECUTION.get() or attempt).hand_over_calls()
        raise


def _label_and_scope(attempt: Attempt, name: str) -> tuple[str, Scope]:
    name = encode_key(name, "step", "name").decode(errors="backslashreplace")
    name = name.replace(WITHIN, 2 * WITHIN)  # so that no name equals an inner step's label
    # Each outer step has names of its own. A later attempt skips a stored outer step, and would
    # not see that its names were used.
    if isinstance(outer := EXECUTION.get(), Step) and outer.attempt is attempt:
        return f"{outer.label} {WITHIN} {name}", outer.inner
    return name, attempt.scope


@dataclass(slots=True, eq=False, repr=False)
class _Path:
    """One request of the job for a step. It gets a `Step` only if the log has no outcome."""

    attempt: Attempt
    label: str
    scope: Scope  # that of the step around it, or else that of the attempt
    call: Callable[[], Any]  # the step's function with its arguments
    schema: ValueSchema | None  # of the function's result
    kind: StepKind
    issuer: Issuer | None  # of the permit that a limited step needs

    @property
    def begins_as_wait(self) -> bool:
        return self.kind is StepKind.WAIT or self.issuer is not None

    def take_label(self) -> None:
        """Reserve the label in this attempt. Raise if it is taken, or the step must not run."""
        attempt, label = self.attempt, self.label
        if label in self.scope.names:
            attempt.entry.has_bug = True  # an attempt that resumes a loop would skip an item
            raise PersistError(
                f"the step {label!r} is used twice in one attempt, and would get the first result; "
                f"give each its own name, for example with the id of its item"
            )
        attempt.recall_unstorable(label)
        if label in attempt.unstorable:
            raise attempt.unstorable[label]
        self.scope.names.add(label)

    def note_cancellation(self, *, is_timed_out: bool) -> None:
        """Note that the step was cancelled, as by a timeout or as the loser of a race."""
        attempt, label = self.attempt, self.label
        self.scope.cancelled = label
        if self.kind is StepKind.WAIT:
            attempt.waits.cancelled.add(label)
        elif not (is_timed_out or attempt.order.is_reacting):
            attempt.path.lost(label)

    # Getting the outcome

    async def outcome_in_turn(self) -> bytes:
        """Run the step unless it is stored. Return or raise its outcome when the gate allows."""
        attempt, label = self.attempt, self.label
        log, runtime = attempt.log, attempt.work.runtime
        # While an operator holds all timers, no timeout around a wait may expire either.
        if self.kind is StepKind.WAIT and runtime.held_s() and log.get(label) is None:
            await put_off_overdue_timeouts(attempt, runtime.held_s())

        if (logged := log.get(label)) is None:
            outcome = await self._run_and_store(Step(attempt, label, self.kind, self.issuer))
        else:
            outcome = self._replay(logged.outcome)
            if runtime.should_yield():
                await yield_in_replay(attempt)

        if isinstance(outcome, Exception):
            await self._turn_of_failure()
            raise outcome
        await self._turn_of_outcome(is_new=logged is None)
        return outcome

    def _replay(self, stored: bytes) -> bytes | Exception:
        """Return the stored outcome. A retry loop first gets the failures that preceded it."""
        if (failure := self.attempt.failures.replayed(self.scope, self.label)) is not None:
            return failure
        self.attempt.work.runtime.count("jobs: steps replayed")
        return stored

    async def _turn_of_failure(self) -> None:
        attempt, label, scope = self.attempt, self.label, self.scope
        await attempt.order.turn(label, scope.failed[label].ranks[-1])
        attempt.failures.raised(scope, label)
        attempt.path.got_failure()
        if rank := attempt.failures.next_try(scope, label):
            # A retry loop need not repeat its sleep before a try that is stored too.
            attempt.timers.retrying[asyncio.current_task()] = NextTry(label, rank)

    async def _turn_of_outcome(self, *, is_new: bool) -> None:
        attempt, label, log = self.attempt, self.label, self.attempt.log
        if self.kind is StepKind.WAIT:
            attempt.waits.reached.add(label)
            if is_new or self._is_failed_child:
                attempt.waits.leave()
        if (stored := log.get(label)) is not None:  # a cancelled job's clean-up stores nothing
            # In a batch, the steps of other tasks would count as reactions to a child's failure.
            may_batch = not self._is_failed_child
            await attempt.order.turn(label, (stored.steps - 1, inf), may_batch=may_batch)

    @property
    def _is_failed_child(self) -> bool:
        """Whether the step is a `run.result` whose outcome is the failure of the awaited job."""
        return self.kind is StepKind.WAIT and self.attempt.children.has_failed(self.label)

    @property
    def _asks_child_again(self) -> bool:
        """Whether the step is a `run.result` whose first outcome a failed attempt has dropped."""
        return self.attempt.log.get(AGAIN + self.label.encode()) is not None

    async def decode(self, outcome: bytes) -> Any:
        """Return or raise a stored outcome. Park the job if this code cannot read it."""
        attempt, label = self.attempt, self.label
        try:
            return results.replay(outcome, self.schema, attempt.module)
        except MessageError as error:
            await attempt.park(f"the stored step {label!r} cannot be read: {error}")
        except DomainError as refusal:
            attempt.joins.step_raised(refusal)
            await attempt.refusals.of_step(refusal, label, outcome)
            raise
        except ActorFailedError as failure:  # only `run.result` stores one
            attempt.joins.step_raised(failure)
            attempt.children.raised[id(failure)] = label, failure
            raise

    # A step without a stored outcome

    async def _run_and_store(self, step: Step) -> bytes | Exception:
        """Run the step, and return its outcome or its failure once that is durable."""
        attempt, label, entry = self.attempt, self.label, self.attempt.entry
        entry.log.check_room(len(attempt.running))
        is_progress = not self._asks_child_again  # or a failed child would give endless attempts
        attempt.running[label] = step
        attempt.waits.step_changed(step)
        try:
            await attempt.in_line(self._prepare())
            outcome = await self._try(step)
            if isinstance(outcome, Exception):
                return outcome

            def add(transaction: Transaction) -> None:
                attempt.failures.succeeded(transaction, label)
                entry.log.add(transaction, label, outcome)
                self._store_sleeps(transaction)
                if is_progress:
                    entry.progressed(transaction, 1)
                entry.rest.rouse(transaction)
                attempt.work.runtime.count("jobs: steps")

            # A function that has seen `run.is_cancelled` may have returned a partial result.
            await attempt.store(add if attempt.is_running() else lambda _: None)
            await attempt.waits.continued()
        finally:
            del attempt.running[label]
            attempt.order.storing.pop(label, None)
            attempt.waits.step_ended(step)
            attempt.ending.step_changed()
        return outcome

    def _store_sleeps(self, transaction: Transaction) -> None:
        attempt = self.attempt
        attempt.timers.sleeps.store(
            transaction, self.label, has_other_tasks=attempt.order.has_tasks
        )

    async def _prepare(self) -> None:
        """Store what must be durable before the step has an effect."""
        attempt, entry = self.attempt, self.attempt.entry
        follows_failure = attempt.failures.begins(self.label)
        form = WITH_WAITS if self.kind is StepKind.WAIT else WITH_STEPS
        if entry.durable_form not in (form, WITH_WAITS):
            await attempt.store(functools.partial(entry.require, form))
        if attempt.failures.has_changes:
            await attempt.store(attempt.failures.store)
        if entry.status.is_idle and self.kind is not StepKind.WAIT:
            await attempt.store(entry.end_idleness)
        if follows_failure:
            await attempt.checkpoint(once="after a failure")

    async def _try(self, step: Step) -> bytes | Exception:
        """Call the step's function. Return the outcome to store, or a new or replayed failure."""
        attempt, interrupter = self.attempt, self.attempt.work.runtime.interrupter
        if (failure := attempt.failures.replayed(self.scope, self.label)) is not None:
            await yield_in_replay(attempt)  # the steps beside this one had begun when it failed
            return failure
        await self._wait_to_begin(step)
        step.has_begun = True
        began_at = attempt.work.now()
        function = functools.partial(step.outcome_of, self.call, self.schema)
        try:
            if self.issuer is not None and attempt.work.runtime.dry_run is None:
                return await Permit(step, self.issuer).run(function)
            outcome = await function()
            # `World(interrupt=True)` repeats the function, as a crash before the commit would.
            # It repeats a wait by replaying the job at each rest instead.
            if interrupter is not None and attempt.is_running() and not step.has_waited:
                interrupter.repeats(step.key, attempt.work.now() - began_at, is_end=True)
                await asyncio.sleep(interrupter.pause_s(step.key))
                outcome = await function()
        except Exception as error:
            if not self._may_store_failure:
                raise
            await self._store_failure(step, error)
            return error
        return outcome

    async def _wait_to_begin(self, step: Step) -> None:
        """Check the step's task. Wait for the stored outcomes, and for a rest or drain to end."""
        attempt = self.attempt
        if self.kind is StepKind.FUNCTION:
            await attempt.joins.admit(attempt, self.label)
        if self.kind is not StepKind.WAIT:
            await attempt.order.await_timeouts(self.label)
        await attempt.path.admit(self.label)
        if (dry_run := attempt.work.runtime.dry_run) is not None:
            await dry_run.hold_step(attempt, self.label)
        if self.begins_as_wait:
            await attempt.order.begin(self.label, Begun.WAIT)
        else:
            await attempt.order.begin(self.label, Begun.WORK)
            await attempt.waits.continued(self.label)
        if attempt.ending.has_begun and not step.completes_outer_step:
            await attempt.ending.hold_new_step()

    @property
    def _may_store_failure(self) -> bool:
        """Whether an exception is the function's own, in an attempt that still counts."""
        attempt = self.attempt
        is_from_runtime = attempt.unstorable or attempt.unreadable or attempt.entry.has_bug
        return not is_from_runtime and not attempt.is_superseded and attempt.is_running()

    async def _store_failure(self, step: Step, error: Exception) -> None:
        attempt, failures = self.attempt, self.attempt.failures
        if (undo := attempt.undos.passed_by(error, step)) is None:
            attempt.timers.step_failed(self.label, error)
            failures.function_failed(self.label, step.inner, error)
        elif undo.is_replayed and self.label in attempt.log.failed_steps:
            await attempt.refuse(undo.why)  # the job has not gone on, but tries this step again
        failures.failed(self.scope, self.label, error)
        attempt.order.storing[self.label] = self.scope.failed[self.label].ranks[-1]

        def add(transaction: Transaction) -> None:
            failures.store(transaction)
            self._store_sleeps(transaction)

        if failures.has_changes:
            await attempt.store(add)
