"""The blame on a row whose code has blocked the event loop. `node.persistence.work.blocking` finds
such rows."""

from collections.abc import Callable
from dataclasses import dataclass


@dataclass(slots=True, eq=False)
class Block:
    """A stretch of code, between two awaits, that has outlasted its actor's authority."""

    took_s: float
    # These steps may have ended in the stretch. Each has what the log held for it at that time.
    steps: dict[str, object]

    @property
    def text(self) -> str:
        """The error that the blamed item gets."""
        return (
            f"it blocked the event loop for {self.took_s:.1f} s, so its member lost authority; "
            f"make the blocking call with asyncio.to_thread, or in a job that is a plain def. "
            f"If it makes no such call, the whole process may have been paused"
        )

    def is_stored(self, stored: Callable[[str], object]) -> bool:
        """Return whether the stretch has ended a step, which the next attempt does not repeat."""
        return any(stored(step) not in (None, before) for step, before in self.steps.items())
