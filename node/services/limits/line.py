"""The line in which a member's new steps wait to ask one ledger.

A step that was granted a permit has to ask again before it starts. Without the line, that request
would wait behind a whole burst in the ledger's mailbox, and miss its turn.
"""

import asyncio
import heapq
import itertools
from collections import OrderedDict

ASKING_MAX = 16  # unanswered requests of new steps, per member and ledger

Turn = asyncio.Future[None]


class Line:
    """Tenants take turns, each with its step of the highest priority, as they do in the ledger."""

    def __init__(self) -> None:
        self._asking: set[Turn] = set()
        self._waiting = OrderedDict[str, list[tuple[int, int, Turn]]]()  # a heap for each tenant
        self._numbers = itertools.count()

    def join(self, turn: Turn, tenant: str, priority: int) -> None:
        """Resolve `turn` when its step may ask. A turn that is done by then is skipped."""
        heapq.heappush(self._waiting.setdefault(tenant, []), (-priority, next(self._numbers), turn))
        self._advance()

    def leave(self, turn: Turn) -> None:
        """Let the next step ask, because this one has its reply or has given up."""
        turn.cancel()
        self._asking.discard(turn)
        self._advance()

    def _advance(self) -> None:
        while self._waiting and len(self._asking) < ASKING_MAX:
            tenant, steps = self._waiting.popitem(last=False)
            *_, turn = heapq.heappop(steps)
            if steps:
                self._waiting[tenant] = steps
            if not turn.done():
                self._asking.add(turn)
                turn.set_result(None)
