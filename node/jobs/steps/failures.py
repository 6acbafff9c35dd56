"""Keep the failures of steps that a job has caught, so that it takes the same path again.

A failure is stored before the job gets it, and a run after an interruption gets it again. It is
*lasting* once another step has begun, because that step may be an undo. That is stored with the
next commit of any step. An attempt that fails drops all that are not lasting, and those that it has
raised. A failure whose class cannot be found could lead to another branch, so it is replayed only
if something stored depends on it.

A step has one value in the `StepLog`, whose outcome is `[tries, is lasting, exceptions, ranks,
true]`. That many tries fail, even if a later one has succeeded. The last element shows that
`waivers.py` has recorded each drop. This is part of the journal's format.
"""

from collections.abc import Callable, Container, Iterator
from dataclasses import dataclass, field
from math import inf
from typing import NamedTuple

from node.jobs.forms import exceptions
from node.jobs.replay.waivers import Waivers
from node.jobs.steps.log import FAILURE, WAIVED, Rank, StepLog
from node.storage.commits.transaction import Transaction
from node.storage.formats import records
from node.storage.work import payloads

# A longer loop counts as polling, and starts afresh in a replay unless another step has begun.
TRIES_MAX = 10
_DEPTH_MAX = 20  # of causes and groups


class Kept(NamedTuple):
    """What is stored for one step. The last exception stands for all further tries."""

    tries: int = 0
    is_lasting: bool = False
    errors: tuple[bytes, ...] = ()
    ranks: tuple[Rank, ...] = ()  # a value of release 0.6 has none
    has_waivers: bool = True  # a value up to release 0.14 has not

    @classmethod
    def read(cls, outcome: bytes | None) -> Kept:
        """Decode a value's outcome. Raises `MessageError`."""
        if outcome is None:
            return cls()
        tries, is_lasting, errors, *more = records.unpack(outcome)  # a later release may add more
        ranks = tuple(map(tuple, more[0] if more else ()))
        return cls(tries, is_lasting, tuple(errors), ranks, len(more) > 1)


@dataclass(slots=True, eq=False)
class Tries:
    """The failed tries of one step, in one run of the job or of the step around it."""

    step: str
    count: int = 0
    stored: list[bytes] = field(default_factory=list)  # as in `Kept.errors`
    raised: list[Exception] = field(default_factory=list)  # the same failures, as objects
    ranks: list[Rank] = field(default_factory=list)
    is_replayed: bool = False  # the last failure came from the log
    first_after: int = 0  # `Waivers.requests` when the job got the first failure
    last_after: int = 0  # the same for the last
    raised_as: BaseException | None = None  # what `run.gather` has raised for the last failure

    def add(self, data: bytes, error: Exception, rank: Rank) -> None:
        """Count a failure."""
        self.count += 1
        self.raised_as = None
        self.stored[TRIES_MAX - 1 :] = [data]
        self.raised[TRIES_MAX - 1 :] = [error]
        self.ranks[TRIES_MAX - 1 :] = [rank]

    def kept(self, *, is_lasting: bool) -> Kept:
        """Return these tries in their stored form."""
        return Kept(self.count, is_lasting, tuple(self.stored), tuple(self.ranks))


class Scope:
    """What one run of a job or of a step's function knows of the steps directly within it."""

    __slots__ = ("cancelled", "failed", "names")

    def __init__(self) -> None:
        self.names: set[str] = set()  # of the steps that are running or stored
        self.failed: dict[str, Tries] = {}  # the latest failure is last
        self.cancelled = ""  # the step that was cancelled last

    def behind(self, error: BaseException) -> list[Tries]:
        """Return the failed steps whose exception is `error`, its cause or a part of its group."""
        # Several steps may raise one instance, and the latest has passed it on.
        steps = {id(each): tries for tries in self.failed.values() for each in tries.raised}
        found = [steps[each] for each in passed_on(error, steps)]
        gathered = [tries for tries in self.failed.values() if tries.raised_as is not None]
        raised = set(passed_on(error, {id(tries.raised_as) for tries in gathered}))
        return found + [tries for tries in gathered if id(tries.raised_as) in raised]

    def note_gathered(self, errors: list[BaseException]) -> None:
        """Let the first error stand for all. The others would otherwise count as caught, and each
        retry would try only one of their steps again."""
        if len(errors) > 1:
            for tries in self.behind(BaseExceptionGroup("", errors)):
                tries.raised_as = errors[0]


