"""The history file: one JSON line per event, for tests and benchmarks to analyse.

Each line is a single `write` with O_APPEND, so it survives a SIGKILL and the lines of several
writers never interleave.
"""

import json
import logging
import os
from collections.abc import Callable

from lease.host_clock import boot_time_s
from node.errors import SettingsError

logger = logging.getLogger(__name__)

LINE_BYTES_MAX = 4096  # longer details are truncated


def boottime_s() -> float:
    """Return the seconds since boot, including suspends; all processes on a host share this clock.

    It is CLOCK_BOOTTIME, or CLOCK_MONOTONIC on macOS, where that includes suspends.
    """
    return boot_time_s()


class HistoryFile:
    """Appends events to `path`, each marked with the writer's address `node`.

    The constructor raises `SettingsError` if the file cannot be opened. `write` never raises: a
    failure is counted in `lost_count` and logged once.
    """

    def __init__(
        self, path: str, *, node: str = "", clock: Callable[[], float] = boottime_s
    ) -> None:
        self.node = node
        self.lost_count = 0
        self._path = path
        self._clock = clock
        flags = os.O_WRONLY | os.O_APPEND | os.O_CREAT | os.O_CLOEXEC
        try:
            self._descriptor = os.open(path, flags, 0o644)
        except OSError as error:
            raise SettingsError(
                f"history={path!r} cannot be opened for appending ({error.strerror}): "
                "use a writable file in an existing directory"
            ) from error

    def write(
        self,
        event: str,
        *,
        singleton: str | None = None,
        instance_id: str | None = None,
        token: str | None = None,
        detail: str = "",
    ) -> None:
        """Append an event. Ids and tokens are strings, because JSON has no 64-bit integers."""
        line = {
            "at_s": round(self._clock(), 6),
            "node": self.node,
            "event": event,
            "singleton": singleton,
            "instance_id": instance_id,
            "token": token,
            "detail": detail,
        }
        data = _encode(line)
        if len(data) > LINE_BYTES_MAX:
            line["detail"] = detail[: LINE_BYTES_MAX // 8] + " [cut]"
            data = _encode(line)
        try:
            written = os.write(self._descriptor, data)
        except OSError as error:
            self._lost(error.strerror or str(error))
        else:
            if written != len(data):
                self._lost(f"only {written} of {len(data)} bytes were written; is the disk full?")

    def close(self) -> None:
        """Close the file if it is open."""
        if self._descriptor >= 0:
            os.close(self._descriptor)
            self._descriptor = -1

    def _lost(self, reason: str) -> None:
        self.lost_count += 1
        if self.lost_count == 1:
            logger.warning("a history line was lost", extra={"path": self._path, "reason": reason})


def _encode(line: dict[str, object]) -> bytes:
    return json.dumps(line, separators=(",", ":")).encode() + b"\n"
