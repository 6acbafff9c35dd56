"""A subtree below this process's cgroup, in each hierarchy of cgroup v1."""

from __future__ import annotations

import contextlib
import os
import tempfile
from collections.abc import Iterator
from pathlib import Path

from tests.support.waiting import block_until


def own() -> dict[str, Path]:
    """Map the name of each hierarchy to this process's group in it."""
    rows = [line.split(":", 2) for line in Path("/proc/self/cgroup").read_text().splitlines()]
    return {
        name: Path("/sys/fs/cgroup", name.removeprefix("name="), path.lstrip("/"))
        for _, name, path in rows
        if name
    }


@contextlib.contextmanager
def subtree() -> Iterator[list[Path]]:
    """Create groups with the default weights and limits, and remove them once they are empty."""
    groups: list[Path] = []
    try:
        for name, parent in own().items():
            groups.append(Path(tempfile.mkdtemp(prefix="tenure-", dir=parent)))
            if name == "cpuset":  # a new one has no CPU, and accepts no process
                for file in ("cpuset.cpus", "cpuset.mems"):
                    (groups[-1] / file).write_text((parent / file).read_text())
        yield groups
    finally:
        block_until(lambda: _remove(groups), f"the removal of {groups}")


def join(groups: list[Path]) -> None:
    for group in groups:
        (group / "cgroup.procs").write_text(str(os.getpid()))


def _remove(groups: list[Path]) -> bool:
    for group in groups:
        for folder, _, files in os.walk(group, topdown=False):
            with contextlib.suppress(OSError):  # its processes are still exiting
                if "freezer.state" in files:  # SIGKILL does not end a frozen process
                    Path(folder, "freezer.state").write_text("THAWED")
                os.rmdir(folder)
    return not any(group.exists() for group in groups)
