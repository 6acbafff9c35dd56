"""The recent history that every system keeps for its metrics and the dashboard."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from node.actors.events import DeadLetter, LoopBlocked, Unreadable, Why
from node.operations.reports.failovers import Failovers
from node.operations.reports.failures import Failures, actors_of

if TYPE_CHECKING:
    from node.actors.cell import Cell
    from node.actors.runtime import Runtime

DEAD_LETTERS_MAX = 10
BLOCKERS_MAX = 200
SCANNED_MAX = 2_000


class Blocks(NamedTuple):
    """How often a handler has blocked the event loop, and in which actor and when it last did."""

    path: str
    repeats: int
    longest_s: float
    at: float


class Monitor:
    """Records failovers, failures, dead letters and blocked loops. It keeps no message contents.

    `dead_letters` maps a class name, recipient and reason to the latest time and the count.
    """

    def __init__(self, runtime: Runtime) -> None:
        self.started_at = runtime.clock()
        self.failovers = Failovers(runtime.events, runtime.clock)
        self.dead_letters: dict[tuple[str, str, Why], tuple[float, int]] = {}  # oldest first
        self.blocks: dict[tuple[str, str], Blocks] = {}  # by actors and handler, oldest first
        self.failures = Failures(runtime.clock)
        runtime.diagnostics.record_failure = self.failures.record
        runtime.diagnostics.forget_failures = self.failures.forget
        self._runtime = runtime
        runtime.events.subscribe(DeadLetter, self._dead_letter)
        runtime.events.subscribe(LoopBlocked, self._loop_blocked)

    def dead_letter_counts(self) -> dict[str, int]:
        """Return the number of dead letters for every reason, including zeros."""
        reasons = (why.name.lower() for why in Why)
        return {why: self._runtime.counters.get(f"dead letters: {why}", 0) for why in reasons}

    def waiting(self) -> list[Cell]:
        """Return actors that have messages, longest mailbox first, without visiting every actor.

        These are the `SCANNED_MAX` oldest actors, and those that the runtime watches because their
        mailbox is long.
        """
        runtime = self._runtime
        cells = dict.fromkeys([*runtime.oldest_cells(SCANNED_MAX), *runtime.watched_cells()])
        waiting = (cell for cell in cells if cell.waiting_count)
        return sorted(waiting, key=lambda cell: cell.waiting_count, reverse=True)

    def _loop_blocked(self, event: LoopBlocked) -> None:
        key = (actors_of(event.path), event.handler)  # `start` and `stop` name no class
        before = self.blocks.pop(key, Blocks("", 0, 0.0, 0.0))
        longest_s = max(before.longest_s, event.took_s)
        now = self._runtime.clock()
        self.blocks[key] = Blocks(event.path, before.repeats + 1, longest_s, now)
        if len(self.blocks) > BLOCKERS_MAX:
            del self.blocks[next(iter(self.blocks))]

    def _dead_letter(self, event: DeadLetter) -> None:
        content = event.message
        kind = content.tag if isinstance(content, Unreadable) else type(content).__name__
        key = (kind, event.recipient, event.why)
        _, count = self.dead_letters.pop(key, (0.0, 0))
        self.dead_letters[key] = (self._runtime.clock(), count + 1)
        if len(self.dead_letters) > DEAD_LETTERS_MAX:
            del self.dead_letters[next(iter(self.dead_letters))]
