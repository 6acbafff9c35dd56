"""A member's part in a guard directory: its own file, and a guard for the files of others."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from gossip.membership import MembershipView
from node.control.crash_guard import rule
from node.control.crash_guard.directory import DirectoryGuard
from node.control.crash_guard.exits import Exits
from node.control.crash_guard.guard_file import GuardFile
from node.control.crash_guard.pipe import Report, guard_file_line
from node.settings.model import Settings

if TYPE_CHECKING:
    from lease import LeaseStore

_failed: list[GuardFile] = []  # the files of this process whose members have ended with a failure


class GuardedMember:
    """`supervisor` shares the file's lock, so that no other guard acts before it."""

    def __init__(self, directory: Path, settings: Settings, supervisor: Report | None) -> None:
        while _failed:  # otherwise a process that starts members again would pile up files
            _failed.pop().close("the member has ended")
        self.directory = directory
        self.is_default = settings.crash_guard_dir is None
        self.file = GuardFile(self.directory, settings)
        self._settings = settings
        self._strategy = settings.strategy()
        self._has_failed = False
        self._exits: Exits | None = None
        self._others: DirectoryGuard | None = None
        self.is_usable = not self.file.problem()
        if self.is_usable and supervisor and not supervisor.offer(guard_file_line(self.file.path)):
            self.file.withdraw("the supervisor could not be told of the member's file")

    @property
    def exit_count(self) -> int:
        """The number of exits on which this member has acted."""
        return 0 if self._exits is None else self._exits.count

    def start_guarding(self, open_store: Callable[[str], LeaseStore]) -> None:
        """Act for siblings and predecessors, over the member's own connections to the store."""
        if self.is_usable:
            # Without the setting, a crash must not make the member open its store before its setup.
            self._exits = Exits(self._settings, None if self.is_default else open_store)
            self._others = DirectoryGuard(self.directory, self._settings, self._exits)
            self._others.watch()

    async def stop_recorded(self) -> None:
        """Call it before the join, so that discovery's first read finds the predecessors' stop."""
        if self._exits is not None:
            await self._exits.stop_recorded()

    async def finish(self) -> None:
        """Give the releases some time after a failed start, which has used up their proof."""
        if self._exits is not None:
            await self._exits.finish()

    async def stop_guarding(self) -> None:
        """Call it before the stores close."""
        if self._others is not None:
            self._others.close()
        if self._exits is not None:
            await self._exits.close()

    def view_changed(self, view: MembershipView) -> None:
        """Record whether the cluster can take a report, or stop polling the default directory."""
        if self.is_default:
            # A running cluster needs no proof, and its next start needs the files of all members.
            if self._others is not None:
                self._others.close()
            return
        is_wanted = self._settings.crash_evidence != "never"
        is_allowed = is_wanted and rule.allows_report(self._strategy, view.members)
        self.file.allow_report(is_allowed=is_allowed)

    def failed(self) -> None:
        """Note that the member was downed, removed or refused."""
        self._has_failed = True
        self.file.ended()

    def close(self, *, has_stopped_actors: bool) -> None:
        """After a graceful leave nothing is left to do. Otherwise the file waits for the exit."""
        if has_stopped_actors and not self._has_failed:
            self.file.close("the member has left")
        else:
            _failed.append(self.file)
