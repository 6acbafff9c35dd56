"""What the runtime measures on the message path: throughput and ask latency."""

import math
from bisect import bisect_left, bisect_right

from node.errors import AskTimeoutError
from node.serialization.domain_errors import DomainError

ASK_BOUNDS_S = (
    *(0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05),
    *(0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0),
)


class Histogram:
    """Observations by upper bound. `counts` is not cumulative, and its last item has no bound."""

    __slots__ = ("bounds", "counts", "sum")

    def __init__(self, bounds: tuple[float, ...]) -> None:
        self.bounds = bounds
        self.counts = [0] * (len(bounds) + 1)
        self.sum = 0.0

    def observe(self, value: float) -> None:
        """Count one value."""
        self.counts[bisect_left(self.bounds, value)] += 1
        self.sum += value

    def observe_all(self, values: list[float]) -> None:
        """Count many values, at little cost for each."""
        values, below = sorted(values), 0
        for at, bound in enumerate((*self.bounds, math.inf)):
            within = bisect_right(values, bound)
            self.counts[at] += within - below
            below = within
        self.sum += sum(values)


class Meters:
    """The totals of one runtime. An ask is remote if it was sent to another member."""

    __slots__ = ("ask_failures", "ask_timeouts", "handled", "local_asks", "remote_asks")

    def __init__(self) -> None:
        self.handled = 0  # items that actors took from their mailboxes
        self.local_asks = Histogram(ASK_BOUNDS_S)
        self.remote_asks = Histogram(ASK_BOUNDS_S)
        self.ask_timeouts = self.ask_failures = 0

    def ask_failed(self, error: BaseException) -> None:
        """Count an ask that raises `error`. A `DomainError` is a reply, not a failure."""
        if isinstance(error, AskTimeoutError):
            self.ask_timeouts += 1
        elif not isinstance(error, DomainError):
            self.ask_failures += 1
