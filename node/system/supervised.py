"""Keep a member's supervisor or guard file up to date, so that a guard can act after its exit."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from gossip.evidence import SUPERVISED
from gossip.membership import MembershipView
from node.control.core import LabelChanged
from node.crash_guard.exit_report import SHUTDOWN_LINE, ExitReport, exit_report
from node.system.shutdown import ShutdownPostponed, ShutdownStarted

if TYPE_CHECKING:
    from node.system.actor_system import ActorSystem


def inform_supervisor(system: ActorSystem, write: Callable[[bytes], bool]) -> None:
    """Pass each new `ExitReport`, and the progress of the shutdown, to `write` as a line.

    Call it before the system joins. `write` returns whether the line was delivered.
    """
    written: ExitReport | None = None

    def view_changed(view: MembershipView) -> None:
        nonlocal written
        if view.self_id in view.by_id:
            report = exit_report(view)
            if report != written and write(report.line()):
                written = report

    def shutdown_progressed(_event: object) -> None:
        write(SHUTDOWN_LINE)

    # The label makes all members keep grants, which they need to continue after a proven crash.
    system.daemon.feed(LabelChanged("the supervisor", SUPERVISED))
    system.events.subscribe(MembershipView, view_changed)
    system.events.subscribe(ShutdownStarted, shutdown_progressed)
    system.events.subscribe(ShutdownPostponed, shutdown_progressed)
