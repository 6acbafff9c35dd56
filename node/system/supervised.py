"""Keep a member's supervisor or guard file up to date, so that a guard can act after its exit."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from gossip.events import PromotionsSuspended
from gossip.evidence import SUPERVISED
from gossip.membership import MembershipView
from node.control.core import LabelChanged
from node.control.crash_guard.exit_report import SHUTDOWN_LINE, ExitReport, exit_report
from node.system.shutdown import ShutdownPostponed, ShutdownStarted

if TYPE_CHECKING:
    from node.system.actor_system import ActorSystem


def inform_supervisor(system: ActorSystem, write: Callable[[bytes], bool]) -> None:
    """Pass each new `ExitReport`, and the progress of the shutdown, to `write` as a line.

    Call it before the system joins. `write` returns whether the line was delivered.
    """

    def shutdown_progressed(_event: object) -> None:
        write(SHUTDOWN_LINE)

    # The label makes all members keep grants, which they need to continue after a proven crash.
    system.daemon.feed(LabelChanged("the supervisor", SUPERVISED))
    follow_views(system, write)
    system.events.subscribe(ShutdownStarted, shutdown_progressed)
    system.events.subscribe(ShutdownPostponed, shutdown_progressed)


def follow_views(system: ActorSystem, write: Callable[[bytes], bool]) -> None:
    """Like `inform_supervisor`, for a guard that tells no peer of the exit."""
    latest: ExitReport | None = None
    written: ExitReport | None = None

    def update(_event: object) -> None:
        nonlocal latest, written
        view = system.cluster.view
        if view is None or view.self_id not in view.by_id:
            return
        # Crashed members may have downed this one, and have successors that it does not know.
        may_be_downed = system.cluster._core.downing.may_be_downed
        latest = exit_report(view, latest.known if latest and may_be_downed else ())
        if latest != written:
            written = latest if write(latest.line()) else None

    system.events.subscribe(MembershipView, update)
    system.events.subscribe(PromotionsSuspended, update)
