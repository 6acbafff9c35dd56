"""Keep this member's evidence of how long each shard coordinator has been absent.

No member knows that alone: it routes to the elected member whether or not that one has started the
coordinator, and the candidates may take turns. `problems.py` combines the members' evidence.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from gossip.events import MemberChanged, MemberRemoved
from gossip.membership import Status
from sharding.settings import COORDINATOR_PREFIX
from singleton.events import FitnessChanged, SingletonStateChanged
from singleton.state import CANDIDATE, State

if TYPE_CHECKING:
    from node.actors.events import EventStream
    from node.control.core import NodeCore


@dataclass(slots=True)
class _Record:
    is_running: bool = False
    is_unfit: bool = False
    ran_at: float = -math.inf
    wanted_since: float = math.inf
    candidate_since: float = math.inf


class Vacancies:
    """The records of the coordinators, by their names as singletons."""

    def __init__(self, events: EventStream, core: NodeCore, clock: Callable[[], float]) -> None:
        self._core = core
        self._clock = clock
        self._records: dict[str, _Record] = {}
        self._departed_at = -math.inf
        events.subscribe(SingletonStateChanged, self._state_changed)
        events.subscribe(FitnessChanged, self._fitness_changed)
        events.subscribe(MemberChanged, self._member_changed)
        events.subscribe(MemberRemoved, self._member_departed)

    def ages(self, name: str) -> tuple[float, float, float]:
        """Return the `ran_ago_s`, `wanted_s` and `candidate_s` of a `CoordinatorRow`."""
        now = self._clock()
        record = self._records.get(name, _Record())
        # A member that has departed can no longer report that it ran the coordinator.
        ran_at = now if record.is_running else max(record.ran_at, self._departed_at)
        wanted_s = max(0.0, now - record.wanted_since) if self._is_wanted(name, record) else 0.0
        return now - ran_at, wanted_s, max(0.0, now - record.candidate_since)

    def _is_wanted(self, name: str, record: _Record) -> bool:
        return record.is_unfit or self._core.singletons[name].expects_host

    def _state_changed(self, event: SingletonStateChanged) -> None:
        name = event.type_name
        if not name.startswith(COORDINATOR_PREFIX):
            return
        now = self._clock()
        record = self._records.setdefault(name, _Record())
        if record.is_running:
            record.ran_at = now
        record.is_running = event.state == State.RUNNING
        is_candidate = event.state in CANDIDATE
        is_wanted = is_candidate or event.host is not None or self._is_wanted(name, record)
        record.candidate_since = min(record.candidate_since, now) if is_candidate else math.inf
        record.wanted_since = min(record.wanted_since, now) if is_wanted else math.inf

    def _fitness_changed(self, event: FitnessChanged) -> None:
        if record := self._records.get(event.type_name):
            record.is_unfit = not event.is_fit

    def _member_changed(self, event: MemberChanged) -> None:
        if event.member.status is Status.DOWN:
            self._member_departed(event)

    def _member_departed(self, _event: object) -> None:
        self._departed_at = self._clock()
