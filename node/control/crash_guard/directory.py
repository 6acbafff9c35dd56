"""Find the exited members of a guard directory, and act as their supervisor would have done."""

import asyncio
import contextlib
import logging
import math
import os
from pathlib import Path

from lease.host_clock import boot_time_s
from node.control.crash_guard import guard_file, proof, rule
from node.control.crash_guard.exit_report import ExitReport
from node.control.crash_guard.exits import Exits
from node.control.crash_guard.guard_file import Contents
from node.control.crash_guard.reporting import reporting_key
from node.settings.model import Settings

logger = logging.getLogger(__name__)

POLL_S = 0.1

_OTHER_CLUSTER = (
    "it has another cluster name or lease store: pass both the same settings, with absolute paths"
)
_OTHER_USER = "it is not a file of this user with the mode 0600: run both as the same user"
_OTHER_VERSION = "its file has an unknown version: run the same release in both"
_NO_PROOF = (
    "its file was damaged or replaced, or names another boot id, so its leases must expire: let no "
    "other program write to the directory, and give both the same boot id"
)


class DirectoryGuard:
    """Only the guard that deletes a file acts on it. If that guard dies, the leases expire."""

    def __init__(self, directory: Path, settings: Settings, exits: Exits) -> None:
        self._directory = directory
        self._settings = settings
        self._exits = exits
        self._prefix = guard_file.prefix_of(settings)
        self._is_default = settings.crash_guard_dir is None
        self._held_at: dict[str, float] = {}
        self._warned: set[str] = set()
        self._timer: asyncio.TimerHandle | None = None

    def watch(self) -> None:
        """Poll now, and again until `close`."""
        self.poll_first()
        self._poll_later()

    def _poll_later(self) -> None:
        self._timer = asyncio.get_running_loop().call_later(POLL_S, self._poll_again)

    def _poll_again(self) -> None:
        self.poll()
        self._poll_later()

    def poll_first(self) -> None:
        """Poll, unless a guard that has started at the same time is doing so.

        Two would divide the files of a stopped cluster, and neither could prove the stop.
        """
        with contextlib.suppress(OSError), proof.locked_directory(self._directory):
            self.poll()

    def close(self) -> None:
        """Stop polling."""
        if self._timer is not None:
            self._timer.cancel()

    def poll(self) -> None:
        """Try the lock of each file once."""
        began = boot_time_s()
        held_at, self._held_at = self._held_at, {}
        for name in self._names():
            try:
                self._try(name, held_at.get(name, -math.inf))
            except BlockingIOError:
                self._held_at[name] = began
            except PermissionError:
                self._warn(name, _OTHER_USER)
            except guard_file.UnknownVersionError:
                self._warn(name, _OTHER_VERSION)
            except OSError:
                continue  # another guard has deleted it, or the next poll tries again

    def _names(self) -> list[str]:
        try:
            names = set(os.listdir(self._directory))
        except OSError:
            return []
        names -= {own.name for own in proof.own_paths.copy()}  # other threads may change the set
        return sorted(name for name in names if name.endswith(guard_file.SUFFIX))

    def _try(self, name: str, held_at: float) -> None:
        if not name.startswith(self._prefix):
            self._warn(name, _OTHER_CLUSTER)
            return
        path = self._directory / name
        descriptor = proof.claim(path)
        try:
            contents = guard_file.read_claimed(descriptor, self._settings.lease)
            is_ours = proof.delete(path)
        finally:
            os.close(descriptor)
        if is_ours and contents is not None:
            self._act(contents, held_at)
        elif is_ours and rule.is_witness(held_at, boot_time_s()):
            # A copy, or a file from an earlier boot, was never seen locked, and causes no warning.
            self._warn(name, _NO_PROOF)

    def _act(self, contents: Contents, held_at: float) -> None:
        report = contents.exit_report
        fields = {"member": _name_of(report), "leases": len(contents.leases)}
        why_silent = self._why_silent(contents, held_at)
        if why_silent and report is not None and report.peers:
            fields["not_reported"] = why_silent
        logger.info("a guarded member has exited", extra=fields)
        # Even a report that the peers do not get counts for the store, where no delay can do harm.
        self._exits.act(
            contents.leases,
            report,
            may_have_successor=contents.has_ended,
            tells_peers=not why_silent,
        )

    def _why_silent(self, contents: Contents, held_at: float) -> str:
        """Return why the peers get no report; empty if they do."""
        if self._is_default:
            return "this guard has no crash_guard_dir"
        if not contents.allows_report:
            return "its cluster follows lease-majority, or it has crash_evidence=never"
        if not rule.is_witness(held_at, boot_time_s()):
            return "this guard did not see the exit happen"
        if contents.key != reporting_key(self._settings):
            return "this guard does not have its key"
        return ""

    def _warn(self, name: str, why: str) -> None:
        if why not in self._warned and not self._is_default:
            self._warned.add(why)
            extra = {"file": str(self._directory / name), "why": why}
            logger.warning("cannot guard another member of the guard directory", extra=extra)


def _name_of(report: ExitReport | None) -> str:
    return "one that had not joined" if report is None else str(report.member)
