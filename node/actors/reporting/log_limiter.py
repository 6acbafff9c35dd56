"""Rate-limit the runtime's log lines, so that failures at many paths cannot flood the log."""

import asyncio
import logging
from collections.abc import Callable

PERIOD_S = 10.0
PATHS_MAX = 20  # lines per text and period
TEXTS_MAX = 200


class _Text:
    __slots__ = ("left_out", "paths", "summary")

    def __init__(self) -> None:
        self.paths: dict[str, tuple[float, int]] = {}  # last write time, lines suppressed since
        self.left_out = 0  # lines of other paths suppressed since the last summary
        self.summary: asyncio.TimerHandle | None = None


class LogLimiter:
    """Logs each text once per path, for at most `PATHS_MAX` paths, in each `PERIOD_S`.

    A line's `left_out` field counts the suppressed lines with its text and path. Lines for further
    paths are summarized at the end of the period. Texts should be constants: those beyond
    `TEXTS_MAX` distinct ones are only counted, in `dropped_count`.
    """

    def __init__(
        self, logger: logging.Logger, loop: asyncio.AbstractEventLoop, clock: Callable[[], float]
    ) -> None:
        self.dropped_count = 0
        self._logger = logger
        self._loop = loop
        self._clock = clock
        self._texts: dict[str, _Text] = {}

    def log(
        self,
        level: int,
        text: str,
        path: str,
        *,
        exc_info: BaseException | bool | None = None,
        **fields: object,
    ) -> None:
        """Log the line, or count it as suppressed."""
        entry = self._texts.get(text)
        if entry is None:
            if len(self._texts) >= TEXTS_MAX:
                self.dropped_count += 1
                return
            entry = self._texts[text] = _Text()
        now = self._clock()
        paths = entry.paths
        at, left_out = paths.get(path, (now - PERIOD_S, 0))
        if now - at < PERIOD_S:
            paths[path] = (at, left_out + 1)
            return
        if path not in paths and len(paths) >= PATHS_MAX and not self._forget_oldest(entry, now):
            entry.left_out += 1
            if entry.summary is None:
                entry.summary = self._loop.call_later(PERIOD_S, self._summarise, text)
            return
        paths.pop(path, None)  # the newest comes last
        paths[path] = (now, 0)
        extra = {"path": path, "left_out": left_out, **fields}
        self._logger.log(level, text, exc_info=exc_info, extra=extra)

    def close(self) -> None:
        """Write the pending summaries now."""
        for text, entry in self._texts.items():
            if entry.summary is not None:
                entry.summary.cancel()
                self._summarise(text)

    def _forget_oldest(self, entry: _Text, now: float) -> bool:
        path, (at, left_out) = next(iter(entry.paths.items()))
        if now - at < PERIOD_S:
            return False
        del entry.paths[path]
        entry.left_out += left_out
        return True

    def _summarise(self, text: str) -> None:
        entry = self._texts[text]
        entry.summary = None
        left_out, entry.left_out = entry.left_out, 0
        extra = {"left_out": left_out, "about": text, "period_s": PERIOD_S}
        self._logger.warning("suppressed repeated log lines from many actors", extra=extra)
