"""Decide when a table tries its refused rows again, and when it looks for lost ones. No I/O.

A conflict in a unique index may be with a row that is merely out of date. So a refusal counts as an
error only once the same state is refused again, after the table has reached the end of the journal.
"""

import math
from dataclasses import dataclass, field
from typing import NamedTuple

RETRY_PAUSE_S = 1.0  # at least, between two rounds
RETRY_EVERY_S = 30.0  # without a change, because the user may have dropped the constraint
AUDIT_PAUSE_S = 5.0  # at least, between two pages
AUDIT_SAVE_S = 60.0  # between two notes of an audit that is not urgent
IDLE_FACTOR = 50  # what nothing has prompted pauses for this many times as long as it took


class Refusal(NamedTuple):
    """The database has refused the state `seq` of an entity."""

    seq: int
    error: str
    is_reported: bool


@dataclass(slots=True, eq=False, repr=False)
class Failures:
    """The entities whose rows are out of date. They have no mark, and a new instance finds them
    by their notes. Every refusal before `complete_at` has been tried again."""

    errors: dict[str, str] = field(default_factory=dict)  # those that have been reported, by id
    refused: dict[str, Refusal] = field(default_factory=dict)
    waiting: list[str] = field(default_factory=list)  # the rest of the current round, in order
    complete_at: float | None = None
    _began_at: float = 0.0
    _has_changed: bool = False
    _earliest: float = -math.inf
    _latest: float = -math.inf

    def __contains__(self, entity_id: str) -> bool:
        return entity_id in self.errors or entity_id in self.refused

    def summary(self) -> str:
        """Return the error for the projection's status, which is empty if there is none."""
        for entity_id, error in self.errors.items():
            return f"it cannot follow {len(self.errors)} of its entities: {entity_id!r}: {error}"
        return ""

    def written(self, entity_id: str) -> None:
        """Note an entity whose rows are current. That may have ended the conflict of another."""
        self.errors.pop(entity_id, None)
        self.refused.pop(entity_id, None)
        self._has_changed = True

    def unreadable(self, entity_id: str, error: str) -> None:
        """Note an entity that only its next change or other code can repair."""
        self.errors[entity_id] = error
        self.refused.pop(entity_id, None)

    def refuse(self, entity_id: str, seq: int, error: str, *, is_retry: bool) -> bool:
        """Note a refusal, and return whether to report it now."""
        old = self.refused.get(entity_id)
        is_same = old is not None and old.seq == seq
        was_reported = old is not None and is_same and old.is_reported
        is_error = was_reported or (is_same and is_retry)
        self.refused[entity_id] = Refusal(seq, error, is_error)
        if is_error:
            self.errors[entity_id] = error
        else:
            self._has_changed = True
        return is_error and not was_reported

    def is_retrying(self, now: float) -> bool:
        """At the end of the journal: begin a round if one is due, and return whether one runs."""
        if self.waiting:
            return True
        if self.refused and now >= (self._earliest if self._has_changed else self._latest):
            self.waiting = sorted(self.refused)
            self._began_at = now
            self._has_changed = False
        elif not (self.refused and self._has_changed):
            self.complete_at = now
        return bool(self.waiting)

    def retried(self, last: str, now: float) -> None:
        """Note that the round has covered the ids up to `last`."""
        self.waiting = [each for each in self.waiting if each > last]
        if not self.waiting:
            took_s = now - self._began_at
            self._earliest = now + max(RETRY_PAUSE_S, took_s)
            self._latest = now + max(RETRY_EVERY_S, IDLE_FACTOR * took_s)
            self.complete_at = self._began_at

    def hurry(self) -> None:
        """Make a round due."""
        self._has_changed = True
        self._earliest = -math.inf


@dataclass(slots=True, eq=False, repr=False)
class Audit:
    """Goes round the entities to count their rows. It is urgent, and never pauses, in the first
    round of a table and for a whole round after it has found a loss."""

    # This is the last id that it has covered.
    after: str | None = None
    is_urgent: bool = True
    _next_at: float = -math.inf
    _save_at: float = -math.inf

    def resume(self, note: tuple[str | None, bool], now: float) -> None:
        """Continue the round of an earlier instance."""
        self.after, self.is_urgent = note
        self._next_at = now + AUDIT_PAUSE_S

    def note(self) -> tuple[str | None, bool]:
        """Return what `resume` needs."""
        return self.after, self.is_urgent

    def should_save(self, now: float) -> bool:
        """Return whether to store the note after a page that was not urgent."""
        is_due = now >= self._save_at
        if is_due:
            self._save_at = now + AUDIT_SAVE_S
        return is_due

    def found_loss(self) -> None:
        """Begin an urgent round, unless one is in progress."""
        if not self.is_urgent:
            self.after = None
            self.is_urgent = True

    def is_due(self, now: float) -> bool:
        """Return whether to check the next page."""
        return self.is_urgent or now >= self._next_at

    def checked(self, last: str | None, began_at: float, now: float) -> None:
        """Note a page that has ended with the id `last`, or with None the round."""
        self._next_at = now + max(AUDIT_PAUSE_S, IDLE_FACTOR * (now - began_at))
        self.after = last
        self.is_urgent &= last is not None
