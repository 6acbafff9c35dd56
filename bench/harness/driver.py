"""Run messaging workloads (*rows*) against any implementation (*side*) and verify delivery.

An ask workload has independent askers with one ask outstanding each. A tell workload sends prebuilt
messages in windows, each closed by an ask, with up to `WINDOWS_OPEN` in flight. A workload runs for
a fixed time and completes its outstanding messages before the clock stops.

Messages are numbered modulo `NUMBERS`, which exceeds the number in flight, so that loss,
duplication and reordering are detected. Standard library only, for the peers' environments.
"""

from __future__ import annotations

import asyncio
import inspect
from collections import deque
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from time import perf_counter
from typing import Any, NamedTuple, Protocol

NUMBERS = 8192
WINDOWS_OPEN = 2
WARM_ASKS = 200
LATE_TIMEOUT_S = 10.0
LATE_POLL_S = 0.01


class RefusedError(Exception):
    """The receiver's counts differ from the sender's, so the figures are invalid."""


class Totals(NamedTuple):
    """A receiver's counts since it started."""

    tells: int
    asks: int
    payload_bytes: int
    misplaced: int


class Ledger:
    """Counts messages and bytes at the receiver and checks their order."""

    __slots__ = ("asks", "expected", "misplaced", "payload_bytes", "tells")

    def __init__(self) -> None:
        self.tells = self.asks = self.payload_bytes = self.misplaced = 0
        self.expected = 0

    def told(self, number: int, data: bytes | memoryview) -> None:
        if number != self.expected:
            self.misplaced += 1
        self.expected = (number + 1) % NUMBERS
        self.tells += 1
        self.payload_bytes += len(data)

    def asked(self) -> int:
        """Count an ask and return the number of tells before it."""
        self.asks += 1
        return self.tells

    def totals(self) -> list[int]:
        """Return `Totals` as a list, which every library can serialize."""
        return [self.tells, self.asks, self.payload_bytes, self.misplaced]


class Side(Protocol):
    """An implementation under test, as seen by the sender."""

    @property
    def tell(self) -> Callable[[Any], Any]:
        """A function or coroutine function that sends a result of `message`."""

    def message(self, number: int, data: bytes) -> Any:
        """Build a message."""

    async def ask(self) -> int:
        """Return the receiver's `Ledger.asked()`."""

    async def totals(self) -> list[int]:
        """Return the receiver's `Ledger.totals()`."""


@dataclass(frozen=True, slots=True)
class AskRow:
    outstanding: int


@dataclass(frozen=True, slots=True)
class TellRow:
    """Tells of `size_bytes` each, with an ask after every `window` of them."""

    size_bytes: int
    window: int


ROWS: dict[str, AskRow | TellRow] = {
    "ask1": AskRow(1),
    "ask64": AskRow(64),
    "ask1024": AskRow(1024),
    "tell_100": TellRow(100, 2048),
    "tell_1k": TellRow(1024, 1024),
    "tell_64k": TellRow(64 * 1024, 32),
    "tell_1m": TellRow(1024 * 1024, 4),
    "local_ask1": AskRow(1),
    "local_ask64": AskRow(64),
    "local_tell": TellRow(0, 1024),
}

Figures = dict[str, float]


