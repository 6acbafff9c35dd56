"""Refuse a rate that can only be meant for a limited step within it.

A rate spaces the starts of its own steps. Inner steps that have waited for another limit start
together, and exceed it. That is certain to matter if the function under the rate *begins* with the
limited step. A function that awaits something else first has probably made its rated call by then,
so it only gets a warning.
"""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING

from node.jobs.steps.labels import steps_around

if TYPE_CHECKING:
    from node.actors.runtime import Runtime
    from node.jobs.steps.step import Step


class Beginning:
    """The code under a rate until it first awaits something other than a task or step of its own.

    Its first task or inner step continues the beginning, and any later one does not.
    """

    __slots__ = ("_runtime", "_task", "rate")

    def __init__(self, rate: str, runtime: Runtime) -> None:
        self.rate = rate  # the name of the limit
        self._runtime = runtime
        self._task = 0  # the id of the task that runs the beginning now

    def continue_in(self, task: object) -> None:
        """Let a task run the beginning, until it is next suspended."""
        self._task = id(task)
        self._runtime.loop.call_soon(self._end_in, id(task), context=self._runtime.context.copy())

    def _end_in(self, task: int) -> None:
        if self._task == task:
            self._task = 0

    def take(self) -> bool:
        """Return whether the current task runs the beginning, which it then passes on."""
        is_running = self._task == id(asyncio.current_task())
        if is_running:
            self._task = 0
        return is_running


def beginning_within(outer: Step) -> Beginning | None:
    """Return the beginning that a new step within `outer` continues, if any."""
    # A replay gets the stored inner steps without being suspended.
    is_first = len(outer.inner.names) == 1 and not outer.inner.failed
    return outer.beginning if outer.beginning and is_first and outer.beginning.take() else None


async def check_outer_rates(step: Step, limit: str) -> None:
    """Park the job if a rate begins with this limited step, and warn of any other around it."""
    attempt = step.attempt
    if step.beginning is not None:
        await attempt.refuse(f"its step {step.label!r} {_problem(limit, step.beginning.rate)}")
    for outer in map(attempt.running.get, steps_around(step.label)):
        if outer is not None and outer.issuer is not None and outer.issuer.has_rate:
            attempt.warn(_problem(limit, outer.issuer.limit_name))


def _problem(limit: str, rate: str) -> str:
    return (
        f"nests the limit {limit!r} in {rate!r}, whose per_second does not hold for inner steps, "
        f"because those that have waited start together; put the rate innermost, and for a second "
        f"rate give the outer limit running=1 and end its step with a sleep"
    )
