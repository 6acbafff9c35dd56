"""The services outside the cluster, which record how the programs call them.

A call has a label, such as "mail ann". Its first word names the service.
"""

import asyncio
import contextlib
import math
from dataclasses import dataclass, field

ALWAYS = math.inf


@dataclass
class Call:
    label: str
    host: str
    began_at: float
    ends_at: float
    outcome: str = "none"

    @property
    def service(self):
        return self.label.split()[0]


@dataclass
class Record:
    world: object
    calls: list = field(default_factory=list)
    marks: list = field(default_factory=list)
    delays_s: dict = field(default_factory=dict)
    attempt_max: int = 0

    def new_call(self, label, s):
        return Call(label, self.world.here().name, self.world.now, self.world.now + s)

    def end_calls_of(self, host):
        """A killed process runs no `finally` block, so it cannot end its own calls."""
        for each in self.calls:
            if each.host == host:
                each.ends_at = min(each.ends_at, self.world.now)


_records = []


@contextlib.contextmanager
def recording(world):
    _records.append(Record(world))
    try:
        yield _records[-1]
    finally:
        _records.pop()


async def call(label: str, s: float = 1.0, fails: float = 0) -> str:
    """Return the label after `s` seconds. Its first `fails` replies are a `ConnectionError`."""
    record = _records[-1]
    this = record.new_call(label, s)
    record.calls.append(this)
    try:
        await asyncio.sleep(s)
    finally:
        this.ends_at = min(this.ends_at, record.world.now)
    if sum(each.label == label and each.outcome == "failed" for each in record.calls) < fails:
        this.outcome = "failed"
        raise ConnectionError(label)
    this.outcome = "done"
    return label


def blocking_call(label, s=1.0, fails=0):
    """A plain `def` job returns this to take time, because a world has no thread to block."""
    return call(label, s, fails)


def done(service):
    """The labels of the service's successful calls, in the order in which they began."""
    calls = _records[-1].calls
    return [each.label for each in calls if each.service == service and each.outcome == "done"]


async def until(holds):
    """The time limit of a program ends this wait, if nothing else does."""
    while not holds():
        await asyncio.sleep(0.1)


def select(statement):
    """Read the journal's database, as a report would."""
    return _records[-1].world.database().execute(statement).fetchall()


@contextlib.contextmanager
def waiting_for(name):
    """Time one request, whose delay the program's slowest work would hide."""
    record = _records[-1]
    began_at = record.world.now
    yield
    record.delays_s[name] = round(record.world.now - began_at, 1)


def note_attempt(run):
    record = _records[-1]
    record.attempt_max = max(record.attempt_max, run.attempt)


def mark(label):
    """Give the event a time and a host, in a program that calls no service."""
    record = _records[-1]
    record.marks.append(record.new_call(label, 0))


def marked(service):
    """The labels of the service's marks, in order."""
    return [each.label for each in _records[-1].marks if each.service == service]


def slow_down_journal(s):
    """Let each later request of this member to its journal take `s` seconds."""
    world = _records[-1].world
    world.journal_faults(world.here().name).delay_s = s
