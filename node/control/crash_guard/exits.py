"""What every guard does once it has the proof of an exit."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine, Iterable
from typing import TYPE_CHECKING, Any

from node.control.crash_guard.exit_report import ExitReport
from node.control.crash_guard.last_views import LastViews
from node.control.crash_guard.releases import Guard, Reported
from node.control.crash_guard.reporting import record_stop, send_exit_report
from node.network.zeromq.exit_notice import NoticeSender
from node.settings.model import Settings

if TYPE_CHECKING:
    from lease import LeaseStore

FINISH_S = 2.0
STOP_S = 0.5  # discovery reads the record again after that time anyway


class Exits:
    """Acts on exits in tasks of its own. `open_store` lends it stores, as in `Guard`."""

    def __init__(
        self, settings: Settings, open_store: Callable[[str], LeaseStore] | None = None
    ) -> None:
        self.count = 0
        self._settings = settings
        self._guard = Guard(open_store)
        self._sender = NoticeSender()
        self._last_views = LastViews()
        self._stop: asyncio.Task[None] | None = None
        self._tasks: set[asyncio.Task[None]] = set()

    def prepare(self, lease: Reported, *, warns: bool = False) -> None:
        """Load what a release in this lease's store needs."""
        self._spawn(self._guard.prepare(lease, warns=warns))

    def act(
        self,
        leases: Iterable[Reported],
        report: ExitReport | None,
        *,
        may_have_successor: bool,
        tells_peers: bool = True,
    ) -> None:
        """Release the leases and make the report of a process that has certainly exited."""
        self.count += 1
        if report is not None and tells_peers:
            send_exit_report(report, self._settings, self._sender)
        if report is not None and not may_have_successor:
            self._last_views.add(report)
            self._record_if_stopped(report)
        for lease in leases:
            self._spawn(self._guard.give_back(lease))

    def left(self, report: ExitReport | None) -> None:
        """Note an exit after a graceful leave, which a crashed peer's last view may have missed."""
        if report is None:
            return
        self._last_views.add(report)
        if self.count:  # without a crash, the last member has recorded the stop itself
            self._record_if_stopped(report)

    def _record_if_stopped(self, last: ExitReport) -> None:
        if members := self._last_views.stopped_with(last):
            work = record_stop(last.cluster_id, members, self._settings, self._guard.store)
            self._stop = self._spawn(work)

    async def stop_recorded(self) -> None:
        """Wait briefly for the write that marks a cluster as stopped, if one is in progress."""
        if self._stop is not None:
            await asyncio.wait([self._stop], timeout=STOP_S)

    async def finish(self) -> None:
        """Wait for the work in progress, but so briefly that no restart is delayed."""
        if self._tasks:
            await asyncio.wait(self._tasks, timeout=FINISH_S)

    async def close(self) -> None:
        """Stop. The leases that have not been released yet will expire."""
        for task in self._tasks:
            task.cancel()
        self._sender.close()
        await self.finish()
        await self._guard.close()

    def _spawn(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        task = asyncio.get_running_loop().create_task(work, name="crash guard")
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task
