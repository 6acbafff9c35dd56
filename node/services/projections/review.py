"""Decide when a projection compares all its marks with the journal. It does no I/O.

Two changes have no event: a release reads the stored data as other classes, or a member that has
not started the projection changes only a map. So a *review* runs once for each *basis*, which names
the classes and the seals (`node/persistence/hosting/seals.py`). While a host prevents a seal there
is no basis. A review then runs when an instance starts, after a member has left, and again and
again while there is such a *silent* member.
"""

import math
from dataclasses import dataclass
from typing import NamedTuple

PAUSE_S = 5.0  # at least, between the reviews for a silent member


class Writers(NamedTuple):
    """The uids of the members, and whether one of them is silent."""

    uids: frozenset[int] = frozenset()
    has_silent: bool = False


@dataclass(slots=True, eq=False, repr=False)
class Review:
    """The reviews of one instance. Every change without an event before `complete_at` is found."""

    # This is the last id that the current review has covered.
    after: str | None = None
    complete_at: float | None = None
    _basis: str = ""
    _began_at: float | None = None
    _writers: Writers = Writers()  # noqa: RUF009 - it is immutable
    _is_needed: bool = True
    _earliest: float = -math.inf

    def resume(self, note: tuple[str, str | None, bool], now: float) -> None:
        """Continue from an earlier instance. `rebase` must follow."""
        self._basis, self.after, has_ended = note
        self._began_at = None if has_ended else now
        self._is_needed = False

    def note(self) -> tuple[str, str | None, bool] | None:
        """Return what `resume` needs, or None if the next instance must begin again."""
        if self._is_needed or not self._basis:
            return None
        return self._basis, self.after, self._began_at is None

    def rebase(self, basis: str) -> None:
        """Begin again if the basis has changed. It is empty if there is none."""
        if basis != self._basis:
            self._basis = basis
            self._is_needed = True
            self.after = self._began_at = None

    def is_running(self, writers: Writers, now: float) -> bool:
        """Begin a review if one is due, and return whether one is in progress."""
        before, self._writers = self._writers, writers
        self._is_needed |= not self._basis and (
            before.has_silent or writers.has_silent or not before.uids <= writers.uids
        )
        if self._began_at is None and not self._is_needed:
            self.complete_at = now
        elif self._began_at is None and (now >= self._earliest or not writers.has_silent):
            self._began_at = now
            self._is_needed = False
        return self._began_at is not None

    def request(self) -> None:
        """Make a further review due."""
        self._is_needed = True

    def finish(self, now: float) -> None:
        """End the review in progress."""
        assert self._began_at is not None
        self._earliest = now + max(PAUSE_S, now - self._began_at)
        self.complete_at = self._began_at
        self.after = self._began_at = None
