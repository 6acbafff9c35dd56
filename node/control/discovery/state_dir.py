"""The state directory, in which a member stores its cluster's member list for the next start.

Each member writes one file (see `state_file`), named after its cluster and address, and holds a
lock on it while it runs. A file without a lock is therefore the last list of a stopped member, and
another process may take it over. That is how state survives a change of address, and how members
that share a directory account for each other.
"""

import contextlib
import errno
import fcntl
import logging
import os
import re
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import BinaryIO

from gossip.lineage import NO_LINEAGE, Lineage, Memory, combine, is_same_member
from gossip.membership import NodeId
from lease.connections.paths import exists
from node.base.forks import keep_file, stop_keeping
from node.control.discovery import state_file
from node.errors import SettingsError

log = logging.getLogger(__name__)

_LOCK_ATTEMPTS = 50
_LOCK_RETRY_S = 0.01
_INCOMPLETE = Memory((), Lineage(is_incomplete=True))


class MemoryStateStore:
    """The `StateStore` of a member without a state directory; it ends with the process."""

    def __init__(self) -> None:
        self._memory = Memory()

    def load(self) -> tuple[str, ...]:
        """Return the addresses that were saved last."""
        return self._memory.addresses

    def recall(self) -> Memory:
        """Return the addresses that were saved last, with their lineage."""
        return self._memory

    def save(self, addresses: tuple[str, ...], lineage: Lineage = NO_LINEAGE) -> None:
        """Replace the stored list."""
        self._memory = Memory(addresses, lineage)

    def close(self) -> None:
        """Do nothing."""


def check_state_dir(directory: str | Path) -> None:
    """Create the directory if necessary, and raise `SettingsError` unless it is writable."""
    probe = Path(directory) / f".writable.{os.urandom(8).hex()}.tmp"
    try:
        Path(directory).mkdir(parents=True, exist_ok=True)
        probe.touch()
        probe.unlink()
    except (OSError, ValueError) as error:
        what = getattr(error, "strerror", None) or error
        raise SettingsError(
            f"state_dir={str(directory)!r} is not writable ({what}): use a directory that this "
            "user can write to, or omit it to keep the member list in memory only"
        ) from error


def state_key(cluster_name: str, host: str, port: int, bound_port: int) -> str:
    """Return the key of a member's file. `port` is the configured one, and may be 0."""
    return f"{cluster_name}/{host}/{port}" if port else f"{cluster_name}/{host}#{bound_port}/0"


@dataclass(frozen=True, slots=True)
class _File:
    """One member's file as it was read."""

    path: Path
    key: str
    memory: Memory
    is_locked: bool = False
    modified_ns: int = 0
    error: str = ""

    @property
    def writers(self) -> tuple[NodeId, ...]:
        """The member that wrote the file, then its predecessors; none if release 0.1 wrote it."""
        return self.memory.lineage.former


