"""The stand-ins that run on this member.

One starts with its first ask or due work, and is promoted once the silence is lasting. It yields
when it is fenced, when it has nothing to do, or when its actor has a host again.
"""

from __future__ import annotations

import functools
from collections.abc import Callable
from dataclasses import dataclass
from itertools import islice
from typing import TYPE_CHECKING, cast

from gossip.membership import NodeId
from node.actors.cell import Cell
from node.actors.hand_over import HandOver
from node.actors.interfaces import Recipe, kind_of
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime
from node.actors.supervision import StopCause, StopMode, StopReason
from node.errors import AuthorityLostError
from node.placement.stand_ins.context import PREFIX, Ticker, is_moving, last_host
from node.placement.stand_ins.events import StandInStarted, StandInStopped
from node.placement.stand_ins.lookout import HostAbsence, Lookout
from node.placement.stand_ins.offers import Offers, key_of

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

IDLE_S = 2.0  # a stand-in stops after this long without an ask
BUSY_S = 30.0  # after this long even a busy one does
RUNNING_MAX = 20_000
CHECKED_MAX = 500  # stand-ins per check; more take turns
_YIELDED = StopReason(StopCause.HANDED_OVER, "it was a stand-in")


@dataclass(slots=True)
class _StandIn:
    cell: Cell
    absence: HostAbsence
    asked_at: float

    @property
    def host(self) -> NodeId:
        return self.absence.host

    @property
    def executor(self) -> PersistentExecutor:
        return cast("PersistentExecutor", self.cell.executor)


