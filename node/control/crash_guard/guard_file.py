"""A *guard file*: what a member would tell its supervisor, in a file that it keeps locked.

It is named `SCOPE-RANDOM.guard`, and holds one JSON object without URLs or secrets. A guard of
another release may read it: raise `VERSION` for any change of its lock or of a field's meaning.
"""

from __future__ import annotations

import errno
import hashlib
import json
import logging
import os
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from node.control.crash_guard import proof
from node.control.crash_guard.exit_report import ExitReport, parse_exit_report
from node.control.crash_guard.location import store_file
from node.control.crash_guard.releases import Reported
from node.control.crash_guard.reporting import reporting_key

if TYPE_CHECKING:
    from lease import Lease
    from node.settings.model import Settings

logger = logging.getLogger(__name__)

VERSION = 1
SUFFIX = ".guard"
BYTES_MAX = 1 << 20
LEASES_MAX = 128  # each one rewrites the file, and makes a guard poll the store


class UnknownVersionError(Exception):
    """The file is of another release, for which a free lock may mean something else."""


@dataclass(frozen=True, slots=True)
class Contents:
    """What a member has left in its file. `key` is its `reporting_key`."""

    leases: list[Reported]
    exit_report: ExitReport | None
    has_ended: bool
    allows_report: bool
    key: str


def prefix_of(settings: Settings) -> str:
    """Return how the names of the files of this cluster and lease store begin."""
    scope = json.dumps([settings.cluster_name, settings.lease_identity()])
    prefix = f"{hashlib.sha256(scope.encode()).hexdigest()[:16]}-"
    if settings.crash_guard_dir is None:  # like SQLite's own files, so that `FILE*` matches it
        return f"{store_file(settings).name}-{prefix}"
    return prefix


def read_claimed(descriptor: int, url: str | None) -> Contents | None:
    """Read a file after `proof.claim`. Its leases are in the store at `url`.

    Return None if the claim proves nothing, as for a copy or a file from another boot. Raises
    `UnknownVersionError`, or `OSError` if a later try may succeed.
    """
    try:
        found = json.loads(os.pread(descriptor, BYTES_MAX, 0))
        if found["version"] != VERSION:
            raise UnknownVersionError
        if found["identity"] != proof.identity_of(descriptor):
            return None
        return Contents(
            [Reported(url, *fields) for fields in found["leases"]] if url else [],
            parse_exit_report(found["exit_report"]),
            found["has_ended"],
            found["allows_report"],
            found["key"],
        )
    except ValueError, TypeError, KeyError, RecursionError:
        return None  # the member was killed in the middle of a write


class GuardFile:
    """The member's end. Without a usable file it warns once, and then records nothing."""

    def __init__(self, directory: Path, settings: Settings) -> None:
        self.path = directory / f"{prefix_of(settings)}{os.urandom(8).hex()}{SUFFIX}"
        self._url = settings.lease
        self._is_default = settings.crash_guard_dir is None
        self._key = reporting_key(settings)
        self._identity = ""
        self._leases: list[Lease] = []
        self._exit_report = ""
        self._has_ended = False
        self._allows_report = False
        self._problem = ""
        hidden = self.path.with_suffix(".new")  # no guard may see it before it is locked
        try:
            proof.make_directory(directory)
            self._identity = proof.create_locked(hidden)
            self._write(hidden)
            proof.own_paths.add(self.path)
            hidden.rename(self.path)
        except OSError as error:
            proof.delete(hidden)
            self._give_up(error)

    def problem(self) -> str:
        """Return why the file is not in place; empty if it is."""
        if self._is_kept:
            try:
                os.close(self._open(self.path))
            except OSError as error:
                return _describe(error)
        return self._problem

    def add(self, url: str, lease: Lease, *, is_coordinator: bool = False) -> None:
        """Record a lease before it is acquired. A guard knows only the system's store."""
        if self._is_default and not is_coordinator:
            return
        kept = [each for each in self._leases if not each.closed]
        if url == self._url and len(kept) < LEASES_MAX:
            self._leases = [*kept, lease]
            self._update()

    def offer(self, line: bytes) -> bool:
        """Record the line if it is an exit report, like `pipe.Report.offer`."""
        if parse_exit_report(line) is not None:
            self._exit_report = line.decode()
            self._update()
        return True

    def allow_report(self, *, is_allowed: bool) -> None:
        """Record whether a guard may tell the peers."""
        if is_allowed != self._allows_report:
            self._allows_report = is_allowed
            self._update()

    def ended(self) -> None:
        """Record that the member has ended by itself, so that its cluster may have gone on."""
        self._has_ended = True
        self._update()

    def withdraw(self, why: str) -> None:
        """Delete the file, so that it proves nothing any more."""
        self._problem = self._problem or why
        proof.delete(self.path)

    def close(self, why: str) -> None:
        """Withdraw the file of a member that has ended, and free its lock if no guard can find it.

        A running member keeps the lock, in case its file was only moved.
        """
        self._problem = self._problem or why
        if proof.delete(self.path):
            proof.unlock(self._identity)

    @property
    def _is_kept(self) -> bool:
        return not self._problem

    def _update(self) -> None:
        if self._is_kept:
            try:
                self._write(self.path)
            except OSError as error:
                self._give_up(error)  # its content is out of date

    def _give_up(self, error: OSError) -> None:
        self.withdraw(_describe(error))
        logger.log(
            logging.DEBUG if self._is_default else logging.WARNING,
            "cannot use the guard directory; after a crash, this member's leases must expire",
            extra={"crash_guard_dir": str(self.path.parent), "error": self._problem},
        )

    def _open(self, path: Path) -> int:
        descriptor = proof.open_file(path, os.O_WRONLY)
        try:
            if proof.identity_of(descriptor) != self._identity:
                raise FileNotFoundError(errno.ENOENT, "it is another inode", str(path))
            proof.check_private(descriptor)
        except OSError:
            os.close(descriptor)
            raise
        return descriptor

    def _write(self, path: Path) -> None:
        content = {
            "version": VERSION,
            "identity": self._identity,
            "has_ended": self._has_ended,
            "allows_report": self._allows_report,
            "key": self._key,
            "exit_report": self._exit_report,
            "leases": [
                (each.settings.name, each.holder, each.settings.ttl_s) for each in self._leases
            ],
        }
        # One padded write replaces the content. A new file would be another inode, without a lock.
        with open(self._open(path), "wb") as file:
            file.write(json.dumps(content).encode().ljust(os.fstat(file.fileno()).st_size))


def _describe(error: OSError) -> str:
    if isinstance(error, FileNotFoundError) and str(error.filename).endswith(SUFFIX):
        return "the member's file was deleted or replaced: prevent that, and restart the member"
    if error.errno in (errno.ENOSPC, errno.EDQUOT, errno.EMFILE, errno.ENFILE):
        return f"{error}: end that shortage, and restart the member"
    return f"{error}: {proof.REMEDY}"
