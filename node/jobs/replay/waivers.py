"""The stored steps that a job need not reach before it goes on; see `stored_path.py`.

A job that passes a failure or a timeout on asks for another try, and that try must begin before the
job can get back to the steps that it asked for after the failure. So those are *waived*. An
operator can waive steps too. A waiver ends when an attempt reaches its step.

The value `WAIVED` is a bitmap of positions in the `StepLog`, lowest bit first. It is written in
commits that take place anyway, and is part of the journal's format.
"""

from collections.abc import Iterable

from node.jobs.steps.log import WAIVED, StepLog
from node.storage.commits.transaction import Transaction


class Waivers:
    """The waived steps of a job, as one attempt uses and changes them."""

    __slots__ = ("_asked", "_bits", "_log", "has_changes", "requests")

    def __init__(self, log: StepLog) -> None:
        self.requests = 0  # how often the attempt has asked for a step
        self.has_changes = False
        self._log = log
        self._bits = bytearray()
        self._asked: dict[str, int] = {}  # by step, `requests` after its latest request

    def load(self) -> None:
        """Read the waivers of earlier attempts."""
        if (logged := self._log.get(WAIVED)) is not None:
            self._bits = bytearray(logged.outcome)

    def __bool__(self) -> bool:
        return bool(self._bits)

    def __contains__(self, step: str) -> bool:
        if not self._bits or (position := self._log.position_of(step)) is None:
            return False
        index, bit = divmod(position, 8)
        return index < len(self._bits) and bool(self._bits[index] >> bit & 1)

    def add(self, steps: Iterable[str]) -> None:
        """Waive those of the steps that are stored."""
        for position in map(self._log.position_of, steps):
            if position is not None:
                index, bit = divmod(position, 8)
                self._bits.extend(bytes(max(0, index + 1 - len(self._bits))))
                self._bits[index] |= 1 << bit
                self.has_changes = True

    def reached(self, step: str) -> None:
        """Note that the job asks for a step, which later attempts must then reach too."""
        self.requests += 1
        self._asked[step] = self.requests
        if self._bits and step in self:
            index, bit = divmod(self._log.position_of(step) or 0, 8)
            self._bits[index] &= ~(1 << bit)
            self.has_changes = True

    def take_back(self, requests: int, outer: str, retried: str = "") -> None:
        """Waive the steps within `outer` that the job has asked for after that many `requests`,
        apart from the one that is `retried`. An empty `outer` stands for the job's method."""
        log = self._log
        steps = log.outer_steps.get(outer, ()) if outer else self._asked
        later = {each for each in steps if self._asked.get(each, 0) > requests} - {retried}
        self.add(later)
        for each in later.intersection(log.outer_steps):
            self.add(log.outer_steps[each])

    def take_back_timeouts(self, requests: int, outer: str) -> None:
        """Like `take_back`. The value is written even if it is empty, because a dropped timeout
        without one comes from a release up to 0.14."""
        self.take_back(requests, outer)
        self.has_changes = True

    def store(self, transaction: Transaction) -> None:
        """Add any changes to a transaction that is certain to be submitted."""
        if self.has_changes:
            self.has_changes = False
            self._log.set(transaction, WAIVED, bytes(self._bits).rstrip(b"\0"))