class Instances:
    """`recipes` are by kind, and `running` is by path. `ended` gets the path of each that stops."""

    def __init__(
        self, runtime: Runtime, offers: Offers, lookout: Lookout, ended: Callable[[str], None]
    ) -> None:
        self.recipes: dict[str, Recipe] = {}
        self.running: dict[str, _StandIn] = {}
        self._runtime = runtime
        self._offers = offers
        self._lookout = lookout
        self._ended = ended
        self._hand_over = HandOver(self.hand_back, is_shared=True)
        self._ticker = Ticker(runtime, self._check)

    def serve(self, delivery: Delivery, node: NodeId | None = None) -> None:
        """Pass a diverted copy to its stand-in, unless this member knows of another host."""
        runtime = self._runtime
        uid, slash, rest = delivery.path.removeprefix(PREFIX).partition("/")
        path = delivery.path = slash + rest
        host, found = self._offers.node_of(uid), self.running.get(path)
        is_hosted_here = found is None and runtime.cell_at(path, 0) is not None
        if is_hosted_here and runtime.entity_of(path) and is_moving(runtime, self._offers, path):
            self.hand_back([delivery])  # its shard is closing, and would buffer the copy
            return
        if host is None or is_hosted_here or self._has_moved(path, host):
            runtime.deliver(delivery, node)
            return
        can_run = self._may_start(path, host) if found is None else not found.cell.closed
        if not can_run:
            self.hand_back([delivery])
            return
        cell = None if found is None else found.cell
        actor = self.recipes[kind_of(path)].actor if cell is None else cell.cls
        has_ticket = delivery.asker is not None and delivery.asker.ticket
        if has_ticket and not runtime.admission.admits(delivery, actor, cell):
            return
        found = found or self._start(path, host)
        found.asked_at = runtime.clock()
        found.cell.put(delivery)

    def duty(self, path: str) -> NodeId | None:
        """Return the silent host of `path`, if this member should do all of its work."""
        host = self._lookout.host(path)
        deputy = None if host is None else self._lookout.deputy(path, host, for_work=True)
        return host if deputy == self._runtime.here and kind_of(path) in self.recipes else None

    def start_for_work(self, path: str) -> None:
        """Start a stand-in without an ask. A guard then limits the members that its start ends."""
        host = self.duty(path)
        if host and self._runtime.cell_at(path, 0) is None and self._may_start(path, host):
            self._start(path, host).executor.start.guard_start()

    def _has_moved(self, path: str, host: NodeId) -> bool:
        if is_moving(self._runtime, self._offers, path):
            return False
        return last_host(self._runtime, self._offers, path) not in (None, host)

    def _may_run(self, kind: str, host: NodeId) -> bool:
        is_offered = kind in self.recipes and self._offers.allows(kind, host)
        return is_offered and self._runtime.persistence().is_hosting(key_of(kind))

    def _may_start(self, path: str, host: NodeId) -> bool:
        runtime = self._runtime
        if len(self.running) >= RUNNING_MAX:
            text = "this member has too many stand-ins, so further asks wait"
            runtime.log(text, kind_of(path), limit=RUNNING_MAX)
            return False
        router = runtime.router(path, 0)
        is_valid = router is not None and router.ref_at(path) is not None
        return is_valid and not runtime.is_closing and self._may_run(kind_of(path), host)

    def _start(self, path: str, host: NodeId) -> _StandIn:
        runtime, recipe = self._runtime, self.recipes[kind_of(path)]
        entity = runtime.entity_of(path)
        runtime.spawn_at(
            path,
            recipe.actor,
            recipe.args if entity is None else (entity[0], *recipe.args),
            gated=True,
            hand_over=self._hand_over,
            supervision=recipe.supervision,
            mailbox_max=recipe.mailbox_max,
            on_started=functools.partial(runtime.events.publish, StandInStarted(path, host)),
            on_stopped=functools.partial(self._stopped, path),
        )
        cell = runtime.cell_at(path, 0)
        assert cell is not None
        each = self.running[path] = _StandIn(
            cell, HostAbsence(self._lookout, host), runtime.clock()
        )
        each.executor.writer.absence = each.absence
        each.executor.start.become_stand_in()
        runtime.count("stand-ins: started")
        self._promote_if_due(path, each)
        self._ticker.start()
        return each

    def _promote_if_due(self, path: str, each: _StandIn) -> None:
        if not each.absence.is_lasting and self.duty(path) == each.host:
            each.absence.is_lasting = True
            self._runtime.count("stand-ins: promoted")
            if (work := each.executor.loaded_work) is not None:
                work.release()

    def _check(self) -> bool:
        now = self._runtime.clock()
        for path in list(islice(self.running, CHECKED_MAX)):
            each = self.running[path] = self.running.pop(path)
            if each.cell.closed:
                continue
            self._promote_if_due(path, each)
            if not self._is_needed(path, each, now):
                each.cell.stop(_YIELDED, StopMode.FINISH)
        return bool(self.running)

    def _is_needed(self, path: str, each: _StandIn, now: float) -> bool:
        if self._has_moved(path, each.host) or not self._may_run(kind_of(path), each.host):
            return False
        if each.absence.is_lasting:
            if self.duty(path) != each.host:
                return False
            work = each.executor.loaded_work
            if (work and work.has_due(IDLE_S)) or self._runtime.publishing.is_followed(each.cell):
                return True
        return now - each.asked_at < (IDLE_S if each.cell.is_idle else BUSY_S)

    def evict(self, path: str) -> None:
        """End the stand-in at `path`, if there is one, within this call."""
        if found := self.running.get(path):
            with self._runtime.diagnostics.evicting():
                found.cell.stop(_YIELDED, StopMode.ABANDON)

    def _stopped(self, path: str, _reason: StopReason) -> None:
        host = self.running.pop(path).host
        self._ended(path)
        self._runtime.events.publish(StandInStopped(path, host))

    def hand_back(self, deliveries: list[Delivery]) -> None:
        """Fail the copies of asks, whose callers send others. Route the rest to the host."""
        runtime = self._runtime
        for each in deliveries:
            if each.asker is not None and each.asker.request is not None:
                each.asker.fail(AuthorityLostError(f"{each.path}: its stand-in is not running"))
            else:  # it came from the stand-in itself, or from one of its children
                runtime.loop.call_soon(runtime.deliver, each, runtime.here)
