"""Notice changes of source files by polling, which works alike on every file system."""

import asyncio
import contextlib
import os
import time
from collections.abc import Iterator, Sequence

SUFFIXES = (".py", ".toml")
POLL_S = 0.3
_SKIPPED = ("__pycache__", "node_modules", "site-packages")

Stamps = dict[str, tuple[int, int, int]]


class Watcher:
    """Watches files, and the source files below directories, from its creation on."""

    def __init__(self, paths: Sequence[str]) -> None:
        self._paths = paths
        self._stamps = self._scan()

    async def changes(self) -> list[str]:
        """Wait until files have changed and a further poll finds no more, and return them."""
        latest, took_s = self._stamps, 0.0
        while True:
            await asyncio.sleep(POLL_S + 5 * took_s)  # a large tree is polled less often
            began, previous = time.monotonic(), latest
            latest = await asyncio.to_thread(self._scan)
            took_s = time.monotonic() - began
            if latest == previous != self._stamps:
                before, self._stamps = self._stamps, latest
                return sorted({path for path, _ in before.items() ^ latest.items()})

    def _scan(self) -> Stamps:
        stamps = {}
        for path in self._paths:
            for file in _sources(path) if os.path.isdir(path) else [path]:
                with contextlib.suppress(OSError):  # an editor is replacing it
                    found = os.stat(file)
                    stamps[file] = (found.st_mtime_ns, found.st_size, found.st_ino)
        return stamps


def _sources(root: str) -> Iterator[str]:
    for directory, folders, files in os.walk(root):
        if "pyvenv.cfg" in files and directory != root:
            folders.clear()
            continue
        folders[:] = [name for name in folders if name[0] != "." and name not in _SKIPPED]
        names = (name for name in files if name.endswith(SUFFIXES) and name[0] != ".")
        yield from (os.path.join(directory, name) for name in names)