def passed_on(error: BaseException, known: Container[int]) -> Iterator[int]:
    """Yield the known ids among an error and its causes, but none behind a known one."""
    return (id(each) for each in chain_of(error, known) if id(each) in known)


def chain_of(
    error: BaseException | None, last: Container[int] = (), depth: int = _DEPTH_MAX
) -> Iterator[BaseException]:
    """Yield an error and its causes, up to the ids in `last`. An implicit context is no cause."""
    if error is None:
        return
    yield error
    if depth and id(error) not in last:
        cause = error.__cause__ or (error.__context__ if error.__suppress_context__ else None)
        for each in error.exceptions if isinstance(error, BaseExceptionGroup) else [cause]:
            yield from chain_of(each, last, depth - 1)


class Failures:
    """The kept failures of a job, as one attempt uses and changes them.

    `module` is that of the job's code. `warn` gets each class that a replay would not find.
    """

    def __init__(
        self, log: StepLog, waivers: Waivers, module: str, warn: Callable[[str, str], None]
    ) -> None:
        self.partial_copy = ""  # the class of the last replayed failure that was not whole
        self.has_lost_class = False  # one has come back as a base class
        self._last = 0  # the highest second part of their ranks
        self._log = log
        self._module = module
        self._warn = warn
        self._waivers = waivers
        self._open: dict[str, Tries] = {}  # the failures since a step last began
        self._lasting: dict[str, None] = {}  # the steps whose failures are not stored as that yet
        self._changes: dict[str, Kept] = {}

    @property
    def has_changes(self) -> bool:
        """Whether `store` has to precede what the job does next."""
        return bool(self._changes)

    def store(self, transaction: Transaction) -> None:
        """Add the changes to a transaction that is certain to be submitted."""
        for step in self._lasting:
            self._changes[step] = self._kept_for(step)
        self._lasting.clear()
        changes, self._changes = self._changes, {}
        for step, kept in changes.items():
            fields = kept.tries, kept.is_lasting, [*kept.errors], [*kept.ranks]
            self._log.set(transaction, FAILURE + step.encode(), payloads.join(*fields, True))
        self._waivers.store(transaction)

    def waive_unrecorded(self) -> None:
        """Waive the steps between each failure or timeout that a release up to 0.14 has dropped
        and the outcome of its step."""
        log = self._log
        spans = [(each, "") for each in log.dropped_expiries() if log.get(WAIVED) is None]
        for step in log.failed_steps:
            kept, first = self._kept_for(step), log.first_failure(step)
            is_renewed = bool(first and kept.ranks and kept.ranks[0][0] > first.steps)
            if not kept.has_waivers and (is_renewed or not kept.tries):
                spans.append((FAILURE + step.encode(), step))
                self._changes[step] = kept  # so that this happens only once
        if spans:
            self._waivers.add(log.path_within(spans))

    def _kept_for(self, step: str) -> Kept:
        kept = self._changes.get(step) or Kept.read(self._log.failure_of(step))
        return kept._replace(is_lasting=True) if step in self._lasting else kept

    def _forget_failures(self, step: str) -> None:
        self._open.pop(step, None)
        self._lasting.pop(step, None)
        if self._kept_for(step).tries:
            self._changes[step] = Kept()

    def _take_back(self, dropped: list[Tries], outer: str) -> None:
        """Drop failures within `outer`, and waive the steps that have followed the first."""
        for tries in dropped:
            self._forget_failures(tries.step)
        if got := [tries for tries in dropped if tries.first_after]:
            first = min(got, key=lambda tries: tries.first_after)
            self._waivers.take_back(first.first_after, outer, first.step)

    def bind(self, step: str) -> None:
        """Let a step that has begun and was cancelled count as stored, like one that has failed."""
        self._changes.setdefault(step, Kept())

    def begins(self, step: str) -> bool:
        """Note that a step is tried. Return whether the job has gone on from another's failure."""
        self._open.pop(step, None)
        passed, self._open = self._open, {}
        for tries in passed.values():
            if lost_class := exceptions.lost_class(tries.stored[-1], self._module):
                self._warn(tries.step, lost_class)
            if not self._kept_for(tries.step).tries:
                self._changes[tries.step] = tries.kept(is_lasting=True)
            elif not self._kept_for(tries.step).is_lasting:
                self._lasting[tries.step] = None
        return bool(passed)

    def next_try(self, scope: Scope, step: str) -> Rank | None:
        """Return the rank of the try after a step's last failure, or None if that is not stored."""
        kept, count = self._kept_for(step), scope.failed[step].count
        if count < kept.tries:
            return self._rank_of(step, kept, count)
        return (logged.steps - 1, inf) if (logged := self._log.get(step)) else None

    def _rank_of(self, step: str, kept: Kept, number: int) -> Rank:
        """Return the rank of a stored failure. `number` counts from 0."""
        at = min(number, len(kept.errors) - 1)
        if kept.ranks and (at < TRIES_MAX - 1 or number + 1 == kept.tries):
            return kept.ranks[at]
        first = self._log.first_failure(step)
        return first.steps if first else 0, 0

    def replayed(self, scope: Scope, step: str) -> Exception | None:
        """Count and return the stored exception of a step's next try, or None if it has none."""
        kept, tries = self._kept_for(step), scope.failed.get(step) or Tries(step)
        if tries.count >= kept.tries:
            return None
        at = min(tries.count, len(kept.errors) - 1)
        error, is_whole = exceptions.rebuild(kept.errors[at], self._module)
        lost_class = "" if is_whole else exceptions.lost_class(kept.errors[at], self._module)
        if lost_class and not (kept.is_lasting or self._log.waits_after_failure(step)):
            self._changes[step] = tries.kept(is_lasting=False)
            return None
        rank = self._rank_of(step, kept, tries.count)
        tries.add(kept.errors[at], error, rank)
        self._last = max(self._last, int(rank[1]))
        tries.is_replayed = True
        scope.failed[step] = tries
        if not is_whole:
            self.partial_copy = lost_class or type(error).__name__
            self.has_lost_class |= bool(lost_class)
        return error

    def function_failed(self, outer: str, inner: Scope, error: Exception) -> None:
        """Drop the failures of `inner` steps that the next run of `outer` must not replay."""
        passing = [
            each for each in inner.failed.values() if not self._kept_for(each.step).is_lasting
        ]
        self._take_back(inner.behind(error) + passing, outer)

    def failed(self, scope: Scope, step: str, error: Exception) -> None:
        """Note that a step's function has raised."""
        tries, data = scope.failed.setdefault(step, Tries(step)), exceptions.encode(error)
        self._last += 1
        tries.add(data, error, (self._log.steps, self._last))
        tries.is_replayed = False
        self._lasting.pop(step, None)
        if tries.count <= TRIES_MAX:
            self._changes[step] = tries.kept(is_lasting=False)
        else:
            self._forget_failures(step)

    def raised(self, scope: Scope, step: str) -> None:
        """Note that the job gets the last failure of a step."""
        tries = scope.failed[step] = scope.failed.pop(step)
        tries.last_after = self._waivers.requests
        tries.first_after = tries.first_after or tries.last_after
        self._open[step] = tries

    def succeeded(self, transaction: Transaction, step: str) -> None:
        """Make a step's own failures lasting, in the commit of its outcome."""
        if self._kept_for(step).tries:
            self._lasting[step] = None
        self.store(transaction)

    def attempt_failed(self, scope: Scope, error: BaseException, settled: Container[str]) -> bool:
        """Drop the failures that are behind `error`, or are neither lasting nor `settled`. Return
        whether only replayed failures have ended the attempt, so that their steps are untried."""
        behind = scope.behind(error)
        steps = {*self._log.failed_steps, *self._changes}
        passing = [s for s in sorted(steps) if not (self._kept_for(s).is_lasting or s in settled)]
        got = (self._open.get(each) or scope.failed.get(each) or Tries(each) for each in passing)
        self._take_back([*behind, *got], "")
        return bool(behind) and all(tries.is_replayed for tries in behind)
