"""The size of the next batch of one journal operation, adapted to what the store can finish.

A `statement_timeout`, a slow disk or a slow link fails a large batch every time. The client cannot
tell that from an outage, so every failure shrinks the limit. It grows back as a TCP window does:
quickly up to half the size that failed, and slowly beyond, where each probe may cost a timeout.
"""


class BatchLimit:
    """`size` is between 1 and `most`, in a unit of the caller's choice."""

    __slots__ = ("_is_failing", "_most", "_safe", "size")

    def __init__(self, most: int) -> None:
        self.size = self._safe = self._most = most
        self._is_failing = False

    def failed(self, size: int) -> None:
        """Record that a batch of this size failed."""
        if not self._is_failing:
            self._safe = size // 2
        self.size = max(1, min(size, self._most) // (4 if self._is_failing else 2))
        self._is_failing = True

    def succeeded(self) -> None:
        """Record that a batch succeeded."""
        size = self.size
        self._is_failing = False
        self.size = min(self._most, max(min(2 * size, self._safe), size + size // 8 + 1))
