"""Find the external programs that tests and benchmarks start, such as etcd."""

from __future__ import annotations

import os
import shutil
from pathlib import Path


def find(name: str) -> str | None:
    """Return the program on PATH, or else the copy from `tests/support/install.sh`."""
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    return shutil.which(name) or shutil.which(name, path=cache / "tenure/programs" / name / "bin")
