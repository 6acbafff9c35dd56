"""The simulated guard directory of one host, and the guards that poll it.

The file and its lock are models. The rules and the writes to the store are real code.
"""

from __future__ import annotations

import asyncio
import math
from typing import TYPE_CHECKING, Literal

from gossip.membership import MembershipView
from node.control.crash_guard import rule
from node.control.crash_guard.directory import POLL_S
from node.control.crash_guard.last_views import LastViews
from node.control.crash_guard.releases import Guard, Reported
from node.control.crash_guard.reporting import record_stop
from node.system.actor_system import ActorSystem
from node.system.supervised import follow_views, inform_supervisor
from node.testkit.loop import SimLoop
from node.testkit.sim_node import SimNode
from node.testkit.stage import Stage
from node.testkit.supervisor import SimSupervisor

if TYPE_CHECKING:
    from lease import Lease

GuardKind = Literal["sidecar", "restart", "default"]
"""Who guards: also a sidecar, only members, or members as in an SQLite store's directory."""


class SimGuardFile:
    """The file of a node's current process. A fork holds its lock until `forked_until`.

    Unlike a real file, it also records the leases of other stores than the system's.
    """

    def __init__(self, stage: Stage, node: SimNode, *, is_default: bool) -> None:
        self.forked_until = -math.inf
        self._is_default = is_default
        self._stage = stage
        self._node = node
        self._loop = node.loop
        self._open_store = node.environment.open_store
        self._reporter = SimSupervisor(stage, node)
        self._leases: list[Reported] = []
        self._allows_report = False
        self._system: ActorSystem | None = None

    def add(self, url: str, lease: Lease, *, is_coordinator: bool = False) -> None:
        """Record a lease before it is acquired."""
        if self._is_default and not is_coordinator:
            return
        self._leases.append(Reported(url, lease.settings.name, lease.holder, lease.settings.ttl_s))

    def follow(self, system: ActorSystem) -> None:
        """Keep the exit report up to date. Call it before the system joins."""
        self._system = system
        if self._is_default:
            follow_views(system, self._reporter.write)
            return
        strategy = system.settings.strategy()
        is_wanted = system.settings.crash_evidence != "never"

        def view_changed(view: MembershipView) -> None:
            self._allows_report = is_wanted and rule.allows_report(strategy, view.members)

        system.events.subscribe(MembershipView, view_changed)
        inform_supervisor(system, self._reporter.write)

    def is_locked(self) -> bool:
        """Return whether the process, paused or not, or its fork still exists."""
        is_alive = self._node.running and self._node.loop is self._loop
        return is_alive or self._stage.now < self.forked_until

    @property
    def has_stopped_polling(self) -> bool:
        """Whether its process has joined, and so no longer polls the default directory."""
        return self._is_default and self._reporter.report is not None

    def act(self, loop: SimLoop, held_at: float, views: LastViews) -> list[asyncio.Task[None]]:
        """Act on the exit as the guard with this loop, which saw the lock held at `held_at`."""
        guard = Guard(self._open_store)
        if self._allows_report and rule.is_witness(held_at, loop.time()):
            self._reporter.send_report()
        work = [guard.give_back(lease) for lease in self._leases]
        report, system = self._reporter.report, self._system
        if report is not None and system is not None and not system._has_exited:
            views.add(report)
            members = views.stopped_with(report)
            work.insert(0, record_stop(report.cluster_id, members, system.settings, guard.store))
        return [loop.create_task(each) for each in work]


class SimGuardDirectory:
    """Each process of the host guards the others. `sidecar` also stands for a sibling.

    It lasts for one boot of one host. `files` has the oldest first.
    """

    def __init__(self, stage: Stage, node: SimNode, kind: GuardKind) -> None:
        has_sidecar = kind == "sidecar"
        self.files: list[SimGuardFile] = []
        self.is_shared = False  # by several nodes
        self.sidecar = SimLoop(stage.timeline, node.host.clock, node.name) if has_sidecar else None
        self._stage = stage
        self._node = node
        self._is_default = kind == "default"
        self._tasks: list[asyncio.Task[None]] = []  # or one that hangs would be collected
        if self.sidecar is not None:
            stage._loops.append(self.sidecar)
            self.sidecar.call_soon(self._poll, self.sidecar, None, {}, LastViews())

    def create_file(self, node: SimNode) -> SimGuardFile:
        """Create the file of the node's new process, which then polls the others."""
        file = SimGuardFile(self._stage, node, is_default=self._is_default)
        self.files.append(file)
        self._poll(node.loop, file, {}, LastViews())
        return file

    def withdraw(self, file: SimGuardFile) -> None:
        """Delete a file, unless a guard has done that."""
        self.files = [each for each in self.files if each is not file]

    def lose(self) -> None:
        """End the sidecar, because its host or pod is gone."""
        if self.sidecar is not None:
            self.sidecar.kill()

    def _poll(
        self,
        loop: SimLoop,
        own: SimGuardFile | None,
        held_at: dict[SimGuardFile, float],
        views: LastViews,
    ) -> None:
        if own is not None and own.has_stopped_polling:
            return
        others = [file for file in self.files if file is not own]
        held = {file: loop.time() for file in others if file.is_locked()}
        for file in others:
            if file not in held:
                self.withdraw(file)
                self._stage.trace.note(self._stage.now, self._node.name, "guard acts")
                self._tasks += file.act(loop, held_at.get(file, -math.inf), views)
        # A member that is alone on its host has no more files to expect.
        if held or own is None or self.is_shared:
            loop.call_later(POLL_S, self._poll, loop, own, held, views)
