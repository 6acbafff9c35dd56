"""Check what the threads of ended instances would be told.

The simulator runs no threads, and the gate stops every coroutine. A wrong `authority.held` or
`run.is_cancelled` would therefore cause no overlap, so this module reads them as a thread would.
"""

import contextlib
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from typing import cast

from node.actors.cell import Cell
from node.actors.gating.authority import Authority
from node.actors.parts import State
from node.errors import AuthorityLost
from node.jobs.api import Run
from node.jobs.entry import JobEntry
from node.operations.reports.mistakes import Mistakes
from node.storage.formats.job_rows import JOB_PREFIX
from node.system.actor_system import ActorSystem
from node.testkit.sim_node import SimNode
from node.testkit.stage import Stage

SAMPLE_S = 0.5
KEPT_MAX = 4  # stopped instances of one actor; passivation makes thousands


class _Instance:
    """A singleton or entity from its start to its stop, across supervised restarts."""

    def __init__(self, cell: Cell, node: SimNode) -> None:
        self.cell = cell
        self.node = node
        self.is_replaced = False
        self._loop = node.loop
        self._authority: Authority = cell.actor.context.authority
        self._token = self._authority.token
        self._runs: dict[object, Run] = {}

    @property
    def has_process(self) -> bool:
        return self.node.running and self.node.loop is self._loop

    @property
    def has_stopped(self) -> bool:
        return self.cell.state is State.STOPPED

    def note_runs(self) -> None:
        """Remember the attempts whose code has begun."""
        work = getattr(self.cell.executor, "loaded_work", None)
        for job in cast("Iterable[JobEntry]", work.rows(JOB_PREFIX).values() if work else ()):
            if job.attempt and (job.attempt.has_ended or (job.pipe and job.pipe.driven)):
                self._runs[job.attempt] = Run(job.attempt, job.status.attempt)

    def stale_signals(self, now: float) -> Iterator[str]:
        """Yield the signals that let a thread go on."""
        authority = self._authority
        if authority.held:
            yield "held"
        with contextlib.suppress(AuthorityLost):
            authority.check()
            yield "check()"
        if authority.remaining_s() > 0:
            yield "remaining_s()"
        if authority.token not in (None, self._token):
            yield "token"
        # Only the event loop cancels an attempt, and after a pause it first waits for authority.
        is_due = self.has_stopped or now > self._loop.paused_until + authority.grace_s
        if is_due and not all(run.is_cancelled for run in self._runs.values()):
            yield "is_cancelled"


class Signals:
    """Samples the instances that have stopped, and with `is_exclusive` also the replaced ones.

    `violations` has the first that it finds.
    """

    def __init__(self, world: Stage, *, is_exclusive: bool) -> None:
        self.violations: list[str] = []
        self._world = world
        self._is_exclusive = is_exclusive
        self._instances: dict[str, list[_Instance]] = defaultdict(list)  # by path, oldest first
        self._sampled_at = 0.0
        world.timeline.watchers.append(self._sample_all)

    def follow(self, system: ActorSystem) -> None:
        """Watch the singletons and entities that a member starts from now on."""
        system.runtime.checks = _Hooks(self._started, self._ending)

    def _started(self, cell: Cell) -> None:
        earlier = self._instances[cell.path]
        if any(each.cell is cell for each in earlier):
            return
        for each in earlier:
            if self._is_exclusive and not each.has_stopped:
                each.is_replaced = True
                each.note_runs()
            self._sample(each)
        for each in earlier[:-KEPT_MAX]:
            if each.has_stopped or not each.has_process:
                earlier.remove(each)
        earlier.append(_Instance(cell, self._world.here()))

    def _ending(self, cell: Cell) -> None:
        for each in self._instances.get(cell.path, ()):
            if each.cell is cell:
                each.note_runs()

    def _sample_all(self) -> None:
        if self._world.now >= self._sampled_at + SAMPLE_S:
            self._sampled_at = self._world.now
            for instances in self._instances.values():
                for each in instances:
                    self._sample(each)

    def _sample(self, instance: _Instance) -> None:
        has_ended = instance.is_replaced or instance.has_stopped
        if self.violations or not has_ended or not instance.has_process:
            return
        if stale := list(instance.stale_signals(self._world.now)):
            self.violations.append(
                f"a thread of the ended {instance.cell.path} on {instance.node.name} would go on "
                f"at {self._world.now:.3f} s, according to {', '.join(stale)}"
            )


class _Hooks(Mistakes):
    """The checks of a simulated member, which also report its singletons and entities."""

    def __init__(self, started: Callable[[Cell], None], ending: Callable[[Cell], None]) -> None:
        super().__init__()
        self._on_started = started
        self._on_ending = ending

    def started(self, cell: Cell, args: tuple[object, ...]) -> None:
        super().started(cell, args)
        if cell.gate is not None and cell.parent is None:
            self._on_started(cell)

    def ending(self, cell: Cell) -> None:
        super().ending(cell)
        self._on_ending(cell)
