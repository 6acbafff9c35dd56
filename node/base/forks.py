"""Keep a member's ports and locks out of the children that its process forks.

Close-on-exec does not cover a worker of `multiprocessing`, which only forks. If it outlived the
member, peers would not see the connections end, and a successor could not bind the port.
"""

import contextlib
import os
import socket
import stat
import weakref
from collections.abc import Iterator

from node.base.addresses import share_ports

_ports: weakref.WeakKeyDictionary[object, tuple[str, int]] = weakref.WeakKeyDictionary()
_files: weakref.WeakKeyDictionary[object, int] = weakref.WeakKeyDictionary()


def keep_port(owner: object, number: str, port: int) -> None:
    """Withhold the socket that listens at this numeric address, and its connections."""
    _ports[owner] = number, port


def keep_file(owner: object, descriptor: int) -> None:
    """Withhold a descriptor, and with it its lock."""
    _files[owner] = descriptor


def stop_keeping(owner: object) -> None:
    """Undo `keep_port` or `keep_file`. Call it before closing."""
    _ports.pop(owner, None)
    _files.pop(owner, None)


def _sockets_at(addresses: list[tuple[str, int]]) -> Iterator[int]:
    """Find the descriptors by their address, because libzmq does not reveal all of them."""
    try:
        names = os.listdir("/proc/self/fd" if os.path.isdir("/proc/self/fd") else "/dev/fd")
    except OSError:
        return
    for descriptor in map(int, names):
        with contextlib.suppress(OSError):
            if stat.S_ISSOCK(os.fstat(descriptor).st_mode):
                host, port = _local_address(descriptor)
                if any(port == kept and share_ports(number, host) for number, kept in addresses):
                    yield descriptor


def _local_address(descriptor: int) -> tuple[str, int]:
    # Otherwise a default timeout would make the descriptor, which the parent shares, non-blocking.
    timeout_s = socket.getdefaulttimeout()
    socket.setdefaulttimeout(None)
    try:
        found = socket.SocketType(fileno=descriptor)
    finally:
        socket.setdefaulttimeout(timeout_s)
    try:
        is_tcp = (
            found.family in (socket.AF_INET, socket.AF_INET6) and found.type == socket.SOCK_STREAM
        )
        host, port, *_ = found.getsockname() if is_tcp else ("", 0)
    finally:
        found.detach()
    return host, port


def _release_in_child() -> None:
    if not (_ports or _files):
        return
    descriptors = [*_files.values(), *_sockets_at(list(_ports.values()))]
    _ports.clear()
    _files.clear()
    # The numbers stay taken, as the objects that own them may still close them.
    null = os.open(os.devnull, os.O_RDWR)
    for descriptor in descriptors:
        os.dup2(null, descriptor, inheritable=False)
    os.close(null)


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_release_in_child)
