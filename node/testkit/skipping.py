"""`World.skip`: jump over the periods in which only the cluster's housekeeping would run.

A member has two kinds of time. Its actors, its loop and the journal see the jumps. Membership,
leases and the gate run on `Environment.clock`, which leaves them out, and their timers are moved
by as much. So no member appears silent or paused, and no lease expires.

Every timer that is not listed here fires at its exact time. An unlisted periodic timer thus makes
a skip slow, but never wrong.
"""

from __future__ import annotations

import asyncio
import enum
import functools
import math
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any, cast

from node.base import interpreter
from node.journal import rows
from node.journal.memory import MemoryDatabase, MemoryJournal
from node.placement.entities.passivation import Passivation
from node.services.projections.runner import Runner
from node.storage.sql.sqlite import StandInTables
from node.testkit.loop import SimLoop
from singleton.state import State

if TYPE_CHECKING:
    from node.persistence.service import Persistence
    from node.system.actor_system import ActorSystem
    from node.testkit.stage import Stage

SETTLE_S = 30.0  # after a change of membership; longer than a failover that waits for a lease
PATIENCE_S = 3.0  # for stored work or a message that waits for its actor, and makes no progress
JUMP_MIN_S = 0.25
STEP_S = 0.05  # between two checks while work is in progress
TAIL_S = 0.1  # at the end, for the polls that the last jump has made due


class Timer(enum.Enum):
    """How a jump treats a timer."""

    EXACT = "the jump ends there"
    FROZEN = "it is moved by the jump"
    POLL = "it is moved, unless stored work becomes due or the skip ends"
    LATE = "it fires once after the jump"
    SWEEP = "the jump ends at the first repetition that can passivate an entity"


Classified = tuple[asyncio.TimerHandle, Timer]


# By the start of the qualified name of a callback, or of a coroutine that waits for the timer.
_HOUSEKEEPING = {
    "lease.": Timer.FROZEN,
    "node.actors.gating.scope.": Timer.FROZEN,
    "node.client.": Timer.FROZEN,
    "node.control.driver.": Timer.FROZEN,
    "node.control.discovery.": Timer.FROZEN,
    "node.placement.entities.remembering.": Timer.FROZEN,
    "node.placement.entities.passivation.Passivation._sweep": Timer.SWEEP,
    "node.services.feeds.host.markers.": Timer.POLL,
    "node.control.leases.": Timer.FROZEN,
    "node.operations.reports.stalls.": Timer.FROZEN,
    "node.storage.commits.cleaning.": Timer.POLL,
    "node.persistence.hosting.database_watch.": Timer.FROZEN,
    "node.persistence.hosting.fitness_watch.": Timer.FROZEN,
    "node.persistence.hosting.hosted_types.": Timer.FROZEN,
    "node.persistence.hosting.journal_choice.": Timer.FROZEN,
    "node.storage.work.attempts.Attempts.confirm": Timer.FROZEN,
    "node.storage.due.poller.DuePoller.run": Timer.POLL,
    "node.placement.stand_ins.lookout.": Timer.FROZEN,
    "node.testkit.transport.": Timer.FROZEN,
}
_SQL_REST = "node.client.sql_outbox.reader.SqlOutbox._rest"
_LIBRARIES = ("asyncio.", "contextlib.", "lease.", "node.")


