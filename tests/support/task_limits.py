"""Take away the threads and processes of running processes, as a container's task limit does."""

import contextlib
import os
import resource
import tempfile
from pathlib import Path

import pytest

from tests.support.waiting import block_until

CGROUPS = Path("/sys/fs/cgroup")


def task_shortage(*pids, free=0):
    """Return a context in which `pids` can start only `free` more threads or processes in all.

    Their present children are not limited, unless you pass `*family(pid)`. With `free=0`, a task
    that ends makes room for none. Without root, `free` is always 0. Needs Linux.
    """
    return _in_cgroup(pids, free) if os.geteuid() == 0 else _under_rlimit(pids)


def family(pid):
    """Return a process and its descendants."""
    pids = [pid]
    for each in pids:  # grows while it is read
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            for children in Path(f"/proc/{each}/task").glob("*/children"):
                pids += map(int, children.read_text().split())
    return pids


@contextlib.contextmanager
def _under_rlimit(pids):
    limits = resource.getrlimit(resource.RLIMIT_NPROC)

    def limit(soft):
        for pid in pids:
            with contextlib.suppress(ProcessLookupError):
                resource.prlimit(pid, resource.RLIMIT_NPROC, (soft, limits[1]))

    limit(0)
    try:
        yield
    finally:
        limit(limits[0])


@contextlib.contextmanager
def _in_cgroup(pids, free):
    """Root is exempt from `RLIMIT_NPROC`."""
    parent = _own_cgroup()
    try:
        group = Path(tempfile.mkdtemp(prefix="tenure-test-", dir=parent))
    except OSError as error:
        pytest.skip(f"root needs a pids cgroup to limit tasks: {error}")
    try:
        if not (group / "pids.max").exists():
            pytest.skip(f"root needs the pids controller in the children of {parent}")
        (group / "pids.max").write_text("0")
        _move(pids, group)
        if free:
            (group / "pids.max").write_text(str(int((group / "pids.current").read_text()) + free))
        yield
    finally:
        block_until(lambda: _remove(group), "the cgroup is removed")


def _own_cgroup():
    lines = Path("/proc/self/cgroup").read_text().splitlines()
    paths = dict(line.split(":", 2)[1:] for line in lines)
    return Path(f"{CGROUPS}/pids{paths['pids']}" if "pids" in paths else f"{CGROUPS}{paths['']}")


def _move(pids, group):
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            (group / "cgroup.procs").write_text(str(pid))


def _remove(group):
    _move((group / "cgroup.procs").read_text().split(), group.parent)
    with contextlib.suppress(OSError):  # a process is exiting, or has just forked
        group.rmdir()
    return not group.exists()
