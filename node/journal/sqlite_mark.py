"""Note the last confirmed write beside an SQLite journal, to tell when the file went back.

SQLite opens an older copy, or a database whose `-wal` file was deleted, without a complaint. So
each write stores a higher *stamp* in the journal, and then in the *mark*, `JOURNAL.confirmed`.

The mark is written once the commit is durable, and is never synced. A kill, a power failure or an
older release can leave it behind the journal, but nothing puts it ahead of an intact one.
"""

import contextlib
import logging
import os
import sqlite3
import stat
import zlib
from pathlib import Path

from lease.shell import shell_command
from node.journal import sqlite_tables as tables
from node.journal.errors import JournalDamagedError

_DIGITS = 20

_log = logging.getLogger(__name__)


def mark_of(journal: Path) -> Path:
    """Return the mark's path. It does not match `JOURNAL-*`, which people delete as leftovers."""
    return Path(f"{os.path.realpath(journal)}.confirmed")


def check_mark(journal: Path, location: str, connection: sqlite3.Connection) -> None:
    """Raise `JournalDamagedError` if the journal lacks a confirmed write.

    Others may be writing, unless `connection` is in a transaction. Also raises `sqlite3.Error`
    and OSError.
    """
    mark = mark_of(journal)
    try:
        # It is read first, so that a commit in between cannot put it ahead.
        line = mark.read_bytes()
    except FileNotFoundError, PermissionError:  # the writer warns of the latter
        return
    if not (line[:_DIGITS].isdigit() and connection.execute(tables.EXISTS).fetchall()):
        return
    confirmed = int(line[:_DIGITS])
    has_stamp = connection.execute(tables.HAS_STAMP).fetchall()
    stamp = connection.execute(tables.STAMP).fetchone()[0] if has_stamp else 0
    for _, identity, newest in connection.execute(tables.META).fetchall():
        # An older release stores no stamp, but its first write moves the positions to the clock.
        # Once it has gone on with a restored file, the choice is made.
        if line.startswith(_line(identity, confirmed)) and max(stamp, newest or 0) < confirmed:
            raise JournalDamagedError(
                f"the journal {location} went back: it lacks confirmed commits, because its -wal "
                "file is gone or it is an older copy. Stop all members. Then put the -wal file or "
                "the newer journal back, or run `tenure journal restore`. To accept the loss, as "
                f"after a restore by other means, run `{shell_command('rm', mark)}`"
            )


def _line(identity: str, stamp: int) -> bytes:
    """The checksum fails for a torn write, and for the mark of another journal at this path."""
    digits = f"{stamp:0{_DIGITS}}"
    return f"{digits} {zlib.crc32(f'{identity} {digits}'.encode()):08x}\n".encode()


class MarkWriter:
    """Keeps the mark open, because each system call on a commit's path must regain the GIL."""

    def __init__(self, journal: Path) -> None:
        self._journal = journal
        self._descriptor: int | None = None
        self._has_warned = False

    def write(self, identity: str, stamp: int) -> None:
        """Call it after a commit, under the journal's write lock. Never raises."""
        try:
            if self._descriptor is None:
                self._descriptor = self._open()
            os.pwrite(self._descriptor, _line(identity, stamp), 0)
        except OSError as error:
            if not self._has_warned:
                self._has_warned = True
                _log.warning(
                    "cannot note the journal's last commit, so a loss of commits may go unnoticed; "
                    "give this file the owner and the mode of the journal",
                    extra={"path": str(mark_of(self._journal)), "error": str(error)},
                )

    def _open(self) -> int:
        """Like SQLite's log, the mark gets the journal's access, even if root creates it."""
        model = self._journal.stat()
        descriptor = os.open(
            mark_of(self._journal), os.O_WRONLY | os.O_CREAT | os.O_NOFOLLOW, 0o600
        )
        with contextlib.suppress(OSError):  # this user may not be in that group
            os.fchown(descriptor, model.st_uid if os.geteuid() == 0 else -1, model.st_gid)
        with contextlib.suppress(OSError):  # some file systems have no modes
            os.fchmod(descriptor, stat.S_IMODE(model.st_mode))
        return descriptor

    def close(self) -> None:
        """Close the file, if it was written."""
        descriptor, self._descriptor = self._descriptor, None
        if descriptor is not None:
            os.close(descriptor)