class Driver:
    """Runs workloads on one side."""

    def __init__(self, side: Side) -> None:
        self._side = side
        self._asked = self._told = self._payload_bytes = 0
        self._base = Totals(0, 0, 0, 0)

    async def run(self, name: str, for_s: float) -> Figures:
        """Run a workload and return its figures. Raises `RefusedError` if the counts differ."""
        row = ROWS[name]
        await self._begin()
        if isinstance(row, AskRow):
            figures = await self._ask_row(row, for_s)
        else:
            figures = await self._tell_row(row, for_s)
        await self._verify()
        return figures

    async def _begin(self) -> None:
        self._base = Totals(*await self._side.totals())
        self._asked = self._told = self._payload_bytes = 0
        for _ in range(WARM_ASKS):
            await self._ask()

    async def _ask(self) -> int:
        self._asked += 1
        return await self._side.ask()

    async def _ask_row(self, row: AskRow, for_s: float) -> Figures:
        if row.outstanding == 1:
            return await self._ask_one_by_one(for_s)
        ask = self._side.ask
        counts = [0] * row.outstanding

        async def asker(place: int) -> None:
            count = 0
            # At least one, even if the process was preempted for the whole of `for_s`.
            while not count or perf_counter() < end_at:
                await ask()
                count += 1
            counts[place] = count

        begun_at = perf_counter()
        end_at = begun_at + for_s
        await asyncio.gather(*[asker(place) for place in range(row.outstanding)])
        elapsed_s = perf_counter() - begun_at
        self._asked += sum(counts)
        return {"n": sum(counts), "per_s": sum(counts) / elapsed_s}

    async def _ask_one_by_one(self, for_s: float) -> Figures:
        ask = self._side.ask
        spans_s: list[float] = []
        begun_at = at = perf_counter()
        end_at = begun_at + for_s
        while at < end_at:
            await ask()
            now = perf_counter()
            spans_s.append(now - at)
            at = now
        self._asked += len(spans_s)
        return {
            "n": len(spans_s),
            "per_s": len(spans_s) / (at - begun_at),
            **latency(spans_s),
        }

    async def _tell_row(self, row: TellRow, for_s: float) -> Figures:
        windows = self._windows(row)
        tell = self._side.tell
        awaited = inspect.iscoroutinefunction(tell)
        closing: deque[asyncio.Future[int]] = deque()
        place = 0
        begun_at = perf_counter()
        end_at = begun_at + for_s
        while not self._told or perf_counter() < end_at:
            if awaited:
                for message in windows[place]:
                    await tell(message)
            else:
                for message in windows[place]:
                    tell(message)
            place = (place + 1) % len(windows)
            self._told += row.window
            closing.append(asyncio.ensure_future(self._ask()))
            if len(closing) > WINDOWS_OPEN:
                await closing.popleft()
            else:
                await asyncio.sleep(0)
        for answer in closing:
            await answer
        elapsed_s = await self._all_arrived(begun_at)
        self._payload_bytes = self._told * row.size_bytes
        return {
            "n": self._told,
            "per_s": self._told / elapsed_s,
            "mb_per_s": self._payload_bytes / elapsed_s / 1e6,
        }

    def _windows(self, row: TellRow) -> list[list[Any]]:
        """Build windows of messages that continue the numbering."""
        data = b"x" * row.size_bytes
        first = self._base.tells
        messages = [
            self._side.message((first + number) % NUMBERS, data) for number in range(NUMBERS)
        ]
        return [messages[at : at + row.window] for at in range(0, NUMBERS, row.window)]

    async def _all_arrived(self, begun_at: float) -> float:
        """Return the seconds until all tells have arrived, waiting up to `LATE_TIMEOUT_S`."""
        late_at = perf_counter() + LATE_TIMEOUT_S
        while True:
            seen = await self._ask()
            now = perf_counter()
            if seen >= self._base.tells + self._told or now > late_at:
                return now - begun_at
            await asyncio.sleep(LATE_POLL_S)

    async def _verify(self) -> None:
        totals = Totals(*await self._side.totals())
        verify(
            sent=Totals(self._told, self._asked, self._payload_bytes, 0),
            seen=Totals(*(now - then for now, then in zip(totals, self._base, strict=True))),
        )


def verify(*, sent: Totals, seen: Totals) -> None:
    """Raise `RefusedError` with the differences, if there are any."""
    wrong = [
        f"{after} {name} of {before}"
        for name, before, after in zip(
            ("messages", "asks", "payload bytes"), sent[:3], seen[:3], strict=True
        )
        if before != after
    ]
    if seen.misplaced:
        wrong.append(f"{seen.misplaced} messages out of order")
    if wrong:
        raise RefusedError(f"the receiver counted {', '.join(wrong)}")


def latency(spans_s: list[float]) -> Figures:
    """Return the median and the nearest-rank 99th percentile in microseconds."""
    ordered = sorted(spans_s)
    last = len(ordered) - 1
    return {
        "p50_us": ordered[last // 2] * 1e6,
        "p99_us": ordered[min(last, len(ordered) * 99 // 100)] * 1e6,
    }


def shown(figures: Mapping[str, float]) -> dict[str, float]:
    return {name: round(value, 4) for name, value in figures.items()}
