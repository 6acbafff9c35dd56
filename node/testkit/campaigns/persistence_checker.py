"""Compare what the clients of persistent actors saw with the journal's final contents.

Every command has a unique id and appends one event. A reply is the actor's sequence number and a
checksum of all command ids up to it, so it identifies one prefix of one history. The simulator and
`python -m bench persistence` share this checker.
"""

import bisect
import itertools
import math
import zlib
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

ANOMALIES = {
    "lost": "acknowledged commands that are not in the journal",
    "forked": "acknowledged commands whose reply does not match the stored history",
    "repeated": "commands that are stored more than once",
    "failed_but_stored": "commands that are stored although their handler raised",
    "declined_but_stored": "commands that are stored although every caller was told otherwise",
    "orphaned": "commands that were handled after they had been separated from their asker",
    "stale": "replies older than one that a client had received before the call began",
    "not_durable": "reads of a state that is not in the stored history",
    "skipped": "stored events that a concurrent reader did not get",
    "out_of_order": "events that a reader got out of order, twice, or unlike the stored ones",
    "reminders_lost": "stored reminders that never committed",
    "reminders_repeated": "reminders that committed more than once",
    # From `persistence_transfer_checker`.
    "money": "totals of all purses that differ from the opening total",
    "steps_repeated": "transfers with a step that took effect more than once",
    "steps_wrong": "transfers that are unfinished, or were both completed and compensated",
    "outbox_out_of_order": "outbox messages that overtook an earlier one of their sender",
    "miscounted": "tallies that lack an outbox message or count one twice",
    "job_endings": "jobs that did not end exactly once",
    "superseded_commits": "messages that a job committed after its end",
}
# From `persistence_witness`, which only the simulation has.
WITNESSED = {
    "premature": "effects that happened before their commit was durable",
    "misprojected": "events that a projection missed or counted twice",
    # From `persistence_queues`.
    "queue_out_of_order": "queued jobs that ran or ended out of turn, or ended without running",
    "queue_unfinished": "queued jobs that never ended",
    # From `persistence_repeats`.
    "calls_repeated": "orders with more effects than their handler or job knows of",
    "calls_diverged": "orders whose handler or job reports other effects than the stored ones",
    "cleaned_up_early": "calls of a job that took effect after its `finally`",
    "orders_unfilled": "orders whose stored handler or job never finished",
    # From `persistence_deploy_checker`.
    "runs_dropped": "runs of a schedule that never took place",
    "runs_doubled": "runs of a schedule that took place twice or early",
    "work_repeated": "reminders, jobs and outbox messages of an order that took effect twice",
    "work_unfinished": "orders whose reminder, job or outbox message never took effect",
    "unanswered": "asks that a subscription failed or left without a reply",
}

# The errors that promise that the command is not stored, and never will be.
DECLINED = {
    "RefusedError",
    "ActorFailedError",
    "LinkFullError",
    "MailboxFullError",
    "OverloadedError",
}


@dataclass(slots=True)
class Call:
    """One ask, timed on a clock that all clients share. It is a read if `command` is empty.

    Calls that repeat an idempotency key have the same `command`. `reply` is the sequence number and
    checksum, or None if the outcome is unknown. `must_fail` means that the handler always raises.
    """

    stream: str
    command: str
    began_s: float
    ended_s: float = math.inf
    reply: tuple[int, int] | None = None
    error: str = ""
    must_fail: bool = False


class Event(NamedTuple):
    """One event. `reminder` is the id under which the reminder set with it must commit.

    Every command is an ask, and `is_orphan` means that its handler had no asker to reply to.
    """

    stream: str
    seq: int
    command: str
    reminder: str = ""
    is_orphan: bool = False


@dataclass(slots=True)
class Verdict:
    """`anomalies` counts by the keys of `ANOMALIES`, and `examples` describes the first of each."""

    acknowledged: int = 0
    reads: int = 0
    events: int = 0
    reminders: int = 0
    transfers: int = 0  # that moved money
    jobs: int = 0  # that ended
    queued: int = 0  # jobs of a queue that ran
    filled: int = 0  # orders with inner calls or steps
    compensated: Counter[str] = field(default_factory=Counter)  # by the kind of compensation
    errors: Counter[str] = field(default_factory=Counter)
    anomalies: Counter[str] = field(default_factory=Counter)
    examples: dict[str, str] = field(default_factory=dict)

    def add(self, anomaly: str, example: object) -> None:
        """Count one anomaly."""
        self.anomalies[anomaly] += 1
        if anomaly not in self.examples:
            self.examples[anomaly] = str(example)

    def describe(self) -> list[str]:
        """Return one line for each kind of anomaly that was found."""
        return [
            f"{self.anomalies[name]} {text}, such as {self.examples[name]}"
            for name, text in (ANOMALIES | WITNESSED).items()
            if self.anomalies[name]
        ]


