"""Judge the journal of `persistence_releases` after its deploys. It reads only stored events."""

import itertools
from collections import Counter, defaultdict
from collections.abc import Collection
from typing import Any, NamedTuple

from node.errors import TenureError
from node.journal.store import Journal, Loaded, Span
from node.storage.formats import records
from node.testkit.campaigns.persistence_checker import Verdict
from node.testkit.campaigns.persistence_releases import (
    INTERVALS_S,
    INVOICE,
    PERIOD_S,
    SUBSCRIPTION,
    Noted,
    What,
)

STEPS: tuple[What, ...] = ("renewed", "exported", "invoiced")
_SCHEDULES = (b"bill", b"tick")
_DRIFT = 1.011  # of the fastest clock
_ROUNDING_S = 1e-3


class Stored(NamedTuple):
    """The events by entity id, and the keys of the rows that are not schedules."""

    subscriptions: dict[str, list[Noted]]
    invoices: dict[str, list[Noted]]
    pending: list[str]


async def stored_notes(journal: Journal) -> Stored:
    """Load both types as recovery does."""
    stored = Stored({}, {}, [])
    for type_name, streams in ((SUBSCRIPTION, stored.subscriptions), (INVOICE, stored.invoices)):
        for head in await journal.streams(None, type_name):
            notes: list[Any] = streams.setdefault(head.name.entity_id.decode(), [])
            while len(notes) < head.seq:
                (page,) = await journal.load([Span(head, len(notes), reminders=not notes)])
                if not isinstance(page, Loaded):
                    raise page or TenureError(f"the stream {head.name} changed during the check")
                keys = (key for key in page.reminders if key not in _SCHEDULES)
                stored.pending.extend(f"{head.name}: {key!r}" for key in keys)
                notes += [records.reader_of(k)[1](records.unpack(data)) for k, data in page.events]
    return stored


def check_releases(
    verdict: Verdict, stored: Stored, acknowledged: Collection[str], drained_at_s: float | None
) -> None:
    """Add the anomalies. Without the Unix time `drained_at_s`, work may be unfinished."""
    notes = list(itertools.chain(*stored.subscriptions.values(), *stored.invoices.values()))
    counts = Counter((note.what, note.order) for note in notes if note.order)
    for order in acknowledged:
        if not counts["ordered", order]:
            verdict.add("lost", f"the order {order}")
    for (what, order), count in counts.items():
        if count > 1 or not counts["ordered", order]:
            verdict.add("work_repeated", f"{order} was {what} {count} times")
        missing = [step for step in STEPS if not counts[step, order]]
        if what == "ordered" and missing and drained_at_s is not None:
            verdict.add("work_unfinished", f"{order} was never {' or '.join(missing)}")
    if stored.pending and drained_at_s is not None:
        verdict.add("work_unfinished", stored.pending[0])
    _check_order(verdict, stored)
    for entity_id, own in stored.subscriptions.items():
        if own:
            _check_schedules(verdict, entity_id, own)
    if drained_at_s is not None:
        for entity_id in behind(stored, drained_at_s):
            verdict.add("runs_dropped", f"the schedules of subscription {entity_id} have stopped")


def behind(stored: Stored, now_s: float) -> list[str]:
    """Return the subscriptions that lack a run which was due some seconds before `now_s`."""

    def is_behind(notes: list[Noted], what: str, period_s: float) -> bool:
        last_s = max(note.at_s for note in notes if note.what in (what, "opened"))
        return now_s - last_s > period_s + 5.0

    return [
        entity_id
        for entity_id, notes in stored.subscriptions.items()
        if notes
        and (is_behind(notes, "billed", PERIOD_S) or is_behind(notes, "ticked", max(INTERVALS_S)))
    ]


def _check_order(verdict: Verdict, stored: Stored) -> None:
    places = {
        note.order: (sender, index)
        for sender, notes in stored.subscriptions.items()
        for index, note in enumerate(notes)
        if note.what == "ordered"
    }
    latest = defaultdict[str, int](int)
    for note in itertools.chain(*stored.invoices.values()):
        sender, index = places.get(note.order, ("", 0))
        if index < latest[sender]:
            verdict.add("outbox_out_of_order", note.order)
        latest[sender] = index


def _check_schedules(verdict: Verdict, entity_id: str, notes: list[Noted]) -> None:
    """Each run is the first that follows the previous one's delivery: missed runs become one."""
    after_s = notes[0].at_s
    for run in (note for note in notes if note.what == "billed"):
        earliest, latest = (
            (at_s // PERIOD_S + 1) * PERIOD_S for at_s in (after_s, after_s + _ROUNDING_S)
        )
        example = f"subscription {entity_id} ran {run.due_s:.0f} instead of {earliest:.0f}"
        if run.due_s > latest:
            verdict.add("runs_dropped", example)
        elif run.due_s < earliest:
            verdict.add("runs_doubled", example)
        after_s = max(run.due_s, run.at_s)
    ticks = (note for note in notes if note.what == "ticked")
    for number, tick in enumerate(ticks, 1):
        if number * min(INTERVALS_S) > (tick.at_s - notes[0].at_s) * _DRIFT:
            verdict.add("runs_doubled", f"subscription {entity_id} had {number} ticks too early")
            break
