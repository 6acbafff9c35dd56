"""Keep this member's evidence that a singleton or a shard coordinator does no work.

No member knows alone how long one has been absent: it routes to the elected member whether or not
that one has started it, and the candidates may take turns. `problems.py` combines the members'
evidence.

A singleton's manager counts it as running while supervision restarts its actor. The host therefore
also keeps the time of that restart, and the failures of the supervised tasks.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from gossip.events import MemberChanged, MemberRemoved
from gossip.membership import Status
from node.actors.events import ActorFailed
from node.placement.singletons import PREFIX
from singleton.events import FitnessChanged, SingletonStateChanged
from singleton.state import CANDIDATE, HOLDING, State

if TYPE_CHECKING:
    from node.actors.runtime import Runtime
    from node.control.core import NodeCore

# A task keeps failing once a streak has this many failures and this length. A short outage, as when
# a new leader finds its predecessor's connection still open, makes no such streak.
STREAK_MIN = 3
STREAK_S = 30.0
STREAK_GAP_S = 60.0  # a streak ends after this long without a failure


@dataclass(slots=True)
class Streak:
    """Failures of one kind that supervision has answered. `during` and `error` are the last's."""

    first_at: float
    last_at: float
    count: int
    during: str
    error: str  # the class only, because the text may contain the application's data


@dataclass(slots=True)
class _Record:
    is_running: bool = False
    is_hosted: bool = False
    is_unfit: bool = False
    ran_at: float = -math.inf
    wanted_since: float = math.inf
    candidate_since: float = math.inf
    starting_since: float = math.inf
    failures: Streak | None = None  # of the start, of handlers and of tasks
    task_failures: Streak | None = None


class Vacancies:
    """The records of the singletons, including the coordinators, by name."""

    def __init__(self, runtime: Runtime, core: NodeCore, clock: Callable[[], float]) -> None:
        self._runtime = runtime
        self._core = core
        self._clock = clock
        self._records: dict[str, _Record] = {}
        self._departed_at = -math.inf
        runtime.events.subscribe(SingletonStateChanged, self._state_changed)
        runtime.events.subscribe(FitnessChanged, self._fitness_changed)
        runtime.events.subscribe(ActorFailed, self._actor_failed)
        runtime.events.subscribe(MemberChanged, self._member_changed)
        runtime.events.subscribe(MemberRemoved, self._member_departed)

    def ages(self, name: str) -> tuple[float, float, float]:
        """Return the `ran_ago_s`, `wanted_s` and `candidate_s` of a `CoordinatorRow`."""
        now = self._clock()
        record = self._records.get(name, _Record())
        # A member that has departed can no longer report that it ran the singleton.
        ran_at = now if record.is_running else max(record.ran_at, self._departed_at)
        wanted_s = max(0.0, now - record.wanted_since) if self._is_wanted(name, record) else 0.0
        return now - ran_at, wanted_s, max(0.0, now - record.candidate_since)

    @property
    def departed_s(self) -> float:
        """The time since a member last left or was downed."""
        return self._clock() - self._departed_at

    def starting_s(self, name: str) -> float:
        """Return for how long this member has hosted the singleton without a started actor."""
        record = self._records.get(name, _Record())
        if not record.is_hosted:
            return 0.0
        return max(self._clock() - record.starting_since, self._restarting_s(name))

    def last_failure(self, name: str) -> Streak | None:
        """Return the latest failures of a singleton that is starting here, if they explain that."""
        found, starting_s = self._records.get(name, _Record()).failures, self.starting_s(name)
        if found is None or not starting_s:
            return None
        return found if self._clock() - found.last_at < starting_s + STREAK_GAP_S else None

    def failing_task(self, name: str) -> Streak | None:
        """Return the failures of the supervised tasks, if the singleton keeps failing here."""
        record = self._records.get(name, _Record())
        found = record.task_failures
        if found is None or not record.is_hosted or self._clock() - found.last_at >= STREAK_GAP_S:
            return None
        is_lasting = found.count >= STREAK_MIN and found.last_at - found.first_at >= STREAK_S
        return found if is_lasting else None

    def _restarting_s(self, name: str) -> float:
        cell = self._runtime.cell_at(PREFIX + name, 0)
        return 0.0 if cell is None else cell.lifecycle.restarting_s

    def _is_wanted(self, name: str, record: _Record) -> bool:
        return record.is_unfit or self._core.singletons[name].expects_host

    def _state_changed(self, event: SingletonStateChanged) -> None:
        name, state, now = event.type_name, event.state, self._clock()
        record = self._records.setdefault(name, _Record())
        if record.is_running:
            record.ran_at = now
        # An instance works through its mailbox and `post_stop` while it stops, which may be slow.
        record.is_running = state == State.RUNNING or (
            record.is_running and state == State.STOPPING
        )
        record.is_hosted = state in HOLDING
        is_candidate, is_starting = state in CANDIDATE, state == State.STARTING
        is_wanted = is_candidate or event.host is not None or self._is_wanted(name, record)
        record.candidate_since = min(record.candidate_since, now) if is_candidate else math.inf
        record.starting_since = min(record.starting_since, now) if is_starting else math.inf
        record.wanted_since = min(record.wanted_since, now) if is_wanted else math.inf

    def _fitness_changed(self, event: FitnessChanged) -> None:
        if record := self._records.get(event.type_name):
            record.is_unfit = not event.is_fit

    def _actor_failed(self, event: ActorFailed) -> None:
        # An actor that resumes goes on working, as after the failure of an unsupervised task.
        if event.outcome == "resume" or not event.path.startswith(PREFIX):
            return
        name, now = event.path.removeprefix(PREFIX), self._clock()
        if (record := self._records.get(name)) is None:  # a child has no record
            return
        record.failures = _continued(record.failures, event, now)
        if event.during.startswith("task "):
            record.task_failures = _continued(record.task_failures, event, now)
        if event.outcome != "restart":  # The manager replaces the actor, which forgets its restart.
            record.starting_since = min(record.starting_since, now - self._restarting_s(name))

    def _member_changed(self, event: MemberChanged) -> None:
        if event.member.status is Status.DOWN:
            self._member_departed(event)

    def _member_departed(self, _event: object) -> None:
        self._departed_at = self._clock()


def _continued(streak: Streak | None, event: ActorFailed, now: float) -> Streak:
    if streak is None or now - streak.last_at >= STREAK_GAP_S:
        return Streak(now, now, 1, event.during, event.type_name)
    return Streak(streak.first_at, now, streak.count + 1, event.during, event.type_name)