def checksum_after(checksum: int, command: str) -> int:
    """Extend the checksum of a history, which is 0 if it is empty, by one command."""
    return zlib.crc32(f"{command}\n".encode(), checksum)


def check(
    calls: Iterable[Call],
    stored: Sequence[Event],
    readers: Iterable[Sequence[Event]] = (),
    *,
    is_drained: bool = True,
) -> Verdict:
    """Judge a history. `stored` has each stream in order; `readers` are what each reader got.

    Pass `is_drained=False` if reminders and readers had no chance to catch up with the journal.
    """
    verdict = Verdict(events=len(stored))
    events: dict[str, list[Event]] = defaultdict(list)
    for event in stored:
        events[event.stream].append(event)
    by_stream: dict[str, list[Call]] = defaultdict(list)
    for call in calls:
        by_stream[call.stream].append(call)
        if call.error:
            verdict.errors[call.error] += 1
    for stream in sorted(events.keys() | by_stream.keys()):
        _check_replies(verdict, by_stream[stream], events[stream])
        _check_recency(verdict, by_stream[stream])
        _check_events(verdict, events[stream], is_drained)
    for seen in readers:
        _check_reader(verdict, seen, events, is_drained)
    return verdict


def pending_reminders(stored: Sequence[Event]) -> list[Event]:
    """Return the events whose reminder has not committed."""
    done = {(event.stream, event.command) for event in stored}
    return [each for each in stored if each.reminder and (each.stream, each.reminder) not in done]


def _check_replies(verdict: Verdict, calls: Sequence[Call], events: Sequence[Event]) -> None:
    prefixes, checksum = {(0, 0): ""}, 0  # the last command of each prefix of the history
    for event in events:
        checksum = checksum_after(checksum, event.command)
        prefixes[event.seq, checksum] = event.command
    commands = set(prefixes.values())
    acknowledged: set[str] = set()
    wrong: dict[tuple[str, str], Call] = {}  # a command counts once, however often it was sent
    allowed = {call.command for call in calls if call.error not in DECLINED}
    for call in calls:
        if call.must_fail and call.command in commands:
            wrong["failed_but_stored", call.command] = call
        elif call.command and call.command in commands and call.command not in allowed:
            wrong["declined_but_stored", call.command] = call
        if call.reply is None:
            continue
        if not call.command:
            verdict.reads += 1
            if call.reply not in prefixes:
                verdict.add("not_durable", call)
            continue
        acknowledged.add(call.command)
        if prefixes.get(call.reply) != call.command:
            wrong["forked" if call.command in commands else "lost", call.command] = call
    verdict.acknowledged += len(acknowledged)
    for (anomaly, _), call in wrong.items():
        verdict.add(anomaly, call)


def _check_recency(verdict: Verdict, calls: Sequence[Call]) -> None:
    """A repeated key returns its first reply, so a command counts from its first call."""
    first_s: dict[str, float] = {}
    for call in calls:
        first_s[call.command] = min(call.began_s, first_s.get(call.command, math.inf))
    replies = sorted((call.ended_s, call.reply[0]) for call in calls if call.reply is not None)
    highest = [0, *itertools.accumulate((seq for _, seq in replies), max)]
    for call in calls:
        if call.reply is not None:
            began_s = first_s[call.command] if call.command else call.began_s
            known = highest[bisect.bisect_left(replies, (began_s,))]
            if call.reply[0] < known + bool(call.command):
                verdict.add("stale", f"{call} after a reply with sequence number {known}")


def _check_events(verdict: Verdict, events: Sequence[Event], is_drained: bool) -> None:
    reminders = {event.reminder for event in events if event.reminder}
    verdict.reminders += len(reminders)
    for command, count in Counter(event.command for event in events).items():
        if count > 1:
            anomaly = "reminders_repeated" if command in reminders else "repeated"
            verdict.add(anomaly, f"{command} in {events[0].stream}, {count} times")
    for event in events:
        if event.is_orphan:
            verdict.add("orphaned", event)
    for event in pending_reminders(events) if is_drained else ():
        verdict.add("reminders_lost", event)


def _check_reader(
    verdict: Verdict, seen: Sequence[Event], events: Mapping[str, list[Event]], is_drained: bool
) -> None:
    stored, got = set(itertools.chain(*events.values())), set(seen)
    last: Counter[str] = Counter()
    for event in seen:
        if event.seq <= last[event.stream] or event not in stored:
            verdict.add("out_of_order", event)
        last[event.stream] = max(last[event.stream], event.seq)
    for event in sorted(stored - got):
        if is_drained or event.seq < last[event.stream]:
            verdict.add("skipped", event)
