"""Persistent actors, their callers and a journal reader, for simulated and real fault runs."""

import asyncio
import random
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

from node.actors.actor import Actor, on
from node.actors.calls.retrying import SILENCE_S
from node.actors.mailbox import Delivery
from node.actors.ref import ActorRef
from node.actors.supervision import Resume
from node.errors import TenureError
from node.journal.store import Journal, Loaded, Span
from node.persistence.actor import PersistentActor
from node.persistence.hosting import catalog
from node.persistence.reader import JournalReader
from node.serialization.domain_errors import DomainError
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.storage.formats import records
from node.testkit.campaigns.persistence_checker import Call, Event, checksum_after
from node.testkit.campaigns.persistence_queues import COURIER
from node.testkit.campaigns.persistence_releases import INVOICE, SUBSCRIPTION
from node.testkit.campaigns.persistence_repeats import SHOP
from node.testkit.campaigns.persistence_transfers import PURSE, TALLY
from node.testkit.campaigns.probes import ASK_S

SINGLETON = "ledger"
_OTHER_TYPES = (catalog.TYPE_NAME, PURSE, TALLY, SUBSCRIPTION, INVOICE, COURIER, SHOP)
RESUME = Resume()
READ_SHARE, KEYED_SHARE, ASYNC_SHARE, REMINDER_SHARE, REPEAT_SHARE = 0.3, 0.5, 0.1, 0.1, 0.05
REMINDER_DELAYS_S = (0.0, 0.3, 3.0, 8.0)
Decline = Literal["refuse", "fail"]
DECLINES: tuple[Decline, ...] = ("refuse", "fail")
CANCELS_S = (0.001, 0.3, 1.1 * SILENCE_S)


@message("tenure.testkit.ledger.position")
class Position:
    """A ledger's state and its reply: the number of its events, and their checksum."""

    seq: int
    checksum: int


@message("tenure.testkit.ledger.recorded")
class Recorded:
    """The only event. See `Event` for the fields."""

    command: str
    reminder: str
    is_orphan: bool = False


class RefusedError(DomainError, name="tenure.testkit.ledger.refused"):
    """A ledger declines a command."""


@message("tenure.testkit.ledger.write", idempotency_key="key")
class Write(Ask[Position]):
    """Persist one event, set a reminder unless `remind_s` is None, and raise if `fails` is set.

    While the ledger has an odd number of events, it refuses or fails if `declines` says so. A
    second run of the same command may therefore succeed.
    """

    command: str
    key: str | None
    remind_s: float | None = None
    fails: bool = False
    declines: Decline | None = None


@message("tenure.testkit.ledger.slow-write", idempotency_key="key")
class SlowWrite(Ask[Position]):
    """Like `Write`, in an async handler that waits first."""

    command: str
    key: str | None
    remind_s: float | None = None
    fails: bool = False
    declines: Decline | None = None
    wait_s: float = 0.002


@message("tenure.testkit.ledger.read")
class Read(Ask[Position]):
    """Return the state."""


@message("tenure.testkit.ledger.query", read_only=True)
class Query(Read):
    """A `Read` that is sent again, and so reaches a stand-in."""


@message("tenure.testkit.ledger.due")
class Due:
    """A reminder that persists `command`."""

    command: str


@dataclass(frozen=True, slots=True)
class _Next:
    pass


@dataclass(slots=True)
class Totals:
    """The state of a `Ledger`."""

    seq: int = 0
    checksum: int = 0


