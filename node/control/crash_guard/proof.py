"""The kernel's proof of an exit: a file lock that ends only with an address space.

The lock belongs to a memory mapping, and not to a descriptor. So closing descriptors does not end
it, and it lasts until no thread of the process or of its forks is left.

A free lock proves an exit only for the very inode that was locked, on a file system whose locks
this kernel keeps. `identity_of` names that inode.
"""

import contextlib
import os
import stat
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from lease.libc import load_libc

# The numbers are from <linux/magic.h>. On overlayfs a mapping keeps no lock, and NFS can lose one.
FILE_SYSTEMS = {0x01021994: "tmpfs", 0xEF53: "ext4", 0x58465342: "xfs", 0x9123683E: "btrfs"}
REMEDY = (
    "use a directory of this user on a tmpfs or a local disk, and in a container mount a volume "
    "there"
)
_MODE = 0o600
_FLAGS = os.O_NOFOLLOW | os.O_NONBLOCK | os.O_CLOEXEC  # a link or a FIFO is no guard file
_PROT_NONE, _MAP_SHARED = 0, 1

own_paths: set[Path] = set()
"""The guard files that this process holds."""
_mappings: dict[str, int] = {}  # their addresses, by identity


def create_locked(path: Path) -> str:
    """Create a file, lock it until `unlock` or the address space ends, and return its identity.

    Raises `OSError` if that lock could give no proof. The caller then deletes the file.
    """
    map_file = _libc().mmap
    descriptor = os.open(path, os.O_RDWR | os.O_CREAT | os.O_EXCL | _FLAGS, _MODE)
    try:
        os.fchmod(descriptor, _MODE)  # whatever the umask
        identity = identity_of(descriptor)
        _lock(descriptor, is_shared=True)
        _mappings[identity] = _map_forever(map_file, descriptor)
    finally:
        os.close(descriptor)
    try:
        os.close(claim(path))
    except BlockingIOError:
        return identity
    raise OSError("a mapping does not keep a lock on its file system")


def unlock(identity: str) -> None:
    """Free the mapping of a file that has been deleted. A process can have only so many."""
    import ctypes

    if (address := _mappings.pop(identity, None)) is not None:
        _libc().munmap(ctypes.c_void_p(address), ctypes.c_size_t(1))


def check_directory(directory: Path) -> None:
    """Raise `OSError` unless a file in this existing directory can prove an exit."""
    path = directory / f"{os.urandom(8).hex()}.new"
    try:
        identity = create_locked(path)
    finally:
        delete(path)
    unlock(identity)


def make_directory(directory: Path) -> None:
    """Create the directory if it is missing. Raises `OSError`."""
    directory.mkdir(mode=0o700, parents=True, exist_ok=True)


@contextlib.contextmanager
def locked_directory(directory: Path) -> Iterator[None]:
    """Hold a lock that proves nothing. Raises `BlockingIOError` if it is held, or `OSError`."""
    descriptor = os.open(directory, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
    try:
        _lock(descriptor, is_shared=False)
        yield
    finally:
        os.close(descriptor)


def claim(path: Path) -> int:
    """Lock a file of this user exclusively, and return the descriptor.

    Raises `BlockingIOError` while it is held, `PermissionError` if another user could have written
    it, or another `OSError`.
    """
    descriptor = open_file(path, os.O_RDONLY)
    try:
        check_private(descriptor)
        _lock(descriptor, is_shared=False)
    except OSError:
        os.close(descriptor)
        raise
    return descriptor


def check_private(descriptor: int) -> None:
    """Raise `PermissionError` unless this is a regular file that no other user can write."""
    status = os.fstat(descriptor)
    if (status.st_mode, status.st_uid) != (stat.S_IFREG | _MODE, os.geteuid()):
        raise PermissionError("a file there does not keep this user and the mode 0600")


def open_file(path: Path, access: int) -> int:
    """Open an existing file, without following a link or waiting."""
    return os.open(path, access | _FLAGS)


def delete(path: Path) -> bool:
    """Delete a file, so that it proves nothing. Return whether this call did that."""
    own_paths.discard(path)
    try:
        path.unlink()
    except OSError:
        return False
    return True


def share_lock(path: Path) -> int | None:
    """Return a descriptor that delays the proof until it is closed, or None without the file."""
    try:
        descriptor = open_file(path, os.O_RDONLY)
    except FileNotFoundError:
        return None
    try:
        _lock(descriptor, is_shared=True)
    except OSError:
        os.close(descriptor)
        raise
    return descriptor


@contextlib.contextmanager
def shared_locks(paths: Iterable[Path]) -> Iterator[list[int]]:
    """Yield the descriptors of `share_lock`, to be passed to a child.

    A file that this process may no longer open, as after `setuid`, is deleted instead.
    """
    with contextlib.ExitStack() as stack:
        descriptors = []
        for path in paths:
            try:
                descriptor = share_lock(path)
            except PermissionError:
                delete(path)
                continue
            if descriptor is not None:
                stack.callback(os.close, descriptor)
                descriptors.append(descriptor)
        yield descriptors


def identity_of(descriptor: int) -> str:
    """Name an inode. No other can get that name while a mapping keeps it in use.

    Raises `OSError` if its lock could give no proof.
    """
    fstatfs = _libc().fstatfs
    import ctypes

    statfs = (ctypes.c_ulong * 64)()  # larger than `struct statfs`, which begins with the type
    if fstatfs(descriptor, statfs) or statfs[0] not in FILE_SYSTEMS:
        raise OSError(f"its file system is not one of {', '.join(FILE_SYSTEMS.values())}")
    boot_id = Path("/proc/sys/kernel/random/boot_id").read_text("ascii").strip()
    if not boot_id:
        raise OSError("the kernel's boot id is hidden")
    status = os.fstat(descriptor)
    # btrfs gives a deleted subvolume's device number to the next snapshot, but not its fsid.
    return f"{boot_id}/{os.fstatvfs(descriptor).f_fsid}/{status.st_dev}/{status.st_ino}"


def _lock(descriptor: int, *, is_shared: bool) -> None:
    import fcntl  # A client's system may lack it, and `Workers` imports this module.

    fcntl.flock(descriptor, (fcntl.LOCK_SH if is_shared else fcntl.LOCK_EX) | fcntl.LOCK_NB)


def _libc() -> Any:
    if sys.platform != "linux":
        raise OSError("the crash guard needs Linux")
    return load_libc()


def _map_forever(map_file: Any, descriptor: int) -> int:
    """Python's `mmap` would keep a descriptor, and unmap at the interpreter's exit."""
    import ctypes

    map_file.restype = ctypes.c_ssize_t
    # Without access to the page, a truncation of the file cannot cause SIGBUS.
    length, offset = ctypes.c_size_t(1), ctypes.c_long(0)
    address: int = map_file(None, length, _PROT_NONE, _MAP_SHARED, descriptor, offset)
    if address == -1:
        raise OSError("a file in it cannot be mapped")
    return address