class Skipper:
    """Advances the time of one world."""

    def __init__(self, world: Stage, has_store_fault: Callable[[], bool]) -> None:
        self._has_store_fault = has_store_fault
        self._world = world
        self._waiting: object = None  # what waited for an actor at the last check
        self._waiting_since = 0.0

    def skip(self, s: float) -> None:
        """Advance time by `s` seconds."""
        world, timeline = self._world, self._world.timeline
        end = world.now + s
        timeline.run(world.now)
        while world.now < end:
            if (calm_at := self._calm_at()) > world.now:
                timeline.run(min(end, calm_at))
                continue
            timers = {
                loop: [(timer, _classify(timer)) for timer in loop.timers] for loop in self._loops()
            }
            poll_at = min(self._next_due(), self._next_wake(), end - TAIL_S)
            stop = min(poll_at, timeline.next_at(ignoring=SimLoop.is_step))
            for loop, own in timers.items():
                latest = min((_latest(*each) for each in own), default=math.inf)
                stop = min(stop, loop.clock.instant(latest))
            if stop - world.now >= JUMP_MIN_S:
                self._jump(stop, timers, polls=stop == poll_at)
            # The margin covers the rounding between clocks.
            timeline.run(end if stop >= end - TAIL_S else max(stop, world.now) + 1e-6)

    def _jump(self, until: float, timers: dict[SimLoop, list[Classified]], *, polls: bool) -> None:
        world = self._world
        s = until - world.now
        world.trace.note(world.now, "", "skip", s)
        for clock in {node.host.clock: None for node in (*world.nodes, *world.outsiders)}:
            clock.skipped_s += s * clock.rate
        world._skipped_s += s
        world.timeline.now = until
        for loop, own in timers.items():
            delays_s = []
            for timer, kind in own:
                if kind is Timer.FROZEN or (kind is Timer.POLL and not polls):
                    delays_s.append((timer, s * loop.clock.rate))
                elif kind is Timer.SWEEP:
                    passivation = _owner(timer)
                    late_s = loop.time() - timer.when() - 1e-3
                    count = max(0, math.ceil(late_s / passivation.sweep_s))
                    passivation.tick += count
                    delays_s.append((timer, count * passivation.sweep_s))
            loop.postpone(delays_s)

    def _loops(self) -> list[SimLoop]:
        world = self._world
        return [node.loop for node in (*world.nodes, *world.outsiders) if node.running]

    def _systems(self) -> list[ActorSystem]:
        return [node.system for node in self._world.running if node.built is not None]

    def _calm_at(self) -> float:
        """Return the time until which nothing may be left out, as far as that is known now."""
        world, now = self._world, self._world.now
        if world.has_network and now < world._changed_at + SETTLE_S:
            return world._changed_at + SETTLE_S
        if self._has_fault():
            world._changed_at = now
            return now + 1.0
        waiting = self._orphans(), self._held()
        if waiting != self._waiting:
            self._waiting = waiting
            self._waiting_since = now
        is_waiting = any(waiting) and now < self._waiting_since + PATIENCE_S
        is_busy = is_waiting or self._next_wake() <= now or self._has_sql_calls()
        return now + STEP_S if is_busy else now

    def _has_fault(self) -> bool:
        world = self._world
        return (
            world.network.has_fault
            or any(loop.paused for loop in self._loops())
            or self._has_store_fault()
            or any(map(_lacks_contact, self._systems()))
            or self._is_restarting()
        )

    def _is_restarting(self) -> bool:
        """Return whether a singleton waits to start again, which its frozen machine has to time."""
        systems = self._systems() if self._world.has_network else ()
        cores = (system.cluster.sharding._core for system in systems)
        machines = (machine for core in cores for machine in core.singletons.values())
        return any(machine.state is State.STARTING for machine in machines)

    def _held(self) -> int:
        """Count the messages that wait for a host, which the frozen machines have to choose."""
        count = 0
        for system in self._systems() if self._world.has_network else ():
            regions = system.cluster.sharding._regions.by_type.values()
            proxies = system.cluster.singleton._proxies._proxies.values()
            count += sum(region.buffer.count for region in regions)
            count += sum(proxy.buffer.count for proxy in proxies)
        return count

    def _has_sql_calls(self) -> bool:
        """Return whether a running `SqlOutbox` has yet to poll for a call."""
        watches = (each.sql for each in self._persistences() if each.sql.reader_problem is not None)
        return any(cast(StandInTables, each.open(each._url)).has_new_calls() for each in watches)

    def _persistences(self) -> list[Persistence]:
        holders = (system._persistence for system in self._systems())
        return [each.opened for each in holders if each and each.opened]

    def _journals(self) -> Iterator[MemoryDatabase]:
        journals = (each.client.journal for each in self._persistences())
        return iter({each._memory: None for each in journals if isinstance(each, MemoryJournal)})

    def _next_due(self) -> float:
        return min((each.next_due_s() for each in self._journals()), default=math.inf)

    def _next_wake(self) -> float:
        """Return when a poll may next start an entity whose work has stayed due, if it has not."""
        now, times = self._world.now, [math.inf]
        for each in self._persistences():
            for source in each.poller.sources.values():
                local_now = each.client.runtime.clock()
                starts = (source.starts | source.still_due).items()
                wakes = (at for due, (_, at) in starts if due.name not in each.executors)
                times += (now + at - local_now for at in wakes if at > local_now - PATIENCE_S)
        return min(times)

    def _orphans(self) -> set[tuple[int, bytes, int]]:
        """Return the due work whose actor is not running, and which a poll has to find."""
        due = {row for each in self._journals() for row in each.due_streams()}
        if not due:
            return due
        names = (name for each in self._persistences() for name in each.executors)
        running = {(rows.type_id(*name[:2]), name.entity_id) for name in names}
        return {row for row in due if row[:2] not in running}


def _lacks_contact(system: ActorSystem) -> bool:
    """A member that hosts nothing asks for no contact, so its closed gate is no fault."""
    return not system.runtime.gate.is_open_now and system.cluster.sharding._core._contact_wanted


def _latest(timer: asyncio.TimerHandle, kind: Timer) -> float:
    """Return the time on its loop's clock beyond which a timer allows no jump."""
    if kind is Timer.SWEEP:
        passivation: Passivation = _owner(timer)
        return timer.when() + passivation.quiet_sweeps() * passivation.sweep_s
    return timer.when() if kind is Timer.EXACT else math.inf


def _owner(timer: asyncio.TimerHandle) -> Any:
    return getattr(interpreter.callback_of(timer), "__self__", None)


def _classify(timer: asyncio.TimerHandle) -> Timer:
    callback, owner = interpreter.callback_of(timer), _owner(timer)
    actor = getattr(getattr(owner, "_cell", None), "actor", None)
    if isinstance(actor, Runner) and actor.is_idle:
        return Timer.LATE
    task = interpreter.task_woken_by(timer)
    if task is None:
        return _by_name(f"{getattr(callback, '__module__', '')}.{_qualified(callback)}")
    names = [f"{at.module}.{at.function}" for at in interpreter.suspended_at(task.get_coro())]
    if not all(name.startswith(_LIBRARIES) for name in names):
        return Timer.EXACT  # the application waits, even if that is for a lease
    if _SQL_REST in names:
        return Timer.LATE
    return _by_name(names[0]) if names else Timer.EXACT


def _qualified(callback: object) -> str:
    return getattr(callback, "__qualname__", "")


@functools.lru_cache(maxsize=1024)
def _by_name(name: str) -> Timer:
    kinds = (kind for start, kind in _HOUSEKEEPING.items() if name.startswith(start))
    return next(kinds, Timer.EXACT)
