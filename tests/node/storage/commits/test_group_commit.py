"""However changes are merged, split and repeated, they store what they would one at a time."""

import random
from dataclasses import dataclass, field

from node.journal.store import Head, Name, Outcome
from node.storage.commits.queue import CommitQueue, Extras, Stream

KEYS = [b"a", b"b", b"c"]


@dataclass
class Change:
    events: list
    work_rows: dict
    extras: Extras
    snapshot: object
    size: int = 100
    receipts = unused_key = None
    superseded = 0


@dataclass
class Stored:
    events: list = field(default_factory=list)
    rows: dict = field(default_factory=dict)
    values: dict = field(default_factory=dict)
    snapshot: object = None
    released: int = 0

    def write(self, events, rows, snapshot, extras):
        self.events += events
        self.rows |= rows or {}
        self.snapshot = snapshot or self.snapshot
        self.released = max(self.released, extras.released)
        for start, end in extras.cleared:
            self.values = {key: data for key, data in self.values.items() if not start <= key < end}
        self.values |= extras.values or {}


def draw(dice, number):
    extras = Extras(released=dice.choice([0, number]))
    if dice.random() < 0.3:
        extras.clear(*sorted(dice.sample([*KEYS, b"z"], 2)))
    extras.values[dice.choice(KEYS)] = number
    rows = {dice.choice(KEYS): dice.choice([number, None])}
    return Change([number], rows, extras, dice.choice([number, None]))


def test_batches_store_what_their_changes_would_store_one_at_a_time():
    dice, queue = random.Random(1), CommitQueue()
    head = Head(Name("tenure", "account", b"1"), 1, 1, 0, 0, 0)
    stream, actual, expected = Stream(head, None), Stored(), Stored()
    numbers = iter(range(1, 10_000))

    def add(count):
        for _ in range(count):
            queue.add(stream, draw(dice, next(numbers)))

    for _ in range(200):
        add(dice.randint(1, 2))
        ((_, commit),), _ = queue.take(dice.choice([150, 350, 10_000]))
        add(dice.randint(0, 1))
        outcome = dice.choice([Outcome.DONE, Outcome.DONE, Outcome.BUSY, None])
        if outcome is Outcome.DONE:
            assert commit.seq == len(actual.events)
            actual.write(commit.events, commit.reminders, commit.snapshot, commit)
        for change in queue.resolve(stream, outcome):
            expected.write(change.events, change.work_rows, change.snapshot, change.extras)
        if outcome is None:
            assert queue.reopen(stream, head._replace(version=stream.version, seq=stream.seq))
        assert actual == expected
    assert actual.events == list(range(1, len(actual.events) + 1))
    assert len(actual.events) > 300


def test_a_commit_that_was_given_up_is_not_reopened():
    queue = CommitQueue()
    stream = Stream(Head(Name("tenure", "account", b"1"), 1, 1, 0, 0, 0), None)
    queue.add(stream, draw(random.Random(1), 1))
    queue.take(10_000)
    queue.drop(stream)
    assert not queue.reopen(stream, stream.head._replace(epoch=2))
    assert stream.head.epoch == 1


def test_a_merged_erasure_without_an_event_takes_a_number_that_the_next_commit_follows():
    queue = CommitQueue()
    stream = Stream(Head(Name("tenure", "account", b"1"), 1, 1, 3, 5, 5), None)
    queue.add(stream, Change([], {b"job": None}, Extras(), None))
    queue.add(stream, Change([], {}, Extras(erases=True, raises_erased=True), None))
    ((_, erasing),), _ = queue.take()
    assert (erasing.erases, erasing.seq, len(erasing.events)) == (True, 5, 1)
    queue.add(stream, Change([], {b"delivered": None}, Extras(), None))
    queue.resolve(stream, Outcome.DONE)
    ((_, following),), _ = queue.take()
    assert (following.erases, following.seq, following.events) == (False, 6, [])
