"""Find the processes of a container or a server in /proc, and read what they use."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Iterable, Sequence
from pathlib import Path

RSS, PSS = ("Rss:",), ("Pss:",)
WITHOUT_FILES = ("Pss_Anon:", "Pss_Shmem:")  # Other contestants share the mapped files.


def family(roots: Iterable[int]) -> list[int]:
    """Return these processes and their descendants, with parents before their children."""
    children: dict[int, list[int]] = {}
    for folder in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError, IndexError):
            parent = int((folder / "stat").read_text().rpartition(")")[2].split()[1])
            children.setdefault(parent, []).append(int(folder.name))
    found = list(roots)
    for pid in found:
        found.extend(children.pop(pid, ()))
    return found


def inner_pid(pid: int) -> int | None:
    """Return the id that a process has inside its container, or None if it has ended."""
    return next((int(words[-1]) for words in _fields(pid, "status", "NSpid:")), None)


def cpu_s(pids: Iterable[int]) -> dict[int, float]:
    """Return the CPU time of each process that still runs, including its ended threads."""
    found = {}
    for pid in pids:
        with contextlib.suppress(OSError):
            # Python lacks clock_getcpuclockid, which on Linux returns this number.
            found[pid] = time.clock_gettime(~pid << 3 | 2)
    return found


def memory_mb(pids: Iterable[int], names: Sequence[str] = WITHOUT_FILES) -> float:
    """Sum these fields of the processes' `smaps_rollup`."""
    sizes_kib = (int(words[1]) for pid in pids for words in _fields(pid, "smaps_rollup", *names))
    return sum(sizes_kib) * 1024 / 1e6


def _fields(pid: int, file: str, *names: str) -> list[list[str]]:
    try:
        lines = Path(f"/proc/{pid}/{file}").read_text().splitlines()
    except FileNotFoundError, ProcessLookupError:
        return []
    return [line.split() for line in lines if line.startswith(names)]
