"""Write log lines to a pipe, socket or terminal without ever waiting for its reader."""

import atexit
import contextlib
import logging
import os
import select
import threading
from collections import deque

PENDING_BYTES_MAX = 4 * 1024 * 1024
STALLED_S = 1.0


class BackgroundHandler(logging.Handler):
    """Formats records in the caller's thread, and writes them to `fd` in a thread of its own.

    Lines that exceed `pending_bytes_max` are dropped and counted in `dropped`. Once the reader has
    caught up, a line reports how many are missing. While that thread cannot start, callers write
    as many lines as the reader has room for.
    """

    def __init__(self, fd: int, pending_bytes_max: int = PENDING_BYTES_MAX) -> None:
        super().__init__()
        self.dropped = 0
        self._reported = 0
        self._fd = fd
        self._pending_bytes_max = pending_bytes_max
        self._reset()
        self._start()  # now, because the first line may be about a lack of threads
        # `dictConfig`, which Django always calls, makes `logging.shutdown` forget this handler.
        atexit.register(self.flush_at_exit)

    def _reset(self) -> None:
        """A forked child needs its own thread, and must not repeat pending lines."""
        self._pid = os.getpid()
        self._lines: deque[bytes] = deque()
        self._pending_bytes = 0
        self._changed = threading.Condition()
        self._has_thread = False

    def _start(self) -> bool:
        """Start the thread unless it runs, and return whether it does."""
        if not self._has_thread:
            with contextlib.suppress(RuntimeError):
                threading.Thread(target=self._run, name="tenure log writer", daemon=True).start()
                self._has_thread = True
        return self._has_thread

    def emit(self, record: logging.LogRecord) -> None:
        """Queue a record."""
        try:
            self.write_line(self.format(record))
        except Exception:  # noqa: BLE001 - the contract of a handler
            self.handleError(record)

    def write_line(self, text: str) -> None:
        """Queue a line as it is."""
        if self._pid != os.getpid():
            self._reset()
        line = f"{text}\n".encode(errors="backslashreplace")
        with self._changed:
            if self._lines and self._pending_bytes + len(line) > self._pending_bytes_max:
                self.dropped += 1
            else:
                self._append(line)
            if not self._start():
                self._write_in_caller(wait_s=0)

    def _append(self, line: bytes) -> None:
        self._lines.append(line)
        self._pending_bytes += len(line)
        self._changed.notify_all()

    def flush(self) -> None:
        """Wait for the pending lines, unless the reader takes none for `STALLED_S`."""
        if self._pid == os.getpid():
            with self._changed:
                if not self._has_thread:
                    self._write_in_caller(wait_s=STALLED_S)
                    return
                while self._lines and self._changed.wait(STALLED_S):
                    pass

    def flush_at_exit(self) -> None:
        """Flush while no thread can log, because new lines could prolong the wait forever."""
        self.acquire()
        try:
            self.flush()
        finally:
            self.release()

    def _run(self) -> None:
        while True:
            with self._changed:
                self._changed.wait_for(lambda: self._lines)
            self._write_batch()

    def _write_in_caller(self, wait_s: float) -> None:
        while self._lines and select.select([], [self._fd], [], wait_s)[1]:
            self._write_batch()

    def _write_batch(self) -> None:
        with self._changed:
            count, data = self._next_batch()
        is_written = self._write(data)
        with self._changed:
            for _ in range(count):
                self._lines.popleft()
            self._pending_bytes -= len(data)
            if not is_written:
                self._reported = self.dropped = self.dropped + count
            elif not self._lines and self.dropped > self._reported:
                self._report_dropped()
            self._changed.notify_all()

    def _next_batch(self) -> tuple[int, bytes]:
        """Join as many lines as a pipe writes atomically: other processes may share it."""
        batch: list[bytes] = []
        size = 0
        for line in self._lines:
            size += len(line)
            if batch and size > select.PIPE_BUF:
                break
            batch.append(line)
        return len(batch), b"".join(batch)

    def _write(self, data: bytes) -> bool:
        while data:
            try:
                data = data[os.write(self._fd, data) :]
            except BlockingIOError:  # another user of the descriptor has made it non-blocking
                select.select([], [self._fd], [])
            except OSError:
                return False
        return True

    def _report_dropped(self) -> None:
        text = "dropped log lines because their reader was too slow"
        record = logging.LogRecord(__name__, logging.WARNING, "", 0, text, None, None)
        vars(record)["count"] = self.dropped - self._reported
        self._reported = self.dropped
        self._append(f"{self.format(record)}\n".encode())