class FileStateStore:
    """The `StateStore` in a state directory. A crash leaves either the old or the new file.

    `key` is `cluster/host/port`, or a function that returns it once the port is bound.
    """

    def __init__(self, directory: str | Path, key: str | Callable[[], str]) -> None:
        self._directory = Path(directory)
        self._given_key = key
        self._lock: int | None = None
        self._saved: Memory | None = None
        self._is_damaged = False
        self._replaced: list[_File] = []

    @property
    def _key(self) -> str:
        return self._given_key if isinstance(self._given_key, str) else self._given_key()

    @property
    def path(self) -> Path:
        """This member's file."""
        return self._directory / state_file.file_name(self._key)

    # reading

    def load(self) -> tuple[str, ...]:
        """Return the addresses of `recall`."""
        return self.recall().addresses

    def recall(self) -> Memory:
        """Return everything that the directory knows about this member's previous cluster.

        It never raises. If a file that matters cannot be read, an error is logged and the result
        is marked as incomplete.
        """
        self._lock_own_file()
        try:
            files = [_read(self._directory, key) for key in self._keys()]
        except OSError as error:
            _log_unreadable(self._directory, str(error))
            return _INCOMPLETE
        own = [file for file in files if file.key == self._key]
        others = [file for file in files if file.key != self._key]
        self._is_damaged = any(file.error for file in own)
        chosen = own or _current(others)
        for file in chosen:
            if file.error:
                _log_unreadable(file.path, file.error)
        memories = [file.memory for file in own]
        if own:
            memories += [_taken_over(file) for file in _current(others) if file.is_locked]
        else:  # any of the files may be ours, from an earlier address
            self._replaced = [file for file in chosen if _port(file.key) == _port(self._key)]
            likely = self._replaced or chosen
            memories = [_taken_over(file, is_ours=likely == [file]) for file in chosen]
        memories += _of_stopped_members(memories, others)
        return memories[0] if len(memories) == 1 else combine(memories)

    def _keys(self) -> list[str]:
        """Return the key of each file of this cluster."""
        cluster = self._key.rsplit("/", 2)[0]
        keys = set()
        with contextlib.suppress(FileNotFoundError):
            for path in self._directory.iterdir():
                match = re.fullmatch(r"members-(.*)\.(?:json|stale)", path.name)
                key = re.sub(r"_([0-9a-f]{1,6})_", _unescape, match[1]) if match else None
                if key is not None and key.rsplit("/", 2)[0] == cluster:
                    keys.add(key)
        return sorted(keys)

    def _lock_own_file(self) -> None:
        if self._lock is None:
            with contextlib.suppress(OSError):
                self._lock = os.open(self.path, os.O_RDWR | os.O_CLOEXEC)
                keep_file(self, self._lock)
                _lock(self._lock)

    # writing

    def save(self, addresses: tuple[str, ...], lineage: Lineage = NO_LINEAGE) -> None:
        """Replace the stored list durably. It never raises: a failure is logged."""
        memory = Memory(addresses, lineage)
        if memory == self._saved:
            return
        stale = self.path.with_suffix(".stale")
        try:
            self._write(state_file.encode(self._key, memory))
            stale.unlink(missing_ok=True)
            _sync_directory(self._directory)
        except (OSError, UnicodeError) as error:
            self._saved = None
            with contextlib.suppress(OSError):
                stale.touch()  # an empty file usually fits on a full disk
            log.warning(
                "cannot save the member list, so the state file is out of date; make the "
                "state directory writable",
                extra={"path": str(self.path), "error": str(error)},
            )
            return
        self._saved = memory
        self._delete_replaced()

    def _write(self, content: bytes) -> None:
        self._directory.mkdir(parents=True, exist_ok=True)
        temporary = self.path.with_suffix(f".{os.getpid()}.tmp")
        descriptor = os.open(temporary, os.O_RDWR | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC, 0o666)
        try:
            with open(descriptor, "wb", closefd=False) as file:
                file.write(content)
            os.fsync(descriptor)
            _lock(descriptor)
            if self._is_damaged:
                with contextlib.suppress(FileNotFoundError):
                    self.path.replace(self.path.with_suffix(".damaged"))
                self._is_damaged = False
            temporary.replace(self.path)
        except BaseException:
            os.close(descriptor)
            temporary.unlink(missing_ok=True)
            raise
        self.close()
        self._lock = descriptor
        keep_file(self, descriptor)

    def _delete_replaced(self) -> None:
        """Delete the files of earlier addresses, which our own file now supersedes."""
        replaced, self._replaced = self._replaced, []
        for file in replaced:
            if file.is_locked or _read(self._directory, file.key) != file:
                continue  # its writer is running, or has returned
            with contextlib.suppress(OSError):
                if file.error:
                    file.path.with_suffix(".stale").unlink(missing_ok=True)
                    file.path.replace(file.path.with_suffix(".damaged"))
                elif file.writers:
                    file.path.unlink()

    def close(self) -> None:
        """Release the lock on this member's file."""
        if self._lock is not None:
            stop_keeping(self)
            os.close(self._lock)
            self._lock = None