class Ledger(PersistentActor[Totals]):
    """A singleton or entity whose every reply identifies its whole history."""

    snapshot_every = 7

    def __init__(self, _entity_id: str = "") -> None:
        self.state = Totals()

    def apply(self, event: Recorded) -> None:
        """Extend the history."""
        self.state.seq += 1
        self.state.checksum = checksum_after(self.state.checksum, event.command)

    @on(Write)
    def write(self, write: Write) -> Position:
        """Persist the command."""
        return self._record(write)

    def _record(self, write: Write | SlowWrite) -> Position:
        if write.declines and self.state.seq % 2:
            raise RefusedError if write.declines == "refuse" else RuntimeError("declined")
        reminder = "" if write.remind_s is None else f"{write.command}-due"
        item = self.context._cell.current  # no public API tells an ask from a tell
        is_orphan = not isinstance(item, Delivery) or item.asker is None
        self.persist(Recorded(write.command, reminder, is_orphan))
        if write.remind_s is not None:
            self.reminders.once(reminder, write.remind_s, Due(reminder))
        if write.fails:
            raise RuntimeError("an injected failure after persist()")
        return Position(self.state.seq, self.state.checksum)

    @on(SlowWrite)
    async def slow_write(self, write: SlowWrite) -> Position:
        """Suspend, and then persist the command."""
        await asyncio.sleep(write.wait_s)
        return self._record(write)

    @on(Read)
    def read(self, _read: Read) -> Position:
        """Reply with the state."""
        return Position(self.state.seq, self.state.checksum)

    @on(Due)
    def due(self, due: Due) -> None:
        """Persist the reminder."""
        self.persist(Recorded(due.command, ""))


