"""The refusals that a job gets from its steps and calls.

A job never gets a refusal whose class its member lacks, because its `except` would miss that. And a
refusal that it does not catch fails it resumably if another step is stored, because that step may
need an undo that the code lacks.
"""

from __future__ import annotations

import weakref
from typing import TYPE_CHECKING, cast

from node.serialization.domain_errors import DomainError, is_misread
from node.storage.formats import records
from node.storage.work import payloads

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt

_NEEDS_CLASS = "known"  # ends a step's refusal; part of the journal's format


def needing_class(refusal: bytes) -> bytes:
    """Return an encoded refusal as a step's outcome."""
    return payloads.join(*records.unpack(refusal), _NEEDS_CLASS)


class Refusals:
    """The refusals of one attempt."""

    __slots__ = ("_owner", "_raised", "_steps", "is_uncaught")

    def __init__(self, attempt: Attempt) -> None:
        self.is_uncaught = False  # one has ended the job's method after another step
        self._owner = weakref.ref(attempt)  # a cycle would keep a passivated actor in memory
        self._raised: weakref.WeakValueDictionary[int, DomainError] | None = None  # by id
        self._steps: set[str] = set()  # whose outcomes are refusals

    async def of_call(self, refusal: DomainError, name: str) -> None:
        """Return if the job may get the refusal of a call, or else park the job."""
        await self._admit(refusal, name, needs_class=True)

    async def of_step(self, refusal: DomainError, label: str, outcome: bytes) -> None:
        """Like `of_call`, for the outcome of a step."""
        self._steps.add(label)
        # Up to release 0.14, a job could go on without the class, and must then do so again.
        needs_class = records.unpack(outcome)[-1] == _NEEDS_CLASS
        await self._admit(refusal, f"the step {label!r}", needs_class=needs_class)

    async def _admit(self, refusal: DomainError, of: str, *, needs_class: bool) -> None:
        if is_misread(refusal, was_known=needs_class):
            name = records.unpack(payloads.encode_error(refusal))[1]
            await cast("Attempt", self._owner()).park(
                f"the {name} of {of} cannot be read; import its class on this member, keep that "
                f"class's name with name=, and give new fields a default"
            )
        if self._raised is None:
            self._raised = weakref.WeakValueDictionary()
        self._raised[id(refusal)] = refusal

    def ends_job(self, refusal: DomainError) -> None:
        """Note the `DomainError` that the job's method has raised, which may be its own."""
        attempt = cast("Attempt", self._owner())
        if self._raised and id(refusal) in self._raised and attempt.log.steps > len(self._steps):
            self.is_uncaught = not attempt.undos.has_handled(refusal)