def _port(key: str) -> str:
    return key.rpartition("/")[2]


def _unescape(match: re.Match[str]) -> str:
    return chr(min(int(match[1], 16), sys.maxunicode))


def _current(files: list[_File]) -> list[_File]:
    """Leave out the files that other files have superseded."""
    succeeded = {node for file in files for node in file.writers[1:]}
    current = [file for file in files if succeeded.isdisjoint(file.writers[:1])]
    # Release 0.1 left a file behind at each change of host. Only the newest one of a port counts.
    newest = {_port(file.key): file for file in sorted(current, key=lambda file: file.modified_ns)}
    return [
        file for file in current if file.writers or file.error or file is newest[_port(file.key)]
    ]


def _taken_over(file: _File, *, is_ours: bool = False) -> Memory:
    """Return what a process learns from a file that is not its own."""
    addresses, lineage = file.memory
    if file.is_locked:
        return Memory(addresses, replace(lineage, former=()))  # its writer is still running
    if file.writers or file.error or not is_ours:
        return file.memory
    # Release 0.1 takes no lock and stores no uid, so only the key identifies the writer.
    _, host, port = ("", "", *file.key.rsplit("/", 2))[-3:]
    former = (NodeId(host, int(port), 0),) if port.isdecimal() and len(port) < 6 else ()
    return Memory(addresses, replace(lineage, former=former))


def _of_stopped_members(known: list[Memory], files: list[_File]) -> list[Memory]:
    """Return the last lists of the remembered members, and of the members in those lists."""
    found: list[Memory] = []
    unused = [file for file in files if file.writers and not file.is_locked and not file.error]
    pending = [member for memory in known for member in memory.members()]
    while pending and unused:
        member = pending.pop()
        for file in [f for f in unused if any(is_same_member(member, node) for node in f.writers)]:
            unused.remove(file)
            found.append(file.memory)
            pending += file.memory.members()
    return found


def _read(directory: Path, key: str) -> _File:
    path = directory / state_file.file_name(key)
    try:
        with path.open("rb") as file:
            is_locked = _is_locked(file)
            memory = state_file.decode(file.read(state_file.BYTES_MAX + 1), key)
            status = os.fstat(file.fileno())
        # A file that was replaced while we read it has a running writer.
        is_locked = is_locked or path.stat().st_ino != status.st_ino
    except (OSError, ValueError) as error:
        return _File(path, key, _INCOMPLETE, error=str(error))
    if exists(path.with_suffix(".stale")):
        memory = Memory(memory.addresses, replace(memory.lineage, is_incomplete=True))
        return _File(path, key, memory, is_locked, error="the last update could not be written")
    return _File(path, key, memory, is_locked, status.st_mtime_ns)


def _is_locked(file: BinaryIO) -> bool:
    """A file system without locks cannot prove that the writer has stopped."""
    try:
        fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except OSError:
        return True
    return False


def _lock(descriptor: int) -> None:
    """Lock a file. Another member that reads it holds a lock for a moment."""
    for _ in range(_LOCK_ATTEMPTS):
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            time.sleep(_LOCK_RETRY_S)
        except OSError:
            return  # the file system has no locks
        else:
            return


def _log_unreadable(path: Path, error: str) -> None:
    log.warning(
        "the state file cannot be used, so this member can join a cluster but will not bootstrap "
        "one; if no cluster is running, run `tenure bootstrap` or restart with --found",
        extra={"path": str(path), "error": error},
    )


def _sync_directory(directory: Path) -> None:
    """Make a rename durable. A file system that cannot sync a directory does not need it."""
    descriptor = os.open(directory, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
    try:
        os.fsync(descriptor)
    except OSError as error:
        if error.errno not in (errno.EINVAL, errno.ENOTSUP):
            raise
    finally:
        os.close(descriptor)