class Observed:
    """What the callers and one reader have seen. Callers stop once `is_closed` is set."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self.calls: list[Call] = []
        self.seen: list[Event] = []
        self.positions: dict[str, int] = {}  # the reader's, by type
        self.last_keyed: tuple[str, Write | SlowWrite] | None = None
        self.is_closed = False
        self._clock = clock

    async def ask(
        self,
        stream: str,
        ref: ActorRef[Any],
        request: Write | SlowWrite | Read,
        timeout_s: float,
        cancel_s: float | None = None,
    ) -> Call:
        """Make one call, cancel it after `cancel_s`, and record it."""
        call = Call(stream, "", self._clock())
        if not isinstance(request, Read):
            call.command = request.command
            call.must_fail = request.fails
        self.calls.append(call)
        try:
            async with asyncio.timeout(cancel_s):
                reply = await ref.ask(request, timeout_s)
            call.reply = reply.seq, reply.checksum
        except (TimeoutError, TenureError) as error:
            call.error = type(error).__name__
        call.ended_s = self._clock()
        return call

    async def probe(self, stream: str, ref: ActorRef[Any]) -> object:
        """Make a keyed write, and return its reply or None."""
        command = f"probe-{len(self.calls)}"
        return (await self.ask(stream, ref, Write(command, command), ASK_S)).reply

    def add_page(self, type_name: str, position: int, events: list[Event]) -> None:
        """Record a page together with its position, as a projection does."""
        self.positions[type_name] = position
        self.seen += events


@dataclass(frozen=True, slots=True)
class Pace:
    """A caller's longest pause between asks, its timeout, and its shares of the commands that
    always fail, that may be declined, that start a burst, and that it cancels."""

    pause_s: float
    timeout_s: float
    failing_share: float
    declined_share: float = 0.0
    slow_share: float = 0.0
    cancelled_share: float = 0.0
    keyed_share: float = KEYED_SHARE
    query_share: float = 0.0  # of the reads
    remind_max_s: float = REMINDER_DELAYS_S[-1]


class Caller(Actor):
    """Makes one random call after another to `refs`, which are by stream. `name` is unique."""

    def __init__(
        self, name: str, refs: Mapping[str, ActorRef[Any]], history: Observed, pace: Pace
    ) -> None:
        self._name = name
        self._refs = refs
        self._streams = list(refs)
        self._history = history
        self._pace = pace
        self._dice = random.Random(f"caller {name}")
        self._count = 0

    def pre_start(self) -> None:
        """Schedule the next call."""
        self.context.timers.once("next", self._pace.pause_s * self._dice.random(), _Next())

    @on(_Next)
    async def call(self, _next: _Next) -> None:
        """Make one call, or one burst."""
        if self._history.is_closed:
            return
        pace, dice = self._pace, self._dice
        if dice.random() < pace.slow_share:
            await self._burst(dice.choice(self._streams))
        else:
            stream, request = self._draw()
            cancel_s = dice.choice(CANCELS_S) if dice.random() < pace.cancelled_share else None
            await self._history.ask(stream, self._refs[stream], request, pace.timeout_s, cancel_s)
        self.pre_start()

    async def _burst(self, stream: str) -> None:
        """Keep a command that may be declined waiting until it is resent, with a write between it
        and its copy."""
        slow, keyed, other = (self._command() for _ in range(3))
        writes: list[Write | SlowWrite] = [
            SlowWrite(slow, slow, wait_s=1.25 * SILENCE_S),
            Write(keyed, keyed, declines=self._dice.choice(DECLINES)),
            Write(other, None),
        ]
        ask, ref = self._history.ask, self._refs[stream]
        await asyncio.gather(*(ask(stream, ref, each, 4 * SILENCE_S) for each in writes))

    def _command(self) -> str:
        self._count += 1
        return f"{self._name}.{self._count}"

    def _draw(self) -> tuple[str, Write | SlowWrite | Read]:
        dice, history, pace = self._dice, self._history, self._pace
        if history.last_keyed is not None and dice.random() < REPEAT_SHARE:
            return history.last_keyed  # usually another caller's, and possibly still in flight
        stream = dice.choice(self._streams)
        if dice.random() < READ_SHARE:
            is_query = pace.query_share and dice.random() < pace.query_share
            return stream, Query() if is_query else Read()
        command = self._command()
        delays_s = [each for each in REMINDER_DELAYS_S if each <= pace.remind_max_s]
        write = (SlowWrite if dice.random() < ASYNC_SHARE else Write)(
            command,
            command if dice.random() < pace.keyed_share else None,
            dice.choice(delays_s) if dice.random() < REMINDER_SHARE else None,
            dice.random() < pace.failing_share,
            dice.choice(DECLINES) if dice.random() < pace.declined_share else None,
        )
        if write.key is not None:
            history.last_keyed = stream, write
        return stream, write


class Follower(Actor):
    """Reads a type's events as they are written. Several may share one `history`."""

    def __init__(
        self, journal: JournalReader, type_name: str, history: Observed, every_s: float
    ) -> None:
        self._journal = journal
        self._type_name = type_name
        self._history = history
        self._every_s = every_s

    def pre_start(self) -> None:
        """Start the timer."""
        self.context.timers.every("read", self._every_s, _Next())

    @on(_Next)
    async def read(self, _next: _Next) -> None:
        """Read one page, and record it unless another follower was faster."""
        history, type_name = self._history, self._type_name
        after = history.positions.get(type_name, 0)
        try:
            page = await self._journal.read(type_name, after)
        except TenureError:
            return  # a reader that never recovers is reported as skipping events
        if history.positions.get(type_name, 0) == after != page.position:
            events = [
                Event(
                    f"{type_name}/{entity_id}", seq, event.command, event.reminder, event.is_orphan
                )
                for entity_id, seq, event in page.entries
            ]
            history.add_page(type_name, page.position, events)


async def stored_events(journal: Journal) -> list[Event]:
    """Load every ledger as recovery does, independently of the positions that readers use."""
    events = []
    for head in await journal.streams():
        if head.name.type_name in _OTHER_TYPES:
            continue
        stream, seq = f"{head.name.type_name}/{head.name.entity_id.decode()}", 0
        while seq < head.seq:
            (page,) = await journal.load([Span(head, seq, reminders=False)])
            if not isinstance(page, Loaded):
                raise page or TenureError(f"the stream {head.name} was erased during the run")
            for kind, data in page.events:
                seq += 1
                event: Any = records.reader_of(kind)[1](records.unpack(data))
                events.append(Event(stream, seq, event.command, event.reminder, event.is_orphan))
    return events
