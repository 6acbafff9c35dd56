"""A member's recent exceptions of user code, by actor and by kind, in bounded memory.

A record keeps no frame and no exception, so it keeps no actor alive. Source lines are looked up
only when a traceback is shown.
"""

import os
import traceback
from collections import OrderedDict, deque
from collections.abc import Callable
from dataclasses import dataclass, field
from itertools import dropwhile
from pathlib import Path
from typing import NamedTuple

from lease.connections.redaction import redact_store_urls
from node.actors.events import ActorFailed
from node.actors.reporting.figures import REFUSED
from node.actors.supervision import describe

ACTORS_MAX = 1_000
KINDS_MAX = 200
EXAMPLES_MAX = 3
FRAMES_MAX = 30  # the innermost of each exception
CAUSES_MAX = 4
RATE_WINDOW_S = 60
_RUNTIME = f"{Path(__file__).parents[2]}{os.sep}"  # the package `node`

Frames = tuple[tuple[str, int, str], ...]  # file, line and function


class Failure(NamedTuple):
    """An actor's last exception. `chain` has its description and frames, then its causes'."""

    at: float
    repeats: int
    event: ActorFailed
    chain: tuple[tuple[str, Frames], ...]

    def traceback(self) -> str:
        """Format the exception as Python does, without the runtime's outer frames."""
        parts = []
        for text, frames in reversed(self.chain):
            shown = list(dropwhile(lambda frame: frame[0].startswith(_RUNTIME), frames)) or frames
            stack = traceback.format_list([traceback.FrameSummary(*each) for each in shown])
            head = "Traceback (most recent call last):\n" if frames else ""
            parts.append(f"{head}{''.join(stack)}{text}")
        return redact_store_urls("\n\nThis led to the following exception:\n\n".join(parts))


@dataclass(slots=True)
class Rate:
    """Counts the events of the last `RATE_WINDOW_S`."""

    _seconds: deque[list[int]] = field(default_factory=deque)  # time and count, in the window

    def add(self, now: float) -> None:
        """Count an event."""
        while self._seconds and int(now) - self._seconds[0][0] >= RATE_WINDOW_S:
            self._seconds.popleft()
        if not self._seconds or self._seconds[-1][0] != int(now):
            self._seconds.append([int(now), 0])
        self._seconds[-1][1] += 1

    def last_minute(self, now: float) -> int:
        """Return the number of events in the window that ends `now`."""
        return sum(count for second, count in self._seconds if int(now) - second < RATE_WINDOW_S)


@dataclass(slots=True)
class FailureKind:
    """The failures with the same type of actor, message and exception."""

    count: int = 0
    at: float = 0.0
    paths: deque[str] = field(default_factory=lambda: deque(maxlen=EXAMPLES_MAX))  # newest first
    rate: Rate = field(default_factory=Rate)

    def add(self, path: str, now: float) -> None:
        """Count a failure of the actor at `path`."""
        self.count = self.count + 1
        self.at = now
        if path in self.paths:
            self.paths.remove(path)
        self.paths.appendleft(path)


class Failures:
    """`by_path` and `kinds` are oldest first. A kind's key is (actors, activity, exception)."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self.count = 0
        self.rate = Rate()  # also has the failures of kinds that are forgotten
        self.by_path: OrderedDict[str, Failure] = OrderedDict()
        self.kinds: OrderedDict[tuple[str, str, str], FailureKind] = OrderedDict()
        self._clock = clock

    def record(self, event: ActorFailed, error: BaseException, activity: str) -> None:
        """Add a failure, and forget the oldest beyond the limits."""
        now, path = self._clock(), event.path
        before = self.by_path.pop(path, None)
        repeats = 1 if before is None else before.repeats + 1
        self.by_path[path] = Failure(now, repeats, event, _chain(event, error))
        if len(self.by_path) > ACTORS_MAX:
            self.by_path.popitem(last=False)
        key = (actors_of(path), activity, event.type_name)
        self.kinds.setdefault(key, FailureKind()).add(path, now)
        self.kinds.move_to_end(key)
        if event.outcome != REFUSED:  # a job's `DomainError` is listed, but is a regular end
            self.count += 1
            self.rate.add(now)
            self.kinds[key].rate.add(now)
        if len(self.kinds) > KINDS_MAX:
            self.kinds.popitem(last=False)

    def forget(self, *paths: str) -> None:
        """Drop all that names these actors or their children. Their failures stay in the counts."""
        prefixes = tuple(f"{path}/" for path in paths)
        for each in [each for each in self.by_path if f"{each}/".startswith(prefixes)]:
            del self.by_path[each]
        for kind in self.kinds.values():
            for each in [each for each in kind.paths if f"{each}/".startswith(prefixes)]:
                kind.paths.remove(each)


def actors_of(path: str) -> str:
    """Return the path under which an actor is counted: its sharded type or top-level ancestor."""
    return "/".join(path.split("/", 3)[:3])


def _chain(event: ActorFailed, error: BaseException) -> tuple[tuple[str, Frames], ...]:
    chain = [(f"{event.type_name}: {event.text}", _frames(error))]
    while len(chain) <= CAUSES_MAX and (cause := _cause(error)) is not None:
        chain.append((describe(cause), _frames(cause)))
        error = cause
    return tuple(chain)


def _cause(error: BaseException) -> BaseException | None:
    if isinstance(error, BaseExceptionGroup):
        first: BaseException = error.exceptions[0]
        return first
    if error.__cause__ is not None or error.__suppress_context__:
        return error.__cause__
    return error.__context__


def _frames(error: BaseException) -> Frames:
    walk = deque(traceback.walk_tb(error.__traceback__), maxlen=FRAMES_MAX)
    return tuple((frame.f_code.co_filename, line, frame.f_code.co_name) for frame, line in walk)
