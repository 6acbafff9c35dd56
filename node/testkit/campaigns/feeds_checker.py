"""Compare what subscribers received with what was committed, for simulated and real fault runs.

The workload commits one event with each item, so the journal's events are an account of a feed that
does not depend on the code under test. Each item has a unique id.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

EXAMPLES_MAX = 3


class Received(NamedTuple):
    """One delivery. `stored` is how many items were durable at that moment, if that is known."""

    offset: int
    item: str
    stored: int | None = None


@dataclass(slots=True)
class Session:
    """One subscription to `feed`, which began after the offset `after`.

    If it ended with a gap, `gap_at` is the feed's last offset by then. One that `is_open` at the
    end of a run must have received everything.
    """

    subscriber: str
    feed: str
    after: int
    received: list[Received] = field(default_factory=list)
    gap_at: int | None = None
    is_open: bool = True

    @property
    def offset(self) -> int:
        """The highest offset that it has."""
        return max((each.offset for each in self.received), default=self.after)


@dataclass(slots=True)
class Verdict:
    """The number of each anomaly, with a few examples, and the number of checked deliveries.

    - skipped, repeated, reordered: of the offsets of one session.
    - not_durable: it was delivered before its commit, or was never committed.
    - diverged: the journal has another item at that offset.
    - false_gap: a session got `FeedGapError` for items that the feed had to keep.
    - behind: an open session lacks the last items.
    - ghost, unreported: the actor's last report of a name is wrongly `Joined`, or is not.
    - reported_twice: it got `Joined` or `Left` twice in a row.
    """

    anomalies: Counter[str] = field(default_factory=Counter)
    examples: list[str] = field(default_factory=list)
    delivered: int = 0

    def add(self, anomaly: str, session: Session, offset: int, count: int = 1) -> None:
        """Record an anomaly."""
        if self.anomalies[anomaly] < EXAMPLES_MAX:
            self.examples.append(f"{anomaly}: {session.subscriber} at {session.feed} #{offset}")
        self.anomalies[anomaly] += count


def check(
    sessions: Iterable[Session],
    committed: Mapping[str, Sequence[str]],
    *,
    keep: int,
    is_drained: bool = True,
) -> Verdict:
    """Check sessions against the ids of each feed's committed items, the first at offset 1."""
    verdict = Verdict()
    for session in sessions:
        items = committed.get(session.feed, ())
        _check_order(verdict, session)
        for offset, item, stored in session.received:
            if not 0 < offset <= len(items) or (stored is not None and offset > stored):
                verdict.add("not_durable", session, offset)
            elif items[offset - 1] != item:
                verdict.add("diverged", session, offset)
        verdict.delivered += len(session.received)
        if session.gap_at is not None and session.gap_at - session.offset <= keep:
            verdict.add("false_gap", session, session.offset)
        if is_drained and session.is_open and session.offset < len(items):
            verdict.add("behind", session, session.offset, len(items) - session.offset)
    return verdict


def check_presence(
    verdict: Verdict, feed: str, items: Sequence[str], live: Iterable[str] | None
) -> None:
    """Check the reports among a feed's items, `+name` and `-name`, against the `live` names.

    Those are None unless the run has settled.
    """
    present = set[str]()
    for offset, item in enumerate(items, 1):
        sign, name = item[0], item[1:]
        if sign in "+-":
            if (sign == "+") == (name in present):
                verdict.add("reported_twice", Session(name, feed, 0), offset)
            (present.add if sign == "+" else present.discard)(name)
    for name in () if live is None else sorted(present.symmetric_difference(live)):
        verdict.add(
            "ghost" if name in present else "unreported", Session(name, feed, 0), len(items)
        )


def _check_order(verdict: Verdict, session: Session) -> None:
    seen, highest = set[int](), session.after
    for offset, _, _ in session.received:
        if offset in seen or offset <= session.after:
            verdict.add("repeated", session, offset)
        elif offset < highest:
            verdict.add("reordered", session, offset)
        seen.add(offset)
        highest = max(highest, offset)
    for offset in range(session.after + 1, highest):
        if offset not in seen:
            verdict.add("skipped", session, offset)
