"""One attempt of a job that may begin no step, and the verdict on it."""

import asyncio
from collections.abc import Callable
from typing import Any

from node.actors.calls.execution import EXECUTION, Execution, Send
from node.actors.supervision import describe
from node.cli.job_check.placeholders import NEEDS_SETUP, Placeholders, SetupPlaceholder
from node.cli.job_check.verdicts import Result, Verdict, unchecked
from node.errors import TenureError
from node.jobs.attempt import Attempt
from node.jobs.steps.failures import chain_of
from node.jobs.steps.step import sole_refusal
from node.serialization.domain_errors import DomainError


class DryRuns:
    """Implements `node.actors.calls.execution.DryRun`, for one attempt at a time."""

    def __init__(self, placeholders: Placeholders) -> None:
        self._placeholders = placeholders
        self._confinement = placeholders.confinement
        self._confinement.on_refusal = self._note_refusal
        self.reset()

    def reset(self) -> None:
        """Prepare for the next attempt."""
        self._attempt: Attempt | None = None  # from the call of its method
        self._has_stopped = False  # it would begin a step
        self._early_step = ""  # the first optional one that it would begin before a stored one
        self._is_refused_late = False  # only after it had reached its stored steps
        self._confinement.refused = ""
        self._placeholders.has_served_step = False

    def call_method(self, call: Callable[[], Any]) -> Any:
        """Call a job's method. A plain `def` can reach no step, so it would only have effects."""
        attempt = EXECUTION.get()
        assert isinstance(attempt, Attempt)
        self._attempt = attempt
        return None if attempt.is_blocking else call()

    async def hold_step(self, attempt: Execution, label: str) -> None:
        """Hold a step for good, unless the verdict depends on its function.

        Only an outer step leads to those within it. And a job that has missed a step before its
        open wait is parked only when it would rest there.
        """
        assert isinstance(attempt, Attempt)
        path = attempt.path
        is_optional = bool(path.optional.entry_for(label))
        is_early_wait = path.owed and attempt.log.is_open_wait(label) and not is_optional
        if path.is_outer(label) or is_early_wait:
            return
        if attempt is self._attempt:
            self._has_stopped = True
            if is_optional and path.owed:
                self._early_step = self._early_step or label
        await asyncio.get_running_loop().create_future()

    def watched(self, send: Send) -> Send:
        """Note a call that fails, because its recipient may lack something only in the check."""

        async def send_and_note(message: object, request: bytes) -> Any:
            try:
                return await send(message, request)
            except TenureError as error:
                if not isinstance(error, DomainError):
                    name, why = type(message).__name__, type(error).__name__
                    self._confinement.note(f"its call of {name} outside a step has raised {why}")
                raise

        return send_and_note

    def _note_refusal(self) -> None:
        self._is_refused_late = self._has_reached_all

    @property
    def _has_reached_all(self) -> bool:
        return self._attempt is not None and not _next_stored(self._attempt)

    def is_over(self, attempt: Attempt) -> bool:
        """Return whether more time would add nothing to the verdict."""
        if _has_ended(attempt) or self._has_stopped or self._confinement.refused:
            return True
        if attempt.path.optional.entries:  # it has yet to show which of them it needs
            return attempt.waits.is_resting
        return self._has_reached_all

    def verdict(self, attempt: Attempt) -> Verdict:
        """Judge the attempt as it is now."""
        path, refused = attempt.path, self._confinement.refused
        error = attempt.outcome and attempt.outcome[1]
        if refused and not self._is_refused_late:
            return unchecked(refused)
        if self._early_step and path.owed:  # what followed may be due to holding that step
            text = f"could be checked only up to the optional step {self._early_step!r}"
            return Verdict(Result.PARTLY, text)
        if path.departure:
            return Verdict(Result.DEPARTS, f"would {path.departure}")
        if attempt.unreadable:
            return self._of_unreadable(attempt.unreadable)
        is_fault = error is not None and not isinstance(sole_refusal(error), DomainError)
        if error is not None and is_fault and not self._has_reached_all:
            return self._of_error(error, _next_stored(attempt))
        # A job that gets this far may skip a stored wait.
        has_got_on = self._has_stopped or attempt.waits.is_resting or attempt.has_ended
        if self._has_reached_all or (has_got_on and not path.owed):
            is_known = has_got_on and not (refused or is_fault)
            return Verdict(Result.KEEPS, needed=frozenset(path.needed) if is_known else None)
        return unchecked("it waits for something else before its stored steps")

    def _of_unreadable(self, why: str) -> Verdict:
        if self._placeholders.has_served_step:
            return unchecked(
                "the setup provides a step's function, whose return type is needed: annotate the "
                "constructor's parameter with its class"
            )
        return Verdict(Result.BREAKS, f"would be parked, because {why}")

    def _of_error(self, raised: BaseException, owed: str) -> Verdict:
        if any(SetupPlaceholder.__name__ in describe(each) for each in chain_of(raised)):
            return unchecked(NEEDS_SETUP)
        error = describe(raised)
        if self._confinement.has_cut_connections:
            return unchecked(f"it raises {error}, and may need a connection that the import opens")
        return Verdict(Result.BREAKS, f"would not reach the stored {owed!r}, but raise {error}")


def _has_ended(attempt: Attempt) -> bool:
    return attempt.has_ended or not attempt.is_current


def _next_stored(attempt: Attempt) -> str:
    """Return a stored step or wait that an attempt has yet to reach, or "" if there is none."""
    path = attempt.path
    return next(iter(path.owed or filter(path.expects, attempt.log.path())), "")
