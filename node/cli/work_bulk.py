"""`tenure work ACTION TYPE --status STATUS --all`: act on each item of a list.

It uses only the routes for a list and for one item, so each item is a commit of its own, and the
command can be interrupted and repeated.
"""

import time
from collections import Counter
from collections.abc import Callable
from typing import Any

FOLLOW_S = 3.0  # for the next item of a queue to get the same status
POLL_S = 0.2
DONE, GONE, UNCONFIRMED = "done", "gone", "unconfirmed"

Json = dict[str, Any]


class Sweep:
    """`search` returns the current list. `act` takes one of its rows, and returns the outcome.

    It takes the items that had their status when it began. It also takes those that follow in
    their queues and get that status, up to the queue's length then. So it ends, however much work
    fails meanwhile.
    """

    def __init__(self, search: Callable[[], Json], act: Callable[[Json], str]) -> None:
        self.outcomes = Counter[str]()
        self._search = search
        self._act = act
        self._began_at = time.monotonic()
        self._seen: set[tuple[str, str]] = set()
        self._behind = Counter[tuple[str, ...]]()  # by queue, the items that it may still take

    def run(self, *, follows_queues: bool) -> Json:
        """Act until the list has nothing new, and return that last list."""
        acted_at = self._began_at
        while True:
            found = self._search()
            age_s = time.monotonic() - self._began_at if self._seen else 0.0
            if rows := [row for row in found["items"] if self._is_wanted(row, age_s)]:
                for row in rows:
                    self._take(row, follows_queues=follows_queues)
                acted_at = time.monotonic()
            elif +self._behind and time.monotonic() - acted_at < FOLLOW_S:
                time.sleep(POLL_S)
            else:
                return found

    def _is_wanted(self, row: Json, age_s: float) -> bool:
        is_new = (row["name"], row["item"]) not in self._seen
        return is_new and (row["for_s"] >= age_s or self._behind[_queue_of(row)] > 0)

    def _take(self, row: Json, *, follows_queues: bool) -> None:
        self._seen.add((row["name"], row["item"]))
        outcome = self._act(row)
        self.outcomes[outcome] += 1
        queue = _queue_of(row)
        left = self._behind.get(queue, int(row["pending"])) - 1
        self._behind[queue] = left if follows_queues and outcome == DONE else 0


def _queue_of(row: Json) -> tuple[str, ...]:
    return row["name"], row["kind"], row["key"]
