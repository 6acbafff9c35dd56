"""Find the external programs that tests and benchmarks start, such as etcd."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

NODE_MAJOR_MIN = 26  # as in tests/support/install.sh


def find(name: str) -> str | None:
    """Return the program on PATH, or else the copy from `tests/support/install.sh`.

    A Node.js that is too old is passed over.
    """
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    for path in (None, cache / "tenure/programs" / name / "bin"):
        found = shutil.which(name, path=path)
        if found is not None and (name != "node" or _is_recent_node(found)):
            return found
    return None


def _is_recent_node(program: str) -> bool:
    done = subprocess.run([program, "--version"], capture_output=True, text=True, timeout=60)
    major = done.stdout.removeprefix("v").partition(".")[0]
    return major.isdigit() and int(major) >= NODE_MAJOR_MIN
