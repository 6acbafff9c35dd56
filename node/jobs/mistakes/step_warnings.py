"""Warn of steps that the next run of their job will not repeat as its author may expect."""

import contextlib

from node.actors.reporting.diagnostics import Diagnostics
from node.jobs.mistakes.captures import code_of, held_by

COPIES_MAX = 8
# A member checks only the first waits of each function, because a check may search the whole state.
CHECKS_MAX = 16


class StepWarnings:
    """The warnings about one attempt. `method` is the name of its job."""

    def __init__(self, diagnostics: Diagnostics, method: str) -> None:
        self.copies: tuple[object, ...] = ()  # the last values that the job has read from a map
        self._diagnostics = diagnostics
        self._method = method

    def check_wait(self, step: str, condition: object, until: object, actor: object) -> None:
        """Warn if a wait's condition, or the function for its deadline, can miss a change."""
        for function in filter(callable, (condition, until)):
            if self._holds_only_copies(step, function):
                self._warn(
                    step,
                    "waits for a copy of a map's entry, which no command changes; read the entry "
                    "inside the function, as in lambda: self.MAP[KEY].FIELD",
                )
            elif self._holds_a_part(function, actor, may_be_constant=function is until):
                self._warn(
                    step,
                    "waits with a function that holds a part of the state or a copy, and can miss "
                    "a change, because a command that is rolled back replaces the state; read the "
                    "part inside the function, as in lambda: self.state.FIELD[KEY].FIELD",
                )

    def _holds_a_part(self, function: object, actor: object, *, may_be_constant: bool) -> bool:
        """A scalar, or a part that is already replaced, shows only in the lack of the actor."""
        place = self._method, code_of(function)
        if self._diagnostics.checks[place] >= CHECKS_MAX:
            return False
        self._diagnostics.checks[place] += 1
        held = held_by(function, actor)
        if held.is_only_data and not may_be_constant:
            return True
        if not (watched := held.mutable if may_be_constant else held.watched()):
            return False
        state = held_by(getattr(actor, "state", None), actor)
        return bool(watched & state.mutable or watched & state.frozen.keys())

    def _holds_only_copies(self, step: str, condition: object) -> bool:
        """Return whether a function captures only map copies and scalars, and so never changes."""
        held = [
            getattr(condition, "__self__", step),
            *(getattr(condition, "__defaults__", ()) or ()),
        ]
        for cell in getattr(condition, "__closure__", None) or ():
            with contextlib.suppress(ValueError):  # it is not assigned yet
                held.append(cell.cell_contents)
        others = [each for each in held if id(each) not in map(id, self.copies)]
        are_scalars = all(isinstance(each, str | int | float) for each in others)
        return len(others) < len(held) and are_scalars

    def lost_class(self, step: str, name: str) -> None:
        """Warn that the job has caught a step's exception whose class a replay cannot import."""
        self._warn(
            step,
            f"has caught a step's {name}, which comes back as a base class when the job runs "
            f"again; catch that base class, or raise a DomainError inside the step",
        )

    def interrupted(self, steps: list[str]) -> None:
        """Warn that one attempt after another is interrupted without advancing, now in `steps`."""
        self._diagnostics.warn(
            self._method,
            "is interrupted again and again without advancing, and may never end; wait with "
            "run.sleep, run.wait or run.result, and divide long work into steps",
            f"it was in the steps {steps[:3]}" if steps else "",
        )

    def _warn(self, step: str, text: str) -> None:
        self._diagnostics.warn(self._method, text, f"the step was {step!r}")
